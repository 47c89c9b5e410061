import { FAIL } from '../algebra/terms.ts';
import type { Letter } from '../automaton/step.ts';
import { firstIndexOf, type EventGroup } from './event-groups.ts';
import type { FeasibilityOptions } from './feasibility.ts';
import { sortByPosition, type Lookahead } from './lookahead.ts';

export interface LocalSearchOptions extends FeasibilityOptions {
  /** The initial assignment, from event index to instance ID. */
  readonly assignees: ReadonlyMap<number, number>;
}

/**
 * The budget of derivative steps: `LETTERS_PER_PAIR` times the square of the number of letters, up to `LETTERS_MAX`.
 */
const LETTERS_MAX = 2_000_000;
const LETTERS_PER_PAIR = 20;
/** The number of groups visited in one search for an augmenting path. */
const PATH_NODES_MAX = 300;
/** The search stops after this many consecutive random swaps without an improvement. */
const PERTURBATIONS_MAX = 100;
/**
 * After each random swap that may make the assignment worse, this many swaps are tried that keep both instances
 * conforming.
 */
const NEUTRAL_SWAPS = 100;
/** A group may replace those with the same signature that are at most this many before or after it. */
const NEIGHBOR_DISTANCE = 50;

/**
 * Improves an assignment with augmenting paths (Berge 1957). A failing instance gives an event to another instance,
 * which passes on the similar event that this replaces, until one reaches an instance that needs it. If there is no
 * such path, two events are swapped at random. This finds solutions far from the initial assignment, but cannot prove
 * that none exists.
 */
export class LocalSearch {
  readonly #lookahead: Lookahead;
  readonly #own: readonly (readonly Letter[])[];
  readonly #groups: readonly EventGroup[];
  readonly #bySignature: ReadonlyMap<string, readonly EventGroup[]>;
  readonly #owners = new Map<EventGroup, number>();
  /** The groups of each instance. An extra last set holds the unassigned groups. */
  readonly #assigned: readonly Set<EventGroup>[];
  readonly #failing = new Set<number>();
  #lettersLeft: number;
  #randomCounter = 0;

