import * as fc from 'fast-check';
import type { Contract, ContractMessage, Node, Order } from '../../core/contract/index.ts';
import type { EventKind, SourcedEvent, TraceEvent } from '../../core/trace/index.ts';
import { linearExtension, type Drawn } from './linear-extension.ts';
import { DrawnOrder, childScope, relationOfIterations, type Scope } from '../oracle/oracle-order.ts';

/** A small contract and a trace to check against it. */
export interface JudgedCase {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  /** How the trace was generated: one execution per key, up to two per key, mutated executions, or random events. */
  readonly origin: 'drawn' | 'repeated' | 'mutated' | 'random';
  /** True if the trace is one complete execution per key and every reply has `replyTo`. */
  readonly conformsByConstruction: boolean;
  /** Formats a counterexample for fast-check. */
  readonly [fc.toStringMethod]: () => string;
}

/** Inclusive limits on the size of a generated case. */
export interface CaseLimits {
  readonly messagesMax: number;
  readonly eventsMax: number;
}

const LIFELINES = ['A', 'B', 'C', 'D', 'E'];
const DEFAULT_LIMITS: CaseLimits = { messagesMax: 6, eventsMax: 7 };

/** Generates small contracts with conforming, nearly conforming and random traces, for differential tests. */
export function arbitraryCase(limits: CaseLimits = DEFAULT_LIMITS): fc.Arbitrary<JudgedCase> {
  return fc
    .record({
      shape: arbitraryShape(),
      order: fc.constantFrom<Order>('strict', 'lifeline', 'causal'),
      isKeyed: fc.boolean(),
      keepsEmpty: fc.nat(9).map((roll) => roll === 9),
      unordered: fc.oneof(
        { weight: 2, arbitrary: fc.constant([]) },
        { weight: 1, arbitrary: fc.array(fc.tuple(fc.nat(5), fc.nat(5)), { minLength: 1, maxLength: 2 }) },
      ),
      origin: fc.constantFrom<JudgedCase['origin']>('drawn', 'repeated', 'mutated', 'mutated', 'mutated', 'random'),
      tape: fc.array(fc.nat(59), { minLength: 60, maxLength: 60 }),
    })
    .map(({ shape, tape, origin, ...rest }) => {
      const contract = buildContract(shape, rest, limits);
      const generated = { contract, origin, ...traceOf(contract, origin, new Choices(tape), limits) };
      return { ...generated, [fc.toStringMethod]: () => describeCase(generated) };
    });
}

/** Formats a case: the ordering mode, the term, and one line per event. */
export function describeCase({ contract, events }: Pick<JudgedCase, 'contract' | 'events'>): string {
  const { order, key, unordered } = contract;
  const unorderedText = unordered.map(([a, b]) => `${a} and ${b}`).join(', ');
  return [
    `order: ${order}, key: ${key.join() || 'none'}, unordered: ${unorderedText || 'none'}`,
    describeNode(contract, contract.term),
    ...events.map(({ event }) => describeEvent(event)),
  ].join('\n');
}

function describeNode(contract: Contract, node: Node): string {
  const all = (nodes: readonly Node[], separator: string): string =>
    nodes.map((inner) => describeNode(contract, inner)).join(separator);
  switch (node.kind) {
    case 'message':
      return describeMessage(contract.messages[node.message]);
    case 'seq':
      return `(${all(node.items, '; ')})`;
    case 'par':
      return `par{${all(node.operands, ' | ')}}`;
    case 'alt':
      return `alt${node.optional ? '?' : ''}{${all(node.operands, ' | ')}}`;
    case 'opt':
      return `opt{${all([node.body], '')}}`;
    case 'loop':
      return `loop(${node.min}..${node.max ?? '*'}){${all([node.body], '')}}`;
    case 'concurrent':
      return `concurrent{${all(node.loops, ' | ')}}`;
    case 'guarded':
    case 'critical':
    case 'break':
      return `${node.kind}{${all([node.body], '')}}`;
  }
}

function describeMessage(message: ContractMessage | undefined): string {
  if (message === undefined) return '?';
  const { index, from, to, kind, replyOf, match } = message;
  const role = replyOf === undefined ? kind : `${kind} of ${replyOf}`;
  return `${index}: ${nameAt(from)}->${nameAt(to)} ${match.label ?? ''} [${role}]`;
}

