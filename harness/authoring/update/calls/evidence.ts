/** What a check of the old diagram shows: the calls of each arrow, the arrows that fail, and the calls that are new. */
import { lockedName, partsOfCall } from '../../../extras/calls/lock-entries/index.ts';
import {
  callsIn,
  callTreesOf,
  drawnInside,
  drawnParents,
  fittingCallsIn,
  foldIdentifier,
  Resolution,
  type CallArrow,
  type CallNode,
  type FittingCall,
} from '../../../extras/calls/checker/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Violation } from '../../../core/verdict/index.ts';
import type { Context } from '../edits/edit.ts';
import { gainedArrows, withoutAcceptedSkips } from './locked-paths.ts';
import { contextOf, type CallState } from './state.ts';

/** A drawn call with the recorded calls that begin its flow. Without an `arrow`, no arrow calls the `lifeline`. */
export interface Start {
  readonly arrow: number | undefined;
  readonly lifeline: number;
  readonly runs: readonly CallNode[];
}

/** The old diagram, read against the new recording. Arrows are indexes into its messages. */
export class Evidence {
  readonly state: CallState;
  readonly context: Context;
  readonly resolution: Resolution;
  readonly parents: ReturnType<typeof drawnParents>;
  readonly fits: readonly FittingCall[];
  /** Those of them that the drawn sender made. */
  readonly sent: readonly FittingCall[];
  readonly violations: readonly Violation[];
  /** The arrows that a violation names, or that a locked test has gained. */
  readonly blamed: ReadonlySet<number | null>;
  /** All recorded calls, each after its caller. */
  readonly calls: readonly CallNode[];
  /** The calls that run the diagram, which an edited one is checked against. All are kept if none does. */
  readonly ownCalls: Trace;
  readonly #made: ReadonlySet<number>;

  constructor(state: CallState) {
    const { contract, options, trace, verdict } = state;
    this.state = state;
    this.context = contextOf(state);
    this.resolution = new Resolution(contract, options.facts);
    this.parents = drawnParents(contract);
    this.fits = fittingCallsIn(contract, options.alternatives, trace);
    this.sent = this.fits.filter(({ isFirst, arrows }) => !isFirst && arrows.length > 0);
    this.#made = new Set(this.sent.flatMap(({ arrows }) => arrows));
    const own = new Set(this.fits.map(({ node }) => node.start.event.traceId));
    this.ownCalls =
      own.size === 0 ? trace : { ...trace, events: trace.events.filter(({ event }) => own.has(event.traceId)) };
    this.violations = withoutAcceptedSkips(verdict, contract).instances.flatMap(({ violations }) => violations);
    const named = this.violations.flatMap(({ kind, arrow, mustFollow }) =>
      kind === 'missing' ? arrow : [arrow, mustFollow],
    );
    this.blamed = new Set([...named, ...gainedArrows(verdict, contract)]);
    this.calls = callTreesOf(trace.events).flatMap(callsIn);
  }

  /** The places at which a flow may begin, from the top of the diagram. */
  get starts(): Start[] {
    const opened = [...Map.groupBy(this.fits, ({ opens }) => opens)].flatMap(([lifeline, fits]) =>
      lifeline === null ? [] : { arrow: undefined, lifeline, runs: fits.map(({ node }) => node) },
    );
    const byArrow = Map.groupBy(this.fits, ({ arrows, taken }) => arrows.find((one) => one === taken) ?? arrows[0]);
    const called = [...this.resolution.arrows.values()].flatMap(({ drawn: { index }, message: { to } }) => {
      const runs = byArrow.get(index)?.map(({ node }) => node);
      return runs === undefined || to === null ? [] : { arrow: index, lifeline: to, runs };
    });
    return [...opened, ...called];
  }

  /** The arrows inside a call, or inside the calls of a sender that no arrow calls. */
  inside({ arrow, lifeline }: Start): number[] {
    const own = [...this.resolution.arrows.values()]
      .filter(({ parent, message }) => arrow === undefined && parent === undefined && message.from === lifeline)
      .map(({ drawn }) => drawn.index);
    const calls = arrow === undefined ? own : [arrow];
    const inner = calls.flatMap((call) => drawnInside(this.state.contract, call));
    return [...new Set([...own, ...inner])].sort((one, other) => one - other);
  }

