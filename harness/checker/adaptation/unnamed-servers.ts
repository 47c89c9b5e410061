/** Finds the participant for a server that a recording knows only by an address, such as `localhost:41233`. */
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import type { ArrowIndex } from './arrow-index.ts';

/** For each such server, the one participant without a traced name to which most of its matching arrows lead. */
export function guessServers(index: ArrowIndex, events: readonly SourcedEvent[]): ReadonlyMap<string, number> {
  const named = new Set<number>();
  const unnamed: TraceEvent[] = [];
  for (const { event } of events) {
    if (event.kind === 'reply' || event.span === undefined) continue;
    for (const name of [event.from, event.to]) for (const lifeline of index.lifelinesNamed(name)) named.add(lifeline);
    const isToServer = event.to === event.span.serverNames?.[0] || event.span.stream !== 'message';
    if (
      event.span.isExchange === true &&
      event.kind === 'call' &&
      isToServer &&
      index.lifelinesNamed(event.to).length === 0
    )
      unnamed.push(event);
  }
  const arrows = new Map<string, Map<number, Set<number>>>();
  for (const event of unnamed)
    for (const { index: message, from, to, match } of index.matching(event, null, null)) {
      const lifeline = index.contract.lifelines[to ?? -1];
      const isFree = to !== null && !named.has(to) && lifeline?.isActor !== true && lifeline?.isMapped !== true;
      const isSpecific = (match.template ?? match.words ?? match.label) !== undefined;
      if (!isFree || !isSpecific || from === to || isPage(index, message)) continue;
      const byLifeline = getOrCompute(arrows, event.to, () => new Map<number, Set<number>>());
      getOrCompute(byLifeline, to, () => new Set()).add(message);
    }
  return new Map(
    [...arrows].flatMap(([server, byLifeline]) => {
      const [best, second] = [...byLifeline].sort(([, one], [, other]) => other.size - one.size);
      return best === undefined || best[1].size === second?.[1].size ? [] : [[server, best[0]] as const];
    }),
  );
}

/** A `GET` that leads back to the participant that starts the flow stands for a page that it receives. */
function isPage({ messages, contract }: ArrowIndex, message: number): boolean {
  const { to, match } = contract.messages[message] ?? {};
  return to === messages[0]?.from && match?.template?.method === 'GET';
}
