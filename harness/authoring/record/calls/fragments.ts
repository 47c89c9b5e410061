/** Builds the fragments of a diagram, so that no path goes on after a branch that ends. */
import type { Block } from '../../../traces/trace/index.ts';
import type { DrawnArrow, Noted } from '../to-diagram.ts';

/** An arrow, with the `Sending.message` that it is or answers. The entry's is empty. */
export interface Arrow extends DrawnArrow {
  readonly message: string;
  /** It goes to the project's own code. */
  readonly isToCode: boolean;
  /** Equal for the arrows of one call site. */
  readonly site?: string;
  /** A reply that ends the whole flow. */
  readonly isExit?: boolean;
  /** A longer label, for the case that another arrow has the same `text`. */
  readonly fullText?: string;
}

/** A labelled part of a fragment, with the block of the source that it stands for. */
export interface Operand {
  readonly guard: string;
  readonly blocks: Drawing;
  readonly source?: Block | undefined;
  /** A `break` that also ends what follows its loop. */
  readonly throwsInLoop?: boolean;
}

export interface Fragment extends Noted {
  readonly kind: 'alt' | 'opt' | 'par' | 'loop' | 'break';
  readonly operands: readonly Operand[];
}

export type Drawing = readonly (Arrow | Fragment)[];

/** The labels of the fragments that the source does not explain. */
export const SOMETIMES = 'in some cases';
export const REPEATED = 'repeated';
export const OTHERWISE = 'otherwise';

const ONLY_IF = 'only if ';
const LABEL_MAX = 110;

/** A fragment with one operand. */
export const fragment = (kind: Fragment['kind'], guard: string, blocks: Drawing): Fragment => ({
  kind,
  operands: [{ guard, blocks }],
});

/** The operand of a block, if that is a fragment of this kind. */
export const operandOf = (kind: Fragment['kind'], block: Drawing[number] | undefined): Operand | undefined =>
  block?.kind === kind ? block.operands[0] : undefined;

/** Notes a condition above the first block. Unlike an `opt`, that leaves the calls required. */
export function onlyIf(condition: string, drawing: Drawing): Drawing {
  const [first, ...rest] = drawing;
  if (first === undefined || condition === OTHERWISE) return drawing;
  const conditions = new Set([condition, ...conditionsAbove(first)]);
  return [{ ...first, notes: [...conditions].map((one) => one.replace(/^(?!unless )/u, ONLY_IF)) }, ...rest];
}

const conditionsAbove = (block: Noted | undefined): string[] =>
  block?.notes?.map((one) => one.replace(ONLY_IF, '')) ?? [];

/** An `opt` that holds nothing but an `opt` or a `break` is drawn as that one, with both conditions. */
export function option(operand: Operand): Fragment {
  const [only, second] = operand.blocks;
  const inner = operandOf('opt', only) ?? operandOf('break', only);
  if (inner === undefined || second !== undefined || operand.source?.ends !== undefined)
    return { kind: 'opt', operands: [operand] };
  const guard = joined([operand.guard, ...conditionsAbove(only), inner.guard], 'and');
  const source = inner.source?.ends && inner.source;
  return { kind: only?.kind === 'break' ? 'break' : 'opt', operands: [{ ...inner, guard, source }] };
}

/** Several conditions as one, in the style of their language. */
export function joined(guards: readonly string[], word: 'and' | 'or'): string {
  const known = [...new Set(guards)].filter((one) => one !== SOMETIMES && one !== OTHERWISE);
  const needsParentheses = (one: string): boolean =>
    word === 'and' && known.length > 1 && /^unless | (?:\|\||or) /u.test(one);
  const parts = known.map((one) => (needsParentheses(one) ? `(${one})` : one));
  const operator = known.some((one) => /&&|\|\||!(?!= )|===/u.test(one)) ? { and: '&&', or: '||' }[word] : word;
  const text = parts.join(` ${operator} `);
  return text.length > LABEL_MAX ? `${parts[0]?.replace(/ \S+ …$/u, '')} ${operator} …` : text || SOMETIMES;
}

const isChoice = (block: Drawing[number]): block is Fragment => block.kind === 'alt' || block.kind === 'opt';

