import TinyQueue from 'tinyqueue';
import { HAS, NO_EVENT } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { Automaton } from '../automaton/lazy-dfa.ts';
import type { Machine } from '../automaton/step.ts';
import { countWhile } from '../base/binary-search.ts';
import type { EventClasses } from '../partition/event-classes.ts';
import type { TraceContext } from '../partition/trace-context.ts';
import type { Step } from './dfa-run.ts';
import { Dispatcher, type Instance } from './dispatch.ts';
import { KeyResolver, partsOf, type Key } from './key-resolution.ts';
import type { MatchKind } from './match-kinds.ts';
import type { MatchedPartition } from './partition-matcher.ts';

/** A run that the DFA did not accept. */
export interface Suspect {
  readonly key: InstanceVerdict['key'];
  readonly run: number;
  /** The events of the run, up to shortly after the DFA stopped. */
  readonly events: readonly number[];
  /** True if the instance has no later events. */
  readonly isComplete: boolean;
}

export interface Accepted {
  readonly isAccepted: true;
  /** By message: the instances that consumed an uncorrelated event that another one also consumed. */
  readonly reused: ReadonlyMap<number, number>;
  readonly isUncorrelated: boolean;
  /** All events have the same key, and none has it only from its children. */
  readonly isOneInstance: boolean;
}

export type Monitored = Accepted | { readonly isAccepted: false; readonly suspects: readonly Suspect[] };

export interface MonitorSetup {
  readonly machine: Machine;
  readonly dfa: Automaton;
  readonly classes: EventClasses;
  readonly context: TraceContext;
  readonly isKeyedByTrace: boolean;
  /** Give an event with a partial key to one instance, instead of to all that can consume it. */
  readonly isExclusive?: boolean;
}

export const UNDECIDED = { isAccepted: false, suspects: [] } as const;
const SUSPECTS_MAX = 20;
/** Events of a suspect that are kept after the one that stopped the DFA, so that the diagnosis sees what came next. */
const LOOKAHEAD = 50;

/**
 * Runs the instances of one partition through the lazy DFA, in a few dozen bytes per event. It can only accept: whatever it
 * does not accept is left to the full checker. The runs passed to `accept` count only if the entire partition is accepted.
 */
export function monitor(
  setup: MonitorSetup,
  matched: MatchedPartition,
  accept: (run: InstanceVerdict) => void,
): Monitored {
  const { machine, dfa, classes, isKeyedByTrace } = setup;
  if (matched.kinds.some(({ isLooseReply }, at) => isLooseReply && matched.answered[at] === NO_EVENT)) return UNDECIDED;
  const resolver = new KeyResolver(isKeyedByTrace ? null : machine.contract.key, classes, matched);
  const keys = resolver.resolve();
  if (keys === null || (isKeyedByTrace && keys.includes(0))) return UNDECIDED;
  const dispatcher = new Dispatcher(machine, dfa, keys, ({ key, run, runNumber }) => {
    const { events, taken } = run.summary();
    accept({
      key: resolver.valuesOf(key),
      run: runNumber,
      outcome: 'conforms',
      events,
      violations: [],
      expected: [],
      excerpt: [],
      taken,
    });
  });
  if (setup.isExclusive === true) dispatcher.assignExclusively();
  dispatchAll(setup, matched, keys, dispatcher);
  const rejected = dispatcher.finish();
  const { reused, instances, isUndecided, hasSkipped } = dispatcher;
  if (isUndecided || (rejected.length > 0 && hasSkipped)) return UNDECIDED;
  if (rejected.length === 0)
    return {
      isAccepted: true,
      reused,
      isUncorrelated: machine.contract.key.length > 0 && instances.has(0),
      isOneInstance: instances.size === 1 && !resolver.hasAdopted,
    };
  const stoppedFirst = rejected.toSorted((a, b) => Number(a.rejectedAt < 0) - Number(b.rejectedAt < 0));
  const suspects = stoppedFirst
    .slice(0, SUSPECTS_MAX)
    .map((instance) => ({ key: resolver.valuesOf(instance.key), ...lastRunOf(instance, matched, keys) }));
  return { isAccepted: false, suspects };
}

