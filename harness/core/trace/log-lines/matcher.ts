/** Decides which arrow a record is. */
import { requestIn, statusIn } from './labels.ts';
import { CONTAINER } from '../plain/lines/prefixes.ts';
import { groupsOf } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import { Anchors } from './anchors.ts';
import { isNamed } from './members.ts';
import type { Finder, Found } from './phrases.ts';
import { targetsOf, type Anchored, type Party, type Target } from './targets.ts';
import { withWriters, type Survey } from './survey.ts';
import type { Records } from './types.ts';

/** A target that a record has. */
export interface Hit {
  readonly target: Target;
  readonly found: Found;
  /** Undefined for a guess. */
  readonly phrase: string | undefined;
}

/** A label or a phrase of a target. `rank` is its place among all. */
interface Search extends Omit<Hit, 'found'> {
  readonly find: Finder;
  readonly rank: number;
  /** A `mention` is the label of a target that has phrases. */
  readonly kind: 'phrase' | 'label' | 'other-form' | 'mention';
}

/** Looks for the messages of some diagrams. */
export class LineMatcher {
  readonly targets: readonly Target[];
  /** Their labels are also found with other forms of their verbs. */
  readonly inflected: readonly Target[];
  readonly #searches: Anchors<Search>;
  readonly #parties: readonly Party[];

  constructor(targets: readonly Target[], inflected: readonly Target[] = []) {
    this.targets = targets;
    this.inflected = inflected;
    const all = [...targets.flatMap(searchesOf), ...inflected.flatMap(otherSearchesOf)];
    this.#searches = new Anchors(all.map((one, rank) => [one.anchor, { ...one, rank }] as const));
    const parties = this.targets.flatMap(({ from, to }) => [from, to]);
    this.#parties = groupsOf(parties, ({ names }) => names.join()).map(([party]) => party);
  }

  /** The phrases of the binding that a text has, or else the labels, or else their other forms. */
  hitsIn(text: string): readonly Hit[] {
    const searches = this.#searches.itemsIn(text);
    const bound = hitsOf(searches, 'phrase', text);
    if (bound.length > 0) return bound;
    const said = withoutContainer(text);
    const exact = hitsOf(searches, 'label', said);
    const guessed = exact.length > 0 ? exact : hitsOf(searches, 'other-form', said);
    return this.#isOtherRequest(guessed, text) ? [] : guessed;
  }

  /** In an access log, the `200` of `GET /health` is not the reply to a drawn request. */
  #isOtherRequest(hits: readonly Hit[], text: string): boolean {
    if (!hits.every(({ target }) => target.isReply) || !this.targets.some(({ template }) => template)) return false;
    return requestIn(text) !== undefined && statusIn(text) !== undefined;
  }

  /** The labels that a text has, of the targets with phrases. */
  mentionsIn(text: string): readonly Hit[] {
    return hitsOf(this.#searches.itemsIn(text), 'mention', withoutContainer(text));
  }

  /** The first of these names that is a participant's. */
  writerAmong(names: readonly (string | undefined)[]): string | undefined {
    return names.find((name) => name !== undefined && this.#parties.some((party) => isNamed(party, name)));
  }
}

/** The container `capture-1` writes no label. The other characters keep their places. */
const withoutContainer = (text: string): string => text.replace(CONTAINER, (prefix) => ' '.repeat(prefix.length));

function searchesOf(target: Target): readonly (Anchored & Omit<Search, 'rank'>)[] {
  const { finders, phrases, mention } = target;
  const own = phrases.length > 0 ? 'phrase' : 'label';
  return [
    ...finders.map((one, at) => ({ ...one, target, phrase: phrases[at], kind: own }) as const),
    ...[mention ?? []].flat().map((one) => ({ ...one, target, phrase: undefined, kind: 'mention' }) as const),
  ];
}

const otherSearchesOf = (target: Target): ReturnType<typeof searchesOf> =>
  [...target.otherForms].map((one) => ({ ...one, target, phrase: undefined, kind: 'other-form' }));

function hitsOf(all: readonly Search[], wanted: Search['kind'], text: string): readonly Hit[] {
  const searches = all.filter(({ kind }) => kind === wanted);
  const hits: Hit[] = [];
  for (const { target, phrase, find } of searches.sort((one, other) => one.rank - other.rank)) {
    const found = find(text);
    if (found !== undefined) hits.push({ target, found, phrase });
  }
  return hits;
}

/** The hits that start first, and of those the longest. */
export function bestOf(all: readonly Hit[]): readonly Hit[] {
  if (all.length < 2) return all;
  // Gin writes the status before the request.
  const hits = all.some(isRequest) ? all.filter(({ target }) => !target.isReply) : all;
  const start = Math.min(...hits.map(({ found }) => found.start));
  const first = hits.filter(({ found }) => found.start === start);
  const end = Math.max(...first.map(({ found }) => found.end));
  return first.filter(({ found }) => found.end === end);
}

const isRequest = ({ target, phrase }: Hit): boolean => target.template !== undefined && phrase === undefined;

/** So many records are searched for what the targets need to know of the whole log. */
const SURVEYED_RECORDS_MAX = 100_000;

const hitsAmong = (numbers: Iterable<number>, store: Records): Survey =>
  function* (targets) {
    const matcher = new LineMatcher(targets);
    let left = targets.length === 0 ? 0 : SURVEYED_RECORDS_MAX;
    for (const number of numbers) {
      if (left-- === 0) return;
      const record = store.at(number);
      for (const hit of matcher.hitsIn(record.text)) yield { ...hit, record };
    }
  };

/** A label is looked for in other forms only if no record has it as it is drawn. So `captured` may be another step. */
export function matcherFor(contracts: readonly Contract[], numbers: Iterable<number>, store: Records): LineMatcher {
  const targets = withWriters(contracts.flatMap(targetsOf), hitsAmong(numbers, store));
  const exact = new LineMatcher(targets);
  const absent = new Set(
    exact.targets.filter(({ phrases, template }) => phrases.length === 0 && template === undefined),
  );
  for (const number of numbers) {
    if (absent.size === 0) return exact;
    for (const { target } of bestOf(exact.hitsIn(store.at(number).text))) absent.delete(target);
  }
  return new LineMatcher(targets, [...absent]);
}