/** Formats an event in the transcript shorthand. */
function describeEvent({ seq, receivedSeq, from, to, label, kind, id, replyTo, attributes }: TraceEvent): string {
  const at = receivedSeq === undefined ? `at=${seq}` : `at=${seq}..${receivedSeq}`;
  const pairing = [id === undefined ? '' : ` id=${id}`, replyTo === undefined ? '' : ` reply=${replyTo}`].join('');
  const key = attributes?.['k'] === undefined ? '' : ` k=${attributes['k']}`;
  return `${from} -> ${to} ${label} kind=${kind} ${at}${pairing}${key}`;
}

// --- Contracts -----------------------------------------------------------------------------------------------------

/** The structure of a diagram, before messages are numbered and replies are paired. */
type Shape =
  | {
      readonly kind: 'message';
      /** `answer` is a reply to a call that is open at this point. `reply` has arbitrary endpoints. */
      readonly as: 'call' | 'send' | 'reply' | 'answer';
      /** If true, the sender is the previous message's receiver, as is usual in diagrams. Otherwise it is `from`. */
      readonly follows: boolean;
      readonly from: number;
      readonly receiverOffset: number;
      /** Copies the label of an earlier message, or the entire message. Null gives a unique label. */
      readonly copyOf: { readonly earlier: number; readonly whole: boolean } | null;
    }
  | { readonly kind: 'seq' | 'par'; readonly parts: readonly Shape[] }
  | { readonly kind: 'alt'; readonly parts: readonly Shape[]; readonly optional: boolean }
  | { readonly kind: 'opt'; readonly body: Shape }
  | { readonly kind: 'loop'; readonly body: Shape; readonly min: number; readonly extraIterations: number | null };

function arbitraryShape(): fc.Arbitrary<Shape> {
  // Nesting loops more than two deep multiplies the oracle's executions without covering new behaviour.
  return fc.array(arbitraryPart(3, 2), { minLength: 1, maxLength: 5 }).map((parts): Shape => ({ kind: 'seq', parts }));
}

function arbitraryPart(depth: number, loops: number): fc.Arbitrary<Shape> {
  if (depth === 0) return ARBITRARY_MESSAGE;
  const inner = arbitraryPart(depth - 1, loops);
  const sequence = fc.array(inner, { maxLength: 3 }).map((parts): Shape => ({ kind: 'seq', parts }));
  const body = fc.oneof({ weight: 1, arbitrary: inner }, { weight: 2, arbitrary: sequence });
  const operands = fc.array(body, { minLength: 2, maxLength: 3 });
  const fragments: fc.Arbitrary<Shape>[] = [
    operands.map((parts) => ({ kind: 'par', parts })),
    fc.record({ kind: fc.constant('alt'), parts: operands, optional: fc.boolean() }),
    body.map((part) => ({ kind: 'opt', body: part })),
    body.map((part) => ({ kind: 'alt', parts: [part], optional: true })),
  ];
  if (loops > 0) fragments.push(arbitraryLoop(depth, loops), arbitraryLoop(depth, loops));
  return fc.oneof(
    { weight: 4, arbitrary: ARBITRARY_MESSAGE },
    { weight: 3, arbitrary: fc.oneof(...fragments) },
    { weight: 2, arbitrary: arbitraryExchange(inner) },
  );
}

/** A call, nested messages and a reply. Causal ordering has a special rule for this pattern. */
function arbitraryExchange(inner: fc.Arbitrary<Shape>): fc.Arbitrary<Shape> {
  const onward = arbitraryMessage('call', 'send').map((message): Shape => ({
    ...message,
    follows: true,
    copyOf: null,
  }));
  const parts = fc.array(fc.oneof(inner, onward), { minLength: 1, maxLength: 2 });
  return fc
    .tuple(arbitraryMessage('call'), parts, arbitraryMessage('answer'))
    .map(([call, between, answer]): Shape => ({ kind: 'seq', parts: [call, ...between, answer] }));
}

function arbitraryLoop(depth: number, loops: number): fc.Arbitrary<Shape> {
  return fc.record({
    kind: fc.constant('loop'),
    body: fc
      .array(arbitraryPart(depth - 1, loops - 1), { minLength: 1, maxLength: 3 })
      .map((parts): Shape => ({ kind: 'seq', parts })),
    min: fc.constantFrom(0, 0, 0, 1, 2),
    extraIterations: fc.constantFrom(null, null, null, 0, 1, 2),
  });
}

