/** Groups the events of a run into copies of fan-outs, once the monitor has said which message each one is. */
import type { Contract } from '../../contract/index.ts';
import { getOrCompute, groupsOf } from '../../base/collections/index.ts';
import { positionsOf } from '../automaton/letters.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import { messageAt, pathsAround, repeats, type PlacedFanOut } from './layout.ts';
import { ByCause, type Cast } from './nodes.ts';
import { addressOf, type Placed } from './place-events.ts';
import { castWithin, type Recipients, type RunGroup } from './run-group.ts';

/** An event, and the message that the monitor consumed it as. */
export interface Consumed extends Placed {
  readonly message: number;
}

/** The send or the receipt of an event. */
export interface End {
  readonly of: Consumed;
  readonly isReceipt: boolean;
  readonly position: number;
}

/** One pass through a fan-out. A loop around the fan-out makes several. */
export interface Visit extends Recipients {
  readonly fanOut: PlacedFanOut;
  /** The members of the fan-outs around it. */
  readonly outer: Cast;
  /** By member, in the order in which they began. */
  readonly copies: Map<string, Consumed[]>;
  readonly start: End;
}

/** Sorts ends in the order of the trace. */
export const byPosition = (one: End, other: End): number => one.position - other.position;

/** Whether the trace proves that one end came before another. */
export const isBefore = (order: TraceOrder | null, one: End, other: End): boolean =>
  order === null
    ? one.position < other.position
    : order.proven.isBefore(order.proven.endAt(one.position), order.proven.endAt(other.position));

/** A number for the message and the side of an end. */
export const occurrenceOf = ({ of, isReceipt }: End): number => 2 * of.message + Number(isReceipt);

/** The send of an event. */
export const sendOf = (of: Consumed, order: TraceOrder | null): End => ({
  of,
  isReceipt: false,
  position: positionsOf(of.event, order?.proven ?? null).position,
});

/** The ends of an event. A lost one has no receipt. */
export function endsOf(of: Consumed, order: TraceOrder | null): End[] {
  const { position, received = position } = positionsOf(of.event, order?.proven ?? null);
  const send = { of, isReceipt: false, position };
  return of.event.sourced.event.kind === 'lost' ? [send] : [send, { of, isReceipt: true, position: received }];
}

/** The visits of a fan-out, in order, for each copy of the fan-outs around it. */
export function visitsOf(
  group: RunGroup,
  fanOut: PlacedFanOut,
  events: readonly Consumed[],
  order: TraceOrder | null,
): Visit[][] {
  const own = events.filter(({ message }) => fanOut.messages.has(message));
  return groupsOf(own, ({ cast }) => addressOf(castWithin(cast, fanOut.outer))).map((some) => {
    const visits: Visit[] = [];
    const byCause = new ByCause<number>();
    const byMember = new Map<string, Position>();
    for (const event of some) {
      const member = event.cast.get(fanOut.lifeline) ?? '';
      const position = getOrCompute(byMember, member, (): Position => ({
        begun: -1,
        requests: [],
        answers: new Map(),
      }));
      const linked = event.event.sourced.event.kind === 'reply' ? byCause.likely(event.event) : undefined;
      const at = linked ?? advance(group.contract, visits, event, position, order);
      const outer = castWithin(event.cast, fanOut.outer);
      visits[at] ??= {
        ...group.recipientsOf(fanOut, outer),
        fanOut,
        outer,
        copies: new Map(),
        start: sendOf(event, order),
      };
      getOrCompute(visits[at].copies, member, () => []).push(event);
      byCause.set(event.event, at);
    }
    return visits;
  });
}

/** The receipt of the first message of a member's copy. */
interface Request {
  readonly visit: number;
  readonly receipt: End;
}

/** How far a member has come with one arrow that it sends. */
interface Answers {
  /** That of the latest event. */
  readonly visit: number;
  /** The number of requests that had been sent by then, and those of them that had not arrived. */
  readonly sent: number;
  readonly inFlight: readonly Request[];
}

interface Position {
  /** The visit of the member's latest copy. */
  begun: number;
  /** Those that were not lost. */
  readonly requests: Request[];
  /** By message. */
  readonly answers: Map<number, Answers>;
}

/** Returns the visit of an event. If a copy may be empty, its member may have missed some. */
function advance(
  contract: Contract,
  visits: readonly Visit[],
  event: Consumed,
  position: Position,
  order: TraceOrder | null,
): number {
  const [first] = visits;
  if (position.begun >= 0 && first !== undefined && !beginsCopy(contract, visits[position.begun] ?? first, event))
    return continuedVisit(contract, first.fanOut, event, position, order);
  position.begun = Math.max(position.begun + 1, first?.fanOut.mayBeEmpty === true ? visits.length - 1 : 0);
  const [, receipt] = endsOf(event, order);
  if (receipt !== undefined) position.requests.push({ visit: position.begun, receipt });
  return position.begun;
}

/** A member answers the latest request that has reached it since it last sent this arrow, or else the same as then. */
function continuedVisit(
  contract: Contract,
  { first, lifeline }: PlacedFanOut,
  event: Consumed,
  { begun, requests, answers }: Position,
  order: TraceOrder | null,
): number {
  if (first.includes(event.message)) return begun;
  const latest = requests.at(-1)?.visit ?? 0;
  if (messageAt(contract, event.message).from !== lifeline) return latest;
  const previous = answers.get(event.message) ?? { visit: latest, sent: 0, inFlight: [] };
  const open = [...previous.inFlight, ...requests.slice(previous.sent)];
  const isInFlight = ({ receipt }: Request): boolean =>
    messageAt(contract, receipt.of.message).to === lifeline && isBefore(order, sendOf(event, order), receipt);
  const { visit } = open.findLast((request) => !isInFlight(request)) ?? previous;
  answers.set(event.message, { visit, sent: requests.length, inFlight: open.filter(isInFlight) });
  return visit;
}

/** A member's next copy begins when a first arrow happens again, in a loop around the fan-out. */
function beginsCopy(contract: Contract, { fanOut, copies }: Visit, { message, cast }: Consumed): boolean {
  const [outside, inside] = pathsAround(contract, fanOut, message);
  const isAgain = copies.get(cast.get(fanOut.lifeline) ?? '')?.some((one) => one.message >= message) === true;
  return isAgain && fanOut.first.includes(message) && outside.some(repeats) && !inside.some(repeats);
}
