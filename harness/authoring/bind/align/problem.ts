import type { Contract, Lifeline, StatusRule } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { otherReadings } from '../flows/run-tree.ts';
import type { Pools } from '../pools.ts';
import { arrowsOf, relationsOf, type Arrow, type Relation } from './arrows.ts';
import { brokerShortcuts, type CallNode, type CallTree } from './call-tree.ts';
import { isRespelled, labelSimilarity, type LabelSimilarity } from './label-similarity.ts';
import { hasName, nameSimilarity, roleOf } from './name-similarity.ts';
import { Statistics, type Occurrences } from './occurrences.ts';

/** The arrow stands for these events of a node. */
export interface MessageChoice {
  readonly kind: 'message';
  readonly node: CallNode;
  readonly seen: Occurrences;
  /** An arrow in another branch is mapped to the same events. */
  readonly isShared: boolean;
}

/** What an arrow stands for. `call` is a position in `MappingProblem.arrows`. */
export type Choice =
  | MessageChoice
  | { readonly kind: 'reply'; readonly call: number; readonly seen: Occurrences | null }
  /**
   * A call or return between two layers of one process (see layers.ts). `needsProof`: neither name nor label suggests a
   * layer, so the layer's own calls must confirm it.
   */
  | { readonly kind: 'local'; readonly seen: null; readonly needsProof: boolean }
  | { readonly kind: 'none'; readonly seen: null };

/** Choices for the first arrows of a diagram, or for all of them, and the participant names that they imply. */
export interface Mapping {
  readonly choices: readonly Choice[];
  readonly names: ReadonlyMap<number, string>;
}

interface ProblemInput {
  readonly diagram: Diagram;
  /** The diagram compiled without a binding. */
  readonly contract: Contract;
  readonly tree: CallTree;
  readonly pools: Pools;
  /** An attribute that seems to link the requests of one flow. */
  readonly keyAttribute: string | undefined;
  /** How many nodes are candidates, the most frequent first. */
  readonly nodesMax: number;
}

/**
 * The weight of a similarity to an alias of an untraced participant, such as its host or `database`, relative to its
 * main name.
 */
const ALIAS_WORTH = 0.9;

/** A diagram and a sample, with the cached comparisons that the search needs. */
export class MappingProblem {
  readonly contract: Contract;
  readonly tree: CallTree;
  readonly pools: Pools;
  readonly arrows: readonly Arrow[];
  readonly relations: readonly (readonly Relation[])[];
  readonly nodes: readonly CallNode[];
  readonly statistics: Statistics;
  readonly names: readonly string[];
  /** Lifelines that stand for people. */
  readonly people: ReadonlySet<number>;
  /** The traced names that record events of their own, unlike a database or an external caller. */
  readonly processes: ReadonlySet<string>;
  readonly brokers: ReadonlySet<string>;
  /** The traced names of language models. */
  readonly models: ReadonlySet<string>;
  readonly hasParents: boolean;
  readonly hasSpans: boolean;
  /** A flow was recorded as HTTP exchanges, which show nothing that happens inside a server. */
  readonly hasOnlyExchanges: boolean;
  readonly #nameSimilarities: readonly ReadonlyMap<string, number>[];
  readonly #nameScores = new Map<string, number>();
  readonly #labels = new Map<Arrow, Map<CallNode, LabelSimilarity>>();
  readonly #matched = new Map<Arrow, readonly CallNode[]>();
  readonly #rivals = new Map<CallNode, readonly CallNode[]>();
  readonly #replies = new Map<Arrow, Map<Occurrences, Occurrences>>();

