/** Finds the participant for a recorded server whose name is not in the diagram, such as `localhost:41233`. */
import type { SourcedEvent, TraceEvent } from '../../../../core/trace/index.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import { isFromBrowser } from './http-clients.ts';

/**
 * Guesses a lifeline for each such server: of the lifelines that no event names, the one that receives most of the
 * arrows that match the server's requests. A name that a capture made up counts only if the labels agree with it.
 */
export function guessServers(index: ArrowIndex, events: readonly SourcedEvent[]): ReadonlyMap<string, number> {
  const doubted = contradictedNames(index, events);
  const guessed = guessByLabels(index, events, new Set(doubted.keys()));
  // If a service sends a call to the wrong server, that server must not pass for the right one. So the name stands
  // unless a server that has no lifeline of its own fits it.
  const isVacated = (name: string): boolean =>
    [...guessed].some(([other, lifeline]) => !doubted.has(other) && index.lifelinesNamed(name).includes(lifeline));
  const overruled = [...doubted].filter(([name, isEntry]) => guessed.has(name) && (isEntry || isVacated(name)));
  return overruled.length === doubted.size ? guessed : guessByLabels(index, events, new Set(new Map(overruled).keys()));
}

/** The made-up names of lifelines whose arrows match none of that server's requests, and whether only tests call it. */
function contradictedNames(index: ArrowIndex, events: readonly SourcedEvent[]): ReadonlyMap<string, boolean> {
  const [doubted, confirmed] = [new Map<string, boolean>(), new Set<string>()];
  for (const { event } of events) {
    const { to, span, parent } = event;
    const isGuessed = span?.guessedNames?.includes(to) === true;
    const lifelines = isGuessed || span?.stream === 'message' ? index.lifelinesNamed(to) : [];
    if (lifelines.length === 0) continue;
    const isMapped = lifelines.some((one) => index.contract.lifelines[one]?.isMapped === true);
    if (isMapped || index.matching(event, null, to).length > 0) confirmed.add(to);
    if (isGuessed) doubted.set(to, doubted.get(to) !== false && parent === undefined && !isFromBrowser(event));
  }
  return new Map([...doubted].filter(([name]) => !confirmed.has(name)));
}

function guessByLabels(
  index: ArrowIndex,
  events: readonly SourcedEvent[],
  overruled: ReadonlySet<string>,
): ReadonlyMap<string, number> {
  const lifelinesOf = (name: string): readonly number[] => (overruled.has(name) ? [] : index.lifelinesNamed(name));
  const named = new Set<number>();
  const unnamed: TraceEvent[] = [];
  for (const { event } of events) {
    if (event.kind === 'reply' || event.span === undefined) continue;
    for (const name of [event.from, event.to]) for (const lifeline of lifelinesOf(name)) named.add(lifeline);
    const isToServer = event.to === event.span.serverNames?.[0] || event.span.stream !== 'message';
    if (event.span.isExchange === true && event.kind === 'call' && isToServer && lifelinesOf(event.to).length === 0)
      unnamed.push(event);
  }
  const arrows = new Map<string, Map<number, Set<number>>>();
  for (const event of unnamed)
    for (const { index: message, from, to, match } of index.matching(event, null, null)) {
      const lifeline = index.contract.lifelines[to ?? -1];
      const isFree = to !== null && !named.has(to) && lifeline?.isActor !== true && lifeline?.isMapped !== true;
      const isSpecific = (match.template ?? match.words ?? match.label) !== undefined;
      if (!isFree || !isSpecific || from === to || isPage(index, message)) continue;
      const byLifeline = arrows.getOrInsertComputed(event.to, () => new Map<number, Set<number>>());
      byLifeline.getOrInsertComputed(to, () => new Set()).add(message);
    }
  return new Map(
    [...arrows].flatMap(([server, byLifeline]) => {
      const [best, second] = [...byLifeline].sort(([, one], [, other]) => other.size - one.size);
      return best === undefined || best[1].size === second?.[1].size ? [] : [[server, best[0]] as const];
    }),
  );
}

/** The traced names of the two ends of a request. */
export interface Request {
  readonly caller: string;
  readonly server: string;
}

/** Whether the event is an HTTP exchange that a service may have started. */
export function isServiceRequest(event: TraceEvent): boolean {
  const { kind, span } = event;
  const isRequest = kind === 'call' && span?.isExchange === true && span.stream !== 'message';
  return isRequest && span.isHousekeeping !== true && !isFromBrowser(event);
}

/**
 * The servers without a lifeline, and their possible callers. An unknown caller may be any lifeline that is not a named
 * caller.
 */
export function unmappedServers(index: ArrowIndex, requests: readonly Request[]): Map<string, Set<number>> {
  const known = new Set(requests.flatMap(({ caller }) => index.lifelinesNamed(caller)));
  const others = [...index.contract.lifelines.keys()].filter((lifeline) => !known.has(lifeline));
  const servers = new Map<string, Set<number>>();
  for (const { caller, server } of requests) {
    if (index.lifelinesNamed(server).length > 0) continue;
    const [named, callers] = [
      index.lifelinesNamed(caller),
      servers.getOrInsertComputed(server, () => new Set<number>()),
    ];
    for (const lifeline of named.length > 0 ? named : others) callers.add(lifeline);
  }
  return servers;
}

/** A `GET` that leads back to the participant that starts the flow stands for a page that it receives. */
function isPage({ messages, contract }: ArrowIndex, message: number): boolean {
  const { to, match } = contract.messages[message] ?? {};
  return to === messages[0]?.from && match?.template?.method === 'GET';
}
