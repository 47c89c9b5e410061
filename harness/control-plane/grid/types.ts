import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import type * as Grid from '../../grid/index.ts';
import type { NodeRecording, NotPlayed, Schedule, SystemReport } from '../../grid/index.ts';
import type { Played, PlayOptions, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
import type { Operation, Size } from '../../sources/kubernetes/situations/index.ts';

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
  /** Is called when the grid has ended. */
  stop?(): Promise<void>;
}

/** One square of the grid: an operation, at a replica count, under a schedule. */
export interface Square {
  readonly operation: Operation;
  readonly size: Size;
  readonly schedule: Schedule;
}

/** A square, or the fixed scenario in which every diagram must hold too. */
export type AnySquare = Square | { readonly general: Scenario; readonly schedule: Schedule };

/** A scenario that a control plane has played. */
export interface Recording extends Grid.Recording {
  readonly scenario: Scenario;
  readonly played: Extract<Played, { kind: 'played' }>;
}

export type PlanePlayer = Grid.Player<AnySquare, Recording>;
export type PlaneResults = Grid.DiagramResults<AnySquare, Recording>;

/** The command plays both workloads. */
export type AnyRecording = Recording | NodeRecording;
export type AnyScenario = AnyRecording['scenario'];
export type AnyCell = Grid.Cell<AnyRecording>;
export type DiagramGrid = Grid.DiagramGrid<AnyRecording>;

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

/** Adds its late events to a recording. Undefined if it has none. */
export type Extend = (recording: Recording) => Recording | undefined;

/** The control plane on which scenarios are played: a simulation, a server or a cluster. */
export interface Plane {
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
  close(): Promise<SystemReport>;
}

/** Marks a server that asdrawn has started, and stops after the grid. */
export interface Temporary {
  readonly isTemporary?: boolean;
}
