/** Chooses the faults: each kind, at each end of each arrow that the runs have. */
import { append } from '../../../core/base/collections/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { FaultKind } from '../../../core/trace/index.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import { UNKNOWN_SENDER } from '../proxy-types.ts';
import type { Stretch } from '../history.ts';
import type { Observation } from '../recording.ts';
import type { Counts } from '../scenarios.ts';
import { mayFollowFault, type Role, type System } from '../system.ts';
import { durationOf, type Fault } from './fault.ts';
import { BETWEEN_CLIENTS, type Point } from './points.ts';

const ON_LINKS: readonly FaultKind[] = ['disconnect', 'partition'];

/** What is needed to choose them. */
export interface FaultOptions {
  readonly system: System;
  readonly points: readonly Point[];
  readonly sizes: readonly Counts[];
  readonly quick: boolean;
  readonly outageMs: number;
  readonly platform: NodeJS.Platform;
}

export class FaultPlan {
  /** The smallest size that has two nodes of each participant that may, and unless it is quick, also the largest. */
  readonly sizes: readonly Counts[];
  readonly #options: FaultOptions;
  /** By size: the arrows of each scenario so far. */
  readonly #arrows = new Map<Counts, (readonly Point[])[]>();
  /** The arrows that only the start of the nodes has had, and those of the diagrams that nothing has started. */
  readonly #clientless = new Set<Point>();
  /** The ends of the routes that a proxy has seen. */
  readonly #linked = new Set<string>();

  constructor(options: FaultOptions) {
    const { system, sizes, quick } = options;
    const hasPeers = (size: Counts): boolean =>
      system.roles.every(({ id, counts }) => Number(size[id]) >= Math.min(2, Math.max(...counts)));
    const withPeers = sizes.filter(hasPeers);
    this.sizes = [...new Set([...withPeers.slice(0, 1), ...(quick ? [] : withPeers.slice(-1))])];
    this.#options = options;
  }

  /** Whether some node should survive a fault. */
  get isWanted(): boolean {
    return this.#options.system.roles.some(({ survives }) => survives.length > 0);
  }

  /** Notes which arrows and links a scenario without faults has. */
  learn(counts: Counts, { history, opening, groups, routes }: Observation): void {
    if (!this.isWanted || !this.sizes.includes(counts)) return;
    const countIn = (stretch: Stretch | undefined, { places }: Point): number =>
      places.reduce((sum, { contract, arrow }) => sum + eventCount(contractFor(contract, groups), arrow, stretch), 0);
    const { points } = this.#options;
    const seen = points.filter((point) => countIn(history.own, point) > 0);
    const ofClients = seen.filter((point) => countIn(history.own, point) > countIn(opening, point));
    if (!this.#arrows.has(counts))
      for (const point of points.filter((one) =>
        seen.includes(one) ? !ofClients.includes(one) : this.#waitsForFault(one, seen),
      ))
        this.#clientless.add(point);
    append(this.#arrows, counts, ofClients);
    for (const end of routes.flatMap((route) => route.split(':'))) this.#linked.add(end);
  }

  /** None for a size that gets no faults. */
  faultsOf(kinds: readonly FaultKind[], counts: Counts): readonly Fault[] {
    return kinds.flatMap((kind) =>
      [...this.#pointsOf(counts), ...this.#otherPoints(counts)].flatMap((point) =>
        this.#rolesAt(point)
          .filter((role) => role.survives.includes(kind) && this.#obstacleTo(kind, role) === undefined)
          .map((role) => ({ kind, role, point, ms: durationOf(kind, point, this.#options.outageMs) })),
      ),
    );
  }

  /** One line for each fault that was asked for, and cannot be played. */
  notPlayed(): readonly string[] {
    const { system, points } = this.#options;
    const ofKinds = system.roles.flatMap((role) =>
      role.survives.flatMap((kind) => {
        const obstacle = this.#obstacleTo(kind, role);
        return obstacle === undefined ? [] : `${kind} of ${role.participant} (${obstacle})`;
      }),
    );
    const struck = this.sizes.flatMap((counts) => this.#pointsOf(counts));
    // Without any arrow, the verdict has the cause.
    if (struck.length === 0) return ofKinds;
    const unseen = points.filter(
      (point) => ![...struck, ...this.#clientless].includes(point) && this.#rolesAt(point).length > 0,
    );
    return [...ofKinds, ...unseen.map(({ label }) => `faults at "${label}" (not every run has that arrow)`)];
  }

  #obstacleTo(kind: FaultKind, { id }: Role): string | undefined {
    if (kind === 'pause' && this.#options.platform === 'win32') return 'this platform has no SIGSTOP';
    if (!ON_LINKS.includes(kind)) return undefined;
    if (this.#linked.has(UNKNOWN_SENDER.role)) return 'the sender of a shared address is unknown';
    return this.#linked.has(id) ? undefined : 'no proxy saw a message of it';
  }

  /** A cluster's first run shows what an arrow's line looks like, and a later one meets the fault. So both must have it. */
  #pointsOf(counts: Counts): readonly Point[] {
    const [first = [], ...later] = this.#arrows.get(counts) ?? [];
    return first.filter((point) => later.length === 0 || later.some((points) => points.includes(point)));
  }

  #otherPoints(counts: Counts): readonly Point[] {
    return this.#clientless.size > 0 && this.sizes.includes(counts) ? [BETWEEN_CLIENTS] : [];
  }

  /** Whether a node begins the arrow's diagram, and has not done so yet. */
  #waitsForFault({ places }: Point, seen: readonly Point[]): boolean {
    const started = seen.flatMap((one) => one.places.map(({ contract }) => contract));
    return places.some(({ contract }) => !started.includes(contract) && mayFollowFault(contract, this.#options.system));
  }

  #rolesAt(point: Point): readonly Role[] {
    const roles = this.#options.system.roles.filter(({ survives }) => survives.length > 0);
    return point === BETWEEN_CLIENTS ? roles : roles.filter(({ id }) => point.roles.includes(id));
  }
}

const eventCount = (contract: Contract, arrow: number, stretch: Stretch | undefined): number =>
  (stretch && quickCheck(contract, { trace: stretch.read().trace, stuck: null }).arrows[arrow]?.events) ?? 0;
