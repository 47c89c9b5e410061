/** The options and results of `recordDiagrams`. */
import type { SampleCheck } from '../bind/index.ts';

/** Options for `recordDiagrams`. */
export interface RecordOptions {
  /** Record only the entry points whose service or label contains this text, and no flows. */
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

/** The diagram of one entry point or flow. */
export interface RecordedDiagram {
  /** A file name without extension, such as `post-checkout`. */
  readonly name: string;
  /** The Mermaid source. */
  readonly text: string;
  readonly requests: number;
  /** For a flow of several requests: how many runs they form. */
  readonly runs?: number;
  /** The result of checking the trace against this diagram. */
  readonly sample: SampleCheck;
}

/** The result of `recordDiagrams`. */
export interface Recording {
  readonly diagrams: readonly RecordedDiagram[];
  /** What was left out or needs review, one sentence each. */
  readonly notes: readonly string[];
}

/** The defaults of `maxDiagrams` and `maxCalls`. */
export const DIAGRAMS_MAX = 50;
export const CALLS_MAX = 200;
