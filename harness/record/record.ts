import { conventionOf } from '../conventions/index.ts';
import { isHealthCheck, sampleOf, type CallTree, type SampleCheck } from '../scaffold/index.ts';
import type { Trace } from '../trace/index.ts';
import { draw } from './draw.ts';
import { alsoMatchedBy, entryPointsOf, fileNamesOf, requestsOf, type EntryPoint } from './entry-points.ts';

/** Options for `recordDiagrams`. */
export interface RecordOptions {
  /** Record only the entry points whose service or label contains this text. */
  readonly entry?: string | undefined;
  /** Also draw internal spans, as self-messages. */
  readonly internal?: boolean | undefined;
  /** How many events to read from the start of the trace. Default: 50,000. */
  readonly sampleEvents?: number | undefined;
  /** How many entry points to record, the most frequent first. Default: 50. */
  readonly maxDiagrams?: number | undefined;
  /** Skip an entry point with more distinct calls than this. Default: 200. */
  readonly maxCalls?: number | undefined;
}

/** The diagram of one entry point. */
export interface RecordedDiagram {
  /** A file name without extension, such as `post-checkout`. */
  readonly name: string;
  /** The Mermaid source. */
  readonly text: string;
  readonly requests: number;
  /** The result of checking the trace against this diagram. */
  readonly sample: SampleCheck;
}

/** The result of `recordDiagrams`. */
export interface Recording {
  readonly diagrams: readonly RecordedDiagram[];
  /** What was left out or needs review, one sentence each. */
  readonly notes: readonly string[];
}

/** Draws a Mermaid diagram for each entry point of a trace, and checks the trace against it. */
export function recordDiagrams(trace: Trace, options: RecordOptions = {}): Recording {
  const { maxDiagrams = 50 } = options;
  const sample = sampleOf(trace, options.sampleEvents);
  const tree = sample.tree();
  const requests = requestsOf(tree);
  const entries = entryPointsOf(tree, requests);
  const notes: string[] = [];
  if (!sample.hasStructure && requests.length > 1)
    notes.push('no event has a "parent" or "traceId", so each call counts as an entry point; record those fields');
  const wanted = [...fileNamesOf(entries)].filter(([entry]) => {
    if (!`${entry.receiver} ${entry.label}`.toLowerCase().includes(options.entry?.toLowerCase() ?? '')) return false;
    const reason = whySkipped(tree, entry, options);
    if (reason !== null) notes.push(`skipped ${entry.receiver} ${entry.label}: ${reason}`);
    return reason === null;
  });
  if (wanted.length > maxDiagrams)
    notes.push(
      `skipped the ${wanted.length - maxDiagrams} least frequent entry points; raise --max-diagrams or use --entry`,
    );
  const common = { tree, trace: sample.trace, hasInternal: options.internal === true };
  const diagrams = wanted.slice(0, maxDiagrams).map(([entry, name]) => {
    const drawn = draw(entry, { ...common, alsoMatched: alsoMatchedBy(tree, entry, entries) });
    if (drawn.notes.length > 0) notes.push(`${name}: ${drawn.notes.join('; ')}`);
    return { name, requests: entry.requests.length, text: drawn.text, sample: drawn.sample };
  });
  return { diagrams, notes };
}

function whySkipped(
  tree: CallTree,
  { label, requests }: EntryPoint,
  { entry, maxCalls = 200 }: RecordOptions,
): string | null {
  const calls = new Set(requests.flatMap(({ events }) => events.flatMap((event) => tree.nodeOf.get(event) ?? []))).size;
  if (calls > maxCalls) return `it has ${calls} distinct calls; raise --max-calls to record it`;
  if (entry !== undefined) return null;
  const isQuery = calls === 1 && conventionOf(tree.events[requests[0]?.roots[0] ?? -1]?.span).peer === 'store';
  if (!isQuery && !isHealthCheck(label)) return null;
  return `${isQuery ? 'a query outside any request' : 'a health check'}; select it with --entry to record it`;
}
