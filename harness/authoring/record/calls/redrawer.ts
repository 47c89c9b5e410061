/** Draws a flow again for `update`: as `record` does, but with the calls that a diagram already has. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { CallNode } from '../../../extras/calls/checker/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { drawnArrows } from '../to-diagram.ts';
import type { Sending } from './activations.ts';
import type { Entry } from './entries.ts';
import { Flow, isDrawable, placeOf, replyKeyOf, type Change, type Choice, type Nesting } from './flow.ts';
import type { Arrow, Drawing } from './fragments.ts';
import { labelOf, type Callee } from './naming.ts';
import { drawAlone, readRecorded, type RecordCallsOptions, type Recorded } from './record-calls.ts';
import { allCalls, type Call } from './recorded.ts';
import { ROLE } from './roles.ts';

/** Gives a call another participant. Each call is asked for before those inside it. */
export type Rename = (node: CallNode, callee: Callee) => Callee;

/** What to draw. A place is a call site with its callee. */
export interface Wanted {
  /** The calls that begin the flow, and the participant that receives them. */
  readonly runs: readonly CallNode[];
  readonly receiver: string;
  /** The places that the diagram has, those of them with a reply, and those that it is to get. */
  readonly drawn: ReadonlySet<string | undefined>;
  readonly replied: ReadonlySet<string | undefined>;
  readonly added: ReadonlySet<string | undefined>;
  /** The places whose callback the diagram has above their reply. */
  readonly enclosing: ReadonlySet<string | undefined>;
}

const DEPTH_MAX = 8;

/** One recording, named once for all its flows. */
export class Redrawer {
  readonly #recorded: Recorded;
  /** By the ID of the event that starts it. */
  readonly #calls: ReadonlyMap<string | undefined, Call>;

  constructor(trace: Trace, options: RecordCallsOptions, rename?: Rename) {
    this.#recorded = readRecorded(trace, options, rename);
    this.#calls = new Map(allCalls(this.#recorded.roots).map((call) => [call.node.start.event.id, call]));
  }

  /** The place of a call, which is also that of its arrow. */
  readonly placeOf = ({ start }: CallNode): string | undefined => {
    const call = this.#calls.get(start.event.id);
    return call && placeOf(call);
  };

  /** The receiver and the label that `record` gives a call. */
  namesOf({ start }: CallNode): { readonly participant?: string | undefined; readonly label?: string } {
    const call = this.#calls.get(start.event.id);
    return call === undefined ? {} : { participant: call.callee.participant, label: labelOf(call.callee, call.node) };
  }

  /** The label that `record` gives the route of a request. */
  routeOf({ start }: CallNode): string | undefined {
    const call = this.#calls.get(start.event.id);
    return this.#recorded.entries.routes.find(({ calls }) => calls.some((one) => one === call))?.label;
  }

  /** What `record` draws, and the wanted calls. A call that `isLeftOut` is drawn only if it is wanted. */
  asRecorded(wanted: Wanted, isLeftOut: (from: string, to: string, node: CallNode) => boolean): Drawing | undefined {
    const entry = this.#entryOf(wanted);
    const verified = entry && drawAlone(entry, this.#recorded);
    if (verified === undefined) return undefined;
    const { flow, choice, candidates } = verified;
    const leftOut = candidates.filter(({ sending: { from, to, call } }) => isLeftOut(from, to, call.node));
    const rest = [...choice].filter(([message]) => !leftOut.some((one) => one.message === message));
    return flow.drawing(choiceOf(flow, wanted, new Map(rest), choice));
  }

  /** Only the wanted calls. A reply that ends the flow early is drawn if `hasExit` wants its label. */
  asWanted(wanted: Wanted, hasExit: (label: string) => boolean): Drawing | undefined {
    const entry = this.#entryOf(wanted);
    if (entry === undefined) return undefined;
    const isWanted = (call: Call): boolean => wanted.drawn.has(placeOf(call)) || wanted.added.has(placeOf(call));
    // Only a call with a role tells two runs apart, and only a write keeps an earlier callback inside its caller.
    for (const call of [...this.#calls.values()].filter(isWanted)) {
      call.role ||= ROLE.helper;
      call.effect = ROLE.write;
      call.enclosesCallback = wanted.enclosing.has(placeOf(call));
    }
    const { entries } = this.#recorded;
    const flow = new Flow(entry, entries);
    const choice = choiceOf(flow, wanted, new Map([['', new Set(['with reply'])]]), new Map());
    const drawing = flow.drawing(choice);
    const exits = drawnArrows<Arrow>(drawing).filter(({ isExit, text }) => isExit === true && !hasExit(text));
    const rejected = new Set(exits.map(({ message }) => replyKeyOf(message)));
    return rejected.size === 0 ? drawing : new Flow(entry, entries, rejected).drawing(choice);
  }

  #entryOf({ runs, receiver }: Wanted): Entry | undefined {
    const { entries } = this.#recorded;
    const calls = runs.flatMap(({ start }) => this.#calls.get(start.event.id) ?? []);
    const own = new Set(calls);
    const route = entries.routes.find((one) => one.calls.some((call) => own.has(call)));
    const handled = entries.routes.flatMap((one) => one.calls).filter((call) => own.has(call));
    if (route !== undefined) return { ...route, receiver, calls: handled };
    const entry = entries.ofFunction(calls[0]?.callee.key ?? '');
    return entry && { ...entry, receiver, calls };
  }
}

/** Adds the wanted messages, each with the changes that `known` has for it. */
function choiceOf(flow: Flow, wanted: Wanted, start: Choice, known: Choice): Choice {
  const choice = new Map(start);
  for (const { message, call } of wantedIn(flow, flow.top, wanted, start).sendings) {
    const slot: Change[] = wanted.replied.has(placeOf(call)) ? ['with empty reply'] : [];
    choice.set(message, new Set([...(choice.get(message) ?? known.get(message) ?? []), ...slot]));
  }
  return choice;
}

interface Found {
  readonly sendings: readonly Sending[];
  readonly hasAdded: boolean;
}

/** A call that is not drawn yet is needed if it leads to an added one. */
function wantedIn(flow: Flow, nesting: Nesting, wanted: Wanted, chosen: Choice): Found {
  const sent = nesting.activations
    .flatMap((activation) => activation.sent)
    .filter((one) => one.ended === undefined && one.call.role > ROLE.none && isDrawable(one, nesting));
  const groups = nesting.participants.length > DEPTH_MAX ? [] : groupsOf(sent, ({ message }) => message);
  const found = groups.map((same): Found => {
    const has = (places: Wanted['drawn']): boolean => same.some(({ call }) => places.has(placeOf(call)));
    const inner = wantedIn(flow, flow.inside(same, nesting), wanted, chosen);
    const hasAdded = inner.hasAdded || has(wanted.added);
    const isDrawn = hasAdded || has(wanted.drawn) || chosen.has(same[0].message);
    return { sendings: isDrawn ? [...same, ...inner.sendings] : [], hasAdded };
  });
  return { sendings: found.flatMap(({ sendings }) => sendings), hasAdded: found.some(({ hasAdded }) => hasAdded) };
}
