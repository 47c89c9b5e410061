/** Reads a diagram as nested calls: which arrows are drawn inside which call, and which arrows end a call. */
import {
  childrenOf,
  mentionsError,
  NOT_A_CALL,
  readStatusRule,
  type Contract,
  type Node,
} from '../../../diagrams/contract/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { contractForCalls, hasMark } from './marks.ts';
import { namesOf, textOfMessage } from './names.ts';

/** A message's place among the drawn calls. Messages are identified by their index. */
export type Layer =
  /** `parent` is the call that the sender is handling, if one is drawn. */
  | { readonly kind: 'call'; readonly parent: number | undefined }
  /** The end of `parent`. A reply that skips layers ends the call that its receiver made. */
  | { readonly kind: 'return'; readonly parent: number; readonly isInErrorBranch: boolean }
  /** A message that is neither a call nor the end of one. */
  | { readonly kind: 'other'; readonly parent: undefined; readonly reason: string };

/** A fragment around a message, and the operand that the message is in. */
export interface Turn {
  readonly node: Node;
  readonly operand: number;
}

/** The layer of each message that the term contains, in diagram order. */
export const layersOf = perContract((contract): ReadonlyMap<number, Layer> => {
  const turns = turnsOf(contract.term);
  const areCompatible = (one: number, other: number): boolean => !areExclusive(turns.get(one), turns.get(other));
  const layers = new Map<number, Layer>();
  const calls: number[] = [];
  for (const message of contract.messages.filter(({ index }) => turns.has(index))) {
    const { index, from, to } = message;
    const latest = calls.findLast((call) => isTo(call, index));
    const parent = isInLaterSection(latest, index) ? undefined : latest;
    const ended = [parent, ...ancestorsOf(layers, parent)].find((call) => contract.messages[call ?? -1]?.from === to);
    const isDashed = contract.drawn[message.drawn]?.style === 'dashed';
    const isCode =
      namesOf(contract, message).certain.length > 0 || (message.match.template ?? message.pattern) !== undefined;
    const isToActor = contract.lock !== undefined && !isCode && isPerson(contract, to);
    if (from !== to && ended !== undefined && (isDashed || !isCode))
      layers.set(index, { kind: 'return', parent: ended, isInErrorBranch: isInErrorBranch(contract, message.drawn) });
    else if (isToActor) layers.set(index, NO_CALL);
    else {
      layers.set(index, { kind: 'call', parent });
      if (from !== to && (isCode || !isDashed)) calls.push(index);
    }
  }
  for (const [index, layer] of [...layers]) {
    if (layer.kind !== 'return') continue;
    const later = [...layers].filter(([other]) => other > index && areCompatible(index, other));
    const own = (turns.get(index) ?? []).filter(
      ({ node }) => !turns.get(layer.parent)?.some((one) => one.node === node),
    );
    const continues = (kind: Layer['kind']): boolean =>
      later.some(
        ([other, { kind: otherKind, parent }]) =>
          otherKind === kind && parent === layer.parent && !isEarlyExit(own, turns.get(other) ?? []),
      );
    const isRepeated = own.findLast(({ node }) => node.kind === 'loop' || node.kind === 'break')?.node.kind === 'loop';
    if (!isRepeated && !continues('return') && !(isCallback(contract, index) && continues('call'))) continue;
    const reason = 'it is not the end of a call';
    const sender = [...layers.keys()].findLast((call) => call < index && calls.includes(call) && isTo(call, index));
    layers.set(
      index,
      isCallback(contract, index) ? { kind: 'call', parent: sender } : { kind: 'other', parent: undefined, reason },
    );
    if (contract.lock !== undefined && isCallback(contract, index) && isPerson(contract, contract.messages[index]?.to))
      layers.set(index, NO_CALL);
  }
  return withoutNonCalls(contract, layers);

  /** A box or group below the end of a request is another story, although its sender was called above. */
  function isInLaterSection(call: number | undefined, sent: number): boolean {
    const root = [call, ...ancestorsOf(layers, call)].at(-1);
    const hasEnded = [...layers.values()].some(({ kind, parent }) => kind === 'return' && parent === root);
    return (
      root !== undefined &&
      hasEnded &&
      sectionOf(contract, root) !== sectionOf(contract, sent) &&
      sectionOf(contract, root) !== undefined
    );
  }

  function isTo(call: number, sent: number): boolean {
    return contract.messages[call]?.to === contract.messages[sent]?.from && areCompatible(call, sent);
  }
});

/** Whether two messages are in different branches of an `alt`. */
export const areExclusive = (one: readonly Turn[] = [], other: readonly Turn[] = []): boolean =>
  one.some(
    ({ node, operand }) => node.kind === 'alt' && other.some((turn) => turn.node === node && turn.operand !== operand),
  );

