/** Follows Playwright's workers, through the documented fields of `TestInfo`. */
import { logResult, type ResultPlace } from '../run-log.ts';
import { shareTest } from '../shared-test.ts';
import { scoped, type Callable, type TestPlace } from '../tests.ts';
import { SEPARATOR } from './names.ts';

export const PLAYWRIGHT = "Playwright's tests";

export interface TestInfo {
  /** It starts with the file's name. */
  readonly titlePath: readonly string[];
  readonly file: string;
  readonly config: { readonly workers: number };
  readonly status: string;
  readonly expectedStatus: string;
  readonly retry: number;
}

export function scopedPlaywrightTest(body: Callable, info: TestInfo): Callable {
  sharePlaywrightTest(info, placeOf(info));
  return scoped(body, placeOf(info));
}

/** With several workers, a server could not tell which of their tests has sent a request. */
export function sharePlaywrightTest({ config }: TestInfo, place: TestPlace): void {
  if (config.workers === 1) shareTest(JSON.stringify(place));
}

export function logPlaywrightResult(info: TestInfo): void {
  const result = info.status === info.expectedStatus ? 'passed' : 'failed';
  logResult(info.status === 'skipped' ? 'skipped' : result, { ...placeOf(info), attempt: info.retry });
}

function placeOf({ titlePath, file }: TestInfo): ResultPlace {
  return { name: titlePath.slice(1).join(SEPARATOR), path: file };
}
