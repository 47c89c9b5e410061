/** The rules of `critical` fragments and loops, which limit how many runs or passes are inside at once. */
import { enclosingOperands } from '../drawn-operands.ts';
import type { Contract, DrawnFragment } from '../types.ts';
import type { Demand } from './types.ts';

type Drawn = Pick<Contract, 'drawn' | 'fragments'>;

/** The arrows of a fragment, at any depth. */
function arrowsIn(fragment: DrawnFragment, { drawn, fragments = [] }: Drawn): number[] {
  const around = enclosingOperands(fragments);
  return drawn.flatMap(({ index }) => (around(index).some((one) => one.fragment === fragment) ? index : []));
}

/** At most `most` runs are inside a `critical` fragment. */
export function sectionOf(fragment: DrawnFragment, most: number, contract: Drawn): Demand & { kind: 'one-at-a-time' } {
  const arrows = arrowsIn(fragment, contract);
  const around = enclosingOperands(contract.fragments ?? [])(arrows[0] ?? -1).map((one) => one.fragment);
  const repeats = around.slice(around.indexOf(fragment)).some(({ kind }) => kind === 'loop');
  return { kind: 'one-at-a-time', arrows, repeats, ...(most > 1 && { most }) };
}

/** At most `most` passes of a loop are open. Undefined if no two arrows show where a pass begins and ends. */
export function passesOf(loop: DrawnFragment, most: number, contract: Drawn): Demand | undefined {
  const [firsts, lasts] = [edgeOf(loop, 0, contract), edgeOf(loop, -1, contract)];
  if (firsts.length === 0 || firsts.some((arrow) => lasts.includes(arrow))) return undefined;
  const isWholeDiagram = arrowsIn(loop, contract).length === contract.drawn.length;
  return { kind: 'passes-at-a-time', firsts, lasts, most, isWholeDiagram };
}

/** The arrows of which every pass through a fragment has exactly one: its first (0) or its last (-1) required one. */
function edgeOf(fragment: DrawnFragment, side: 0 | -1, contract: Drawn): number[] {
  const { fragments = [] } = contract;
  const isRequired = ({ kind, operands }: DrawnFragment): boolean => kind === 'alt' && operands.length > 1;
  return fragment.operands.flatMap(({ arrows }, operand) => {
    const inner = fragments.filter(
      ({ outer }) => fragments[outer?.fragment ?? -1] === fragment && outer?.operand === operand,
    );
    const items = [
      ...arrows.map((arrow) => [arrow]),
      ...inner.filter(isRequired).map((one) => edgeOf(one, side, contract)),
    ];
    return items.sort((one, other) => Number(one[0]) - Number(other[0])).at(side) ?? [];
  });
}
