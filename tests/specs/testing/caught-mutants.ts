import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PLAIN_START, type Scenario, type Step } from '../../../harness/control-plane/scenario-runner/index.ts';

/** How the fuzzer caught a mutant. */
export interface CaughtMutant {
  readonly caughtBy: readonly string[];
  /**
   * Whether the mutant escapes simpler tests: it passes the conformance scenario, and also its own scenario once faults
   * and overlapping operations are removed.
   */
  readonly passesDefaultSchedule: boolean;
  readonly scenario: Scenario;
}

/** Written by `node tests/specs/mutation/run-mutants.ts --save`. */
export const CAUGHT_FILE = join(import.meta.dirname, 'caught-mutants.json');

/** The saved results, by mutant name. */
export const readCaughtMutants = (): Readonly<Record<string, CaughtMutant>> =>
  JSON.parse(readFileSync(CAUGHT_FILE, 'utf8')) as Record<string, CaughtMutant>;

/** The same operations with no faults or latencies, messages delivered in order, and the cluster settling after each one. */
export function withDefaultSchedule({ name, start: { nodes }, steps }: Scenario): Scenario {
  return {
    name,
    start: { ...PLAIN_START, nodes },
    steps: steps.flatMap((step): Step[] => ('kind' in step || 'node' in step ? [step, { do: 'settle' }] : [])),
  };
}
