/** Reads bounds and concurrency from the label of a loop. docs/reference/semantics.md lists the phrases. */
import { withoutMarkup } from './spellings.ts';

/** What the label of a loop says about its iterations. */
export interface LoopReading {
  readonly min: number;
  /** Null if there is no upper bound. */
  readonly max: number | null;
  /** The iterations may overlap. */
  readonly isParallel: boolean;
}

type Bounds = Pick<LoopReading, 'min' | 'max'>;

const UNBOUNDED: Bounds = { min: 0, max: null };
/** The checker unrolls a bounded loop, so larger numbers are not read. */
const BOUND_MAX = 1_000;
/** A longer label is not read, which keeps the expressions below cheap. */
const LABEL_MAX = 300;

/** Reads a label such as `up to 3 attempts` or `for each item, in parallel`. Any other text means zero or more, in sequence. */
export function readLoopLabel(label: string): LoopReading {
  const text = normalizeLabel(label).replace(OWN_NOUN, '$1 iterations').replace(ONE_OR_MORE, 'at least 1 iteration');
  const clauses = text.split(/[,;:()[\]]|\s[-–—]\s|\.(?:\s|$)/u).map((clause) => clause.trim());
  return { ...(readUmlRange(text) ?? readBounds(text, clauses)), isParallel: clauses.some(saysParallel) };
}

const NO_PASS = String.raw`time|attempt|tr(?:y|ie)|retr(?:y|ie)|[kmgt]i?b|\w*byte|\w*sec(?:ond)?|min(?:ute)?|h(?:ou)?r|day|week|month|year|m`;
/** `up to 3 pages` counts passes. After other words it may not: `fetch up to 100 rows` is the size of one pass. */
const OWN_NOUN = new RegExp(
  String.raw`(?<=^(?:(?:until|while) [^,;(]+[,;]? \(?)?)(up to \d+) (?!(?:${NO_PASS})s\b)\p{L}+s(?=$|[,;)]| until| while)`,
  'u',
);

/** `at least one page` is one pass or more. */
const ONE_OR_MORE = new RegExp(String.raw`^at least 1 (?!(?:${NO_PASS})?s?$)\p{L}+$`, 'u');

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** Lower case, with numbers as digits: `Twice` and `2x` become `2 times`. */
export const normalizeLabel = (label: string): string =>
  withoutMarkup((label.length > LABEL_MAX ? '' : label).replace(/<br\s*\/?>|\\n/giu, ' '))
    .toLowerCase()
    .replace(/\s+/gu, ' ')
    .replace(/[a-z]+/gu, (word) => (NUMBERS.includes(word) ? String(NUMBERS.indexOf(word)) : word))
    .replace(/\btwice\b/gu, '2 times')
    .replace(/(?<=\bat (?:least|most) )once\b/gu, '1 time')
    .replace(/(?<=\d) ?[x×](?![\p{L}\d])/gu, ' times')
    .replace(/\b(?:max(?:imum)?\.?(?: of)?|at most|no more than)(?: ?[:=])? ?(?=\d)/gu, 'up to ')
    .replace(/(?<=\d),(?=\d{3}\b)/gu, '')
    .trim();

/** UML's `1..3` or `1..*`, as the entire label. */
function readUmlRange(text: string): Bounds | undefined {
  const [, min, max] = /^[([]?(\d+) ?\.\. ?(\d+|\*|n)[)\]]?$/u.exec(text) ?? [];
  return min === undefined ? undefined : validated(Number(min), /\d/u.test(max ?? '') ? Number(max) : null);
}

const UNIT = '(?<unit>times?|iterations?|attempts?|tries|try|retries|retry)';
/** A phrase must end its clause or precede one of these words, so `3 times a day` and `3 attempts per host` are not read. */
const END = '(?=$| (?:until|while|with|without|on|if|unless|or until|in total|total|in parallel|concurrently)\\b)';
const VERB = '(?:(?:repeat|retry|try|poll|loop|run)(?:s|ed)? )?';
const NEGATED = /\b(?:not|never|no|non)\b|n't\b/u;

