/** The fields with which an object, or the headers of a response, say that a list is not the entire trace. */
import type { Piece } from '../records.ts';
import { isObject, type JsonObject } from '../validate-record.ts';
import { objectOf } from './event-signs.ts';
import { foldField, wordsOf } from './fields.ts';

interface Entry {
  readonly name: string;
  /** The name without case, punctuation and the `x-` of a header. */
  readonly folded: string;
  readonly value: unknown;
}

/** A number of events that an object announces, and the words for it in a message. */
export interface Total {
  readonly count: number;
  readonly sign: string;
}

const LEVELS_MAX = 32;

/** What a header or a vocabulary puts before a name, as in `X-WP-Total` and `hydra:next`. */
const PREFIX = /^(?:(?:x-)?pag(?:ination|ing)-|x-(?:wp-|ms-|amz-)?|\w+:)/i;
const DROPPED = /^(?:(?:num|events)?(?:dropped|lost|evicted)(?:events|count|eventscount)?)$/;
const HAS_MORE =
  /^(?:(?:has|is)?(?:more|truncated)(?:pages|results|items|events|records|data|available)?|hasnext(?:page)?)$/;
/** If one of these is false or 0, there may still be more pages. */
const IS_PARTIAL =
  /^(?:(?:has|is)?(?:partial|incomplete)(?:pages|results|items|events|data|available)?|remaining(?:item|event)s?(?:count)?)$/;
const IS_LAST = /^(?:is)?last(?:page)?$/;
/** The word "next", also as in `nextafter`. The headers of Next.js say nothing about pages. */
const NEXT_WORD = /^(?:odata)?next(?!js)/;
const CONTINUATION = /^(?:continu(?:e|ation)(?:token)?|lastevaluatedkey)$/;
/** What servers write for no further page. */
const NO_VALUE = /^(?:|0|-1|false|no|null|nil|none|undefined)$/i;
const LIMIT =
  /^(?:(?:page|query)?limit|page(?:size|len|length)|\w*perpage|max(?:results|items|events|records|count)|\$?top|take)$/;
/** As a number, these are rather the position of the last event. */
const CURSOR = /^(?:cursor|after|pagetoken)$/;
const THINGS = '(?:item|element|result|record|event|hit|row|message)s?|entries';
const TOTAL = new RegExp(`^(?:total(?:${THINGS})?(?:count)?|totalsize|(?:odata)?count|(?:${THINGS})total|numfound)$`);
/** The fields of a total that is an object, as in Elasticsearch's `total: {value: 8}`. */
const TOTAL_PART = new RegExp(`^(?:value|all|${THINGS})$`);
/** As in `items 0-3/8`. The unit is optional, and a star stands for an empty range or an unknown total. */
const RANGE = /^(?:([a-z][\w-]*)[ =]+)?(?:(\d+)-(\d+)|\*)\/(\d+|\*)$/i;
const PAGE_COUNT = /^(?:totalpages|pages|pagecount|lastpage|numpages)$/;
const PAGE = /^(?:page|currentpage|pagenumber)$/;

/** What the object says about events that are gone. */
export const lossesIn = (envelope: JsonObject): readonly string[] =>
  entriesOf(envelope, LEVELS_MAX)
    .filter(({ folded, value }) => DROPPED.test(folded) && isSet(value))
    .map(describe);

/** The first sign that the object has only some of the events, given how many were read in all. */
export function signsOfMorePages(envelope: JsonObject, count: number, countOnPage = count): readonly string[] {
  const entries = entriesOf(envelope, LEVELS_MAX);
  const page = pageIn(entries);
  // Some servers give a cursor on every page, for the events that are still to come.
  const isLast = countOnPage === 0 || entries.some(deniesMore);
  const signs: readonly ((entry: Entry) => boolean)[] = [
    ({ folded, value }) => [HAS_MORE, IS_PARTIAL].some((names) => names.test(folded)) && isSet(value),
    ({ folded, value }) => IS_LAST.test(folded) && isFalse(value),
    (entry) => totalOf(entry) > count,
    ({ folded, value }) => PAGE_COUNT.test(folded) && Number(value) > page,
    (entry) => !isLast && (leadsOn(entry) || isOpenRange(entry)),
    (entry) => countOnPage === 0 && isError(entry),
  ];
  return entries
    .filter((entry) => signs.some((isSign) => isSign(entry)))
    .slice(0, 1)
    .map(describe);
}

/** The sign that a page is as long as its limit, unless the object says in some way that no page follows. */
export function signsOfFullPage(envelope: JsonObject, countOnPage: number): readonly string[] {
  const entries = entriesOf(envelope, LEVELS_MAX);
  const limit = entries.find(({ folded, value }) => LIMIT.test(folded) && numberOf(value) === countOnPage);
  if (limit === undefined || countOnPage === 0) return [];
  const page = pageIn(entries);
  // If one of these says that more follow, it is a sign of its own. A mere `count` may be that of the page.
  const answers: readonly ((entry: Entry) => boolean)[] = [
    deniesMore,
    namesNext,
    ({ folded, value }) => folded === 'link' && /\brel="?(?:first|prev|last)/i.test(textOf(value)),
    ({ folded, value }) => IS_LAST.test(folded) && /^true$/i.test(textOf(value)),
    ({ folded, value }) => PAGE_COUNT.test(folded) && Number(value) === page,
    (entry) => entry.folded !== 'count' && totalOf(entry) > 0,
  ];
  const isAnswered = entries.some((entry) => answers.some((isAnswer) => isAnswer(entry)));
  return isAnswered ? [] : [`${describe(limit)}, and the page is that long`];
}

