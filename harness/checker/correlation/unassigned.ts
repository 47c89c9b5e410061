import type { MatchedEvent } from '../matching/matcher.ts';
import type { Passing } from '../monitor/instance.ts';
import type { Slice } from '../slicing/slices.ts';

export interface LeftEvent {
  readonly labelled: MatchedEvent;
  readonly couldBegin: boolean;
}

/** What is asked of instances, by their places, and of events, by index. */
export interface Blaming {
  readonly isWrong: (place: number) => boolean;
  readonly isLacking: (place: number, index: number) => boolean;
  /** It is a reply that names no call: of those at fault only one had it. */
  readonly isOneOfSeveral: (index: number) => boolean;
}

interface Passed {
  couldBegin: boolean;
  isPast: boolean;
  /** Places of instances for which it came out of order. */
  readonly within: number[];
  /** Places of instances that were not born. */
  readonly unborn: number[];
}

/** Instances that are remembered for one event: of those, some may have to answer for it. */
export const PLACES_MAX = 100;

/**
 * Events that do not show the whole key, and were not taken by some instance. They came out of order, or too often, only if no instance took
 * them: then those answer for them that were under way, else those that begin next.
 */
export class UnkeyedEvents {
  readonly #isBegun: boolean;
  readonly #isComplete: boolean;
  /** By index. */
  readonly #passed = new Map<number, Passed>();

  /** `begun`: the trace declares its beginning; else what comes first may be the end of something. */
  constructor({ begun, complete }: { readonly begun: boolean; readonly complete: boolean }) {
    this.#isBegun = begun;
    this.#isComplete = complete;
  }

  /** The instance at this place did not take the event. */
  note(place: number, index: number, { stance, couldBegin }: Passing): void {
    let passed = this.#passed.get(index);
    if (passed === undefined)
      this.#passed.set(index, (passed = { couldBegin: false, isPast: false, within: [], unborn: [] }));
    passed.couldBegin ||= couldBegin;
    if (stance === 'past' || stance === 'dropped') passed.isPast = true;
    else if (passed[stance].length < PLACES_MAX && passed[stance].at(-1) !== place) passed[stance].push(place);
  }

  /** Could a run begin with the event? */
  couldBegin(index: number): boolean {
    return this.#passed.get(index)?.couldBegin === true;
  }

  /**
   * By the place of each instance that must answer for them, the events that no instance took, and that came out of order. One wrong
   * event is one fault, so of several instances that go as drawn without it the first answers; before it one that lacks such an event
   * (`isLacking`), and whose beginning was lost.
   */
  blame(
    accounted: ReadonlySet<number>,
    { isWrong, isLacking, isOneOfSeveral }: Blaming,
  ): ReadonlyMap<number, ReadonlySet<number>> {
    const blamed = new Map<number, Set<number>>();
    const countOf = (place: number): number => blamed.get(place)?.size ?? 0;
    for (const [index, { isPast, within, unborn, couldBegin }] of this.#passed) {
      // While the trace goes on, an instance may begin with it that is not born yet.
      if (accounted.has(index) || (couldBegin && !this.#isComplete)) continue;
      const places = !this.#isBegun ? [] : within.length > 0 ? within : isPast ? [] : unborn;
      const atFault = places.filter(isWrong);
      const wrong = isOneOfSeveral(index) ? atFault.sort((a, b) => countOf(a) - countOf(b)).slice(0, 1) : atFault;
      const begunLater =
        wrong.length > 0 ? undefined : unborn.find((place) => isWrong(place) && isLacking(place, index));
      for (const place of wrong.length > 0 ? wrong : begunLater === undefined ? places.slice(0, 1) : [begunLater])
        blamed.set(place, (blamed.get(place) ?? new Set()).add(index));
    }
    return blamed;
  }

  /** The events that no instance took, in trace order. */
  left(accounted: ReadonlySet<number>, slices: readonly Pick<Slice, 'events'>[]): readonly LeftEvent[] {
    const left = [...this.#passed].filter(([index]) => !accounted.has(index)).sort(([a], [b]) => a - b);
    if (!left.some(([, { couldBegin }]) => couldBegin)) return [];
    const events = new Map<number, MatchedEvent>();
    for (const slice of slices) for (const event of slice.events) events.set(event.index, event);
    return left.flatMap(([index, { couldBegin }]) => {
      const labelled = events.get(index);
      return labelled === undefined ? [] : [{ labelled, couldBegin }];
    });
  }
}
