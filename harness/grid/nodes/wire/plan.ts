/** Chooses the holds, from what the undisturbed runs of each size have shown. */
import type { Contract } from '../../../core/contract/index.ts';
import type { WireFacts } from '../../../core/trace/index.ts';
import { arrowWithoutId, heldArrowsOf, type HeldArrow } from '../../../sources/wire/index.ts';
import type { Point } from '../faults/points.ts';
import type { Observation } from '../recording.ts';
import type { Counts } from '../scenarios.ts';
import type { System } from '../system.ts';
import type { Hold } from './hold.ts';

/** An arrow that can be held on one cluster, in the first diagram that waits for it, or else has it. */
export interface HoldPlace extends HeldArrow {
  readonly point: Point;
  readonly contract: Contract;
}

/** In the drawn order. */
export const holdPlacesOf = (points: readonly Point[], facts: WireFacts): readonly HoldPlace[] =>
  points.flatMap((point) =>
    point.places
      .flatMap(({ contract, arrow }) =>
        heldArrowsOf(contract, facts)
          .filter(({ arrows }) => arrows[0] === arrow)
          .map((held) => ({ ...held, point, contract })),
      )
      .sort((one, other) => Number(other.isAwaited) - Number(one.isAwaited))
      .slice(0, 1),
  );

/** The first members, and then the last ones if those are others. */
export const holdsAt = ({ point, links, enough }: HoldPlace, ms: number): readonly Hold[] => [
  { point, members: 'first', ms },
  ...(enough < links.length ? [{ point, members: 'last', ms } as const] : []),
];

export class HoldPlan {
  readonly #points: readonly Point[];
  readonly #places = new Map<Counts, readonly HoldPlace[]>();
  readonly #played: Hold[] = [];
  /** The label of an arrow whose messages lack the run's ID. */
  #arrowWithoutId: string | undefined;

  constructor(points: readonly Point[]) {
    this.#points = points;
  }

  /** Whether the messages of two clients could not be told apart. */
  get needsClientsAlone(): boolean {
    return this.#arrowWithoutId !== undefined;
  }

  learn(counts: Counts, { history, square, unplayed }: Observation): void {
    if (square.hold !== undefined && unplayed === undefined) this.#played.push(square.hold);
    const facts = this.#places.has(counts) ? undefined : history.own.read().trace.wire;
    if (facts === undefined) return;
    this.#places.set(counts, holdPlacesOf(this.#points, facts));
    for (const contract of facts.contracts) this.#arrowWithoutId ??= arrowWithoutId(contract, facts);
  }

  placesAt(counts: Counts): readonly HoldPlace[] {
    return this.#places.get(counts) ?? [];
  }

  /** What a pass rests on. */
  account({ roles }: System): readonly string[] {
    const arrows = [...new Set(this.#played.map(({ point }) => `"${point.label}"`))];
    const longestMs = Math.max(...this.#played.map(({ ms }) => ms));
    const held = arrows.length === 0 ? 'no arrow was held' : `held for up to ${longestMs} ms: ${arrows.join(', ')}`;
    const asked = roles
      .filter((role) => role.roles !== undefined)
      .map(
        ({ participant }) =>
          `each client asked the ${participant} whose run has the drawn shape; a member that forwards or refuses was not checked`,
      );
    const label = this.#arrowWithoutId;
    const alone =
      label === undefined ? [] : [`each client was played alone, because "${label}" does not have its {run}`];
    return [`the trace is the wire; ${held}`, ...asked, ...alone];
  }
}