/** Whether the object says how long a page may be. */
export const namesLimit = (envelope: JsonObject): boolean =>
  entriesOf(envelope, LEVELS_MAX).some(({ folded }) => LIMIT.test(folded));

const pageIn = (entries: readonly Entry[]): number =>
  Math.max(1, Number(entries.find(({ folded }) => PAGE.test(folded))?.value ?? 1));

/** The numbers of events that the object announces. */
export const totalsIn = (envelope: JsonObject): readonly Total[] =>
  entriesOf(envelope, LEVELS_MAX)
    .map((entry) => ({ count: totalOf(entry), sign: describe(entry) }))
    .filter(({ count }) => count > 0);

/** Whether the object says that no events follow the `count` that were read. A total of 0 may be that of an empty page. */
export const isLastPage = (envelope: JsonObject, count: number): boolean =>
  entriesOf(envelope, LEVELS_MAX).some(deniesMore) || totalsIn(envelope).some((total) => total.count === count);

/** A marker that says that the source lost events. */
export const problemMarker = (title: string, line = 1): Piece & { readonly kind: 'record' } => ({
  kind: 'record',
  record: { text: JSON.stringify({ kind: 'problem', title }), line, column: 1 },
});

const isSet = (value: unknown): boolean => /^(?:true|yes)$/i.test(textOf(value)) || numberOf(value) > 0;

const isFalse = (value: unknown): boolean => textOf(value).toLowerCase() === 'false';

const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';

const numberOf = (value: unknown): number =>
  Number(typeof value === 'string' ? value.replace(/,(?=\d{3})/g, '') : value);

const deniesMore = ({ folded, value }: Entry): boolean => HAS_MORE.test(folded) && isFalse(value);

/** A server may report its failure with status 200 and an empty list. */
const isError = ({ folded, value }: Entry): boolean =>
  folded === 'error' ? Boolean(value) : /^(?:ok|success)$/.test(folded) && value === false;

/** The number of events that an entry announces, or NaN. */
function totalOf(entry: Entry): number {
  const range = rangeOf(entry);
  if (range !== undefined) return range.isOfBytes ? NaN : range.total;
  if (!TOTAL.test(entry.folded)) return NaN;
  const part = entriesOf(entry.value, 1).find(({ folded }) => TOTAL_PART.test(folded));
  return numberOf((part ?? entry).value);
}

/** The parts of a `Content-Range`. Those that it does not give are NaN. */
function rangeOf({ folded, value }: Entry): { isOfBytes: boolean; length: number; total: number } | undefined {
  if (folded !== 'contentrange') return undefined;
  const [, unit, first, last, total] = RANGE.exec(textOf(value)) ?? [];
  return { isOfBytes: unit === 'bytes', length: Number(last) - Number(first) + 1, total: Number(total) };
}

/** A range that leaves open how many events there are, or Elasticsearch's mark of a total that is a lower bound. */
function isOpenRange(entry: Entry): boolean {
  const range = rangeOf(entry);
  if (range === undefined) return entry.folded === 'relation' && entry.value === 'gte';
  return range.isOfBytes ? range.length !== range.total : Number.isNaN(range.total);
}

function leadsOn(entry: Entry): boolean {
  const { folded, value } = entry;
  if (folded === 'rel') return value === 'next';
  if (CURSOR.test(folded)) return typeof value === 'string' && value !== '';
  // An offset that is no number is a cursor.
  if (folded === 'offset') return typeof value === 'string' && /^\p{L}/u.test(value) && hasValue(value);
  return namesNext(entry) && hasValue(value);
}

const namesNext = ({ name, folded }: Entry): boolean =>
  CONTINUATION.test(folded) || [folded, ...wordsOf(name)].some((word) => NEXT_WORD.test(word));

const hasValue = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasValue) : !NO_VALUE.test(textOf(value));

function entriesOf(value: unknown, levels: number): readonly Entry[] {
  if (typeof value !== 'object' || value === null || levels === 0) return [];
  return Object.entries(value as JsonObject).flatMap(([name, inner]) => [
    { name, folded: foldField(name.replace(PREFIX, '')), value: inner },
    // The header `X-Pagination` holds JSON.
    ...entriesOf(/^(?:x-)?pagination$/.test(name) && typeof inner === 'string' ? objectOf(inner) : inner, levels - 1),
  ]);
}

/** A cursor may be a secret, so only numbers, booleans and ranges are quoted. */
function describe(entry: Entry): string {
  const text = isObject(entry.value) ? String(totalOf(entry)) : textOf(entry.value);
  const isShown = typeof entry.value === 'number' || /^(?:true|false|\d{1,15})$/.test(text);
  const isRange = entry.folded === 'contentrange' && RANGE.test(text);
  return `${JSON.stringify(entry.name)} is ${isShown || isRange ? text : 'set'}`;
}
