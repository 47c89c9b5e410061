/**
 * The inductive miner (Leemans, Fahland and van der Aalst, Petri Nets 2013), for activities that take time. It splits the
 * activities of a log by a choice, sequence, parallel or loop cut, and recurses. The result allows every case of the log.
 */

/** One execution of an activity. */
export interface Execution {
  readonly activity: string;
  readonly start: number;
  readonly end: number;
}

/** A list of cases. Each case lists its executions by start. */
export type Log<T> = readonly (readonly T[])[];

export type ProcessTree<T> =
  /** `overlapping`: the activity runs several times at once. */
  | { readonly kind: 'activity' | 'overlapping'; readonly executions: readonly T[] }
  | { readonly kind: 'loop'; readonly children: readonly ProcessTree<T>[]; readonly iterations: Log<T> }
  | { readonly kind: 'seq' | 'par' | 'alt' | 'opt'; readonly children: readonly ProcessTree<T>[] };

type Groups = readonly (readonly string[])[];
type Relation = (one: string, other: string) => boolean;

/** Discovers a process tree that allows every case of the log. */
export function mine<T extends Execution>(log: Log<T>): ProcessTree<T> {
  const cases = log.filter((executions) => executions.length > 0);
  if (cases.length === 0) return { kind: 'seq', children: [] };
  if (cases.length < log.length) return { kind: 'opt', children: [mine(cases)] };
  const activities = [...new Set(log.flat().map(({ activity }) => activity))];
  if (activities.length === 1 && log.every(({ length }) => length === 1))
    return { kind: 'activity', executions: log.flat() };
  const { precedes, overlaps } = relationsOf(log);
  const cut = (kind: 'seq' | 'par' | 'alt', groups: Groups): ProcessTree<T> | undefined => {
    if (groups.length < 2) return undefined;
    const logs = groups.map((group) => project(log, group).filter(({ length }) => kind !== 'alt' || length > 0));
    return { kind, children: (kind === 'alt' ? logs.sort((a, b) => b.length - a.length) : logs).map(mine) };
  };
  return (
    cut('alt', components(activities, precedes)) ??
    cut('seq', joinOptional(log, sequenceGroups(activities, precedes))) ??
    unrollPairs(log, overlaps) ??
    loopCut(log, activities, overlaps) ??
    cut(
      'par',
      components(activities, (a, b) => !precedes(a, b) || !precedes(b, a)),
    ) ??
    cut('par', chains(activities, precedes)) ?? { kind: 'overlapping', executions: log.flat() }
  );
}

function project<T extends Execution>(log: Log<T>, group: readonly string[]): Log<T> {
  const members = new Set(group);
  return log.map((executions) => executions.filter(({ activity }) => members.has(activity)));
}

/** `precedes(a, b)`: in some case, a starts before b ends. So activities that overlap precede each other. */
function relationsOf(log: Log<Execution>): { readonly precedes: Relation; readonly overlaps: Relation } {
  const [before, during] = [new Map<string, Set<string>>(), new Map<string, Set<string>>()];
  for (const executions of log) {
    const ends = new Map<string, number>();
    for (const { activity, start, end } of executions) {
      for (const [earlier, earlierEnd] of ends) {
        before.set(earlier, (before.get(earlier) ?? new Set<string>()).add(activity));
        if (earlierEnd > start) during.set(earlier, (during.get(earlier) ?? new Set<string>()).add(activity));
      }
      ends.set(activity, Math.max(end, ends.get(activity) ?? end));
    }
  }
  const overlaps: Relation = (a, b) => during.get(a)?.has(b) === true || during.get(b)?.has(a) === true;
  return { overlaps, precedes: (a, b) => before.get(a)?.has(b) === true || overlaps(a, b) };
}

function reachable(first: string, activities: readonly string[], edge: Relation): ReadonlySet<string> {
  const found = new Set([first]);
  for (const one of found) for (const other of activities) if (!found.has(other) && edge(one, other)) found.add(other);
  return found;
}

/** The connected components of a relation, ignoring its direction. */
function components(activities: readonly string[], edge: Relation): Groups {
  const groups: string[][] = [];
  for (let rest = activities; rest[0] !== undefined;) {
    const group = reachable(rest[0], rest, (a, b) => edge(a, b) || edge(b, a));
    groups.push([...group]);
    rest = rest.filter((activity) => !group.has(activity));
  }
  return groups;
}

/**
 * The groups of a sequence cut, in order. Two activities share a group if each leads to the other, or if neither does.
 */
