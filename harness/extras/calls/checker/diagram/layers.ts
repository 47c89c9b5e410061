/** Reads a diagram as nested calls: which arrows are drawn inside which call, and which arrows end a call. */
import { AMBIGUOUS_REPLY, NOT_A_CALL, readStatusRule } from '../../../../core/contract/index.ts';
import type { Contract, ContractMessage, DrawnArrow } from '../../../../core/contract/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { policyOf } from '../policy.ts';
import { namesOf, textOfMessage } from '../resolve/names.ts';
import { areExclusive, fragmentsAround, isBranch, isInTerm, sectionOf } from './fragments.ts';
import { contractForCalls, hasMark } from './marks.ts';

/** A message's place among the drawn calls. */
export interface Layer {
  readonly kind: 'call' | 'reply' | 'other';
  readonly message: ContractMessage;
  readonly drawn: DrawnArrow;
  /** For a call: the call that its sender is handling. For a reply: the call that it ends, which may skip layers. */
  readonly parent: number | undefined;
  /** Why the message is neither a call nor the end of one. */
  readonly reason?: string;
}

/** By message, in diagram order. */
export type Layers = ReadonlyMap<number | undefined, Layer>;

/** The layer of each message that the term contains. */
export const layersOf = perContract((contract): Layers => {
  const layers = new Map<number | undefined, Layer>();
  const opening: Layer[] = [];
  for (const message of contract.messages) {
    const drawn = contract.drawn[message.drawn];
    if (drawn === undefined || !isInTerm(contract, message.index)) continue;
    const layer = placed(contract, layers, { kind: 'call', message, drawn, parent: undefined }, opening);
    layers.set(message.index, layer);
    if (opensLayer(contract, layer)) opening.push(layer);
  }
  for (const [index, layer] of layers)
    if (layer.kind === 'reply' && !endsItsCall(contract, layers, layer))
      layers.set(index, asCallback(contract, layer, opening));
  return withoutNonCalls(contract, layers);
});

/** An arrow back to one of the callers is a reply, unless it is solid and shows code. */
function placed(contract: Contract, layers: Layers, layer: Layer, opening: readonly Layer[]): Layer {
  const { from, to, otherCalls } = layer.message;
  if (otherCalls !== undefined) return notACall(layer, AMBIGUOUS_REPLY.reason);
  const handled = handledBy(contract, layers, layer, opening);
  const callers = handled === undefined ? [] : [handled, ...callsAround(layers, handled)];
  const ended = callers.find(({ message }) => message.from === to);
  const isProse = !showsCode(contract, layer);
  const mayReply = from !== to && (isDashed(layer) || isProse);
  if (mayReply && ended !== undefined) return { ...layer, kind: 'reply', parent: ended.message.index };
  if (mayReply && answersHiddenCall(contract, layer)) return notACall(layer, 'it answers an unobservable call');
  return isProse && isToPerson(contract, layer) ? notACall(layer) : { ...layer, parent: handled?.message.index };
}

function handledBy(contract: Contract, layers: Layers, layer: Layer, opening: readonly Layer[]): Layer | undefined {
  const latest = latestCallTo(contract, layer, opening);
  if (latest === undefined || isInLaterSection(contract, layers, latest, layer)) return undefined;
  const own = [latest, ...callsAround(layers, latest)].filter(({ message }) => message.to === layer.message.from);
  return own.find((call) => !isOver(contract, layers, call, layer)) ?? own.at(-1);
}

/** A call back to a participant is over below its loop or branch, and below the reply that the participant waits for. */
function isOver(contract: Contract, layers: Layers, call: Layer, { message: sent }: Layer): boolean {
  const { index, to, oneWay } = call.message;
  const awaited = callsAround(layers, call).find(({ message }) => message.from === to);
  const hasReply = [...layers.values()]
    .filter(({ kind, parent }) => kind === 'reply' && parent === awaited?.message.index)
    .some(({ message }) => message.index > index && !areExclusive(contract, message.index, sent.index));
  const left = fragmentsAround(contract, index, sent.index);
  return (hasReply && oneWay !== true) || left.some((turn) => isBranch(turn) || turn.node.kind === 'loop');
}

/** The binding leaves the last arrow to this sender without a message, and this arrow goes back. */
function answersHiddenCall(contract: Contract, { drawn: { index, from, to } }: Layer): boolean {
  const last = contract.drawn.slice(0, index).findLast((one) => one.to === from && one.from !== from);
  return last?.from === to && last.style !== 'dashed' && !contract.messages.some(({ drawn }) => drawn === last.index);
}

/** The call that the sender of a message is handling. */
const latestCallTo = (contract: Contract, { message: sent }: Layer, opening: readonly Layer[]): Layer | undefined =>
  opening.findLast(
    ({ message: { index, to } }) =>
      index < sent.index && to === sent.from && !areExclusive(contract, index, sent.index),
  );

/** A box or group below the end of a request is another flow, although its sender was called above. */
function isInLaterSection(contract: Contract, layers: Layers, call: Layer, sent: Layer): boolean {
  const { message: root } = callsAround(layers, call).at(-1) ?? call;
  const section = sectionOf(contract, root.drawn);
  const hasEnded = [...layers.values()].some(({ kind, parent }) => kind === 'reply' && parent === root.index);
  return hasEnded && section !== undefined && section !== sectionOf(contract, sent.message.drawn);
}

const opensLayer = (contract: Contract, layer: Layer): boolean =>
  layer.kind === 'call' && layer.message.from !== layer.message.to && (!isDashed(layer) || showsCode(contract, layer));

const isDashed = ({ drawn }: Layer): boolean => drawn.style === 'dashed';

