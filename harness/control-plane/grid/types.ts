import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import type { Finding, SpecVerdict } from '../../core/verdict/index.ts';
import type { Played, PlayOptions, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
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
export interface Recording {
  readonly scenario: Scenario;
  readonly played: Extract<Played, { kind: 'played' }>;
  /** What only the grid knows to be wrong, such as a missing pod. It overrules a diagram's pass. */
  readonly objection?: Objection | undefined;
}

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

/** Where scenarios are played: a simulation, a server or a cluster. */
export interface Stage {
  /** A simulation can perform every operation, and gives the same trace each time. */
  readonly isSimulated: boolean;
  /** Plays the scenarios, which have the same schedule, and yields their results in the same order. */
  play(scenarios: readonly Scenario[], schedule: Schedule): AsyncIterable<Recording | NotPlayed>;
  /** The routes to delay for a diagram with these recordings. None if timing cannot be varied. */
  routesOf(contract: Contract, recordings: readonly Recording[]): Promise<readonly string[]>;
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
export interface Cell {
  /** Selects the scenario for a replay. */
  readonly id: string;
  readonly scenario: Scenario;
  readonly schedule: Schedule;
  readonly verdict: SpecVerdict;
  /** Why the scenario did not end, and the invariants that it broke. */
  readonly problems: readonly string[];
  /** The traces of a whole grid would not fit in memory, so a simulation plays the scenario again. */
  readonly recording: () => Promise<Recording>;
}

/** The scenarios of one operation at one replica count. */
export interface Row {
  readonly operation: string;
  readonly replicas: string;
  readonly cells: readonly Cell[];
}

/** Marks a server that asdrawn has started, and stops after the grid. */
export interface Temporary {
  readonly isTemporary?: boolean;
}
