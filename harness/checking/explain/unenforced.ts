import { mustPrecede, pairsOf } from '../../core/contract/ordering/order.ts';
import { capturesOf } from '../../core/contract/patterns/placeholders.ts';
import type { Contract, ContractMessage, Node, Parameter } from '../../core/contract/types.ts';
import {
  childrenOf,
  clean,
  lineName,
  lineOf,
  messagesIn,
  nameMessage,
  nodesOf,
  placeName,
} from '../../core/contract/walk-term.ts';

/** The maximum number of sentences in a section. The rest are only counted. */
const TOLD_MAX = 20;

const told = (sentences: readonly string[]): readonly string[] =>
  sentences.length <= TOLD_MAX
    ? sentences
    : [...sentences.slice(0, TOLD_MAX), `and ${sentences.length - TOLD_MAX} more like these`];

/** Describes adjacent arrows that look ordered, but that neither the ordering mode nor the binding orders. */
export function unorderedNeighbours(contract: Contract): readonly string[] {
  const declared = new Set([...contract.unordered, ...contract.bridged, ...(contract.ordered ?? [])].map(pairKey));
  const pairs = neighbours(contract.term).filter(([one, other]) => {
    const [earlier, later] = [contract.messages[one], contract.messages[other]];
    if (earlier === undefined || later === undefined || declared.has(pairKey([one, other]))) return false;
    return !mustPrecede(contract.order, earlier, later);
  });
  const name = (message: number): string => nameMessage(contract, message);
  return told([...new Set(pairs.map(([one, other]) => `${name(one)} and ${name(other)}: either may come first`))]);
}

const pairKey = ([one, other]: readonly [number, number]): string => `${one} ${other}`;

/** The limit on the first or last messages collected for a node. An `alt` has one per branch. */
const EDGES_MAX = 16;

/** Pairs of adjacent messages. A message next to an `alt` is paired with each branch. */
function neighbours(root: Node): readonly (readonly [number, number])[] {
  return nodesOf(root).flatMap((node) => {
    if (node.kind !== 'seq') return [];
    return node.items.slice(1).flatMap((later, index) => {
      const earlier = node.items[index];
      const lasts = earlier === undefined ? [] : edgesOf(earlier, 'last');
      return pairsOf(lasts, edgesOf(later, 'first'));
    });
  });
}

function edgesOf(root: Node, side: 'first' | 'last'): readonly number[] {
  const edges: number[] = [];
  const pending: Node[] = [root];
  for (let node = pending.pop(); node !== undefined && edges.length < EDGES_MAX; node = pending.pop()) {
    if (node.kind === 'message') edges.push(node.message);
    else if (node.kind === 'seq' || node.kind === 'concurrent') {
      const items = node.kind === 'seq' ? node.items : node.loops;
      const item = side === 'first' ? items[0] : items.at(-1);
      if (item !== undefined) pending.push(item);
    } else pending.push(...[...childrenOf(node)].reverse());
  }
  return edges;
}

/**
 * Describes branches that start with the same message for a participant that does not choose between them. That
 * participant cannot tell from the message which branch was taken (non-local choice; Ben-Abdallah & Leue, TACAS 1997).
 */
export function indistinctBranches(contract: Contract): readonly string[] {
  const sentences = nodesOf(contract.term).flatMap((node) => {
    if (node.kind !== 'alt') return [];
    const branches = node.operands.map((operand) => beginningsOf(contract, operand));
    return contract.lifelines.flatMap(({ label }, lifeline) => {
      const alike = branches.filter((branch) => branch.firsts.has(lifeline) && branch.chooser !== lifeline);
      return [...Map.groupBy(alike, ({ firsts }) => firsts.get(lifeline)?.looks).values()].flatMap((group) => {
        if (group.length < 2) return [];
        const lines = group.map((branch) => lineName(contract, branch.firsts.get(lifeline)?.message ?? -1));
        const verb = group[0]?.firsts.get(lifeline)?.isSent === true ? 'sends' : 'receives';
        return `${listed(lines)}: ${clean(label)} ${verb} the same first message in these branches, so that message does not identify the branch`;
      });
    });
  });
  return told(sentences);
}

interface First {
  readonly message: number;
  readonly isSent: boolean;
  /** A key that is equal for indistinguishable messages. */
  readonly looks: string;
}

interface Branch {
  /** The lifeline that sends the first message, and so chooses. */
  readonly chooser: number | null;
  /** The first message that each lifeline sends or receives. */
  readonly firsts: ReadonlyMap<number, First>;
}

function beginningsOf(contract: Contract, operand: Node): Branch {
  const firsts = new Map<number, First>();
  const messages = messagesIn(operand).flatMap((index) => contract.messages[index] ?? []);
  for (const message of messages)
    for (const end of [message.from, message.to])
      if (end !== null && !firsts.has(end))
        firsts.set(end, { message: message.index, isSent: end === message.from, looks: looksOf(message) });
  return { chooser: messages[0]?.from ?? null, firsts };
}

/** Leaves out `inside`, because a receiver cannot see where a message is in the diagram. */
function looksOf({ from, to, kind, match }: ContractMessage): string {
  const { template, words, label, when, status, via } = match;
  return JSON.stringify([from, to, kind === 'reply', template, words, label, when, status, via]);
}