const showsCode = (contract: Contract, { message }: Layer): boolean =>
  namesOf(contract, message).certain.length > 0 || (message.match.template ?? message.pattern) !== undefined;

/** Where prose is guessed, even an arrow to an actor may be a call. */
const isToPerson = (contract: Contract, { message: { to } }: Layer): boolean =>
  to !== null && !policyOf(contract).guessesProse && isPerson(contract, to);

const isPerson = ({ lifelines }: Contract, lifeline: number): boolean =>
  lifelines[lifeline]?.isActor === true && lifelines[lifeline].isMapped !== true;

const notACall = (layer: Layer, reason = NOT_A_CALL): Layer => ({ ...layer, kind: 'other', parent: undefined, reason });

/** An arrow back to a caller does not end the call if it repeats, or if more of that call is drawn on the same path. */
function endsItsCall(contract: Contract, layers: Layers, reply: Layer): boolean {
  const { index } = reply.message;
  const own = fragmentsAround(contract, index, reply.parent);
  if (own.findLast(({ node }) => node.kind === 'loop' || node.kind === 'break')?.node.kind === 'loop') return false;
  // In `opt invalid: 400` above the main flow, the main flow is another path.
  const isOnSamePath = ({ message }: Layer): boolean =>
    message.index > index &&
    !areExclusive(contract, index, message.index) &&
    !fragmentsAround(contract, index, message.index).some((turn) => isBranch(turn) && own.includes(turn));
  const later = [...layers.values()].filter((one) => one.parent === reply.parent && isOnSamePath(one));
  return !later.some(({ kind }) => kind === 'reply' || mayBeCallback(contract, reply));
}

const mayBeCallback = (contract: Contract, layer: Layer): boolean =>
  !isDashed(layer) && readStatusRule(textOfMessage(contract, layer.message)) === undefined;

function asCallback(contract: Contract, layer: Layer, opening: readonly Layer[]): Layer {
  if (!mayBeCallback(contract, layer)) return notACall(layer, 'it is not the end of a call');
  if (isToPerson(contract, layer)) return notACall(layer);
  return { ...layer, kind: 'call', parent: latestCallTo(contract, layer, opening)?.message.index };
}

/** The calls that are drawn inside an arrow which is `not a call` belong to the call around it. */
function withoutNonCalls(contract: Contract, layers: Layers): Layers {
  const isMarked = ({ drawn }: Layer): boolean => hasMark(contract, drawn.index, NOT_A_CALL);
  const moved = (layer: Layer): Layer => {
    const around = callsAround(layers, layer);
    const own = layer.kind === 'reply' ? [layer, ...around.slice(0, 1)] : [layer];
    if (own.some(isMarked)) return notACall(layer);
    return { ...layer, parent: around.find((one) => !isMarked(one))?.message.index };
  };
  return new Map([...layers].map(([index, layer]) => [index, moved(layer)]));
}

/** The calls that a message is drawn inside, the innermost first. */
function callsAround(layers: Layers, { parent }: Layer): Layer[] {
  const found: Layer[] = [];
  for (let outer = layers.get(parent); outer !== undefined; outer = layers.get(outer.parent)) found.push(outer);
  return found;
}

const ancestors = perContract((contract) => {
  const layers = layersOf(contract);
  return new Map(
    [...layers].map(([index, layer]) => [index, callsAround(layers, layer).map(({ message }) => message.index)]),
  );
});

/** The messages of the calls that a message is drawn inside, the innermost first. */
export const ancestorsOf = (contract: Contract, message: number | undefined): readonly number[] =>
  ancestors(contract).get(message) ?? [];

/** What is drawn inside a call, at any depth, with its replies. */
export const layersInside = (contract: Contract, call: number): Layer[] =>
  [...layersOf(contract).values()].filter(({ message }) => ancestorsOf(contract, message.index).includes(call));

/** The drawn calls. */
export const callsOf = (contract: Contract): Layer[] =>
  [...layersOf(contract).values()].filter(({ kind }) => kind === 'call');

/** The arrows that are drawn inside the call of an arrow, with its replies. */
export function drawnInside(compiled: Contract, arrow: number): number[] {
  const contract = contractForCalls(compiled);
  const calls = callsOf(contract).filter(({ drawn }) => drawn.index === arrow);
  return calls.flatMap(({ message }) => layersInside(contract, message.index)).map(({ drawn }) => drawn.index);
}

/** The calls of a first participant that may act on its own, if there are several and the binding names one. */
export function ownCallsOf(contract: Contract): number[] {
  const outermost = callsOf(contract).flatMap(({ parent, message }) => (parent === undefined ? message : []));
  const own = outermost.filter(({ from }) => from === outermost[0]?.from);
  const sender = contract.lifelines.find((_, at) => at === own[0]?.from);
  const isBound = own.some(({ pattern, match }) => pattern !== undefined && match.template === undefined);
  const isOpen = (sender?.isActor ?? sender?.isMapped) === undefined;
  return isBound && own.length > 1 && isOpen ? own.map(({ index }) => index) : [];
}

/** By arrow, for each drawn call and reply: the arrow of the call that it is drawn inside, or that it ends. */
export function drawnParents(compiled: Contract): Map<number, { readonly isCall: boolean; readonly parent?: number }> {
  const layers = layersOf(contractForCalls(compiled));
  const placed = [...layers.values()].filter(({ kind }) => kind !== 'other');
  return new Map(
    placed.map(({ kind, drawn, parent }) => {
      const outer = layers.get(parent);
      return [drawn.index, { isCall: kind === 'call', ...(outer && { parent: outer.drawn.index }) }];
    }),
  );
}
