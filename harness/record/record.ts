import { compileContract } from '../contract/index.ts';
import { conventionOf } from '../conventions/index.ts';
import { printMermaid } from '../diagram/index.ts';
import { readDocument } from '../dialects/index.ts';
import {
  hasSpanArrows,
  isHealthCheck,
  plural,
  sampleOf,
  verify,
  type CallTree,
  type SampleCheck,
} from '../scaffold/index.ts';
import type { Trace } from '../trace/index.ts';
import { discover, type Request } from './discover.ts';
import { entryPointsOf, fileNamesOf, requestsOf, type EntryPoint } from './entry-points.ts';
import { toDiagram } from './to-diagram.ts';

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
  /** What was left out and why, one sentence each. */
  readonly notes: readonly string[];
}

/** Draws a Mermaid diagram for each entry point of a trace, and checks the trace against it. */
export function recordDiagrams(trace: Trace, options: RecordOptions = {}): Recording {
  const { maxDiagrams = 50 } = options;
  const sample = sampleOf(trace, options.sampleEvents);
  const tree = sample.tree();
  const requests = requestsOf(tree);
  const complete = requests.filter((request) => !hasGap(tree, request));
  const notes: string[] = [];
  if (!sample.hasStructure && requests.length > 1)
    notes.push('no event has a "parent" or "traceId", so each call counts as an entry point; record those fields');
  if (complete.length < requests.length)
    notes.push(`skipped ${plural(requests.length - complete.length, 'request')} with missing parent spans`);
  const wanted = [...fileNamesOf(entryPointsOf(tree, complete))].filter(([entry]) => {
    if (!`${entry.receiver} ${entry.label}`.toLowerCase().includes(options.entry?.toLowerCase() ?? '')) return false;
    const reason = whySkipped(tree, entry, options);
    if (reason !== null) notes.push(`skipped ${entry.receiver} ${entry.label}: ${reason}`);
    return reason === null;
  });
  if (wanted.length > maxDiagrams)
    notes.push(
      `skipped the ${wanted.length - maxDiagrams} least frequent entry points; raise --max-diagrams or use --entry`,
    );
  const diagrams = wanted.slice(0, maxDiagrams).map(([entry, name]) => ({
    name,
    requests: entry.requests.length,
    ...draw(tree, entry, sample.trace, options.internal === true),
  }));
  return { diagrams, notes };
}

/** A single root with a missing parent is normal: the caller sent a trace header, but no spans. */
const hasGap = ({ events }: CallTree, { roots }: Request): boolean =>
  roots.length > 1 && roots.some((root) => events[root]?.span?.gap === 'missing-parent');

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

/** Tries the stricter and more readable layouts first. */
function draw(tree: CallTree, { label, receiver, requests }: EntryPoint, trace: Trace, hasInternal: boolean): Drawn {
  const namesIds = requests.every(
    ({ roots }) => roots.length === 1 && tree.events[roots[0] ?? -1]?.traceId !== undefined,
  );
  let best: Drawn | undefined;
  const tried = new Set<string>();
  for (const layout of LAYOUTS) {
    const blocks = discover(tree, requests, { hasInternal, namesIds, ...layout });
    // If the title is the first arrow's label, `check` does not compare placeholders, and may take a repeat for a second span.
    const plain = toDiagram(blocks, label);
    const strict = toDiagram(blocks, `${label} (${receiver})`);
    const hasSharedNames = compileContract(strict, []).value.placeholders !== undefined;
    for (const text of (hasSharedNames || hasSpanArrows(plain, trace) ? [strict, plain] : [plain]).map((diagram) =>
      printMermaid(diagram),
    )) {
      if (tried.has(text)) continue;
      tried.add(text);
      const sample = checkSample(text, trace);
      if (sample.outcome === 'conforms') return { text, sample };
      if (sample.conforming > (best?.sample.conforming ?? -1)) best = { text, sample };
    }
  }
  if (best === undefined) throw new Error('The first layout is always tried.');
  return best;
}

type Drawn = Pick<RecordedDiagram, 'text' | 'sample'>;

const LAYOUTS = [false, true].flatMap((omitsParallelEffects) =>
  [false, true].map((detachesConsumers) => ({ omitsParallelEffects, detachesConsumers })),
);

function checkSample(text: string, trace: Trace): SampleCheck {
  const read = readDocument(text, 'recorded.mmd');
  const [compiled] = read.value.map((diagram) => compileContract(diagram, []));
  const error = [...read.diagnostics, ...(compiled?.diagnostics ?? [])].find(({ severity }) => severity === 'error');
  if (compiled !== undefined && error === undefined) return verify(compiled.value, trace).sample;
  return {
    outcome: 'inconclusive',
    instances: 0,
    conforming: 0,
    problem: `line ${error?.line ?? 1}: ${error?.message ?? 'no diagram'}`,
  };
}
