/** Says what a new entry of the lock no longer checks. */
import { renamedTests } from '../checker/index.ts';
import {
  followEdits,
  isWriteStep,
  keyOfPath,
  lockedCounts,
  lockedName,
  stepsOfPath,
  titleOfTest,
} from '../lock-entries/index.ts';
import type { Contract, LockedPath, LockEntry } from '../../../core/contract/index.ts';

const LISTED_MAX = 5;
const VARYING = 'held only to the diagram, because their paths varied between runs of the same code';

/** One line for each change. Tests with the same change share a line. */
export function lockChanges(before: LockEntry | undefined, after: LockEntry): string[] {
  const now = callsByTest(after);
  const old = callsByTest(before, renamings(before, now));
  const changes = new Map<string, string[]>();
  const add = (change: string, test: string): void => void changes.set(change, [...(changes.get(change) ?? []), test]);
  for (const [test, calls] of old) {
    if (!now.has(test)) add('no longer checked, because they did not run this diagram', test);
    else for (const call of lostCalls(calls, now.get(test))) add(`no longer checked: ${call}`, test);
  }
  const accepted = new Set(before?.paths.filter(({ run }) => run === 'skips').map(pathText));
  for (const path of after.paths)
    for (const test of path.tests)
      if (path.run === 'skips' && !accepted.has(pathText(path))) add(acceptedText(path, after), test);
      else if (!old.has(test)) add(path.run === 'stops' ? 'added, stopping early' : 'added', test);
  const undrawn = after.undrawn.filter((call) => before?.undrawn.includes(call) === false);
  const unchecked = lostCalls(lockedCounts(before), lockedCounts(after)).map((call) => `no longer checked: ${call}`);
  return [
    ...migration(before, after),
    ...unchecked.filter((change) => !changes.has(change)),
    ...[...changes].map(([change, tests]) => `${change} (${testsText([...new Set(tests)].map(titleOfTest))})`),
    ...acceptedChanges(before, after),
    ...acceptedHandlers(before, after),
    ...acceptedSizes(before, after),
    ...undrawn.map((call) => `left undrawn: ${call}`),
  ];
}

function acceptedHandlers(before: LockEntry | undefined, { handled = [] }: LockEntry): string[] {
  const known = new Set(before?.handled);
  return handled.filter((name) => !known.has(name)).map((name) => `accepted as a handled error: ${name}`);
}

function acceptedSizes(before: LockEntry | undefined, { oversized = [] }: LockEntry): string[] {
  const added = oversized.filter((test) => before?.oversized?.includes(test) !== true).map(titleOfTest);
  return added.length === 0 ? [] : [`not checked, because they make too many calls (${testsText(added)})`];
}

function migration(before: LockEntry | undefined, after: LockEntry): string[] {
  if (before?.version === undefined) return [];
  if (after.version === undefined) return ['migrated to version 3'];
  return [
    `has version ${after.version}, and is migrated once all of its tests have run and passed (--all-tests forgets skipped ones)`,
  ];
}

/** The tests that have other paths now, although they have lost nothing. */
function acceptedChanges(before: LockEntry | undefined, after: LockEntry): string[] {
  if (before?.drawn === undefined) return [];
  const { varying = [] } = after;
  const old = callsByTest(before);
  const oldPaths = pathsByTest(before);
  const newPaths = pathsByTest(after);
  const changes = [...callsByTest(after)].flatMap(([test, calls]) => {
    const known = old.get(test);
    if (known === undefined || oldPaths.get(test) === newPaths.get(test) || varying.includes(test)) return [];
    const gained = [...calls].filter(([call, count]) => count > (known.get(call) ?? 0)).map(([call]) => call);
    const others = lostCalls(known, calls).length + gained.length === 0 ? ['another order or other paths'] : [];
    return [...gained, ...others].map((change) => ({ change: `accepted: ${change}`, test }));
  });
  const marked = varying.filter((test) => before.varying?.includes(test) !== true);
  const all = [...changes, ...marked.map((test) => ({ change: VARYING, test }))];
  return [...Map.groupBy(all, ({ change }) => change)].map(
    ([change, own]) => `${change} (${testsText(own.map(({ test }) => titleOfTest(test)))})`,
  );
}

