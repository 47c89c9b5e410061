/** Every member that a trace knows is accounted for. One that no event has would otherwise shrink its group. */
import {
  foldName,
  isNamePattern,
  namePatternTest,
  stemOf,
  type Contract,
  type Lifeline,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Note } from '../../verdict/index.ts';
import { firstOf, NAMED_MAX } from './arrow-names.ts';
import { participantNames } from './trace-names.ts';

/** One way in which a trace knows a node. */
export interface Sign {
  /** It completes "is known by …". */
  readonly how: string;
  /** The names that may be further members of a group. */
  readonly namesFor: (members: readonly string[]) => readonly string[];
}

/** A note for each group with a fan-out that lacks a known member. The binding's `groups` may say who the members are. */
export function idleMemberNotes(contract: Contract, events: readonly SourcedEvent[], signs: readonly Sign[]): Note[] {
  const groups = contract.lifelines.filter(
    ({ members = [], group }, index) =>
      members.length > 0 &&
      (group?.listed ?? group?.size ?? group?.isPerRun) === undefined &&
      contract.fanOuts?.some(({ lifeline }) => lifeline === index),
  );
  if (groups.length === 0) return [];
  const drawn = contract.lifelines.flatMap(({ traced }) => traced.map(({ name }) => name));
  const present = new Set([...participantNames(events), ...drawn].flatMap(spellingsOf));
  return groups.flatMap((lifeline) => {
    const { label, members = [] } = lifeline;
    const known = new Set([...present, ...members.flatMap(spellingsOf)]);
    const isIdle = (name: string): boolean => fits(lifeline, name) && !spellingsOf(name).some((one) => known.has(one));
    return signs
      .map(({ how, namesFor }) => ({ how, idle: [...new Set(namesFor(members))].filter(isIdle) }))
      .filter(({ idle }) => idle.length > 0)
      .slice(0, 1)
      .map(({ how, idle }): Note => ({
        kind: 'unread-count',
        subjects: [label],
        text: `no run has ${firstOf(idle, NAMED_MAX)}, which ${how} shows to be a member of ${label}; list the members under \`groups\` in the binding`,
      }));
  });
}

const NUMBER = /\d+(?=[\])]?(?:[.:].*)?$)/u;
const numberOf = (name: string): number => Number(NUMBER.exec(name)?.[0]);

/** `cache-1.db:6379` and `Cache01` are one node. */
const spellingsOf = (name: string): string[] => [
  foldName(name),
  ...[stemOf(name) ?? []].flat().map((stem) => `${stem} ${numberOf(name)}`),
];

const fits = ({ members = [], traced }: Lifeline, name: string): boolean =>
  members.some((member) => stemOf(member) === (stemOf(name) ?? '')) ||
  traced.some((one) => isNamePattern(one.name) && namePatternTest(one.name)(name));

/** Numbers that lie further apart are ports or process IDs. */
const SPREAD_MAX = 20;

/** With `cache-1`, `cache-2` and `cache-4`, there is a `cache-3`. */
export const GAP_IN_NUMBERS: Sign = {
  how: 'a gap in the numbers',
  namesFor: (members) =>
    [...Map.groupBy(members, stemOf).values()].flatMap((alike) => {
      const numbers = alike.map(numberOf).sort((one, other) => one - other);
      const lowest = Number(numbers[0]);
      const spread = Number(numbers.at(-1)) - lowest;
      const length = spread <= Math.max(SPREAD_MAX, 2 * numbers.length) ? spread : 0;
      return Array.from({ length }, (_, at) => String(alike[0]).replace(NUMBER, String(lowest + at)));
    }),
};

/** A line such as `connected to cache-3`. The name must be spelled like a member's, so `cache 3 entries` names none. */
export const namedIn = (how: string, texts: () => Iterable<string>): Sign => ({
  how,
  namesFor(members) {
    const starts = new Set(members.filter(stemOf).map((name) => RegExp.escape(name.slice(0, name.search(NUMBER)))));
    const pattern = new RegExp(String.raw`(?<![\p{L}\p{N}_-])(?:${[...starts].join('|')})\d+(?![\p{L}\p{N}_-])`, 'giu');
    return [...texts()].flatMap((text) => text.match(pattern) ?? []);
  },
});
