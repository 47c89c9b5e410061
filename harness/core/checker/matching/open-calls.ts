import type { Receipt } from '../../trace/index.ts';
import type { MatchResult } from './match-result.ts';
import type { Values } from './value-sets.ts';

/** The messages that a call matches, and its key values. */
export type CallMatch = Pick<MatchResult, 'messages' | 'values'>;

/** A call without a reply yet. */
export interface OpenCall {
  readonly id: string | undefined;
  readonly from: string;
  readonly to: string;
  readonly traceId: string | undefined;
  readonly text: string;
  readonly receipt: Receipt;
  readonly label: CallMatch;
  /** Later calls have greater numbers. */
  readonly number: number;
  /** Whether the call has a reply arrow on all paths, on some, or on none. */
  readonly reply: 'drawn' | 'optional' | 'undrawn';
  /** Its messages, and those of each call that was closed by a reply which may have been this call's. */
  mayBe: readonly number[];
  /** The same closed calls, if this one is undrawn. They change no guess, but a later reply may be theirs. */
  mayLeaveOpen: readonly number[];
}

/** The open calls that a reply may answer, apart from its likeliest. */
export interface OtherCalls {
  readonly rivals: readonly OpenCall[];
  /** Those without a reply arrow, which may get the same text. */
  readonly undrawn: readonly OpenCall[];
}

/** A closed call, and the indexes of all calls that the reply could belong to. */
export interface ClosedCall {
  readonly call: OpenCall;
  /** Null if there are too many. */
  readonly oneOf: readonly number[] | null;
}

/** A group of overlapping calls with the same participants and trace ID. */
interface OverlappingCalls {
  open: number;
  /** At most `OVERLAPPING_CALLS_MAX` calls are tracked individually. */
  readonly calls: OpenCall[];
  /** Their common key values, or null if they may belong to several instances. */
  instance: Values | null;
  /** A reply without a key closed one of them, which may have been the wrong one. */
  isGuessed: boolean;
}

/** The most calls that are considered for one reply. */
export const OVERLAPPING_CALLS_MAX = 100;

/** How many open calls of any run are searched for those. */
const SEARCHED_MAX = 1_000;

/** The fields that pair a reply without `replyTo`. */
export interface ReplyTraits {
  readonly traceId: string | undefined;
  readonly values: Values;
}

/** Tracks open calls by their participants. */
export class OpenCalls {
  readonly #max: number;
  /** The parameters of the instance key. */
  readonly #key: readonly string[];
  readonly #byEnds = new Map<string, OpenCall[]>();
  readonly #byReceiver = new Map<string, Set<OpenCall[]>>();
  readonly #overlapping = new Map<string, OverlappingCalls>();

  constructor(max: number, key: readonly string[]) {
    this.#max = max;
    this.#key = key;
  }

  open(call: OpenCall): void {
    const key = `${call.from}>${call.to}`;
    let calls = this.#byEnds.get(key);
    if (calls === undefined) {
      this.#byEnds.set(key, (calls = []));
      const lists = this.#byReceiver.get(call.to) ?? new Set();
      this.#byReceiver.set(call.to, lists.add(calls));
    }
    calls.push(call);
    this.#noteOpened(call);
    const forgotten = calls.length > this.#max ? calls.shift() : undefined;
    if (forgotten !== undefined) this.#noteClosed(forgotten);
  }

  /** Closes the call that a `replyTo` names. */
  closeById(from: string, to: string, id: string): ClosedCall | null {
    const call = this.#between(from, to).findLast((one) => one.id === id);
    return call === undefined ? null : this.#close(call);
  }

