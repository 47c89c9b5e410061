/** One clock for the grid and the thread of its proxies. */

let lastMicros = 0;

/** In milliseconds. Within a thread, each call gives a later time, so times order what the proxies have done. */
export function wireNowMs(): number {
  const earlier = lastMicros;
  while (lastMicros === earlier) lastMicros = Number(process.hrtime.bigint() / 1000n);
  return lastMicros / 1000;
}
