import { childrenOf, type Contract, type ContractMessage, type Node, type Order } from '../../core/contract/index.ts';

/**
 * An observed send or receipt, or both for an instantaneous event. `candidates` are the messages that the event
 * matches, and `atACost` those that it matches after one edit.
 */
export interface Showing {
  readonly event: number;
  readonly ends: readonly End[];
  readonly candidates: readonly number[];
  readonly atACost?: readonly number[];
  /** The event is sent but never received. */
  readonly isLost?: boolean;
}

/** A group of parts composed by one ordering relation. Each iteration has its own groups. */
interface Group {
  readonly relation: Order | 'none';
}

/**
 * A message of an execution. It is filled by an event, inserted for one edit (`added`), or comes after the trace
 * (`pending`).
 */
interface Filled {
  readonly message: ContractMessage;
  readonly by: number | 'added' | 'pending';
  /** The enclosing groups, outermost first. */
  readonly groups: readonly Group[];
  /** A lost message's receipt depends only on its send. */
  readonly isLost: boolean;
  /** The trace positions of the send and the receipt, or null if they are unconstrained. */
  readonly at: Readonly<Record<End, number>> | null;
}

interface Problem {
  readonly contract: Contract;
  readonly observations: readonly Showing[];
  /** For each event, the cost of matching it to each candidate message. */
  readonly costs: ReadonlyMap<number, ReadonlyMap<number, 0 | 1>>;
  readonly at: ReadonlyMap<number, Readonly<Record<End, number>>>;
  readonly lost: ReadonlySet<number>;
  readonly isWhole: boolean;
  readonly isRight: boolean;
}

/** A partial execution, the events not yet used, and the remaining edit budget. */
interface SearchState {
  readonly execution: readonly Filled[];
  readonly unused: ReadonlySet<number>;
  readonly edits: number;
}

/** Whether `fewestEdits` supports every construct of the contract. */
export function hasKnownEdits(contract: Contract): boolean {
  const pending: Node[] = [contract.term];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (['concurrent', 'guarded', 'critical', 'break'].includes(node.kind)) return false;
    if (node.kind === 'loop' && node.each !== undefined) return false;
    if (node.kind === 'seq' && node.late !== undefined) return false;
    pending.push(...childrenOf(node));
  }
  const isPlain = contract.messages.every(
    ({ receipt, from, to }) => receipt !== 'never' && from !== null && to !== null,
  );
  return isPlain && contract.bridged.length === 0 && (contract.ordered ?? []).length === 0;
}

/**
 * Finds by brute force the fewest edits that turn the observations into a complete execution, or into a prefix if
 * `isWhole` is false. It skips some events, resolves every choice, fills each message with an event or an insertion,
 * and tests whether one order satisfies both diagram and trace. Only practical for a few messages and events.
 *
 * With `isRight`, the only edits are messages appended after the last event. Returns null if `editsMax` edits are not
 * enough.
 */
export function fewestEdits(
  contract: Contract,
  observations: readonly Showing[],
  {
    isWhole,
    isRight = false,
    editsMax,
  }: { readonly isWhole: boolean; readonly isRight?: boolean; readonly editsMax: number },
): number | null {
  const matchable = isRight ? observations.map((observation) => ({ ...observation, atACost: [] })) : observations;
  const costs = new Map(matchable.map((observation) => [observation.event, costsOf(observation)]));
  const indexOfEnd = (event: number, end: End): number =>
    observations.findIndex((observation) => observation.event === event && observation.ends.includes(end));
  const lost = new Set(observations.filter(({ isLost }) => isLost === true).map(({ event }) => event));
  // Unless the message is lost, an unobserved receipt happens after the trace.
  const receiptOf = (event: number): number => {
    const found = indexOfEnd(event, 'receipt');
    return found < 0 && !lost.has(event) ? Infinity : found;
  };
  const at = new Map(
    [...costs.keys()].map((event) => [event, { send: indexOfEnd(event, 'send'), receipt: receiptOf(event) }]),
  );
  for (let edits = 0; edits <= editsMax; edits++)
    for (const kept of subsetsOf([...costs.keys()], isRight ? 0 : edits)) {
      const keptObservations = observations.filter(({ event }) => kept.has(event));
      const problem = { contract, observations: keptObservations, costs, at, lost, isWhole, isRight };
      if (hasExecution(problem, kept, edits - (costs.size - kept.size))) return edits;
    }
  return null;
}

const costsOf = ({ candidates, atACost = [] }: Showing): ReadonlyMap<number, 0 | 1> =>
  new Map([...atACost.map((message) => [message, 1] as const), ...candidates.map((message) => [message, 0] as const)]);

