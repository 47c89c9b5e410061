/** Says which requests a write to the store may belong to. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { Exchange } from './exchanges.ts';

const REQUEST = /^\S+>apiserver (POST|PUT|PATCH|DELETE) /;
const WRITE = /^apiserver>etcd (PUT|DELETE) /;

/**
 * By the index of a write: the indexes of its possible requests. That is its `parent`. Without one, it is any request
 * about its object that has no write yet, and among those an unanswered one.
 */
export function requestsOfWrites(
  events: readonly TraceEvent[],
  exchanges: readonly Exchange[],
): ReadonlyMap<number, readonly number[]> {
  const indexById = new Map(events.map(({ id }, index) => [id, index]));
  indexById.delete(undefined);
  const repliedAt = new Map(events.map(({ replyTo }, index) => [indexById.get(replyTo), index]));
  const unstored = new Map<string, Set<number>>();
  const requests = new Map<number, readonly number[]>();
  for (const exchange of exchanges.filter(({ isFailed }) => !isFailed)) {
    const { index, text } = exchange;
    const own = unstored.getOrInsertComputed(objectOf(exchange), () => new Set<number>());
    if (REQUEST.test(text)) own.add(index);
    if (!WRITE.test(text)) continue;
    const parent = indexById.get(events[index]?.parent);
    const open = [...own].filter((request) => (repliedAt.get(request) ?? Infinity) > index);
    const possible = [[parent ?? []].flat(), open, [...own]].find(({ length }) => length > 0);
    if (possible === undefined) continue;
    requests.set(index, possible);
    if (possible.length === 1) own.delete(Number(possible[0]));
  }
  return requests;
}

const objectOf = ({ values: { namespace, deployment, replicaset, pod } }: Exchange): string =>
  [namespace, pod ?? replicaset ?? deployment].join('/');
