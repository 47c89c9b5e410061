/** Builds the fragments of a diagram, so that no path goes on after a branch that ends. */
import type { Block } from '../../../traces/trace/index.ts';
import type { DrawnArrow } from '../to-diagram.ts';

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
}

export interface Fragment {
  readonly kind: 'alt' | 'opt' | 'par' | 'loop' | 'break';
  readonly operands: readonly Operand[];
}

export type Drawing = readonly (Arrow | Fragment)[];

/** The labels of the fragments that the source does not explain. */
export const SOMETIMES = 'in some cases';
export const REPEATED = 'repeated';
export const OTHERWISE = 'otherwise';

const LABEL_MAX = 110;

/** A fragment with one operand. */
export const fragment = (kind: Fragment['kind'], guard: string, blocks: Drawing): Fragment => ({
  kind,
  operands: [{ guard, blocks }],
});

/** The operand of a block, if that is a fragment of this kind. */
export const operandOf = (kind: Fragment['kind'], block: Drawing[number] | undefined): Operand | undefined =>
  block?.kind === kind ? block.operands[0] : undefined;

/** An `opt` that holds nothing but an `opt` or a `break` is drawn as that one, with both conditions. */
export function option(operand: Operand): Fragment {
  const [only, second] = operand.blocks;
  const inner = operandOf('opt', only) ?? operandOf('break', only);
  if (inner === undefined || second !== undefined || operand.source?.ends !== undefined)
    return { kind: 'opt', operands: [operand] };
  const guard = joined([operand.guard, inner.guard], 'and');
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
  return [...drawing.slice(0, at), { kind: operands.length > 1 ? 'alt' : 'opt', operands }];
}

/** Guards in a row that only give the same reply are one `break`. */
export function withJoinedGuards(drawing: Drawing): Drawing {
  const replyOf = (block: Drawing[number] | undefined): string | undefined => {
    const [first] = operandOf('break', block)?.blocks ?? [];
    return first?.kind === 'reply' ? first.text : undefined;
  };
  const blocks: Drawing[number][] = [];
  for (const block of drawing) {
    const isSame = replyOf(block) !== undefined && replyOf(block) === replyOf(blocks.at(-1));
    const [one, other] = isSame ? [blocks.pop(), block].map((each) => operandOf('break', each)) : [];
    blocks.push(one && other ? fragment('break', joined([one.guard, other.guard], 'or'), one.blocks) : block);
  }
  return blocks;
}

/** A last `break` with calls is usually the main path, so it reads better as a branch beside the other reply. */
export function withLastReply(drawing: Drawing, reply: Drawing): Drawing {
  const last = operandOf('break', drawing.at(-1));
  if (last === undefined || last.blocks.length === 1) return [...drawing, ...reply];
  if (reply.length === 0) return [...drawing.slice(0, -1), option(last)];
  return [...drawing.slice(0, -1), { kind: 'alt', operands: [last, { guard: OTHERWISE, blocks: reply }] }];
}
