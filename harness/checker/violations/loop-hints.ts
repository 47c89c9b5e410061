import { childrenOf, messagesIn, nodesOf, type Contract, type Node } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { loopsAround } from '../algebra/lifetimes.ts';
import { nameArrow } from './messages.ts';

type Loop = Extract<Node, { kind: 'loop' }>;

interface CameAgain {
  /** How often it was taken in the run. */
  readonly count: number;
  /** Iterations for different values run beside each other already. */
  readonly hasOwnIterations: boolean;
}

/**
 * For what came again in a loop whose iteration was not over: the drawing does repeat it, but only then. What begins an iteration
 * may well have begun one beside it, which only the binding can allow: that is the hint. Null: it is not so.
 */
export function iterationText(
  { term, messages, drawn, fragments = [], parameters, key }: Contract,
  { kind, arrow, mustFollow, expected }: Violation,
  { count, hasOwnIterations }: CameAgain,
): { readonly text: string; readonly hint: string } | null {
  const arrowsOf = (all: readonly number[]): readonly (number | undefined)[] =>
    all.map((message) => messages[message]?.drawn);
  const loops = loopsAround(term);
  const around = messages.flatMap(({ index, drawn: own }) => (own === arrow ? (loops.get(index) ?? []) : []));
  const loop = around.findLast(({ fragment }) => fragment !== null);
  if (loop?.fragment == null || (loop.max !== null && count >= loop.max)) return null;
  const inLoop = arrowsOf(messagesIn(loop));
  const beginsIteration = arrowsOf(firstOf(loop.body).messages).includes(arrow ?? -1);
  // What must come first and is drawn behind it is of the iteration before.
  const awaited = kind === 'repeated' ? expected : beginsIteration && mustFollow !== null ? [mustFollow] : [];
  const before = awaited.find((other) => other !== arrow && inLoop.includes(other));
  const [{ text, line } = { text: '', line: 0 }] = fragments[loop.fragment]?.operands ?? [];
  const name = text === '' ? `the loop in line ${line}` : `the loop "${text}"`;
  if (before === undefined) {
    const [outer] = around;
    const isNext = ({ fragment }: Loop): boolean => fragment !== null && fragment !== outer?.fragment;
    const next = messages.flatMap(({ index, drawn: own }) =>
      kind === 'repeated' && expected.includes(own) ? (loops.get(index)?.slice(0, 1).filter(isNext) ?? []) : [],
    )[0];
    const [{ text: nextText } = { text: '' }] = fragments[next?.fragment ?? -1]?.operands ?? [];
    const isBroken = nodesOf(loop).some((node) => node.kind === 'break');
    if (outer !== loop || isBroken || text === '' || nextText === '' || !areNeighbours(term, loop, next)) return null;
    return {
      text: `${nameArrow(drawn, arrow)} happened again after ${name} had ended: later messages had already started`,
      hint: `; if the loops run concurrently, add to the binding: concurrent: ${JSON.stringify([text, nextText])}`,
    };
  }
  const [own, ...others] = parameters.filter((parameter) => !parameter.guessed && !key.includes(parameter.name));
  const each = own === undefined || others.length > 0 ? 'PARAMETER' : own.name;
  const binding = `loops: { ${JSON.stringify(text)}: { each: ${each} } }`;
  return {
    text: `${nameArrow(drawn, arrow)} happened again before ${nameArrow(drawn, before)}: the previous iteration of ${name} had not finished`,
    hint:
      !beginsIteration || hasOwnIterations || text === ''
        ? ''
        : `; if iterations may overlap, add to the binding: ${binding}`,
  };
}

/** Does one stand right before the other? Only such loops can be concurrent. */
const areNeighbours = (term: Node, one: Node, other: Node | undefined): boolean =>
  other !== undefined &&
  nodesOf(term).some(
    (node) => node.kind === 'seq' && node.items[node.items.indexOf(one) + 1] === other && node.items.includes(one),
  );

interface First {
  readonly messages: readonly number[];
  /** It may be passed by, and what is drawn behind it come first. */
  readonly mayBeEmpty: boolean;
}

/** With which messages, in drawn order, a part can begin. */
function firstOf(node: Node): First {
  if (node.kind === 'message') return { messages: [node.message], mayBeEmpty: false };
  const parts = childrenOf(node).map(firstOf);
  if (node.kind === 'seq') {
    const end = parts.findIndex(({ mayBeEmpty }) => !mayBeEmpty);
    const first = end < 0 ? parts : parts.slice(0, end + 1);
    return { messages: first.flatMap(({ messages }) => messages), mayBeEmpty: end < 0 };
  }
  const messages = parts.flatMap((part) => part.messages);
  switch (node.kind) {
    case 'opt':
    case 'break':
    case 'concurrent':
      return { messages, mayBeEmpty: true };
    case 'loop':
      return { messages, mayBeEmpty: node.min === 0 || parts.some(({ mayBeEmpty }) => mayBeEmpty) };
    case 'alt':
      return { messages, mayBeEmpty: node.optional || parts.some(({ mayBeEmpty }) => mayBeEmpty) };
    case 'par':
    case 'guarded':
    case 'critical':
      return { messages, mayBeEmpty: parts.every(({ mayBeEmpty }) => mayBeEmpty) };
  }
}
