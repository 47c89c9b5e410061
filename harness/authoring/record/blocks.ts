/** One pass through a part of a diagram: a request, or one iteration of a loop. */
export interface Run {
  readonly request: number;
  /** For an iteration: the run that entered the loop. */
  readonly outer?: Run;
}

/** An arrow of a recorded diagram. */
export interface ArrowBlock {
  readonly kind: 'call' | 'reply' | 'async' | 'lost' | 'self';
  readonly from: string;
  readonly to: string;
  readonly text: string;
  /** The runs (see `Run`) in which the arrow occurs: iterations of its innermost loop, or else requests. */
  readonly runs: readonly Run[];
  /** The indexes of its events. For a reply, those of its calls. */
  readonly calls: readonly number[];
}

/** A fragment. `background` is the work that an asynchronous message starts: the blocks below it do not wait for it. */
export interface FragmentBlock {
  readonly kind: 'alt' | 'opt' | 'par' | 'loop' | 'background';
  readonly operands: readonly Sequence[];
  readonly guard?: string;
  readonly iterations?: readonly Run[];
}

export type Block = ArrowBlock | FragmentBlock;
export type Sequence = readonly Block[];

export const isFragment = (block: Block): block is FragmentBlock => 'operands' in block;

/** All arrows of a sequence, from top to bottom. */
export const arrowsIn = (blocks: Sequence): readonly ArrowBlock[] =>
  blocks.flatMap((block) => (isFragment(block) ? block.operands.flatMap(arrowsIn) : [block]));

/** The runs that pass through a sequence, without the iterations of its loops. */
export function runsIn(blocks: Sequence): ReadonlySet<Run> {
  const runsOf = (block: Block): readonly Run[] =>
    isFragment(block)
      ? (block.iterations?.flatMap(({ outer }) => outer ?? []) ?? block.operands.flat().flatMap(runsOf))
      : block.runs;
  return new Set(blocks.flatMap(runsOf));
}

export const requestsIn = (blocks: Sequence): ReadonlySet<number> =>
  new Set([...runsIn(blocks)].map(({ request }) => request));

/** A key that is equal for sequences with the same arrows and fragments, however often each occurs. */
export const outlineOf = (blocks: Sequence): string =>
  JSON.stringify(blocks, ['kind', 'from', 'to', 'text', 'guard', 'operands']);

/** Allows either sequence. The arrows that both start with are drawn once. */
export function eitherOf(usual: Sequence, other: Sequence): Sequence {
  const differs = (block: Block, at: number): boolean => outlineOf([block]) !== outlineOf(other.slice(at, at + 1));
  const found = usual.findIndex(differs);
  const shared = found < 0 ? usual.length : found;
  const operands = [usual.slice(shared), other.slice(shared)].filter(({ length }) => length > 0);
  const head = usual.slice(0, shared);
  return operands.length === 0 ? head : [...head, { kind: operands.length === 1 ? 'opt' : 'alt', operands }];
}

/**
 * Labels the loops, and merges an `alt` of plain replies into one arrow such as `201 or 402`. Without `sampleSize`,
 * loops get no bounds. The result has no `background` blocks.
 */
export function simplify(blocks: Sequence, sampleSize: number | undefined): Sequence {
  return placeBackground(
    blocks.map((block) => {
      if (!isFragment(block)) return block;
      const operands = block.operands.map((operand) => simplify(operand, sampleSize));
      if (block.kind === 'par') return { ...block, operands: operands.flatMap(branchesOf) };
      if (block.kind !== 'loop') return joinStatuses({ ...block, operands });
      const bounds = sampleSize === undefined ? 'repeated' : boundsOf(block.iterations ?? [], sampleSize);
      return { ...block, operands, guard: block.guard === undefined ? bounds : `${bounds}, ${block.guard}` };
    }),
  );
}

/** Flattens nested `par`s: an operand that consists of another `par` is replaced by that fragment's operands. */
function branchesOf(operand: Sequence): readonly Sequence[] {
  const [only] = operand;
  return operand.length === 1 && only?.kind === 'par' ? only.operands : [operand];
}

/**
 * A loop gets a count above one only if this many runs agree on it, since fewer may be a coincidence. In a sample with
 * fewer requests than this, it is enough that all runs agree.
 */
export const AGREEING_RUNS_MIN = 3;
/** Larger counts are not written as bounds, because the checker unrolls a bounded loop. */
const BOUND_MAX = 100;

function boundsOf(iterations: readonly Run[], sampleSize: number): string {
  const counts = [...Map.groupBy(iterations, ({ outer }) => outer).values()].map(({ length }) => length);
  const fewest = counts.reduce((a, b) => Math.min(a, b), Infinity);
  const agreeing = counts.filter((count) => count === fewest).length;
  const isSupported = agreeing >= AGREEING_RUNS_MIN || (sampleSize < AGREEING_RUNS_MIN && agreeing === counts.length);
  if (fewest === 1 || fewest > BOUND_MAX || !isSupported) return 'at least once';
  return agreeing === counts.length ? `${fewest} times` : `at least ${fewest} times`;
}

/** An `alt` of nothing but replies becomes one arrow: `201 or 402`. */
function joinStatuses(block: FragmentBlock): Block {
  const arrows = block.operands.flat().flatMap((one) => (isFragment(one) ? [] : [one]));
  const [first] = arrows;
  const areStatuses = arrows.every(({ kind, text }) => kind === 'reply' && /^\d{3}(?: or \d{3})*$/u.test(text));
  const areAlone = block.operands.every(({ length }) => length === 1) && arrows.length === block.operands.length;
  if (block.kind !== 'alt' || first === undefined || !areAlone || !areStatuses) return block;
  const statuses = new Set(arrows.flatMap(({ text }) => text.split(' or ')));
  return { ...first, text: [...statuses].sort().join(' or '), runs: [...runsIn(arrows)] };
}

/**
 * Turns `background` blocks into plain arrows or a `par`. A `par` is needed only if the work shares a participant with
 * what follows, since the checker would otherwise not order the two anyway.
 */
function placeBackground(blocks: Sequence): Sequence {
  return blocks.reduceRight<Sequence>((rest, block) => {
    if (block.kind !== 'background') return [block, ...rest];
    const work = block.operands.flat();
    const busy = new Set(arrowsIn(work).flatMap(({ from, to }) => [from, to]));
    const isShared = arrowsIn(rest).some(({ from, to }) => busy.has(from) || busy.has(to));
    return isShared ? [{ kind: 'par', operands: [rest, work] }] : [...work, ...rest];
  }, []);
}