  constructor({ lookahead, own, groups, assignees }: LocalSearchOptions) {
    this.#lookahead = lookahead;
    this.#own = own;
    this.#assigned = [...own, []].map(() => new Set());
    this.#groups = groups;
    const count = [...own, ...groups.map(({ letters }) => letters)].reduce((sum, letters) => sum + letters.length, 0);
    this.#lettersLeft = Math.min(LETTERS_MAX, LETTERS_PER_PAIR * count ** 2);
    this.#bySignature = Map.groupBy(groups, ({ signature }) => signature);
    for (const group of groups) this.#assign(group, assignees.get(firstIndexOf(group)) ?? own.length);
    for (const instanceId of this.#assigned.keys()) this.#recheck(instanceId);
  }

  /** Returns the assignment with the fewest failing instances, or null if none improves on the initial one. */
  improve(): ReadonlyMap<number, number> | null {
    let fewest = this.#failing.size;
    let best: ReadonlyMap<number, number> | null = null;
    for (
      let perturbations = 0;
      fewest > 0 && perturbations < PERTURBATIONS_MAX && this.#lettersLeft > 0;
      perturbations++
    ) {
      while (this.#augmentAny());
      if (this.#failing.size < fewest) {
        [perturbations, fewest] = [0, this.#failing.size];
        best = this.#assignees();
      }
      const suspects = [...this.#failing].flatMap((instanceId) => [...(this.#assigned[instanceId] ?? [])]);
      this.#swapAtRandom(suspects, true);
      for (let swap = 0; swap < NEUTRAL_SWAPS; swap++) this.#swapAtRandom(this.#groups, false);
    }
    return best;
  }

  #assignees(): ReadonlyMap<number, number> {
    const owned = [...this.#owners].filter(([, instanceId]) => instanceId < this.#own.length);
    return new Map(
      owned.flatMap(([{ letters }, instanceId]) =>
        letters.map(({ matchedEvent }) => [matchedEvent.index, instanceId] as const),
      ),
    );
  }

  #augmentAny(): boolean {
    for (const instanceId of this.#failing)
      for (const group of this.#assigned[instanceId] ?? []) if (this.#augment(group)) return true;
    return false;
  }

  /** Searches breadth-first for an augmenting path that starts with this group, and applies it. */
  #augment(first: EventGroup): boolean {
    const from = this.#owners.get(first);
    /** Maps each displaced group to the group that replaces it. */
    const replacements = new Map<EventGroup, EventGroup | null>([[first, null]]);
    for (const group of replacements.keys()) {
      if (this.#lettersLeft <= 0 || replacements.size > PATH_NODES_MAX) return false;
      for (const instanceId of this.#failing) {
        if ((group === first && instanceId === from) || !this.#conforms(instanceId, { without: first, adding: group }))
          continue;
        this.#applyPath(replacements, { last: group, target: instanceId });
        return true;
      }
      for (const other of this.#neighbors(group)) {
        const instanceId = this.#owners.get(other);
        if (instanceId === undefined || instanceId === from || replacements.has(other)) continue;
        if (this.#conforms(instanceId, { without: other, adding: group })) replacements.set(other, group);
      }
    }
    return false;
  }

  #applyPath(
    replacements: ReadonlyMap<EventGroup, EventGroup | null>,
    { last, target }: { readonly last: EventGroup; readonly target: number },
  ): void {
    const instanceIds = new Set([target]);
    let to = target;
    for (let group: EventGroup | null = last; group !== null; group = replacements.get(group) ?? null) {
      const from = this.#ownerOf(group);
      this.#assign(group, to);
      instanceIds.add(from);
      to = from;
    }
    for (const instanceId of instanceIds) this.#recheck(instanceId);
  }

  #neighbors(group: EventGroup): readonly EventGroup[] {
    return (
      this.#bySignature
        .get(group.signature)
        ?.slice(Math.max(0, group.ordinal - NEIGHBOR_DISTANCE), group.ordinal + NEIGHBOR_DISTANCE) ?? []
    );
  }

  /** Swaps one of the groups with a neighbor. Unless `mayWorsen` is set, both instances must conform afterwards. */
  #swapAtRandom(groups: readonly EventGroup[], mayWorsen: boolean): void {
    const group = this.#pick(groups);
    const other = group === undefined ? undefined : this.#pick(this.#neighbors(group));
    if (group === undefined || other === undefined) return;
    const [from, to] = [this.#ownerOf(group), this.#ownerOf(other)];
    if (from === to || !mayBelongTo(group, to) || !mayBelongTo(other, from)) return;
    const isNeutral = (): boolean =>
      this.#conforms(from, { without: group, adding: other }) && this.#conforms(to, { without: other, adding: group });
    if (!mayWorsen && !isNeutral()) return;
    this.#assign(group, to);
    this.#assign(other, from);
    this.#recheck(from);
    this.#recheck(to);
  }

  /** Picks a pseudorandom item. The sequence is fixed, so verdicts are reproducible. */
  #pick<T>(items: readonly T[]): T | undefined {
    const hash = Math.imul(++this.#randomCounter, 0x9e3779b1);
    return items[((hash ^ (hash >>> 15)) >>> 0) % items.length];
  }

  #ownerOf(group: EventGroup): number {
    return this.#owners.get(group) ?? this.#own.length;
  }

  #assign(group: EventGroup, instanceId: number): void {
    this.#assigned[this.#owners.get(group) ?? instanceId]?.delete(group);
    this.#assigned[instanceId]?.add(group);
    this.#owners.set(group, instanceId);
  }

  #recheck(instanceId: number): void {
    if (this.#conforms(instanceId)) this.#failing.delete(instanceId);
    else this.#failing.add(instanceId);
  }

  /** Whether the instance conforms, optionally with one group added and one removed. */
  #conforms(
    instanceId: number,
    { without, adding }: { readonly without?: EventGroup | undefined; readonly adding?: EventGroup | undefined } = {},
  ): boolean {
    const own = this.#own[instanceId];
    const assigned = [...(this.#assigned[instanceId] ?? [])].filter((group) => group !== without);
    if (own === undefined) return assigned.length === 0 && adding === undefined;
    if (adding !== undefined && !mayBelongTo(adding, instanceId)) return false;
    const groups = adding === undefined ? assigned : [...assigned, adding];
    const openCalls = new Set<number>();
    let { term } = this.#lookahead.initialState();
    for (const letter of sortByPosition([...own, ...groups.flatMap(({ letters }) => letters)])) {
      this.#lettersLeft--;
      term = this.#lookahead.after(term, letter);
      if (term === FAIL || !trackCall(letter, openCalls)) return false;
    }
    return this.#lookahead.accepts(term);
  }
}

const mayBelongTo = ({ instanceIds }: EventGroup, to: number): boolean => instanceIds?.includes(to) !== false;

/** Updates the open calls. Returns false for a reply that has none of its candidate calls open. */
function trackCall({ matchedEvent: { index, answers, sourced } }: Letter, openCalls: Set<number>): boolean {
  if (sourced.event.kind === 'call') openCalls.add(index);
  if (sourced.event.kind !== 'reply' || answers === undefined) return true;
  const answered = answers.findLast((call) => openCalls.has(call));
  return answered !== undefined && openCalls.delete(answered);
}
