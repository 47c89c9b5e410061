/** A loop inside a fan-out runs once for each member, and each of these copies limits only its own passes. */
import type { Contract, Node } from '../../contract/index.ts';
import { arrowAt, type Setting } from './marks.ts';
import { loopsAround } from './stretches.ts';

type Loop = Node & { kind: 'loop' };

/** Whether the monitor lets the passes of a loop overlap. */
export function mayOverlap({ parallel, each, fanOut }: Loop, { fanOuts = [] }: Contract): boolean {
  return (parallel ?? each) !== undefined && fanOuts[fanOut ?? -1]?.isInTurn !== true;
}

/** The loops around the loop of an arrow, of which several passes may be open. */
export function overlappingAround(arrow: number, contract: Contract): readonly Loop[] {
  const sequences = (contract.rules ?? []).flatMap((rule) =>
    rule.kind === 'passes-at-a-time' && rule.most === 1 ? loopsAround(contract, Number(rule.firsts[0])).slice(-1) : [],
  );
  return loopsAround(contract, arrow)
    .slice(0, -1)
    .filter((loop) => mayOverlap(loop, contract) && !sequences.includes(loop));
}

/** The members whose copy of these loops has a step. Undefined if the ends of its arrow do not show them all. */
export function copyOf(step: number, outer: readonly Loop[], setting: Setting): string | undefined {
  const { fanOuts = [], lifelines } = setting.contract;
  const members = outer.map(({ fanOut }) => {
    const participant = lifelines[fanOuts[fanOut ?? -1]?.lifeline ?? -1]?.label;
    const end = (['from', 'to'] as const).find((one) => arrowAt(setting, step)?.[one] === participant);
    return end && setting.reader.eventOf(step).event[end];
  });
  return members.includes(undefined) ? undefined : members.join('\n');
}
