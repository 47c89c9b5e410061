/** Runs the full checker on the parts of a large partition that the DFA did not accept. */
import type { InstanceVerdict } from '../core/verdict/index.ts';
import type { Suspect } from './fast-path/monitor.ts';
import type { MatchedPartition } from './fast-path/partition-matcher.ts';
import type { Remainder } from './fast-path/remainders.ts';
import type { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { tabulate } from '../core/checker/results/tabulate.ts';
import { UNALIGNED, type PartitionChecker } from './partition-checker.ts';

/** Whether a run has no fault, although the start or end of the trace may have cut it off. */
export const isFaultless = ({ outcome, finding }: InstanceVerdict): boolean =>
  outcome === 'conforms' || outcome === 'incomplete' || finding?.kind === 'begun-before';

const nameOf = ({ key }: Pick<InstanceVerdict, 'key'>): string => JSON.stringify(Object.entries(key).sort());

/** Adds the runs of a remainder to `builder`. Returns false unless they are faultless. */
export function acceptRemainder(
  checker: PartitionChecker,
  { events, kinds }: MatchedPartition,
  { runs, positions }: Remainder,
  builder: ResultBuilder,
): boolean {
  if (positions.length > checker.eventsMax) return false;
  const expected = new Map(positions.map((at) => [events[at] ?? 0, kinds[at]?.messages.join() ?? '']));
  const linked = withLinked(checker, [...expected.keys()]);
  const findings = checker.check(linked, UNALIGNED);
  const { inside, instances, reason } = findings;
  // Without the rest of the partition, events can match differently or get another key. The result counts only if
  // matches and instances are the same as in the DFA.
  const found = new Map(inside.map((event) => [linked[event.index], [...event.messages, ...event.wrongStatus].join()]));
  const firstRuns = new Map(runs.map((one) => [nameOf(one), one.run]));
  const names = new Set(instances.map(nameOf));
  const isSame =
    linked.every((event) => (found.get(event) ?? '') === (expected.get(event) ?? '')) &&
    runs.every((one) => names.has(nameOf(one))) &&
    instances.every((one) => firstRuns.has(nameOf(one)) || Object.keys(one.key).length === 0);
  if (!isSame || reason !== null || !instances.every(isFaultless)) return false;
  for (const one of instances) if (one.run >= (firstRuns.get(nameOf(one)) ?? 1)) builder.addInstance(one);
  // Only these tables are added, because the DFA has already counted the others.
  const { ignored = [], totals = [], warnings = [], shared = [] } = tabulate(findings);
  builder.addTables({ ignored, totals, warnings, shared }, 1);
  return true;
}

/** Rechecks a run that stopped the DFA. Returns it if the full checker confirms a violation. */
export function confirmedViolation(checker: PartitionChecker, suspect: Suspect): InstanceVerdict | undefined {
  const { run, events, isComplete } = suspect;
  if (events.length > checker.eventsMax) return undefined;
  const linked = withLinked(checker, events);
  const findings = checker.check(linked, { complete: checker.input.complete && isComplete });
  const matched = new Set(findings.inside.map(({ index: at }) => linked[at]));
  // Without the rest of the partition, events can match differently. The violation counts only if the same events
  // matched.
  const isIsolated = matched.size === events.length && events.every((event) => matched.has(event));
  const first = findings.instances.find((instance) => nameOf(instance) === nameOf(suspect));
  return isIsolated && first?.outcome === 'violates' ? { ...first, run } : undefined;
}

function withLinked({ partitions }: PartitionChecker, events: readonly number[]): readonly number[] {
  const { index } = partitions;
  const needed = new Set(events);
  for (const event of events)
    for (const link of [index.parent, index.replyTo])
      if (index.eventOf(link.get(event)) >= 0) needed.add(index.eventOf(link.get(event)));
  return partitions.withAncestors([...needed].sort((a, b) => a - b));
}
