import type { FailedInvariant, Outcome, RunVerdict, SpecVerdict } from './types.ts';
import { decide } from './decide.ts';
import type { Finding } from './findings.ts';

/** The first outcome in this list that occurs decides the exit code. Code 2 is reserved for invalid input. */
const BY_PRECEDENCE: readonly (readonly [Outcome, RunVerdict['exitCode']])[] = [
  ['violates', 1],
  ['incomplete', 3],
  ['inconclusive', 3],
  ['vacuous', 4],
  ['conforms', 0],
];

/** The worst of several outcomes. An empty list is vacuous, so a run that checks nothing never passes. */
export function worstOf(outcomes: readonly Outcome[]): Outcome {
  return BY_PRECEDENCE.find(([outcome]) => outcomes.includes(outcome))?.[0] ?? 'vacuous';
}

/** The exit code for an outcome. */
export function exitCodeOf(outcome: Outcome): RunVerdict['exitCode'] {
  const row = BY_PRECEDENCE.find(([name]) => name === outcome);
  if (row === undefined) throw new Error(`no exit code for outcome ${outcome}: the table lists them all`);
  return row[1];
}

/**
 * Combines the verdicts of several specs into one with an exit code. `replay` is a command that repeats the run. A
 * conforming run with less than `minCoverage` percent coverage has exit code 1.
 */
export function judgeRun(specs: readonly SpecVerdict[], replay?: string, minCoverage?: number): RunVerdict {
  const outcome = worstOf(specs.flatMap((spec) => gateOutcome(spec) ?? []));
  const run: RunVerdict = {
    v: 1,
    outcome,
    exitCode: isLeftToOtherTests(specs) ? 0 : exitCodeOf(outcome),
    specs,
    ...(replay === undefined ? {} : { replay }),
    ...(minCoverage === undefined ? {} : { minCoverage: { percent: minCoverage, reached: coverageOfRun(specs) } }),
  };
  return run.exitCode === 0 && isUncovered(run) ? { ...run, exitCode: 1 } : run;
}

/** The verdict of a scenario, with the invariants that do not hold. */
export function withFailedInvariants<Run extends RunVerdict>(
  run: Run,
  failedInvariants: readonly FailedInvariant[],
): Run {
  if (failedInvariants.length === 0) return run;
  const findings = failedInvariants.map(({ message }): Finding => ({ kind: 'violation', text: message }));
  const { outcome } = decide(findings, run.outcome);
  return { ...run, outcome, exitCode: exitCodeOf(outcome), failedInvariants };
}

/** Whether nothing was checked only because the tests did not run. That does not fail the gate. */
export const isLeftToOtherTests = (specs: readonly SpecVerdict[]): boolean =>
  specs.every((spec) => spec.outcome === 'vacuous' && gateOutcome(spec) === null) &&
  specs.some(({ partialRun }) => partialRun !== undefined);

/** The outcome that a spec contributes to the run, after its waiver. Null: it does not count. */
export function gateOutcome({ outcome, waiver }: SpecVerdict): Outcome | null {
  switch (waiver?.kind) {
    case undefined:
      return outcome;
    case 'unexercised':
      return null;
    case 'expected-failure':
      return 'conforms';
    case 'unexpected-pass':
      return 'violates';
  }
}

/** Whether the run's coverage is below its threshold. A run of only some tests is not held to it. */
export const isUncovered = ({ minCoverage, specs }: RunVerdict): boolean =>
  minCoverage !== undefined &&
  minCoverage.reached < minCoverage.percent &&
  specs.every(({ partialRun }) => partialRun === undefined);

/** The coverage of all specs that count, in percent, rounded down. */
function coverageOfRun(all: readonly SpecVerdict[]): number {
  const specs = all.filter((spec) => gateOutcome(spec) !== null);
  const seen = specs.reduce((sum, { coverage }) => sum + coverage.seen, 0);
  return percentOf(
    seen,
    specs.reduce((sum, { coverage }) => sum + coverage.possible, 0),
  );
}

/** A percentage, rounded down so that 100 means all. It is 0 if the total is 0. */
export const percentOf = (part: number, whole: number): number => (whole === 0 ? 0 : Math.floor((100 * part) / whole));
