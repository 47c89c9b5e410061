/** Puts the starts and ends of a run's calls in the order in which their messages were sent. */
import type { SourcedEvent } from '../../../traces/trace/index.ts';
import type { CallNode } from './call-tree.ts';
import type { CallDiagram } from './diagram.ts';

/** A call that fits at least one arrow of the run. */
export interface DrawnCall {
  readonly node: CallNode;
  readonly messages: readonly number[];
  /** It may also be an undrawn call, because only its participants fit or because its arrow may repeat. */
  readonly isOptional: boolean;
  /** The drawn call that its sender was handling. */
  readonly sender: DrawnCall | undefined;
  /** The position at which it handed the request on to a later participant, as middleware does. */
  handsOnAt?: number;
}

/** The start or the end of a drawn call. */
export interface Step {
  readonly call: DrawnCall;
  readonly isEnd: boolean;
  readonly sourced: SourcedEvent;
  readonly position: number;
}

/** The steps of these calls, which are listed after their senders. */
export function stepsOf(diagram: CallDiagram, calls: readonly DrawnCall[]): Step[] {
  const steps = calls.flatMap(endsOf).sort((one, other) => one.position - other.position);
  const isOneWay = ({ messages }: DrawnCall): boolean =>
    messages.every((one) => diagram.contract.messages[one]?.oneWay);
  if (!calls.some(isOneWay)) return steps;
  const targets = new Map<DrawnCall | undefined, Step>();
  const moved = new Map<Step, Step[]>();
  const own = new Map<DrawnCall | undefined, Step[]>();
  const staying = steps.filter((step) => {
    const { call, isEnd } = step;
    const before = own.get(call.sender) ?? [];
    const mayMove = !isEnd && isOneWay(call) && !targets.has(call.sender);
    const target = mayMove ? drawnPlace(diagram, call, before, moved) : targets.get(isEnd ? call : call.sender);
    if (target === undefined) {
      if (isEnd) own.get(call)?.push(step);
      else own.set(call, []).get(call.sender)?.push(step);
      return true;
    }
    // The calls inside a background call move with it.
    targets.set(call, target);
    if (!moved.has(target)) moved.set(target, []);
    moved.get(target)?.push({ ...step, position: target.position - 1 });
    return false;
  });
  return staying.flatMap((step) => [...(moved.get(step) ?? []), step]);
}

function endsOf(call: DrawnCall): Step[] {
  const { start, end } = call.node;
  const begin = { call, isEnd: false, sourced: start, position: start.event.seq };
  if (end === undefined) return [begin];
  return [begin, { call, isEnd: true, sourced: end, position: Math.min(end.event.seq, call.handsOnAt ?? Infinity) }];
}

/** When the caller handed the call to a queue, timer or thread, in whole microseconds, if that was recorded. */
function handOffOf({ node: { call, start } }: DrawnCall): number | undefined {
  return call.queuedMs === undefined ? undefined : Math.round(((start.event.time ?? 0) - call.queuedMs) * 1000);
}

/**
 * A one-way message is sent when its work is handed off. Returns the first step of its sender that is drawn after it and
 * that happened while the work was waiting. If the hand-off was not recorded, only a call that starts after its sender's
 * reply is known to have waited.
 */
function drawnPlace(
  { returns }: CallDiagram,
  call: DrawnCall,
  before: readonly Step[],
  moved: ReadonlyMap<Step, Step[]>,
): Step | undefined {
  const handOff = handOffOf(call);
  if (handOff === undefined && before.at(-1)?.isEnd !== true) return undefined;
  const [message = -1] = call.messages;
  // The calls of one piece of work keep their order.
  const isEarlier = (step: Step): boolean =>
    handOff !== undefined &&
    ((step.sourced.event.time ?? 0) * 1000 < handOff ||
      (!step.isEnd && Math.abs((handOffOf(step.call) ?? 0) - handOff) < 1));
  const waited = before.slice(before.findLastIndex(isEarlier) + 1);
  const isDrawnLater = ({ isEnd, call: { messages } }: Step): boolean =>
    messages.every((one) =>
      isEnd ? (returns.get(one)?.some((reply) => reply.message > message) ?? true) : one > message,
    );
  // In a loop, each iteration gets one message.
  const isFree = (step: Step): boolean => moved.get(step)?.some((one) => one.call.messages[0] === message) !== true;
  return waited.find((step) => isDrawnLater(step) && (step.isEnd || isFree(step)));
}
