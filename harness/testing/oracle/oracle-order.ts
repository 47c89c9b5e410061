import { childrenOf, type Contract, type ContractMessage, type Node, type Order } from '../../core/contract/index.ts';

/** How the parts of a scope are ordered. `none` means parallel. */
export type Relation = Order | 'none';
export type End = 'send' | 'receipt';

/**
 * A node in the tree of an execution. Each visit to a part of the diagram creates a scope, so each loop iteration has
 * its own.
 */
export interface Scope {
  readonly enclosing: Scope | null;
  readonly depth: number;
  readonly relation: Relation;
  readonly role: Role;
}
export type Role =
  | { readonly kind: 'parts' | 'iterations' | 'values' | 'concurrent' }
  | { readonly kind: 'guarded'; readonly guard: number }
  /** A critical fragment. `unit` is its number from `DrawnOrder.unitOf`. */
  | { readonly kind: 'critical'; readonly unit: number }
  /** The first iteration of a concurrent loop that mentions the instance. */
  | { readonly kind: 'first' }
  /** All messages in this scope have this value of the parameter. */
  | { readonly kind: 'value'; readonly parameter: string; readonly value: string };

const PARTS: Role = { kind: 'parts' };

/** Creates a scope inside `enclosing`. */
export function childScope(enclosing: Scope | null, relation: Relation, role: Role = PARTS): Scope {
  return { enclosing, depth: enclosing === null ? 0 : enclosing.depth + 1, relation, role };
}

/** The lowest common ancestor of two scopes. */
export function commonScope(one: Scope, other: Scope): Scope {
  let [a, b]: [Scope | null, Scope | null] = [one, other];
  while (a !== null && b !== null && a !== b)
    if (a.depth > b.depth) a = a.enclosing;
    else if (b.depth > a.depth) b = b.enclosing;
    else [a, b] = [a.enclosing, b.enclosing];
  if (a === null || b === null) throw new Error('Two scopes of one execution must share the root scope.');
  return a;
}

/** Whether `scope` is `outer` or a descendant of it. */
export function isInside(scope: Scope, outer: Scope): boolean {
  for (let at: Scope | null = scope; at !== null; at = at.enclosing) if (at === outer) return true;
  return false;
}

/** The scopes of one kind that enclose any of the messages. */
export function scopesOf(drawn: readonly ScopedMessage[], kind: Role['kind']): ReadonlySet<Scope> {
  const found = new Set<Scope>();
  for (const { scope } of drawn)
    for (let at: Scope | null = scope; at !== null; at = at.enclosing) if (at.role.kind === kind) found.add(at);
  return found;
}

/** Under causal ordering, iterations are sequenced by lifeline (docs/reference/semantics.md, "loop"). */
export function relationOfIterations(order: Order): Relation {
  return order === 'causal' ? 'lifeline' : order;
}

/** A message of an execution, with its scope. */
export interface ScopedMessage {
  readonly message: number;
  readonly scope: Scope;
}

/** Which ends of an earlier message precede which ends of a later one: one bit for each pair, see `pairBit`. */
export type Constraints = number;
export const NO_CONSTRAINTS: Constraints = 0;
const ALL_CONSTRAINTS: Constraints = 0b1111;

/** The bit for "this end of the earlier message precedes that end of the later one". */
export function pairBit(earlier: End, later: End): Constraints {
  return 1 << ((earlier === 'receipt' ? 2 : 0) + (later === 'receipt' ? 1 : 0));
}

/** An `ordered` pair from the binding. */
export interface OrderedPair {
  readonly earlier: number;
  readonly later: number;
  /** The messages repeat independently, so the nth `earlier` must precede the nth `later`. */
  readonly isPairwise: boolean;
}

/** The vertical positions of a message's ends within a group of overtaking messages. */
interface Heights {
  readonly group: Node;
  readonly send: number;
  readonly receipt: number;
}

