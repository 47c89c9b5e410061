/** Says what a new entry of the lock no longer checks. */
import { groupBy } from '../../base/collections/index.ts';
import type { LockedPath, LockEntry } from '../../diagrams/contract/index.ts';
import { titleOfTest } from '../../traces/trace/index.ts';

const LISTED_MAX = 5;

/** One line for each change. Tests with the same change share a line. */
export function lockChanges(before: LockEntry | undefined, after: LockEntry): string[] {
  const now = callsByTest(after);
  const old = callsByTest(before, renamings(before, now));
  const changes = new Map<string, string[]>();
  const add = (change: string, test: string): void => void changes.set(change, [...(changes.get(change) ?? []), test]);
  for (const [test, calls] of old) {
    if (!now.has(test)) add('no longer checked, because they did not run this diagram', test);
    else for (const call of calls) if (now.get(test)?.has(call) !== true) add(`no longer checked: ${call}`, test);
  }
  const accepted = new Set(before?.paths.filter(({ run }) => run === 'skips').map(pathText));
  for (const path of after.paths)
    for (const test of path.tests)
      if (path.run === 'skips' && !accepted.has(pathText(path))) add(`accepted for any test: ${pathText(path)}`, test);
      else if (!old.has(test)) add(path.run === 'stops' ? 'added, stopping early' : 'added', test);
  const undrawn = after.undrawn.filter((call) => before?.undrawn.includes(call) === false);
  return [
    ...[...changes].map(([change, tests]) => `${change} (${testsText([...new Set(tests)].map(titleOfTest))})`),
    ...undrawn.map((call) => `left undrawn: ${call}`),
  ];
}

/** What a new entry no longer checks of the calls that are still `drawn`. Each completes "no longer checked:". */
export function lockLosses(before: LockEntry | undefined, after: LockEntry, drawn: ReadonlySet<string>): string[] {
  const now = callsByTest(after);
  const lost = [...callsByTest(before, renamings(before, now))].flatMap(([test, calls]) =>
    [...calls].filter((call) => drawn.has(call) && now.get(test)?.has(call) === false).map((call) => ({ call, test })),
  );
  const skipping = (entry?: LockEntry): string[] =>
    entry?.paths.filter(({ run }) => run === 'skips').map(pathText) ?? [];
  return [
    ...[...groupBy(lost, ({ call }) => call)].map(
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
  const added = new Map([...now.keys()].filter((test) => !known.has(test)).map((test) => [titleOfTest(test), test]));
  return (test) => (now.has(test) ? test : (added.get(titleOfTest(test)) ?? test));
}

function callsByTest(entry: LockEntry | undefined, nameOf = (test: string): string => test): Map<string, Set<string>> {
  const byTest = new Map<string, Set<string>>();
  for (const { calls, tests } of entry?.paths ?? [])
    for (const test of tests.map(nameOf)) byTest.set(test, new Set([...(byTest.get(test) ?? []), ...calls]));
  return byTest;
}

const pathText = ({ calls, failed = [] }: LockedPath): string =>
  `the undrawn path ${calls.map((call) => call.replace(/^.*?: /u, '') + (failed.includes(call) ? ' (failed)' : '')).join(', ')}`;

function testsText(tests: readonly string[]): string {
  const more = tests.length > LISTED_MAX ? ` and ${tests.length - LISTED_MAX} more` : '';
  return `"${tests.slice(0, LISTED_MAX).join('", "')}"${more}`;
}
