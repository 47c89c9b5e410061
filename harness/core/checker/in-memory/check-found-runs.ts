/** Checks a trace whose source says which events form a run. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import { EMPTY_RUN, withFinding, withViolations, type InstanceVerdict } from '../../verdict/index.ts';
import { ALIGNMENT_BOUNDS } from '../alignment/align.ts';
import { violates } from '../correlation/trial.ts';
import { answers } from '../matching/error-replies.ts';
import { matchEvents } from '../matching/match-events.ts';
import { type MatchedEvent, type MatcherOptions } from '../matching/matcher.ts';
import { checkAmounts, falseClaims, type ClaimResult } from '../monitor/amounts.ts';
import type { SourceRun } from '../monitor/source-run.ts';
import type { Findings } from '../summary/findings.ts';
import { notDrawn, withoutImplicitReplies } from '../summary/unmatched.ts';
import { checkRun, type MonitoredRun, type RunSurroundings } from './check-run.ts';
import { withoutFalseAbsences } from './false-absences.ts';
import {
  arrowsWithoutRoute,
  doubtsOfRun,
  insteadOfArrow,
  missingEvidence,
  missingSituation,
  uncheckedClaims,
  withWhatHappened,
} from './object-findings.ts';
import type { CheckOptions } from './options.ts';
import type { RunInput } from '../../source.ts';

/** The trace, and how to find its runs. */
export interface RunsInput extends Omit<RunInput, 'matched'> {
  readonly begun: boolean;
  readonly matching: MatcherOptions;
  readonly findRuns: (input: RunInput) => readonly SourceRun[];
}

/** A diagram of one flow leaves out most events of such a trace, so only `closed` reports them. */
export function checkFoundRuns(input: RunsInput, options: CheckOptions): Findings {
  const { contract, events, begun, isComplete } = input;
  const { matched, unmatched, preconditions } = matchEvents(contract, events, input.matching);
  const runs = withForbidden(input.findRuns({ contract, events, matched, isComplete }), matched);
  const surroundings = { eventAt: (index: number) => events[index] };
  const checked = checkAll(contract, runs, surroundings, options);
  const instances = numbered(checked.flatMap(({ verdict }) => verdict ?? []));
  const shown = new Set(checked.flatMap((run) => run.events.map(({ index }) => index)));
  const inside = matched.filter(({ index }) => shown.has(index));
  // One example of each kind, so that the verdict does not call their arrows never seen.
  const others = groupsOf(
    matched.filter((one) => !shown.has(one.index) && one.messages.length > 0),
    (one) => one.messages.join(),
  ).map(([first]) => first);
  const undrawn = withoutImplicitReplies(contract, unmatched, { events, inside: matched });
  const unrouted = arrowsWithoutRoute(contract, events);
  return {
    ...answers(contract, [], []),
    contract,
    trace: { events, begun, ended: isComplete },
    inside: [...inside, ...others],
    surplusCount: others.length,
    unmatched: [],
    standing: preconditions,
    reason: missingSituation(contract, instances) ?? missingEvidence(contract, instances),
    isSingleTrace: true,
    insteadOf: (arrow) => insteadOfArrow(contract, runs, arrow),
    counted: uncheckedClaims(
      contract,
      instances,
      checked.flatMap(({ claims }) => claims),
      runs,
    ),
    instances: [
      ...(unrouted.length === 0 ? [] : [withViolations({ ...EMPTY_RUN, reason: 'topology' }, unrouted)]),
      ...instances,
      ...notDrawn(contract, undrawn, inside, instances),
    ],
  };
}

/** The runs share the limit on alignments. */
function checkAll(
  contract: Contract,
  runs: readonly SourceRun[],
  surroundings: RunSurroundings,
  options: CheckOptions,
): readonly (MonitoredRun & { readonly claims: readonly ClaimResult[] })[] {
  const { alignment = ALIGNMENT_BOUNDS } = options;
  let instancesMax = alignment.instancesMax;
  return runs.map((run) => {
    const { verdict, events } = checkRun(contract, run, surroundings, {
      ...options,
      alignment: { ...alignment, instancesMax },
    });
    if (verdict === undefined) return { verdict, events, claims: [] };
    if (violates(verdict)) instancesMax = Math.max(0, instancesMax - 1);
    const claims = checkAmounts(contract, run, verdict);
    const explained = withoutFalseAbsences(contract, withWhatHappened(contract, run, verdict), events);
    const doubted = doubtsOfRun(run, verdict).reduce(withFinding, explained);
    return { verdict: withViolations(doubted, falseClaims(contract, claims)), events, claims };
  });
}

/** A forbidden event violates wherever it is. The first run reports those that belong to none. */
function withForbidden(runs: readonly SourceRun[], matched: readonly MatchedEvent[]): readonly SourceRun[] {
  const forbidden = matched.filter(({ rules }) => (rules?.forbidden.length ?? 0) > 0);
  return runs.map((run, at) => {
    const others = (at === 0 ? forbidden : [])
      .filter(({ index }) => run.events.every((one) => one.index !== index))
      .map((one) => ({ ...one, messages: [], wrongStatus: [] }));
    return { ...run, events: [...run.events, ...others].sort((one, other) => one.index - other.index) };
  });
}

/** Numbers the runs that have the same key. */
function numbered(verdicts: readonly InstanceVerdict[]): InstanceVerdict[] {
  const counts = new Map<string, number>();
  return verdicts.map((verdict) => {
    const name = JSON.stringify(verdict.key);
    const run = (counts.get(name) ?? 0) + 1;
    counts.set(name, run);
    return { ...verdict, run };
  });
}
