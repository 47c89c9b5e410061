/** Normalizes the words of labels for comparison: `PersistPods` and `persist pod` have the same two words. */

/** Only the beginning of a long text is compared, to keep the comparison cheap. */
const TEXT_MAX = 300;
const WORDS_MAX = 40;

/** Stop words, which do not help to identify a message. */
const EMPTY_WORDS: ReadonlySet<string> = new Set(
  'a an the of to for from in on at by with and or is it its this that http https api apis v1 v2 v3 all'.split(' '),
);

/** Groups of synonymous verbs. The first item is the name of the group. */
const FAMILIES: readonly (readonly string[])[] = [
  ['+create', 'create', 'post', 'insert', 'add', 'submit', 'new', 'register', 'added'],
  ['+write', 'write', 'put', 'persist', 'store', 'save', 'update', 'patch', 'set', 'upsert', 'modify'],
  ['+remove', 'delete', 'remove', 'drop', 'destroy', 'kill'],
  [
    '+read',
    'read',
    'get',
    'list',
    'fetch',
    'find',
    'select',
    'query',
    'lookup',
    'look',
    'search',
    'load',
    'range',
    'ask',
  ],
  ['+notify', 'notify', 'watch', 'watcher', 'event', 'publish', 'emit', 'notification', 'inform', 'change'],
  ['+run', 'run', 'start', 'launch', 'execute', 'exec'],
];
const FAMILY_OF = new Map(FAMILIES.flatMap(([name = '', ...members]) => members.map((word) => [stem(word), name])));

/**
 * The distinct stemmed words of a text, in order. It is split at punctuation and camel case, and a camel-case word also
 * counts in full.
 */
export function wordsOf(text: string): readonly string[] {
  const words = text
    .slice(0, TEXT_MAX)
    .split(/[^\p{L}\p{N}]+/u)
    .flatMap((token) => {
      const parts = token
        .replace(/(\p{Ll}|\p{N})(\p{Lu})/gu, '$1 $2')
        .replace(/(\p{Lu})(\p{Lu}\p{Ll})/gu, '$1 $2')
        .split(' ');
      return parts.length > 1 ? [token, ...parts] : parts;
    })
    .map((word) => word.toLowerCase())
    .filter((word) => word !== '' && !EMPTY_WORDS.has(word) && !/^x+$/u.test(word))
    .map(stem);
  return [...new Set(words)].slice(0, WORDS_MAX);
}

/** Removes a common suffix, as in `pods`, `binding` and `created`. Short words are unchanged. */
function stem(word: string): string {
  for (const ending of ['ing', 'ed', 'es', 's', 'e'])
    if (word.length >= ending.length + 3 && word.endsWith(ending) && !word.endsWith('ss'))
      return word.slice(0, -ending.length);
  return word;
}

/** The score of a synonym, relative to an exact word. */
const FAMILY_WORTH = 0.6;

/** The weighted share of the `wanted` words that occur in `given`, from 0 to 1. */
export function likenessOfWords(
  wanted: readonly string[],
  given: readonly string[],
  weightOf: (word: string) => number = () => 1,
): number {
  const words = new Set(given);
  const families = new Set(given.flatMap((word) => FAMILY_OF.get(word) ?? []));
  let [found, all] = [0, 0];
  for (const word of wanted) {
    const family = FAMILY_OF.get(word);
    const weight = weightOf(word);
    all += weight;
    if (words.has(word)) found += weight;
    else if (family !== undefined && families.has(family)) found += FAMILY_WORTH * weight;
  }
  return all === 0 ? 0 : found / all;
}

/** The low weight of a word that occurs in no list, and so cannot distinguish the lists. */
const FOREIGN = 0.25;

/** Weights words by their rarity in these lists (inverse document frequency). */
export function rarityIn(lists: readonly (readonly string[])[]): (word: string) => number {
  const counts = new Map<string, number>();
  for (const list of lists) for (const word of list) counts.set(word, (counts.get(word) ?? 0) + 1);
  return (word) => {
    const count = counts.get(word) ?? 0;
    return count === 0 && !FAMILY_OF.has(word) ? FOREIGN : Math.log(1 + (lists.length + 1) / (count + 1));
  };
}
