import type { Message, ParticipantKind } from '../../core/diagram/index.ts';
import type { Outcome } from '../../core/verdict/index.ts';
import type { RunLine } from '../failures/example-rows.ts';
import type { Mark } from '../sequence/sequence-svg.ts';
import type { RunResult, SourceExcerpt } from '../types.ts';

/** The data embedded in the page, from which its script draws the selected instance. */
export interface PageData {
  readonly specs: readonly PageSpec[];
  readonly tables: Tables;
  readonly traceUrl: string | null;
}

export interface PageSpec {
  /** The ID of the spec's element. */
  readonly id: string;
  /** Unique in the page and stable between runs, for deep links. */
  readonly address: string;
  readonly name: string;
  readonly title: string;
  /** What the page calls an instance, such as `run`. */
  readonly noun: string;
  readonly file: string;
  readonly outcome: Outcome;
  readonly participants: readonly { readonly id: string; readonly label: string; readonly kind: ParticipantKind }[];
  readonly arrows: readonly PageArrow[];
  readonly causes: readonly string[];
  readonly instances: readonly PageInstance[];
  /** The number of further instances, which a search cannot find. */
  readonly unlisted: number;
  /** Without any instance: the events between its participants. */
  readonly unmatched: PackedDetail | undefined;
  /** One for each square of the grid. */
  readonly scenarios: readonly PageScenario[];
}

interface PageArrow {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** Why it is not checked as drawn, and what was sent instead. */
  readonly difference: string;
  /** Over all instances. */
  readonly facts: readonly Fact[];
}

/** What a square of the grid opens. */
export interface PageScenario {
  readonly name: string;
  readonly result: RunResult;
  /** Such as `smallest failure`, or how many of its plays failed. */
  readonly labels: PackedText;
  /** Further names by which a search finds it, one on each line. */
  readonly terms: PackedText;
  readonly replay: PackedText;
  readonly notes: PackedText;
  /** For each arrow, the index in `Tables.labels` of its latency in this scenario, which may be empty. */
  readonly latencies: readonly number[];
  /** Includes the runs that `instances` has no space for. */
  readonly runCount: number;
  readonly instances: PageInstance[];
  /** Without any instance: the events between the diagram's participants. */
  readonly unmatched: PackedDetail | undefined;
}

/** The words of a text, as indexes into `Tables.labels`. The commands of a grid differ in only a few words. */
export type PackedText = readonly number[];

export const unpackText = (words: PackedText, { labels }: Tables): string =>
  words.map((word) => entry(labels, word)).join(' ');

export type Fact = readonly [name: string, value: string];

export interface PageInstance {
  readonly name: string;
  readonly outcome: Outcome;
  /** An index into `PageSpec.causes`; -1 if the instance conforms, or belongs to a square of the grid. */
  readonly cause: number;
  /** Absent if the report had reached its size limit. */
  detail?: PackedDetail;
}

/** What happened in one instance. */
export interface Detail {
  readonly traceId: string;
  readonly steps: readonly Step[];
  /** The marks to put on the author's diagram, by arrow index or `loopKey`. */
  readonly marks: readonly (readonly [arrow: number, mark: Mark])[];
  /** Violations, expected arrows, the smallest fix and notes. */
  readonly explanation: readonly Fact[];
  readonly source: ViolationSource | undefined;
}

/** The lines that a failing instance points to. */
export interface ViolationSource {
  /** At most one. */
  readonly diagram: readonly SourceExcerpt[];
  readonly code: readonly SourceExcerpt[];
  /** Without `code`: the place that could not be read, as `file:line`. */
  readonly unread: readonly string[];
  /** With a rule between runs: the events of both, which are shown instead of the other lines. */
  readonly runs?: readonly RunLine[];
}

/** The part of a step that repeats across instances. */
export interface StepShape {
  /** A participant ID of the diagram, or the name in the trace if it has none. */
  readonly from: string | null;
  readonly to: string | null;
  /** The ends that are members, each after the ID of its participant. */
  readonly members?: readonly (readonly [participant: string, member: string])[] | undefined;
  readonly kind: string;
  readonly arrow: number | null;
  readonly mark: Mark | null;
  /** Where its receipt is, if that does not directly follow its send. `after` is an index into the steps. */
  readonly received?: Message['received'] | undefined;
  /** If it took a slow link: the delay, in words. */
  readonly delay?: string | undefined;
  /** The trace file. Null for a message that should have occurred here but did not. */
  readonly source: string | null;
}

/** One row of the "what actually happened" diagram. */
export interface Step extends StepShape {
  readonly label: string;
  readonly line: number;
  readonly column?: number | undefined;
  /** Measured from the earliest event of the instance, apart from its preconditions. */
  readonly startMs: number | null;
  /** Until the reply of a call; otherwise until the receipt. */
  readonly durationMs: number | null;
  readonly attributes: readonly Fact[];
}

/** Values that repeat are stored once, and packed details refer to them by index. */
export interface Tables {
  readonly shapes: readonly StepShape[];
  readonly labels: readonly string[];
  readonly facts: readonly Fact[];
  readonly marks: readonly Detail['marks'][];
  readonly sources: readonly ViolationSource[];
}

export type PackedStep = readonly [
  shape: number,
  label: number,
  place: number | readonly [line: number, column: number],
  startMs: number | null,
  durationMs: number | null,
  ...attributes: number[],
];
export type PackedDetail = readonly [
  traceId: string,
  steps: readonly PackedStep[],
  marks: number,
  explanation: readonly number[],
  source?: number,
];

export function unpackDetail([traceId, steps, marks, explanation, source]: PackedDetail, tables: Tables): Detail {
  const factsAt = (indexes: readonly number[]): Fact[] => indexes.map((index) => entry(tables.facts, index));
  return {
    traceId,
    steps: steps.map(([shape, label, place, startMs, durationMs, ...attributes]) => ({
      ...entry(tables.shapes, shape),
      label: entry(tables.labels, label),
      ...(typeof place === 'number' ? { line: place } : { line: place[0], column: place[1] }),
      startMs,
      durationMs,
      attributes: factsAt(attributes),
    })),
    marks: entry(tables.marks, marks),
    explanation: factsAt(explanation),
    source: tables.sources[source ?? -1],
  };
}

function entry<T>(table: readonly T[], index: number): T {
  const value = table[index];
  if (value === undefined) throw new Error(`no table entry ${index}: details and tables are written together`);
  return value;
}
