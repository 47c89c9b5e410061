/** Makes calls return late, for `fuzz --calls`. */
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { plan } from './plan.ts';
import { delaySettling, isPlainPromise } from './promises.ts';

const countsByTest = new Map<number | undefined, number>();

/** Delays a call's result as planned, and returns `CallRecord.delayMs`. */
export function delayResult(
  result: Promise<unknown>,
  test: number | undefined,
  site?: SiteInfo,
  body?: FunctionInfo,
): number | undefined {
  if (plan.delay === undefined || !isPlainPromise(result)) return undefined;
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
