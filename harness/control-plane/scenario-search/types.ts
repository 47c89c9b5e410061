import type { FastCheck } from '../../core/base/sampling/types.ts';
import type { Contract } from '../../core/contract/index.ts';
import type {
  ApiGoal,
  Condition,
  FaultHit,
  Level,
  NotChecked,
  PlayableSystem,
  StartOptions,
  StatedGroups,
  SystemUnderTest,
} from '../scenario-runner/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import type { Outcome, SpecVerdict } from '../../core/verdict/index.ts';

/** An arbitrary of any version of fast-check. */
interface ScenarioArbitrary<Scenario> {
  readonly generate: (...args: never[]) => { readonly value: Scenario };
}

/** Any system, with its own scenarios. They must be JSON data, so that they can be saved and replayed. */
export interface CustomSystem<Scenario = unknown> extends PlayableSystem<Scenario> {
  /** A fast-check arbitrary, or a function that builds one from the fast-check module. */
  readonly scenarios: ScenarioArbitrary<Scenario> | ((fastCheck: FastCheck) => ScenarioArbitrary<Scenario>);
}

/** Options for `fuzz`. */
export interface FuzzOptions<Scenario = unknown> {
  readonly contracts: readonly Contract[];
  readonly system: SystemUnderTest | CustomSystem<Scenario>;
  /** Default: 1. */
  readonly seed?: number | undefined;
  /** The number of generated scenarios. Default: 20, or 2,400 for a simulation, or no limit with `timeMs`. */
  readonly runs?: number | undefined;
  /** No scenario is generated after this time. Shrinking may take as long again. */
  readonly timeMs?: number | undefined;
  /** Scenarios that run before the generated ones, such as earlier failures. */
  readonly examples?: readonly Scenario[] | undefined;
  /** The most runs spent on shrinking. Default: 2,000 for a simulation, otherwise 60. */
  readonly shrinkRunsMax?: number | undefined;
  /** The time limit for a cluster to settle, or for one call of `play`. */
  readonly waitTimeoutMs?: number | undefined;
  /** The percentage of inconclusive instances that still passes. Default: 0. */
  readonly inconclusivePercentMax?: number | undefined;
  /** Control planes only. Default: 100, or 10 for an external system. */
  readonly replicasMax?: number | undefined;
  /** Control planes only. Default: 10. */
  readonly nodesMax?: number | undefined;
  /** Control planes only: nothing above this conformance level is played or checked. Default: `kubernetes`. */
  readonly level?: Level | undefined;
  /** Simulations only: false generates no faults, latencies or delivery choices. */
  readonly faults?: boolean | undefined;
  /** Control planes only: start options that override those of every scenario. */
  readonly start?: Partial<StartOptions> | undefined;
  /** Ends the search and stops the system. The result covers the runs so far. */
  readonly signal?: AbortSignal | undefined;
  /** Called after each run, in the order of the scenarios. */
  readonly onRun?: ((run: FuzzRun<Scenario>, phase: 'search' | 'shrink') => unknown) | undefined;
}

/** A property that does not hold in a run. */
export interface FuzzFinding {
  readonly kind: 'spec' | 'invariant';
  /** The name of the invariant, or the spec's file followed by the diagram's name if that differs. */
  readonly name: string;
  readonly outcome: 'violates' | 'incomplete';
  readonly message: string;
  /** The events that show a broken invariant, in trace order. */
  readonly events?: readonly TraceEvent[];
}