type MessageShape = Extract<Shape, { kind: 'message' }>;

function arbitraryMessage(...as: readonly MessageShape['as'][]): fc.Arbitrary<MessageShape> {
  return fc.record({
    kind: fc.constant('message'),
    as: fc.constantFrom(...as),
    follows: fc.boolean(),
    from: fc.nat(LIFELINES.length - 1),
    // An offset of 0 is a self-message. There are few offsets, so that messages often share lifelines.
    receiverOffset: fc.constantFrom(1, 1, 1, 2, 2, 3, 0),
    copyOf: fc.oneof(
      { weight: 6, arbitrary: fc.constant(null) },
      { weight: 1, arbitrary: fc.record({ earlier: fc.nat(5), whole: fc.boolean() }) },
    ),
  });
}

const ARBITRARY_MESSAGE = arbitraryMessage('call', 'call', 'send', 'answer', 'answer', 'reply');

interface Build {
  readonly messages: ContractMessage[];
  readonly messagesMax: number;
  /** The next fragment number, in diagram order. */
  fragments: number;
}

function buildContract(
  shape: Shape,
  options: { order: Order; isKeyed: boolean; keepsEmpty: boolean; unordered: readonly (readonly [number, number])[] },
  limits: CaseLimits,
): Contract {
  const build: Build = { messages: [], messagesMax: limits.messagesMax, fragments: 0 };
  const { node } = buildNode(build, shape, []);
  // A diagram needs at least one arrow.
  const whole = build.messages.length > 0 ? node : buildMessage(build, FIRST_MESSAGE, []).node;
  const term = options.keepsEmpty ? whole : withoutEmpty(whole);
  const { messages } = build;
  const indexes = messages.map(({ index }) => index);
  return {
    v: 1,
    spec: { name: 'generated', file: 'generated.mmd', dialect: 'mermaid' },
    binding: null,
    order: options.order,
    lifelines: LIFELINES.map((name) => ({ id: name, label: name, traced: [{ name }] })),
    drawn: messages.map(({ index, from, to, kind, match }) => ({
      index,
      file: 'generated.mmd',
      line: index + 1,
      column: 1,
      from: nameAt(from),
      to: nameAt(to),
      text: match.label ?? '',
      style: kind === 'reply' ? 'dashed' : 'solid',
    })),
    messages,
    term,
    parameters: options.isKeyed ? [{ name: 'k', from: 'k', guessed: false }] : [],
    key: options.isKeyed ? ['k'] : [],
    unordered: options.unordered.filter(([a, b]) => a < b && indexes.includes(b)),
    bridged: [],
    standing: [],
    closed: false,
    notes: [],
  };
}

const FIRST_MESSAGE = {
  kind: 'message',
  as: 'call',
  follows: false,
  from: 0,
  receiverOffset: 1,
  copyOf: null,
} as const;

/** A term, and the calls that are still open after it on some path, in diagram order. */
interface Built {
  readonly node: Node;
  readonly open: readonly number[];
}

function buildNode(build: Build, shape: Shape, open: readonly number[]): Built {
  switch (shape.kind) {
    case 'message':
      return build.messages.length < build.messagesMax
        ? buildMessage(build, shape, open)
        : { node: { kind: 'seq', items: [] }, open };
    case 'seq': {
      let reached = open;
      const items = shape.parts.map((part) => {
        const built = buildNode(build, part, reached);
        reached = built.open;
        return built.node;
      });
      return { node: { kind: 'seq', items }, open: reached };
    }
    case 'par': {
      const fragment = build.fragments++;
      const built = shape.parts.map((part) => buildNode(build, part, open));
      return { node: { kind: 'par', operands: built.map(({ node }) => node), fragment }, open: union(built, []) };
    }
    case 'alt': {
      const fragment = build.fragments++;
      const built = shape.parts.map((part) => buildNode(build, part, open));
      const operands = built.map(({ node }) => node);
      const { optional } = shape;
      return {
        node: { kind: 'alt', operands, optional, fragment, keyed: true },
        open: union(built, optional ? open : []),
      };
    }
    case 'opt': {
      const fragment = build.fragments++;
      const built = buildNode(build, shape.body, open);
      return { node: { kind: 'opt', body: built.node, fragment, keyed: true }, open: union([built], open) };
    }
    case 'loop': {
      const fragment = build.fragments++;
      const built = buildNode(build, shape.body, open);
      const max = shape.extraIterations === null ? null : Math.max(1, shape.min + shape.extraIterations);
      return {
        node: { kind: 'loop', body: built.node, min: shape.min, max, fragment, keyed: true },
        open: union([built], open),
      };
    }
  }
}

