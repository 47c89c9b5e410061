/** Decides which lifeline receives the messages of a stream that an unknown client opened. */
import { EXTERNAL_CALLER } from '../../events/index.ts';
import type { SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';
import { tracedName, type ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import { resolveParticipants, type Presence, type Resolved } from './participants.ts';

/** Like `resolveParticipants`. The client is the receiver of the matching arrow, or else the server's first caller. */
export function resolveEnds(index: ArrowIndex, presence: Presence, event: TraceEvent, span: SpanFacts): Resolved {
  if (span.stream !== 'message' || event.to !== EXTERNAL_CALLER || index.lifelinesNamed(event.to).length > 0)
    return resolveParticipants(index, presence, event, span);
  const from = tracedName(index, presence.guessedServers.get(event.from)) ?? event.from;
  const servers = index.lifelinesNamed(from);
  const client = [
    ...index.matching(event, from, null).map(({ to }) => to),
    ...index.messages.filter(({ to }) => servers.includes(to ?? -1)).map((message) => message.from),
  ].find((lifeline) => lifeline !== null && !presence.instrumented.has(lifeline));
  return { from, to: tracedName(index, client ?? undefined) ?? event.to };
}
