/** What the grid's loop asks of a kind of system. */
import type { Arbitrary } from '../core/base/sampling/types.ts';
import type { Contract } from '../core/contract/index.ts';
import type { NoteKind } from '../core/verdict/index.ts';
import type { DiagramResults } from './diagram-results.ts';
import type { Player } from './player.ts';
import type { Recording, Runner, SystemReport } from './types.ts';

/** One kind of scenario, such as "each route 200 ms slow". All diagrams play it before the next begins. */
export interface Stage<Square> {
  readonly name: string;
  /** It is played even for a diagram that no earlier scenario has started. */
  readonly startsDiagrams?: true | undefined;
  /** It may depend on what the earlier stages have shown. */
  readonly squaresFor: (contract: Contract) => readonly Square[];
}

/** The scenarios among which fast-check chooses. */
export interface Variations<Square, Choice = unknown> {
  readonly choices: Arbitrary<Choice>;
  /** It is played first. */
  readonly first: Choice;
  /** The most plays for shrinking a failure. */
  readonly shrinkPlaysMax: number;
  /** Undefined if that choice cannot be played. */
  squareOf(choice: Choice): Square | undefined;
}

/** Chooses and plays the squares of a grid: the operations of a control plane, or the clients of any system of nodes. */
export interface Workload<Square, Of extends Recording> extends Runner<Square, Of> {
  /** Adds the scenarios that show which rows a diagram has, if its stages need those. */
  plan?(results: DiagramResults<Square, Of>, player: Player<Square, Of>): Promise<void>;
  stagesFor(contracts: readonly Contract[], player: Player<Square, Of>): Promise<readonly Stage<Square>[]>;
  /** Scenarios beyond the stages, or with `failing`, simpler forms of that square. Undefined if there are none. */
  variationsFor(contract: Contract, failing: Square | undefined): Variations<Square> | undefined;
  /**
   * The squares that put a failure down to earlier requests, the simplest first. Those are its own requests in a row and,
   * unless it fails alone, what its system had done before.
   */
  withHistory?(square: Square, failsAlone: boolean): readonly Square[];
  /** Says so if the way in which the system is set up, and not the system, may be why this square fails every time. */
  doubtOfSetUp?(square: Square, contract: Contract): Promise<string | undefined>;
  /** Adds the scenario with this ID. Throws `FuzzError` if there is none. */
  replay(id: string, results: DiagramResults<Square, Of>, player: Player<Square, Of>): Promise<void>;
  /** Adds what is known only at the end, such as messages that came after their scenario. */
  finish(results: DiagramResults<Square, Of>, player: Player<Square, Of>): Promise<void>;
  /** One line for each route that could not be tried, with the reason. */
  notPlayed?(contract: Contract): readonly string[];
  /** Why timing cannot be varied, as far as that is known. */
  fixedTiming(): string | undefined;
  /** The kind of the note on that. Default: one that only informs, for a system whose routes each have their own note. */
  readonly fixedTimingKind?: NoteKind;
  /** Leaves nothing behind in the system. */
  close(): Promise<SystemReport>;
}
