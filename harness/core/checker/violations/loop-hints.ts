import { sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import {
  childrenOf,
  holdsConcurrent,
  messagesIn,
  nodesOf,
  nounOf,
  readLoopLabel,
  type Contract,
  type Node,
} from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { enclosingLoops, type Loop } from '../algebra/paths.ts';
import { nameArrow } from './messages.ts';

const EACH_HINT = sentence`; if iterations may overlap, add to the binding: `;

interface Repetition {
  /** How many times the run has consumed the message. */
  readonly count: number;
  /** The binding already makes iterations for different values concurrent. */
  readonly hasOwnIterations: boolean;
}

/**
 * Explains a message of a loop that repeated before its iteration finished, or after the loop ended. The hint names the
 * binding option that allows the overlap. Returns null for any other violation.
 */
export function loopOverlapText(
  contract: Contract,
  { kind, arrow, mustFollow, expected }: Violation,
  { count, hasOwnIterations }: Repetition,
): { readonly text: ShownText; readonly hint: ShownText; readonly isIterationOpen?: true } | null {
  const { term, messages, drawn, fragments = [], parameters, key } = contract;
  const arrowsOf = (all: readonly number[]): readonly (number | undefined)[] =>
    all.map((message) => messages[message]?.drawn);
  const loops = enclosingLoops(term);
  const enclosing = messages.flatMap(({ index, drawn: messageArrow }) =>
    messageArrow === arrow ? (loops.get(index) ?? []) : [],
  );
  const loop = enclosing.findLast(({ fragment }) => fragment !== null);
  if (loop?.fragment == null || (loop.max !== null && count >= loop.max)) return null;
  const inLoop = arrowsOf(messagesIn(loop));
  const beginsIteration = arrowsOf(firstSet(loop.body).messages).includes(arrow ?? -1);
  // A predecessor that is drawn below this message belongs to the previous iteration.
  const awaited = kind === 'repeated' ? expected : beginsIteration && mustFollow !== null ? [mustFollow] : [];
  const pending = awaited.find((other) => other !== arrow && inLoop.includes(other));
  const text = fragments[loop.fragment]?.operands[0]?.text ?? '';
  const name = nameLoop(contract, loop);
  if (pending === undefined) {
    const [outer] = enclosing;
    const isNext = ({ fragment }: Loop): boolean => fragment !== null && fragment !== outer?.fragment;
    const next = messages.flatMap(({ index, drawn: messageArrow }) =>
      kind === 'repeated' && expected.includes(messageArrow)
        ? (loops.get(index)?.slice(0, 1).filter(isNext) ?? [])
        : [],
    )[0];
    const [{ text: nextText } = { text: '' }] = fragments[next?.fragment ?? -1]?.operands ?? [];
    const hasBreak = nodesOf(loop).some((node) => node.kind === 'break');
    if (outer !== loop || hasBreak || text === '' || nextText === '' || !areAdjacent(term, loop, next)) return null;
    return {
      text: sentence`${nameArrow(drawn, arrow)} happened again after ${name} had ended: later messages had already started`,
      hint: sentence`; if the loops run concurrently, add to the binding: concurrent: ${showAsIs(JSON.stringify([text, nextText]))}`,
    };
  }
  const [candidate, ...others] = parameters.filter((parameter) => !parameter.guessed && !key.includes(parameter.name));
  const each = others.length > 0 ? sentence`PARAMETER` : showAsIs(candidate?.name);
  const binding = sentence`loops: { ${showAsIs(JSON.stringify(text))}: { each: ${each} } }`;
  return {
    text: sentence`${nameArrow(drawn, arrow)} happened again before ${nameArrow(drawn, pending)}: the previous iteration of ${name} had not finished`,
    hint: !beginsIteration || hasOwnIterations || text === '' || each === '' ? '' : sentence`${EACH_HINT}${binding}`,
    isIterationOpen: true,
  };
}

/** Describes an arrow that repeats after its loop has reached its maximum. Returns null for any other arrow. */
export function tooManyIterationsText(contract: Contract, arrow: number | null, count: number): ShownText | null {
  const loop = loopsAround(contract, arrow).at(-1);
  if (loop?.max == null || count < loop.max || loop.each !== undefined) return null;
  const iterations = loop.max === 1 ? sentence`one iteration` : sentence`${loop.max} iterations`;
  return sentence`${nameArrow(contract.drawn, arrow)} happened again, but ${nameLoop(contract, loop)} allows at most ${iterations}`;
}

/** If the only fault is that the iterations of a loop overlap, the first violation says how to allow that. */
export function withParallelHint(
  contract: Contract,
  violations: readonly Violation[],
  conformsInParallel: (loop: number) => boolean,
): Violation[] {
  const [first, ...others] = violations;
  // The package's diagrams are not the user's to change.
  if (contract.isBindingShipped) return [...violations];
  if (first === undefined || first.topic === 'overlap-hint') return [...violations];
  const loops = new Set([first.arrow, first.mustFollow].flatMap((arrow) => loopsAround(contract, arrow)));
  const labelOf = ({ fragment }: Loop): ShownText =>
    showAsIs(contract.fragments?.[fragment ?? -1]?.operands[0]?.text.trim());
  // A loop with a `break` gets no hint, because making it parallel would change its meaning: the `break` would end only
  // its own iteration.
  const isSequential = (one: Loop): boolean =>
    (one.each ?? one.parallel) === undefined &&
    !readLoopLabel(labelOf(one)).isParallel &&
    nodesOf(one).every(({ kind }) => kind !== 'break');
  const loop =
    holdsConcurrent(contract.term) || contract.ordered !== undefined
      ? undefined
      : [...loops].findLast((one) => isSequential(one) && conformsInParallel(one.fragment ?? -1));
  if (loop === undefined) return [...violations];
  const label = labelOf(loop);
  const hint = sentence`; the only fault is that iterations overlap: ${fanOutAdvice(contract, loop)}to allow that, label the loop "${label === '' ? '' : sentence`${label}, `}in parallel"`;
  const topic = first.topic === 'retry' ? first.topic : 'overlap-hint';
  return [{ ...first, topic, text: sentence`${first.text}${hint}` }, ...others];
}

/** A loop over members that is only made parallel would let a forgotten member pass. */
function fanOutAdvice({ lifelines, messages }: Contract, loop: Loop): ShownText {
  const ends = messages.filter(({ index }) => messagesIn(loop).includes(index)).flatMap(({ from, to }) => [from, to]);
  const group = lifelines.find(({ members = [] }, index) => members.length > 1 && ends.includes(index));
  if (group === undefined) return '';
  return sentence`if every ${showAsIs(nounOf(group))} takes part, label the loop "for each ${showAsIs(nounOf(group))}"; otherwise, `;
}

/** The drawn loops that contain an arrow, outer before inner. */
function loopsAround({ term, messages }: Contract, arrow: number | null): readonly Loop[] {
  const message = messages.find(({ drawn }) => drawn === arrow)?.index ?? -1;
  return (enclosingLoops(term).get(message) ?? []).filter(({ fragment }) => fragment !== null);
}

function nameLoop({ fragments = [] }: Contract, { fragment }: Loop): ShownText {
  const [{ text, line } = { text: '', line: 0 }] = fragments[fragment ?? -1]?.operands ?? [];
  return text === '' ? sentence`the loop in line ${line}` : sentence`the loop "${showAsIs(text)}"`;
}

/** Whether `first` comes directly before `other`. Only adjacent loops can be concurrent. */
const areAdjacent = (term: Node, first: Node, other: Node | undefined): boolean =>
  other !== undefined &&
  nodesOf(term).some(
    (node) => node.kind === 'seq' && node.items[node.items.indexOf(first) + 1] === other && node.items.includes(first),
  );

interface FirstSet {
  readonly messages: readonly number[];
  /** The node can be skipped, so a later message may come first. */
  readonly isNullable: boolean;
}

/** The messages that can start a node, in diagram order. */
function firstSet(node: Node): FirstSet {
  if (node.kind === 'message') return { messages: [node.message], isNullable: false };
  const parts = childrenOf(node).map(firstSet);
  if (node.kind === 'seq') {
    const end = parts.findIndex(({ isNullable }) => !isNullable);
    const first = end < 0 ? parts : parts.slice(0, end + 1);
    return { messages: first.flatMap(({ messages }) => messages), isNullable: end < 0 };
  }
  const messages = parts.flatMap((part) => part.messages);
  switch (node.kind) {
    case 'opt':
    case 'break':
    case 'concurrent':
      return { messages, isNullable: true };
    case 'loop':
      return { messages, isNullable: node.min === 0 || parts.some(({ isNullable }) => isNullable) };
    case 'alt':
      return { messages, isNullable: node.optional || parts.some(({ isNullable }) => isNullable) };
    case 'par':
    case 'guarded':
    case 'critical':
      return { messages, isNullable: parts.every(({ isNullable }) => isNullable) };
  }
}
