/** Warns about an optional arrow that never matched while similar events did occur: a typo there would pass forever. */
import { eventPlace, type SourcedEvent } from '../../trace/index.ts';
import { type ArrowVerdict, type Note } from '../../verdict/index.ts';
import { compare, isSimilar, patternOf } from '../matching/compare.ts';
import { arrowText, arrowSubjects } from './arrow-names.ts';
import type { Findings } from './findings.ts';

/** At most this many distinct labels are compared for each pair of participants. */
const LABELS_MAX = 1_000;

/** One warning for each such arrow. */
export function suspectedTypos({ contract, unmatched, inside }: Findings, arrows: readonly ArrowVerdict[]): Note[] {
  const unseen = contract.messages.filter(
    ({ kind, entry, drawn }) => kind !== 'reply' && entry === undefined && arrows[drawn]?.status === 'unseen',
  );
  if (unseen.length === 0 || !arrows.some(({ status }) => status === 'conforms' || status === 'violates')) return [];
  const examples = distinctRequests(unmatched);
  return unseen.flatMap((message): Note[] => {
    const pattern = patternOf(message);
    if (pattern === undefined || inside.some(({ messages }) => messages.includes(message.index))) return [];
    // An event with the right label that fails a condition, or belongs to another call, is no sign of a typo.
    const similar = examples.find(({ event }) => {
      const parts = compare(contract, message, event).filter((part) => part !== 'kind');
      return (
        parts[0] === 'label' && [event.label, ...(event.span?.labels ?? [])].some((one) => isSimilar(pattern, one))
      );
    });
    if (similar === undefined) return [];
    const { event } = similar;
    const text = `${arrowText(contract, contract.drawn[message.drawn])} never matched, but the similar event ${event.from} -> ${event.to} "${event.label}" (${eventPlace(similar)}) matches no arrow; if they are the same message, correct the label or bind it`;
    return [{ kind: 'likely-typo', text, subjects: arrowSubjects(contract, [message.drawn]) }];
  });
}

function distinctRequests(events: readonly SourcedEvent[]): SourcedEvent[] {
  const pairs = new Map<string, Map<string, SourcedEvent>>();
  for (const sourced of events) {
    const { kind, from, to, label } = sourced.event;
    if (kind === 'reply') continue;
    const labels = pairs.get(`${from}>${to}`) ?? new Map<string, SourcedEvent>();
    pairs.set(`${from}>${to}`, labels);
    const shape = label.replace(/[\da-f-]{16,}|\d+/giu, '0');
    if (labels.size < LABELS_MAX && !labels.has(shape)) labels.set(shape, sourced);
  }
  return [...pairs.values()].flatMap((labels) => [...labels.values()]);
}
