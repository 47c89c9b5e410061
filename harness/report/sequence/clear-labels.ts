/** Finds the space for a label between the activation bars of its row. */
import type { Diagram } from '../../core/diagram/index.ts';

/** A horizontal extent, in pixels. */
export interface Span {
  readonly left: number;
  readonly right: number;
}

/** The length that two spans share. Negative if they are apart. */
export const overlap = (one: Span, other: Span): number =>
  Math.min(one.right, other.right) - Math.max(one.left, other.left);

/** For each message, the participants with bars beside its label, and how many bars each has. */
export function openBars({ messages, activations }: Diagram): readonly ReadonlyMap<string, number>[] {
  const changes = Map.groupBy(activations, ({ before }) => before);
  const depths = new Map<string, number>();
  return messages.map((_, index) => {
    for (const { participant, on } of changes.get(index) ?? []) {
      const depth = (depths.get(participant) ?? 0) + (on ? 1 : -1);
      if (depth > 0) depths.set(participant, depth);
      else depths.delete(participant);
    }
    return new Map(depths);
  });
}

/** The widest space within `bounds` that is free of bars and lies above a part of the arrow. */
export function widestGap(bars: readonly Span[], arrow: Span, bounds: Span): Span | undefined {
  const sorted = bars.toSorted((one, other) => one.left - other.left);
  const starts = [bounds.left, ...sorted.map(({ right }) => right)];
  return starts
    .map((left, index) => ({ left, right: sorted[index]?.left ?? bounds.right }))
    .filter((gap) => overlap(gap, arrow) > 0)
    .sort((one, other) => other.right - other.left - (one.right - one.left))[0];
}
