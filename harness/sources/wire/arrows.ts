/** The arrows of a diagram, with the nodes at their ends. */
import {
  callsOfReply,
  enclosingOperands,
  lifelineNamed,
  waitsOf,
  type Contract,
  type ContractMessage,
  type FanOut,
  type Waits,
} from '../../core/contract/index.ts';
import {
  targetsOf,
  WIRE_CLIENT,
  WIRE_DISK,
  type Target,
  type WireMessage,
  type WireRecord,
} from '../../core/trace/index.ts';
import { stemsIn } from './kinds.ts';

/** Equal arrows are one, since no message can tell them apart. */
export interface WireArrow {
  readonly target: Target;
  /** That of the first of them. */
  readonly message: ContractMessage;
  /** The nodes that may be at each end. None for a participant that is neither a node nor the client. */
  readonly senders: readonly string[];
  readonly receivers: readonly string[];
  /** It goes to the disk of a node, or comes back from there. */
  readonly isSync: boolean;
  /** The stems of its label. */
  readonly stems: ReadonlySet<string>;
  /** The messages that it may answer. A solid arrow has some if it goes back along an open call. */
  readonly calls: readonly number[];
  /** The fan-out whose member is at one of its ends. */
  readonly fanOut: FanOut | undefined;
  /** The most times that a run has it between two nodes. Infinity in a loop. */
  readonly most: number;
}

/** A diagram on one cluster. */
export interface WireDiagram extends Waits {
  readonly contract: Contract;
  readonly arrows: readonly WireArrow[];
}

/** They stand in many labels and messages, and say nothing about either. */
const FILLERS = stemsIn('a an the to of for in on and or with from by is');

const DISKS = [WIRE_DISK];

export function diagramOn(contract: Contract, nodes: WireRecord['nodes']): WireDiagram {
  const waits = waitsOf(contract);
  const nodesAt = nodeFinder(contract, nodes);
  const arrows = targetsOf(contract).flatMap((target) =>
    target.messages.slice(0, 1).map((message) => ({
      target,
      message,
      senders: nodesAt(message.from),
      receivers: nodesAt(message.to),
      isSync: [message.from, message.to].some((end) => nodesAt(end) === DISKS),
      stems: stemsIn(target.label.replace(/\{[^{}]*\}/g, '')).difference(FILLERS),
      calls: target.messages.flatMap(callsOf),
      ...repetitionOf(message, target, waits),
    })),
  );
  return { ...waits, contract, arrows: arrows.filter(({ message }) => message.match.when !== 'false') };
}

const callsOf = (message: ContractMessage): readonly number[] =>
  message.kind === 'reply' ? callsOfReply(message) : (message.match.orReply?.calls ?? []);

/** The client is the first other participant that sends to a node. */
function nodeFinder({ lifelines, messages }: Contract, nodes: WireRecord['nodes']) {
  const byLifeline = new Map<number | null, readonly string[]>(
    Object.entries({ [WIRE_DISK]: DISKS, ...nodes }).map(([name, names]) => [lifelineNamed(lifelines, name), names]),
  );
  const request = messages.find(({ from, to }) => !byLifeline.has(from) && byLifeline.has(to));
  if (request !== undefined) byLifeline.set(request.from, [WIRE_CLIENT]);
  return (lifeline: number | null): readonly string[] => byLifeline.get(lifeline) ?? [];
}

function repetitionOf(
  { drawn, from, to }: ContractMessage,
  { contract: { fragments = [], fanOuts = [] }, messages }: Target,
  { areBeside }: Waits,
): Pick<WireArrow, 'fanOut' | 'most'> {
  const around = enclosingOperands(fragments);
  const fanOutAt = (at: { fragment: number; operand: number }): FanOut | undefined =>
    fanOuts.find(({ fragment, operand }) => fragment === at.fragment && operand === at.operand);
  const isOwn = (fanOut: FanOut | undefined): boolean => [from, to].includes(fanOut?.lifeline ?? -1);
  const isInLoop = messages
    .flatMap((one) => around(one.drawn))
    .some(({ at, fragment }) => (fragment.kind === 'loop' || fanOutAt(at) !== undefined) && !isOwn(fanOutAt(at)));
  const inOneBranch = messages.filter((one, at) => !messages.slice(0, at).some((other) => areBeside(one, other)));
  return {
    fanOut: around(drawn)
      .map(({ at }) => fanOutAt(at))
      .find(isOwn),
    most: isInLoop ? Infinity : inOneBranch.length,
  };
}

/** Whether the message goes between nodes that may be the arrow's ends. Only a log shows an arrow to a node itself. */
export const isOnRoute = ({ from, to, form }: WireMessage, arrow: WireArrow): boolean =>
  arrow.senders.includes(from) && arrow.receivers.includes(to) && (form === 'log') === isToItself(arrow);

export const isToItself = ({ message }: WireArrow): boolean => message.from === message.to;

export const isToDisk = ({ isSync, senders }: WireArrow): boolean => isSync && !senders.includes(WIRE_DISK);

export const isReply = ({ message }: WireArrow): boolean => message.kind === 'reply';

export const isOfClient = ({ senders, receivers }: WireArrow): boolean =>
  [...senders, ...receivers].includes(WIRE_CLIENT);

export const isAnswer = (arrow: WireArrow): boolean => isReply(arrow) || isOfClient(arrow);

/** The arrows that may answer this one. */
export const repliesTo = ({ target }: WireArrow, { arrows }: WireDiagram): readonly WireArrow[] =>
  arrows.filter(({ calls }) => target.messages.some(({ index }) => calls.includes(index)));

/** Whether one of the arrows of `later` waits for one of `earlier`. */
export const mayWaitFor = (later: WireArrow, earlier: WireArrow, { waitsFor }: WireDiagram): boolean =>
  later.target.messages.some((one) => earlier.target.messages.some((other) => waitsFor(one, other)));

/** The member at one end of a message of this arrow, or else its receiver. */
export const memberOf = ({ fanOut, message }: WireArrow, { from, to }: Pick<WireMessage, 'from' | 'to'>): string =>
  fanOut?.lifeline === message.from ? from : to;
