/** One clock for the grid and the thread of its proxies. */

let lastMicros = 0;

/** In milliseconds. Within a thread, each call gives a later time, so times order what the proxies have done. */
export function wireNowMs(): number {
  const earlier = lastMicros;
  while (lastMicros === earlier) lastMicros = Number(process.hrtime.bigint() / 1000n);
  return lastMicros / 1000;
}

/** `Date.now` has whole milliseconds, so it is exact only at the moment when it changes. */
function measureOrigin(): number {
  const earlier = Date.now();
  let now = earlier;
  while (now === earlier) now = Date.now();
  return now - wireNowMs();
}

/** A measurement is too low if the thread was interrupted in it. */
const MEASUREMENTS = 5;
let originMs: number | undefined;

/** The time since the epoch at which this clock began. */
export const wireOriginMs = (): number =>
  (originMs ??= Math.max(...Array.from({ length: MEASUREMENTS }, measureOrigin)));

/** A time since the epoch, on this clock. */
export const wireMsOf = (epochMs: number): number => Math.round(1000 * (epochMs - wireOriginMs())) / 1000;
