import type { Contract, StatedGroups } from '../core/contract/index.ts';
import type { Trace } from '../core/trace/index.ts';
import type { SpecVerdict } from '../core/verdict/index.ts';
import type { Schedule } from './schedules.ts';

/** What a system did in one scenario. */
export interface Played {
  readonly trace: Trace;
  /** Why the scenario did not end, or null. */
  readonly stuck: string | null;
  readonly broken: readonly { readonly invariant: string; readonly message: string }[];
}

/** Adds to a diagram's verdict what only the grid knows to be wrong, such as a missing pod. */
export type Objection = (verdict: SpecVerdict, contract: Contract) => SpecVerdict;

/** What one node wrote. */
export interface LogText {
  readonly source: string;
  readonly text: string;
}

/** A scenario that was played to its end, or until it got stuck. */
export interface Recording {
  readonly scenario: { readonly name: string };
  readonly played: Played;
  readonly objection?: Objection | undefined;
  /** How long after the scenario's end its late events arrived, if it has any. */
  readonly lateMs?: number | undefined;
  /** Why the scenario did not do what its name says. Its failure counts, but its pass does not. */
  readonly untried?: string | undefined;
  /** For a system of nodes: the members of its participants, and each node's log. */
  readonly groups?: StatedGroups;
  readonly logs?: readonly LogText[];
  /** Which node ended during the scenario, if one did. */
  readonly crash?: string | undefined;
}

/** Why the system cannot perform a scenario. */
export interface NotPlayed {
  readonly lack: string;
}

/** A square that was played. */
export interface Play<Square, Of extends Recording> {
  readonly square: Square;
  /** The square that was asked for, if the system had to be given a similar one. */
  readonly asked?: Square;
  /** What a diagram is checked against. A later call gives the same again, so the result need not be held. */
  readonly recordingFor: (contract: Contract) => Of;
}

/** A square that the system cannot perform. */
export interface Refusal<Square> extends NotPlayed {
  readonly square: Square;
  readonly asked?: never;
}

/** Where a square stands in the grid, and how large its scenario is. */
export interface Place {
  /** Selects the scenario for a replay. */
  readonly id: string;
  /** The headings of its group of rows, and of its row. */
  readonly operation: string;
  readonly replicas: string;
  readonly schedule: Schedule;
  /** The number of its steps or clients, and its highest count of replicas. */
  readonly size: { readonly steps: number; readonly replicas: number };
  /** Several clients run at once, so two plays seldom have the same order. */
  readonly hasOverlap?: boolean;
  /** What the system must have done before, as in `after 30 requests`. */
  readonly history?: string | undefined;
  /** Present if it has faults. */
  readonly faultCount?: number | undefined;
  /** An arrow is held back in it. */
  readonly isHeld?: true | undefined;
}

/** How often a scenario was played, and how often it failed. */
export interface PlayCount {
  readonly failed: number;
  readonly total: number;
}

/** A diagram's verdict on one scenario. */
export interface Cell<Of extends Recording = Recording> extends Place, Pick<Recording, 'lateMs' | 'untried'> {
  readonly scenario: Of['scenario'];
  readonly verdict: SpecVerdict;
  /** Why the scenario did not end, and the invariants that it broke. */
  readonly problems: readonly string[];
  /** Present if it was played more than once. */
  readonly plays?: PlayCount;
  /** The traces of a whole grid would not fit in memory, so this may read or play the scenario again. */
  readonly recording: () => Promise<Of>;
}

/** A square, and a diagram's verdict on it. */
export interface Trial<Square, Of extends Recording = Recording> {
  readonly square: Square;
  readonly cell: Cell<Of>;
  /** fast-check has generated it, or tried it while shrinking. */
  readonly isGenerated?: boolean;
}

/** The scenarios of one operation at one replica count. */
export interface Row<Of extends Recording = Recording> {
  readonly operation: string;
  readonly replicas: string;
  readonly cells: readonly Cell<Of>[];
}

/** Which scenarios are played. */
export interface RowOptions {
  /** Decides the random delays and the generated scenarios. Default: 1. */
  readonly seed?: number | undefined;
  /** The delay of a slow route. Default: 200 in a simulation, 150 on a server, and for nodes 50, 200 and 800. */
  readonly slowMs?: number | undefined;
  /** For nodes: how long a pause or a partition lasts. Default: 2,500. */
  readonly outageMs?: number | undefined;
  /** The number of further scenarios for each diagram. Default: 3. */
  readonly generated?: number | undefined;
  /** Makes the routes slow in turn only at one replica count. The other schedules still get every count. */
  readonly quick?: boolean | undefined;
  /** Plays only the scenario with this ID. */
  readonly replay?: string | undefined;
}

/** What a workload has learned about its system. */
export interface SystemReport {
  readonly notes: readonly string[];
  /** What else the grid could play. It is a note of each verdict. */
  readonly advice?: readonly string[];
  /** Why timing was not varied, if it was not. */
  readonly fixedTiming?: string | undefined;
  /** The path at which a server was asked for delays. */
  readonly delaysPath?: string;
}

/** Plays squares on one kind of system. */
export interface Runner<Square, Of extends Recording> {
  /** Each play of a square has the same trace, so a failure needs no confirmation, and no recording is held. */
  readonly isDeterministic: boolean;
  /** Failures are confirmed after each stage, and not only at the end. One that repeats ends its diagram's stages. */
  readonly confirmsEachStage: boolean;
  placeOf(square: Square): Place;
  /** Plays them on the system as it is, side by side where that is possible. */
  play(squares: readonly Square[]): AsyncIterable<Play<Square, Of> | Refusal<Square>>;
  /** Plays it as its replay command does, so many times. */
  playAlone(square: Square, times: number): Promise<readonly Play<Square, Of>[]>;
}
