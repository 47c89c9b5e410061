/** The lines with which a log says that it lacks others. */

const LOSSES: readonly (readonly [sign: RegExp, loss: string])[] = [
  [/"MESSAGE" ?: ?null/, 'journalctl has left out a long message; run it with --all'],
  [/Suppressed \d+ messages from/, 'journald has dropped messages; raise its RateLimitBurst'],
  [
    /messages (?:lost|from pid \d+) due to rate-limiting|begins? to drop messages/,
    'rsyslog has dropped messages; raise its RateLimit.Burst',
  ],
];
/** Most lines have none, and one search shows that. */
const ANY_SIGN = new RegExp(LOSSES.map(([sign]) => sign.source).join('|'));

/** What was lost, and how to prevent that. */
export const lossIn = (line: string): string | undefined =>
  ANY_SIGN.test(line) ? LOSSES.find(([sign]) => sign.test(line))?.[1] : undefined;