/** Computes the ordering constraints between two messages of an execution. */
export class DrawnOrder {
  readonly orderedPairs: readonly OrderedPair[];
  readonly #messages: readonly ContractMessage[];
  readonly #unordered: ReadonlySet<number>;
  readonly #bridged: ReadonlySet<number>;
  /** The messages of each unit. A unit is ordered as a whole: single messages come first, then critical fragments. */
  readonly #units: (readonly number[])[];
  readonly #unitOf = new Map<Node, number>();
  readonly #tables = new Map<Relation, Int8Array>();
  readonly #heights: ReadonlyMap<number, Heights>;

  constructor({ messages, term, unordered, bridged, ordered = [] }: Contract) {
    this.#messages = messages.filter(({ entry }) => entry === undefined);
    this.#heights = heightsIn(term);
    this.#units = this.#messages.map(({ index }) => [index]);
    for (const critical of criticalNodes(term)) this.#unitOf.set(critical, this.#units.push(messagesIn(critical)) - 1);
    this.orderedPairs = ordered.map(([earlier, later]) => {
      return { earlier, later, isPairwise: repeatIndependently(term, earlier, later) };
    });
    this.#unordered = new Set(unordered.map((pair) => this.#cell(...pair)));
    this.#bridged = new Set(
      bridged.flatMap(([earlier, later]) =>
        this.#unitsWith(earlier).flatMap((before) => this.#unitsWith(later).map((after) => this.#cell(before, after))),
      ),
    );
  }

  /** Whether an `ordered` pair puts every `one` before every `other`. */
  isOrderedPair(one: number, other: number): boolean {
    return this.orderedPairs.some(
      ({ earlier, later, isPairwise }) => earlier === one && later === other && !isPairwise,
    );
  }

  get hasCriticals(): boolean {
    return this.#unitOf.size > 0;
  }

  get hasOvertaking(): boolean {
    return this.#heights.size > 0;
  }

  get hasBridges(): boolean {
    return this.#bridged.size > 0;
  }

  /** The unit number of a critical fragment. */
  unitOf(critical: Node): number {
    return this.#unitOf.get(critical) ?? 0;
  }

  #cell(earlier: number, later: number): number {
    return earlier * this.#units.length + later;
  }

  /**
   * The constraints from `one` to `other`, which is drawn later or is in a later iteration. Their common scope decides.
   */
  between(one: ScopedMessage, other: ScopedMessage): Constraints {
    if (this.#areOvertaking(one, other)) return this.#constraintsByHeight(one, other);
    const common = commonScope(one.scope, other.scope);
    const cell = this.#cell(unitBelow(one, common), unitBelow(other, common));
    if (common.relation === 'none') return NO_CONSTRAINTS;
    // This also applies across iterations: the removed unobservable message always occurs with one of the two, so it
    // still orders them.
    if (this.#bridged.has(cell)) return ALL_CONSTRAINTS;
    return this.#tableOf(common.relation)[cell] ?? NO_CONSTRAINTS;
  }

  /** The reverse constraints, from `other` to `one`. Only drawn overtaking creates them. */
  against(one: ScopedMessage, other: ScopedMessage): Constraints {
    return this.#areOvertaking(one, other) ? this.#constraintsByHeight(other, one) : NO_CONSTRAINTS;
  }

  /** Whether both messages belong to the same visit of one overtaking group. */
  #areOvertaking(one: ScopedMessage, other: ScopedMessage): boolean {
    const group = this.#heights.get(one.message)?.group;
    return group !== undefined && one.scope === other.scope && this.#heights.get(other.message)?.group === group;
  }

  /** Applies the ordering mode to each pair of ends in which the end of `one` is drawn higher. */
  #constraintsByHeight(one: ScopedMessage, other: ScopedMessage): Constraints {
    const [above, below] = [this.#heights.get(one.message), this.#heights.get(other.message)];
    const isUnordered = this.#unordered.has(this.#cell(one.message, other.message));
    if (above === undefined || below === undefined || isUnordered) return NO_CONSTRAINTS;
    if (this.#bridged.has(this.#cell(one.message, other.message))) return ALL_CONSTRAINTS;
    return PAIRS_OF_ENDS.reduce(
      (all, [x, y]) =>
        above[x] < below[y] && this.#mustPrecede(one.scope.relation, one.message, x, other.message, y)
          ? all | pairBit(x, y)
          : all,
      NO_CONSTRAINTS,
    );
  }

  #unitsWith(message: number): readonly number[] {
    return [...this.#units.keys()].filter((unit) => this.#units[unit]?.includes(message) === true);
  }

  #tableOf(relation: Relation): Int8Array {
    const known = this.#tables.get(relation);
    if (known !== undefined) return known;
    const table = new Int8Array(this.#units.length ** 2);
    for (const earlier of this.#units.keys())
      for (const later of this.#units.keys())
        table[this.#cell(earlier, later)] = this.#constraintsBetween(relation, earlier, later);
    this.#tables.set(relation, table);
    return table;
  }

  /** A critical fragment is atomic: a constraint to or from any of its messages applies to the entire fragment. */
  #constraintsBetween(relation: Relation, before: number, after: number): Constraints {
    let all = NO_CONSTRAINTS;
    for (const earlier of this.#units[before] ?? [])
      for (const later of this.#units[after] ?? [])
        if (!this.#unordered.has(this.#cell(earlier, later)))
          for (const [x, y] of PAIRS_OF_ENDS)
            if (this.#mustPrecede(relation, earlier, x, later, y)) all |= pairBit(x, y);
    let constraints = NO_CONSTRAINTS;
    for (const [x, y] of PAIRS_OF_ENDS)
      if (
        PAIRS_OF_ENDS.some(
          ([u, v]) =>
            (all & pairBit(u, v)) !== 0 && this.#appliesToEnd(before, x, u) && this.#appliesToEnd(after, y, v),
        )
      )
        constraints |= pairBit(x, y);
    return constraints;
  }

  /** A constraint applies to one end of a single message, but to both ends in a critical fragment. */
  #appliesToEnd(unit: number, end: End, other: End): boolean {
    return unit >= this.#messages.length || end === other;
  }

  #mustPrecede(relation: Relation, earlier: number, x: End, later: number, y: End): boolean {
    const [a, b] = [this.#messages[earlier], this.#messages[later]];
    if (a === undefined || b === undefined) return false;
    const effective: ContractMessage = this.#isSentBeforeCall(a, b) ? { ...b, kind: 'send' } : b;
    return mustPrecede(relation, { message: a, end: x }, { message: effective, end: y });
  }

  /** Whether a message is sent before the reply's call is received. If so, it is not part of handling that call. */
  #isSentBeforeCall({ index }: ContractMessage, { replyOf }: ContractMessage): boolean {
    const [sent, call] = [this.#heights.get(index), this.#heights.get(replyOf ?? -1)];
    return sent !== undefined && sent.group === call?.group && sent.send < call.receipt;
  }
}

/** The vertical positions of all messages in sequences with overtaking. */
function heightsIn(root: Node): ReadonlyMap<number, Heights> {
  const found = new Map<number, Heights>();
  const pending = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    pending.push(...childrenOf(node));
    if (node.kind !== 'seq' || node.late === undefined) continue;
    const { items, late } = node;
    // Leave enough space between two items for all delayed receipts.
    const spacing = late.length + 2;
    for (const [index, item] of items.entries()) {
      if (item.kind !== 'message') continue;
      const nth = late.findIndex(({ message }) => message === item.message);
      const receipt = nth < 0 ? index * spacing + 1 : (late[nth]?.after ?? index) * spacing + 2 + nth;
      found.set(item.message, { group: node, send: index * spacing, receipt });
    }
  }
  return found;
}

/** The unit of the outermost critical fragment around the message and inside `below`, or else the message itself. */
function unitBelow({ message, scope }: ScopedMessage, below: Scope): number {
  let unit = message;
  for (let at: Scope | null = scope; at !== null && at !== below; at = at.enclosing)
    if (at.role.kind === 'critical') unit = at.role.unit;
  return unit;
}

function criticalNodes(root: Node): readonly Node[] {
  const found: Node[] = [];
  const pending = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (node.kind === 'critical') found.push(node);
    pending.push(...childrenOf(node));
  }
  return found;
}

/** Whether two messages are in parallel loops, or the second is drawn before the first. */
function repeatIndependently(root: Node, one: number, other: number): boolean {
  const pathTo = (message: number, from: Node): readonly Node[] => {
    const path = [from];
    for (;;) {
      const next = childrenOf(path.at(-1) ?? from).find((part) => messagesIn(part).includes(message));
      if (next === undefined) return path;
      path.push(next);
    }
  };
  const [onePath, otherPath] = [pathTo(one, root), pathTo(other, root)];
  const at = onePath.findIndex((node, index) => node !== otherPath[index]);
  const enclosing = onePath[at - 1];
  const repeats = (path: readonly Node[]): boolean =>
    // The bounds of an `each` loop apply per value, so it repeats even with a maximum of 1.
    path.slice(at).some((node) => node.kind === 'loop' && (node.max !== 1 || node.each !== undefined));
  if (enclosing?.kind === 'concurrent') return true;
  if (enclosing?.kind === 'par') return repeats(onePath) && repeats(otherPath);
  if (enclosing?.kind !== 'seq' && enclosing?.kind !== 'critical') return false;
  const parts = childrenOf(enclosing);
  return parts.findIndex((part) => part === onePath[at]) > parts.findIndex((part) => part === otherPath[at]);
}

/** All messages under a node. */
function messagesIn(root: Node): readonly number[] {
  const messages: number[] = [];
  const pending = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (node.kind === 'message') messages.push(node.message);
    else pending.push(...childrenOf(node));
  }
  return messages;
}

export const ENDS: readonly End[] = ['send', 'receipt'];
export const PAIRS_OF_ENDS = [
  ['send', 'send'],
  ['send', 'receipt'],
  ['receipt', 'send'],
  ['receipt', 'receipt'],
] as const satisfies readonly (readonly [End, End])[];

interface Occurrence {
  readonly message: ContractMessage;
  readonly end: End;
}

/** The three modes of docs/reference/semantics.md, "Ordering". `a` is drawn before `b`. */
function mustPrecede(relation: Relation, a: Occurrence, b: Occurrence): boolean {
  switch (relation) {
    case 'none':
      return false;
    case 'strict':
      return true;
    case 'lifeline':
      return isOnOneLifeline(a, b);
    case 'causal':
      return isReceiptBeforeSend(a, b) || isNestedCallBeforeReply(a, b) || isOnOneChannel(a, b);
  }
}

const lifelineOf = ({ message, end }: Occurrence): number | null => (end === 'send' ? message.from : message.to);

function isOnOneLifeline(a: Occurrence, b: Occurrence): boolean {
  return lifelineOf(a) !== null && lifelineOf(a) === lifelineOf(b);
}

function isReceiptBeforeSend(a: Occurrence, b: Occurrence): boolean {
  return a.end === 'receipt' && b.end === 'send' && isOnOneLifeline(a, b);
}

function isNestedCallBeforeReply(a: Occurrence, b: Occurrence): boolean {
  const { kind, replyOf } = b.message;
  if (kind !== 'reply' || replyOf === undefined || a.message.kind !== 'call') return false;
  return a.end === 'send' && b.end === 'send' && isOnOneLifeline(a, b) && a.message.index > replyOf;
}

/** Found and lost messages lack an endpoint, so they belong to no FIFO channel. */
function isOnOneChannel({ message: a, end }: Occurrence, { message: b, end: later }: Occurrence): boolean {
  return end === later && a.from !== null && a.to !== null && a.from === b.from && a.to === b.to;
}
