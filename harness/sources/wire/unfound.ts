/** The drawn arrows that the wire cannot show, each with the cause. */
import { enclosingOperands, type PlacedOperand } from '../../core/contract/index.ts';
import type { WireFacts } from '../../core/trace/index.ts';
import { isOnRoute, isReply, isToItself, type WireArrow, type WireDiagram } from './arrows.ts';
import type { Found, WireReading } from './types.ts';

/** An arrow that is left out of the check, which blocks a pass. */
export interface Unfound {
  readonly arrow: WireArrow;
  readonly cause: string;
  /** Its message may still come. */
  readonly isAwaited: boolean;
}

/** An arrow that some run has had is required of the others. So is a reply, if its sender uses our proxy, and a sync. */
export function unfoundArrows(wire: WireReading, facts: WireFacts): readonly Unfound[] {
  const { arrows } = wire.diagram;
  const found = wire.runs.flatMap((run) => run.found);
  const seen = new Set(found.map(({ arrow }) => arrow));
  if (seen.size === 0) return [];
  const isDue = dueTest(seen, wire.diagram);
  const callsOf = ({ calls }: WireArrow): readonly Found[] =>
    found.filter(({ arrow }) => arrow.target.messages.some(({ index }) => calls.includes(index)));
  const isMissing = (arrow: WireArrow): boolean =>
    isReply(arrow) &&
    callsOf(arrow).some(({ message }) => message.isBack ?? facts.messages.some((one) => isOnRoute(one, arrow)));
  const ofSyncs = arrows.flatMap((arrow) =>
    arrow.isSync && facts.diskObstacle !== undefined ? { arrow, cause: facts.diskObstacle, isAwaited: false } : [],
  );
  const ofMessages = arrows
    .filter((arrow) => !arrow.isSync || obstacleTo(arrow) !== undefined)
    .flatMap((arrow) => {
      const obstacle = obstacleTo(arrow);
      if (seen.has(arrow) || isMissing(arrow) || (obstacle === undefined && !isDue(arrow))) return [];
      const isAwaited = arrow.senders.length > 0 && arrow.receivers.length > 0;
      return { arrow, cause: obstacle ?? causeOf(arrow, wire, facts), isAwaited };
    });
  return [...ofMessages, ...ofSyncs];
}

/** Why no run has begun, if none has. */
export function whyNoRun(wire: WireReading, facts: WireFacts): readonly Unfound[] {
  const arrows = wire.runs.some(({ found }) => found.length > 0) ? [] : wire.diagram.arrows.slice(0, 1);
  return arrows.map((arrow) => ({ arrow, cause: obstacleTo(arrow) ?? causeOf(arrow, wire, facts), isAwaited: false }));
}

/** An arrow is due unless it is in a branch or loop of which no arrow has occurred. */
export function dueTest(seen: ReadonlySet<WireArrow>, diagram: WireDiagram): (arrow: WireArrow) => boolean {
  const { fragments = [], fanOuts = [] } = diagram.contract;
  const around = enclosingOperands(fragments);
  const isChoice = ({ at, fragment }: PlacedOperand): boolean =>
    ['alt', 'opt', 'break', 'loop'].includes(fragment.kind) && !fanOuts.some((one) => one.fragment === at.fragment);
  const taken = new Set(
    [...seen]
      .filter(({ target }) => target.arrows.length === 1)
      .flatMap(({ message }) => around(message.drawn).map(({ operand }) => operand)),
  );
  return ({ target }) =>
    target.arrows.some((drawn) => around(drawn).every((placed) => !isChoice(placed) || taken.has(placed.operand)));
}

function obstacleTo(arrow: WireArrow): string | undefined {
  const { senders, receivers, target } = arrow;
  if (senders.length === 0) return `${target.from.name} is not under "nodes"`;
  if (receivers.length === 0) return `${target.to.name} is not under "nodes"`;
  return isToItself(arrow) ? `it stays inside ${target.from.name}, and no line of that log has its words` : undefined;
}

function causeOf(arrow: WireArrow, { links }: WireReading, { messages }: WireFacts): string {
  const { from, to, template } = arrow.target;
  const route = `from ${from.name} to ${to.name}`;
  const onRoute = messages.filter((message) => isOnRoute(message, arrow));
  if (onRoute.length === 0)
    return `no proxy saw a message ${route}; either none is sent, or the sender must get the other's address from its command, or announce its {public.address}`;
  const heartbeats = onRoute.filter((message) => links.isHeartbeat(message));
  if (heartbeats.length === onRoute.length)
    return `the link ${route} is busy between runs, and no message on it has the run's ID; pass {run} to the client, and turn off encryption and compression`;
  if (heartbeats.some(({ form }) => form === 'binary'))
    return `no further message ${route} has the run's ID, and a binary one without it looks like a heartbeat`;
  return template === undefined
    ? `no message ${route} is left for it; it is not sent, has no {run} on a busy link, or shares a message with another arrow`
    : `no request ${route} has that method and path`;
}
