/** An arrow of a recorded diagram. */
export interface ArrowBlock {
  readonly kind: 'call' | 'reply' | 'async' | 'lost' | 'self';
  readonly from: string;
  readonly to: string;
  readonly text: string;
  /** The requests in which it occurs. */
  readonly requests: ReadonlySet<number>;
}

/** A fragment. `background` is the work that an asynchronous message starts: the blocks below it do not wait for it. */
export interface FragmentBlock {
  readonly kind: 'alt' | 'opt' | 'par' | 'loop' | 'background';
  readonly operands: readonly Sequence[];
  readonly guard?: string;
}

export type Block = ArrowBlock | FragmentBlock;
export type Sequence = readonly Block[];

export const isFragment = (block: Block): block is FragmentBlock => 'operands' in block;

/** All arrows of a sequence, from top to bottom. */
export const arrowsIn = (blocks: Sequence): readonly ArrowBlock[] =>
  blocks.flatMap((block) => (isFragment(block) ? block.operands.flatMap(arrowsIn) : [block]));

export const requestsIn = (blocks: Sequence): ReadonlySet<number> =>
  new Set(arrowsIn(blocks).flatMap(({ requests }) => [...requests]));

/** Makes the mined levels read as one diagram. The result has no `background` blocks. */
export function simplify(blocks: Sequence): Sequence {
  const joined: Block[] = [];
  for (const block of blocks) {
    const both = joinChoices(joined.at(-1), block);
    if (both === undefined) joined.push(block);
    else joined[joined.length - 1] = both;
  }
  return placeBackground(
    joined.map((block) =>
      isFragment(block) ? joinStatuses({ ...block, operands: block.operands.map(simplify) }) : block,
    ),
  );
}

/** Joins two `alt`s if the first decides the second, as when a gateway passes on the status of the service behind it. */
function joinChoices(first: Block | undefined, second: Block): Block | undefined {
  if (first?.kind !== 'alt' || second.kind !== 'alt') return undefined;
  const later = second.operands.map((blocks) => ({ blocks, requests: requestsIn(blocks) }));
  const operands: Sequence[] = [];
  const used = new Set<Sequence>();
  for (const blocks of first.operands) {
    const own = [...requestsIn(blocks)];
    const [next, ...others] = later.filter(({ requests }) => own.some((request) => requests.has(request)));
    if (next === undefined || others.length > 0 || used.has(next.blocks)) return undefined;
    used.add(next.blocks);
    operands.push([...blocks, ...next.blocks]);
  }
  return { kind: 'alt', operands };
}

/** An `alt` of nothing but replies becomes one arrow: `201 or 402`. */
function joinStatuses(block: FragmentBlock): Block {
  const arrows = arrowsIn([block]);
  const areStatuses = arrows.every(({ kind, text }) => kind === 'reply' && /^\d{3}$/u.test(text));
  if (block.kind !== 'alt' || arrows[0] === undefined || arrows.length !== block.operands.length || !areStatuses)
    return block;
  return {
    ...arrows[0],
    text: arrows
      .map(({ text }) => text)
      .sort()
      .join(' or '),
    requests: requestsIn([block]),
  };
}

/** Background work needs a `par` only if it shares a participant with what follows. Otherwise nothing orders the two. */
function placeBackground(blocks: Sequence): Sequence {
  return blocks.reduceRight<Sequence>((rest, block) => {
    if (block.kind !== 'background') return [block, ...rest];
    const work = block.operands.flat();
    const busy = new Set(arrowsIn(work).flatMap(({ from, to }) => [from, to]));
    const isShared = arrowsIn(rest).some(({ from, to }) => busy.has(from) || busy.has(to));
    return isShared ? [{ kind: 'par', operands: [rest, work] }] : [...work, ...rest];
  }, []);
}
