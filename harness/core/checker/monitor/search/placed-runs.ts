/** Separates the result of a search into runs. */
import type { Finding, ValueNote } from '../../../verdict/index.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import type { Cast } from '../members/nodes.ts';
import type { Obstacle } from './parts/part.ts';
import { placementsOf, type Placement } from './reading.ts';
import type { Fault, Found } from './search.ts';

/** One run of the best reading. */
export interface PlacedRun {
  readonly placements: readonly Placement[];
  readonly events: readonly PlacedEvent[];
  readonly fault: Fault | undefined;
  /** Why the fault, or the lack of one, proves nothing. */
  readonly doubt: Doubt | undefined;
  /** Its reading has the benefit of some doubt, and still has a fault. */
  readonly isLoose: boolean;
  /** The values that its reading has left unchecked. */
  readonly notes: readonly ValueNote[];
  readonly pending: readonly Obstacle[];
}

/** With `namesFault`, the text goes on with the fault of the likeliest reading. */
export type Doubt = Finding & { readonly namesFault?: true };

/** An event, with its message if it has a place. */
export interface PlacedEvent {
  readonly event: MatchedEvent;
  readonly message: number | undefined;
  readonly cast: Cast;
}

/** There is always a first run, even if it has no event. */
export function placedRuns(
  { reading, faults, pending }: Found,
  doubtOf: (fault: Fault) => Doubt | undefined,
): PlacedRun[] {
  const byRun = Map.groupBy(placementsOf(reading), ({ run }) => run);
  const owed = new Map(pending.map(({ run, obstacles }) => [run, obstacles]));
  return Array.from({ length: Math.max(1, reading.runCount) }, (_, run) => {
    const placements = byRun.get(run) ?? [];
    const fault = faults.get(run);
    const events = placements.filter(({ step }) => !step.isReceipt).map(eventOf);
    return {
      placements,
      events,
      fault,
      isLoose: false,
      notes: [],
      doubt: fault && doubtOf(fault),
      pending: owed.get(run) ?? [],
    };
  });
}

const eventOf = ({ step, candidate, cast }: Placement): PlacedEvent => ({
  event: step.event,
  message: candidate?.message,
  cast: candidate === undefined ? (step.candidates[0]?.cast ?? cast) : cast,
});

export const hasPlace = (one: PlacedEvent): one is PlacedEvent & { readonly message: number } =>
  one.message !== undefined;
