/** Finds the changes that the operator never got to answer, such as the deletions with which tests clean up. */
import type { Flow } from '../../../core/contract/index.ts';
import type { Candidate } from './families.ts';
import { did, lineageOf, type ApiObject, type ObjectRequest } from './objects.ts';
import type { Period } from './periods.ts';

/** A controller that has sent no request for so long is done. */
export const REST_MS = 5_000;

/** What the operator's requests say about the times at which it ran. */
export interface Activity {
  /** It runs only when a test calls `Reconcile`. */
  readonly isCalledByTests: boolean;
  /** Whether it has sent no request since this change. If tests call it, only those about this object count. */
  readonly isSilentAfter: (period: Period, root: ApiObject) => boolean;
  /** Whether its last request is about this change, and the log ends before it could be expected to send another. */
  readonly wasStoppedIn: (period: Period, root: ApiObject) => boolean;
}

/** `drawn` are the requests that match an arrow. */
export function activityOf(
  requests: readonly ObjectRequest[],
  drawn: readonly Candidate[],
  isCalledByTests: boolean,
  { operator, steps }: Flow,
): Activity {
  const isOwn = ({ caller }: ObjectRequest): boolean => operator?.callers.includes(caller) === true;
  const own = requests.filter(isOwn);
  // Any other request of a caller that is also the test may be the test's.
  const drawnWrites = drawn.filter((one) => isOwn(one) && steps[one.message]?.isInput !== true && !did(one, 'get'));
  const latest = new Map<ApiObject | undefined, number>();
  for (const { object, index } of operator?.isShared === true ? drawnWrites : own)
    for (const key of [undefined, ...lineageOf(object)]) latest.set(key, index);
  const last = own.findLast(({ index }) => index === latest.get(undefined));
  const isAtEnd = last !== undefined && (requests.at(-1)?.time ?? Infinity) - last.time <= REST_MS;
  return {
    isCalledByTests,
    wasStoppedIn: ({ start, overlap }, root) =>
      isAtEnd && last.index > start && last.index < overlap && lineageOf(last.object).includes(root),
    isSilentAfter: ({ start }, root) =>
      operator?.isDrawn === true && (latest.get(isCalledByTests ? root : undefined) ?? -1) <= start,
  };
}
