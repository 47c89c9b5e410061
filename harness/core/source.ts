/**
 * What the checker needs from a kind of trace. A source answers two questions: which events belong to a run, and which
 * arrows may be absent from it. It has no way to return a verdict.
 */
import type { Contract } from './contract/index.ts';
import type { CodeSite, SourcedEvent } from './trace/index.ts';
import type { InstanceVerdict } from './verdict/index.ts';
import type { MatchedEvent } from './checker/matching/matcher.ts';
import type { SourceRun } from './checker/monitor/source-run.ts';
import type { Plan, PlannedTrace } from './checker/planning/plan.ts';
import type { Warnings } from './checker/summary/counted.ts';
import type { Findings } from './checker/summary/findings.ts';

/** One kind of trace, such as spans or the events of Kubernetes objects. */
export interface Source<Own extends Plan = Plan> {
  /** Decides once for the entire trace what a run is, and which arrows the trace cannot show. */
  plan(contract: Contract, trace: PlannedTrace): Own;
  /** `statesMax` limits any search for the order of events with equal timestamps. */
  findRuns(plan: Own, events: readonly SourcedEvent[], statesMax?: number): FoundRuns;
}

/** The events of a trace or partition, and how they form runs. */
export interface FoundRuns {
  readonly plan: Plan;
  /** With the diagram's names for their participants. None is left out for being out of order. */
  readonly events: readonly SourcedEvent[];
  readonly warnings: Warnings;
  /** Without it, the events that share a key or a trace ID are an instance, whose runs follow each other. */
  readonly runsOf?: (input: RunInput) => readonly SourceRun[];
  /** The indexes of the requests that create an object of this run although it exists. */
  readonly secondCreationsOf?: (key: InstanceVerdict['key']) => readonly number[];
  /** Without it, the recording has no gaps. */
  readonly doubtsOf?: (findings: Findings) => RecordingDoubts;
}

/** What a source finds its runs in. */
export interface RunInput {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  /** Those of the events that match an arrow or a rule. */
  readonly matched: readonly MatchedEvent[];
  /** No more events will come. */
  readonly isComplete: boolean;
}

type LazyEvents = () => readonly MatchedEvent[];

/** The gaps of a recording. Each `of…` gives a reason that makes an instance inconclusive, and so never makes it pass. */
export interface RecordingDoubts {
  /** An event lacks a part that decides which arrow it matches. */
  readonly ofMatching: (instance: InstanceVerdict, events: LazyEvents) => string | undefined;
  /** `loss` is the reason to give if events were lost, and no gap explains the violation better. */
  readonly ofViolation: (
    instance: InstanceVerdict,
    events: readonly MatchedEvent[],
    loss: string | undefined,
  ) => string | undefined;
  readonly ofPass: (events: LazyEvents) => string | undefined;
  /** The lines of code behind an instance that does not conform. */
  readonly codeSitesOf: (instance: InstanceVerdict, events: LazyEvents) => readonly CodeSite[];
  /** Adds the source's own warnings. */
  readonly warn: () => void;
}
