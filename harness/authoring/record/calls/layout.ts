/** Lays out the calls of one function: in the fragments of the source, and in those that only the runs show. */
import { groupsOf } from '../../../base/collections/index.ts';
import type { Block } from '../../../traces/trace/index.ts';
import type * as Drawn from '../to-diagram.ts';
import type { Sending } from './activations.ts';
import { iterationsOf, partOf, runOrder, sourceOrder, stretchesOf, type Part, type Stretch } from './order.ts';
import { descended, type Item, type Pass } from './paths.ts';

/** An arrow, with the `Sending.message` that it is or answers. The entry's is empty. */
export interface Arrow extends Drawn.DrawnArrow {
  readonly message: string;
  /** It goes to the project's own code. */
  readonly isToCode: boolean;
}

export type Drawing = Drawn.Drawing<Arrow>;
type DrawnBlock = Drawn.DrawnBlock<Arrow>;
type Operand = Drawn.Operand<Arrow>;

/** The labels of the fragments that the source does not explain. */
export const SOMETIMES = 'in some cases';
export const REPEATED = 'repeated';

const OTHERWISE = 'otherwise';
const LABEL_MAX = 110;

/** A fragment with one operand. */
export const fragment = (kind: 'opt' | 'loop', guard: string, blocks: Drawing): DrawnBlock => ({
  kind,
  operands: [{ guard, blocks }],
});

/** A function may stop early, so an `opt` around its last calls says nothing unless the source gives its condition. */
export function withoutLastOption(drawing: Drawing): Drawing {
  const last = drawing.at(-1);
  const [only] = last?.kind === 'opt' ? last.operands : [];
  return only?.guard === SOMETIMES ? [...drawing.slice(0, -1), ...withoutLastOption(only.blocks)] : drawing;
}

/** Draws sequences of calls. `arrowOf` draws the calls of one site, with everything inside them. */
export class Layout<Sent = Sending> {
  readonly #arrowOf: (sendings: readonly Sent[]) => Drawing;

  constructor(arrowOf: (sendings: readonly Sent[]) => Drawing) {
    this.#arrowOf = arrowOf;
  }

  /** In a loop of the source, a pass has all iterations, so only the source gives the order. */
  sequence(passes: readonly Pass<Sent>[], isInLoop = false): Drawing {
    if (isInLoop) return this.#withOptions(sourceOrder(passes).map(single), passes, true);
    return this.#withOptions(stretchesOf(runOrder(passes), passes), passes, false);
  }

  /** A stretch that some passes lack, for no reason in the source, opens an `opt` or an `alt`. */
  #withOptions(stretches: readonly Stretch[], passes: readonly Pass<Sent>[], isInLoop: boolean): Drawing {
    const [first, ...rest] = stretches;
    if (first === undefined) return [];
    const own = restricted(passes, first.parts);
    const isExplained = first.kind === 'loop' || own.every(({ items }) => items.every(isConditional));
    if (isExplained || !own.some(lacksAll))
      return [...this.#stretch(first, own, isInLoop), ...this.#withOptions(rest, passes, isInLoop)];
    const taking = passes.filter((_, at) => own[at]?.items.length !== 0);
    const others = passes.filter((_, at) => own[at]?.items.length === 0);
    const inside = leadingWithout(stretches, others);
    const instead = leadingWithout(stretches.slice(inside.length), taking);
    const blocks = this.#withOptions(inside, taking, isInLoop);
    return [
      ...alternatives(blocks, this.#withOptions(instead, others, isInLoop)),
      ...this.#withOptions(stretches.slice(inside.length + instead.length), passes, isInLoop),
    ];
  }

  #stretch({ kind, parts }: Stretch, passes: readonly Pass<Sent>[], isInLoop: boolean): Drawing {
    if (kind === 'single') return parts.flatMap((part) => this.#part(part, passes, isInLoop));
    if (kind === 'loop') {
      const iterations = passes.flatMap((pass) => iterationsOf(pass, parts));
      return [fragment('loop', REPEATED, this.#withOptions(parts.map(single), iterations, false))];
    }
    const operands = parts.map((part) => ({ guard: '', blocks: this.sequence(restricted(passes, [part])) }));
    return [{ kind: 'par', operands }];
  }

  #part({ block, isArrow }: Part, passes: readonly Pass<Sent>[], isInLoop: boolean): Drawing {
    if (isArrow) return this.#arrowOf(passes.flatMap(({ items }) => items.map(({ sending }) => sending)));
    if (block === undefined) return this.sequence(passes.flatMap(passesOfCalls));
    if (block.kind === 'loop') return [fragment('loop', block.label, this.sequence(inside(passes), true))];
    return block.kind === 'parallel' ? this.#parallel(passes, isInLoop) : this.#choice(passes, isInLoop);
  }

  #parallel(passes: readonly Pass<Sent>[], isInLoop: boolean): Drawing {
    const operands = armsOf(passes).map((arm, at) => ({
      guard: at === 0 ? arm.block.label : '',
      blocks: this.sequence(inside(arm.passes), isInLoop).map((one) =>
        arm.block.label === '' ? concurrently(one) : one,
      ),
    }));
    return operands.length > 1 ? [{ kind: 'par', operands }] : operands.flatMap(({ blocks }) => blocks);
  }

  /** The code after a guard is drawn as a branch only if a run that did not fail leaves through that guard. */
  #choice(passes: readonly Pass<Sent>[], isInLoop: boolean): Drawing {
    const arms = armsOf(passes);
    const operands = arms.map(({ block, passes: own }): Operand => ({
      guard: block.label,
      blocks: this.sequence(arms.length > 1 ? inside(own) : insideGuard(own), isInLoop),
    }));
    const isSkipped = isInLoop || passes.some(lacksAll);
    const [only, second] = operands;
    if (only === undefined) return [];
    if (second === undefined) return arms[0]?.block.isImplicit && !isSkipped ? only.blocks : [option(only)];
    const isComplete = arms.length === arms[0]?.block.arms || !isSkipped;
    if (isComplete && operands.every(({ blocks }) => messagesOf(blocks) === messagesOf(only.blocks)))
      return only.blocks;
    return [{ kind: 'alt', operands: isComplete ? operands : [...operands, { guard: OTHERWISE, blocks: [] }] }];
  }
}

