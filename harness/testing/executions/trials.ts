/** Executes a program with and without bugs, and gives each recording to the oracle and to the checker. */
import * as fc from 'fast-check';
import { ALIGNMENT_BOUNDS } from '../../core/checker/index.ts';
import { check, checkLogs, compileContract, readDocument, readTraceText } from '../../index.ts';
import type { Contract, Read, SpecVerdict } from '../../index.ts';
import { toMermaid, type Members } from './diagram.ts';
import { LAYOUTS, correctExecution, faultyExecutions, type Execution, type Setup } from './execute.ts';
import { logOf, type Format } from './formats.ts';
import { judge } from './oracle.ts';
import { cyclic, seeds } from './plan.ts';
import { sometimes, type Program } from './programs.ts';
import { BUGS, COMMON_BUGS, NEVER, type Bug } from './thread.ts';
import { remarksOf } from '../../core/verdict/index.ts';
import { withRemarks } from '../transcripts/verdict-remarks.ts';

const CORRECT_PER_TRIAL = 2;

/** The search for the smallest fix is slow, and does not affect outcomes. */
export const CHECK_OPTIONS = { complete: true, alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 0 } };

export interface Trial extends Setup {
  readonly format: Format;
  readonly bugs: readonly Bug[];
}

export interface Result {
  readonly execution: Execution;
  readonly oracle: ReturnType<typeof judge>;
  /** Only `passes` would pass with `--sure`. A bug that the oracle does not find is `left out`. */
  readonly outcome: 'passes' | 'passes with a note' | 'violates' | 'inconclusive' | 'left out';
  readonly reasons: readonly string[];
}

/** Two of the common bugs, and all others. */
const bugLists = fc
  .noShrink(fc.subarray([...COMMON_BUGS], { minLength: 2, maxLength: 2 }))
  .map((common) => [...common, ...BUGS.slice(COMMON_BUGS.length)]);

/** Random trials of these programs. */
export const trials = (programs: fc.Arbitrary<Program>, formats: readonly Format[]): fc.Arbitrary<Trial> =>
  fc
    .noBias(
      fc.record({
        layout: fc.constantFrom(...LAYOUTS),
        hasHeartbeats: sometimes,
        network: fc.record({ loses: sometimes, reorders: sometimes }),
        program: programs,
        format: fc.constantFrom(...formats),
        bugs: bugLists,
        seed: seeds,
      }),
    )
    .map((trial) => ({ ...trial, [fc.toStringMethod]: () => `${trial.format.name}; ${trial.layout.name}` }));

/** The results of a trial's correct executions, and then those of its faulty ones. */
export function* resultsOf(trial: Trial): Generator<Result> {
  const contract = contractOf(trial);
  for (const execution of executionsOf(trial)) yield resultOf(trial, contract, execution);
}

/** The contract of a trial's diagram. */
export function contractOf({ program }: Trial): Contract {
  const diagrams = valueOf(readDocument(toMermaid(program.items), 'flow.mmd'));
  return valueOf(compileContract(cyclic(diagrams, 0), []));
}

/** A trial's correct executions, and then its faulty ones. */
export function* executionsOf(trial: Trial): Generator<Execution> {
  for (let at = 0; at < CORRECT_PER_TRIAL; at++) yield correctExecution({ ...trial, seed: trial.seed + at });
  if (trial.layout.showsBugs) yield* faultyExecutions(trial, trial.bugs);
}

/** What is wrong with a result, if anything. */
export function faultOf({ execution: { bug }, oracle, outcome }: Result): string | undefined {
  if (bug !== undefined) return outcome === 'passes' ? `an execution with the bug "${bug}" passes --sure` : undefined;
  if (oracle === 'rejected') return 'the oracle rejects a correct execution';
  return outcome === 'violates' ? 'a correct execution violates' : undefined;
}

/** The name and text of each file that records an execution. */
export function recordingOf({ format }: Trial, { messages }: Execution): (readonly [string, string])[] {
  const files = Object.entries(format.files(logOf(messages)));
  return files.map(([name, events]) => [name, events.map((event) => `${JSON.stringify(event)}\n`).join('')]);
}

function resultOf(trial: Trial, contract: Contract, execution: Execution): Result {
  const { format } = trial;
  const oracle = oracleOf(trial, execution);
  if (execution.bug !== undefined && oracle !== 'rejected')
    return { execution, oracle, outcome: 'left out', reasons: [] };
  const traces = new Map(
    recordingOf(trial, execution).map(([name, text]) => [name, valueOf(readTraceText(text, name))]),
  );
  const verdict =
    format.flag === '--logs'
      ? checkLogs(contract, traces)
      : check(contract, cyclic([...traces.values()], 0), CHECK_OPTIONS);
  return { execution, oracle, outcome: outcomeOf(verdict), reasons: reasonsOf(verdict) };
}

/** The texts that explain a verdict. */
export function reasonsOf(verdict: SpecVerdict): string[] {
  const reasons = verdict.instances.flatMap(({ reason, violations }) => reason ?? violations.map(({ text }) => text));
  return [verdict.reason ?? [], reasons, remarksOf(verdict)].flat();
}

/**
 * A lost message that no arrow allows counts as not sent, so it is no fault if its arrow is optional. And a node that
 * gets no other message has no log to miss it in.
 */
function oracleOf({ program, format }: Trial, execution: Execution): Result['oracle'] {
  const judgeOnly = (messages: Execution['suspect']): Result['oracle'] =>
    judge(program.items, knownMembers(program, execution), format.shows(logOf(messages)));
  const result = judgeOnly(execution.suspect);
  if (result !== 'rejected' || execution.bug !== 'lose message') return result;
  const lost = execution.suspect.filter(({ received }) => received === NEVER);
  const files = format.files(logOf(execution.messages));
  if (format.flag === '--logs' && lost.some(({ to }) => !(to in files))) return 'allowed';
  const isHarmless = lost.some((one) => judgeOnly(execution.suspect.filter((other) => other !== one)) !== 'rejected');
  return isHarmless ? 'allowed' : result;
}

/** No checker can miss a member that the trace never mentions, but a group has at least one. */
function knownMembers({ members }: Program, { messages }: Execution): Members {
  const known = (group: readonly string[]): string[] => {
    const mentioned = group.filter((member) => messages.some(({ to }) => to === member));
    return mentioned.length > 0 ? mentioned : group.slice(0, 1);
  };
  return { Replica: known(members.Replica), Shard: known(members.Shard) };
}

/** The outcome of a verdict, which tells a pass with `--sure` from one without. */
export function outcomeOf(verdict: SpecVerdict): Result['outcome'] {
  const { outcome, unchecked = 0 } = withRemarks(verdict);
  if (verdict.settlement !== undefined) return 'passes with a note';
  if (outcome === 'conforms') return unchecked > 0 ? 'passes with a note' : 'passes';
  return outcome === 'violates' ? outcome : 'inconclusive';
}

/** A generated diagram or trace has an error. */
export class RefusedInput extends Error {}

/** The value of an input that must be valid. */
export function valueOf<Value>({ value, diagnostics }: Read<Value>): Value {
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new RefusedInput(`A generated input was refused: ${error.code} ${error.message}`);
  return value;
}
