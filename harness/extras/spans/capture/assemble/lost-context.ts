/** States a gap wherever a call may have been made for another request than its async context says. */
import { addGap, type View } from './collector.ts';
import type { Chain } from './pairing.ts';

const REASON =
  'a call lost its async context, as in a queue, a pool or a worker thread, so its request is unknown (wrap the queued function in AsyncResource.bind, or send one request at a time)';

const pathOf = ({ request }: View): string => request.url.replace(/^\w+:\/\/[^/]*|\?.*/g, '');
/** Equal for requests that differ only in their IDs. */
const routeOf = (view: View): string => `${view.request.method} ${pathOf(view).replace(/[^/]*\d[^/]*/g, '*')}`;
const endOf = ({ end }: View): number => end?.timeMs ?? Infinity;

/**
 * A queue runs a job in the context of the one before it, and a worker thread in none. The sign of that is a request that
 * was waiting during the whole call, and that has fewer such calls than the request that the context names.
 */
export function stateLostContexts(chains: readonly Chain[], views: ReadonlyMap<string, View>): void {
  const receivers = new Map(chains.map((chain) => [chain[0], chain.at(-1)]));
  const senders = new Map([...receivers].map(([sender, receiver]) => [receiver, sender]));
  const causeOf = (call: View | undefined): View | undefined => views.get(call?.request.cause ?? '');
  const counts = new Map<string, number>();
  const keyOf = (served: View | undefined, call: View): string => `${served?.request.id ?? ''} ${routeOf(call)}`;
  const countOf = (served: View, call: View): number => counts.get(keyOf(served, call)) ?? 0;
  for (const call of receivers.keys()) {
    const key = keyOf(causeOf(call), call);
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  /** Whether a request came through this server, as those do that a test causes by calling it. */
  const isBehind = (served: View | undefined, server: string | undefined): boolean =>
    served !== undefined && (served.request.server === server || isBehind(causeOf(senders.get(served)), server));
  const mayOwn = (served: View, call: View, cause: View | undefined): boolean => {
    if (served === cause || endOf(served) < (call.response?.timeMs ?? call.request.timeMs)) return false;
    if (cause === undefined) return !isBehind(served, receivers.get(call)?.request.server);
    if (served.request.server !== cause.request.server) return false;
    const surplus = countOf(cause, call) - countOf(served, call);
    return outlasts(call, cause) ? surplus > 0 : surplus > 1 && routeOf(served) === routeOf(cause);
  };
  const open = new Map<number | undefined, View[]>();
  for (const view of chains.flat().sort((one, other) => one.request.timeMs - other.request.timeMs)) {
    const { role, pid, timeMs } = view.request;
    const waiting = (open.get(pid) ?? []).filter((served) => endOf(served) > timeMs);
    open.set(pid, waiting);
    if (role === 'server') waiting.push(view);
    const cause = causeOf(view);
    if (role !== 'client' || (cause !== undefined && !outlasts(view, cause) && countOf(cause, view) < 2)) continue;
    const owners = waiting.filter((served) => mayOwn(served, view, cause));
    for (const owner of owners) addGap(owner, { hides: 'calls', reason: REASON, path: pathOf(view) });
    if (owners.length > 0) addGap(view, { hides: 'cause', reason: REASON });
  }
}

const outlasts = (call: View, served: View): boolean => (call.response?.timeMs ?? call.request.timeMs) > endOf(served);