/** Yields every subset that omits at most `omittedMax` events. */
function* subsetsOf(events: readonly number[], omittedMax: number): Generator<ReadonlySet<number>> {
  const [first, ...rest] = events;
  if (first === undefined) yield new Set();
  else {
    for (const others of subsetsOf(rest, omittedMax)) yield new Set([first, ...others]);
    if (omittedMax > 0) yield* subsetsOf(rest, omittedMax - 1);
  }
}

function hasExecution(problem: Problem, kept: ReadonlySet<number>, edits: number): boolean {
  const from = { execution: [], unused: kept, edits };
  for (const { execution, unused } of resolve(problem, problem.contract.term, [], from))
    if (unused.size === 0 && hasConsistentOrder(problem, execution)) return true;
  return false;
}

/** Yields every way to resolve the node's choices and fill its messages. */
function resolve(problem: Problem, node: Node, groups: readonly Group[], from: SearchState): Generator<SearchState> {
  const { order } = problem.contract;
  switch (node.kind) {
    case 'message':
      return resolveMessage(problem, node.message, groups, from);
    case 'seq':
      return resolveAll(problem, node.items, [...groups, { relation: order }], from);
    case 'par':
      return resolveAll(problem, node.operands, [...groups, { relation: 'none' }], from);
    case 'opt':
      return resolveChoice(problem, [node.body], { isOptional: true, groups }, from);
    case 'alt':
      return resolveChoice(problem, node.operands, { isOptional: node.optional, groups }, from);
    case 'loop': {
      const iterations = [...groups, { relation: order === 'causal' ? 'lifeline' : order } as const];
      return resolveLoop(problem, node, { done: 0, groups: iterations }, from);
    }
    case 'concurrent':
    case 'guarded':
    case 'critical':
    case 'break':
      throw new Error(`fewestEdits does not support ${node.kind}.`);
  }
}

function* resolveMessage(
  { contract, costs, at, lost, isWhole, isRight }: Problem,
  index: number,
  groups: readonly Group[],
  { execution, unused, edits }: SearchState,
): Generator<SearchState> {
  const message = contract.messages[index];
  if (message === undefined) throw new Error(`The term names message ${index}, which the contract does not hold.`);
  // A message that may be lost is inserted as lost, which adds the fewest constraints.
  const unobserved = { message, groups, isLost: message.receipt !== undefined };
  for (const event of unused) {
    const cost = costs.get(event)?.get(index);
    if (cost !== undefined && cost <= edits) {
      const next = { message, by: event, groups, isLost: lost.has(event), at: at.get(event) ?? null };
      const others = new Set([...unused].filter((other) => other !== event));
      if (execution.every((earlier) => canFollow(contract, earlier, next)))
        yield { execution: [...execution, next], unused: others, edits: edits - cost };
    }
  }
  const pendingMessage = (isLost: boolean): Filled => ({ ...unobserved, by: 'pending', isLost, at: AFTER_TRACE });
  if (!isWhole) yield { execution: [...execution, pendingMessage(false)], unused, edits };
  if (edits > 0 && isRight)
    yield { execution: [...execution, pendingMessage(unobserved.isLost)], unused, edits: edits - 1 };
  if (edits > 0 && !isRight)
    yield { execution: [...execution, { ...unobserved, by: 'added', at: null }], unused, edits: edits - 1 };
}

function* resolveAll(
  problem: Problem,
  nodes: readonly Node[],
  groups: readonly Group[],
  from: SearchState,
): Generator<SearchState> {
  const [node, ...rest] = nodes;
  if (node === undefined) yield from;
  else for (const next of resolve(problem, node, groups, from)) yield* resolveAll(problem, rest, groups, next);
}

/** An optional branch that uses no event is not tried, because skipping it only removes constraints. */
function* resolveChoice(
  problem: Problem,
  operands: readonly Node[],
  { isOptional, groups }: { readonly isOptional: boolean; readonly groups: readonly Group[] },
  from: SearchState,
): Generator<SearchState> {
  if (isOptional) yield from;
  for (const operand of operands)
    for (const resolved of resolve(problem, operand, groups, from))
      if (!isOptional || resolved.unused.size < from.unused.size) yield resolved;
}

function* resolveLoop(
  problem: Problem,
  loop: Extract<Node, { kind: 'loop' }>,
  { done, groups }: { readonly done: number; readonly groups: readonly Group[] },
  from: SearchState,
): Generator<SearchState> {
  const hasMinimum = done >= loop.min;
  if (hasMinimum) yield from;
  if (done === loop.max || (hasMinimum && from.unused.size === 0)) return;
  for (const next of resolve(problem, loop.body, groups, from))
    if (!hasMinimum || next.unused.size < from.unused.size)
      yield* resolveLoop(problem, loop, { done: done + 1, groups }, next);
}

