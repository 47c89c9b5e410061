/** The temporary files of unfinished writes. A signal removes them; after SIGKILL, the next write of the same file does. */
import { createHash, randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { readdir, rm, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { SIGNALS } from '../lifecycle/interrupt.ts';

/** What follows the file's name: the writer's machine, its process ID and a random part. */
const SUFFIX = /^([\da-f]{8})-(\d+)-[\da-f]{8}\.tmp$/;
/** The processes of another machine or container cannot be seen, so its drafts are removed only at this age. */
const AGE_MAX_MS = 24 * 60 * 60 * 1000;

const drafts = new Set<string>();

const machine = (): string => createHash('sha256').update(hostname()).digest('hex').slice(0, 8);

/** Returns a new path beside the file. Call `removeDraft` with it in the end. */
export async function startDraft(file: string): Promise<string> {
  const [folder, prefix] = [dirname(file), `.${basename(file).slice(0, 60)}.`];
  const names = await readdir(folder).catch(() => []);
  for (const name of names.filter((one) => one.startsWith(prefix)))
    await removeIfAbandoned(join(folder, name), name.slice(prefix.length)).catch(() => undefined);
  const draft = join(folder, `${prefix}${machine()}-${process.pid}-${randomBytes(4).toString('hex')}.tmp`);
  if (drafts.add(draft).size === 1) setHandlers('prependListener');
  return draft;
}

/** Does nothing to a draft that has been renamed. */
export function removeDraft(draft: string): void {
  try {
    rmSync(draft, { force: true });
  } catch {
    // The write has reported why the folder cannot be changed.
  }
  drafts.delete(draft);
  if (drafts.size === 0) setHandlers('off');
}

async function removeIfAbandoned(draft: string, suffix: string): Promise<void> {
  const [, writer, pid] = SUFFIX.exec(suffix) ?? [];
  if (writer === undefined) return;
  const isOld = Date.now() - (await stat(draft)).mtimeMs > AGE_MAX_MS;
  if (isOld || (writer === machine() && !isRunning(Number(pid)))) await rm(draft);
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function setHandlers(method: 'prependListener' | 'off'): void {
  process[method]('exit', removeAll);
  for (const signal of SIGNALS) process[method](signal, endBySignal);
}

function removeAll(): void {
  drafts.forEach(removeDraft);
}

/** A command with a handler of its own decides whether the write goes on. */
function endBySignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return;
  removeAll();
  process.kill(process.pid, signal);
}
