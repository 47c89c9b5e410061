import type { Values } from './value-sets.ts';

/** What a call can be, and what it says of its instance. */
export interface CallLabel {
  readonly messages: readonly number[];
  readonly values: Values;
}

/** A call without a reply yet. */
export interface OpenCall {
  readonly id: string | undefined;
  readonly from: string;
  readonly to: string;
  readonly traceId: string | undefined;
  readonly label: CallLabel;
  /** Later calls have greater numbers. */
  readonly number: number;
  /** The drawing shows a reply to it. */
  readonly isAnswerable: boolean;
}

/** A call that was closed, and the calls, by number, of which one was: itself alone, if all beside it are of one instance. */
export interface ClosedCall {
  readonly call: OpenCall;
  /** null: too many. */
  readonly oneOf: readonly number[] | null;
}

/** Calls between two, of one trace id, that were opened since none was open. */
interface Beside {
  open: number;
  /** More than `BESIDE_MAX` are not told apart. */
  readonly calls: OpenCall[];
  /** What all of them say of their instance; null: they may be of several. */
  instance: Values | null;
  /** One was closed by a reply that does not show its instance: it may have been another one. */
  isGuessed: boolean;
}

/** Calls that may be the one that a reply answers. */
export const BESIDE_MAX = 100;

/** What a reply shows that names no call. */
export interface ReplyTraits {
  readonly traceId: string | undefined;
  readonly values: Values;
}

/** Calls without a reply yet, by their ends. */
export class OpenCalls {
  readonly #max: number;
  /** The parameters that make an instance. */
  readonly #key: readonly string[];
  readonly #byEnds = new Map<string, OpenCall[]>();
  readonly #byReceiver = new Map<string, Set<OpenCall[]>>();
  readonly #beside = new Map<string, Beside>();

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

