/** The result of a fault search. `fuzz --json -- COMMAND` prints a `FaultReport`. */
import type { DrawnArrow } from '../../../core/contract/index.ts';
import type { FaultKind, InjectionResult, RequestPlan } from '../inject/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Outcome } from '../../../core/verdict/index.ts';

/** What one run of the command recorded. */
export interface FaultRun {
  readonly trace: Trace;
  readonly injection: InjectionResult;
  /** When the command was stopped because it took too long, in milliseconds since the epoch. */
  readonly timedOutAtMs?: number | undefined;
}

/**
 * - `continued`: the caller went on as if the failed call had succeeded.
 * - `repeated-write`: a retry made a drawn write take effect twice.
 * - `crashed`: the injected error ended a service's process.
 * - `hung`: the request never replied.
 * - `violation`: the request broke the diagram in a way that `check` reports.
 */
export type ProblemKind = 'continued' | 'repeated-write' | 'crashed' | 'hung' | 'violation';

/** From best to worst. `inconclusive`: the fault was injected, but the spans do not show what followed. */
export type CellStatus = 'not-reached' | 'inconclusive' | 'held' | 'warning' | 'violated';

/** The worst result of one kind of fault on one arrow. */
export interface FaultCell {
  readonly fault: FaultKind;
  readonly status: CellStatus;
  readonly reason: string;
  /** The number of requests in which this fault got a result. */
  readonly requests: number;
  /** Not reached, because this call cannot have this fault. */
  readonly isImpossible?: boolean | undefined;
  /** Not reached, but these command-line options would reach it. */
  readonly options?: readonly string[] | undefined;
}

/** How many of the tables' faults were tried. Impossible faults do not count. */
export interface FaultCoverage {
  readonly tried: number;
  readonly possible: number;
  /** The number of further faults that `options` would reach. */
  readonly reachable: number;
  readonly options: readonly string[];
}

/** A call in a diagram. `from` and `to` are the labels of its participants. */
export type CallArrow = Pick<DrawnArrow, 'index' | 'file' | 'line' | 'from' | 'to' | 'text'>;

export interface FaultRow {
  readonly arrow: CallArrow;
  readonly cells: readonly FaultCell[];
}

/** The calls of one diagram against the kinds of fault. */
export interface FaultTable {
  readonly name: string;
  readonly file: string;
  readonly participants: readonly string[];
  /** The number of instances that conform or are inconclusive in the run without faults. */
  readonly instances: number;
  readonly rows: readonly FaultRow[];
}

/** One message of a faulted request. */
export interface FaultStep {
  readonly from: string;
  readonly to: string;
  readonly kind: 'call' | 'reply' | 'async';
  readonly label: string;
  /** Since the first step. */
  readonly timeMs: number;
  /** The fault that was injected into this message. */
  readonly fault?: string;
  /** What is wrong with this message. */
  readonly problem?: string;
}

/** A violation, and the fewest faults that were found to cause it. */
export interface FaultFinding {
  readonly spec: string;
  readonly kind: ProblemKind;
  readonly message: string;
  readonly hint: string;
  /** Empty if the violation also occurs without faults. */
  readonly faults: readonly { readonly kind: FaultKind; readonly text: string; readonly arrow: CallArrow | null }[];
  /** Other single faults that showed the same cause, in diagram order. */
  readonly otherFaults: readonly { readonly kind: FaultKind; readonly arrow: CallArrow }[];
  /** `faults`, as they are injected and saved. */
  readonly plans: readonly RequestPlan[];
  /** It occurred again in a run with only these faults. */
  readonly isConfirmed: boolean;
  /** Shrinking ran out of runs, so fewer faults may be enough. */
  readonly isCutShort?: boolean;
  readonly participants: readonly string[];
  readonly steps: readonly FaultStep[];
}

export interface FaultResult {
  /** `vacuous`: no fault was injected. `incomplete`: the search was interrupted. */
  readonly outcome: Outcome;
  /** The runs of the command after the one without faults, by purpose. */
  readonly runs: Readonly<Record<'saved' | 'single' | 'combined' | 'shrinking', number>>;
  readonly injected: number;
  readonly tables: readonly FaultTable[];
  readonly findings: readonly FaultFinding[];
  readonly warnings: readonly string[];
}

/** A result, with what the command line adds to it. */
export interface FaultReport extends FaultResult {
  readonly v: 1;
  readonly exitCode: number;
  readonly seed: number;
  readonly command: string;
  readonly coverage: FaultCoverage;
  readonly findings: readonly (FaultFinding & Replay)[];
}

/** The saved file of a finding, and the command that replays it. */
export interface Replay {
  readonly file: string;
  readonly replay: string;
  /** The variables that stand for secrets in `replay`, and must be set first. */
  readonly unset?: readonly string[];
}
