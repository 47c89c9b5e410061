/** Draws numbered nodes that do the same as one participant, in a fan-out. */
import { nameBeforeNumber, stemOf } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { alikeNodes, withPools } from '../bind/index.ts';
import { drawnArrows, type Drawing } from './to-diagram.ts';

/** A trace in which the members of each group have the group's name. */
export interface Grouped {
  readonly trace: Trace;
  readonly names: readonly string[];
}

/** Peers that talk to each other are left as they are, because one lifeline cannot show both roles. */
export function withGroupNames(trace: Trace): Grouped {
  const isGroup = (members: readonly string[]): boolean =>
    new Set(members.map(stemOf)).size === 1 &&
    trace.events.every(({ event: { from, to } }) => from === to || !members.includes(from) || !members.includes(to));
  const groups = new Map(
    alikeNodes(trace)
      .filter(isGroup)
      .flatMap((members) => {
        const [first = ''] = members;
        return stemOf(first) === undefined ? [] : [[nameBeforeNumber(first), members] as const];
      }),
  );
  return { trace: withPools(trace, groups), names: [...groups.keys()] };
}

/** What may follow `for each follower`, the strictest first. */
const WAITS = ['', ', until a majority', ', until one'];

/** The versions of a diagram in which its loops over a group are fan-outs, and then the diagram itself. */
export const fanOutVersions = (drawing: Drawing, groups: readonly string[]): Drawing[] => [
  ...(groups.length === 0 ? [] : [withAwaitedLoops(drawing, groups), drawing]).flatMap((one) =>
    WAITS.map((wait) => withFanOuts(one, groups, wait)),
  ),
  drawing,
];

/** Late members make a loop look parallel to the arrows that wait for a majority. This puts the loop above those. */
const withAwaitedLoops = (drawing: Drawing, groups: readonly string[]): Drawing =>
  drawing.flatMap((block): Drawing => {
    if (!('operands' in block)) return [block];
    const operands = block.operands.map((one) => ({ ...one, blocks: withAwaitedLoops(one.blocks, groups) }));
    const loops = operands.filter(({ blocks }) => isLoopOver(groups, blocks));
    if (block.kind !== 'par' || operands.length > 2 || loops.length !== 1) return [{ ...block, operands }];
    return [...loops, ...operands.filter((one) => !loops.includes(one))].flatMap(({ blocks }) => blocks);
  });

const isLoopOver = (groups: readonly string[], [first]: Drawing): boolean =>
  first !== undefined &&
  'operands' in first &&
  first.kind === 'loop' &&
  drawnArrows([first]).some(({ to }) => groups.includes(to));

const withFanOuts = (drawing: Drawing, groups: readonly string[], wait: string): Drawing =>
  drawing.map((block) => {
    if (!('operands' in block)) return block;
    const operands = block.operands.map(({ guard, blocks }) => {
      const [first] = block.kind === 'loop' ? drawnArrows(blocks) : [];
      const group = groups.find((name) => name === first?.to || name === first?.from);
      const inner = withFanOuts(
        blocks,
        groups.filter((name) => name !== group),
        wait,
      );
      return { guard: group === undefined ? guard : `for each ${group}${wait}`, blocks: inner };
    });
    return { ...block, operands };
  });
