/** Ranks the unmatched events by their similarity to each unmatched arrow. */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { compare, labelTestOf } from '../../core/checker/index.ts';
import type { Contract, ContractMessage, DrawnArrow } from '../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { groupEvents, linksOf, type CallNode } from './align/call-tree.ts';
import { hasName, nameSimilarity } from './align/name-similarity.ts';
import { namesOtherOperation } from './contradictions.ts';
import { likenessOfWords, rarityIn, wordsOf } from './words.ts';

/** Unmatched events that have the same participants, and labels that differ only in IDs. */
interface Group {
  readonly node: CallNode;
  readonly example: TraceEvent;
  readonly words: readonly string[];
  /** The positions in the trace of the events that caused these. */
  readonly causes: ReadonlySet<number>;
  readonly firsts: Firsts;
}

/** The position of the first of some events in each instance. */
type Firsts = ReadonlyMap<unknown, number>;

/** Events that an arrow could stand for, with a similarity from 0 to 1. */
export interface Candidate extends Group {
  readonly likeness: number;
}

/** An arrow that matches no event, and its candidates, the most similar first. */
export interface Proposal {
  readonly arrow: DrawnArrow;
  readonly message: ContractMessage;
  readonly candidates: readonly Candidate[];
}

/** The weight of each kind of evidence. Unknown values are left out of the weighted mean. */
const WEIGHTS = { label: 0.45, cause: 0.25, order: 0.2, alone: 0.1, once: 0.1 } as const;
/** The share of the similarity that is lost for a sender or receiver whose name is unlike the lifeline's. */
const OTHER_NAME = 0.1;

/** Compares a trace with the arrows of a contract that match none of its events. */
export class SimilarEvents {
  /** The lifelines that no event has. */
  readonly absent: readonly number[];
  /** The traced names that no lifeline has. An absent lifeline may have any of them. */
  readonly freeNames: ReadonlySet<string>;
  readonly #contract: Contract;
  readonly #events: readonly TraceEvent[];
  readonly #key: string | undefined;
  readonly #matched = new Map<number, number[]>();
  readonly #groups: readonly Group[];

