/** Decides which arrow a record is. */
import { requestIn, statusIn } from './labels.ts';
import { CONTAINER } from '../plain/lines/prefixes.ts';
import { groupsOf, getOrCompute } from '../../base/collections/index.ts';
import { foldName, isNamePattern, nameBeforeNumber, namePatternTest, type Contract } from '../../contract/index.ts';
import type { End } from '../plain/fields.ts';
import { Anchors } from './anchors.ts';
import type { Finder, Found } from './phrases.ts';
import { targetsOf, type Party, type Target } from './targets.ts';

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
  /** It is the label of a target that has phrases. */
  readonly isMention: boolean;
}

/** Looks for the messages of some diagrams. */
export class LineMatcher {
  readonly targets: readonly Target[];
  readonly #searches: Anchors<Search>;
  readonly #parties: readonly Party[];

  constructor(contracts: readonly Contract[]) {
    this.targets = contracts.flatMap(targetsOf);
    const all = this.targets.flatMap((target) =>
      [...target.finders, target.mention ?? []]
        .flat()
        .map((one, at) => ({ ...one, target, phrase: target.phrases[at], isMention: one === target.mention })),
    );
    this.#searches = new Anchors(all.map((one, rank) => [one.anchor, { ...one, rank }] as const));
    const parties = this.targets.flatMap(({ from, to }) => [from, to]);
    this.#parties = groupsOf(parties, ({ names }) => names.join()).map(([party]) => party);
  }

  /** The phrases of the binding that a text has, or else the labels. */
  hitsIn(text: string): readonly Hit[] {
    const searches = this.#searches.itemsIn(text).filter(({ isMention }) => !isMention);
    const bound = hitsOf(
      searches.filter(({ phrase }) => phrase !== undefined),
      text,
    );
    if (bound.length > 0) return bound;
    const guessed = hitsOf(
      searches.filter(({ phrase }) => phrase === undefined),
      withoutContainer(text),
    );
    return this.#isOtherRequest(guessed, text) ? [] : guessed;
  }

  /** In an access log, the `200` of `GET /health` is not the reply to a drawn request. */
  #isOtherRequest(hits: readonly Hit[], text: string): boolean {
    if (!hits.every(({ target }) => target.isReply) || !this.targets.some(({ template }) => template)) return false;
    return requestIn(text) !== undefined && statusIn(text) !== undefined;
  }

  /** The labels that a text has, of the targets with phrases. */
  mentionsIn(text: string): readonly Hit[] {
    return hitsOf(
      this.#searches.itemsIn(text).filter(({ isMention }) => isMention),
      withoutContainer(text),
    );
  }

  /** The first of these names that is a participant's. */
  writerAmong(names: readonly (string | undefined)[]): string | undefined {
    return names.find((name) => name !== undefined && this.#parties.some((party) => isNamed(party, name)));
  }
}

/** The container `capture-1` writes no label. The other characters keep their places. */
const withoutContainer = (text: string): string => text.replace(CONTAINER, (prefix) => ' '.repeat(prefix.length));

function hitsOf(searches: Search[], text: string): readonly Hit[] {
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

/** `shop`, `shop-1` and `shop-2` are all `Shop`. */
export function isNamed(party: Party, writer: string): boolean {
  const known = getOrCompute(namesTried, party, () => new Map<string, boolean>());
  if (known.size > NAMES_KEPT_MAX) known.clear();
  return getOrCompute(known, writer, () => party.names.some((name) => isNameOf(name, writer)));
}

const namesTried = new WeakMap<Party, Map<string, boolean>>();
const NAMES_KEPT_MAX = 1000;

const isNameOf = (name: string, writer: string): boolean =>
  isNamePattern(name)
    ? namePatternTest(name)(writer)
    : [writer, nameBeforeNumber(writer)].map(foldName).includes(foldName(name));

/** The end of the message at which this participant is. */
export function endOf({ from, to }: Target, writer: string | undefined): End | undefined {
  if (writer === undefined) return undefined;
  if (isNamed(from, writer)) return 'send';
  return isNamed(to, writer) ? 'receive' : undefined;
}