const NO_CALL = { kind: 'other', parent: undefined, reason: NOT_A_CALL } as const;

function isPerson({ lifelines }: Contract, lifeline: number | null | undefined): boolean {
  const { isActor = false, isMapped = false } = lifelines[lifeline ?? -1] ?? {};
  return isActor && !isMapped;
}

/** The calls that are drawn inside an arrow which is `not a call` belong to the call around it. */
function withoutNonCalls(contract: Contract, layers: ReadonlyMap<number, Layer>): Map<number, Layer> {
  const isCall = (one: number): boolean => !hasMark(contract, contract.messages[one]?.drawn ?? -1, NOT_A_CALL);
  return new Map(
    [...layers].map(([index, layer]): [number, Layer] => {
      if (!isCall(index) || (layer.kind === 'return' && !isCall(layer.parent))) return [index, NO_CALL];
      return [index, layer.kind === 'call' ? { ...layer, parent: ancestorsOf(layers, index).find(isCall) } : layer];
    }),
  );
}

/** The calls that a message is drawn inside, the innermost first. */
export function ancestorsOf(layers: ReadonlyMap<number, Layer>, message: number | undefined): number[] {
  const found: number[] = [];
  for (let at = layers.get(message ?? -1)?.parent; at !== undefined; at = layers.get(at)?.parent) found.push(at);
  return found;
}

/** A solid arrow back to a caller may be a callback, unless it has a status. */
function isCallback(contract: Contract, index: number): boolean {
  const message = contract.messages[index];
  if (message === undefined || contract.drawn[message.drawn]?.style === 'dashed') return false;
  return readStatusRule(textOfMessage(contract, message)) === undefined;
}

/** Whether a return is in a branch that a later message is outside of, as in `opt invalid: 400` above the main flow. */
const isEarlyExit = (own: readonly Turn[], later: readonly Turn[]): boolean =>
  own.some(({ node }) => ['alt', 'opt', 'break'].includes(node.kind) && !later.some((turn) => turn.node === node));

function isInErrorBranch({ fragments = [] }: Contract, drawn: number): boolean {
  const operand = fragments.flatMap(({ operands }) => operands).find(({ arrows }) => arrows.includes(drawn));
  return operand !== undefined && mentionsError(operand.text);
}

/** The outermost fragment around a message. */
function sectionOf({ fragments = [], messages }: Contract, message: number): number | undefined {
  const drawn = messages[message]?.drawn ?? -1;
  let at = fragments.findIndex(({ operands }) => operands.some(({ arrows }) => arrows.includes(drawn)));
  for (let outer = fragments[at]?.outer; outer; outer = fragments[at]?.outer) at = outer.fragment;
  return at < 0 ? undefined : at;
}

/** By message: the drawn fragments around it, the outermost first. */
export function turnsOf(root: Node): ReadonlyMap<number, readonly Turn[]> {
  const found = new Map<number, readonly Turn[]>();
  const pending = [{ node: root, turns: [] as readonly Turn[] }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, turns } = next;
    if (node.kind === 'message') found.set(node.message, turns);
    // The loop that `times` generates around one arrow is not drawn.
    const isFragment = node.kind !== 'seq' && !(node.kind === 'loop' && node.fragment === null);
    for (const [operand, child] of childrenOf(node).entries())
      pending.push({ node: child, turns: isFragment ? [...turns, { node, operand }] : turns });
  }
  return found;
}

/** The arrows that are drawn inside the call of an arrow, with its replies. */
export function drawnInside(compiled: Contract, arrow: number): number[] {
  const contract = contractForCalls(compiled);
  const layers = layersOf(contract);
  const arrowOf = (message: number): number => contract.messages[message]?.drawn ?? -1;
  return [...layers.keys()].filter((message) => ancestorsOf(layers, message).map(arrowOf).includes(arrow)).map(arrowOf);
}

/** The calls of a first participant that may act on its own, if there are several and the binding names one. */
export function ownCallsOf(contract: Contract): number[] {
  const layers = layersOf(contract);
  const outermost = contract.messages.filter(
    ({ index }) => layers.get(index)?.kind === 'call' && layers.get(index)?.parent === undefined,
  );
  const own = outermost.filter(({ from }) => from === outermost[0]?.from);
  const { isActor = false, isMapped = false } = contract.lifelines[own[0]?.from ?? -1] ?? {};
  const isBound = own.some(({ pattern, match }) => pattern !== undefined && match.template === undefined);
  return isBound && own.length > 1 && !isActor && !isMapped ? own.map(({ index }) => index) : [];
}