/** Whether some order of all occurrences satisfies the diagram and keeps the observed ones in trace order. */
function hasConsistentOrder({ contract, observations }: Problem, execution: readonly Filled[]): boolean {
  const predecessors = predecessorsOf(contract, execution);
  const filled = execution.map(({ by }) => by);
  const observed = observations.flatMap(({ event, ends }) => ends.map((end) => occurrence(filled.indexOf(event), end)));
  observed.forEach((later, index) => {
    const earlier = observed[index - 1];
    if (earlier !== undefined) predecessors[later]?.push(earlier);
  });
  const last = observed.at(-1);
  execution.forEach(({ by, at }, position) => {
    if (last === undefined) return;
    if (by === 'pending') predecessors[occurrence(position, 'send')]?.push(last);
    else if (at?.receipt === Infinity) predecessors[occurrence(position, 'receipt')]?.push(last);
  });
  return isAcyclic(predecessors);
}

type End = 'send' | 'receipt';
const PAIRS_OF_ENDS: readonly (readonly [End, End])[] = [
  ['send', 'send'],
  ['send', 'receipt'],
  ['receipt', 'send'],
  ['receipt', 'receipt'],
];
/** A position after every observed event. */
const AFTER_TRACE = { send: Infinity, receipt: Infinity };

/** The occurrence number of one end of the message at `position`. */
const occurrence = (position: number, end: End): number => 2 * position + (end === 'send' ? 0 : 1);

/** Lists the predecessors of each occurrence. The innermost common group orders each pair of messages. */
function predecessorsOf(contract: Contract, execution: readonly Filled[]): number[][] {
  const predecessors = execution.flatMap((_filled, position): number[][] => [[], [occurrence(position, 'send')]]);
  execution.forEach((later, b) => {
    execution.slice(0, b).forEach((earlier, a) => {
      for (const [x, y] of constraintsBetween(contract, earlier, later))
        predecessors[occurrence(b, y)]?.push(occurrence(a, x));
    });
  });
  return predecessors;
}

/** The pairs of ends for which `earlier` must precede `later`. */
function constraintsBetween(contract: Contract, earlier: Filled, later: Filled): readonly (readonly [End, End])[] {
  if (contract.unordered.some(([x, y]) => x === earlier.message.index && y === later.message.index)) return [];
  let relation: Order | 'none' = contract.order;
  for (let depth = 0; earlier.groups[depth] !== undefined && earlier.groups[depth] === later.groups[depth]; depth++)
    relation = earlier.groups[depth]?.relation ?? relation;
  return PAIRS_OF_ENDS.filter(
    ([x, y]) => !(later.isLost && y === 'receipt') && mustPrecede(relation, [earlier.message, x], [later.message, y]),
  );
}

/** Prunes the search: false if the trace has the two messages in the wrong order. */
function canFollow(contract: Contract, earlier: Filled, later: Filled): boolean {
  const [before, after] = [earlier.at, later.at];
  if (before === null || after === null) return true;
  if (Math.max(before.send, before.receipt) <= Math.min(after.send, after.receipt)) return true;
  return constraintsBetween(contract, earlier, later).every(([x, y]) => before[x] <= after[y]);
}

/** See docs/reference/semantics.md, "Ordering". */
function mustPrecede(
  relation: Order | 'none',
  [a, x]: readonly [ContractMessage, End],
  [b, y]: readonly [ContractMessage, End],
): boolean {
  if (relation === 'none' || relation === 'strict') return relation === 'strict';
  const isOnOneLifeline = (x === 'send' ? a.from : a.to) === (y === 'send' ? b.from : b.to);
  if (relation === 'lifeline') return isOnOneLifeline;
  if (x === y && a.from === b.from && a.to === b.to) return true;
  if (y === 'receipt' || !isOnOneLifeline) return false;
  return x === 'receipt' || (a.kind === 'call' && b.kind === 'reply' && b.replyOf !== undefined && a.index > b.replyOf);
}

function isAcyclic(predecessors: readonly (readonly number[])[]): boolean {
  const done = new Set<number>();
  for (let before = -1; done.size > before;) {
    before = done.size;
    predecessors.forEach((earlier, index) => {
      if (earlier.every((other) => done.has(other))) done.add(index);
    });
  }
  return done.size === predecessors.length;
}
