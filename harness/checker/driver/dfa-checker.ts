import { HAS, NO_EVENT } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinBounds } from '../automaton/compile.ts';
import { Automaton } from '../automaton/lazy-dfa.ts';
import { KEY_VALUES_MAX } from '../fast-path/key-resolution.ts';
import { matchKinds, type MatchKind } from '../fast-path/match-kinds.ts';
import { monitor, UNDECIDED, type Accepted, type MonitorSetup, type Suspect } from '../fast-path/monitor.ts';
import { PartitionMatcher, type MatchedPartition } from '../fast-path/partition-matcher.ts';
import { isSupportedByDfa } from '../fast-path/supports.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { countErrorReply } from '../results/tabulate.ts';
import { arrowsOf } from '../summary/latencies.ts';
import type { PartitionChecker } from './partition-checker.ts';
import type { Checked } from './variants.ts';

/** An accepted partition, or else the runs that stopped the DFA. `isExact`: the notes equal the full checker's too. */
export type DfaResult =
  | { readonly isAccepted: true; readonly checked: Checked; readonly isExact: boolean }
  | { readonly isAccepted: false; readonly suspects: readonly Suspect[] };

const UNAWAITED = {
  key: 'a reply may have been sent while a nested call without a reply arrow was still open',
  fix: 'draw the reply of that call, or draw the call as an async arrow',
  count: 1,
  isUnchecked: true,
};

/** Returns a function that tries to accept a partition with the lazy DFA, without rebuilding its events. */
export function createDfaChecker(checker: PartitionChecker): (events: readonly number[]) => DfaResult {
  const setup = setupOf(checker);
  if (setup === null) return () => UNDECIDED;
  const { machine, dfa, classes } = setup;
  const matcher = new PartitionMatcher(
    machine.contract,
    checker.partitions,
    matchKinds(machine, dfa, classes),
    (events) => checker.matchingOf(events, new Set()),
  );
  const run = (matched: MatchedPartition, isExclusive: boolean): DfaResult => {
    const builder = new ResultBuilder(checker.options.listAll);
    const monitored = withinBounds(() =>
      monitor({ isExclusive, ...setup }, matched, builder.addInstance.bind(builder)),
    );
    if (typeof monitored === 'string') return UNDECIDED;
    return monitored.isAccepted ? summarizeAccepted(checker, matched, monitored, builder) : monitored;
  };
  return (events) => {
    const matched = matcher.match(events);
    if (matched === null) return UNDECIDED;
    const shared = run(matched, false);
    const exclusive = shared === UNDECIDED ? run(matched, true) : shared;
    return exclusive.isAccepted ? exclusive : shared;
  };
}

function setupOf({ partitions, context, input: { plan, classes }, options }: PartitionChecker): MonitorSetup | null {
  const { contract } = plan;
  const { hasIrregularIds, values } = partitions.index;
  const hasTraceIds =
    plan.shape !== 'flow' || classes.all.every(({ isMatchable, flags }) => !isMatchable || flags & HAS.traceId);
  if (partitions.hasSeveralClocks || hasIrregularIds || values.size >= KEY_VALUES_MAX) return null;
  if (plan.spans !== null || plan.losses.length > 0 || (contract.instance === 'traceId' && plan.shape === 'flow'))
    return null;
  const machine = withinBounds(() => machineOf(contract, options.termsMax ?? TERMS_MAX));
  if (typeof machine === 'string' || !isSupportedByDfa(machine)) return null;
  return {
    machine,
    dfa: new Automaton(machine),
    classes,
    context,
    isKeyedByTrace: contract.key.length === 0 && hasTraceIds,
  };
}

function summarizeAccepted(
  checker: PartitionChecker,
  matched: MatchedPartition,
  { reused, isUncorrelated, isOneInstance }: Accepted,
  builder: ResultBuilder,
): DfaResult {
  const { contract, shape, entries } = checker.input.plan;
  const { events, kinds, answered } = matched;
  const counts = new Map<MatchKind, number>();
  const unmatched: number[] = [];
  const timed: Checked['timed'][number][] = [];
  kinds.forEach((kind, at) => {
    if (kind.isUnmatched) unmatched.push(at);
    const arrow = kind.error === null ? undefined : kinds[answered[at] ?? NO_EVENT]?.unansweredArrow;
    if (arrow !== undefined) countErrorReply(builder, arrow, kind.error ?? 0);
    if (kind.messages.length === 0) return;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    if (checker.hasLatency(events[at] ?? 0)) timed.push({ at, arrows: kind.arrows });
  });
  // A request that did not enter through the diagram's first arrow may be out of scope.
  if (shape === 'tree' && ![...counts.keys()].some(({ messages }) => messages.some((one) => entries.has(one))))
    return UNDECIDED;
  for (const [{ row }, count] of counts) builder.count('matched', row.key, row.first, count);
  for (const [message, count] of reused)
    for (const arrow of arrowsOf(contract, [message])) builder.count('shared', String(arrow), arrow, count);
  const isUnawaited = mayHaveUnawaitedCall(checker, matched);
  if (isUnawaited) builder.count('warnings', UNAWAITED.key, UNAWAITED);
  const { instances, tables } = builder.build();
  const dependencies = { conforms: true, isUncorrelated, needsOrder: false, offered: [], lacking: [] };
  return {
    isAccepted: true,
    isExact: isOneInstance && !isUnawaited,
    checked: { instances, tables, dependencies, matched: [], unmatched, timed },
  };
}

/** False if each answered call without a reply arrow is known to have returned before the call around it did. */
function mayHaveUnawaitedCall(
  { partitions: { index } }: PartitionChecker,
  { events, kinds, answered, calls }: MatchedPartition,
): boolean {
  if (!kinds.some(({ isBlocking }) => isBlocking)) return false;
  const replies = answered.map(() => NO_EVENT);
  answered.forEach((call, at) => {
    if (call !== NO_EVENT) replies[call] = events[at] ?? NO_EVENT;
  });
  return kinds.some(({ isBlocking }, at) => {
    const result = replies[at] ?? NO_EVENT;
    if (!isBlocking || result === NO_EVENT) return false;
    const outer = replies[calls[at] ?? NO_EVENT] ?? NO_EVENT;
    return outer === NO_EVENT || index.seq.get(outer) < Math.max(index.seq.get(result), index.receivedSeq.get(result));
  });
}

/** Rechecks a run that stopped the DFA, with its ancestors. Returns it if the full checker confirms a violation. */
export function confirmedViolation(
  checker: PartitionChecker,
  { key, run, events, isComplete }: Suspect,
): InstanceVerdict | undefined {
  const { index } = checker.partitions;
  const needed = new Set(events);
  for (const event of events)
    for (const link of [index.parent, index.replyTo])
      if (index.eventOf(link.get(event)) >= 0) needed.add(index.eventOf(link.get(event)));
  const linked = checker.partitions.withAncestors([...needed].sort((a, b) => a - b));
  const findings = checker.check(linked, { complete: checker.input.complete && isComplete });
  const matched = new Set(findings.inside.map(({ index: at }) => linked[at]));
  // Out of context, events can match differently. The violation counts only if the same events matched.
  const isIsolated = matched.size === events.length && events.every((event) => matched.has(event));
  const first = findings.instances.find((instance) => JSON.stringify(instance.key) === JSON.stringify(key));
  return isIsolated && first?.outcome === 'violates' ? { ...first, run } : undefined;
}