  /** Closes the call of that id, or else the one that a reply with these values most likely answers. */
  close(from: string, to: string, id: string | undefined, reply: ReplyTraits): ClosedCall | null {
    const calls = this.#byEnds.get(`${from}>${to}`) ?? [];
    const index = id === undefined ? this.#latestAnswered(calls, reply) : calls.findLastIndex((call) => call.id === id);
    const [call] = index < 0 ? [] : calls.splice(index, 1);
    if (call === undefined) return null;
    const beside = this.#beside.get(exchangeOf(call));
    const isOfOne = beside?.instance !== null;
    if (beside !== undefined && id === undefined && !isOfOne && !this.#isWhole(reply.values)) beside.isGuessed = true;
    return { call, oneOf: this.#noteClosed(call) };
  }

  /** The calls of which a reply answers one: the latest; where those of several instances may cross, any that contradicts no value. */
  answeredBy(from: string, to: string, reply: ReplyTraits): readonly OpenCall[] {
    const beside = this.#beside.get(exchangeOf({ from, to, traceId: reply.traceId }));
    if (beside?.instance === null && beside.calls.length <= BESIDE_MAX) {
      const possible = beside.calls.filter(({ label }) => !this.#isOther(label.values, reply.values));
      const shown = [reply.values, ...possible.map(({ label }) => label.values)];
      if (possible.length > 0 && (beside.isGuessed || !shown.every((values) => this.#isWhole(values)))) return possible;
    }
    const calls = this.#byEnds.get(`${from}>${to}`) ?? [];
    const latest = calls[this.#latestAnswered(calls, reply)];
    return latest === undefined ? [] : [latest];
  }

  /**
   * Of the calls to a participant that contradict no value, the latest of those that share the most. A write of one pod
   * serves the request that names this pod, not a later one that names the pod's owner only. Where that is drawn, it may be an earlier
   * one all the same that shares as many, and can be `message`. null: none, or nobody knows.
   */
  latestServed(receiver: string, values: Values, message: number): OpenCall | null {
    const { best, most } = this.#latestOf(receiver, values, null);
    if (best === null || best.label.messages.length === 0 || best.label.messages.includes(message)) return best;
    if (this.#mayBeAnswered(best) || this.#hasUnnamed(receiver, message)) return null;
    const other = this.#latestOf(receiver, values, message);
    return other.most === most ? other.best : best;
  }

  /** Is a call open that can be `message`, and that shows nothing of its instance? It may be of any. */
  #hasUnnamed(receiver: string, message: number): boolean {
    for (const calls of this.#byReceiver.get(receiver) ?? [])
      if (
        calls.some(({ label }) => label.messages.includes(message) && !this.#key.some((name) => label.values.has(name)))
      )
        return true;
    return false;
  }

  /** Some replies were to one of several calls, of which this is one. */
  #mayBeAnswered(call: OpenCall): boolean {
    const beside = this.#beside.get(exchangeOf(call));
    return beside?.instance === null && beside.open < beside.calls.length;
  }

  /** `message`: only of calls that can be it; null: of all. */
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
        // No earlier call between these two shares more.
        if (shared === values.size) break;
      }
    return { best, most };
  }

  /** The place of the latest call of that trace id that shares a value of the key with the reply, else of the latest that contradicts none; -1: none. */
  #latestAnswered(calls: readonly OpenCall[], { traceId, values }: ReplyTraits): number {
    const shown = this.#key.filter((name) => values.has(name));
    let latest = -1;
    for (let at = calls.length - 1; at >= 0; at--) {
      const call = calls[at];
      if (call === undefined || call.traceId !== traceId) continue;
      const own = call.label.values;
      const isOther = this.#isOther(own, values);
      if (shown.length === 0 || (!isOther && shown.some((name) => own.has(name)))) return at;
      if (latest < 0 && !isOther) latest = at;
    }
    return latest;
  }

  /** Does it show its instance? */
  #isWhole(values: Values): boolean {
    return this.#key.every((name) => values.has(name));
  }

  /** Does it show another instance? */
  #isOther(call: Values, reply: Values): boolean {
    return this.#key.some((name) => call.has(name) && reply.has(name) && call.get(name) !== reply.get(name));
  }

  #noteOpened(call: OpenCall): void {
    if (!call.isAnswerable || this.#key.length === 0) return;
    const name = exchangeOf(call);
    const beside = this.#beside.get(name);
    const own = call.label.values;
    if (beside === undefined) {
      this.#beside.set(name, { open: 1, calls: [call], instance: own, isGuessed: false });
      return;
    }
    beside.open++;
    if (beside.calls.length >= BESIDE_MAX) this.#forgetClosed(beside, call);
    if (beside.calls.length <= BESIDE_MAX) beside.calls.push(call);
    if (beside.instance !== null && !this.#areOne(beside.instance, own)) beside.instance = null;
  }

  /** The oldest of those that are most likely answered makes room. */
  #forgetClosed({ calls }: Beside, { from, to }: OpenCall): void {
    const open = new Set(this.#byEnds.get(`${from}>${to}`)?.slice(-2 * BESIDE_MAX));
    const closed = calls.findIndex((one) => !open.has(one));
    if (closed >= 0) calls.splice(closed, 1);
  }

  #noteClosed(call: OpenCall): readonly number[] | null {
    const name = exchangeOf(call);
    const beside = call.isAnswerable ? this.#beside.get(name) : undefined;
    if (beside === undefined) return null;
    if (--beside.open === 0) this.#beside.delete(name);
    if (beside.instance !== null) return [call.number];
    // Later calls are none that it answers.
    return beside.calls.length <= BESIDE_MAX ? beside.calls.map(({ number }) => number) : null;
  }

  /** Do both name the same whole instance? What names none may be of any. */
  #areOne(a: Values, b: Values): boolean {
    return this.#key.every((name) => a.has(name) && a.get(name) === b.get(name));
  }
}

const exchangeOf = ({ from, to, traceId }: Pick<OpenCall, 'from' | 'to' | 'traceId'>): string =>
  `${from}>${to}#${traceId ?? ''}`;

/** How many values two events have in common; 0 also where one contradicts the other. */
function sharedValues(a: Values, b: Values): number {
  let shared = 0;
  for (const [name, value] of a) {
    const other = b.get(name);
    if (other === undefined) continue;
    if (other !== value) return 0;
    shared++;
  }
  return shared;
}
