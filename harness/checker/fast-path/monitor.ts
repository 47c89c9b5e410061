import TinyQueue from 'tinyqueue';
import { HAS, NO_EVENT, type TraceEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import type { Automaton } from '../automaton/lazy-dfa.ts';
import type { End, Machine } from '../automaton/step.ts';
import { countWhile } from '../base/binary-search.ts';
import { candidatesOfEvent, type Label } from '../matching/matcher.ts';
import { boundAnswers, endsShown } from '../matching/reply-limits.ts';
import type { Partitions } from '../partition/partitions.ts';
import type { TraceContext } from '../partition/trace-context.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import type { Step } from './dfa-run.ts';
import { Dispatcher } from './dispatch.ts';
import { KeyResolver, partsOf } from './key-resolution.ts';

/** A run that the DFA did not accept. */
export interface Suspect {
  readonly key: InstanceVerdict['key'];
  readonly run: number;
  /** The events of the run, up to shortly after the DFA stopped. */
  readonly events: readonly number[];
  /** True if the instance has no later events. */
  readonly isComplete: boolean;
}

/** `reused` counts, by message, the instances that consumed an uncorrelated event that another one also consumed. */
export type Monitored =
  | { readonly isAccepted: true; readonly reused: ReadonlyMap<number, number>; readonly isUncorrelated: boolean }
  | { readonly isAccepted: false; readonly suspects: readonly Suspect[] };

export interface MonitorInput {
  readonly machine: Machine;
  readonly dfa: Automaton;
  readonly partitions: Partitions;
  readonly context: TraceContext;
  /** The events of the partition, ascending. */
  readonly events: readonly number[];
  readonly isKeyedByTrace: boolean;
}

const SUSPECTS_MAX = 20;
/** Events of a suspect that are kept after the one that stopped the DFA, so that the diagnosis sees what came next. */
const LOOKAHEAD = 50;

/**
 * Runs the instances of one partition through the lazy DFA, in a few dozen bytes per event. It can only accept: whatever it
 * does not accept is left to the full checker. Events are numbered by their position in the partition.
 */
export class DfaMonitor {
  readonly #input: MonitorInput;
  readonly #keys: KeyResolver;
  readonly #replyLimits: ReadonlyMap<number, number>;
  /** One more than the DFA letter of each matched event's first end. */
  readonly #letters: Int32Array;
  /** For each reply its call, and for each event the call that it must share a run with. */
  readonly #answered: Int32Array;
  readonly #calls: Int32Array;
  /** For each call, the recorded ends of its replies: sends in the low byte, receipts in the high byte. */
  readonly #replyEnds: Uint16Array;
  readonly #isSuspect: Uint8Array;
  #isUndecided = false;

  constructor(input: MonitorInput) {
    const {
      machine: { contract },
      partitions: { index, classes },
      events,
    } = input;
    const size = events.length;
    this.#input = input;
    this.#replyLimits = boundAnswers(contract);
    this.#letters = new Int32Array(size);
    this.#answered = new Int32Array(size).fill(NO_EVENT);
    this.#calls = new Int32Array(size);
    this.#replyEnds = new Uint16Array(size);
    this.#isSuspect = new Uint8Array(size);
    const parents = new Int32Array(size).map((_, at) => this.positionOf(index.parent.get(events[at] ?? 0)));
    this.#keys = new KeyResolver(input.isKeyedByTrace ? [TRACE_KEY] : contract.key, {
      size,
      isMatched: (at) => this.#letters[at] !== 0,
      kindOf: (at) => classes.of(events[at] ?? 0).kind,
      parentOf: (at) => parents[at] ?? NO_EVENT,
      callOf: (at) => this.#answered[at] ?? NO_EVENT,
    });
  }

  /** The position of the event with an interned ID, or `NO_EVENT`. */
  positionOf(id: number): number {
    const { events, partitions } = this.#input;
    const event = partitions.index.eventOf(id);
    const at = event === NO_EVENT ? 0 : countWhile(events, (other) => other < event);
    return events[at] === event ? at : NO_EVENT;
  }

  /** The messages that an added event matches. */
  messagesAt(at: number): readonly number[] {
    return this.#letters[at] ? this.#input.dfa.messagesOf(this.#letters[at] - 1) : [];
  }

  /** Adds a matched event. `answered` is the call that it names in `replyTo`, or `NO_EVENT`. */
  add(at: number, event: TraceEvent, label: Label, answered: number): void {
    const {
      machine: { contract, services },
      dfa,
      isKeyedByTrace,
    } = this.#input;
    const { messages, values, answers = [], call = NO_EVENT } = label;
    const end = firstEndOf(event);
    this.#letters[at] = dfa.letter(candidatesOfEvent(label), end) + 1;
    this.#answered[at] = answers.length === 1 ? (answers[0] ?? NO_EVENT) : answered;
    this.#calls[at] = call;
    const { traceId } = event;
    this.#keys.add(at, isKeyedByTrace ? new Map(traceId === undefined ? [] : [[TRACE_KEY, traceId]]) : values);
    const isLate = label.isLate === true && messages.some((message) => services.isBeforeAnswer(message));
    this.#isSuspect[at] = Number(
      this.#isSurplusReply(event, label, answered) ||
        messages.length === 0 ||
        end === 'only-receive' ||
        isLate ||
        this.#lacksPrecondition(event, messages),
    );
    const mayAnswerSeveral =
      event.kind === 'reply' &&
      event.replyTo === undefined &&
      answers.length !== 1 &&
      messages.some((message) => contract.messages[message]?.replyOf !== undefined);
    if (mayAnswerSeveral && !contract.key.every((name) => values.has(name))) this.#isUndecided = true;
  }

  /** Passes each conforming run to `accept`. Those verdicts count only if the partition as a whole is accepted. */
  finish(accept: (instance: InstanceVerdict) => void): Monitored {
    const {
      machine,
      dfa,
      events,
      partitions: { index },
    } = this.#input;
    const keys = this.#isUndecided
      ? undefined
      : this.#keys.resolve()?.map((key, at) => (this.#letters[at] === 0 ? -1 : key));
    if (keys === undefined) return { isAccepted: false, suspects: [] };
    const dispatcher = new Dispatcher(machine, dfa, keys, ({ key, run, runNumber }) => {
      const { events: count, taken } = run.summary();
      accept({
        key: this.#keys.valuesOf(key),
        run: runNumber,
        outcome: 'conforms',
        events: count,
        violations: [],
        expected: [],
        excerpt: [],
        taken,
      });
    });
    const receipts = new TinyQueue<Step>([], (a, b) => a.received - b.received || a.sent - b.sent);
    const receiveUntil = (position: number): void => {
      for (let step = receipts.peek(); step !== undefined && step.received <= position; step = receipts.peek()) {
        receipts.pop();
        dispatcher.dispatch(step, false);
      }
    };
    for (let at = 0; at < events.length && !dispatcher.isUndecided; at++) {
      if (this.#letters[at] === 0) continue;
      const step = this.#stepAt(at);
      receiveUntil(step.sent);
      const parent = index.parent.get(events[at] ?? 0);
      const isOrphan =
        keys[at] === 0 && machine.contract.key.length > 0 && parent !== 0 && index.eventOf(parent) === NO_EVENT;
      dispatcher.dispatch(step, this.#isSuspect[at] === 1 || isOrphan);
      if (index.flagsOf(events[at] ?? 0) & HAS.receivedSeq)
        receipts.push({ ...step, letter: dfa.letter(step.messages, 'receive'), isReceipt: true });
    }
    receiveUntil(Infinity);
    const rejected = dispatcher.finish();
    if (rejected.length === 0 && !dispatcher.isUndecided)
      return { isAccepted: true, reused: dispatcher.reused, isUncorrelated: keys.includes(0) };
    const isolated = dispatcher.isUndecided || dispatcher.hasSkipped ? [] : rejected;
    const suspects = isolated
      .toSorted((a, b) => Number(a.rejectedAt < 0) - Number(b.rejectedAt < 0))
      .slice(0, SUSPECTS_MAX)
      .map(({ key, run, runNumber, rejectedAt }) => {
        const related = [key, ...partsOf(key)];
        const start = runNumber === 1 ? 0 : Math.min(run.start, rejectedAt < 0 ? Infinity : rejectedAt);
        const own = events.filter((_, at) => at >= start && related.includes(keys[at] ?? -1));
        const length = countWhile(own, (event) => event <= (events[rejectedAt] ?? Infinity)) + LOOKAHEAD;
        return {
          key: this.#keys.valuesOf(key),
          run: runNumber,
          events: own.slice(0, length),
          isComplete: length >= own.length,
        };
      });
    return { isAccepted: false, suspects };
  }

  #stepAt(at: number): Step {
    const {
      events,
      partitions: { index, classes },
    } = this.#input;
    const event = events[at] ?? 0;
    const sent = index.seq.get(event);
    return {
      event: at,
      letter: (this.#letters[at] ?? 0) - 1,
      messages: this.messagesAt(at),
      isReceipt: false,
      sent,
      received: Math.max(sent, index.receivedSeq.get(event)),
      call: this.#calls[at] ?? NO_EVENT,
      isReply: classes.of(event).kind === 'reply',
    };
  }

  /** Whether the event may be one reply too many, or answers a call that is not in the trace. */
  #isSurplusReply(event: TraceEvent, { messages, wrongStatus }: Label, call: number): boolean {
    if (event.kind !== 'reply' || event.replyTo === undefined) return false;
    const limits = [...messages, ...wrongStatus].map((message) => this.#replyLimits.get(message) ?? 0);
    const most = Math.min(255, Math.max(...limits));
    if (most === 0 || call === NO_EVENT) return most > 0;
    const ends = endsShown(event);
    const counts = (this.#replyEnds[call] ?? 0) + (ends & 1) + ((ends & 2) << 7);
    if (!limits.includes(0)) this.#replyEnds[call] = counts;
    return (counts & 255) > most || counts >> 8 > most;
  }

  #lacksPrecondition({ seq }: TraceEvent, messages: readonly number[]): boolean {
    return this.#input.machine.contract.standing.some(({ message, before }) => {
      const first = this.#input.context.preconditions.get(message)?.first;
      return before === null ? first === undefined : messages.includes(before) && (first ?? Infinity) >= seq;
    });
  }
}

function firstEndOf({ receivedSeq, point, kind }: TraceEvent): End {
  if (receivedSeq !== undefined) return 'send';
  if (point === 'send' || kind === 'lost') return 'only-send';
  return point === 'receive' ? 'only-receive' : 'both';
}
