/** Makes sure that a binding only adds to what `check` does without one. */
import { compileContract } from '../../sources/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { judge, plantFaults } from '../strength/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { verify, type Verified } from './verify.ts';

/** Checks the sample without a binding. */
export const withoutBinding = (diagram: Diagram, trace: Trace): Verified =>
  verify(compileContract(diagram, []).value, trace);

/**
 * Tests whether a binding keeps what a sample that conforms without one has: it still conforms, and every planted fault
 * that was caught is still caught.
 */
export function baselineTest(diagram: Diagram, accepted: Verified, trace: Trace): (bound: Verified) => boolean {
  const planting = plantFaults(diagram, [accepted.contract], trace);
  return ({ sample, contract }) => {
    if (sample.outcome !== 'conforms') return false;
    const { missed } = judge(contract, planting);
    return judge(accepted.contract, { ...planting, faults: missed }).caught.length === 0;
  };
}
