import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { StoreEngine } from './engine.ts';
import type { EngineOptions, Journal } from './engine.ts';
import { openJournal } from './journal.ts';
import type { JournalOptions } from './journal.ts';
import { StoreError } from './types.ts';
import type { Store } from './types.ts';

const LOCK = 'store.lock';

/**
 * A store backed by an append-only log in a folder. Each write is synced before its reply and notifications. Rejects a
 * folder that a running process has open.
 */
export async function openDurableStore(dir: string, options: EngineOptions & JournalOptions = {}): Promise<Store> {
  await mkdir(dir, { recursive: true });
  const unlock = await lock(resolve(join(dir, LOCK)));
  try {
    const { state, journal } = await openJournal(dir, options);
    return new StoreEngine(state, options, withUnlock(journal, unlock));
  } catch (error) {
    await unlock();
    throw error;
  }
}

function withUnlock(journal: Journal, unlock: () => Promise<void>): Journal {
  return {
    check: () => {
      journal.check();
    },
    append: (commit) => {
      journal.append(commit);
    },
    compacted: () => {
      journal.compacted();
    },
    flushed: () => journal.flushed(),
    close: async () => {
      await journal.close();
      await unlock();
    },
  };
}

/**
 * The locks that this process holds. The PID is not enough: in a restarted container, a dead owner may have had the
 * same one.
 */
const held = new Set<string>();

/** Acquires the lock, taking over a stale one from a dead process. */
async function lock(path: string): Promise<() => Promise<void>> {
  if (!(await createLock(path))) {
    const owner = Number(await readFile(path, 'utf8').catch(() => ''));
    if (owner === process.pid ? held.has(path) : isAlive(owner)) {
      throw new StoreError('locked', `${path}: process ${owner} has the store open`);
    }
    await rm(path, { force: true });
    if (!(await createLock(path))) throw new StoreError('locked', `${path}: another process is opening the store`);
  }
  held.add(path);
  return async () => {
    held.delete(path);
    await rm(path, { force: true });
  };
}

async function createLock(path: string): Promise<boolean> {
  try {
    await writeFile(path, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return false;
    throw error;
  }
}

function isAlive(pid: number): boolean {
  if (!Number.isInteger(pid) || pid < 1) return false;
  try {
    // Signal 0 only tests whether the process exists.
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return codeOf(error) === 'EPERM';
  }
}

function codeOf(error: unknown): unknown {
  return typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;
}
