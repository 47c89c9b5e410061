import { childrenOf, lateMessages, type Contract, type ContractMessage, type Node } from '../../core/contract/index.ts';
import type { EventKind, SourcedEvent, TraceEvent } from '../../core/trace/index.ts';
import { linearExtension, type Drawn } from './linear-extension.ts';
import {
  commonScope,
  DrawnOrder,
  childScope,
  relationOfIterations,
  type End,
  type Scope,
} from '../oracle/oracle-order.ts';
import { EACH, GUARD, KEY } from './random-drawing.ts';
import type { Random } from './random.ts';

/** How a trace was generated: one execution per key, up to two per key, mutated executions, or random events. */
export type Origin = 'drawn' | 'repeated' | 'mutated' | 'random';

export interface GeneratedTrace {
  readonly events: readonly SourcedEvent[];
  /** True if the trace is one complete execution per key and every reply has `replyTo`. */
  readonly conformsByConstruction: boolean;
}

const EVENTS_MAX = 7;

/** An event without a position. For a reply, `repliesTo` is its call, if the execution has one. */
interface Draft {
  readonly from: string;
  readonly to: string;
  readonly kind: EventKind;
  readonly label: string;
  readonly status?: number;
  readonly attributes: Record<string, string>;
  /** The observed end, if the other is unobserved. */
  readonly point?: 'send' | 'receive';
  readonly repliesTo?: Draft | undefined;
}

/** One position in the generated trace. Slots that share a draft are the send and receipt of one event. */
interface Slot {
  readonly draft: Draft;
  readonly end: 'both' | End;
}

/** Generates a short trace for a contract. */
export function randomTrace(contract: Contract, origin: Origin, random: Random): GeneratedTrace {
  return new TraceGenerator(contract, random).make(origin);
}

class TraceGenerator {
  readonly #contract: Contract;
  readonly #random: Random;
  readonly #messages: readonly ContractMessage[];
  readonly #order: DrawnOrder;
  /** The messages in concurrent loops that have no key. */
  readonly #uncorrelated: ReadonlySet<number>;
  readonly #overtaken: ReadonlySet<number>;
  /** Whether this trace records only one end of some messages. */
  readonly #hasUnobservedEnds: boolean;
  /** Whether the executions generated so far are known to be complete and to satisfy every guard. */
  #isKnownToConform = true;

  constructor(contract: Contract, random: Random) {
    this.#contract = contract;
    this.#random = random;
    this.#hasUnobservedEnds = random.oneIn(6);
    this.#order = new DrawnOrder(contract);
    this.#overtaken = lateMessages(contract);
    this.#uncorrelated = new Set(inConcurrentLoops(contract.term).filter((message) => !this.#isKeyed(message)));
    this.#messages = contract.messages.filter(({ entry }) => entry === undefined);
  }

