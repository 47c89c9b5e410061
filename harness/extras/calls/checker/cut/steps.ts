/** Puts the starts and ends of a run's calls in the order in which their messages were sent. */
import type { Contract } from '../../../../core/contract/index.ts';
import { append } from '../../../../core/base/collections/index.ts';
import { endOf, startOf } from '../call-tree.ts';
import { repliesOf } from '../diagram/replies.ts';
import { isInside, type DrawnCall, type Step } from './run.ts';

/** The steps of these calls, which are listed after their senders. */
export function stepsOf(contract: Contract, calls: readonly DrawnCall[]): Step[] {
  const steps = calls
    .flatMap((call): Step[] => [
      { call, isEnd: false, position: startOf(call.node) },
      { call, isEnd: true, position: endOf(call.node) },
    ])
    .sort((one, other) => one.position - other.position);
  return withHandOffs(contract, withHandOns(contract, steps)).filter(({ position }) => position < Infinity);
}

/** Whether each message that the step may be is drawn below this one. An end without a drawn reply is below all. */
function isDrawnAfter(contract: Contract, { call, isEnd }: Step, message: number): boolean {
  const isLater = (one: number): boolean => {
    const replies = repliesOf(contract, one);
    return replies.length === 0 || replies.some((reply) => reply.message.index > message);
  };
  return call.messages.every((one) => (isEnd ? isLater(one) : one > message));
}

/** A call that was handed the rest of the work has replied when the work that is drawn below its reply begins. */
function withHandOns(contract: Contract, steps: readonly Step[]): Step[] {
  const repliesFor = ({ messages }: DrawnCall): number[] =>
    messages.flatMap((one) => repliesOf(contract, one)).map(({ message }) => message.index);
  const open = new Set<DrawnCall>();
  const replied = new Set<DrawnCall>();
  return steps.flatMap((step): Step[] => {
    const { call, isEnd, position } = step;
    const inside = isEnd ? [...open].reverse().filter((one) => one.hasHandedOn && isInside(one, call)) : call.continues;
    const ended = inside.filter(
      (one) => open.has(one) && repliesFor(one).some((reply) => isDrawnAfter(contract, step, reply)),
    );
    for (const one of ended) {
      open.delete(one);
      replied.add(one);
    }
    if (isEnd) open.delete(call);
    else open.add(call);
    const replies = ended.map((one): Step => ({ call: one, isEnd: true, position: position - 1, isHandOn: true }));
    return replied.has(call) ? replies : [...replies, step];
  });
}

/** A one-way message is sent when its work is handed off, and the calls inside it move with it. */
function withHandOffs(contract: Contract, steps: readonly Step[]): Step[] {
  const isOneWay = ({ matches }: DrawnCall): boolean => matches.every(({ arrow }) => arrow.message.oneWay);
  const earlier = new Map<DrawnCall | undefined, Step[]>();
  const targets = new Map<DrawnCall | undefined, Step>();
  const moved = new Map<Step, Step[]>();
  const staying = steps.filter((step) => {
    const { call, isEnd } = step;
    const handler = isEnd ? call : call.sender;
    const own = !isEnd && isOneWay(call) ? drawnPlace(contract, call, earlier.get(handler) ?? [], moved) : undefined;
    const target = targets.get(handler) ?? own;
    if (target === undefined) append(earlier, handler, step);
    else {
      targets.set(call, target);
      append(moved, target, { ...step, position: target.position - 1 });
    }
    return target === undefined;
  });
  return staying.flatMap((step) => [...(moved.get(step) ?? []), step]);
}

/** When the caller handed the call to a queue, timer or thread, in whole microseconds, if that was recorded. */
function handOffOf({ node: { call, start } }: DrawnCall): number | undefined {
  return call.queuedMs === undefined ? undefined : Math.round(((start.event.time ?? 0) - call.queuedMs) * 1000);
}

/**
 * The first step of the sender that is drawn below a one-way call, and that happened while its work was waiting. If the
 * hand-off was not recorded, only a call that starts after its sender's end is known to have waited.
 */
function drawnPlace(
  contract: Contract,
  call: DrawnCall,
  before: readonly Step[],
  moved: ReadonlyMap<Step, Step[]>,
): Step | undefined {
  const handOff = handOffOf(call);
  if (handOff === undefined && before.at(-1)?.isEnd !== true) return undefined;
  const [message = 0] = call.messages;
  const waited = before.slice(before.findLastIndex((step) => handOff !== undefined && isBefore(step, handOff)) + 1);
  // In a loop, each iteration gets one message.
  const isFree = (step: Step): boolean =>
    step.isEnd || !moved.get(step)?.some((one) => one.call.messages[0] === message);
  return waited.find((step) => isDrawnAfter(contract, step, message) && isFree(step));
}

/** The calls of one piece of work share their hand-off, and keep their order. */
function isBefore({ call, isEnd }: Step, handOff: number): boolean {
  const { time = 0 } = (isEnd ? call.node.end : call.node.start)?.event ?? {};
  return time * 1000 < handOff || (!isEnd && handOffOf(call) === handOff);
}