/** Dispatches sends and receipts in the order of their positions. */
function dispatchAll(
  setup: MonitorSetup,
  matched: MatchedPartition,
  keys: readonly Key[],
  dispatcher: Dispatcher,
): void {
  const { events, kinds, calls } = matched;
  const { index } = setup.classes;
  const isSuspect = suspicionTest(setup, matched, keys);
  const receipts = new TinyQueue<Step>([], (a, b) => a.received - b.received || a.sent - b.sent);
  const receiveUntil = (position: number): void => {
    while (receipts.length > 0 && (receipts.peek()?.received ?? 0) <= position) {
      const step = receipts.pop();
      if (step !== undefined) dispatcher.dispatch(step, false);
    }
  };
  kinds.forEach((kind, at) => {
    const { messages, letter, receipt, eventClass } = kind;
    if (messages.length === 0 || dispatcher.isUndecided) return;
    const sent = index.seq.get(events[at] ?? 0);
    const received = receipt === null ? sent : index.receivedSeq.get(events[at] ?? 0);
    const step = {
      event: at,
      letter,
      messages,
      isReceipt: false,
      sent,
      received,
      call: calls[at] ?? NO_EVENT,
      isReply: eventClass.kind === 'reply',
    };
    receiveUntil(sent);
    dispatcher.dispatch(step, isSuspect(kind, step));
    if (receipt !== null) receipts.push({ ...step, letter: receipt, isReceipt: true });
  });
  receiveUntil(Infinity);
}

/** Returns a test, to be called in trace order, for the faults that the DFA's states do not show. */
function suspicionTest(
  { machine: { contract }, context }: MonitorSetup,
  { answered, parents }: MatchedPartition,
  keys: readonly Key[],
): (kind: MatchKind, step: Step) => boolean {
  // For each call, the recorded ends of its replies: sends in the low byte, receipts above it.
  const replyEnds = answered.map(() => 0);
  const isSurplusReply = ({ replyLimit, isLimitedReply, ends }: MatchKind, call: number): boolean => {
    if (replyLimit === 0 || call === NO_EVENT) return replyLimit > 0;
    const counts = (replyEnds[call] ?? 0) + (ends & 1) + ((ends & 2) << 7);
    if (isLimitedReply) replyEnds[call] = counts;
    return Math.max(counts & 255, counts >> 8) > Math.min(replyLimit, 254);
  };
  const lacksPrecondition = ({ messages, sent }: Step): boolean =>
    contract.standing.some(({ message, before }) => {
      const first = context.preconditions.get(message)?.first;
      return before === null ? first === undefined : messages.includes(before) && (first ?? Infinity) >= sent;
    });
  return (kind, step) => {
    const { event, call } = step;
    const isLate = kind.precedesReply && call !== NO_EVENT && replyEnds[call] !== 0;
    const isOrphan =
      keys[event] === 0 &&
      contract.key.length > 0 &&
      (kind.eventClass.flags & HAS.parent) !== 0 &&
      parents[event] === NO_EVENT;
    return (
      isSurplusReply(kind, answered[event] ?? NO_EVENT) ||
      kind.isSuspect ||
      isLate ||
      isOrphan ||
      lacksPrecondition(step)
    );
  };
}

function lastRunOf(
  { key, run, runNumber, rejectedAt }: Instance,
  { events }: MatchedPartition,
  keys: readonly Key[],
): Omit<Suspect, 'key'> {
  const related = [key, ...partsOf(key)];
  const start = runNumber === 1 ? 0 : Math.min(run.start, rejectedAt < 0 ? Infinity : rejectedAt);
  const own = events.filter((_, at) => at >= start && related.includes(keys[at] ?? -1));
  const length = countWhile(own, (event) => event <= (events[rejectedAt] ?? Infinity)) + LOOKAHEAD;
  return { run: runNumber, events: own.slice(0, length), isComplete: length >= own.length };
}