  make(origin: Origin): GeneratedTrace {
    const random = this.#random;
    const keys =
      this.#contract.key.length === 0
        ? ['x']
        : random.weighted([
            [2, ['x']],
            [3, ['x', 'y']],
            [1, ['x', 'y', 'z']],
          ]);
    const isPaired = random.below(3) < 2;
    const slots =
      origin === 'random' ? this.#randomSlots(keys) : this.#executionSlots(keys, origin === 'drawn' ? 1 : 2);
    const kept = firstEvents(origin === 'mutated' ? this.#mutate(slots) : slots);
    const isEachPaired = slots.every(
      ({ draft }) => draft.kind !== 'reply' || (isPaired && draft.repliesTo !== undefined),
    );
    return {
      events: toEvents(this.#withNoise(kept), isPaired),
      conformsByConstruction:
        origin === 'drawn' && this.#isKnownToConform && kept.length === slots.length && isEachPaired,
    };
  }

  // --- Executions -----------------------------------------------------------------------------------------------------

  /** Generates up to `runsMax` consecutive executions per key, and interleaves the keys. */
  #executionSlots(keys: readonly string[], runsMax: number): readonly Slot[] {
    const runs = 1 + this.#random.below(runsMax);
    const size = Math.floor(EVENTS_MAX / keys.length / runs);
    // Uncorrelated events may affect every instance.
    if (this.#uncorrelated.size > 0 && keys.length > 1) this.#isKnownToConform = false;
    const tracks = keys.map((key) => Array.from({ length: runs }, () => this.#run(key, size)).flat());
    return this.#interleave(tracks);
  }

  #run(key: string, size: number): readonly Slot[] {
    const random = this.#random;
    const execution = this.#execution(size);
    const drafts: Draft[] = [];
    for (const { message: index, scope } of execution) {
      const message = this.#message(index);
      const call = execution.findLastIndex(
        (earlier, at) =>
          at < drafts.length &&
          earlier.message === message.replyOf &&
          // A reply never belongs to a call of an earlier iteration or of another `each` value.
          !['iterations', 'values'].includes(commonScope(earlier.scope, scope).role.kind),
      );
      drafts.push(this.#draft(message, key, { scope, repliesTo: drafts[call] }));
    }
    const isInstant = drafts.map(
      (draft, position) =>
        // An overtaken message cannot be instantaneous.
        !this.#overtaken.has(execution[position]?.message ?? -1) &&
        ((isOneSided(draft) && draft.point === undefined) || random.oneIn(2)),
    );
    const steps = linearExtension(this.#order, execution, { isInstant, choices: random });
    if (steps === null) {
      this.#isKnownToConform = false;
      return [];
    }
    const first = steps.map(({ position }) => position);
    this.#satisfyGuards(execution, drafts, (position) => first.indexOf(position));
    const { lifetimes, ordered, guards } = this.#contract;
    // The linear extension ignores lifetimes and `ordered`, and an unobserved end may change which event enters a
    // guarded branch.
    if (lifetimes !== undefined || ordered !== undefined || (guards !== undefined && this.#hasUnobservedEnds))
      this.#isKnownToConform = false;
    return steps.flatMap(({ position, end }) => {
      const draft = drafts[position];
      if (draft === undefined) return [];
      if (draft.kind === 'lost') return end === 'receipt' ? [] : [{ draft, end: 'both' }];
      if (draft.point === undefined || end === 'both') return [{ draft, end }];
      return draft.point === (end === 'send' ? 'send' : 'receive') ? [{ draft, end: 'both' }] : [];
    });
  }

  /** Sets the attribute that satisfies the guard on the first event of each guarded branch. */
  #satisfyGuards(execution: readonly Drawn[], drafts: readonly Draft[], momentOf: (position: number) => number): void {
    const entering = new Map<Scope, number>();
    for (const [position, { scope }] of execution.entries())
      for (let at: Scope | null = scope; at !== null; at = at.enclosing) {
        if (at.role.kind !== 'guarded') continue;
        const known = entering.get(at);
        if (known === undefined || momentOf(position) < momentOf(known)) entering.set(at, position);
      }
    const wanted = new Map<number, string>();
    for (const [{ role }, position] of entering) {
      if (role.kind !== 'guarded') continue;
      const value = this.#contract.guards?.[role.guard]?.when.at(-2) ?? '';
      if ((wanted.get(position) ?? value) !== value) this.#isKnownToConform = false;
      wanted.set(position, value);
      const draft = drafts[position];
      if (draft !== undefined) draft.attributes[GUARD] = value;
    }
  }

  /** Generates an execution of about `size` messages. After that many, optional parts are skipped. */
  #execution(size: number): readonly Drawn[] {
    const { term, order } = this.#contract;
    const random = this.#random;
    let execution: Drawn[] = [];
    const isFull = (): boolean => execution.length >= size;
    /** Returns true if a break ended the enclosing fragment. */
    const visit = (node: Node, scope: Scope): boolean => {
      switch (node.kind) {
        case 'message':
          execution.push({ message: node.message, scope });
          return false;
        case 'seq': {
          const parts = childScope(scope, order);
          return node.items.some((item) => visit(item, parts));
        }
        case 'par': {
          const operands = childScope(scope, 'none');
          for (const operand of node.operands) visit(operand, operands);
          return false;
        }
        case 'opt':
          return visitOneOf([node.body], true, scope);
        case 'alt':
          return visitOneOf(node.operands, node.optional, scope);
        case 'guarded':
          return visit(node.body, childScope(scope, order, { kind: 'guarded', guard: node.guard }));
        case 'break':
          return (isFull() ? random.oneIn(8) : random.oneIn(2)) && (visit(node.body, scope), true);
        case 'loop':
          visitLoop(node, scope);
          return false;
        case 'critical':
          return visitCritical(node, childScope(scope, order, { kind: 'critical', unit: this.#order.unitOf(node) }));
        case 'concurrent':
          visitConcurrent(node.loops, childScope(scope, 'none', { kind: 'concurrent' }));
          return false;
      }
    };
    const visitOneOf = (operands: readonly Node[], isOptional: boolean, scope: Scope): boolean => {
      const skipped = isOptional && (isFull() || random.oneIn(4));
      const operand = skipped ? undefined : random.of(operands);
      return operand !== undefined && visit(operand, scope);
    };
    const visitLoop = (node: Extract<Node, { kind: 'loop' }>, scope: Scope): void => {
      if (node.each === undefined) {
        iterate(node, childScope(scope, relationOfIterations(order), { kind: 'iterations' }), 0);
        return;
      }
      const values = childScope(scope, 'none', { kind: 'values' });
      // The minimum may also apply to values from indistinguishable messages elsewhere.
      if (node.min > 0) this.#isKnownToConform = false;
      const enclosing = valueIn(scope);
      const fixedValues = enclosing === undefined ? null : [enclosing];
      for (const value of fixedValues ??
        random.weighted([
          [node.min > 0 ? 0 : 1, []],
          [2, ['1']],
          [3, ['1', '2']],
        ])) {
        const own = childScope(values, order, { kind: 'value', parameter: node.each, value });
        iterate(node, childScope(own, relationOfIterations(order), { kind: 'iterations' }), 1);
      }
    };
    const iterate = (node: Extract<Node, { kind: 'loop' }>, scope: Scope, least: number): void => {
      const [min, max] = [Math.max(node.min, least), node.max ?? size];
      for (let count = 0; count < min || (count < max && !isFull() && !random.oneIn(4)); count++)
        if (visit(node.body, scope)) return;
    };
    const visitCritical = (node: Extract<Node, { kind: 'critical' }>, scope: Scope): boolean => {
      const before = execution.length;
      if (visit(node.body, scope)) return true;
      const bodyLength = execution.length - before;
      const option = bodyLength === 0 || random.oneIn(2) ? undefined : random.of(node.options);
      if (option === undefined) return false;
      execution = execution.slice(0, before + 1 + random.below(bodyLength));
      visit(option, scope);
      return false;
    };
    /** Sometimes adds iterations for another instance, without their keyed messages. */
    const iterateForOthers = (loop: Node, enclosing: Scope, share: number): void => {
      if (loop.kind !== 'loop' || isFull() || !random.oneIn(share)) return;
      const before = execution;
      execution = [];
      iterate(loop, childScope(enclosing, relationOfIterations(order), { kind: 'iterations' }), 0);
      execution = [...before, ...execution.filter(({ message }) => !this.#isKeyed(message))];
    };
    const visitConcurrent = (loops: readonly Node[], parallel: Scope): void => {
      for (const loop of loops) iterateForOthers(loop, parallel, 5);
      let scope = childScope(parallel, 'causal');
      for (const loop of loops) {
        if (loop.kind !== 'loop') continue;
        iterateForOthers(loop, scope, 3);
        if (isFull() || random.oneIn(5)) return;
        const before = execution.length;
        visit(loop.body, childScope(scope, order, { kind: 'first' }));
        if (!execution.slice(before).some(({ message }) => this.#isKeyed(message))) this.#isKnownToConform = false;
        const parts = childScope(scope, 'none', { kind: 'concurrent' });
        if (random.oneIn(3)) iterate(loop, childScope(parts, relationOfIterations(order), { kind: 'iterations' }), 0);
        scope = childScope(parts, 'causal');
      }
    };
    visit(term, childScope(null, order));
    return execution;
  }

  #isKeyed(message: number): boolean {
    return this.#contract.key.length === 0 || this.#contract.messages[message]?.keyed === true;
  }

  #message(index: number): ContractMessage {
    const message = this.#contract.messages[index];
    if (message === undefined) throw new Error(`The term names message ${index}, which the contract does not hold.`);
    return message;
  }

  #draft(
    message: ContractMessage,
    key: string,
    { scope, repliesTo }: { readonly scope?: Scope; readonly repliesTo?: Draft | undefined } = {},
  ): Draft {
    const { contract, random } = { contract: this.#contract, random: this.#random };
    const nameOf = (lifeline: number | null): string =>
      lifeline === null ? OUTSIDE : (contract.lifelines[lifeline]?.label ?? '');
    const kind = this.#kindOf(message);
    const status = statusOf(message, random);
    const label = message.match.label ?? 'anything';
    // Once an event has the text of a reply arrow, that arrow may no longer accept `anything`.
    if (contract.messages.some(({ match }) => match.orMessage === label)) this.#isKnownToConform = false;
    return {
      from: nameOf(message.from),
      to: nameOf(message.to),
      kind,
      label,
      ...(kind === 'reply' && status !== null ? { status } : {}),
      ...this.#pointOf(message, kind),
      attributes: {
        ...(contract.key.length === 0 || this.#uncorrelated.has(message.index) ? {} : { [KEY]: key }),
        ...(contract.parameters.some(({ name }) => name === EACH)
          ? { [EACH]: valueIn(scope ?? null) ?? String(1 + random.below(2)) }
          : {}),
        ...(contract.guards === undefined ? {} : { [GUARD]: String(random.below(2)) }),
      },
      ...(repliesTo === undefined ? {} : { repliesTo }),
    };
  }

  #pointOf({ receipt }: ContractMessage, kind: EventKind): Pick<Draft, 'point'> {
    if (kind === 'lost') return {};
    if (receipt === 'never') return { point: 'send' };
    return this.#hasUnobservedEnds && this.#random.oneIn(3)
      ? { point: this.#random.oneIn(2) ? 'send' : 'receive' }
      : {};
  }

  /**
   * Messages with the same label and endpoints are all calls if one is, because the oracle does not distinguish calls
   * from sends.
   */
  #kindOf({ kind, from, to, match, receipt }: ContractMessage): EventKind {
    if (kind === 'reply') return 'reply';
    if (receipt === 'never' ? this.#random.oneIn(2) : receipt === 'free' && this.#random.oneIn(3)) return 'lost';
    const isCall = this.#messages.some(
      (other) => other.kind === 'call' && other.from === from && other.to === to && other.match.label === match.label,
    );
    if (isCall) return 'call';
    return this.#random.weighted<EventKind>([
      [2, 'async'],
      [1, 'call'],
      [from === to ? 2 : 0, 'self'],
    ]);
  }

  // --- Other traces ---------------------------------------------------------------------------------------------------

  #interleave(tracks: readonly (readonly Slot[])[]): readonly Slot[] {
    const rest = tracks.map((track) => [...track]);
    const slots: Slot[] = [];
    for (;;) {
      const next = this.#random.of(rest.filter((track) => track.length > 0))?.shift();
      if (next === undefined) return slots;
      slots.push(next);
    }
  }

  #randomSlots(keys: readonly string[]): readonly Slot[] {
    let slots: readonly Slot[] = [];
    const count = 1 + this.#random.below(EVENTS_MAX);
    for (let event = 0; event < count; event++) slots = this.#insert(slots, this.#randomDraft(keys));
    return slots;
  }

  #randomDraft(keys: readonly string[]): Draft {
    const message = this.#random.of(this.#messages);
    if (message === undefined) throw new Error('Every generated contract has a message.');
    return this.#draft(message, this.#random.of(keys) ?? 'x');
  }

  /** Inserts an event at a random position, either instantaneous or with a later receipt. */
  #insert(slots: readonly Slot[], draft: Draft): readonly Slot[] {
    const at = this.#random.below(slots.length + 1);
    if (isOneSided(draft) || this.#random.oneIn(2)) return slots.toSpliced(at, 0, { draft, end: 'both' });
    const later = at + this.#random.below(slots.length - at + 1);
    return slots.toSpliced(later, 0, { draft, end: 'receipt' }).toSpliced(at, 0, { draft, end: 'send' });
  }

  #mutate(slots: readonly Slot[]): readonly Slot[] {
    let mutated = slots;
    for (let left = 1 + this.#random.below(2); left > 0; left--) {
      const changed = this.#change(mutated);
      // Discard a mutation that puts a receipt before its send.
      if (changed.every((slot, index) => slot.end !== 'receipt' || isSentBefore(changed, index))) mutated = changed;
    }
    return mutated;
  }

  #change(slots: readonly Slot[]): readonly Slot[] {
    const random = this.#random;
    const at = random.below(slots.length);
    const slot = slots[at];
    if (slot === undefined) return this.#insert(slots, this.#randomDraft(['x']));
    const { draft } = slot;
    switch (random.below(9)) {
      case 0:
        return [...slots.slice(0, at), ...slots.slice(at, at + 2).reverse(), ...slots.slice(at + 2)];
      case 1:
        return slots.filter((other) => other.draft !== draft);
      case 2:
        return this.#insert(slots, { ...draft, attributes: { ...draft.attributes } });
      case 3: {
        const other = this.#randomDraft([draft.attributes[KEY] ?? 'x']);
        const last = isOneSided(other) ? 'receipt' : null;
        return slots.flatMap((one): readonly Slot[] => {
          if (one.draft !== draft) return [one];
          return one.end === last ? [] : [{ draft: other, end: last === null ? one.end : 'both' }];
        });
      }
      case 4: {
        const others = slots.toSpliced(at, 1);
        return others.toSpliced(random.below(others.length + 1), 0, slot);
      }
      // Move an event earlier and make it instantaneous. Prefer replies, which may then precede their nested calls.
      case 5: {
        const reply = random.of(slots.filter((other) => other.draft.kind === 'reply'))?.draft ?? draft;
        const first = slots.findIndex((other) => other.draft === reply);
        const others = slots.filter((other) => other.draft !== reply);
        return others.toSpliced(Math.max(0, first - 1 - random.below(3)), 0, { draft: reply, end: 'both' });
      }
      // Delay the receipt of an instantaneous event.
      case 6: {
        if (slot.end !== 'both' || isOneSided(draft)) return slots;
        const later = at + 1 + random.below(slots.length - at);
        return slots.toSpliced(later, 0, { draft, end: 'receipt' }).toSpliced(at, 1, { draft, end: 'send' });
      }
      // Change the event's guard attribute and `each` value.
      case 7: {
        const { [GUARD]: guard, [EACH]: value } = draft.attributes;
        const attributes = {
          ...draft.attributes,
          ...(guard === undefined ? {} : { [GUARD]: String(random.below(2)) }),
          ...(value === undefined ? {} : { [EACH]: String(1 + random.below(2)) }),
        };
        const other = { ...draft, attributes };
        return slots.map((one) => (one.draft === draft ? { ...one, draft: other } : one));
      }
      default: {
        const kept = new Set(slots.slice(0, at).map((one) => one.draft));
        return slots.filter((one) => kept.has(one.draft));
      }
    }
  }

  /** Sometimes inserts an event that matches no arrow. */
  #withNoise(slots: readonly Slot[]): readonly Slot[] {
    if (!this.#random.oneIn(5)) return slots;
    const names = this.#contract.lifelines.map(({ label }) => label);
    const [from, to] = [this.#random.of(names) ?? '', this.#random.of(names) ?? ''];
    return this.#insert(slots, { from, to, kind: 'async', label: 'noise', attributes: {} });
  }
}

function inConcurrentLoops(term: Node): readonly number[] {
  const messages: number[] = [];
  const pending = [{ node: term, isInside: false }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, isInside } = next;
    if (node.kind === 'message' && isInside) messages.push(node.message);
    for (const part of childrenOf(node)) pending.push({ node: part, isInside: isInside || node.kind === 'concurrent' });
  }
  return messages;
}

/** A participant outside the diagram: the sender of found messages and the receiver of lost ones. */
const OUTSIDE = 'Z';

/** Whether the event has only one position, because its other end is unobserved or outside the diagram. */
function isOneSided({ from, to, kind, point }: Draft): boolean {
  return point !== undefined || kind === 'lost' || from === OUTSIDE || to === OUTSIDE;
}

function statusOf({ match }: ContractMessage, random: Random): number | null {
  switch (match.status?.kind) {
    case 'exact':
      return match.status.status;
    case 'class':
    case 'anyOf':
      throw new Error('random diagrams never use a status class or list');
    case 'success':
      return 200;
    case 'error':
      return random.of([404, 500]) ?? 404;
    case undefined:
      return 200;
  }
}

function valueIn(scope: Scope | null): string | undefined {
  for (let at = scope; at !== null; at = at.enclosing) if (at.role.kind === 'value') return at.role.value;
  return undefined;
}

function isSentBefore(slots: readonly Slot[], receipt: number): boolean {
  return slots.slice(0, receipt).some((slot) => slot.end === 'send' && slot.draft === slots[receipt]?.draft);
}

/** Keeps the first `EVENTS_MAX` events in send order, with their receipts. */
function firstEvents(slots: readonly Slot[]): readonly Slot[] {
  const drafts = new Set(slots.map(({ draft }) => draft));
  if (drafts.size <= EVENTS_MAX) return slots;
  const kept = new Set([...drafts].slice(0, EVENTS_MAX));
  return slots.filter(({ draft }) => kept.has(draft));
}

/**
 * Assigns sequence numbers. With `isPaired`, events get an `id` and replies a `replyTo`. Otherwise some replies also
 * lose their key.
 */
function toEvents(slots: readonly Slot[], isPaired: boolean): readonly SourcedEvent[] {
  const sends = slots.filter(({ end }) => end !== 'receipt').map(({ draft }) => draft);
  const unambiguous = unambiguousReplies(sends);
  const seqOf = (draft: Draft, end: Slot['end']): number =>
    slots.findIndex((slot) => slot.draft === draft && slot.end === end) + 1;
  return sends.map((draft, index) => {
    const { repliesTo, attributes, ...rest } = draft;
    const call = repliesTo === undefined ? -1 : sends.indexOf(repliesTo);
    const received = seqOf(draft, 'receipt');
    const event: TraceEvent = {
      ...rest,
      ...(isPaired ? { id: `e${index}` } : {}),
      ...(isPaired && call >= 0 ? { replyTo: `e${call}` } : {}),
      seq: seqOf(draft, received > 0 ? 'send' : 'both'),
      ...(received > 0 ? { receivedSeq: received } : {}),
      attributes: !isPaired && unambiguous.has(draft) && index % 3 > 0 ? withoutKey(attributes) : attributes,
    };
    return { event, source: 'generated', line: index + 1 };
  });
}

/** The replies that can be paired without `replyTo`, because no call of another instance overlaps theirs. */
function unambiguousReplies(drafts: readonly Draft[]): ReadonlySet<Draft> {
  const open = new Map<string, { calls: Draft[]; keys: Set<string | undefined> }>();
  const found = new Set<Draft>();
  for (const draft of drafts) {
    const [from, to] = draft.kind === 'reply' ? [draft.to, draft.from] : [draft.from, draft.to];
    const pair = JSON.stringify([from, to]);
    const { calls, keys } = open.get(pair) ?? { calls: [], keys: new Set() };
    if (draft.kind === 'call') open.set(pair, { calls: [...calls, draft], keys: keys.add(draft.attributes[KEY]) });
    if (draft.kind !== 'reply') continue;
    const call = calls.pop();
    if (call !== undefined && call === draft.repliesTo && keys.size === 1) found.add(draft);
    if (calls.length === 0) open.delete(pair);
  }
  return found;
}

function withoutKey(attributes: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(attributes).filter(([name]) => name !== KEY));
}