  constructor({ diagram, contract, tree, pools, keyAttribute, nodesMax }: ProblemInput) {
    this.pools = pools;
    this.contract = contract;
    this.tree = tree;
    this.arrows = arrowsOf(diagram, contract);
    this.relations = relationsOf(this.arrows);
    this.nodes = [...tree.nodes, ...brokerShortcuts(tree), ...otherReadings(tree)]
      .sort((a, b) => b.events.length - a.events.length)
      .slice(0, nodesMax);
    this.statistics = new Statistics(tree, keyAttribute);
    this.names = [...new Set(this.nodes.flatMap(({ from, to }) => [from, to]))];
    this.hasParents = tree.nodes.some(({ parent }) => parent !== null);
    this.hasSpans = tree.events[0]?.span !== undefined;
    this.hasOnlyExchanges = tree.flow !== undefined && tree.events.every(({ span }) => span?.isExchange === true);
    const examples = tree.nodes.flatMap(({ events }) => tree.events[events[0] ?? -1] ?? []);
    this.processes = new Set(examples.flatMap(recordersOf).filter((name) => name !== EXTERNAL_CALLER));
    this.brokers = new Set(
      examples.flatMap(({ span, point, from, to }) =>
        span?.protocol === 'messaging' ? [point === 'receive' ? from : to] : [],
      ),
    );
    const actors = new Set(diagram.participants.filter(({ kind }) => kind === 'actor').map(({ id }) => id));
    this.people = new Set(
      contract.lifelines.flatMap(({ id, label }, index) =>
        actors.has(id) || roleOf(label) === 'person' ? [index] : [],
      ),
    );
    const aliases = new Map(
      examples.flatMap(({ to, span }) =>
        span?.receiver.aliases === undefined ? [] : [[to, span.receiver.aliases] as const],
      ),
    );
    this.models = new Set(
      [...aliases].flatMap(([name, others]) => (others.includes('llm') || name === 'llm' ? [name] : [])),
    );
    const similarityOf = (lifeline: Lifeline, name: string): number =>
      Math.max(
        nameSimilarity(lifeline, name),
        this.hasOnlyExchanges ? nameSimilarity(lifeline, name.split(/[.:]/u)[0] ?? '') : 0,
        ...(aliases.get(name) ?? []).map((alias) => ALIAS_WORTH * nameSimilarity(lifeline, alias)),
      );
    this.#nameSimilarities = contract.lifelines.map(
      (lifeline) => new Map(this.names.map((name) => [name, similarityOf(lifeline, name)])),
    );
  }

  /** Lifelines that already have their traced name. */
  get knownNames(): ReadonlyMap<number, string> {
    return new Map(
      this.contract.lifelines.flatMap((lifeline, index) => {
        const name = this.names.find((one) => hasName(lifeline, one));
        return name === undefined ? [] : [[index, name] as const];
      }),
    );
  }

  labelOf(lifeline: number): string {
    return this.contract.lifelines[lifeline]?.label ?? '';
  }

  nameSimilarity(lifeline: number, name: string): number {
    return this.#nameSimilarities[lifeline]?.get(name) ?? 0;
  }

  /** The name similarity, reduced if the lifeline or the name has a better match elsewhere. */
  nameScore(lifeline: number, name: string): number {
    return this.#nameScores.getOrInsertComputed(`${lifeline} ${name}`, () => {
      const ofName = this.#nameSimilarities.map((row) => row.get(name) ?? 0);
      const best = Math.max(...ofName, ...(this.#nameSimilarities[lifeline]?.values() ?? []));
      return 2 * this.nameSimilarity(lifeline, name) - best;
    });
  }

  /**
   * The other nodes with the same participants and the same parent. Only their labels distinguish them from this node.
   */
  rivalsOf(node: CallNode): readonly CallNode[] {
    return this.#rivals.getOrInsertComputed(node, () =>
      this.nodes.filter(
        ({ from, to, parent, text }) =>
          from === node.from && to === node.to && parent === node.parent && text !== node.text,
      ),
    );
  }

  labelSimilarity(arrow: Arrow, node: CallNode): LabelSimilarity {
    const known = this.#labels.getOrInsertComputed(arrow, () => new Map<CallNode, LabelSimilarity>());
    return known.getOrInsertComputed(node, () => {
      const found = labelSimilarity(arrow, node, this.rivalsOf(node), this.exampleOf(node));
      if (this.#isTaken(arrow, node)) return { ...found, isExact: false, contradicts: true };
      if (arrow.from !== arrow.to && this.bearsName(arrow.to, node))
        return { ...found, sharesWord: true, isDistinctive: true };
      return this.tree.flow !== undefined && isRespelled(arrow, node) ? { ...found, contradicts: false } : found;
    });
  }

  /** Whether the node is an internal span that is named after the lifeline, as an agent's span is. */
  bearsName(lifeline: number, node: CallNode): boolean {
    const drawn = this.contract.lifelines[lifeline];
    const [name] = this.exampleOf(node)?.span?.component?.names ?? [];
    return node.kind === 'self' && drawn !== undefined && name !== undefined && hasName(drawn, name);
  }

  exampleOf({ events: [first = -1] }: CallNode): TraceEvent | undefined {
    return this.tree.events[first];
  }

  /**
   * Whether the choice would undo a match that `check` makes without a binding: the label matches another node in this
   * place, or it names a request and the node is the request of another arrow.
   */
  #isTaken(arrow: Arrow, node: CallNode): boolean {
    const matchedBy = (one: Arrow): readonly CallNode[] =>
      this.#matched.getOrInsertComputed(one, () =>
        this.nodes.filter((other) => [this.exampleOf(other) ?? []].flat().some(one.matchesAsDrawn)),
      );
    if (matchedBy(arrow).includes(node)) return false;
    // `302`, followed by the request that it leads to, draws the reply and not that request.
    if (arrow.status !== undefined && node.reading?.as === 'redirect')
      return this.arrows.some((other) => other.status === undefined && matchedBy(other).includes(node));
    if (/^\d{3}\b/u.test(arrow.drawn.text) && arrow.status !== undefined && node.kind === 'call') return true;
    const isBeside = ({ from, to, parent }: CallNode): boolean =>
      from === node.from && to === node.to && parent === node.parent;
    const owns = (other: Arrow): boolean =>
      other.from === arrow.from && other.to === arrow.to && matchedBy(other).includes(node);
    return matchedBy(arrow).some(isBeside) || (arrow.template !== undefined && this.arrows.some(owns));
  }

  /** The replies to these calls that have the status named by the arrow, or null if there are none. */
  repliesTo(calls: Occurrences, arrow: Arrow): Occurrences | null {
    const known = this.#replies.getOrInsertComputed(arrow, () => new Map<Occurrences, Occurrences>());
    const found = known.getOrInsertComputed(calls, () => {
      const replies = calls.events.flatMap((call) => this.tree.replies.get(call) ?? []);
      const fitting = replies.filter((reply) => allowsStatus(arrow.status, this.tree.events[reply]?.status));
      return this.statistics.summarize(fitting, calls.entry);
    });
    return found.events.length === 0 ? null : found;
  }
}

/**
 * The participants that record this event themselves. In a native trace, that is assumed of the sender of a nested
 * call.
 */
function recordersOf({ from, to, parent, span }: TraceEvent): readonly string[] {
  if (span === undefined) return parent === undefined ? [] : [from];
  return [...(span.sender.aliases === undefined ? [from] : []), ...(span.receiver.aliases === undefined ? [to] : [])];
}

function allowsStatus(rule: StatusRule | undefined, status: number | undefined): boolean {
  if (rule === undefined || status === undefined) return true;
  if (rule.kind === 'anyOf') return rule.rules.some((one) => allowsStatus(one, status));
  if (rule.kind === 'exact') return rule.status === status;
  if (rule.kind === 'class') return Math.floor(status / 100) === rule.hundreds;
  return (rule.kind === 'error') === isErrorStatus(status);
}

/** gRPC codes are below 100, and all but 0 are errors. */
export const isErrorStatus = (status: number): boolean => status >= 400 || (status > 0 && status < 100);
