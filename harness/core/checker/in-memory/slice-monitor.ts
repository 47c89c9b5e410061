/** Chooses the compiled contract for each instance, and hands both to the monitor. */
import type { Contract } from '../../contract/index.ts';
import { getOrCompute } from '../../base/collections/index.ts';
import { LimitExceeded, TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import type { Machine } from '../automaton/step.ts';
import type { SliceMonitor } from '../correlation/trial.ts';
import { checkWithExceptions } from '../monitor/exceptions.ts';
import { RUNS_MAX } from '../monitor/instance-monitor.ts';
import { undecidedRun } from '../monitor/instance.ts';
import { checkMembers } from '../monitor/members/check-members.ts';
import { hasFanOuts } from '../monitor/members/layout.ts';
import { withOwnCalls } from '../slicing/own-calls.ts';
import { conformsInParallel, expanded, type CompiledSlice } from './expand-loops.ts';

/** Limits on monitoring. Exceeding one gives an `inconclusive` verdict that names it. */
export interface SliceBounds {
  /** Maximum number of runs that are checked together. Default: 100,000. */
  readonly runsMax?: number;
  /** Maximum number of states of a compiled contract. Default: 500,000. */
  readonly termsMax?: number;
  /** Maximum number of states in one search: through the orders that several clocks allow, or the readings of a run. Default: 50,000. */
  readonly orderStatesMax?: number;
  /** Maximum number of messages of one instance after expanding its `each` loops. Default: 20,000. */
  readonly messagesMax?: number;
  /**
   * Above this many pairs of an instance and an uncorrelated event, a failing instance is offered only the
   * uncorrelated events near its own. Default: 100,000.
   */
  readonly commonMax?: number;
}

/** Each purpose has its own compiled contract, and so its own limit on states. Throws `LimitExceeded`. */
export const compileFor = (purpose: string, contract: Contract, { termsMax = TERMS_MAX }: SliceBounds): Machine =>
  termsMax === TERMS_MAX ? cachedMachine(contract, purpose) : machineOf(contract, termsMax);

/** The monitor of any contract. With fan-outs, the search itself knows which member a lifeline is. */
export const monitorFor: typeof sliceMonitor = (contract, machine, purpose, options) => {
  const monitor = sliceMonitor(contract, machine, purpose, options);
  if (contract.hasMembers !== true || hasFanOuts(contract)) return monitor;
  return (part, facts, left) => checkMembers(contract, part, facts, (own, ownFacts) => monitor(own, ownFacts, left));
};

/** Without a `machine`, the contract is expanded and compiled for each instance. */
function sliceMonitor(
  contract: Contract,
  machine: Machine | null,
  purpose: string,
  options: SliceBounds,
): SliceMonitor {
  const { runsMax = RUNS_MAX } = options;
  const machines = new Map([[contract, machine]]);
  return (part, facts, left = runsMax) => {
    // An instance that exceeds a limit does not affect the others.
    const own = withinLimits((): CompiledSlice => {
      const variant = withOwnCalls(contract, part);
      const compiled = machine && getOrCompute(machines, variant, () => compileFor(purpose, variant, options));
      return compiled === null ? expanded(variant, part, facts.order, options) : { machine: compiled, part };
    });
    if (own instanceof LimitExceeded) return [undecidedRun(part, own.finding)];
    return checkWithExceptions(own.machine, own.part, {
      ...facts,
      runs: { left, max: runsMax },
      readingsMax: options.orderStatesMax,
      unexpanded: contract,
      conformsInParallel: conformsInParallel(contract, part, facts, options),
    });
  };
}
