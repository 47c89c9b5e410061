/** Chooses the compiled contract for each instance, and hands both to the monitor. */
import type { Contract } from '../../contract/index.ts';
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
import type { SliceBounds } from './options.ts';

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
      const compiled = machine && machines.getOrInsertComputed(variant, () => compileFor(purpose, variant, options));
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
