/** What happened to the spans sent to a listener. After it has stopped, `accepted` equals `checked` plus `dropped`. */
const NO_SPANS = {
  /** Acknowledged to the client. */
  accepted: 0,
  /** Part of the result. This includes duplicates. */
  checked: 0,
  /** Acknowledged but not checked, because their trace had already been freed. */
  dropped: 0,
  /** Arrived after the quiet period of their trace. They are either checked or dropped. */
  late: 0,
  /** Copies of spans that were already checked, as an exporter's retry sends them. */
  duplicates: 0,
  /** Refused with a retryable error, counting every attempt. */
  refused: 0,
  /** Refused, and not seen again. */
  notRetried: 0,
  invalid: 0,
  /** Malformed, oversized or interrupted requests, with an unknown number of spans. */
  rejectedRequests: 0,
  /** Spans that other spans name as their parent, but that never arrived, for example because of sampling. */
  missingParents: 0,
};

export type SpanCounts = typeof NO_SPANS;

export const emptyCounts = (): SpanCounts => ({ ...NO_SPANS });

export function addCounts(one: SpanCounts, other: SpanCounts): SpanCounts {
  const sum = emptyCounts();
  for (const name of Object.keys(sum) as (keyof SpanCounts)[]) sum[name] = one[name] + other[name];
  return sum;
}

/** One sentence for each kind of loss. Any of them prevents a pass. */
export function lossesOf({ dropped, notRetried, invalid, rejectedRequests }: SpanCounts): readonly string[] {
  return [
    dropped > 0 &&
      `late spans dropped because their trace was already freed: ${dropped} (raise --late-period or --max-spans)`,
    notRetried > 0 &&
      `spans refused while the listener was full, and not sent again: ${notRetried} (raise --max-spans, or add listeners)`,
    invalid > 0 && `invalid spans rejected: ${invalid}`,
    rejectedRequests > 0 && `malformed, oversized or interrupted requests rejected: ${rejectedRequests}`,
  ].filter((loss) => loss !== false);
}

export const countsText = (counts: SpanCounts): string =>
  `spans: ${counts.accepted} accepted, ${counts.checked} checked, ${counts.dropped} dropped; ${counts.late} late, ${counts.refused} refused, ${counts.missingParents} missing parents`;
