import { TRACE_SOURCES } from '../../sources/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { lostArrows, NEVER_SEEN, withFinding, type ArrowVerdict, type SpecVerdict } from '../../core/verdict/index.ts';

/**
 * Prevents a pass that checks fewer arrows than its binding or its lock lists. A trace that is only a part of the
 * traffic (`isPart`) need not take every branch, but it must still be able to show them.
 */
export function withCheckedArrows(verdict: SpecVerdict, contract: Contract, isPart: boolean): SpecVerdict {
  const { outcome, arrows, isOfCalls = false } = verdict;
  const lostFrom = (list: Pick<Contract, 'checked'>): readonly ArrowVerdict[] =>
    lostArrows(list, arrows)
      .filter(({ status }) => !isPart || status === 'unobservable')
      .filter(({ index }) => verdict.partialRun?.arrows.includes(index) !== true);
  const locked = isOfCalls ? TRACE_SOURCES.calls().lockedCalls(contract, verdict.paths?.entry) : [];
  const [listed, unreached] = [lostFrom(contract), lostFrom({ checked: locked })];
  // With recorded calls, the checker has already found that no test reaches them.
  const mayPass = outcome === 'conforms' || (isOfCalls && outcome === 'incomplete');
  const isLocked = unreached.length > 0 && (mayPass || outcome === 'vacuous');
  if (!isLocked && (!mayPass || listed.length === 0)) return verdict;
  const lost = arrows.filter((arrow) => listed.includes(arrow) || unreached.includes(arrow));
  const lines = lost.map((arrow) => `line ${arrow.line} (${arrow.reason ?? NEVER_SEEN})`).join(', ');
  const source = listed.length > 0 ? 'the binding lists under "checked"' : 'the lock lists';
  const reason = `this run checks fewer arrows than ${source}: ${lines}`;
  const result = { ...withFinding(verdict, { kind: 'unreached', text: reason }), hasLostCalls: true as const };
  // A diagram that tests once followed may not become unexercised.
  if (outcome === 'vacuous') delete result.waiver;
  return result;
}
