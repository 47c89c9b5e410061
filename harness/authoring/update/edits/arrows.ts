/** Edits that add, remove or move arrows. */
import { arrowsOf, blocksOf, involves, type Step } from '../deviation.ts';
import { orphanedGuardNotes } from '../text/guard-notes.ts';
import type { Line, Splice } from '../text/lines.ts';
import { arrowsIn, extentOf, type Branch, type Extent, type Node, type Range } from '../text/outline.ts';
import { headerLine } from '../text/prose.ts';
import { escaped, withLabel } from '../text/syntax.ts';
import {
  callOf,
  nameArrows,
  nameLabels,
  neverTaken,
  withReplies,
  type Context,
  type Edit,
  type Proposer,
} from './edit.ts';
import { isSameProcess, replaceStatus, statusText } from './labels.ts';
import { callsBeforeReplies } from './timing.ts';
import { moveWarnings, removalWarnings } from './warnings.ts';

/** A place for new lines: before the 1-based line `at`, next to `arrow`. */
interface Slot {
  readonly at: number;
  readonly prefix: string;
  readonly arrow: number;
  readonly branch: Branch;
}

const after = ({ extent, parent: branch }: Node, arrow: number): Slot[] =>
  extent === null ? [] : [{ at: extent.last + 1, prefix: extent.prefix, arrow, branch }];
const before = ({ extent, parent: branch }: Node, arrow: number): Slot[] =>
  extent === null || arrow === 0 ? [] : [{ at: extent.first, prefix: extent.prefix, arrow, branch }];

/**
 * The places where a block of new steps could be inserted: between the last drawn step of its sender before it, and the
 * first after it.
 */
function slotsOf(context: Context, block: readonly Step[]): Slot[] {
  const { steps, outline } = context;
  const [first] = block;
  if (first === undefined) return [];
  const drawn = steps.filter(({ role }) => role === 'drawn' || role === 'status');
  const earlier = drawn.filter(({ event }) => event.seq < first.event.seq);
  const isOwn = (step: Step): boolean => involves(step, first.event.from);
  const previous = (earlier.findLast(isOwn) ?? earlier.at(-1))?.arrow ?? -1;
  const next = drawn.find((step) => step.event.seq > first.event.seq && isOwn(step))?.arrow ?? -1;
  const latest = earlier.at(-1)?.arrow ?? -1;
  const outside = (arrow: number, other: number): Node[] =>
    outline.pathOf(arrow).filter((node, depth) => depth === 0 || !node.arrows.includes(other));
  const [above, below] = [outside(previous, next), outside(next, previous)];
  // Inside a `par`, a new arrow would have no order with the other operands.
  const leaving = (path: readonly Node[]): Node[] =>
    path.slice(
      Math.max(
        0,
        path.findLastIndex(({ kind }) => kind === 'par'),
      ),
    );
  return [
    ...leaving(above).flatMap((node) => after(withEffects(steps, node, first), previous)),
    ...leaving(below).flatMap((node) => before(node, next)),
    ...above.flatMap((node) => after(node, previous)),
    ...below.flatMap((node) => before(node, next)),
    ...outside(latest, next).flatMap((node) => after(node, latest)),
  ];
}

/**
 * The last arrow of a call's effects: the arrows directly below the call that its receiver sends. A later call by the
 * same caller is inserted below them.
 */
function withEffects(steps: readonly Step[], node: Node, step: Step): Node {
  const { nodes } = node.parent;
  const next = nodes[nodes.indexOf(node) + 1];
  const seen = steps.find(({ arrow }) => next?.kind === null && arrow === next.arrows[0]);
  const isEffect = seen !== undefined && seen.event.seq < step.event.seq && !involves(seen, step.event.from);
  return next !== undefined && isEffect ? withEffects(steps, next, step) : node;
}

