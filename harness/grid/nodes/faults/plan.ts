/** Chooses the faults: each kind, at each end of each arrow, each time that a run has it. */
import type { Contract } from '../../../core/contract/index.ts';
import { isStrike, type FaultKind } from '../../../core/trace/index.ts';
import { unstruckLine } from '../../unvaried.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import { UNKNOWN_SENDER } from '../proxy-types.ts';
import type { Stretch } from '../history.ts';
import type { Observation } from '../recording.ts';
import type { Counts } from '../scenarios.ts';
import { mayFollowFault, type Role, type System } from '../system.ts';
import type { TraceChoice } from '../wire/choice.ts';
import { durationOf, FAILOVERS, type Failover, type Fault, type Occurrence } from './fault.ts';
import { OCCURRENCES_MAX, Places } from './places.ts';
import { BETWEEN_CLIENTS, type Point } from './points.ts';

const ON_LINKS: readonly FaultKind[] = ['disconnect', 'partition'];
/** These lose a message that is not delivered yet. The others only delay it. */
const LOSING: readonly FaultKind[] = ['crash', 'disconnect'];

/** What is needed to choose them. */
export interface FaultOptions {
  readonly system: System;
  readonly points: readonly Point[];
  readonly sizes: readonly Counts[];
  readonly quick: boolean;
  readonly outageMs: number;
  readonly platform: NodeJS.Platform;
  readonly seed: number;
  readonly choice: TraceChoice;
}

