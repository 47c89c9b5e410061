import type { Contract } from '../../contract/index.ts';
import { withTags } from '../automaton/in-flight-tags.ts';
import { positionsOf, withTagsInAnyOrder } from '../automaton/letters.ts';
import { unique, type End, type Letter, type Machine } from '../automaton/step.ts';
import { withUnsent, withUnsentInAnyOrder } from '../automaton/unobserved-sends.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import type { Slice } from '../slicing/slices.ts';

/** Converts events to letters, sorted by position. An event with two positions gives two letters. */
export function lettersOf(events: readonly MatchedEvent[], order: TraceOrder | null, contract: Contract): Letter[] {
  const letters: Letter[] = [];
  for (const labelled of events) {
    const { position, received } = positionsOf(labelled, order?.proven ?? null);
    if (received === undefined) {
      letters.push({ labelled, end: singleEnd(labelled), position, tag: 0 });
      continue;
    }
    const anchor = endOnLifeline(labelled, contract);
    if (anchor === 'both')
      letters.push(
        { labelled, end: 'send', position, tag: 0 },
        { labelled, end: 'receive', position: received, tag: 0 },
      );
    else letters.push({ labelled, end: 'both', position: anchor === 'send' ? position : received, tag: 0 });
  }
  return letters.sort((a, b) => a.position - b.position);
}

/** The letters of a slice, with tags on indistinguishable messages and counts of unobserved sends. */
export function taggedLetters(machine: Machine, { events }: Slice, order: TraceOrder | null): readonly Letter[] {
  const letters = lettersOf(events, order, machine.contract);
  if (order === null) return withUnsent(withTags(letters, machine.lookAlikes), machine);
  return withUnsentInAnyOrder(withTagsInAnyOrder(letters, machine.lookAlikes, order.proven), machine, order.proven);
}

/**
 * The end of a found or lost message that is on a lifeline. Nothing waits for the other end, so both are consumed
 * together. Otherwise fifty found messages in flight would force fifty choices before any of them matters.
 */
function endOnLifeline(labelled: MatchedEvent, { order, messages }: Contract): 'send' | 'receive' | 'both' {
  if (order === 'strict') return 'both';
  const ends = unique(
    [...labelled.messages, ...labelled.wrongStatus].map((candidate) => {
      const message = messages[candidate];
      if (message?.from === null) return 'receive';
      return message?.to === null ? 'send' : 'both';
    }),
  );
  return ends.length === 1 ? (ends[0] ?? 'both') : 'both';
}

function singleEnd({ sourced: { event } }: MatchedEvent): End {
  // A lost message has no receipt to wait for.
  if (event.point === 'send' || event.kind === 'lost') return 'only-send';
  return event.point === 'receive' ? 'only-receive' : 'both';
}
