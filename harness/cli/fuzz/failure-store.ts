import { createHash } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { FuzzError, printable } from '../../core/base/diagnostics/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import { exists, reasonOf } from '../files/files.ts';
import type { Io } from '../io.ts';
import { writeOrThrow } from './output-files.ts';

/** A failure as it is saved. Failures with the same `key` share a file. */
export interface StoredFailure {
  readonly key: string;
  readonly content: string;
}

/** A folder with one file for each failure. A search saves a failure when it finds it, so a killed search loses none. */
export class FailureStore {
  readonly #io: Io;
  readonly #folder: string;
  /** The files that this search added for failures that it has not shrunk yet. */
  readonly #unshrunk = new Set<string>();

  constructor(io: Io, folder: string) {
    this.#io = io;
    this.#folder = folder;
  }

  /** The files of earlier searches, in the order of their names. Throws `FuzzError`. */
  async files(): Promise<readonly string[]> {
    if (!(await exists(this.#folder))) return [];
    const names = await readdir(this.#folder).catch((error: unknown) => {
      throw new FuzzError(`cannot read ${this.#folder}: ${reasonOf(error)}`, 'choose another --out folder');
    });
    return names
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => join(this.#folder, name));
  }

  /** Saves a failure as it was found, unless it has a file already. Returns the file. */
  async saveFound({ key, content }: StoredFailure): Promise<string> {
    const file = this.#fileOf(key);
    if (await exists(file)) return file;
    await writeOrThrow(this.#io, file, { kind: 'data', content });
    this.#unshrunk.add(file);
    return file;
  }

  /** Saves a failure after shrinking. Returns the file. */
  async saveShrunk({ key, content }: StoredFailure): Promise<string> {
    const file = this.#fileOf(key);
    await writeOrThrow(this.#io, file, { kind: 'data', content });
    this.#unshrunk.delete(file);
    return file;
  }

  /** Removes what `saveFound` added. Call it only if each shrunk failure has failed again. */
  async removeUnshrunk(): Promise<void> {
    for (const file of this.#unshrunk) await rm(file, { force: true });
    this.#unshrunk.clear();
  }

  #fileOf(key: string): string {
    return join(this.#folder, `${createHash('sha256').update(key).digest('hex').slice(0, 12)}.json`);
  }
}

/** The line that announces a failure when it is found. It has only the first line of the message. */
export const foundLine = (run: number, name: string, message: string): string =>
  `${printable(maskData(`fuzz: run ${run} failed ${name}: ${message.replace(/\n[^]*/, '')}`))}\n`;