/** One scenario, played and checked. */
export interface FuzzRun<Scenario = unknown> {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** Whether the trace was checked as complete. */
  readonly isComplete: boolean;
  /** One verdict for each contract. */
  readonly verdicts: readonly SpecVerdict[];
  /** The findings, with the likely cause first. */
  readonly findings: readonly FuzzFinding[];
  readonly notChecked?: readonly NotChecked[];
  /** Control planes only: the conditions of interest that arose. */
  readonly reached?: readonly Condition[];
  /** Only for a scenario of requests, which no diagram describes: the names of the API goals that it reached. */
  readonly covered?: readonly string[];
  /** Simulations only: the message that each fault has hit. */
  readonly hits?: readonly FaultHit[];
  /** Simulations only: a sentence for each fault that never occurred. */
  readonly unmetFaults?: readonly string[] | undefined;
  /** @internal The pairs of consecutive events on each component's lifeline. */
  readonly pairs?: readonly string[];
  /** The members or the size of each group that `play` stated, by participant. */
  readonly groups?: StatedGroups;
  /** Named values that describe the scenario, such as `['replicas', 3]`. */
  readonly samples: readonly Sample[];
}

export type Sample = readonly [name: string, value: number | string];

/** `not-repeated`: a smaller scenario failed only sometimes. `error`: see `shrinkError`. */
export type ShrinkStop = 'run-limit' | 'not-repeated' | 'error';

/** The smallest failing run that was found. */
export interface FuzzFailure<Scenario = unknown> extends FuzzRun<Scenario> {
  readonly shrinkRuns: number;
  /** False if shrinking ended early, or if a smaller scenario failed only sometimes. */
  readonly isMinimal: boolean;
  /** Why it is not minimal. */
  readonly shrinkStop?: ShrinkStop;
  /** Whether the scenario failed again when it was repeated. */
  readonly isReproduced: boolean;
  /** The error or interruption that ended shrinking or repeating. */
  readonly shrinkError?: string;
}

/** The coverage of one spec, over all runs. */
export interface SpecExploration {
  readonly name: string;
  readonly instances: number;
  readonly inconclusive: number;
  /** The number of instances with each arrow, each branch of a fragment and each exception of the binding. */
  readonly paths: readonly {
    readonly kind: 'arrow' | 'branch' | 'exception';
    readonly name: string;
    readonly instances: number;
  }[];
}

/** What the search covered. Shrinking is not included. */
export interface Exploration {
  readonly runs: number;
  readonly events: number;
  readonly instances: number;
  readonly inconclusive: number;
  readonly firstInconclusive?: { readonly reason: string; readonly scenario: unknown };
  /** Runs without a finding in which no event matched any diagram. */
  readonly vacuousRuns: number;
  readonly firstVacuous?: { readonly scenario: unknown };
  readonly ranges: Readonly<Record<string, { readonly min: number; readonly max: number }>>;
  readonly counts: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly specs: readonly SpecExploration[];
  /** Control planes only: each condition of interest of the checked invariants, and the number of runs that reached it. */
  readonly conditions?: readonly (Condition & { readonly runs: number })[];
  /** Simulated control planes only: each operation in each state and after each wait, and each value, with its runs. */
  readonly api?: readonly (ApiGoal & { readonly runs: number })[];
  /** Simulated control planes only: the requests that were held, and the scenarios in which one met an outside event. */
  readonly windows?: Share & { readonly scenarios: Share };
}

/** How many of the listed things were played. */
interface Share {
  readonly played: number;
  readonly total: number;
}

/** The sizes that a participant's group had, in the search and in shrinking. */
export interface GroupSizes {
  readonly participant: string;
  readonly sizes: readonly number[];
  readonly smallestFailing?: number;
}

/** The result of `fuzz`. */
export interface FuzzResult<Scenario = unknown> {
  readonly v: 1;
  /** `vacuous`: nothing failed, but some spec had no instance in any run. */
  readonly outcome: Outcome;
  readonly system: string;
  readonly seed: number;
  /** The invariants that were checked in addition to the specs. */
  readonly invariants: readonly string[];
  /** The checks that were skipped in at least one run, because the system did not provide the data that they need. */
  readonly notChecked?: readonly NotChecked[];
  readonly explored: Exploration;
  /** Present if some participant had members. */
  readonly groups?: readonly GroupSizes[];
  readonly failure?: FuzzFailure<Scenario>;
  /** An error from stopping the system after a failure or an interruption. */
  readonly stopError?: string;
}
