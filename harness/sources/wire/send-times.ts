/** We may read a message or a line late, so two sends of one node on different connections have no order. */
import { isToItself, mayWaitFor, type WireArrow, type WireDiagram } from './arrows.ts';
import type { Found, WireRun } from './types.ts';

/** The proxies' clock counts in steps of a microsecond, so half of one lies between any two of its times. */
export const BETWEEN_MS = 0.0005;
/** It keeps the drawn order of the sends that are moved into one such gap. */
const STEP_MS = BETWEEN_MS / 1000;

/** A message counts as sent before the sends that are drawn below it, unless it has waited for something since. */
export function sentMsOf({ arrow, message }: Found, { found }: WireRun, diagram: WireDiagram): number {
  const { from, to, readMs, connection } = message;
  const passes = found.filter((one) => one.arrow === arrow && one.message.from === from && one.message.to === to);
  if (arrow.isSync || (arrow.most > 1 && passes.length > 1)) return readMs;
  const causesMs = found
    .filter((one) => one.message.to === from && mayWaitFor(arrow, one.arrow, diagram))
    .map((one) => one.message.deliveredMs ?? Infinity);
  const causedMs = Math.max(...causesMs.filter((ms) => ms < readMs));
  const later = found
    .filter((one) => one.message.from === from && one.message.connection !== connection && !isToItself(one.arrow))
    .filter((one) => one.message.readMs > causedMs && isBelow(one.arrow, arrow, diagram))
    .map((one) => one.message.readMs - BETWEEN_MS + (arrow.message.index - one.arrow.message.index) * STEP_MS);
  return Math.min(readMs, ...later);
}

/** Equal arrows may stand in several branches, and in another order in each. */
function isBelow(later: WireArrow, earlier: WireArrow, { areBeside }: WireDiagram): boolean {
  const orders = later.target.messages.flatMap((one) =>
    earlier.target.messages.filter((other) => !areBeside(one, other)).map((other) => one.index > other.index),
  );
  return orders.length > 0 && orders.every(Boolean);
}
