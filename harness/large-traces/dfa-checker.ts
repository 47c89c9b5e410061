import { foldName, type Contract } from '../core/contract/index.ts';
import { HAS, NO_EVENT, SHAPE } from './indexing/index.ts';
import { LimitExceeded, TERMS_MAX } from '../core/checker/algebra/terms.ts';
import { machineOf, withinLimits } from '../core/checker/automaton/compile.ts';
import { Automaton } from '../core/checker/automaton/lazy-dfa.ts';
import { KEY_VALUES_MAX, type Keys } from './fast-path/key-resolution.ts';
import { matchKinds, type MatchKind } from './fast-path/match-kinds.ts';
import { monitor, type Monitored, type MonitorSetup, type Suspect } from './fast-path/monitor.ts';
import { PartitionMatcher, type MatchedPartition } from './fast-path/partition-matcher.ts';
import { isSupportedByDfa } from './fast-path/supports.ts';
import { hasHandlers } from '../core/checker/matching/handled-errors.ts';
import { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { countErrorReply } from '../core/checker/results/tabulate.ts';
import { arrowsOf } from '../core/checker/summary/latencies.ts';
import { hasKey, INDEPENDENT } from './dependencies.ts';
import type { PartitionChecker } from './partition-checker.ts';
import { acceptRemainder } from './recheck.ts';
import type { Checked } from './variants.ts';
import type { Counted } from '../core/checker/summary/counted.ts';

/**
 * The result of the DFA: an accepted partition, or else the runs that stopped it. `isExact` means that the full checker
 * would give the same notes too, and not only the same outcomes.
 */
export type DfaResult =
  | {
      readonly isAccepted: true;
      readonly checked: Checked;
      readonly isExact: boolean;
      readonly mayWarnFalsely: boolean;
    }
  | { readonly isAccepted: false; readonly suspects: () => readonly Suspect[] };

const UNDECIDED: DfaResult = { isAccepted: false, suspects: () => [] };

type Attempt = Monitored & { readonly builder: ResultBuilder };

const UNAWAITED: Counted = {
  key: 'a reply may have been sent while a nested call without a reply arrow was still open',
  fix: 'draw the reply of that call, or draw the call as an async arrow',
  count: 1,
  kind: 'unawaited-call',
};

/**
 * Returns a function that tries to accept a partition with the lazy DFA, without rebuilding its events. If the partition
 * `isLarge`, the instances that the DFA cannot confirm go to the full checker by themselves.
 */
export function createDfaChecker(
  checker: PartitionChecker,
): (events: readonly number[], isLarge: boolean) => DfaResult {
  const setup = setupOf(checker);
  if (setup === null) return () => UNDECIDED;
  const { machine, dfa, classes } = setup;
  const matcher = new PartitionMatcher(
    machine.contract,
    checker.partitions,
    matchKinds(machine, dfa, classes),
    (events) => checker.matchingOf(events, new Set()),
  );
  const run = (matched: MatchedPartition, isExclusive: boolean): Attempt[] => {
    const builder = new ResultBuilder(checker.options.listAll);
    const monitored = withinLimits(() =>
      monitor({ isExclusive, ...setup }, matched, builder.addInstance.bind(builder)),
    );
    return monitored instanceof LimitExceeded || monitored === null ? [] : [{ builder, ...monitored }];
  };
  return (events, isLarge) => {
    const matched = matcher.match(events);
    if (matched === null) return UNDECIDED;
    const shared = run(matched, false);
    // Sharing an uncorrelated event gives a warning, which would be wrong if each instance could have had its own
    // event. So unless nothing was shared or rejected, a large partition is also tried with each event going to one
    // instance only.
    const isSettled = shared.some((one) => !one.hasSharedEvents || one.remaining + one.reused.size === 0);
    const accepted = [...(isLarge && !isSettled ? run(matched, true) : []), ...shared]
      .sort((a, b) => a.remaining - b.remaining)
      .find(
        ({ remaining, remainders, builder, isOneInstance }) =>
          remaining === 0 ||
          (isLarge &&
            !isOneInstance &&
            remainders()?.every((one) => acceptRemainder(checker, matched, one, builder)) === true),
      );
    if (accepted !== undefined) return summarizeAccepted(checker, matched, accepted);
    return { isAccepted: false, suspects: () => shared[0]?.suspects() ?? [] };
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
  const machine = withinLimits(() => machineOf(contract, options.termsMax ?? TERMS_MAX));
  if (machine instanceof LimitExceeded || !isSupportedByDfa(machine)) return null;
  return {
    machine,
    dfa: new Automaton(machine),
    classes,
    context,
    isKeyedByTrace: contract.key.length === 0 && hasTraceIds,
  };
}

/**
 * The DFA cannot decide whether a word such as `rejected` is an error, which depends on its call, or whether the diagram
 * handles an error, which depends on what the caller does next.
 */
function needsSearch(contract: Contract, { kinds, answered }: MatchedPartition): boolean {
  const lacksArrow = (at: number): boolean => kinds[answered[at] ?? NO_EVENT]?.unansweredArrow !== undefined;
  if (kinds.some(({ isSetback, hasAlarm }, at) => hasAlarm || (isSetback && lacksArrow(at)))) return true;
  return (
    hasHandlers(contract) &&
    kinds.some(({ isUndrawnError, error }, at) => isUndrawnError || (error !== null && lacksArrow(at)))
  );
}

function summarizeAccepted(
  checker: PartitionChecker,
  matched: MatchedPartition,
  { reused, isUncorrelated, isOneInstance, builder, keys, hasSharedEvents }: Attempt,
): DfaResult {
  const { contract, shape, entries } = checker.input.plan;
  const { events, kinds, answered } = matched;
  const failedArrowAt = (at: number): number | undefined =>
    kinds[at]?.error === null ? undefined : kinds[answered[at] ?? NO_EVENT]?.unansweredArrow;
  if (needsSearch(contract, matched)) return UNDECIDED;
  const counts = new Map<MatchKind, number>();
  const unmatched: number[] = [];
  const timed = new Map<MatchKind, { readonly positions: number[]; readonly arrows: readonly number[] }>();
  kinds.forEach((kind, at) => {
    if (kind.isUnmatched) unmatched.push(at);
    const arrow = failedArrowAt(at);
    if (arrow !== undefined) countErrorReply(builder, arrow, kind.error ?? 0);
    if (kind.messages.length === 0) return;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    if (!checker.hasLatency(events[at] ?? 0)) return;
    if (!timed.has(kind)) timed.set(kind, { positions: [], arrows: kind.arrows });
    timed.get(kind)?.positions.push(at);
  });
  // A request that did not enter through the diagram's first arrow may be out of scope.
  if (shape === 'tree' && ![...counts.keys()].some(({ messages }) => messages.some((one) => entries.has(one))))
    return UNDECIDED;
  for (const [{ row }, count] of counts) builder.count('matched', row.key, row.first, count);
  for (const [message, count] of reused)
    for (const arrow of arrowsOf(contract, [message])) builder.count('shared', String(arrow), arrow, count);
  const isUnawaited = mayHaveUnawaitedCall(checker, matched, hasSharedEvents ? null : keys);
  if (isUnawaited) builder.count('warnings', UNAWAITED.key, UNAWAITED);
  const { instances, tables } = builder.build();
  const conforms = instances.every(({ outcome }) => outcome === 'conforms');
  const dependencies = {
    ...INDEPENDENT,
    conforms,
    isUncorrelated,
    hasLeftovers: tables.ignored !== undefined,
    hasKeyedRun: instances.some(hasKey),
  };
  return {
    isAccepted: true,
    mayWarnFalsely: isUnawaited,
    isExact: isOneInstance && !isUnawaited,
    checked: { instances, tables, dependencies, matched: [], unmatched, timed: [...timed.values()] },
  };
}

/**
 * Whether a call without a reply arrow may have still been open when the call around it was answered (see
 * `findUnawaited`).
 */
function mayHaveUnawaitedCall(
  { partitions: { index } }: PartitionChecker,
  { events, kinds, answered, calls }: MatchedPartition,
  keys: Keys | null,
): boolean {
  if (!kinds.some(({ isBlocking }) => isBlocking)) return false;
  const replies = answered.map(() => NO_EVENT);
  answered.forEach((call, at) => {
    if (call !== NO_EVENT) replies[call] = events[at] ?? NO_EVENT;
  });
  // Without `parent`, any reply of the caller in that instance may end the call around it.
  const waitsUntil = new Map<string, number>();
  const senderOf = (at: number): string =>
    `${keys?.[at] ?? 0} ${foldName(index.texts.stringOf(index.shapes.at(index.shape.get(events[at] ?? 0), SHAPE.from)))}`;
  return kinds.some(({ isBlocking, eventClass, messages }, at) => {
    if (eventClass.kind === 'reply' && messages.length > 0 && waitsUntil.size > 0) {
      if (index.seq.get(events[at] ?? 0) < (waitsUntil.get(senderOf(at)) ?? 0)) return true;
      waitsUntil.delete(senderOf(at));
    }
    const result = replies[at] ?? NO_EVENT;
    if (!isBlocking || result === NO_EVENT) return false;
    const returned = Math.max(index.seq.get(result), index.receivedSeq.get(result));
    const outer = replies[calls[at] ?? NO_EVENT] ?? NO_EVENT;
    if (outer === NO_EVENT) waitsUntil.set(senderOf(at), Math.max(returned, waitsUntil.get(senderOf(at)) ?? 0));
    return outer !== NO_EVENT && index.seq.get(outer) < returned;
  });
}
