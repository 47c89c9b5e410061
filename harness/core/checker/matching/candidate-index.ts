/** Narrows the messages of a long diagram to those that an event may be, by its label and its values. */
import type { ContractMessage, Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { attributeOf } from './content.ts';
import { INDEXED_MIN, labelIndex } from './label-index.ts';
import { readStatus } from './status.ts';
import { MESSAGES_MARK, messageAskedBy } from './value-marks.ts';

interface Entry {
  readonly message: ContractMessage;
}

/** Returns a function that leaves out entries which an event cannot match. The others keep their order. */
export function candidateIndex<One extends Entry>(all: readonly One[]): (event: TraceEvent) => readonly One[] {
  if (all.length < INDEXED_MIN) return () => all;
  const places = new Map(all.map((one, at) => [one, at]));
  const byMark = Map.groupBy(all, markOf);
  const unmarked = byMark.get(undefined) ?? [];
  const forRequest = labelIndex(unmarked, ({ message }) => message.match);
  const forReply = labelIndex(unmarked, ifTextDecides);
  const byLabel = (event: TraceEvent): readonly One[] => {
    if (event.kind !== 'reply') return forRequest(event);
    return readStatus(event) === undefined ? forReply(event) : unmarked;
  };
  if (unmarked.length === all.length) return byLabel;
  return (event) => {
    const marks = new Set(String(attributeOf(event, MESSAGES_MARK)).split(','));
    const marked = [...marks].flatMap((mark) => byMark.get(mark) ?? []);
    return [...byLabel(event), ...marked].sort((one, other) => Number(places.get(one)) - Number(places.get(other)));
  };
}

/** The values of an event have already said which arrows with arguments it may be. */
const markOf = ({ message: { match } }: Entry): string | undefined =>
  match.replyWords === undefined ? messageAskedBy(match.when) : undefined;

/** A reply arrow in prose takes any text, until the trace has used the drawn one. */
function ifTextDecides({ message: { kind, match } }: Entry): Matcher | undefined {
  const isProse = kind === 'reply' && match.usedAs === undefined;
  return isProse || (match.status ?? match.orReply?.status) !== undefined ? undefined : match;
}
