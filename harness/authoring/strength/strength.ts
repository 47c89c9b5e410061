/** Measures how much a pass is worth: which of the faults planted in a sample a contract catches. */
import { compileContract } from '../../sources/index.ts';
import { lockedCalls } from '../../extras/calls/lock-entries/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { callCountOf, isUncheckedCall, lostArrows, type SpecVerdict } from '../../core/verdict/index.ts';
import { plantLineFaults, unloggedFaults } from './line-faults.ts';
import { plantFaults, type Fault, type PlantedFault, type Planting } from './faults.ts';
import { checkRuns } from './runs.ts';
import { uncheckedFaults } from './unchecked-faults.ts';

/** The faults that one contract catches and misses. */
export interface Judged {
  readonly caught: readonly PlantedFault[];
  readonly missed: readonly PlantedFault[];
  /** How many faults were left out to bound the work. */
  readonly omitted: number;
}

/** A contract's strength on a sample. */
export interface Strength extends Omit<Judged, 'missed'> {
  /** Includes the faults that the diagram rules out at the calls that were not checked. */
  readonly missed: readonly Fault[];
  /** The calls that were not checked, and any call at which every planted fault is missed. */
  readonly unprotected: readonly number[];
  readonly calls: { readonly checked: number; readonly drawn: number };
}

/** Plants faults for one contract, and tries them. `verdict` is the result of `checkRuns` for the whole sample. */
export function strengthOf(diagram: Diagram, contract: Contract, trace: Trace, verdict: SpecVerdict): Strength {
  const { arrows } = verdict;
  const drawn = compileContract(diagram, []).value;
  const log = trace.lines?.log;
  const judged = judge(
    contract,
    log === undefined
      ? plantFaults(diagram, [contract], trace, () => verdict)
      : plantLineFaults(drawn, trace, log, verdict),
  );
  const isAt = (faults: readonly PlantedFault[], index: number): boolean => faults.some(({ arrow }) => arrow === index);
  const unchecked = arrows.filter(isUncheckedCall).map(({ index }) => index);
  const weak = [...arrows.keys()].filter((index) => isAt(judged.missed, index) && !isAt(judged.caught, index));
  return {
    ...judged,
    missed: [...judged.missed, ...(log === undefined ? uncheckedFaults(drawn, verdict) : unloggedFaults(contract))],
    calls: callCountOf(arrows),
    unprotected: [...new Set([...unchecked, ...weak])].sort((one, other) => one - other),
  };
}

/**
 * Checks each planted fault. The contract catches it if a run that conforms without the fault no longer does, or if the
 * check no longer passes. The contract need not be one of those that the faults were planted for.
 */
export function judge(contract: Contract, { faults, omitted }: Planting): Judged {
  const correct = new Map([...new Set(faults.map((one) => one.correct))].map((one) => [one, tally(contract, one)]));
  const caught = faults.filter((fault) => {
    const before = correct.get(fault.correct);
    if (before === undefined || before.conforming === 0) return false;
    const after = tally(contract, fault.faulty());
    if (after.failing > before.failing || (before.passes && !after.passes)) return true;
    if (after.lost.includes(fault.arrow)) return true;
    // The check of a part of the tests is incomplete even without a fault.
    return !before.passes && after.conforming < before.conforming;
  });
  return { caught, missed: faults.filter((fault) => !caught.includes(fault)), omitted };
}

interface Tally {
  readonly passes: boolean;
  readonly conforming: number;
  readonly failing: number;
  /** The arrows that the binding or the lock lists as checked, and that are unobservable here. */
  readonly lost: readonly number[];
}

function tally(contract: Contract, trace: Trace): Tally {
  const { outcome, instances, arrows } = checkRuns(contract, trace, false);
  const conforming = instances.filter((one) => one.outcome === 'conforms').length;
  const checked = [...(contract.checked ?? []), ...lockedCalls(contract)];
  const lost = lostArrows({ checked }, arrows).flatMap(({ index, status }) => (status === 'unobservable' ? index : []));
  return { passes: outcome === 'conforms', lost, conforming, failing: instances.length - conforming };
}
