/** Divides a branch of a diagram into the units that a redrawing moves, copies and encloses. */
import type { Node } from '../text/outline.ts';

/** A call with the arrows inside it and its reply, or a fragment. Its lines stay as the author wrote them. */
export interface Unit {
  readonly nodes: readonly Node[];
  /** The calls in it that the participant being redrawn makes. None if it is only prose or a reply. */
  readonly calls: readonly number[];
}

/** The call of that participant which an arrow is, or is drawn inside. */
export type OwnerOf = (arrow: number) => number | undefined;

/** Nodes that share a call are one unit, with everything between them. */
export function unitsOf(nodes: readonly Node[], ownerOf: OwnerOf): Unit[] {
  const units: Unit[] = [];
  for (const node of nodes) {
    const calls = node.arrows.flatMap((arrow) => ownerOf(arrow) ?? []);
    const shared = units.findIndex((unit) => unit.calls.some((call) => calls.includes(call)));
    const joined = [...(shared < 0 ? [] : units.splice(shared)), { nodes: [node], calls }];
    units.push({ nodes: joined.flatMap((one) => one.nodes), calls: [...new Set(joined.flatMap((one) => one.calls))] });
  }
  return units;
}

/** Whether it begins with a fragment. */
export const isFragment = ({ nodes: [first] }: Unit): boolean => first?.kind !== null;

/** Whether a run may already leave it out. */
export const isSkippable = ({ nodes: [first] }: Pick<Unit, 'nodes'>): boolean =>
  ['opt', 'alt', 'loop', 'break'].includes(first?.kind ?? '');