/** Removes empty fragments. They are rare in real diagrams, but truncating at `messagesMax` leaves many. */
function withoutEmpty(node: Node): Node {
  const inner = (nodes: readonly Node[]): Node[] => nodes.map(withoutEmpty).filter((part) => !isEmpty(part));
  switch (node.kind) {
    case 'message':
    case 'concurrent':
    case 'guarded':
    case 'critical':
    case 'break':
      return node;
    case 'seq':
      return { ...node, items: inner(node.items) };
    case 'par':
      return orEmpty(inner(node.operands), (operands) => ({ ...node, operands }));
    case 'alt': {
      const operands = inner(node.operands);
      const hadEmpty = operands.length < node.operands.length;
      return orEmpty(operands, () => ({ ...node, operands, optional: node.optional || hadEmpty }));
    }
    case 'opt':
    case 'loop':
      return orEmpty(inner([node.body]), ([body = EMPTY]) => ({ ...node, body }));
  }
}

const EMPTY: Node = { kind: 'seq', items: [] };

function isEmpty(node: Node): boolean {
  return node.kind === 'seq' && node.items.length === 0;
}

function orEmpty(nodes: readonly Node[], make: (nodes: readonly Node[]) => Node): Node {
  return nodes.length === 0 ? EMPTY : make(nodes);
}

function union(built: readonly Built[], open: readonly number[]): readonly number[] {
  return [...new Set([...open, ...built.flatMap((part) => part.open)])].sort((a, b) => a - b);
}

function buildMessage(build: Build, shape: MessageShape, open: readonly number[]): Built {
  const index = build.messages.length;
  const { copyOf } = shape;
  const model = copyOf === null || index === 0 ? undefined : build.messages[copyOf.earlier % index];
  const ends = endsOf(build, shape, open, model !== undefined && copyOf?.whole === true ? model : undefined);
  const label = model?.match.label ?? `m${index}`;
  const identical = build.messages.find((earlier) => hasSameEnds(earlier, ends) && earlier.match.label === label);
  // Messages with the same label and endpoints get the same kind, because the oracle does not distinguish calls from
  // sends.
  const kind = identical?.kind ?? ends.kind;
  const answered = kind === 'reply' ? latestOpen(build, open, ends) : undefined;
  build.messages.push({
    index,
    drawn: index,
    from: ends.from,
    to: ends.to,
    kind,
    ...(answered === undefined ? {} : { replyOf: answered }),
    match: { label, inside: { kind: 'free' } },
    keyed: true,
  });
  const stillOpen = open.filter((call) => call !== answered);
  return { node: { kind: 'message', message: index }, open: kind === 'call' ? [...stillOpen, index] : stillOpen };
}

interface Ends {
  readonly from: number;
  readonly to: number;
  readonly kind: ContractMessage['kind'];
}

function endsOf(build: Build, shape: MessageShape, open: readonly number[], model: ContractMessage | undefined): Ends {
  const sender = (shape.follows ? build.messages.at(-1)?.to : undefined) ?? shape.from;
  const from = model?.from ?? sender;
  const to = model?.to ?? (sender + shape.receiverOffset) % LIFELINES.length;
  if (model !== undefined) return { from, to, kind: model.kind };
  if (shape.as !== 'answer') return { from, to, kind: shape.as === 'reply' && from === to ? 'send' : shape.as };
  const call = build.messages[open.at(-1 - (shape.from % Math.max(1, open.length))) ?? -1];
  if (call === undefined || call.from === call.to) return { from, to, kind: 'send' };
  return { from: call.to ?? 0, to: call.from ?? 0, kind: 'reply' };
}

function hasSameEnds(message: ContractMessage, ends: Ends): boolean {
  return message.from === ends.from && message.to === ends.to && (message.kind === 'reply') === (ends.kind === 'reply');
}

function latestOpen(build: Build, open: readonly number[], ends: Ends): number | undefined {
  return open.findLast((call) => build.messages[call]?.from === ends.to && build.messages[call].to === ends.from);
}

