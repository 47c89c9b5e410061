/** Pairs the arrows of a fresh diagram with those of the old diagram. Text never moves to another call. */
import type { FittingCall } from '../../../extras/calls/checker/index.ts';
import { drawnArrows, type Arrow, type Drawing } from '../../record/index.ts';
import { arrowsIn } from '../text/outline.ts';
import type { Evidence, Start } from './evidence.ts';
import type { Fresh } from './fresh.ts';
import { outcomesIn } from './words.ts';

/** By the index of a fresh arrow. */
export interface Origins {
  /** The old arrow that begins the flow, if it has one. */
  readonly start: number | undefined;
  /** The old arrow that it is. */
  readonly paired: ReadonlyMap<number, number>;
  /** The old arrows that its call fits. */
  readonly candidates: readonly (readonly number[])[];
  /** Its call as the source has it. */
  readonly written: readonly (string | undefined)[];
}

/** How well a fresh arrow and an old one go together. With 0, they are different calls. */
type Weight = (fresh: number, old: number) => number;

/** `free` are the old arrows that the diagram may take. */
export function originsOf(
  evidence: Evidence,
  { placeOf }: Fresh,
  { drawing, start, free }: { drawing: Drawing; start: Start; free: readonly number[] },
): Origins {
  const arrows = drawnArrows<Arrow>(drawing);
  const fitsAt = Map.groupBy(evidence.sent, ({ node }) => placeOf(node));
  const fits = arrows.map(({ kind, place = '' }) => (kind === 'reply' ? [] : (fitsAt.get(place) ?? [])));
  const candidates = fits.map((own) => free.filter((old) => own.some((one) => one.arrows.includes(old))));
  const weights = arrows.map((arrow, at) => {
    const mates = branchOf(drawing, arrow).flatMap((one) =>
      one === arrow ? [] : (candidates[arrows.indexOf(one)] ?? []),
    );
    const weightOf = (old: number): number =>
      likeness(evidence, old, arrow, fits[at] ?? []) + SAME_BRANCH * sharedMates(evidence, old, mates);
    return new Map(candidates[at]?.map((old) => [old, weightOf(old)]));
  });
  const paired = pairs(arrows.length, free, (fresh, old) => weights[fresh]?.get(old) ?? 0);
  if (start.arrow !== undefined) paired.set(0, start.arrow);
  pairReplies(evidence, arrows, { paired, free });
  return { start: start.arrow, paired, candidates, written: fits.map(([first]) => first?.node.call.written) };
}

/** The arguments of a label say most. Then come a run that conforms, and the other calls in the same branch. */
const SAME_ARGUMENTS = 100;
const TAKEN = 20;
const SAME_BRANCH = 10;

function likeness({ state }: Evidence, old: number, { from, fullText }: Arrow, fits: readonly FittingCall[]): number {
  const { text = '', from: sender = '' } = state.contract.drawn[old] ?? {};
  const own = argumentsOf(text);
  const written = [fullText, ...fits.map(({ node }) => node.call.written)].map((one = '') => argumentsOf(one));
  const hasArguments = own !== '' && written.includes(own);
  const isTaken = fits.some(({ taken }) => taken === old);
  const hasSender = [sender, state.draft.diagram.messages[old]?.from].includes(from);
  return 1 + Number(hasSender) + Number(isTaken) * TAKEN + Number(hasArguments) * SAME_ARGUMENTS;
}

/** The arrows that stand directly in the same branch as this one. */
function branchOf(drawing: Drawing, arrow: Arrow): Arrow[] {
  if (drawing.includes(arrow)) return drawing.flatMap((block) => ('operands' in block ? [] : block));
  const operands = drawing.flatMap((block) => ('operands' in block ? block.operands : []));
  return operands.flatMap(({ blocks }) => branchOf(blocks, arrow));
}

/** The share of the calls beside an old arrow that are among `mates`. It is 1 if neither arrow has any. */
function sharedMates(evidence: Evidence, old: number, mates: readonly number[]): number {
  const { nodes = [] } = evidence.context.outline.pathOf(old)[0]?.parent ?? {};
  const own = arrowsIn(nodes.filter(({ kind }) => kind === null)).filter((one) => one !== old && evidence.isMade(one));
  return own.length === 0 ? Number(mates.length === 0) : own.filter((one) => mates.includes(one)).length / own.length;
}

