/** An event that every run has passed over does not vanish. It is a fault, unless its cause may lie before the trace. */
import { sentence } from '../../base/secrets/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict } from '../../verdict/index.ts';
import { conformsSoFar } from '../correlation/trial.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { undecidedRun } from '../monitor/instance.ts';
import { nameMessage, violationOf } from '../monitor/members/texts.ts';
import { hasGuessedKey } from '../slicing/guessed-key.ts';
import type { Findings } from '../summary/findings.ts';
import { lastMessagesOf } from '../monitor/last-messages.ts';
import type { Outside } from './outside.ts';
import { excerptAround } from '../violations/excerpt.ts';

/** A run for the first such event, if drawn values or a guessed key have found the runs. */
export function surplusRuns(found: Findings, outside: Outside): InstanceVerdict[] {
  const { contract, instances, unmatched } = found;
  const [event] = leftoversOf(found, outside)
    .slice(0, 1)
    .filter((one) => !mayAnswerAny([...unmatched, ...outside.oneWayMessages()], one.sourced));
  const message = event && candidatesOfEvent(event)[0];
  if (event === undefined || message === undefined || !instances.every(conformsSoFar)) return [];
  if (!found.trace.begun && mayBeOfEarlierRun(found, event, outside.earlierMessages()))
    return [
      undecidedRun({ key: new Map(), events: [event] }, { kind: 'begun-before', text: 'begun before the trace' }),
    ];
  const text = sentence`${nameMessage(contract, message)} happened when no run could have it`;
  const violation = violationOf(contract, 'unexpected', { message, event }, { text });
  const excerpt = excerptAround([event], violation.event, () => violation.arrow);
  return [withViolations({ ...EMPTY_RUN, isUnnamed: true, excerpt }, [violation])];
}

/** Under a guessed key, the end of a run that the start of the trace has cut keeps its note. */
function leftoversOf({ contract, inside, ignored = [], trace }: Findings, outside: Outside): readonly MatchedEvent[] {
  if (contract.values?.needsOwnEvents === true) return ignored;
  if (!hasGuessedKey(contract)) return [];
  const own = ignored.filter(({ sourced }) => sourced.event.span === undefined);
  const isAtStart = !trace.begun && outside.earlierMessages().length === 0;
  return own.filter((event, at) => !isAtStart || inside[at] !== event);
}

/** Whether an event is a reply that may answer one of these undrawn messages. It then keeps its note. */
const mayAnswerAny = (undrawn: readonly SourcedEvent[], { event: reply }: SourcedEvent): boolean =>
  reply.kind === 'reply' &&
  undrawn.some(({ event }) => event.from === reply.to && event.to === reply.from && event.seq < reply.seq);

/** Values show whether runs from before the trace overlap those in it. Without them, any may until one run has ended. */
function mayBeOfEarlierRun(
  { contract, inside, ignored = [] }: Findings,
  event: MatchedEvent,
  earlier: readonly number[],
): boolean {
  const leftovers = new Set(ignored);
  const before = inside.filter(({ index }) => index < event.index);
  const messagesOf = (events: readonly MatchedEvent[]): Set<number> =>
    new Set([...earlier, ...events.flatMap(candidatesOfEvent)]);
  if (contract.values?.needsOwnEvents === true) return comesFirst(event, messagesOf(before));
  const consumed = messagesOf(before.filter((one) => !leftovers.has(one)));
  return !lastMessagesOf(contract).some((message) => consumed.has(message));
}

/** Whether the trace begins with an event, or it is the first reply of its arrow. */
const comesFirst = ({ messages, sourced }: MatchedEvent, earlier: ReadonlySet<number>): boolean =>
  sourced.event.kind === 'reply' ? !messages.some((message) => earlier.has(message)) : earlier.size === 0;