function nameAt(lifeline: number | null): string {
  return LIFELINES[lifeline ?? -1] ?? '';
}

// --- Traces --------------------------------------------------------------------------------------------------------

/**
 * Reads decisions from a list of numbers, so that shrinking the list simplifies the case. Past its end, every decision
 * is 0.
 */
class Choices {
  readonly #tape: readonly number[];
  #next = 0;

  constructor(tape: readonly number[]) {
    this.#tape = tape;
  }

  /** Returns an integer in [0, count). */
  below(count: number): number {
    return (this.#tape[this.#next++] ?? 0) % Math.max(1, count);
  }

  /** Picks an item, or returns undefined if there is none. */
  of<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }
}

/** An event without a position. For a reply, `repliesTo` is its call, if the execution has one. */
interface Draft {
  readonly event: Omit<TraceEvent, 'seq' | 'receivedSeq' | 'id' | 'replyTo'>;
  readonly repliesTo?: Draft;
}

/** One position in the generated trace. Slots that share a draft are the send and receipt of one event. */
interface Slot {
  readonly draft: Draft;
  readonly end: 'both' | 'send' | 'receipt';
}

function traceOf(
  contract: Contract,
  origin: JudgedCase['origin'],
  choices: Choices,
  limits: CaseLimits,
): Pick<JudgedCase, 'events' | 'conformsByConstruction'> {
  const keys = contract.key.length === 0 || choices.below(3) === 0 ? ['x'] : ['x', 'y'];
  const isPaired = choices.below(3) < 2;
  const finish = (slots: readonly Slot[]): readonly SourcedEvent[] => toEvents(withNoise(slots, choices), isPaired);
  if (origin === 'random')
    return { events: finish(randomSlots(contract, keys, choices, limits)), conformsByConstruction: false };
  const drawn = executionSlots(contract, keys, origin === 'drawn' ? 1 : 2, { choices, limits });
  if (origin === 'mutated')
    return { events: finish(mutate(contract, drawn, choices, limits)), conformsByConstruction: false };
  const first = firstEvents(drawn, limits.eventsMax);
  const isEachPaired = drawn.every(({ draft }) => draft.event.kind !== 'reply' || (isPaired && draft.repliesTo));
  return {
    events: finish(first),
    conformsByConstruction: origin === 'drawn' && first.length === drawn.length && isEachPaired,
  };
}

/** Generates up to `runsMax` consecutive executions per key, and interleaves the keys. */
function executionSlots(
  contract: Contract,
  keys: readonly string[],
  runsMax: number,
  { choices, limits }: { readonly choices: Choices; readonly limits: CaseLimits },
): readonly Slot[] {
  const size = Math.floor(limits.eventsMax / keys.length / runsMax);
  const runs = 1 + choices.below(runsMax);
  const track = (key: string): readonly Slot[] =>
    Array.from({ length: runs }, () =>
      linearise(contract, randomExecution(contract, size, choices), key, choices),
    ).flat();
  return interleave(keys.map(track), choices);
}

/** Generates an execution of about `size` messages. After that many, optional parts are skipped. */
function randomExecution(contract: Contract, size: number, choices: Choices): readonly Drawn[] {
  let remaining = size;
  const drawn: Drawn[] = [];
  const visitAll = (nodes: readonly Node[], scope: Scope): void => {
    for (const node of nodes) visit(node, scope);
  };
  const visit = (node: Node, scope: Scope): void => {
    switch (node.kind) {
      case 'message':
        remaining -= 1;
        drawn.push({ message: node.message, scope });
        return;
      case 'seq':
        visitAll(node.items, childScope(scope, contract.order));
        return;
      case 'par':
        visitAll(node.operands, childScope(scope, 'none'));
        return;
      case 'opt':
        visitOneOf([node.body], true, scope);
        return;
      case 'alt':
        visitOneOf(node.operands, node.optional, scope);
        return;
      case 'loop': {
        const iterations = childScope(scope, relationOfIterations(contract.order), { kind: 'iterations' });
        const max = node.max ?? size;
        for (let count = 0; count < node.min || (count < max && remaining > 0 && choices.below(4) > 0); count++)
          visit(node.body, iterations);
        return;
      }
      case 'concurrent':
      case 'guarded':
      case 'critical':
      case 'break':
        throw new Error(`No ${node.kind} is generated.`);
    }
  };
  const visitOneOf = (operands: readonly Node[], isOptional: boolean, scope: Scope): void => {
    const skipped = isOptional && (remaining <= 0 || choices.below(4) === 0);
    const operand = skipped ? undefined : choices.of(operands);
    if (operand !== undefined) visit(operand, scope);
  };
  visit(contract.term, childScope(null, contract.order));
  return drawn;
}