  /** The statuses and errors of those runs that fail the check, unless a reply names them. */
  newOutcomesOf(runs: readonly CallNode[]): Set<string> {
    const { verdict, contract } = this.state;
    const failed = verdict.instances.filter(({ outcome }) => outcome === 'violates').flatMap(({ excerpt }) => excerpt);
    const traces = new Set(failed.map(({ event }) => event.traceId));
    const drawn = contract.drawn.flatMap(({ text }) => text.split(/\W+/u));
    const outcomes = runs.filter(({ start }) => traces.has(start.event.traceId)).map(outcomeOf);
    return new Set(outcomes.filter((one) => !drawn.includes(one)));
  }

  arrowAt(index: number): CallArrow | undefined {
    return [...this.resolution.arrows.values()].find(({ drawn }) => drawn.index === index);
  }

  /** Whether the arrow's sender makes its call in some test. */
  isMade(arrow: number): boolean {
    return this.#made.has(arrow);
  }

  /** The call that an arrow replies to. */
  callOf(arrow: number): number | undefined {
    const { isCall, parent } = this.parents.get(arrow) ?? {};
    return isCall === false ? parent : undefined;
  }

  /** The replies to a call. */
  repliesTo(call: number | undefined): number[] {
    return [...this.parents].flatMap(([arrow, { isCall, parent }]) => (!isCall && parent === call ? arrow : []));
  }

  /** The calls that the diagram is to get: the new steps, and those that have taken the place of a missing call. */
  get added(): CallNode[] {
    const steps = new Set(this.#newSteps().map(({ event }) => event.id));
    const missing = [...this.resolution.arrows.values()].filter(
      ({ drawn: { index } }) => index > 0 && this.blamed.has(index) && !this.isMade(index),
    );
    // The project's own `get()` does not replace a store's.
    const moved = missing.filter(({ message: { to } }) => !this.resolution.participants.isOutside(to));
    const isLocked = this.state.contract.lock?.entry !== undefined;
    const isSuccessor = (node: CallNode): boolean => {
      const { name, owner, standsFor } = this.resolution.calleeOf(node);
      const isNamesake = node.call.file !== undefined && moved.some(({ names }) => names.includes(name));
      const hasReceiver = missing.some(({ message: { to } }) => to !== null && [owner, ...standsFor].includes(to));
      return (isNamesake || (isLocked && hasReceiver && this.#isNewlyUndrawn(node))) && !this.isLeftOut(node);
    };
    return this.calls.filter((node) => steps.has(node.start.event.id) || (missing.length > 0 && isSuccessor(node)));
  }

  /** Whether the lock has this call as one that the diagram leaves out. Any sender or receiver fits if none is given. */
  isLeftOut(node: CallNode, from?: string, to?: string): boolean {
    return hasCall(this.state.contract.lock?.entry?.undrawn ?? [], node, [from, to]);
  }

  #isNewlyUndrawn(node: CallNode): boolean {
    return hasCall(this.state.verdict.paths?.entry.undrawn ?? [], node, []);
  }

  /** A call that replaces an undrawn one with the same participants or label stays undrawn, as after a rename. */
  #newSteps(): NonNullable<CallState['verdict']['paths']>['newSteps'] {
    const { verdict, contract } = this.state;
    const { newSteps = [], entry } = verdict.paths ?? {};
    const gone = (contract.lock?.entry?.undrawn ?? []).filter((name) => entry?.undrawn.includes(name) !== true);
    return newSteps.filter(({ write, event, text }) => {
      const ends = lockedName({ ...event, text: '' });
      return write !== undefined || !gone.some((name) => name.startsWith(ends) || name.endsWith(`: ${text}`));
    });
  }
}

/** `names` are those of the lock, such as `Shop -> Till: charge()`. */
function hasCall(names: readonly string[], { start }: CallNode, ends: readonly (string | undefined)[]): boolean {
  const label = foldIdentifier(start.event.label);
  return names
    .map(partsOfCall)
    .filter((parts) => ends.every((end, at) => end === undefined || end === parts[at]))
    .some(([, , text = '']) => foldIdentifier(text.replace(/\(\)$/u, '')) === label);
}

/** The status of a request, or the error of a function. */
export const outcomeOf = ({ start, end }: CallNode): string =>
  String(end?.event.status ?? start.event.attributes?.['error.type'] ?? (end?.event.span?.failed === true && 'Error'));
