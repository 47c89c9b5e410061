import type { Contract } from '../../core/contract/index.ts';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { ApiGoal, BrokenInvariant, Condition } from '../scenario-runner/index.ts';
import type { Recipe } from './steering.ts';
import type { FuzzRun } from './types.ts';

/** What playing a scenario produced. */
interface Observation extends Omit<FuzzRun, 'verdicts' | 'findings'> {
  readonly diagnostics: readonly Diagnostic[];
  readonly broken: readonly (Omit<BrokenInvariant, 'invariant'> & { readonly invariant: string })[];
  /** The specs that cannot be checked, because the system does not record the attributes that they need. */
  readonly skipped?: ReadonlySet<Contract>;
  /** The attributes that a control plane does not record. */
  readonly unrecorded?: readonly string[];
}

/** A scenario, and the seed that generated it. An example has none. */
export interface Candidate extends Recipe {
  readonly scenario: unknown;
  readonly seed?: number;
  /** It comes from `Target.enumerate`, and its seed only gave it its turn. */
  readonly isEnumerated?: true;
  readonly window?: string | undefined;
}

/** A scenario that is listed, and not drawn. Those of a lower rank are played first. */
export interface Enumerated<Scenario = unknown> {
  readonly scenario: Scenario;
  readonly rank: number;
  /** The name of the window that it holds. */
  readonly window?: string;
}

/** One kind of system, as the search sees it. */
export interface Target {
  readonly invariants: readonly string[];
  readonly conditions?: readonly Condition[];
  readonly isDeterministic: boolean;
  /** The kinds of scenario among which the search may choose. */
  readonly themes?: readonly string[];
  /** Themes that take a fixed share of the runs, each in its turn, whatever the runs reach. */
  readonly sweeps?: readonly string[];
  /** What the sweeps try to reach. */
  readonly apiGoals?: readonly ApiGoal[];
  /** A theme that overrides steering for the run with this index, if the target has one. */
  fixedTheme?(index: number): string | undefined;
  /** With `ancestors`, the result is a variation of the scenario that they generated. */
  generate(seed: number, theme?: string, ancestors?: readonly number[]): unknown;
  /** Lists of scenarios that take a fixed share of the runs, until each has been played. The first list comes first. */
  enumerate?(): AsyncIterable<readonly Enumerated[]>;
  /** The scenarios that start a diagram's flow, and the operations that would but that this run cannot perform. */
  exercise?(
    contract: Contract,
    reached: readonly number[],
  ): { readonly scenarios: readonly unknown[]; readonly lacks: readonly string[] };
  /** Throws `FuzzError` if the scenario cannot be played. */
  play(scenario: unknown): Promise<Observation>;
  /** Tries simpler scenarios. The last one for which `fails` is true is the result. */
  shrink(failing: Candidate, fails: (scenario: unknown) => Promise<boolean>): Promise<void>;
  stop(): Promise<void>;
}
