/** The signs that an export lacks a part of the audit log, so that it can neither pass nor violate. */
import { signsOfMorePages } from '../../../core/trace/index.ts';
import { numberAt, textAt, valueAt } from './json.ts';

/** What is missing, and how to get it. It never quotes an entry. */
export interface Loss {
  readonly kind: 'lost';
  readonly reason: string;
  readonly hint: string;
}

/** Objects, lists and JSON in strings each count as a level around an entry. */
export const LEVELS_MAX = 32;

const NARROW_HINT = 'if no diagram is about that request, export only the namespace or the time of your test';
const PAGES_HINT = 'export all records at once, as aws logs filter-log-events does without --limit and --max-items';

/** An entry that is not valid JSON. */
export const DAMAGED: Loss = {
  kind: 'lost',
  reason: 'an audit entry is damaged or truncated',
  hint: `log services truncate large entries; ${NARROW_HINT}`,
};

/** A record that was not searched to its end. */
export const TOO_DEEP: Loss = {
  kind: 'lost',
  reason: `a record has more than ${LEVELS_MAX} levels of nesting, which may hide an audit entry`,
  hint: 'export only the audit log',
};

/** `envelope` has the fields beside a list of `count` records. */
export function missingPages(envelope: Readonly<Record<string, unknown>>, count: number): readonly Loss[] {
  // In CloudWatch, even an empty page may have a successor.
  const signs = [...signsOfMorePages(envelope, count, 1), ...signsOfPartialQuery(envelope, count)];
  return signs.map((sign) => ({
    kind: 'lost',
    reason: `the export may lack audit entries: ${sign}`,
    hint: PAGES_HINT,
  }));
}

/** The default limit of a query in Logs Insights, and its highest. */
const INSIGHTS_LIMITS = [1000, 10_000];

/** Whether a record is a row that the console of Logs Insights has exported. Only its queries give the field that name. */
export const isInsightsRow = (record: unknown): boolean => valueAt(record, '@message') !== undefined;

/** Such an export does not say that the limit of its query has cut it off. */
export function missingRows(count: number): readonly Loss[] {
  const reason = `the export may lack audit entries: it has ${count} rows, which is a usual limit of Logs Insights`;
  const hint = 'query a shorter time, or use aws logs filter-log-events or get-query-results';
  return INSIGHTS_LIMITS.includes(count) ? [{ kind: 'lost', reason, hint }] : [];
}

/** Logs Insights returns the rows that it has so far, up to the limit of the query. */
function signsOfPartialQuery(envelope: unknown, count: number): readonly string[] {
  const matched = numberAt(envelope, 'statistics', 'recordsMatched');
  if (matched === undefined) return [];
  if (textAt(envelope, 'status') !== 'Complete') return ['the query is not complete'];
  return matched > count ? [`it has ${count} of ${matched} records`] : [];
}
