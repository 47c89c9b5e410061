import {
  mapChildren,
  messagesIn,
  nodesOf,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../contract/index.ts';
import { baseMessage } from '../algebra/ordering.ts';
import { enclosingLoops, type Loop } from '../algebra/paths.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';

/** The default limit on the messages of one instance after expansion. */
const MESSAGES_MAX = 20_000;

/** The parameter values of a copy, outer loops first. Null stands for any value that no event carries. */
type Values = readonly (readonly [string, string | null])[];

/** A copy of a message for these values. */
interface Copy {
  readonly index: number;
  readonly values: Values;
}

/** Whether the contract has a loop that is expanded for each instance: an `each` loop or a parallel one. */
export const hasEach = ({ term }: Contract): boolean =>
  nodesOf(term).some((node) => node.kind === 'loop' && (node.each !== undefined || node.parallel === true));

/** The parameter whose value is the number of an event's iteration in a parallel loop. No binding can declare this name. */
export const iterationParameter = ({ fragment }: Loop): string => `iteration ${fragment ?? ''}`;

/**
 * Expands the `each` loops for one instance: one concurrent copy of the loop, with its own messages, for each
 * value in the events. An event without the value may belong to any copy. Throws if the message limit is
 * exceeded.
 */
export function expandEach(
  contract: Contract,
  events: readonly MatchedEvent[],
  messagesMax: number = MESSAGES_MAX,
): {
  readonly contract: Contract;
  readonly events: readonly MatchedEvent[];
  /** The original message of each copy. */
  readonly originals: ReadonlyMap<number, number>;
} {
  const expansion = new Expansion(contract, events, messagesMax);
  const term = expansion.expand(contract.term, new Map(), []);
  return {
    contract: expansion.contractWith(term),
    events: events.map((event) => expansion.relabel(event)),
    originals: expansion.originals,
  };
}

class Expansion {
  readonly #contract: Contract;
  readonly #events: readonly MatchedEvent[];
  readonly #messages: ContractMessage[];
  /** The innermost copies of each message, with their values. */
  readonly #copies = new Map<number, Copy[]>();
  /** Like `#copies`, for the copies that stand for values which no event has had yet. */
  readonly #unseen = new Map<number, Copy[]>();
  readonly originals = new Map<number, number>();
  /** True while expanding the copy for unseen values, to which no event is assigned. */
  #isUnseen = false;
  /**
   * By `iterationParameter`: the number of the loop's last copy. Iterations beyond the loop's maximum are assigned to
   * that copy too, where they show up as repetitions.
   */
  readonly #lastIterations = new Map<string, number>();
  #fragments = 1_000_000;
  readonly #messagesMax: number;

  constructor(contract: Contract, events: readonly MatchedEvent[], messagesMax: number) {
    this.#contract = contract;
    this.#messagesMax = messagesMax;
    this.#events = events;
    this.#messages = [...contract.messages];
  }

  /** `names` maps each message to its copy in the current scope. */
  expand(node: Node, names: ReadonlyMap<number, number>, values: Values): Node {
    if (node.kind === 'message') return { ...node, message: names.get(node.message) ?? node.message };
    if (node.kind === 'loop')
      return node.parallel === true ? this.#expandParallel(node, names, values) : this.#expandLoop(node, names, values);
    const copy = mapChildren(node, (child) => this.expand(child, names, values));
    if (copy.kind === 'critical') return { ...copy, fragment: names.get(criticalName(copy.fragment)) ?? copy.fragment };
    if (copy.kind !== 'seq' || copy.late === undefined) return copy;
    return { ...copy, late: copy.late.map((one) => ({ ...one, message: names.get(one.message) ?? one.message })) };
  }

  /** One concurrent copy of the body for each iteration, of which the first `min` are required. */
  #expandParallel(loop: Loop, names: ReadonlyMap<number, number>, values: Values): Node {
    const { body, min, max } = loop;
    const parameter = iterationParameter(loop);
    const messages = new Set(messagesIn(body));
    const seen = this.#isUnseen ? 0 : this.#valuesOf(parameter, messages).length;
    if (seen === 0) return { ...loop, body: this.expand(body, names, values) };
    // An event that also matches an arrow outside the loop has an iteration number but may not need it, so allow spare
    // copies.
    const outside = new Set(
      this.#events.flatMap((event) => (event.values.has(parameter) ? candidatesOfEvent(event) : [])),
    );
    const spare = [...outside].filter((message) => !messages.has(baseMessage(this.#contract, message))).length;
    const count = Math.max(min, Math.min(seen, (max ?? Infinity) + spare));
    this.#lastIterations.set(parameter, count - 1);
    const operands = Array.from({ length: count }, (_, number): Node => {
      const own: Values = [...values, [parameter, String(number)]];
      const copy = this.expand(body, this.#copy(body, names, own), own);
      return number < min && spare === 0 ? copy : optional(copy);
    });
    return { kind: 'par', operands, fragment: -1, ...(min > 0 && spare > 0 && { some: true }) };
  }

  #expandLoop({ each: parameter, ...loop }: Loop, names: ReadonlyMap<number, number>, values: Values): Node {
    // If an outer loop is already expanded over the same parameter, this loop has only that one value and is not
    // expanded again.
    const each = values.some(([name]) => name === parameter) ? undefined : parameter;
    const messages = new Set(messagesIn(loop.body));
    const shared = sharedMessages(this.#contract, loop.fragment);
    const shown = each === undefined || this.#isUnseen ? [] : this.#valuesOf(each, shared ?? messages);
    if (each !== undefined && !this.#isUnseen) this.#noteUnseen(messages, names, [...values, [each, null]]);
    if (each === undefined || shown.length === 0) return { ...loop, body: this.expand(loop.body, names, values) };
    const operands = shown.map((value): Node => {
      const own: Values = [...values, [each, value]];
      return { ...loop, body: this.expand(loop.body, this.#copy(loop.body, names, own), own) };
    });
    // Further values may still appear in the trace, so one more copy of the loop stands for them and keeps the run
    // open.
    this.#isUnseen = true;
    const unseen: Node = { ...loop, body: this.expand(loop.body, names, values) };
    this.#isUnseen = false;
    const all = [...operands, unseen];
    if (loop.min === 0) return { kind: 'par', operands: all, fragment: -1 };
    if (shared !== undefined) return { kind: 'par', operands: [...operands, optional(unseen)], fragment: -1 };
    // The minimum applies to each value that occurs in this run, and at least one value must occur.
    return { kind: 'par', operands: all.map(optional), fragment: -1, some: true };
  }

  /** Records the copies for unseen values, because the rules about a message apply to them too. */
  #noteUnseen(messages: ReadonlySet<number>, names: ReadonlyMap<number, number>, values: Values): void {
    for (const { index } of this.#contract.messages) {
      if (!messages.has(baseMessage(this.#contract, index))) continue;
      const own = names.get(index) ?? index;
      const known = this.#unseen.get(index) ?? [];
      // The message may be in two nested `each` loops that both have no value yet.
      const outer = known.find((copy) => copy.index === own)?.values ?? [];
      const others = known.filter((copy) => copy.index !== own);
      this.#unseen.set(index, [...others, { index: own, values: [...outer, ...values] }]);
    }
  }

  #valuesOf(parameter: string, messages: ReadonlySet<number>): string[] {
    const found = new Set<string>();
    for (const event of this.#events) {
      const value = event.values.get(parameter);
      if (
        value !== undefined &&
        candidatesOfEvent(event).some((message) => messages.has(baseMessage(this.#contract, message)))
      )
        found.add(value);
    }
    return [...found];
  }

  #copy(body: Node, outer: ReadonlyMap<number, number>, values: Values): ReadonlyMap<number, number> {
    const [messages, names] = [new Set(messagesIn(body)), new Map(outer)];
    const originals = this.#contract.messages.filter(({ index }) => messages.has(baseMessage(this.#contract, index)));
    for (const node of nodesOf(body))
      if (node.kind === 'critical') names.set(criticalName(node.fragment), this.#fragments++);
    originals.forEach(({ index }, at) => names.set(index, this.#messages.length + at));
    if (this.#messages.length + originals.length > this.#messagesMax)
      throw new LimitExceeded(`${this.#messagesMax} messages with a copy for each value of a loop`, 'messagesMax');
    for (const original of originals) {
      const copy = renamed(original, names);
      this.#messages.push(copy);
      this.originals.set(copy.index, original.index);
      const copies = this.#copies.get(original.index) ?? [];
      // With nested `each` loops, the outer loop has already copied this message for its own value. That copy is
      // dropped in favor of the copies that also have the inner loop's value.
      const kept = copies.filter((known) => !known.values.every((pair, at) => sameValue(pair, values[at])));
      this.#copies.set(original.index, [...kept, { index: copy.index, values }]);
    }
    return names;
  }

  relabel(event: MatchedEvent): MatchedEvent {
    const all = (messages: readonly number[]): readonly number[] =>
      messages.flatMap((message) => {
        const copies = this.#copies.get(message);
        if (copies === undefined) return [message];
        const fits = ({ values }: { readonly values: Values }): boolean =>
          values.every(([name, value]) => (this.#valueOf(event, name) ?? value) === value);
        return copies.filter(fits).map(({ index }) => index);
      });
    const { rules } = event;
    const relabelled = { ...event, messages: all(event.messages), wrongStatus: all(event.wrongStatus) };
    return rules === undefined ? relabelled : { ...relabelled, rules: { ...rules, denied: all(rules.denied) } };
  }

  #valueOf({ values }: MatchedEvent, name: string): string | undefined {
    const [value, last] = [values.get(name), this.#lastIterations.get(name)];
    return last !== undefined && Number(value) > last ? String(last) : value;
  }

  contractWith(term: Node): Contract {
    const { unordered, bridged, ordered } = this.#contract;
    return {
      ...this.#contract,
      term,
      messages: this.#messages,
      // A pair that the binding declares `unordered` is unordered between all copies, even those for different values.
      unordered: this.#pairs(unordered, () => true),
      bridged: this.#pairs(bridged, agree),
      ...(ordered === undefined ? {} : { ordered: this.#pairs(ordered, agree) }),
    };
  }

  /** Expands each pair of messages into pairs of their copies. */
  #pairs(
    list: readonly (readonly [number, number])[],
    belong: (one: Values, other: Values) => boolean,
  ): (readonly [number, number])[] {
    const all = (message: number): readonly Copy[] => {
      const unseen = this.#unseen.get(message) ?? [];
      const isSeen = ({ index }: Copy): boolean => !unseen.some((copy) => copy.index === index);
      return [...this.#copiesOf(message).filter(isSeen), ...unseen];
    };
    return list.flatMap(([one, other]) =>
      all(one).flatMap((a) =>
        all(other).flatMap((b) => (belong(a.values, b.values) ? [[a.index, b.index] as const] : [])),
      ),
    );
  }

  #copiesOf(message: number): readonly Copy[] {
    return this.#copies.get(message) ?? [{ index: message, values: [] }];
  }
}

/**
 * Required loops over one parameter have the same members. Returns the messages of all of them, or undefined if this
 * loop is the only one. A loop inside another may have new values each time, so it shares none.
 */
function sharedMessages({ term }: Contract, fragment: number | null): ReadonlySet<number> | undefined {
  const outermost = new Set([...enclosingLoops(term).values()].flatMap((loops) => loops.slice(0, 1)));
  const required = [...outermost].filter(({ each, min }) => each !== undefined && min > 0);
  const own = required.find((loop) => loop.fragment === fragment);
  const alike = required.filter(({ each }) => each === own?.each);
  return alike.length > 1 ? new Set(alike.flatMap(messagesIn)) : undefined;
}

const optional = (body: Node): Node => ({ kind: 'opt', body, fragment: -1, keyed: false });

/**
 * The key under which a critical fragment's copy is stored in the map of message copies. It is negative, so it cannot
 * collide with a message index.
 */
const criticalName = (fragment: number): number => -1 - fragment;

function renamed(original: ContractMessage, names: ReadonlyMap<number, number>): ContractMessage {
  const nameOf = (message: number): number => names.get(message) ?? message;
  const { index, replyOf, otherCalls, entry } = original;
  return {
    ...original,
    index: nameOf(index),
    ...(replyOf === undefined ? {} : { replyOf: nameOf(replyOf) }),
    ...(otherCalls && { otherCalls: otherCalls.map(nameOf) }),
    ...(entry === undefined
      ? {}
      : {
          entry: {
            ...entry,
            of: nameOf(entry.of),
            criticals: entry.criticals.map((fragment) => names.get(criticalName(fragment)) ?? fragment),
          },
        }),
  };
}

const sameValue = (pair: Values[number], other: Values[number] | undefined): boolean =>
  other !== undefined && pair[0] === other[0] && pair[1] === other[1];

/** Whether no parameter has different values in the two lists. */
const agree = (one: Values, other: Values): boolean =>
  one.every(([name, value]) => other.every(([otherName, otherValue]) => name !== otherName || value === otherValue));
