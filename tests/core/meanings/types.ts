import type { Outcome } from '../../../harness/index.ts';
import type { DifferenceName } from './differences.ts';
import type { FormName } from './form-names.ts';

/** The ways in which a run can depart from its diagram. */
export type Fault = 'missing' | 'doubled' | 'swapped' | 'wrong count' | 'after break' | 'wrong status' | 'two branches';

/** A run in the shorthand of run.ts. */
export interface Run {
  readonly run: string;
  /** The reasons why some forms give this run another verdict. */
  readonly differences?: readonly DifferenceName[];
  /** The forms in which the run conforms, but a note blocks the pass. */
  readonly blockedIn?: readonly FormName[] | 'all';
}

/** A run with one fault. `at` is the first word of the arrow that the first violation must name. */
export interface FaultyRun extends Run {
  readonly fault: Fault;
  readonly at: string;
  /** Forms that report the same fault at another arrow. */
  readonly elsewhere?: { readonly forms: readonly FormName[]; readonly at: string };
}

/** A diagram with its runs. Every diagram and every run begins with `Web->>Shop: order`, which the table leaves out. */
export interface Meaning {
  /** The arrow type or fragment that the diagram shows. */
  readonly construct: string;
  readonly diagram: string;
  /** The diagram that a `ref` names as "Part". Mermaid has no `ref`, so both diagrams are then PlantUML. */
  readonly part?: string;
  /** The first of these runs is also the one that a locked test made before it had a fault. */
  readonly conforms: readonly [Run, ...Run[]];
  readonly violates: readonly FaultyRun[];
  /** The forms that cannot express the diagram. */
  readonly notIn?: { readonly forms: readonly FormName[]; readonly reason: string };
}

/** What a form found. `line` is that of the arrow in the first violation, and `problem` any other unexpected finding. */
export interface Result {
  readonly outcome: Outcome;
  readonly line?: number | undefined;
  readonly problem?: string | undefined;
}

/** Writes a run as a trace, and checks it. */
export type RunChecker = (run: string) => Result | Promise<Result>;

/** One kind of trace. It writes each diagram and its runs in its own terms. */
export interface Form {
  readonly name: FormName;
  readonly checkerOf: (meaning: Meaning) => RunChecker | Promise<RunChecker>;
}