const argumentsOf = (label: string): string => /\(([^()]*)\)$/u.exec(label)?.[1]?.replace(/\w+=|[\s'"]/gu, '') ?? '';

/** First the pairs that keep their order, and then the calls that have moved. */
function pairs(count: number, olds: readonly number[], weight: Weight): Map<number, number> {
  const freshes = [...Array(count).keys()];
  const isClaimed = (fresh: number, old: number): boolean =>
    freshes.some((other) => weight(other, old) > SAME_ARGUMENTS) && weight(fresh, old) < SAME_ARGUMENTS;
  const own: Weight = (fresh, old) => (weight(fresh, old) === 0 || isClaimed(fresh, old) ? 0 : weight(fresh, old));
  const paired = aligned(count, olds, own);
  for (const old of olds.filter((one) => ![...paired.values()].includes(one))) {
    const left = freshes.filter((fresh) => !paired.has(fresh) && own(fresh, old) > 0);
    const [best] = left.sort((one, other) => own(other, old) - own(one, old));
    if (best !== undefined) paired.set(best, old);
  }
  return paired;
}

/** The heaviest common subsequence. Of two equal choices, the earlier arrow wins. */
export function aligned(count: number, olds: readonly number[], weight: Weight): Map<number, number> {
  const table = Array.from({ length: count + 1 }, () => Array<number>(olds.length + 1).fill(0));
  const best = (fresh: number, at: number): number => table[fresh]?.[at] ?? 0;
  const taking = (fresh: number, at: number): number => {
    const own = weight(fresh, olds[at] ?? -1);
    return own === 0 ? -1 : own + best(fresh + 1, at + 1);
  };
  for (const [fresh, row] of [...table.entries()].slice(0, -1).reverse())
    for (const at of [...olds.keys()].reverse())
      row[at] = Math.max(taking(fresh, at), best(fresh + 1, at), best(fresh, at + 1));
  const paired = new Map<number, number>();
  for (let [fresh, at] = [0, 0]; fresh < count && at < olds.length;)
    if (best(fresh, at) === taking(fresh, at)) paired.set(fresh++, olds[at++] ?? -1);
    else if (best(fresh, at) === best(fresh + 1, at)) fresh += 1;
    else at += 1;
  return paired;
}

interface Paired {
  readonly paired: Map<number, number>;
  readonly free: readonly number[];
}

/** An exit is known by its status or error. The reply at the end of a call is the last one on the way of its calls. */
function pairReplies(evidence: Evidence, arrows: readonly Arrow[], { paired, free }: Paired): void {
  const { drawn } = evidence.state.contract;
  const replies = [...arrows.keys()].filter((at) => arrows[at]?.kind === 'reply');
  const callOf = (reply: number): number | undefined => {
    const { from, to } = arrows[reply] ?? {};
    return paired.get(
      arrows.findLastIndex((one, at) => at < reply && one.kind !== 'reply' && one.from === to && one.to === from),
    );
  };
  const own = new Map(replies.map((reply) => [reply, evidence.repliesTo(callOf(reply) ?? -1)]));
  const hasOutcome: Weight = (reply, old) => {
    const words = drawn[old]?.text.split(/\W+/u) ?? [];
    const shared = outcomesIn(arrows[reply]?.text ?? '').filter((one) => words.includes(one));
    return own.get(reply)?.includes(old) === true ? shared.length : 0;
  };
  for (const [reply, old] of pairs(arrows.length, free, hasOutcome)) paired.set(reply, old);
  for (const reply of replies.filter((one) => !paired.has(one) && arrows[one]?.isExit !== true)) {
    const taken = [...paired.values()];
    const last = own.get(reply)?.findLast((old) => !taken.includes(old) && isBeside(evidence, old, taken));
    if (last !== undefined) paired.set(reply, last);
  }
}

/** Whether an arrow is in a branch with one of the others. */
function isBeside({ context: { outline } }: Evidence, arrow: number, others: readonly number[]): boolean {
  const { nodes = [] } = outline.pathOf(arrow)[0]?.parent ?? {};
  return arrowsIn(nodes).some((one) => others.includes(one));
}
