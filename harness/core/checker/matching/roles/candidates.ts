/** Says which participants a node may be, by its name alone. */
import type { Contract } from '../../../contract/index.ts';
import { familyOf, isBlank, namedAfter } from './node-names.ts';

/** Why a node may be a participant, the best reason first. `other` is only ever proposed to the user. */
export const REASONS = ['word', 'blank', 'other'] as const;
type Reason = (typeof REASONS)[number];

/** A node of the trace. */
export interface Candidate {
  readonly name: string;
  /** The participants that it is by their names or by the binding. */
  readonly known: readonly number[];
  /** The absent participants that it may be. */
  readonly reasons: ReadonlyMap<number, Reason>;
}

/** By name, for each node of a trace: `Candidate.known`. */
export type KnownNodes = ReadonlyMap<string, readonly number[]>;

/** One candidate for each node. */
export function candidatesAmong(contract: Contract, nodes: KnownNodes, absent: readonly number[]): Candidate[] {
  const families = Map.groupBy([...nodes.keys()], (name) => familyOf(name) ?? name);
  const inFamily = new Set([...families.values()].filter(({ length }) => length > 1).flat());
  const drawnFamilies = contract.lifelines.map(({ label }) => familyOf(label));
  const knownFamilies = new Set(
    [...nodes].flatMap(([name, known]) => (known.length > 0 ? (familyOf(name) ?? []) : [])),
  );
  // If `node1` is the drawn `Node1`, the numbers matter, so `node3` is not `Node2`.
  const isOtherNumber = (name: string, lifeline: number): boolean =>
    knownFamilies.has(familyOf(name) ?? '') && familyOf(name) === drawnFamilies[lifeline];
  return Array.from(nodes, ([name, known]) => {
    const owners = known.length > 0 ? known : namedAfter(contract.lifelines, name);
    const saysNothing = isBlank(name) || (owners.length === 0 && inFamily.has(name));
    const unnamed: Reason = saysNothing && !isOtherLetter(contract, name) ? 'blank' : 'other';
    const reasons = absent
      .filter((one) => !isOtherNumber(name, one))
      .filter((one) => owners.includes(one) || owners.every((owner) => areInFanOut(contract, one, owner)))
      .map((lifeline) => [lifeline, owners.includes(lifeline) ? 'word' : unnamed] as const);
    return { name, known, reasons: new Map(reasons) };
  });
}

/** Whether one participant waits for the members of the other, and so may be one of them. */
const areInFanOut = ({ fanOuts = [] }: Contract, ...pair: (number | null)[]): boolean =>
  fanOuts.some(({ lifeline, hub }) => pair.includes(lifeline) && pair.includes(hub));

const LETTER = /^\p{L}$/u;

/** Beside a drawn `A` and `B`, `X` is a name of its own. */
const isOtherLetter = ({ lifelines }: Contract, name: string): boolean =>
  LETTER.test(name) && lifelines.some(({ label }) => LETTER.test(label));
