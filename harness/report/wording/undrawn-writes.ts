/** The wording that all reports use for the writes that no arrow matches. */
import type { SpecVerdict, UndrawnWrite } from '../../core/verdict/index.ts';

/** What to do about undrawn writes. */
export const UNDRAWN_WRITES_HINT = 'draw them, or forbid them with `closed: writes` in the binding';

/** The write as an arrow. */
export const writeText = ({ from, to, label }: UndrawnWrite): string => `${from} → ${to}: ${label}`;

/** The trace or the line in which the write first occurred. */
export const firstPlaceText = ({ first: { source, line, traceId } }: UndrawnWrite): string =>
  traceId === undefined ? `${source}:${line}` : `trace ${traceId}`;

/** The first rows of a spec's undrawn writes, and the number of the others. */
export function undrawnWritesOf(
  { undrawnWrites = [], undrawnWritesOmitted = 0 }: SpecVerdict,
  max = Infinity,
): { readonly writes: readonly UndrawnWrite[]; readonly more: number } {
  const writes = undrawnWrites.slice(0, max);
  return { writes, more: undrawnWrites.length - writes.length + undrawnWritesOmitted };
}
