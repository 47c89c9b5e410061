/** Finds the calls that an edit takes out from under a reply, by a move or by a `par`. */
import type { Draft } from './draft.ts';
import { callOf, nameArrows } from './edits/edit.ts';
import { Lines, type Spliced } from './text/lines.ts';
import { Outline } from './text/outline.ts';

type Wait = readonly [reply: number, call: number];

/** Each completes the phrase "no longer checked:". An arrow that was removed is reported elsewhere. */
export function lostWaits(before: Draft, after: Draft, origins: Spliced['origins']): string[] {
  const copies = before.diagram.messages.map((old) =>
    after.diagram.messages.flatMap(({ at }, arrow) =>
      at.file === old.at.file && origins[at.line - 1] === old.at.line ? arrow : [],
    ),
  );
  const precedes = orderOf(after);
  const lost = waitsOf(before).filter(([reply, call]) => {
    const kept = (copies[reply] ?? []).flatMap((late) => (copies[call] ?? []).map((early) => precedes(early, late)));
    return kept.length > 0 && !kept.includes(true);
  });
  const name = (arrows: readonly number[]): string => nameArrows({ draft: before }, arrows);
  return [...Map.groupBy(lost, ([reply]) => reply)].map(
    ([reply, waits]) => `that the reply ${name([reply])} waits for ${name(waits.map(([, call]) => call))}`,
  );
}

/** Each reply, with the calls that others than its receiver make between its call and it. */
function waitsOf(draft: Draft): Wait[] {
  const { messages } = draft.diagram;
  const precedes = orderOf(draft);
  return messages.flatMap(({ to }, reply) => {
    const start = callOf({ draft }, reply) ?? reply;
    return messages.flatMap(({ from, line }, call): Wait[] =>
      line !== 'dashed' && from !== to && start < call && precedes(call, reply) ? [[reply, call]] : [],
    );
  });
}

/** Returns a test of whether one arrow is drawn above another, and not in another operand of a fragment. */
function orderOf({ diagram, texts }: Draft): (early: number, late: number) => boolean {
  const outline = new Outline(diagram, new Lines(texts.document));
  return (early, late) => early < late && outline.cover([early, late]).length > 1;
}
