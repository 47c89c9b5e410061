/** Decides which arrows a run must show, and which it cannot because of a mock or an unknown participant. */
import type { CallArrow } from './arrows.ts';
import { isRelay } from './call-fit.ts';
import { hasBody } from './call-tree.ts';
import type { CallDiagram } from './diagram.ts';
import { isMocked, type DrawnCall, type Run } from './steps.ts';

/** What a run asks of a message. One that is neither required nor optional is left out. */
export type Demand = 'required' | 'optional' | 'mocked' | 'unobservable';

/** By message. */
export type Demands = ReadonlyMap<number, Demand>;

/**
 * The demand on each message of a run. An arrow that the run may be unable to show is checked if a call fits it, and
 * is not required otherwise.
 */
export function demandsOf(diagram: CallDiagram, run: Run): Demands {
  const { entry, calls } = run;
  const demands = new Map<number, Demand>();
  const callsOf = (message: number | undefined): Run['calls'] =>
    message === undefined ? calls.slice(0, 1) : calls.filter(({ messages }) => messages.includes(message));
  for (const [message, { parent }] of diagram.layers) {
    if (!entry.scope.has(message)) continue;
    const arrow = diagram.arrows.get(message);
    const outer = parent === undefined || arrow === entry.arrow ? 'required' : (demands.get(parent) ?? 'unobservable');
    if (arrow === undefined || arrow === entry.arrow) {
      demands.set(message, arrow === undefined ? (demands.get(parent ?? -1) ?? 'unobservable') : 'required');
      continue;
    }
    const own = callsOf(message);
    const isBehindMock =
      outer === 'mocked' ||
      message < (run.startsAt ?? 0) ||
      !callsOf(parent).every((call) => showsInside(diagram, run, call, parent));
    const hidden = isBehindMock ? 'mocked' : outer === 'required' ? hiddenIn(diagram, run, arrow) : 'unobservable';
    const isSeen = own.some(({ isOptional }) => !isOptional) || (arrow.mayRepeat && own.length > 0);
    // In a loop, the same call may be a mock in one iteration and real in the next.
    const mayVary = outer === 'optional' || (isBehindMock && callsOf(parent).length > 1);
    demands.set(
      message,
      hidden === undefined || (isSeen && !mayVary) ? 'required' : own.length > 0 ? 'optional' : hidden,
    );
  }
  return demands;
}

/** Whether the receiver's code ran in a call. It may not have behind a bus, whose handlers can be mocks. */
function showsInside(diagram: CallDiagram, { calls, entered }: Run, call: DrawnCall, message = -1): boolean {
  const arrow = diagram.arrows.get(message);
  if (!hasBody(call.node) || arrow === undefined || !isRelay(arrow, diagram.calleeOf(call.node)))
    return hasBody(call.node);
  return entered.has(arrow.message.to) || calls.some(({ sender }) => sender === call);
}

/** Why a run in which the arrow's sender ran may not show the arrow. Undefined if it must. */
function hiddenIn(diagram: CallDiagram, run: Run, arrow: CallArrow): Demand | undefined {
  const { participants, facts } = diagram;
  const { from, to, index } = arrow.message;
  if (
    arrow.unsettled !== undefined ||
    arrow.kind === 'stale' ||
    arrow.kind === 'unrecorded' ||
    diagram.gapOf(arrow) !== undefined
  )
    return 'unobservable';
  const isCalled = run.calls.some(({ messages }) => messages.includes(index));
  if (!isCalled && run.guessed.has(arrow) && !arrow.isLocked) return 'unobservable';
  const isBridged = (diagram.arrows.get(arrow.parent ?? -1)?.message.to ?? run.entry.lifeline) !== from;
  if (isBridged && !run.entered.has(from)) return 'unobservable';
  // A framework has no recorded call sites, so its call to a mock leaves no trace.
  const hasCallSites = participants.isCertain(from) && !isRequestTo(diagram, arrow.parent) && !facts.unseenMocks;
  if (!isCalled && !hasCallSites && isMocked(diagram, to, run.mocked)) return 'mocked';
  if (!isCalled && run.ownMocks.has(from)) return 'mocked';
  if (arrow.kind === 'named') return undefined;
  if (arrow.kind === 'prose' && from !== to && participants.isCertain(to))
    return !isCalled && (run.unknownMocks.has(from) || isMocked(diagram, to, run.mocked)) ? 'mocked' : undefined;
  // If one drawn request or statement to this receiver was recorded, the others would have been too.
  const isReceiverSeen = run.calls.some(
    ({ node, messages, isOptional, sender }) =>
      sender !== undefined &&
      !isOptional &&
      node.start.event.span?.protocol !== 'other' &&
      messages.some((other) => diagram.contract.messages[other]?.to === to),
  );
  return isReceiverSeen && from !== to && isTechnical(arrow) ? undefined : 'unobservable';
}

const isRequestTo = ({ arrows }: CallDiagram, message: number | undefined): boolean =>
  arrows.get(message ?? -1)?.kind === 'request';

const isTechnical = ({ kind, message }: CallArrow): boolean =>
  kind === 'request' || /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u.test(message.match.label ?? '');