  /** Closes the likeliest call of a reply without `replyTo`. If the reply was a rival's, that call is still open. */
  closeByGuess(call: OpenCall, { rivals, undrawn }: OtherCalls, reply: ReplyTraits): ClosedCall {
    for (const rival of rivals) rival.mayBe = withAll(rival.mayBe, call.mayBe);
    for (const other of undrawn) other.mayLeaveOpen = withAll(other.mayLeaveOpen, call.mayBe);
    const overlapping = this.#overlapping.get(exchangeOf(call));
    if (overlapping?.instance === null && !this.#hasFullKey(reply.values)) overlapping.isGuessed = true;
    return this.#close(call);
  }

  #close(call: OpenCall): ClosedCall {
    const calls = this.#between(call.from, call.to);
    calls.splice(calls.lastIndexOf(call), 1);
    return { call, oneOf: this.#noteClosed(call) };
  }

  #between(from: string, to: string): OpenCall[] {
    return this.#byEnds.get(`${from}>${to}`) ?? [];
  }

  /** The open calls that a reply may answer, the latest first. */
  possibleCalls(from: string, to: string, reply: ReplyTraits): readonly OpenCall[] {
    const calls = this.#between(from, to);
    const end = this.#latestAnswered(calls, reply) + 1;
    return calls
      .slice(Math.max(0, end - SEARCHED_MAX), end)
      .filter(({ traceId, label }) => traceId === reply.traceId && !this.#hasKeyConflict(label.values, reply.values))
      .slice(-OVERLAPPING_CALLS_MAX)
      .reverse();
  }

  /** If instances overlap and some event lacks its key: their calls without a conflicting value, open or not. */
  overlappingCalls(from: string, to: string, reply: ReplyTraits): readonly OpenCall[] {
    const overlapping = this.#overlapping.get(exchangeOf({ from, to, traceId: reply.traceId }));
    if (overlapping?.instance !== null || overlapping.calls.length > OVERLAPPING_CALLS_MAX) return [];
    const possible = overlapping.calls.filter(({ label }) => !this.#hasKeyConflict(label.values, reply.values));
    const shown = [reply.values, ...possible.map(({ label }) => label.values)];
    return overlapping.isGuessed || !shown.every((values) => this.#hasFullKey(values)) ? possible : [];
  }

  /**
   * Infers the enclosing call: the latest open call that shares the most values and conflicts in none. A pod's write
   * is nested in the request for that pod, not in a later one that only names its owner. An equally good earlier call
   * wins if it matches `message`. Null if there is none or it is ambiguous.
   */
  inferEnclosingCall(receiver: string, values: Values, message: number): OpenCall | null {
    const { best, most } = this.#latestOf(receiver, values, null);
    if (best === null || best.label.messages.length === 0 || best.label.messages.includes(message)) return best;
    // The reply that closed the call of `message` may have been this call's.
    if (best.mayBe.includes(message)) return null;
    if (this.#mayBeAnswered(best) || this.#hasUncorrelatedCall(receiver, message)) return null;
    const other = this.#latestOf(receiver, values, message);
    return other.most === most ? other.best : best;
  }

  /** Whether an open call matches `message` and has no key, so that it could belong to any instance. */
  #hasUncorrelatedCall(receiver: string, message: number): boolean {
    for (const calls of this.#byReceiver.get(receiver) ?? [])
      if (
        calls.some(({ label }) => label.messages.includes(message) && !this.#key.some((name) => label.values.has(name)))
      )
        return true;
    return false;
  }

  /**
   * Whether a reply that could belong to several calls may have been this call's, so that the call may no longer be
   * open.
   */
  #mayBeAnswered(call: OpenCall): boolean {
    const overlapping = this.#overlapping.get(exchangeOf(call));
    return overlapping?.instance === null && overlapping.open < overlapping.calls.length;
  }

  /** Considers only calls that match `message`, unless it is null. */
  #latestOf(
    receiver: string,
    values: Values,
    message: number | null,
  ): { readonly best: OpenCall | null; readonly most: number } {
    let best: OpenCall | null = null;
    let most = 0;
    for (const calls of this.#byReceiver.get(receiver) ?? [])
      for (let at = calls.length - 1; at >= 0; at--) {
        const call = calls[at];
        const shared = call === undefined ? 0 : sharedValues(call.label.values, values);
        if (call === undefined || shared === 0 || shared < most) continue;
        if (message !== null && !call.label.messages.includes(message)) continue;
        if (shared > most || best === null || call.number > best.number) best = call;
        most = shared;
        // This call shares all the values, so no earlier call between these two participants can share more.
        if (shared === values.size) break;
      }
    return { best, most };
  }

  /**
   * The index of the latest call in the trace that shares a key value with the reply, else the latest without a
   * conflict, else -1.
   */
  #latestAnswered(calls: readonly OpenCall[], { traceId, values }: ReplyTraits): number {
    const shown = this.#key.filter((name) => values.has(name));
    let latest = -1;
    for (let at = calls.length - 1; at >= 0; at--) {
      const call = calls[at];
      if (call === undefined || call.traceId !== traceId) continue;
      const own = call.label.values;
      const hasKeyConflict = this.#hasKeyConflict(own, values);
      if (shown.length === 0 || (!hasKeyConflict && shown.some((name) => own.has(name)))) return at;
      if (latest < 0 && !hasKeyConflict) latest = at;
    }
    return latest;
  }

  /** Whether the values include the full key. */
  #hasFullKey(values: Values): boolean {
    return this.#key.every((name) => values.has(name));
  }

  /** Whether the key values conflict. */
  #hasKeyConflict(call: Values, reply: Values): boolean {
    return this.#key.some((name) => call.has(name) && reply.has(name) && call.get(name) !== reply.get(name));
  }

  #noteOpened(call: OpenCall): void {
    if (call.reply === 'undrawn' || this.#key.length === 0) return;
    const name = exchangeOf(call);
    const overlapping = this.#overlapping.get(name);
    const own = call.label.values;
    if (overlapping === undefined) {
      this.#overlapping.set(name, { open: 1, calls: [call], instance: own, isGuessed: false });
      return;
    }
    overlapping.open++;
    if (overlapping.calls.length >= OVERLAPPING_CALLS_MAX) this.#forgetClosed(overlapping, call);
    if (overlapping.calls.length <= OVERLAPPING_CALLS_MAX) overlapping.calls.push(call);
    if (overlapping.instance !== null && !this.#haveSameKey(overlapping.instance, own)) overlapping.instance = null;
  }

  /** Removes the oldest call that is no longer listed as open, to keep the group within its limit. */
  #forgetClosed({ calls }: OverlappingCalls, { from, to }: OpenCall): void {
    const open = new Set(this.#byEnds.get(`${from}>${to}`)?.slice(-2 * OVERLAPPING_CALLS_MAX));
    const closed = calls.findIndex((one) => !open.has(one));
    if (closed >= 0) calls.splice(closed, 1);
  }

  #noteClosed(call: OpenCall): readonly number[] | null {
    const name = exchangeOf(call);
    const overlapping = call.reply === 'undrawn' ? undefined : this.#overlapping.get(name);
    if (overlapping === undefined) return null;
    if (--overlapping.open === 0) this.#overlapping.delete(name);
    if (overlapping.instance !== null) return [call.number];
    // The list is copied, because the reply cannot belong to later calls.
    return overlapping.calls.length <= OVERLAPPING_CALLS_MAX ? overlapping.calls.map(({ number }) => number) : null;
  }

  /** Whether both have the same full key. */
  #haveSameKey(a: Values, b: Values): boolean {
    return this.#key.every((name) => a.has(name) && a.get(name) === b.get(name));
  }
}

const withAll = (own: readonly number[], others: readonly number[]): readonly number[] =>
  others.every((message) => own.includes(message)) ? own : [...new Set([...own, ...others])];

const exchangeOf = ({ from, to, traceId }: Pick<OpenCall, 'from' | 'to' | 'traceId'>): string =>
  `${from}>${to}#${traceId ?? ''}`;

/** The number of values that two events share, or 0 if any conflict. */
export function sharedValues(a: Values, b: Values): number {
  let shared = 0;
  for (const [name, value] of a) {
    const other = b.get(name);
    if (other === undefined) continue;
    if (other !== value) return 0;
    shared++;
  }
  return shared;
}
