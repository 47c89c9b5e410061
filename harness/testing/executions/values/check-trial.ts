/** Gives a trial to the checker, and describes the result. */
import { Readable } from 'node:stream';
import type { CheckOptions } from '../../../core/checker/index.ts';
import { check, checkStream, compileContract, readDocument, readTraceTexts, sourceOfTrace } from '../../../index.ts';
import type { Contract, SpecVerdict } from '../../../index.ts';
import { CHECK_OPTIONS, outcomeOf, reasonsOf, RefusedInput, valueOf, type Result } from '../trials.ts';
import { itemAt } from './dice.ts';
import { FAULTS } from './model.ts';
import type { Trial } from './trials.ts';

const PRINTED_LINES_MAX = 200;

export interface TrialResult {
  readonly trial: Trial;
  /** Only `passes` would pass with `--sure`. An input with an error is `refused`, and has no verdict. */
  readonly outcome: Result['outcome'] | 'refused';
  readonly verdict?: SpecVerdict;
  readonly reasons: readonly string[];
}

/** `options` are added to those that the trial needs. */
export async function checkTrial(trial: Trial, options: CheckOptions = {}): Promise<TrialResult> {
  const complete = !trial.flags.includes('cut-end');
  try {
    const verdict = await verdictOf(trial, { ...CHECK_OPTIONS, complete, ...options });
    return { trial, verdict, outcome: outcomeOf(verdict), reasons: reasonsOf(verdict) };
  } catch (error) {
    if (error instanceof RefusedInput) return { trial, outcome: 'refused', reasons: [error.message] };
    throw new Error(`The checker throws ${String(error)}\n${describeTrial(trial)}`, { cause: error });
  }
}

/** Successive trials often have the same diagram. */
let latest: { readonly diagram: string; readonly contract: Contract } | undefined;

function compile(diagram: string): Contract {
  const diagrams = valueOf(readDocument(diagram, 'flow.mmd'));
  return valueOf(compileContract(itemAt(diagrams, 0), []));
}

async function verdictOf({ diagram, logs, change }: Trial, options: CheckOptions): Promise<SpecVerdict> {
  if (latest?.diagram !== diagram) latest = { diagram, contract: compile(diagram) };
  const { contract } = latest;
  const { source: name, text } = itemAt(logs, 0);
  const trace = valueOf(readTraceTexts(logs));
  const batchEvents = change?.batchEvents;
  if (batchEvents === undefined) return check(contract, trace, options);
  const source =
    logs.length > 1 ? sourceOfTrace(trace, name) : { name, bytes: () => Readable.from([Buffer.from(text)]) };
  const { verdicts, summary } = await checkStream([contract], source, { ...options, batchEvents });
  return itemAt(valueOf({ value: verdicts, diagnostics: summary.diagnostics }), 0);
}

/** One line that identifies a trial. */
export const nameOf = ({ seed, flags, fault, change }: Trial): string =>
  [`seed ${seed}`, fault === undefined ? 'correct' : `fault ${fault.name}`, flags, change?.name ?? []]
    .flat()
    .join(', ');

/** The outcome and its reasons, with the files for `asdrawn check`. */
export const describeResult = ({ trial, outcome, reasons }: TrialResult): string =>
  [outcome, ...reasons, describeTrial(trial)].join('\n');

function describeTrial(trial: Trial): string {
  const { fault, diagram, logs } = trial;
  const planted = fault === undefined ? [] : [`In request ${fault.request}, ${FAULTS[fault.name]}.`];
  const files = logs.map(({ source, text }) => `${source}:\n${shortened(text)}`);
  return [nameOf(trial), ...planted, `flow.mmd:\n${diagram}`, ...files].join('\n');
}

function shortened(text: string): string {
  const lines = text.split('\n');
  return lines.length > PRINTED_LINES_MAX ? [...lines.slice(0, PRINTED_LINES_MAX), '…'].join('\n') : text;
}
