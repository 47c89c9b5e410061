/** Finds the SQL statement that a call runs. Preparing a statement does not run it. */
import { types } from 'node:util';
import type { SiteInfo } from '../rewritten.ts';
import { BIND_METHOD, isSql, PREPARE_FUNCTION, RUN_METHOD } from '../sql.ts';
import { isObject, methodOf, ownValue } from './values.ts';

/** A statement, and the call that prepared it. That call shows whose database it is. */
export interface Prepared {
  readonly statement: string | undefined;
  readonly site: SiteInfo;
}

const prepared = new WeakMap<object, Prepared>();
const unused = new WeakSet<Prepared>();
const runSites = new WeakMap<SiteInfo, Map<SiteInfo, SiteInfo>>();

/** The SQL in a string, the parts of a tagged template, or a query object. */
export function statementOf(argument: unknown): string | undefined {
  if (typeof argument === 'string') return isSql(argument) ? argument : undefined;
  if (typeof argument !== 'object' || argument === null || types.isProxy(argument)) return undefined;
  if (Array.isArray(argument)) return 'raw' in argument ? statementOf(argument.join('?')) : undefined;
  return statementOf(['text', 'sql'].map((key) => ownValue(argument, key)).find((text) => typeof text === 'string'));
}

/** Remembers the object that `prepare` returned. A mock may return the same one each time, whose statement is then unknown. */
export function notePrepared(result: unknown, own: Prepared): void {
  if (!isObject(result)) return;
  const earlier = prepared.get(result);
  const isAmbiguous = earlier !== undefined && unused.has(earlier) && earlier.statement !== own.statement;
  const known = isAmbiguous ? { ...own, statement: undefined } : { ...own };
  prepared.set(result, known);
  unused.add(known);
}

/** The project's own `prepare` has run nothing either if it returns a statement that can be run. */
export function noteOwnPreparation(details: { site: SiteInfo; statement: string | undefined }, result: unknown): void {
  const { site, statement } = details;
  if (statement === undefined || !PREPARE_FUNCTION.test(site.name) || methodOf(result, 'run') === undefined) return;
  details.statement = undefined;
  notePrepared(result, { statement, site });
}

/** The prepared statement that a site runs or binds. */
export function preparedOf({ name }: SiteInfo, receiver: unknown): Prepared | undefined {
  const known = isObject(receiver) ? prepared.get(receiver) : undefined;
  return known !== undefined && (RUN_METHOD.test(name) || BIND_METHOD.test(name)) ? known : undefined;
}

/** The site of a call that runs a statement, with the receiver and origin of its database. */
export function runSiteOf(site: SiteInfo, own: Prepared): SiteInfo {
  unused.delete(own);
  const known = runSites.get(site) ?? new Map<SiteInfo, SiteInfo>();
  const { receiver, module, library } = own.site;
  const joined = known.get(own.site) ?? { ...site, receiver, ...(module && { module }), ...(library && { library }) };
  runSites.set(site, known.set(own.site, joined));
  return joined;
}