/**
 * Describes loops in which one participant may run any number of iterations ahead of another, because no chain of
 * messages in the loop makes it wait (process divergence; Ben-Abdallah & Leue, TACAS 1997).
 */
export function runawayLoops(contract: Contract): readonly string[] {
  // Under strict ordering, an iteration starts only after the previous one has finished.
  if (contract.order === 'strict') return [];
  const sentences = nodesOf(contract.term).flatMap((node) => {
    if (node.kind !== 'loop' || node.max !== null || node.fragment === null) return [];
    const messages = messagesIn(node.body).flatMap((index) => contract.messages[index] ?? []);
    const lines = messages.map(({ index }) => lineOf(contract, index));
    const [first = 0, last = 0] = [lines[0], lines.at(-1)];
    const where = first === last ? `line ${first}` : `lines ${first}-${last}`;
    return aheadOf(messages).map(([ahead, behind]) => {
      const names = behind.map((lifeline) => clean(contract.lifelines[lifeline]?.label ?? ''));
      return `loop in ${where}: ${clean(contract.lifelines[ahead]?.label ?? '')} may run ahead of ${listed(names)} without limit, because no message in the loop makes it wait`;
    });
  });
  return told(sentences);
}

/** Each lifeline that can run ahead, with the lifelines that it never waits for. */
function aheadOf(messages: readonly ContractMessage[]): readonly (readonly [number, readonly number[]])[] {
  const senders = new Map<number, Set<number>>();
  const taking = new Set<number>();
  for (const { from, to } of messages) {
    for (const end of [from, to]) if (end !== null) taking.add(end);
    if (from !== null && to !== null) senders.set(to, (senders.get(to) ?? new Set()).add(from));
  }
  return [...taking]
    .sort((a, b) => a - b)
    .flatMap((ahead) => {
      const heard = reachedFrom(ahead, senders);
      const behind = [...taking].filter((other) => !heard.has(other)).sort((a, b) => a - b);
      return behind.length === 0 ? [] : [[ahead, behind] as const];
    });
}

function reachedFrom(start: number, edges: ReadonlyMap<number, ReadonlySet<number>>): ReadonlySet<number> {
  const reached = new Set([start]);
  for (const next of reached) for (const other of edges.get(next) ?? []) reached.add(other);
  return reached;
}

/** Placeholders that no binding declares. */
export function guessedPlaceholders(contract: Contract): readonly string[] {
  const { parameters, drawn, placeholders = [] } = contract;
  return told(
    parameters.flatMap(({ name, example, guessed }) => {
      if (!guessed || example === undefined) return [];
      const meaning = placeholders.some((one) => one.name === name) ? '' : ' and matches any value';
      const lines = drawn.filter(({ text }) => text.includes(example)).map((arrow) => placeName(contract, arrow));
      return [
        `${listed(lines)}: "${clean(example)}" looks like a placeholder${meaning}; to read it from an attribute, declare it: parameters: { ${clean(name)}: { example: ${JSON.stringify(clean(example))}, from: attribute } }`,
      ];
    }),
  );
}

/**
 * Suggests `each` for sequential loops that seem to create one object per iteration. Such a loop has a POST that lacks
 * some parameter other than the instance key, and another message that has this parameter.
 */
export function loopsForEach(contract: Contract): readonly string[] {
  const inner = contract.parameters.filter(({ name }) => !contract.key.includes(name));
  const sentences = new Map<number, string>();
  for (const node of nodesOf(contract.term)) {
    if (node.kind !== 'loop' || node.fragment === null || (node.each ?? node.parallel) !== undefined) continue;
    const messages = messagesIn(node.body).flatMap((index) => contract.messages[index] ?? []);
    for (const parameter of inner) {
      const created = messages.find(
        (message) => message.match.template?.method === 'POST' && !shows(contract, message, parameter),
      );
      if (created === undefined || !messages.some((message) => shows(contract, message, parameter))) continue;
      const name = clean(parameter.name);
      // The innermost of nested loops is visited last, so its sentence wins.
      sentences.set(
        created.index,
        `${lineName(contract, created.index)}: each iteration of this loop seems to create another ${name}; if iterations may overlap, add under loops, each: ${name}`,
      );
    }
  }
  return told([...sentences.values()]);
}

function shows({ drawn }: Contract, { drawn: arrow, match }: ContractMessage, { name, example }: Parameter): boolean {
  if (capturesOf(match).includes(name)) return true;
  return example !== undefined && (drawn[arrow]?.text.includes(example) ?? false);
}

const NAMED_MAX = 6;

/** Formats `a, b and c`. A long list ends with a count of the rest. */
function listed(texts: readonly string[]): string {
  const unique = [...new Set(texts)];
  if (unique.length > NAMED_MAX)
    return `${unique.slice(0, NAMED_MAX).join(', ')} and ${unique.length - NAMED_MAX} more`;
  return unique.length < 2 ? (unique[0] ?? '') : `${unique.slice(0, -1).join(', ')} and ${unique.at(-1) ?? ''}`;
}
