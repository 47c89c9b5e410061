/** The places of one size of cluster: each member and each pass, in any run so far. */
import * as fc from 'fast-check';
import { sampleMany } from '../../../core/base/sampling/index.ts';
import { PLAIN } from '../../schedules.ts';
import type { Observation } from '../recording.ts';
import type { Role } from '../system.ts';
import type { Occurrence } from './fault.ts';
import type { Point } from './points.ts';
import { memberAt, sightingsOf, type Sighting } from './sightings.ts';

/** Of more occurrences of one arrow at one participant, so many are struck. */
export const OCCURRENCES_MAX = 8;

export class Places {
  /** By arrow, role, member and pass. */
  readonly #all = new Map<string, Occurrence>();
  #isFirst = true;

  /** A delay may cause retries, so it only shows arrows that no other run has had. */
  learn(points: readonly Point[], roles: readonly Role[], { history, groups, square }: Observation): void {
    const { trace } = history.own.read();
    const isDelayed = square.schedule !== PLAIN;
    for (const point of points.filter((one) => !isDelayed || this.at(one).length === 0)) {
      const runs = sightingsOf(point, trace, groups);
      const found = roles
        .filter(({ id }) => point.roles.includes(id))
        .flatMap((role) =>
          runs.flatMap((run) =>
            occurrencesIn(
              run,
              { point, role },
              [groups[role.participant]].flat().filter((name) => typeof name === 'string'),
            ),
          ),
        );
      for (const one of found)
        this.#all.getOrInsert(`${point.id} ${one.role.id} ${one.member} ${one.nth}`, {
          ...one,
          isRare: !this.#isFirst,
        });
    }
    this.#isFirst = false;
  }

  at(point: Point): readonly Occurrence[] {
    return [...this.#all.values()].filter((one) => one.point === point);
  }

  /** Beyond the limit: the first, the last and a sample. */
  chosenAt(point: Point, role: Role, seed: number): readonly Occurrence[] {
    const all = this.at(point).filter((one) => one.role === role);
    if (all.length <= OCCURRENCES_MAX) return all;
    const size = { minLength: OCCURRENCES_MAX - 2, maxLength: OCCURRENCES_MAX - 2 };
    const between = sampleMany(fc.subarray(all.slice(1, -1), size), seed, 1).flat();
    return [...all.slice(0, 1), ...between, ...all.slice(-1)];
  }
}

/** With `roles`, a name says nothing about a member's part in other runs. */
function occurrencesIn(
  run: readonly Sighting[],
  place: Pick<Occurrence, 'point' | 'role'>,
  members: readonly string[],
): readonly Occurrence[] {
  const names = members.length > 1 && place.role.roles === undefined ? members : [];
  return [...Map.groupBy(run, (sighting) => memberAt(sighting, names))].flatMap(([member, own]) =>
    own.map((_, at) => ({ ...place, member, nth: at + 1 })),
  );
}
