/**
 * The miner (inductive-miner.ts) treats each choice on its own. This module joins the choices that go together, so that
 * each outcome is drawn with the calls that lead to it.
 */
import { arrowsIn, isFragment, runsIn, type Block, type Run, type Sequence } from './blocks.ts';

/** The runs that take each option of an `alt` or `opt`. */
interface Choice {
  readonly options: readonly ReadonlySet<Run>[];
  /** Every option ends with a reply. */
  readonly isOutcome: boolean;
  /** The text of each branch's last reply. */
  readonly statuses: readonly string[];
}

/** Turns `opt INSERT` and `201 or 422` into one `alt`. `scope` lists the runs that pass through the blocks. */
export function joinChoices(blocks: Sequence, scope: ReadonlySet<Run>): Sequence {
  let joined = blocks;
  for (let at = 0; at < joined.length;) {
    const next = joinAt(joined, at, scope);
    if (next === undefined) at += 1;
    else joined = next;
  }
  return joined.map((block) => {
    if (!isFragment(block)) return block;
    const scopeOf = (operand: Sequence): ReadonlySet<Run> => {
      if (block.iterations !== undefined) return new Set(block.iterations);
      return block.kind === 'alt' || block.kind === 'opt' ? runsIn(operand) : scope;
    };
    return { ...block, operands: block.operands.map((operand) => joinChoices(operand, scopeOf(operand))) };
  });
}

/** Extends a choice over the blocks that depend on it. The result has fewer blocks. */
function joinAt(blocks: Sequence, at: number, scope: ReadonlySet<Run>): Sequence | undefined {
  for (const choice of choicesIn(blocks.slice(at, at + 1), scope)) {
    const last = blocks.findLastIndex(
      (block, index) =>
        index > at &&
        choicesIn([block], scope).some((later) => areDependent(choice, later, index === blocks.length - 1)),
    );
    if (last < 0) continue;
    const isInPar = blocks[at]?.kind === 'par';
    if (isInPar && choicesIn(blocks.slice(last, last + 1), scope).some((later) => passesOn(choice, later))) continue;
    const end = closedEnd(blocks, at, last + 1);
    const branches = choice.options
      .toSorted((a, b) => b.size - a.size)
      .map((runs) => restrict(blocks.slice(at, end), runs));
    const operands = branches.filter(({ length }) => length > 0);
    const taken: Sequence = operands.length > 1 ? [{ kind: 'alt', operands }] : operands.flat();
    const block: Sequence = operands.length < branches.length ? [{ kind: 'opt', operands: [taken] }] : taken;
    return blocks.toSpliced(at, end - at, ...block);
  }
  return undefined;
}

function choicesIn(blocks: Sequence, scope: ReadonlySet<Run>): readonly Choice[] {
  return blocks.flatMap((block): readonly Choice[] => {
    if (block.kind === 'par') return choicesIn(block.operands.flat(), scope);
    if (block.kind !== 'alt' && block.kind !== 'opt') return [];
    const taken = runsIn([block]);
    const skipped = new Set([...scope].filter((run) => !taken.has(run)));
    const options = [...block.operands.map(runsIn), skipped].filter(({ size }) => size > 0);
    const isOutcome = block.kind === 'alt' && block.operands.every((operand) => operand.at(-1)?.kind === 'reply');
    const statuses = block.operands.map((operand) => arrowsIn(operand).at(-1)?.text ?? '');
    return options.length > 1 ? [{ options, isOutcome, statuses }] : [];
  });
}

/**
 * Whether the later choice only passes on the statuses of the first. The two can then stay separate: each branch is
 * labelled with its status, and `check` requires the same status in the reply above.
 */
const passesOn = (first: Choice, later: Choice): boolean =>
  first.isOutcome &&
  later.isOutcome &&
  first.options.every((runs, at) => {
    const status = first.statuses[at] ?? '';
    const same = later.options[later.statuses.indexOf(status)];
    return /^\d{3}$/u.test(status) && same?.size === runs.size && [...runs].every((run) => same.has(run));
  });

/**
 * Two options that never occur in the same run count as mutually exclusive only if chance alone would have put them
 * together in at least this many runs.
 */
const EXPECTED_MEETINGS_MIN = 4;

/**
 * Whether one choice determines the other, or they have options that exclude each other. `isFinal`: the later choice is
 * the final reply, which any earlier status may restrict.
 */
function areDependent(first: Choice, later: Choice, isFinal: boolean): boolean {
  const meet = (a: ReadonlySet<Run>, b: ReadonlySet<Run>): boolean => [...a].some((run) => b.has(run));
  const decides = (one: Choice, other: Choice): boolean =>
    one.options.every((a) => other.options.filter((b) => meet(a, b)).length === 1);
  const total = first.options.reduce((sum, { size }) => sum + size, 0);
  const needed = isFinal && first.isOutcome && later.isOutcome ? 0 : EXPECTED_MEETINGS_MIN * total;
  return (
    decides(first, later) ||
    decides(later, first) ||
    first.options.some((a) => later.options.some((b) => a.size * b.size >= needed && !meet(a, b)))
  );
}

/**
 * Extends a range of blocks so that it can become a branch. It must include the reply to each of its calls and, if it
 * has background work, all blocks below, which that work overlaps.
 */
function closedEnd(blocks: Sequence, start: number, end: number): number {
  const range = blocks.slice(start, end);
  if (range.some(({ kind }) => kind === 'background')) return blocks.length;
  const calls = new Set(arrowsIn(range).flatMap((arrow) => (arrow.kind === 'reply' ? [] : arrow.calls)));
  const last = blocks.findLastIndex((block) =>
    arrowsIn([block]).some((arrow) => arrow.calls.some((call) => calls.has(call))),
  );
  return last < end ? end : closedEnd(blocks, start, last + 1);
}

/** The part of a sequence that the given runs pass through. */
function restrict(blocks: Sequence, scope: ReadonlySet<Run>): Sequence {
  return blocks.flatMap((block): readonly Block[] => {
    if (!isFragment(block)) {
      const runs = block.runs.filter((run) => scope.has(run));
      return runs.length === 0 ? [] : [{ ...block, runs }];
    }
    if (block.iterations !== undefined) {
      const iterations = block.iterations.filter(({ outer }) => outer !== undefined && scope.has(outer));
      const body = restrict(block.operands.flat(), new Set(iterations));
      return body.length === 0 ? [] : [{ ...block, iterations, operands: [body] }];
    }
    const isChoice = block.kind === 'alt' || block.kind === 'opt';
    const operands = block.operands
      .map((operand) => restrict(operand, isChoice ? intersection(runsIn(operand), scope) : scope))
      .filter(({ length }) => length > 0);
    const isNeeded =
      block.kind === 'opt'
        ? runsIn(operands.flat()).size < scope.size
        : block.kind === 'background' || operands.length > 1;
    return isNeeded && operands.length > 0 ? [{ ...block, operands }] : operands.flat();
  });
}

const intersection = (a: ReadonlySet<Run>, b: ReadonlySet<Run>): ReadonlySet<Run> =>
  new Set([...a].filter((run) => b.has(run)));
