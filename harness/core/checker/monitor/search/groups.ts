/** The members that a fan-out must reach. */
import { foldName, nounOf, type Contract, type Lifeline } from '../../../contract/index.ts';
import { perContract } from '../../matching/per-contract.ts';
import { fanOutsOf, lifelineAt, messageAt, type PlacedFanOut } from '../members/layout.ts';
import { nameMessage } from '../members/texts.ts';
import type { Finding } from '../../../verdict/index.ts';
import type { Candidate, Step } from './steps.ts';

export interface Group {
  /** Members that the binding's `size` promises, and that no event names, have a placeholder. */
  readonly names: readonly string[];
  /** False if each run has its own group, and the runs are not separated yet. Any member may then get a copy. */
  readonly isKnown: boolean;
  /** The member that another lifeline stands for, if it is one. `node` is the name that an event has there. */
  readonly memberOn: (lifeline: number | null, node: string | undefined) => string | undefined;
}

/** Looks up the group of a lifeline. */
export type Groups = (lifeline: number) => Group;

/** The groups of a trace. */
export const groupsOfTrace = perContract((contract) => groupsWith(contract, undefined));

/** The groups of a run with these steps. */
export function groupsOfRun(contract: Contract, steps: readonly Step[]): Groups {
  const values = steps.flatMap(({ candidates }) => candidates).flatMap((candidate) => candidate.values);
  const hubs = fanOutsOf(contract).flatMap(({ hub }) => (hub === null ? [] : lifelineAt(contract, hub)));
  const named = values.filter(({ variable }) => variable.kind === 'node').map(({ text }) => text);
  const fixed = hubs.flatMap(({ members, traced }) => (members === undefined ? traced.map(({ name }) => name) : []));
  return groupsWith(contract, new Set([...named, ...fixed].map(foldName)));
}

function groupsWith(contract: Contract, nodes: ReadonlySet<string> | undefined): Groups {
  const groups = new Map<number, Group>();
  return (index) => groups.getOrInsertComputed(index, () => groupOf(contract, lifelineAt(contract, index), nodes));
}

function groupOf(contract: Contract, lifeline: Lifeline, nodes: ReadonlySet<string> | undefined): Group {
  const { members = [], group = {} } = lifeline;
  const { isPerRun = false, size = Number(isPerRun) } = group;
  const known = members.filter((member) => !isPerRun || nodes?.has(foldName(member)) === true);
  const unknown = Array.from(
    { length: size - known.length },
    (_, at) => `${nounOf(lifeline)} ${known.length + at + 1} of ${size}`,
  );
  const byFolded = new Map(members.map((member) => [foldName(member), member]));
  const likely = contract.lifelines.map(({ traced }) =>
    traced.flatMap(({ name }) => byFolded.get(foldName(name)) ?? []).at(0),
  );
  return {
    names: [...known, ...unknown],
    isKnown: !isPerRun || nodes !== undefined,
    memberOn(other, node) {
      if (other === null) return undefined;
      return node === undefined || node === '' ? likely[other] : byFolded.get(foldName(node));
    },
  };
}

/** A request names no member of its group, or the group is larger than the binding says. */
export function doubtOfMembers(contract: Contract, groups: Groups, steps: readonly Step[]): Finding | undefined {
  const [text] = fanOutsOf(contract).flatMap(
    (fanOut) => strangerIn(contract, fanOut, steps) ?? surplusIn(contract, fanOut, groups) ?? [],
  );
  return text === undefined ? undefined : { kind: 'needs-review', text };
}

function strangerIn(
  contract: Contract,
  { lifeline, messages }: PlacedFanOut,
  steps: readonly Step[],
): string | undefined {
  const { label, members } = lifelineAt(contract, lifeline);
  const known = new Set<string | undefined>(members);
  const isStranger = ({ message, cast }: Candidate): boolean => {
    const { from, to, kind } = messageAt(contract, message);
    const mustName = cast.has(lifeline) || (kind !== 'reply' && (from === lifeline || to === lifeline));
    return !known.has(cast.get(lifeline)) && mustName && messages.has(message);
  };
  const stranger = steps.find(({ candidates }) => candidates.length > 0 && candidates.every(isStranger))?.candidates[0];
  if (stranger === undefined) return undefined;
  return `an event of ${nameMessage(contract, stranger.message)} names no member of ${label}; say what tells them apart with \`groups: { ${label}: { by: ATTRIBUTE } }\` in the binding`;
}

function surplusIn(contract: Contract, { lifeline }: PlacedFanOut, groups: Groups): string | undefined {
  const { label, group: { size = Infinity } = {} } = lifelineAt(contract, lifeline);
  const { length } = groups(lifeline).names;
  return length > size ? `${label} has ${length} members, but its \`size\` in the binding is ${size}` : undefined;
}