/** The statement that draws a step. A copy keeps the author's label, with the status that was observed. */
export function statementOf(context: Context, step: Step): Line {
  const { draft, syntax, steps } = context;
  if (step.arrow === null) {
    const nearby = steps.filter(({ event }) => event.seq < step.event.seq).reverse();
    const ends = arrowsOf(nearby).flatMap((arrow) => draft.contract.messages.filter(({ drawn }) => drawn === arrow));
    // Several participants may be layers of one process. The one that was active last continues.
    const idOf = (label: string): string => {
      const active = ends.flatMap(({ from, to }) => [to, from]).find((end) => isSameProcess(context, end, label));
      const { lifelines } = draft.contract;
      return (lifelines[active ?? -1] ?? lifelines.find((one) => one.label === label))?.id ?? label;
    };
    return { text: syntax.arrow({ ...step.undrawn, from: idOf(step.undrawn.from), to: idOf(step.undrawn.to) }) };
  }
  const message = draft.diagram.messages[step.arrow];
  if (message === undefined) throw new Error('A step refers to an arrow of its diagram.');
  const text = syntax.copy(message);
  if (step.role !== 'status') return { text, origin: message.at.line };
  const status = statusText(context, step.event);
  // Prose such as `Order confirmed (201)` does not describe another outcome.
  return {
    text: withLabel(text, (label) => (/^\d+(?: \p{Lu}\p{L}*)*$/u.test(label) ? replaceStatus(label, status) : status)),
  };
}

/** Indents statements. */
export const indented = (prefix: string, lines: readonly Line[]): Line[] =>
  lines.map((line) => ({ ...line, text: line.text === '' ? prefix.trimEnd() : prefix + line.text }));

/** Puts statements in a fragment whose first line is `head`. */
export const enclosed = (context: Context, head: string, lines: readonly Line[]): Line[] => [
  { text: head },
  ...indented(indentStep(context), lines),
  { text: 'end' },
];

/** One level of indentation, as the diagram's fragments use it, or else as its arrows do. */
export function indentStep({ outline, draft, lines }: Context): string {
  const steps = outline.top.nodes.flatMap(({ extent, branches }) => {
    const inner = branches[0]?.nodes[0]?.extent?.prefix;
    return extent === null || inner === undefined ? [] : [inner.slice(extent.prefix.length)];
  });
  const [margin = ''] = /^[\s>]*/u.exec(lines.at(headerLine(draft.diagram, lines))) ?? [];
  const own = outline.top.nodes[0]?.extent?.prefix.slice(margin.length) ?? '';
  return steps[0] ?? (/^\s+$/u.test(own) ? own : '  ');
}

const labelOf = ({ draft }: Context, { arrow, undrawn }: Step): string =>
  undrawn === undefined ? (draft.contract.drawn[arrow]?.text ?? '') : escaped(undrawn.label);

/** A block up to its sender's second message: one call with its effects. */
function firstCall(block: readonly Step[]): readonly Step[] {
  const second = block.findIndex(({ event }, at) => at > 0 && event.from === block[0]?.event.from);
  return second < 0 ? block : block.slice(0, second);
}

const insertions =
  (isOptional: boolean): Proposer =>
  (context) =>
    blocksOf(context.steps, 'extra')
      .flatMap((block) => [block, firstCall(block)])
      .filter((block) => isWorthDrawing(context, block))
      .flatMap((block) => {
        const lines = block.map((step) => statementOf(context, step));
        const body = isOptional ? enclosed(context, 'opt sometimes', lines) : lines;
        const requests = block.filter(({ event }) => event.kind !== 'reply');
        const named = nameLabels((requests.length > 0 ? requests : block).map((step) => labelOf(context, step)));
        return slotsOf(context, block).map(({ at, prefix, arrow }) => ({
          summary: `add ${named}${isOptional ? ' in an opt' : ''}`,
          arrows: [arrow],
          splices: [{ at, remove: 0, insert: indented(prefix, body) }],
        }));
      });

/**
 * Whether the block can be drawn as plain arrows. A message that repeats more than once needs a loop instead, and a
 * reply needs its call.
 */
function isWorthDrawing(context: Context, block: readonly Step[]): boolean {
  const labels = block.flatMap((step) => (step.arrow === null ? [`${step.event.to} ${step.undrawn.label}`] : []));
  const repeats = (arrow: number): boolean =>
    context.all.some(({ steps }) => steps.filter((step) => step.role === 'extra' && step.arrow === arrow).length > 1);
  return new Set(labels).size === labels.length && !arrowsOf(block).some(repeats) && block[0]?.event.kind !== 'reply';
}

