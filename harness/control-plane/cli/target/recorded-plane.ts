/** Lets `check` run the invariants when it checks the trace of a control plane against the shipped diagrams. */
import { hasErrors } from '../../../core/base/diagnostics/index.ts';
import { indexOptionsFor, type StreamOptions } from '../../../checking/driver/index.ts';
import { PARTITION_EVENTS_MAX } from '../../../core/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { checkRecording, EVERY_ATTRIBUTE, hasScenarioEvents, namespaceOf } from '../../scenario-runner/index.ts';
import { PROBE_NAMESPACE } from '../../../sources/kubernetes/audit/index.ts';
import { indexSource, withKinds, type IndexedTrace } from '../../../large-traces/indexing/index.ts';
import type { EventSource, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import type { PlaneTrace, RecordedPlane } from '../../../cli/trace-sources/plane-traces.ts';
import { heldInvariants, withInvariants } from '../scenario-view.ts';
import { withAttributeCauses } from './unrecorded-attributes.ts';

const BATCH_EVENTS = 1000;

/** Checks the invariants. Undefined for a file that `conformance` or `fuzz` did not produce: it may be an excerpt. */
export async function recordedPlane(
  { source: whole, sample, isFromEndpoint }: PlaneTrace,
  contracts: readonly Contract[],
  options: StreamOptions,
): Promise<RecordedPlane | undefined> {
  if (!isFromEndpoint && !hasScenarioEvents(sample)) return undefined;
  const indexed = await indexSource(whole, indexOptionsFor(EVERY_ATTRIBUTE, options));
  const { index, summary } = indexed;
  // The check of the diagrams reads the trace again, and reports its errors.
  if (hasErrors(summary.diagnostics)) return undefined;
  const lost = summary.diagnostics.filter((one) => hasLostEvents([one])).map(({ message }) => message);
  const results = checkRecording(withKinds(index), {
    losses: [...(summary.losses ?? []), ...lost],
    isLeftOut: isProbe,
    partitionEventsMax: options.partitionEventsMax ?? PARTITION_EVENTS_MAX,
    onProgress: (done) => options.onProgress?.({ phase: 'checking', spec: 'invariants', done, total: index.size }),
  });
  const source = results.namespaces.some(isProbe) ? withoutProbes(whole, indexed) : whole;
  return { source, ...conclusionsOf(results, contracts, sample) };
}

/** These functions must not refer to the index, so that it is freed before the diagrams are checked. */
function conclusionsOf(
  results: ReturnType<typeof checkRecording>,
  contracts: readonly Contract[],
  sample: Trace,
): Omit<RecordedPlane, 'source'> {
  const quoted = { events: results.quoted, begun: true, ended: true };
  const scenario = { note: 'not in the trace', warnings: [], settings: [], steps: [], ...heldInvariants(results) };
  return {
    explain: (verdicts) => withAttributeCauses(verdicts, contracts, results.unrecorded, sample),
    addInvariants: (run) => ({ run: withInvariants(run, results, quoted), scenario }),
  };
}

/** The requests of `api-rules` break the diagrams and the invariants on purpose. */
const isProbe = (namespace: string): boolean => namespace.startsWith(PROBE_NAMESPACE);

/** A large native trace comes from the index, because its source would read all of it into memory. */
function withoutProbes(source: EventSource, { index, summary }: IndexedTrace): EventSource {
  function* indexedBatches(): Generator<readonly SourcedEvent[]> {
    for (let from = 0; from < index.size; from += BATCH_EVENTS)
      yield Array.from({ length: Math.min(BATCH_EVENTS, index.size - from) }, (_, at) => index.eventAt(from + at));
  }
  const { bytes, ...rest } = source;
  return {
    ...rest,
    async *read() {
      for await (const batch of bytes === undefined ? source.read() : indexedBatches())
        yield batch.filter((one) => !isProbe(namespaceOf(one) ?? ''));
    },
    summary: () => summary,
  };
}
