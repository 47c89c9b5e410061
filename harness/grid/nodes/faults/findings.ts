/** What a scenario's logs show so far, to decide whether more is waited for. */
import { blockingNotes, conclude, type Violation } from '../../../core/verdict/index.ts';
import { isFailure, quickVerdict } from '../../verdicts.ts';
import { recordingOf, type Observation } from '../recording.ts';
import type { Setting } from '../setting.ts';

export interface Findings {
  /** One text for each thing that keeps a diagram from passing. */
  readonly texts: readonly string[];
  /** No later line can undo one of them. */
  readonly isFinal: boolean;
  readonly violations: readonly Violation[];
}

export const NOTHING: Findings = { texts: [], isFinal: false, violations: [] };

export const isAmong = ({ texts }: Findings, known: Findings): boolean =>
  texts.every((text) => known.texts.includes(text));

/** Whether the only violation is that the system did not recover. */
export const lacksOnlyRecovery = ({ violations }: Findings): boolean =>
  violations.length > 0 && violations.every(({ topic }) => topic === 'recovery');

export function findingsOf(observation: Observation, { contracts, system }: Setting): Findings {
  const failing = contracts
    .map((one) => conclude(quickVerdict(one, recordingOf(observation, one, system)), one, { partial: true }))
    .filter(isFailure);
  const violations = failing
    .flatMap(({ instances }) => instances)
    .flatMap((run) => run.violations.map((one) => ({ run, ...one })));
  return {
    texts: [
      ...failing.map(({ reason = '' }) => reason),
      ...failing.flatMap(blockingNotes).map(({ text }) => text),
      ...violations.map(({ run, kind, arrow }) => JSON.stringify([run.key, kind, arrow])),
    ],
    isFinal: violations.some(({ kind }) => kind !== 'missing'),
    violations,
  };
}