export class FaultPlan {
  /** The smallest size that has two nodes of each participant that may, and unless it is quick, also the largest. */
  readonly sizes: readonly Counts[];
  readonly #options: FaultOptions;
  readonly #places = new Map<Counts, Places>();
  /** The arrows that only the start of the nodes has had, and those of the diagrams that nothing has started. */
  readonly #clientless = new Set<Point>();
  /** The ends of the routes that a proxy has seen. */
  readonly #linked = new Set<string>();
  /** The participants of which a node has met a fault. */
  readonly #struck = new Set<string>();
  /** For each scenario with faults and `roles`: whether another member had the role at its end. */
  readonly #roleMoves: boolean[] = [];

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
    return this.#roles.length > 0;
  }

  get #roles(): readonly Role[] {
    return this.#options.system.roles.filter(({ survives }) => survives.length > 0);
  }

  /** Notes which arrows and links a scenario without faults has. */
  learn(counts: Counts, observation: Observation): void {
    if (!this.isWanted || !this.sizes.includes(counts)) return;
    const { history, opening, groups, routes } = observation;
    const countIn = (stretch: Stretch | undefined, { places }: Point): number =>
      places.reduce((sum, { contract, arrow }) => sum + eventCount(contractFor(contract, groups), arrow, stretch), 0);
    const { points } = this.#options;
    const seen = points.filter((point) => countIn(history.own, point) > 0);
    const ofClients = seen.filter((point) => countIn(history.own, point) > countIn(opening, point));
    if (!this.#places.has(counts))
      for (const point of points.filter((one) =>
        seen.includes(one) ? !ofClients.includes(one) : this.#waitsForFault(one, seen),
      ))
        this.#clientless.add(point);
    this.#places.getOrInsertComputed(counts, () => new Places()).learn(ofClients, this.#roles, observation);
    for (const end of routes.flatMap((route) => route.split(':'))) this.#linked.add(end);
  }

  notePlayed({ history, hasRoleMoved }: Observation): void {
    if (hasRoleMoved !== undefined) this.#roleMoves.push(hasRoleMoved);
    const { nodes = {}, events = [] } = history.own.read().trace.faults ?? {};
    for (const [participant, names] of Object.entries(nodes))
      if (events.some((event) => isStrike(event) && names.includes(event.node))) this.#struck.add(participant);
  }

  /** None for a size that gets no faults. The first occurrences come first. */
  faultsOf(kinds: readonly FaultKind[], counts: Counts): readonly Fault[] {
    const { outageMs } = this.#options;
    return kinds.flatMap((kind) =>
      this.#occurrencesAt(counts)
        .filter(({ role }) => role.survives.includes(kind) && this.#obstacleTo(kind, role) === undefined)
        .flatMap((one) => this.#formsOf({ ...one, kind }, counts))
        .map((one) => ({ ...one, ms: durationOf(one, outageMs) })),
    );
  }

  /** One line for each fault that was asked for, and cannot be played. */
  notPlayed(): readonly string[] {
    const ofKinds = this.#roles.flatMap((role) =>
      role.survives.flatMap((kind) => {
        const obstacle = this.#obstacleTo(kind, role);
        return obstacle === undefined ? [] : `${kind} of ${role.participant} (${obstacle})`;
      }),
    );
    // Without any arrow, the verdict has the cause.
    if (this.#options.points.every((point) => this.#everywhere(point).length === 0)) return ofKinds;
    const drawn = this.#options.points.filter(({ roles }) => this.#roles.some(({ id }) => roles.includes(id)));
    const unseen = drawn.filter((point) => !this.#clientless.has(point) && this.#everywhere(point).length === 0);
    const spared = this.#roles
      .filter(({ participants }) => this.#struck.isDisjointFrom(new Set(participants)))
      .filter(({ id }) => drawn.some(({ roles }) => roles.includes(id)))
      .filter((role) => role.survives.some((kind) => this.#obstacleTo(kind, role) === undefined));
    return [
      ...ofKinds,
      ...unseen.map(({ label }) => `faults at "${label}" (no correct run has that arrow)`),
      ...spared.map(({ participant }) => unstruckLine(participant)),
    ];
  }

  /** Says where only a sample was struck, and whether a role moved. */
  account(): readonly string[] {
    const isSampled = (point: Point): boolean =>
      [...this.#places.values()].some((places) =>
        this.#roles.some((role) => places.at(point).filter((one) => one.role === role).length > OCCURRENCES_MAX),
      );
    const sampled = this.#options.points
      .filter(isSampled)
      .map(
        ({ label }) => `faults struck ${OCCURRENCES_MAX} occurrences of "${label}": the first, the last and a sample`,
      );
    return [...sampled, ...movesLines(this.#roleMoves)];
  }

  /** A failover is played once at each arrow, before its message is delivered. */
  #formsOf(fault: Omit<Fault, 'ms'>, counts: Counts): readonly Omit<Fault, 'ms'>[] {
    const { kind, role, point, nth } = fault;
    const usual = this.#sidesOf(kind).map((side) => ({ ...fault, side }));
    const failovers = nth === 1 && point !== BETWEEN_CLIENTS ? this.#failoversOf(role, counts) : [];
    const [side] = this.#sidesOf(kind);
    return [
      ...usual,
      ...failovers.filter((one) => one.kind === kind).map((failover) => ({ ...fault, side, failover })),
    ];
  }

  /** With `read`, a node of another participant may take over, as a replica does. */
  #failoversOf({ id, roles }: Role, counts: Counts): readonly Failover[] {
    const { read } = this.#options.system;
    if (Number(counts[id]) > 1) return (roles ?? read) === undefined ? [] : FAILOVERS;
    return read === undefined || Object.keys(counts).length === 1 ? [] : FAILOVERS.filter((one) => one.id !== 'all');
  }

  #everywhere(point: Point): readonly Occurrence[] {
    return [...this.#places.values()].flatMap((places) => places.at(point));
  }

  #sidesOf(kind: FaultKind): readonly Fault['side'][] {
    if (this.#options.choice.kind !== 'wire') return [undefined];
    return LOSING.includes(kind) ? ['before', 'after'] : ['before'];
  }

  #obstacleTo(kind: FaultKind, { id }: Role): string | undefined {
    if (kind === 'pause' && this.#options.platform === 'win32') return 'this platform has no SIGSTOP';
    if (!ON_LINKS.includes(kind)) return undefined;
    if (this.#linked.has(UNKNOWN_SENDER.role)) return 'the sender of a shared address is unknown';
    return this.#linked.has(id) ? undefined : 'no proxy saw a message of it';
  }

  #occurrencesAt(counts: Counts): readonly Occurrence[] {
    const { points, seed } = this.#options;
    const places = this.#places.get(counts);
    const ofClients = points.flatMap((point) =>
      this.#roles.flatMap((role) => places?.chosenAt(point, role, seed) ?? []),
    );
    const between = this.#clientless.size > 0 && places !== undefined ? this.#roles : [];
    return [
      ...ofClients.sort((one, other) => one.nth - other.nth),
      ...between.map((role) => ({ role, point: BETWEEN_CLIENTS, nth: 1 })),
    ];
  }

  /** Whether a node begins the arrow's diagram, and has not done so yet. */
  #waitsForFault({ places }: Point, seen: readonly Point[]): boolean {
    const started = seen.flatMap((one) => one.places.map(({ contract }) => contract));
    return places.some(({ contract }) => !started.includes(contract) && mayFollowFault(contract, this.#options.system));
  }
}

function movesLines(moves: readonly boolean[]): readonly string[] {
  const count = moves.filter(Boolean).length;
  if (count > 0) return [`a role moved to another member in ${count} of ${moves.length} scenarios with faults`];
  return moves.length === 0
    ? []
    : ['no fault moved a role to another member; if a failover takes longer, raise --outage'];
}

const eventCount = (contract: Contract, arrow: number, stretch: Stretch | undefined): number =>
  (stretch && quickCheck(contract, { trace: stretch.read().trace, stuck: null }).arrows[arrow]?.events) ?? 0;
