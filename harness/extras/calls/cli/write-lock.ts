/** Writes `asdrawn.lock`: its first entries for `init` and `bind`, and all of them for `check --update-lock`. */
import { printable } from '../../../core/base/diagnostics/index.ts';
import { lockText, type LockedDiagram } from '../lock-file/index.ts';
import { withCheckedArrows } from '../../../checking/driver/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { followEdits } from '../lock-entries/index.ts';
import type { Contract, LockEntry } from '../../../core/contract/index.ts';
import { writeText, type Problem } from '../../../cli/files/files.ts';
import type { Io } from '../../../cli/io.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { addressIn, entriesFor, loadLock, type Lock, type LockOptions } from '../../../cli/gate/load-lock.ts';
import { lockChanges } from './lock-changes.ts';
import { lockEntryOf, withCheckedCalls, withNamesOf } from './lock-entry.ts';
import { allowMerging } from './lock-merging.ts';

const NOT_UPDATED =
  'not updated, because it does not pass: the lock accepts no wrong order, no repeated call, and no missing call that no test makes';

/** The first entry for a diagram. */
export interface NewEntry {
  readonly contract: Contract;
  readonly entry: LockEntry;
}

/**
 * Adds entries for the diagrams that have none. An existing entry only gains checked calls, since replacing it would
 * accept every change.
 */
export async function addToLock(
  io: Io,
  diagrams: readonly NewEntry[],
  options: LockOptions = {},
): Promise<Problem | null> {
  if (diagrams.length === 0) return null;
  const lock = await loadLock(options);
  const [problem] = lock.diagnostics;
  if (problem !== undefined) return { problem };
  const known = entriesFor(
    lock,
    diagrams.map(({ contract }) => contract),
  );
  const added = diagrams.flatMap(({ contract, entry }, at) =>
    known[at] === undefined ? { ...addressIn(lock, contract.spec), ...entry } : [],
  );
  const kept = lock.diagrams.map((one) => {
    const entry = diagrams[known.indexOf(one)]?.entry;
    return entry === undefined ? one : withCheckedCalls(one, entry);
  });
  const isSame = added.length === 0 && kept.every((one) => lock.diagrams.includes(one));
  const failed = isSame ? null : await save(io.out, lock, lockText([...kept, ...added]));
  if (failed === null) io.out(`${isSame ? 'kept, already exists' : 'written'}: ${printable(lock.file)}\n`);
  return failed;
}

/** Git is set up once, with the first lock of version 2 or later. */
async function save(print: Io['out'], { file, text: old = '' }: Lock, text: string): Promise<Problem | null> {
  const failed = await writeText(file, text);
  if (failed !== null || /^version: [23]\b/mu.test(old)) return failed;
  for (const written of await allowMerging(file))
    print(`written: ${printable(written)}, so that git can merge the lock\n`);
  return null;
}

type Locked = Pick<LoadedSpecs, 'specs'> & { readonly lock: Lock };

/** Writes the `updatedLock`, and prints what is no longer checked. */
export async function updateLock(
  print: Io['out'],
  { specs, lock }: Locked,
  verdicts: readonly SpecVerdict[],
  obsolete: readonly LockedDiagram[],
): Promise<Problem | null> {
  const { text, lines } = updatedLock({ specs, lock }, verdicts, obsolete);
  const failed = text === undefined ? null : await save(print, lock, text);
  const hasCalls = verdicts.some(({ paths }) => paths !== undefined);
  const unchanged = `unchanged: ${lock.file}${hasCalls ? '' : ' (it holds only recorded function calls)'}`;
  const result = text === undefined ? unchanged : `written: ${lock.file}`;
  if (failed === null) for (const line of [...lines, result]) print(`${printable(line)}\n`);
  return failed;
}

/**
 * The lock with new entries for the diagrams that pass with their changes accepted, and without the `obsolete` ones.
 * There is no `text` if that changes nothing.
 */
export function updatedLock(
  { specs, lock }: Locked,
  verdicts: readonly (SpecVerdict | undefined)[],
  obsolete: readonly LockedDiagram[],
): { readonly text: string | undefined; readonly lines: readonly string[] } {
  const contracts = specs.map(({ contract }) => contract);
  const previous = entriesFor(lock, contracts);
  const unclaimed = lock.diagrams.filter((one) => !previous.includes(one));
  const lines = obsolete.map(({ file, name }) => `${file}#${name}: no longer checked, because the diagram is gone`);
  const diagrams = contracts.flatMap((contract, at): LockedDiagram[] => {
    const [address, before, verdict] = [addressIn(lock, contract.spec), previous[at], verdicts[at]];
    const entry = verdict && acceptedEntry(withCheckedArrows(verdict, contract, false));
    const followed = before && followEdits(before, contract.drawn).entry;
    const changes = entry === undefined ? [NOT_UPDATED] : lockChanges(followed, entry);
    if (verdict?.paths !== undefined && changes.length > 0)
      lines.push(`${address.file}#${address.name}:`, ...changes.map((change) => `  ${change}`));
    const kept = entry === undefined ? before : withNamesOf(followed, entry);
    return kept === undefined ? [] : [{ ...kept, ...address }];
  });
  const all = [...diagrams, ...unclaimed.filter((one) => !obsolete.includes(one))];
  const text = lockText(all);
  const isSame = lock.text === undefined ? all.length === 0 : lock.text.replaceAll('\r\n', '\n') === text;
  return { text: isSame ? undefined : text, lines };
}

const acceptedEntry = (verdict: SpecVerdict): LockEntry | undefined =>
  verdict.outcome === 'conforms' || verdict.outcome === 'vacuous' ? lockEntryOf(verdict) : undefined;