/** Draws the messages that the diagram lacks, where they occurred. */
export const addArrows = insertions(false);
/** The same, for messages that only some requests send. */
export const addOptionalArrows = insertions(true);

/** Removes the missing arrows that no request took, with the fragments that hold nothing else. */
export const removeArrows: Proposer = (context) => removalOf(context, neverTaken(context));

/** Empty if one of the arrows cannot be edited. */
function removalOf(context: Context, arrows: readonly number[]): Edit[] {
  const ranges = context.outline.rangesOf(arrows);
  const nodes = ranges.flat().flatMap(function all(node): Node[] {
    return [node, ...node.branches.flatMap((branch) => branch.nodes.flatMap(all))];
  });
  if (nodes.some(({ extent }) => extent === null)) return [];
  const own = nodes.flatMap(({ extent, kind, branches }) =>
    extent === null ? [] : [extent.line, ...(kind === null ? [] : [...branches.map(({ line }) => line), extent.last])],
  );
  const lines = new Set([
    ...own,
    ...activationsOf(context, nodes),
    ...emptiedOperands(ranges),
    ...orphanedGuardNotes(context.lines, nodes),
  ]);
  const splices = [...lines].map((at) => ({ at, remove: 1, insert: [] }));
  const warnings = removalWarnings(
    context,
    ranges.flatMap((range) => extentOf(range) ?? []),
  ).filter(({ line }) => !lines.has(line));
  return [{ summary: `remove ${nameArrows(context, arrows)}`, arrows, splices, warnings }];
}

/** The `activate` and `deactivate` lines of removed arrows, if they pair up. */
function activationsOf({ lines }: Context, nodes: readonly Node[]): number[] {
  const found = nodes
    .flatMap(({ kind, extent }) => (kind === null && extent !== null ? lines.range(extent.line + 1, extent.last) : []))
    .flatMap(({ text, origin = 0 }) => {
      const [, off, name] = /^[\s>]*(de)?activate\s+(\S+)/u.exec(text) ?? [];
      return name === undefined ? [] : [{ origin, name, change: off === undefined ? 1 : -1 }];
    });
  const balance = (name: string): number => found.reduce((sum, one) => sum + (one.name === name ? one.change : 0), 0);
  return found.filter(({ name }) => balance(name) === 0).map(({ origin }) => origin);
}

/**
 * The lines to delete when operands become empty. A `par` that is left with one operand loses its frame. Otherwise only
 * the line that starts an emptied operand is deleted.
 */
function emptiedOperands(ranges: readonly Range[]): number[] {
  const isEmptied = (branch: Branch): boolean =>
    ranges.some((range) => range[0]?.parent === branch && range.length === branch.nodes.length);
  return [...new Set(ranges.flatMap((range) => range[0]?.parent.owner ?? []))].flatMap(({ kind, extent, branches }) => {
    if (kind !== 'par' || extent === null) return [];
    const kept = branches.filter((branch) => !isEmptied(branch));
    if (kept.length === 1) return [...branches.map(({ line }) => line), extent.last];
    return branches.slice(1).flatMap((branch) => (isEmptied(branch) || branch === kept[0] ? [branch.line] : []));
  });
}

/** Moves arrows to where they occurred, or swaps them with those that they overtook. */
export const moveArrows: Proposer = (context) => {
  const { outline, inversions, steps } = context;
  const observed = blocksOf(steps, 'moved').flatMap((block) =>
    slotsOf(context, block).flatMap((slot) => move(context, outline.rangesOf(arrowsOf(block)).flat(), slot)),
  );
  if (inversions.length === 0) return observed;
  const [early = [], late = []] = ([0, 1] as const).map((side) =>
    withReplies(
      context,
      inversions.map((pair) => pair[side]),
    ),
  );
  const siblings = outline.cover(inversions.flat());
  const level = siblings[0]?.parent.nodes ?? [];
  const holding = (arrows: readonly number[]): Range =>
    level.filter((node) => node.arrows.some((one) => arrows.includes(one)));
  const [above, below] = [holding(early), holding(late)];
  const swaps = [
    ...below
      .slice(-1)
      .flatMap((node) => after(node, node.arrows[0] ?? 0).flatMap((slot) => move(context, above, slot))),
    ...above
      .slice(0, 1)
      .flatMap((node) => before(node, node.arrows[0] ?? 0).flatMap((slot) => move(context, below, slot))),
  ];
  return [...observed, ...swaps];
};

