import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import type { Finding, SpecVerdict } from '../../core/verdict/index.ts';
import type { Played, PlayOptions, Scenario, StatedGroups, SystemUnderTest } from '../scenario-runner/index.ts';
import type { Operation, Size } from '../../sources/kubernetes/situations/index.ts';
import type { Schedule } from './schedules.ts';

/** The longest time for ending the delays and deleting the objects. */
export const CLEAN_UP_MS = 10_000;

/** A control plane that is already running: the base URL of its API, and its trace endpoint. */
export interface GridServer {
  readonly target: string;
  readonly endpoint: string;
}

/** A running cluster, reached through the client of `conformance`. Its timing cannot be varied. */
export interface GridCluster {
  readonly cluster: SystemUnderTest;
}

/** Plays scenarios on a simulation. It may start later ones before the earlier ones are awaited. */
export interface Simulator {
  playAll(scenarios: readonly Scenario[], options: PlayOptions): Iterable<Promise<Played>>;
}

/** One square of the grid: an operation, at a replica count, under a schedule. */
export interface Square {
  readonly operation: Operation;
  readonly size: Size;
  readonly schedule: Schedule;
}

/** A scenario that was played to its end, or until it got stuck. */
export interface Recording<Of = Scenario> {
  readonly scenario: Of;
  readonly played: Extract<Played, { kind: 'played' }>;
  /** What only the grid knows to be wrong, such as a missing pod. It overrules a diagram's pass. */
  readonly objection?: Objection | undefined;
  /** How long after the scenario's end its late events arrived, if it has any. */
  readonly lateMs?: number | undefined;
  /** For a system of nodes: the members of its participants, and each node's log. */
  readonly groups?: StatedGroups;
  readonly logs?: readonly LogText[];
  /** Which node ended during the scenario, if one did. */
  readonly crash?: string | undefined;
}

/** What one node wrote in one scenario. */
export interface LogText {
  readonly source: string;
  readonly text: string;
}

/** A scenario of a system of nodes. `steps` are in words. */
export interface NodeScenario {
  readonly name: string;
  /** The number of nodes of the participants that have a count. */
  readonly counts: readonly number[];
  readonly clients: number;
  readonly steps: readonly string[];
}

export type AnyScenario = Scenario | NodeScenario;

/** It has a `count` if the number of pods is wrong. */
export type Objection = Finding & { readonly count?: PodCount };

/** The replica counts that the user's `requests` asked for, and what the system did. */
export interface PodCount {
  readonly asked: readonly number[];
  readonly requests: readonly SourcedEvent[];
  readonly creates: PodChanges;
  readonly deletes: PodChanges;
}

/** The pods that were created, or deleted, each with the first event that shows it. The requests needed `needed` of them. */
export interface PodChanges {
  readonly pods: readonly (readonly [name: string, first: SourcedEvent])[];
  readonly needed: number;
}

/** Why the system cannot perform a scenario. */
export interface NotPlayed {
  readonly lack: string;
}

/** Adds its late events to a recording. Undefined if it has none. */
export type Extend = (recording: Recording) => Recording | undefined;

/** Where scenarios are played: a simulation, a server or a cluster. */
export interface Stage {
  /** A simulation can perform every operation, and gives the same trace each time. */
  readonly isSimulated: boolean;
  /** Plays the scenarios, which have the same schedule, and yields their results in the same order. */
  play(scenarios: readonly Scenario[], schedule: Schedule): AsyncIterable<Recording | NotPlayed>;
  /** The routes to delay for a diagram with these recordings. None if timing cannot be varied. */
  routesOf(contract: Contract, recordings: readonly Recording[]): Promise<readonly string[]>;
  /** Only on a server, which goes on working after a scenario has ended. */
  readLateEvents?(): Promise<Extend>;
  /** Why timing cannot be varied, as far as that is known. */
  fixedTiming(): string | undefined;
  /** Ends the delays, and deletes the objects that were created. */
  close(): Promise<StageReport>;
}

/** What a stage has learned about its system. */
export interface StageReport {
  readonly notes: readonly string[];
  /** Why timing was not varied, if it was not. */
  readonly fixedTiming?: string | undefined;
  /** The path at which a server was asked for delays. */
  readonly delaysPath?: string;
}

/** A diagram's verdict on one scenario. */
export interface Cell<Of = Scenario> {
  /** Selects the scenario for a replay. */
  readonly id: string;
  readonly scenario: Of;
  readonly schedule: Schedule;
  readonly verdict: SpecVerdict;
  /** Why the scenario did not end, and the invariants that it broke. */
  readonly problems: readonly string[];
  /** That of its recording. A replay must wait longer than this. */
  readonly lateMs?: number | undefined;
  /** The traces of a whole grid would not fit in memory, so a simulation plays the scenario again. */
  readonly recording: () => Promise<Recording<Of>>;
}

export type AnyCell = Cell<AnyScenario>;

/** The scenarios of one operation at one replica count. */
export interface Row<Of = Scenario> {
  readonly operation: string;
  readonly replicas: string;
  readonly cells: readonly Cell<Of>[];
}

/** The scenarios of one diagram. */
export interface Filled<Of = Scenario> {
  readonly contract: Contract;
  readonly rows: readonly Row<Of>[];
  /** Those that fast-check has generated, or tried while shrinking. */
  readonly generated: readonly Row<Of>[];
  /** The number of squares that were left out, because they could not change the failure. */
  readonly skipped?: number;
}

/** The failure to report, and whether it failed again when it was played alone. */
export interface ChosenFailure {
  readonly smallest: AnyCell | undefined;
  readonly failsAgain?: boolean;
}

/** Which scenarios are played. */
export interface RowOptions {
  /** Decides the random delays and the generated scenarios. Default: 1. */
  readonly seed?: number | undefined;
  /** The delay of a slow route. Default: 200 in a simulation, 150 on a server, and for nodes 50, 200 and 800. */
  readonly slowMs?: number | undefined;
  /** The number of further scenarios for each diagram. Default: 3. */
  readonly generated?: number | undefined;
  /** Makes the routes slow in turn only at one replica count. The other schedules still get every count. */
  readonly quick?: boolean | undefined;
  /** Plays only the scenario with this ID. */
  readonly replay?: string | undefined;
}

/** Chooses and plays the rows of a grid: the operations of a control plane, or the clients of any system of nodes. */
export interface Workload<Of extends AnyScenario> {
  /** Yields each diagram as soon as it needs no further scenario. */
  fill(): AsyncIterable<Filled<Of>>;
  chooseFailure(contract: Contract, cells: readonly Cell<Of>[]): Promise<ChosenFailure>;
  /** One line for each operation or route that could not be tried, with the reason. */
  notPlayed(contract: Contract): readonly string[];
  /** Why timing cannot be varied, as far as that is known. */
  fixedTiming(): string | undefined;
  /** Leaves nothing behind in the system. */
  close(): Promise<StageReport>;
}

/** Marks a server that asdrawn has started, and stops after the grid. */
export interface Temporary {
  readonly isTemporary?: boolean;
}