/** A random linear extension of an execution. About half of the messages are instantaneous. */
function linearise(contract: Contract, drawn: readonly Drawn[], key: string, choices: Choices): readonly Slot[] {
  const isInstant = drawn.map(() => choices.below(2) === 0);
  const drafts: Draft[] = [];
  for (const { message: index } of drawn) {
    const message = contract.messages[index];
    if (message === undefined) throw new Error(`The term names message ${index}, which was not built.`);
    const call = drawn.findLastIndex((earlier, at) => at < drafts.length && earlier.message === message.replyOf);
    drafts.push(draftOf(contract, message, { key, choices, repliesTo: drafts[call] }));
  }
  const steps = linearExtension(new DrawnOrder(contract), drawn, { isInstant, choices }) ?? [];
  return steps.flatMap(({ position, end }) => {
    const draft = drafts[position];
    return draft === undefined ? [] : [{ draft, end }];
  });
}

function draftOf(
  contract: Contract,
  message: ContractMessage,
  {
    key,
    choices,
    repliesTo,
  }: { readonly key: string; readonly choices: Choices; readonly repliesTo?: Draft | undefined },
): Draft {
  return {
    event: {
      from: nameAt(message.from),
      to: nameAt(message.to),
      kind: eventKindOf(message, choices),
      label: message.match.label ?? '',
      ...(contract.key.length === 0 ? {} : { attributes: { k: key } }),
    },
    ...(repliesTo === undefined ? {} : { repliesTo }),
  };
}

function eventKindOf(message: ContractMessage, choices: Choices): EventKind {
  if (message.kind !== 'send') return message.kind;
  return choices.below(2) === 0 ? 'async' : 'call';
}

function interleave(tracks: readonly (readonly Slot[])[], choices: Choices): readonly Slot[] {
  const rest = tracks.map((track) => [...track]);
  const slots: Slot[] = [];
  for (;;) {
    const next = choices.of(rest.filter((track) => track.length > 0))?.shift();
    if (next === undefined) return slots;
    slots.push(next);
  }
}

function randomSlots(
  contract: Contract,
  keys: readonly string[],
  choices: Choices,
  limits: CaseLimits,
): readonly Slot[] {
  let slots: readonly Slot[] = [];
  const count = 1 + choices.below(limits.eventsMax);
  for (let event = 0; event < count; event++) slots = insert(slots, randomDraft(contract, keys, choices), choices);
  return slots;
}

function randomDraft(contract: Contract, keys: readonly string[], choices: Choices): Draft {
  const message = choices.of(contract.messages);
  if (message === undefined) throw new Error('Every generated contract has a message.');
  return draftOf(contract, message, { key: choices.of(keys) ?? 'x', choices });
}

/** Inserts an event at a random position, either instantaneous or with a later receipt. */
function insert(slots: readonly Slot[], draft: Draft, choices: Choices): readonly Slot[] {
  const at = choices.below(slots.length + 1);
  if (choices.below(2) === 0) return slots.toSpliced(at, 0, { draft, end: 'both' });
  const later = at + choices.below(slots.length - at + 1);
  return slots.toSpliced(later, 0, { draft, end: 'receipt' }).toSpliced(at, 0, { draft, end: 'send' });
}

// --- Mutations of a trace ------------------------------------------------------------------------------------------

type Mutation = (contract: Contract, slots: readonly Slot[], choices: Choices) => readonly Slot[];

const MUTATIONS: readonly Mutation[] = [swap, drop, duplicate, relabel, move, moveEarlier, delayReceipt, truncate];

function mutate(contract: Contract, slots: readonly Slot[], choices: Choices, limits: CaseLimits): readonly Slot[] {
  let mutated = slots;
  const count = 1 + choices.below(2);
  for (let done = 0; done < count; done++) {
    const mutation = choices.of(MUTATIONS) ?? swap;
    const changed = mutation(contract, mutated, choices);
    // Discard a mutation that puts a receipt before its send.
    if (changed.every((slot, index) => slot.end !== 'receipt' || isSentBefore(changed, index))) mutated = changed;
  }
  return firstEvents(mutated, limits.eventsMax);
}