const single = (part: Part): Stretch => ({ kind: 'single', parts: [part] });

/** The first stretches, as far as none of these passes has them. */
function leadingWithout(stretches: readonly Stretch[], passes: readonly Pass<unknown>[]): readonly Stretch[] {
  const end = stretches.findIndex(({ parts }) => restricted(passes, parts).some(({ items }) => items.length > 0));
  return end < 0 ? stretches : stretches.slice(0, end);
}

/** Calls that some passes make, and those that the others make in their place. */
function alternatives(blocks: Drawing, instead: Drawing): Drawing {
  const [only] = instead;
  if (only === undefined) return [option({ guard: SOMETIMES, blocks })];
  const nested = instead.length === 1 && only.kind === 'alt' && only.operands[0]?.guard === SOMETIMES;
  const others = nested ? only.operands : [{ guard: OTHERWISE, blocks: instead }];
  const different = others.filter((one) => messagesOf(one.blocks) !== messagesOf(blocks));
  if (different.length === 0) return [...blocks];
  const [last] = different.splice(-1);
  const rest = [...different, ...(last ? [{ ...last, guard: OTHERWISE }] : [])];
  return [{ kind: 'alt', operands: [{ guard: SOMETIMES, blocks }, ...rest] }];
}

/** `check` cannot tell branches apart that differ only in their labels. */
const messagesOf = (blocks: Drawing): string => JSON.stringify(blocks, ['kind', 'message', 'operands', 'blocks']);

const lacksAll = ({ items, isPartial }: Pass<unknown>): boolean => items.length === 0 && !isPartial;

const isConditional = ({ levels }: Item<unknown>): boolean =>
  levels.some(({ block }) => block !== undefined && block.kind !== 'parallel');

const restricted = <Sent>(passes: readonly Pass<Sent>[], parts: readonly Part[]): Pass<Sent>[] =>
  passes.map((pass) => ({
    ...pass,
    items: pass.items.filter((item) => parts.some(({ key }) => key === partOf(item).key)),
  }));

/** The passes that enter a block. */
const inside = <Sent>(passes: readonly Pass<Sent>[]): Pass<Sent>[] =>
  passes.filter(({ items }) => items.length > 0).map((pass) => ({ ...pass, items: descended(pass.items) }));

/** If one guard follows another, a pass that lacks what they guard may have left through either. */
function insideGuard<Sent>(passes: readonly Pass<Sent>[]): Pass<Sent>[] {
  const items = passes.flatMap((pass) => pass.items);
  const isGuarded = ({ levels: [outer, inner] }: Item<Sent>): boolean =>
    [outer, inner].every((level) => level?.block?.isImplicit) && inner?.key === items[0]?.levels[1]?.key;
  return items.every(isGuarded) ? passes.map((pass) => ({ ...pass, items: descended(pass.items) })) : inside(passes);
}

/** Each call of an undrawn function is a pass through its code. */
const passesOfCalls = <Sent>(pass: Pass<Sent>): Pass<Sent>[] =>
  pass.items.length === 0
    ? [pass]
    : groupsOf(pass.items, (item) => partOf(item).call.node).map((items) => ({ ...pass, items: descended(items) }));

/** The operands of a statement that have drawn calls, each with its part of every pass. */
function armsOf<Sent>(passes: readonly Pass<Sent>[]): { readonly block: Block; readonly passes: Pass<Sent>[] }[] {
  const blocks = passes.flatMap(({ items }) => items.flatMap((item) => partOf(item).block ?? []));
  return groupsOf(blocks, ({ operand }) => operand)
    .map(([block]) => ({
      block,
      passes: passes.map((pass) => ({
        ...pass,
        items: pass.items.filter((item) => partOf(item).block?.operand === block.operand),
      })),
    }))
    .sort((one, other) => one.block.operand - other.block.operand);
}

/** An `opt` that holds nothing but another one is drawn as one, with both conditions. */
function option({ guard, blocks }: Operand): DrawnBlock {
  const [only] = blocks;
  const [inner] = blocks.length === 1 && only?.kind === 'opt' ? only.operands : [];
  if (inner === undefined) return fragment('opt', guard, blocks);
  const known = [...new Set([guard, inner.guard])].filter((one) => one !== SOMETIMES && one !== OTHERWISE);
  const parts = known.map((one) => (/ (?:\|\||or) /u.test(one) && known.length > 1 ? `(${one})` : one));
  const and = known.some((one) => /&&|\|\||!|===/u.test(one.replaceAll('!=', ''))) ? ' && ' : ' and ';
  const shown = parts.join(and).length > LABEL_MAX ? [parts[0]?.replace(/ (?:&&|and) …$/u, ''), '…'] : parts;
  return fragment('opt', shown.join(and) || SOMETIMES, inner.blocks);
}

function concurrently(block: DrawnBlock): DrawnBlock {
  if (block.kind !== 'loop') return block;
  return { ...block, operands: block.operands.map((one) => ({ ...one, guard: `${one.guard}, in parallel` })) };
}
