import type { Contract } from '../../contract/index.ts';
import type { ProvenOrder } from '../../trace/index.ts';
import {
  withFinding,
  withViolations,
  type Finding,
  type InstanceVerdict,
  type Violation,
} from '../../verdict/index.ts';
import { isChain } from '../automaton/letters.ts';
import { groupBy } from '../../base/collections/index.ts';
import { quote } from '../violations/excerpt.ts';
import { nameArrow } from '../violations/messages.ts';
import type { CriticalInterval } from './constraints.ts';

/** One pass through a critical fragment, with the verdict of its run. */
export interface RunInterval extends CriticalInterval {
  readonly verdict: InstanceVerdict;
}

/** Adds a violation to each run that entered a critical fragment while another run was in it. */
function reportOverlaps(
  contract: Contract,
  instances: readonly InstanceVerdict[],
  intervals: readonly RunInterval[],
): InstanceVerdict[] {
  const violationsByRun = new Map<InstanceVerdict, Violation[]>();
  const holders = new Map<number, RunInterval>();
  for (const interval of [...intervals].sort((a, b) => a.first.position - b.first.position)) {
    const other = holders.get(interval.fragment);
    if (other !== undefined && overlaps(other, interval)) {
      const violations = violationsByRun.get(interval.verdict) ?? [];
      violationsByRun.set(interval.verdict, [...violations, overlapViolation(contract, interval, other)]);
    }
    if (other === undefined || other.last.position < interval.last.position) holders.set(interval.fragment, interval);
  }
  return instances.map((instance) => withViolations(instance, violationsByRun.get(instance) ?? []));
}

/**
 * Whether a run entered the fragment while another was inside. If one event without a key enters it for both instances,
 * that is not a conflict.
 */
const overlaps = (other: RunInterval, interval: RunInterval): boolean =>
  other.verdict !== interval.verdict &&
  interval.first.position < other.last.position &&
  interval.first.matchedEvent.index !== other.first.matchedEvent.index;

function overlapViolation({ drawn, messages }: Contract, { first }: RunInterval, other: RunInterval): Violation {
  const arrow = messages[first.message]?.drawn ?? null;
  const mustFollow = messages[other.last.message]?.drawn ?? null;
  const name = Object.entries(other.verdict.key)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
  const holder = name === '' ? `run ${other.verdict.run}` : name;
  const text = `${nameArrow(drawn, arrow)} happened while ${holder} was in the same critical fragment, which is exclusive: ${nameArrow(drawn, mustFollow)} must come first`;
  return { kind: 'out-of-order', arrow, event: quote(first.matchedEvent.sourced), mustFollow, expected: [], text };
}

/**
 * Enforces `exclusive: true`: no two instances are in one critical fragment at once. `order` is null for a single clock
 * domain. With several domains, overlap cannot be ruled out if the entries and exits are unordered or any instance is
 * inconclusive.
 */
export function checkMutualExclusion(
  contract: Contract,
  instances: readonly InstanceVerdict[],
  intervals: readonly RunInterval[],
  order: ProvenOrder | null,
): InstanceVerdict[] {
  if (order === null || contract.exclusive !== true) return reportOverlaps(contract, instances, intervals);
  const byFragment = groupBy(intervals, ({ fragment }) => fragment);
  const unordered = new Set([...byFragment.values()].filter((group) => !isOrdered(group, order)).flat());
  const proven = intervals.filter((interval) => !unordered.has(interval));
  const hasInconclusive = instances.some(({ outcome }) => outcome === 'inconclusive');
  const uncertain = new Set((hasInconclusive ? intervals : [...unordered]).map(({ verdict }) => verdict));
  const checked = reportOverlaps(contract, instances, proven);
  return checked.map((verdict, index) =>
    uncertain.has(instances[index] ?? verdict) ? withFinding(verdict, UNORDERED) : verdict,
  );
}

const UNORDERED: Finding = {
  kind: 'ambiguous',
  text: 'the trace does not show whether two instances were in an exclusive critical fragment at once',
};

function isOrdered(intervals: readonly RunInterval[], order: ProvenOrder): boolean {
  if (new Set(intervals.map(({ verdict }) => verdict)).size < 2) return true;
  return isChain(
    order,
    intervals.flatMap(({ first, last }) => [order.endAt(first.position), order.endAt(last.position)]),
  );
}
