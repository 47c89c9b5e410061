import { createReadStream } from 'node:fs';
import { open, rename, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Journal } from './engine.ts';
import { Mvcc, recordOf } from './mvcc.ts';
import type { ChangeRecord, Commit, Snapshot } from './mvcc.ts';
import { StoreError } from './types.ts';

/** A line of the log: the format version with a snapshot (the first line), or a change after it. */
type Entry = { readonly version?: number; readonly snapshot: Snapshot } | { readonly change: ChangeRecord };

/** The log format that this code reads and writes. A log without a version is in format 1. */
const FORMAT_VERSION = 1;

const LOG = 'store.log';
const NEW_LOG = 'store.log.new';
/** The batch size for rewriting the log. */
const LINES_PER_WRITE = 500;

/** How a log is written. */
export interface JournalOptions {
  /** Default true. False trades safety against a loss of power for speed. */
  readonly fsync?: boolean;
}

/** Restores the state from a folder's log, and opens the log for appending. */
export async function openJournal(
  dir: string,
  options: JournalOptions,
): Promise<{ readonly state: Mvcc; readonly journal: Journal }> {
  const path = join(dir, LOG);
  const file = await open(path, 'a');
  try {
    const { state, goodBytes } = await recover(path);
    // The first line is installed by a rename, so a crash cannot tear it. This file is not ours to truncate.
    if (goodBytes === 0 && (await file.stat()).size > 0) throw damage(path, 1);
    // Left by a crash while the log was being rewritten; the old log is still complete.
    await rm(join(dir, NEW_LOG), { force: true });
    await file.truncate(goodBytes);
    const journal = new FileJournal(dir, file, state, options.fsync ?? true);
    // Remove any torn tail and make sure that the log exists before serving requests.
    if (goodBytes === 0) journal.compacted();
    await journal.flushed();
    return { state, journal };
  } catch (error) {
    await file.close();
    throw error;
  }
}

/**
 * Replays a log. An incomplete last line comes from a crash and was never acknowledged, so it is dropped. A damaged
 * earlier line means corruption, and is an error.
 */
async function recover(path: string): Promise<{ readonly state: Mvcc; readonly goodBytes: number }> {
  const state = new Mvcc();
  let goodBytes = 0;
  let number = 0;
  let damaged: number | undefined;
  for await (const line of wholeLines(path)) {
    number++;
    if (damaged !== undefined) throw damage(path, damaged);
    const entry = decodeLine(line);
    if (entry !== undefined && 'version' in entry && entry.version !== FORMAT_VERSION) {
      throw new StoreError(
        'unsupported-version',
        `${path} is in format ${entry.version}, but this release reads format ${FORMAT_VERSION}`,
      );
    }
    if (entry === undefined) damaged = number;
    else if (!take(state, entry, number)) throw damage(path, number);
    else goodBytes += Buffer.byteLength(line) + 1;
  }
  return { state, goodBytes };
}

function damage(path: string, line: number): StoreError {
  return new StoreError('corrupt', `${path}: line ${line} is damaged or out of sequence`);
}

/** Yields the complete lines. Anything after the last newline is a torn write. */
async function* wholeLines(path: string): AsyncGenerator<string> {
  const rest: string[] = [];
  for await (const chunk of createReadStream(path, 'utf8')) {
    const parts = String(chunk).split('\n');
    const last = parts.pop() ?? '';
    for (const part of parts) {
      yield rest.join('') + part;
      rest.length = 0;
    }
    rest.push(last);
  }
}

function take(state: Mvcc, entry: Entry, number: number): boolean {
  if ('change' in entry) return number > 1 && state.replay(entry.change);
  if (number === 1) state.restore(entry.snapshot);
  return number === 1;
}

function encodeLine(entry: Entry): string {
  const json = JSON.stringify(entry);
  return `${checksum(json)} ${json}\n`;
}

/** Returns undefined if the line is damaged. */
function decodeLine(line: string): Entry | undefined {
  const json = line.slice(9);
  if (line.charAt(8) !== ' ' || line.slice(0, 8) !== checksum(json)) return undefined;
  // The valid checksum shows that `encodeLine` wrote this, so its shape is known.
  return JSON.parse(json) as Entry;
}

function checksum(text: string): string {
  return crc32(text).toString(16).padStart(8, '0');
}

/** An append-only file. Commits that come while the disk is busy are written together by the next flush. */
class FileJournal implements Journal {
  readonly #dir: string;
  readonly #state: Mvcc;
  readonly #fsync: boolean;
  #file: FileHandle;
  #pending: string[] = [];
  #mustRewrite = false;
  /** The flush that everything appended so far is part of. */
  #flushing: Promise<void> = Promise.resolve();
  #isFlushQueued = false;
  #failure: StoreError | undefined;
  #isClosed = false;

  constructor(dir: string, file: FileHandle, state: Mvcc, fsync: boolean) {
    this.#dir = dir;
    this.#file = file;
    this.#state = state;
    this.#fsync = fsync;
  }

  check(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }

  append(commit: Commit): void {
    this.#pending.push(encodeLine({ change: recordOf(commit) }));
    this.#queueFlush();
  }

  /** Compacted history must be removed from disk too, or a restart would restore it. */
  compacted(): void {
    this.#mustRewrite = true;
    this.#queueFlush();
  }

  flushed(): Promise<void> {
    return this.#flushing;
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    // The affected writers have already received any failure.
    await this.#flushing.catch(() => undefined);
    await this.#file.close();
  }

  #queueFlush(): void {
    if (this.#isFlushQueued) return;
    this.#isFlushQueued = true;
    this.#flushing = this.#flushing.then(() => this.#flush());
    // Avoid an unhandled rejection when no reader or writer is waiting.
    this.#flushing.catch(() => undefined);
  }

  async #flush(): Promise<void> {
    this.#isFlushQueued = false;
    const batch = this.#pending;
    this.#pending = [];
    try {
      // The state already includes the batch, so a rewritten log does too.
      if (this.#mustRewrite) await this.#rewrite();
      else await this.#write(this.#file, batch);
    } catch (error) {
      this.#failure = new StoreError('unavailable', `the log of the store cannot be written: ${String(error)}`);
      throw this.#failure;
    }
  }

  async #write(file: FileHandle, lines: readonly string[]): Promise<void> {
    for (let start = 0; start < lines.length; start += LINES_PER_WRITE) {
      await file.appendFile(lines.slice(start, start + LINES_PER_WRITE).join(''));
    }
    if (this.#fsync) await file.datasync();
  }

  /** Writes a new file and atomically replaces the old one. */
  async #rewrite(): Promise<void> {
    this.#mustRewrite = false;
    const lines = [
      encodeLine({ version: FORMAT_VERSION, snapshot: this.#state.snapshot() }),
      ...this.#state.records().map((change) => encodeLine({ change })),
    ];
    const path = join(this.#dir, NEW_LOG);
    const file = await open(path, 'w');
    await this.#write(file, lines);
    await rename(path, join(this.#dir, LOG));
    await this.#syncDirectory();
    await this.#file.close();
    this.#file = file;
  }

  /** A rename is durable only after its folder is synced. */
  async #syncDirectory(): Promise<void> {
    if (!this.#fsync) return;
    const dir = await open(this.#dir, 'r');
    try {
      await dir.sync();
    } finally {
      await dir.close();
    }
  }
}