const hasEnding = (block: Drawing[number]): block is Fragment =>
  isChoice(block) && block.operands.some(({ source, blocks }) => source?.ends !== undefined || blocks.some(hasEnding));

/** Completes the body of a function or a loop: what follows a branch that leaves it moves into the other branches. */
export function closed(drawing: Drawing): Drawing {
  const choice = drawing.find(hasEnding);
  if (choice === undefined) return drawing;
  const at = drawing.indexOf(choice);
  const rest = drawing.slice(at + 1).flatMap((block, position) => {
    const own = position === 0 ? operandOf('opt', block) : undefined;
    return own?.source?.isImplicit === true && own.source.operand === 0 ? own.blocks : [block];
  });
  const otherwise: Operand[] = choice.kind === 'opt' && rest.length > 0 ? [{ guard: OTHERWISE, blocks: [] }] : [];
  const operands = [...choice.operands, ...otherwise].map(({ guard, blocks, source }) => ({
    guard,
    blocks: closed(source?.ends === undefined ? [...blocks, ...rest] : blocks),
  }));
  return [...drawing.slice(0, at), ...withoutTwins({ ...choice, kind: operands.length > 1 ? 'alt' : 'opt', operands })];
}

/** `check` cannot tell branches apart that differ only in their labels. */
export const messagesOf = (blocks: Drawing): string =>
  JSON.stringify(blocks, ['kind', 'message', 'operands', 'blocks']);

/** Branches that all make the same calls are drawn once, under each of their conditions. */
function withoutTwins(choice: Fragment): Drawing {
  const options = choice.operands.map(option);
  const operands = options.flatMap((one) => one.operands);
  const [first, second] = operands;
  if (first === undefined || second === undefined) return [choice];
  if (options.some((one) => messagesOf([one]) !== messagesOf([fragment('opt', '', first.blocks)]))) return [choice];
  if (operands.every((one) => choice.operands.includes(one))) return first.blocks;
  const guards = operands.map(({ guard }) => guard);
  return [{ ...choice, ...fragment('opt', joined(guards, 'or'), first.blocks) }];
}

/** A `break` ends only its loop. If it stands for a `throw`, a note says so above what follows the loop. */
export function withLoopExits(drawing: Drawing): Drawing {
  return drawing.flatMap((block, at) => {
    const guards = throwsIn(drawing.slice(Math.max(0, at - 1), at).filter(({ kind }) => kind !== 'break'));
    return guards.length > 0 ? onlyIf(`unless ${joined(guards, 'or')}`, [block]) : block;
  });
}

const throwsIn = (drawing: Drawing): string[] =>
  drawing
    .flatMap((block) => ('operands' in block ? block.operands : []))
    .flatMap(({ guard, blocks, throwsInLoop }) => (throwsInLoop ? guard : throwsIn(blocks)));

/** Guards in a row that only give the same reply are one `break`. */
export function withJoinedGuards(drawing: Drawing): Drawing {
  const replyOf = (block: Drawing[number] | undefined): string | undefined => {
    const [first] = operandOf('break', block)?.blocks ?? [];
    return first?.kind === 'reply' ? first.text : undefined;
  };
  const blocks: Drawing[number][] = [];
  for (const block of drawing) {
    const last = blocks.at(-1);
    const isSame = replyOf(block) !== undefined && replyOf(block) === replyOf(last) && block.notes === undefined;
    const [one, other] = isSame ? [blocks.pop(), block].map((each) => operandOf('break', each)) : [];
    blocks.push(
      one && other ? { ...last, ...fragment('break', joined([one.guard, other.guard], 'or'), one.blocks) } : block,
    );
  }
  return blocks;
}

/** A last `break` with calls is usually the main path, so it reads better as a branch beside the other reply. */
export function withLastReply(drawing: Drawing, reply: Drawing): Drawing {
  const last = operandOf('break', drawing.at(-1));
  if (last === undefined || last.blocks.length === 1) return [...drawing, ...reply];
  const choice: Fragment =
    reply.length === 0 ? option(last) : { kind: 'alt', operands: [last, { guard: OTHERWISE, blocks: reply }] };
  return [...drawing.slice(0, -1), { ...drawing.at(-1), ...choice }];
}