function isSentBefore(slots: readonly Slot[], receipt: number): boolean {
  return slots.slice(0, receipt).some((slot) => slot.end === 'send' && slot.draft === slots[receipt]?.draft);
}

function swap(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const at = choices.below(slots.length - 1);
  return [...slots.slice(0, at), ...slots.slice(at, at + 2).reverse(), ...slots.slice(at + 2)];
}

function drop(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const dropped = choices.of(slots)?.draft;
  return slots.filter(({ draft }) => draft !== dropped);
}

function duplicate(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const twice = choices.of(slots);
  return twice === undefined ? slots : insert(slots, { ...twice.draft }, choices);
}

function relabel(contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const old = choices.of(slots)?.draft;
  if (old === undefined) return slots;
  const other = randomDraft(contract, [String(old.event.attributes?.['k'] ?? 'x')], choices);
  return slots.map((slot) => (slot.draft === old ? { ...slot, draft: other } : slot));
}

function move(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const at = choices.below(slots.length);
  const moved = slots.slice(at, at + 1);
  const others = slots.toSpliced(at, 1);
  return others.toSpliced(choices.below(others.length + 1), 0, ...moved);
}

/** Moves an event earlier and makes it instantaneous. Prefers replies, which may then precede their nested calls. */
function moveEarlier(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const replies = slots.filter(({ draft }) => draft.event.kind === 'reply');
  const draft = choices.of(replies.length === 0 ? slots : replies)?.draft;
  if (draft === undefined) return slots;
  const at = slots.findIndex((slot) => slot.draft === draft);
  const others = slots.filter((slot) => slot.draft !== draft);
  return others.toSpliced(Math.max(0, at - 1 - choices.below(3)), 0, { draft, end: 'both' });
}

/** Delays the receipt of an instantaneous event. */
function delayReceipt(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  const at = choices.below(slots.length);
  const slot = slots[at];
  if (slot?.end !== 'both') return slots;
  const later = at + 1 + choices.below(slots.length - at);
  return slots.toSpliced(later, 0, { ...slot, end: 'receipt' }).toSpliced(at, 1, { ...slot, end: 'send' });
}

function truncate(_contract: Contract, slots: readonly Slot[], choices: Choices): readonly Slot[] {
  return firstEvents(slots, choices.below(slots.length));
}

/** Keeps the first `eventsMax` events in send order, with their receipts. */
function firstEvents(slots: readonly Slot[], eventsMax: number): readonly Slot[] {
  const kept = new Set([...new Set(slots.map(({ draft }) => draft))].slice(0, eventsMax));
  return slots.filter(({ draft }) => kept.has(draft));
}

// --- Numbering -----------------------------------------------------------------------------------------------------

/** Sometimes inserts an event that matches no arrow. */
function withNoise(slots: readonly Slot[], choices: Choices): readonly Slot[] {
  if (choices.below(4) < 3) return slots;
  const [from, to] = [nameAt(choices.below(4)), nameAt(choices.below(4))];
  return insert(slots, { event: { from, to, kind: 'async', label: 'noise' } }, choices);
}

/** Assigns sequence numbers. With `isPaired`, events get an `id` and replies a `replyTo`. */
function toEvents(slots: readonly Slot[], isPaired: boolean): readonly SourcedEvent[] {
  const seqOf = (draft: Draft, end: Slot['end']): number =>
    slots.findIndex((slot) => slot.draft === draft && slot.end === end) + 1;
  const sends = slots.filter(({ end }) => end !== 'receipt').map(({ draft }) => draft);
  const pairing = (draft: Draft): Pick<TraceEvent, 'id' | 'replyTo'> => {
    const call = draft.repliesTo === undefined ? -1 : sends.indexOf(draft.repliesTo);
    return { id: `e${sends.indexOf(draft)}`, ...(call < 0 ? {} : { replyTo: `e${call}` }) };
  };
  return sends.map((draft, index) => {
    const received = seqOf(draft, 'receipt');
    const event: TraceEvent = {
      ...draft.event,
      ...(isPaired ? pairing(draft) : {}),
      seq: seqOf(draft, received > 0 ? 'send' : 'both'),
      ...(received > 0 ? { receivedSeq: received } : {}),
    };
    return { event, source: 'generated', line: index + 1 };
  });
}