  constructor(contract: Contract, trace: Trace) {
    const { lifelines, messages, parameters, key } = contract;
    this.#contract = contract;
    this.#events = trace.events.map(({ event }) => event);
    this.#key = parameters.find(({ name }) => name === key.at(-1))?.from;
    const arrows = arrowsOfEvents(contract, trace);
    for (const [at, own] of arrows.entries())
      for (const arrow of own) this.#matched.getOrInsertComputed(arrow, () => []).push(at);
    this.#groups = this.#groupsOf(
      [...arrows.keys()].filter((at) => arrows[at]?.length === 0 && this.#events[at]?.kind !== 'reply'),
    );
    const names = [...new Set(this.#events.flatMap(({ from, to }) => [from, to]))];
    const found = new Set(messages.flatMap(({ drawn, from, to }) => (this.#matched.has(drawn) ? [from, to] : [])));
    this.freeNames = new Set(names.filter((name) => !lifelines.some((lifeline) => hasName(lifeline, name))));
    this.absent = lifelines.flatMap((lifeline, index) =>
      found.has(index) || names.some((name) => hasName(lifeline, name)) ? [] : index,
    );
  }

  /** Replies get no proposal, because their calls identify them. */
  proposals(): readonly Proposal[] {
    return this.#contract.drawn.flatMap((arrow) => {
      const message = this.#contract.messages.find(({ drawn, kind }) => drawn === arrow.index && kind !== 'reply');
      if (message === undefined || this.#matched.has(arrow.index) || arrow.style === 'step') return [];
      return { arrow, message, candidates: this.#candidatesFor(arrow, message) };
    });
  }

  #groupsOf(positions: readonly number[]): readonly Group[] {
    const { parents } = linksOf(this.#events);
    return groupEvents(positions.flatMap((at) => this.#events[at] ?? [])).flatMap((node) => {
      const own = node.events.flatMap((at) => positions[at] ?? []);
      const [example, causes] = [this.#events[own[0] ?? -1], new Set(own.flatMap((at) => parents[at] ?? []))];
      return example ? { node, example, causes, words: wordsOf(node.text), firsts: this.#firstsOf(own) } : [];
    });
  }

  #firstsOf(positions: readonly number[]): Firsts {
    const keyOf = (at: number): unknown => (this.#key === undefined ? '' : this.#events[at]?.attributes?.[this.#key]);
    return new Map(positions.toReversed().flatMap((at) => (keyOf(at) === undefined ? [] : [[keyOf(at), at]])));
  }

  #candidatesFor({ text, index }: DrawnArrow, message: ContractMessage): readonly Candidate[] {
    const possible = this.#groups
      .map((group) => ({ group, distance: this.#distanceOfEnds(message, group.example) }))
      .filter(({ distance, group }) => distance < Infinity && (message.kind !== 'call' || group.node.kind === 'call'))
      .filter(({ group }) => !namesOtherOperation(text, message.match.template, group.example));
    const [hasLabel, words, arrows] = [labelTestOf(message.match), wordsOf(text), [...this.#matched.keys()]];
    const [above = new Map(), below = new Map()] = [
      Math.max(...arrows.filter((arrow) => arrow < index)),
      Math.min(...arrows.filter((arrow) => arrow > index)),
    ].map((arrow) => this.#firstsOf(this.#matched.get(arrow) ?? []));
    const weightOf = rarityIn(possible.map(({ group }) => group.words));
    const candidates = possible.map(({ group, distance }) => {
      const { example, firsts, node } = group;
      const shared = likenessOfWords(words, group.words, weightOf);
      // Reading a drawn label is costly, and it cannot match without a word in common.
      const mayMatch = shared > 0 || words.length === 0 || message.match.asDrawn === undefined;
      const likeness = weightedMean({
        label: text.trim() === '' ? null : mayMatch && hasLabel(example) ? 1 : shared,
        cause: this.#causedShare(message, group),
        order: shareOf([...areBefore(above, firsts), ...areBefore(firsts, below)]),
        alone: Number(possible.length === 1),
        once: this.#key === undefined || firsts.size === 0 ? null : firsts.size / node.events.length,
      });
      return { ...group, likeness: likeness * (1 - OTHER_NAME * distance) };
    });
    return candidates.sort((one, other) => other.likeness - one.likeness);
  }

  /** 0 if the event has the message's sender and receiver, up to 1 for each that it may have, and else `Infinity`. */
  #distanceOfEnds(message: ContractMessage, event: TraceEvent): number {
    const parts = compare(this.#contract, message, event);
    const distanceOf = (index: number | null, name: string): number => {
      const lifeline = this.#contract.lifelines[this.absent.find((one) => one === index) ?? -1];
      return lifeline && this.freeNames.has(name) ? 1 - nameSimilarity(lifeline, name) : Infinity;
    };
    return (
      (parts.includes('sender') ? distanceOf(message.from, event.from) : 0) +
      (parts.includes('receiver') ? distanceOf(message.to, event.to) : 0)
    );
  }

  /** The share of the calls of the enclosing arrow that have an event of the group nested in them. */
  #causedShare({ match: { inside } }: ContractMessage, { causes }: Group): number | null {
    if (inside.kind !== 'caller' || causes.size === 0) return null;
    const calls = this.#matched.get(this.#contract.messages[inside.call ?? -1]?.drawn ?? -1) ?? [];
    return shareOf(calls.filter((at) => this.#events[at]?.kind === 'call').map((call) => causes.has(call)));
  }
}

/** For each instance that has both, whether the first events come before the second. */
const areBefore = (first: Firsts, second: Firsts): boolean[] =>
  [...first].flatMap(([instance, at]) => (second.has(instance) ? at <= (second.get(instance) ?? 0) : []));

const shareOf = (facts: readonly boolean[]): number | null =>
  facts.length === 0 ? null : facts.filter(Boolean).length / facts.length;

function weightedMean(evidence: Readonly<Record<keyof typeof WEIGHTS, number | null>>): number {
  let [sum, all] = [0, 0];
  for (const part of ['label', 'cause', 'order', 'alone', 'once'] as const) {
    sum += WEIGHTS[part] * (evidence[part] ?? 0);
    all += evidence[part] === null ? 0 : WEIGHTS[part];
  }
  return sum / all;
}
