import { conventionOf } from '../../core/operations/index.ts';
import { isHealthCheck, sampleOf, type CallTree, type Sample } from '../bind/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { Request } from './discover.ts';
import { draw } from './draw.ts';
import { alsoMatchedBy, entryPointsOf, fileNamesOf, requestsOf, type EntryPoint } from './entry-points.ts';
import { flowsOf } from './flows.ts';
import { withGroupNames } from './groups.ts';
import { withInferredParents } from './inferred-parents.ts';
import { recordLog } from './log.ts';
import { CALLS_MAX, DIAGRAMS_MAX, type RecordedDiagram, type Recording, type RecordOptions } from './types.ts';

export type { RecordedDiagram, Recording, RecordOptions };

/** Draws a Mermaid diagram for each flow and entry point of a trace, and checks the trace against it. */
export function recordDiagrams(trace: Trace, options: RecordOptions = {}): Recording {
  const sample = sampleOf(trace, options.sampleEvents);
  if (!sample.hasStructure && !sample.hasSpans) return recordLog(sample, options);
  const nested = withInferredParents(sample.trace);
  const drawnFrom = (events: Trace): Sample =>
    events === sample.trace ? sample : { ...sampleOf(events, Infinity), trace: sample.trace };
  const { trace: renamed, names } = withGroupNames(nested);
  const grouped = names.length === 0 ? undefined : recordFrom(drawnFrom(renamed), names, options);
  // Members that do not fit one diagram are drawn separately.
  return grouped?.diagrams.every((one) => one.sample.outcome === 'conforms') === true
    ? grouped
    : recordFrom(drawnFrom(nested), [], options);
}

function recordFrom(sample: Sample, groups: readonly string[], options: RecordOptions): Recording {
  const { maxDiagrams = DIAGRAMS_MAX, maxCalls = CALLS_MAX } = options;
  const tree = sample.tree();
  const requests = requestsOf(tree);
  const entries = entryPointsOf(tree, requests);
  const notes: string[] = [];
  const isHousekeeping = ({ requests: [first] }: EntryPoint): boolean =>
    options.entry === undefined && tree.events[first?.entry ?? -1]?.span?.isHousekeeping === true;
  if (entries.some(isHousekeeping)) notes.push(housekeepingNote(entries.filter(isHousekeeping)));
  const wanted = entries.filter((entry) => {
    if (isHousekeeping(entry)) return false;
    if (!`${entry.receiver} ${entry.label}`.toLowerCase().includes(options.entry?.toLowerCase() ?? '')) return false;
    const reason = whySkipped(tree, entry, options);
    if (reason !== null) notes.push(`skipped ${entry.receiver} ${entry.label}: ${reason}`);
    return reason === null;
  });
  const common = { trace: sample.trace, groups, hasInternal: options.internal === true };
  const flows = options.entry === undefined ? flowsOf(tree, entries, new Set(wanted)).slice(0, maxDiagrams) : [];
  const drawnFlows = flows.flatMap((flow) => {
    if (callCountOf(tree, flow.requests) > maxCalls) return [];
    const drawn = draw(flow, { ...common, tree: flow.tree, alsoMatched: [], isFlow: true });
    if (drawn.sample.outcome === 'conforms' && drawn.sample.instances === flow.requests.length)
      return [{ flow, entry: flow, drawn }];
    const reason = drawn.sample.problem ?? '`check` divides them into other runs';
    notes.push(
      `the requests of the flow ${flow.label} are drawn separately, because the flow cannot be checked: ${reason}`,
    );
    return [];
  });
  // A flow replaces the diagrams of its entry points. An entry point with nested calls keeps its diagram too, because
  // `listen` cannot check a flow.
  const covered = new Set(drawnFlows.flatMap(({ flow }) => flow.entries).filter((one) => !hasCalls(tree, one)));
  const single = wanted.filter((entry) => !covered.has(entry));
  const room = maxDiagrams - drawnFlows.length;
  if (single.length > room)
    notes.push(`skipped the ${single.length - room} least frequent entry points; raise --max-diagrams or use --entry`);
  const drawnEntries = single.slice(0, room).map((entry) => ({
    entry,
    flow: undefined,
    drawn: draw(entry, { ...common, tree, alsoMatched: alsoMatchedBy(tree, entry, entries), isFlow: false }),
  }));
  const names = fileNamesOf([...entries, ...drawnFlows.map(({ entry }) => entry)]);
  const diagrams = [...drawnFlows, ...drawnEntries].map(({ entry, flow, drawn }): RecordedDiagram => {
    const name = names.get(entry) ?? '';
    if (drawn.notes.length > 0) notes.push(`${name}: ${drawn.notes.join('; ')}`);
    const count = (flow?.entries ?? [entry]).reduce((sum, one) => sum + one.requests.length, 0);
    return {
      name,
      requests: count,
      ...(flow && { runs: flow.requests.length }),
      text: drawn.text,
      sample: drawn.sample,
    };
  });
  return { diagrams, notes };
}

const callCountOf = ({ nodeOf }: CallTree, requests: readonly Request[]): number =>
  new Set(requests.flatMap(({ events }) => events.flatMap((event) => nodeOf.get(event) ?? []))).size;

const hasCalls = ({ events, parents }: CallTree, { requests }: EntryPoint): boolean =>
  requests.some((request) =>
    request.events.some((at) => {
      const { kind, span } = events[at] ?? {};
      return parents[at] !== undefined && kind !== 'reply' && kind !== 'self' && span?.stream !== 'message';
    }),
  );

function whySkipped(tree: CallTree, { label, requests }: EntryPoint, options: RecordOptions): string | null {
  const calls = callCountOf(tree, requests);
  if (calls > (options.maxCalls ?? CALLS_MAX)) return `it has ${calls} distinct calls; raise --max-calls to record it`;
  if (options.entry !== undefined) return null;
  const isQuery = calls === 1 && conventionOf(tree.events[requests[0]?.roots[0] ?? -1]?.span).peer === 'store';
  if (!isQuery && !isHealthCheck(label)) return null;
  return `${isQuery ? 'a query outside any request' : 'a health check'}; select it with --entry to record it`;
}

/** A page may load hundreds of static assets, so they share one note. */
function housekeepingNote(entries: readonly EntryPoint[]): string {
  const examples = entries.slice(0, 3).map(({ label }) => label);
  const rest = entries.length > examples.length ? ` and ${entries.length - examples.length} more` : '';
  return `skipped as housekeeping: ${examples.join(', ')}${rest}; select one with --entry to record it`;
}
