import { Counter, Gauge, Registry } from 'prom-client';
import type { Contract } from '../../../../core/contract/index.ts';
import type { Announcement } from '../../live/index.ts';
import type { SpanCounts, SpecResult } from '../../../../checking/shards/index.ts';

type Counts = SpanCounts & { readonly unauthorized: number };

const COUNTERS: readonly (readonly [name: string, count: keyof Counts, help: string])[] = [
  ['asdrawn_spans_accepted_total', 'accepted', 'Acknowledged spans.'],
  ['asdrawn_spans_checked_total', 'checked', 'Spans that were checked, including duplicates.'],
  ['asdrawn_spans_duplicate_total', 'duplicates', 'Copies of spans that were already checked.'],
  ['asdrawn_spans_dropped_total', 'dropped', 'Acknowledged spans that arrived too late to be checked.'],
  ['asdrawn_spans_late_total', 'late', 'Spans that arrived after the quiet period of their trace.'],
  ['asdrawn_spans_missing_total', 'missingParents', 'Parent spans that never arrived.'],
  ['asdrawn_spans_refused_total', 'refused', 'Spans refused with a retryable error.'],
  ['asdrawn_spans_invalid_total', 'invalid', 'Spans with invalid IDs or times.'],
  ['asdrawn_requests_rejected_total', 'rejectedRequests', 'Malformed, oversized or interrupted requests.'],
  ['asdrawn_requests_unauthorized_total', 'unauthorized', 'Requests without a valid token.'],
];

const GAUGES: readonly (readonly [name: string, read: (counts: Counts) => number, help: string])[] = [
  [
    'asdrawn_spans_buffered',
    ({ accepted, checked, dropped }) => accepted - checked - dropped,
    'Spans in memory that are not checked yet.',
  ],
  ['asdrawn_spans_not_retried', ({ notRetried }) => notRetried, 'Refused spans that have not been sent again.'],
  ['process_resident_memory_bytes', () => process.memoryUsage.rss(), 'Resident memory size in bytes.'],
];

const countViolations = (result: SpecResult | undefined): number =>
  result?.partition.instances.filter(({ outcome }) => outcome === 'violates').length ?? 0;

/** A listener's Prometheus metrics. */
export class Metrics {
  readonly contentType = Registry.PROMETHEUS_CONTENT_TYPE;
  readonly #contracts: readonly Contract[];
  readonly #instances = new Counter({
    name: 'asdrawn_instances_total',
    help: 'Instances, by the outcome that was first reported, plus violations that late spans revealed.',
    labelNames: ['file', 'diagram', 'outcome'],
    registers: [],
  });

  constructor(contracts: readonly Contract[]) {
    this.#contracts = contracts;
    // A series must exist at zero, or increase() misses the first violation.
    for (const { spec } of contracts)
      for (const outcome of ['conforms', 'violates', 'inconclusive'])
        this.#instances.labels(spec.file, spec.name, outcome).inc(0);
  }

  /**
   * Counts a result. A counter cannot go down, so a corrected result only adds the violations that it newly reveals.
   */
  count({ kind, results, previous }: Announcement): void {
    for (const [index, { spec }] of this.#contracts.entries()) {
      const counter = (outcome: string): Counter.Internal => this.#instances.labels(spec.file, spec.name, outcome);
      if (kind === 'reported')
        for (const { outcome } of results[index]?.partition.instances ?? []) counter(outcome).inc();
      if (kind === 'corrected')
        counter('violates').inc(Math.max(0, countViolations(results[index]) - countViolations(previous[index])));
    }
  }

  render(counts: Counts): Promise<string> {
    const registry = new Registry();
    const registers = [registry];
    registry.registerMetric(this.#instances);
    for (const [name, count, help] of COUNTERS) new Counter({ name, help, registers }).inc(counts[count]);
    for (const [name, read, help] of GAUGES) new Gauge({ name, help, registers }).set(read(counts));
    return registry.metrics();
  }
}