/** The slot, or the one below the reply if a call by the sender of `arrow` is still waiting there. */
function outsideCalls(context: Context, slot: Slot, arrow: number): Slot {
  const { outline, draft } = context;
  const { messages } = draft.diagram;
  const sender = messages[arrow]?.from;
  const isAbove = (one: number): boolean => (outline.pathOf(one)[0]?.extent?.line ?? 0) < slot.at;
  const call = messages.findLastIndex(
    ({ from, to }, one) =>
      one !== arrow &&
      (from === sender || to === sender) &&
      isAbove(one) &&
      !withReplies(context, [one]).slice(0, 2).every(isAbove),
  );
  if (call < 0 || messages[call]?.to === sender) return slot;
  const last = outline.cover(withReplies(context, [call])).at(-1);
  return (last && after(last, call)[0]) ?? slot;
}

/**
 * Whether a move to the line `at` puts a call below a reply that waited for it. The checker may accept that, because a
 * server span ends a little after its reply.
 */
const passesWaitingReply = (context: Context, arrows: readonly number[], at: number): boolean =>
  callsBeforeReplies(context)
    .filter(({ call, reply, isAwaited }) => isAwaited && arrows.includes(call) && !arrows.includes(reply))
    .some(({ reply }) => (context.outline.pathOf(reply)[0]?.extent?.line ?? at) < at);

/** A call moves with its replies. Calls that overlap belong in a `par`, whichever reply came first in this trace. */
function move(context: Context, nodes: readonly Node[], slot: Slot): Edit[] {
  const arrows = arrowsIn(nodes);
  const { at, prefix } = outsideCalls(context, slot, arrows[0] ?? -1);
  if (passesWaitingReply(context, arrows, at)) return [];
  const extents = extentsOf(context, nodes);
  const isWhole =
    withReplies(context, arrows).length === arrows.length &&
    arrows.every((one) => arrows.includes(callOf(context, one) ?? one));
  if (
    !isWhole ||
    nodes.some(({ extent }) => extent === null) ||
    extents.some(({ first, last }) => first < at && at <= last)
  )
    return [];
  const insert = extents.flatMap((extent) =>
    context.lines.range(extent.first, extent.last).map((line) => ({
      ...line,
      text: line.text.startsWith(extent.prefix) ? prefix + line.text.slice(extent.prefix.length) : line.text,
    })),
  );
  const removals = extents.map(({ first, last }): Splice => ({ at: first, remove: last - first + 1, insert: [] }));
  const splices = [...removals, { at, remove: 0, insert }];
  return [
    { summary: `move ${nameArrows(context, arrows)}`, arrows, splices, warnings: moveWarnings(context, extents, at) },
  ];
}

/** The lines of these nodes, with the notes and comments between a call and its reply. */
function extentsOf(context: Context, nodes: readonly Node[]): Extent[] {
  const { prose } = context.outline;
  const extents: Extent[] = [];
  for (const [at, { extent, parent }] of nodes.entries()) {
    if (extent === null) continue;
    const [open, above] = [extents.at(-1), arrowsIn(nodes.slice(0, at))];
    const isInCall = withReplies(context, above).length > above.length && parent === nodes[at - 1]?.parent;
    const gap = open === undefined ? [] : context.lines.range(open.last + 1, extent.first - 1);
    const isProse = ({ text, origin = 0 }: Line): boolean =>
      /^[\s>]*(?:$|(?:de)?activate\s)/u.test(text) ||
      prose.some(({ kind, first, last }) => kind !== 'section' && first <= origin && origin <= last);
    if (open !== undefined && isInCall && gap.every(isProse)) extents.splice(-1, 1, { ...open, last: extent.last });
    else extents.push(extent);
  }
  return extents;
}
