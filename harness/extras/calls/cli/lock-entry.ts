/** Makes the lock's entry for a verdict, so that the lock alone says which calls must stay checked. */
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { keyOfPath, lockedCounts, lockedName } from '../lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';

/** The entry of a diagram that no test runs. */
const UNTESTED: LockEntry = { paths: [], undrawn: [] };

/** Undefined unless the verdict is about recorded calls. */
export function lockEntryOf({ outcome, paths, arrows, partialRun }: SpecVerdict): LockEntry | undefined {
  if (paths === undefined) return undefined;
  if (outcome === 'vacuous') return partialRun === undefined ? UNTESTED : paths.entry;
  const names = arrows.flatMap((arrow) =>
    arrow.callStatus === 'checked' && arrow.events > 0 ? lockedName(arrow) : [],
  );
  const ofPaths = lockedCounts(paths.entry);
  const checked = [...Map.groupBy(names, (name) => name)].flatMap(([name, alike]) =>
    alike.length > (ofPaths.get(name) ?? 0) ? alike : [],
  );
  const entry = { ...paths.entry, checked };
  return partialRun === undefined ? entry : withCheckedCalls(paths.entry, entry);
}

/** A path keeps its name in the file, also if all its tests change alike. Only its own line then differs. */
export function withNamesOf(before: LockEntry | undefined, entry: LockEntry): LockEntry {
  const old = new Map(before?.paths.map((path) => [keyOfPath(path), path]));
  const kept = new Set(entry.paths.map(keyOfPath));
  const gone = [...old].filter(([key]) => !kept.has(key)).map(([, path]) => path);
  const byTests = Map.groupBy(gone, ({ tests }) => tests.join());
  const paths = entry.paths.map((path) => {
    const former = old.get(keyOfPath(path)) ?? byTests.get(path.tests.join())?.shift();
    return { ...path, id: former?.id };
  });
  return { ...entry, paths };
}

/** An existing entry, with the checked calls that it lacks of a new one. Its paths stay, so no change is accepted. */
export function withCheckedCalls<Entry extends LockEntry>(existing: Entry, added: LockEntry): Entry {
  const known = lockedCounts(existing);
  const more = new Map([...lockedCounts(added)].filter(([name, count]) => count > (known.get(name) ?? 0)));
  const kept = (existing.checked ?? []).filter((name) => !more.has(name));
  const listed = [...more].flatMap(([name, count]) => Array.from({ length: count }, () => name));
  return more.size === 0 ? existing : { ...existing, checked: [...kept, ...listed] };
}