function sequenceGroups(activities: readonly string[], precedes: Relation): Groups {
  const successors = new Map(activities.map((activity) => [activity, reachable(activity, activities, precedes)]));
  const leadsTo: Relation = (a, b) => successors.get(a)?.has(b) === true;
  return components(activities, (a, b) => leadsTo(a, b) === leadsTo(b, a)).toSorted(([a = ''], [b = '']) =>
    leadsTo(a, b) ? -1 : 1,
  );
}

/** Keeps an optional group together with the groups that only occur after it: `opt(a, b)` says more than `opt(a), opt(b)`. */
function joinOptional(log: Log<Execution>, groups: Groups): Groups {
  const joined: { readonly activities: string[]; readonly occurs: readonly boolean[] }[] = [];
  for (const group of groups) {
    const occurs = project(log, group).map(({ length }) => length > 0);
    const last = joined.at(-1);
    if (last?.occurs.includes(false) === true && occurs.every((is, at) => !is || last.occurs[at]))
      last.activities.push(...group);
    else joined.push({ activities: [...group], occurs });
  }
  return joined.map(({ activities }) => activities);
}

/** An activity that always runs exactly twice is two steps. A loop would accept a third run. */
function unrollPairs<T extends Execution>(log: Log<T>, overlaps: Relation): ProcessTree<T> | undefined {
  const repeated = [...countsOf(log)].filter(([, own]) => Math.max(...own) > 1);
  const arePairs = repeated.every(([activity, own]) => own.size === 1 && own.has(2) && !overlaps(activity, activity));
  return repeated.length > 0 && arePairs ? mine(unroll(log, 2)) : undefined;
}

/** How often each activity runs in the cases that have it. */
function countsOf(log: Log<Execution>): ReadonlyMap<string, ReadonlySet<number>> {
  const counts = new Map<string, Set<number>>();
  for (const executions of log) {
    const seen = new Map<string, number>();
    for (const { activity } of executions) seen.set(activity, (seen.get(activity) ?? 0) + 1);
    for (const [activity, count] of seen) counts.set(activity, (counts.get(activity) ?? new Set<number>()).add(count));
  }
  return counts;
}

/** Numbers the executions of each activity that always runs equally often, and at most `countMax` times. */
export function unroll<T extends Execution>(log: Log<T>, countMax: number): Log<T> {
  const fixed = new Map([...countsOf(log)].filter(([, own]) => own.size === 1 && Math.max(...own) <= countMax));
  return log.map((executions) => {
    const seen = new Map<string, number>();
    return executions.map((execution) => {
      const count = (seen.get(execution.activity) ?? 0) + 1;
      seen.set(execution.activity, count);
      return fixed.has(execution.activity) ? { ...execution, activity: `${execution.activity}\0${count}` } : execution;
    });
  });
}

/** Splits each case into iterations, at points where nothing is running. */
function loopCut<T extends Execution>(
  log: Log<T>,
  activities: readonly string[],
  overlaps: Relation,
): ProcessTree<T> | undefined {
  const repeats = (activity: string): boolean => project(log, [activity]).some(({ length }) => length > 1);
  const repeated = activities.filter(repeats);
  const runsOnceAlongside = (activity: string): boolean =>
    !repeated.includes(activity) && repeated.some((other) => overlaps(activity, other));
  if (repeated.length === 0 || activities.some((one) => overlaps(one, one) || runsOnceAlongside(one))) return undefined;
  const firsts = new Set(log.map(([first]) => first?.activity));
  const iterations: T[][] = [];
  for (const executions of log) {
    let busyUntil = -Infinity;
    for (const execution of executions) {
      if (execution.start >= busyUntil && firsts.has(execution.activity)) iterations.push([]);
      iterations.at(-1)?.push(execution);
      busyUntil = Math.max(busyUntil, execution.end);
    }
  }
  return iterations.length > log.length ? { kind: 'loop', children: [mine(iterations)], iterations } : undefined;
}

/**
 * The fallback if no cut applies: splits the activities into parallel chains, which keeps some of their order. Each
 * activity joins the first chain with whose members it always has the same order.
 */
function chains(activities: readonly string[], precedes: Relation): Groups {
  const groups: string[][] = [];
  for (const activity of activities) {
    const chain = groups.find((group) =>
      group.every((other) => precedes(other, activity) && !precedes(activity, other)),
    );
    if (chain === undefined) groups.push([activity]);
    else chain.push(activity);
  }
  return groups;
}