/** By test: a text that is equal for equal sets of paths. */
export function pathsByTest({ paths }: LockEntry, keyOf = keyOfPath): Map<string, string> {
  const byTest = new Map<string, string>();
  for (const path of paths) {
    const key = keyOf(path);
    for (const test of path.tests) byTest.set(test, [byTest.get(test), key].join());
  }
  return byTest;
}

/** What a new entry no longer checks of the calls that are still drawn. Each completes "no longer checked:". */
export function lockLosses(locked: LockEntry | undefined, after: LockEntry, arrows: Contract['drawn'] = []): string[] {
  const before = locked && followEdits(locked, arrows).entry;
  const drawn = new Set(arrows.map(lockedName));
  const now = callsByTest(after);
  // A new arrow may show a write that was undrawn.
  const drawsMore = after.drawn?.some((name) => before?.drawn?.includes(name) === false) === true;
  const lost = [...callsByTest(before, renamings(before, now))].flatMap(([test, calls]) =>
    [...calls.keys()]
      .filter((call) => (drawn.has(call) || (isWriteStep(call) && !drawsMore)) && now.get(test)?.has(call) === false)
      .map((call) => ({ call, test })),
  );
  const skipping = (entry?: LockEntry): string[] =>
    entry?.paths.filter(({ run }) => run === 'skips').map(pathText) ?? [];
  return [
    ...[...Map.groupBy(lost, ({ call }) => call)].map(
      ([call, own]) => `${call} in ${testsText(own.map(({ test }) => titleOfTest(test)))}`,
    ),
    ...skipping(after)
      .filter((path) => !skipping(before).includes(path))
      .map((path) => `that no new test takes ${path}`),
  ];
}

/** A test that has moved, or that gets its file for the first time, is no change. */
function renamings(before: LockEntry | undefined, now: ReadonlyMap<string, unknown>): (test: string) => string {
  const known = new Set(before?.paths.flatMap(({ tests }) => tests));
  const renamed = new Map([...renamedTests(known, new Set(now.keys()))].map(([id, name]) => [name, id]));
  return (test) => renamed.get(test) ?? test;
}

/** For each call, the number of arrows that have its name. */
type Counts = ReadonlyMap<string, number>;

function callsByTest(entry: LockEntry | undefined, nameOf = (test: string): string => test): Map<string, Counts> {
  const byTest = new Map<string, Counts>();
  for (const path of entry?.paths ?? [])
    for (const test of path.tests.map(nameOf)) byTest.set(test, withCalls(byTest.get(test), stepsOfPath(path)));
  return byTest;
}

function withCalls(known: Counts | undefined, calls: readonly string[]): Counts {
  const counts = new Map(known);
  for (const [call, alike] of Map.groupBy(calls, (one) => one))
    counts.set(call, Math.max(alike.length, counts.get(call) ?? 0));
  return counts;
}

/** One of two arrows with the same name is lost too, although the name remains. */
function lostCalls(before: Counts, after: Counts | undefined): string[] {
  return [...before].flatMap(([call, count]) => {
    const left = after?.get(call) ?? 0;
    if (left >= count) return [];
    return left === 0 ? call : `${call}, ${count - left} of ${count} times`;
  });
}

/** Names the calls that the path lacks of the nearest path that follows the diagram. */
function acceptedText(path: LockedPath, { paths }: LockEntry): string {
  const own = withCalls(undefined, path.calls);
  const [nearest] = paths
    .filter(({ run }) => run === 'follows')
    .map(({ calls }) => withCalls(undefined, calls))
    .map((calls) => ({ lacked: lostCalls(calls, own), extra: lostCalls(own, calls) }))
    .sort((one, other) => one.extra.length - other.extra.length || one.lacked.length - other.lacked.length);
  const lacked = (nearest?.lacked ?? []).map(labelOf).join('; ');
  return `accepted for any test: ${pathText(path)}${lacked === '' ? '' : `, which skips ${lacked}`}`;
}

const labelOf = (call: string): string => call.replace(/^.*?: /u, '');

const pathText = ({ calls, failed = [] }: LockedPath): string =>
  `the undrawn path ${calls.map((call) => labelOf(call) + (failed.includes(call) ? ' (failed)' : '')).join(', ')}`;

function testsText(tests: readonly string[]): string {
  const more = tests.length > LISTED_MAX ? ` and ${tests.length - LISTED_MAX} more` : '';
  return `"${tests.slice(0, LISTED_MAX).join('", "')}"${more}`;
}