/** A qualified number may follow any words. A bare number must start its clause, because `first 3 attempts` is no bound. */
const PHRASES: readonly RegExp[] = [
  `(?:^| )up to (?<max>\\d+) ${UNIT}`,
  `(?:^| )at least (?<min>\\d+) ${UNIT}`,
  `^${VERB}(?<max>\\d+) ${UNIT} (?:at most|max(?:imum)?)`,
  `^${VERB}(?<min>\\d+)(?:\\+| or more) ${UNIT}`,
  `^${VERB}(?<min>\\d+)(?: to | ?[-–] ?| ?\\.\\. ?)(?<max>\\d+) ${UNIT}`,
  `^${VERB}(?:exactly )?(?<count>\\d+) ${UNIT}`,
].map((phrase) => new RegExp(phrase + END, 'u'));

const TIME = '(?:[\\d.]+ ?(?:ms|s|m|h|secs?|mins?)|(?:[\\d.]+ |few )?(?:(?:milli)?second|minute|hour|day)s?)\\b';
/** In `for each host, up to 3 attempts`, the number applies to one host and not to the loop. */
const PER_ITEM = new RegExp(`\\b(?:each|foreach|per|all|every(?! ${TIME}))\\b`, 'u');

/** Whether a label says that its loop runs once for each of some items, as `for each item` does and `every 5 s` does not. */
export function isForEach(label: string): boolean {
  const text = normalizeLabel(label);
  return /^for \S+ (?:in|of) /u.test(text) || (PER_ITEM.test(text) && !RETRY.test(text));
}

const MAY_STOP_EARLY = /\b(?:until|while|if|unless|when|on)\b/u;
const RETRY = /\b(?:retry|retries|retried|retrying)\b/u;

function readBounds(text: string, clauses: readonly string[]): Bounds {
  const found = clauses.flatMap((clause) => readClause(clause, text) ?? []);
  const maxima = PER_ITEM.test(text) ? [] : found.flatMap(({ max }) => max ?? []);
  return validated(Math.max(0, ...found.map(({ min }) => min)), maxima.length === 0 ? null : Math.min(...maxima));
}

function readClause(clause: string, text: string): Bounds | undefined {
  if (NEGATED.test(clause)) return undefined;
  const isRetry = RETRY.test(text);
  // Next to `retry`, a number needs no unit: `retry (max 3)`.
  const phrase = isRetry && /^(?:retry )?up to \d+$/u.test(clause) ? `${clause} times` : clause;
  const groups = PHRASES.map((pattern) => pattern.exec(phrase)?.groups).find((one) => one !== undefined);
  if (groups === undefined) return undefined;
  const { min, count, max = count, unit = '' } = groups;
  // A count of retries gives no minimum, since none may be needed. Its maximum is one higher, since the loop may also
  // contain the first attempt.
  const countsRetries = isRetry && /^(?:time|retr)/u.test(unit);
  const isExact = /^(?:time|iteration)/u.test(unit) && !isRetry && !MAY_STOP_EARLY.test(text) && !/^try /u.test(clause);
  return {
    // In `for each host, at least 2 attempts`, the minimum is 0, because there may be no hosts.
    min: PER_ITEM.test(text) && Number(min ?? count) > 1 ? 0 : Number(min ?? (isExact ? count : undefined) ?? 0),
    max: max === undefined ? null : Number(max) + Number(countsRetries),
  };
}

const validated = (min: number, max: number | null): Bounds =>
  Math.max(min, max ?? 0) > BOUND_MAX || (max !== null && max < Math.max(min, 1)) ? UNBOUNDED : { min, max };

/** `in parallel with the upload` says nothing about the loop's own iterations. */
const PARALLEL =
  /\b(?:in parallel|concurrently|simultaneously)\b(?! (?:with|to)\b)|^(?:parallel|concurrent)$|\b(?!1 )\d+ at a time\b/u;

const saysParallel = (clause: string): boolean => PARALLEL.test(clause) && !NEGATED.test(clause);
