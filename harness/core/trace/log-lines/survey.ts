/** Adds to the targets what only other lines of a log show: who is several nodes, and who logs a shared phrase. */
import { foldName } from '../../contract/index.ts';
import { endOf, isNamed } from './members.ts';
import type { Found } from './phrases.ts';
import { stemOf } from './streams.ts';
import type { Party, Target } from './targets.ts';
import type { LogRecord } from './types.ts';

/** The records of the log that have these targets. */
export type Survey = (
  targets: readonly Target[],
) => Iterable<{ readonly target: Target; readonly found: Found; readonly record: LogRecord }>;

const ENDS = [
  ['sender', 'from'],
  ['receiver', 'to'],
] as const;

/** The targets themselves, unless a phrase names an end or is shared. */
export function withWriters(targets: readonly Target[], survey: Survey): readonly Target[] {
  const [groups, writers] = [namedGroups(targets, survey), writersOfShared(targets, survey)];
  if (groups.size + writers.size === 0) return targets;
  const asNamed = (party: Party): Party => (groups.has(party.name) ? { ...party, isGroup: true } : party);
  return targets.map((one) => ({ ...one, from: asNamed(one.from), to: asNamed(one.to), loggedBy: writers.get(one) }));
}

/** A participant in no fan-out is several nodes too, if the first line that names it has a name such as `replica-1`. */
function namedGroups(targets: readonly Target[], survey: Survey): ReadonlySet<string> {
  const endsOf = (target: Target): readonly (typeof ENDS)[number][] =>
    ENDS.filter(([role, end]) => !target[end].isGroup && target.phrases.some((one) => one.includes(`{${role}}`)));
  const open = new Set(targets.flatMap((target) => endsOf(target).map(([, end]) => target[end].name)));
  const groups = new Set<string>();
  for (const { target, found } of survey(targets.filter((one) => endsOf(one).length > 0))) {
    for (const [role, end] of endsOf(target).filter(([name]) => found.values.has(name)))
      if (open.delete(target[end].name) && isMemberName(target[end], String(found.values.get(role))))
        groups.add(target[end].name);
    if (open.size === 0) break;
  }
  return groups;
}

const isMemberName = (party: Party, name: string): boolean =>
  isNamed(party, name) && !party.names.map(foldName).includes(foldName(name));

/** For a target that shares its phrase with an arrow of other participants: its end that logs it, and is at no such arrow. */
function writersOfShared(targets: readonly Target[], survey: Survey): ReadonlyMap<Target, Party> {
  const pairOf = ({ from, to }: Target): string => [from.name, to.name].sort().join('\n');
  const rivalsOf = (target: Target): readonly Target[] =>
    targets.filter(
      (one) => one.phrases.some((phrase) => target.phrases.includes(phrase)) && pairOf(one) !== pairOf(target),
    );
  const shared = new Map(
    targets.map((target) => [target, rivalsOf(target)] as const).filter(([, all]) => all.length > 0),
  );
  const writers = new Map<Target, Party>();
  for (const { target, record } of survey([...shared.keys()])) {
    const writer = record.writer?.split('/').at(-1) ?? stemOf(record.source);
    const party = [target.from, target.to].find((one) => isNamed(one, writer));
    if (party !== undefined && shared.get(target)?.every((rival) => endOf(rival, writer) === undefined) === true)
      writers.set(target, party);
  }
  return writers;
}
