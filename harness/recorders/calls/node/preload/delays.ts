/** Makes calls return late, for `fuzz --calls`. */
import { types } from 'node:util';
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { plan } from './plan.ts';
import { delaySettling } from './promises.ts';
import { classesOf } from './values.ts';

const countsByTest = new Map<number | undefined, number>();

/** Delays a call's result as planned, and returns `CallRecord.delayMs`. A thenable or a subclass may be lazy, and is left alone. */
export function delayResult(
  result: unknown,
  test: number | undefined,
  site?: SiteInfo,
  body?: FunctionInfo,
): number | undefined {
  if (plan.delay === undefined || !types.isPromise(result)) return undefined;
  if (classesOf(result)[0] !== 'Promise' || !Object.isExtensible(result) || Object.hasOwn(result, 'then'))
    return undefined;
  const { sites, delayMs, callsMax } = plan.delay;
  const count = countsByTest.get(test) ?? 0;
  const isPlanned = sites.some(
    (one) =>
      site !== undefined &&
      one.callerFile === site.file &&
      one.callerLine === site.line &&
      [site.name, body?.name].includes(one.name),
  );
  if (!isPlanned || count >= callsMax) return 0;
  countsByTest.set(test, count + 1);
  delaySettling(result, delayMs);
  return delayMs;
}
