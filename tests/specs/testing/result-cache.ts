/** Keeps values in files, from one run of the tests to the next. Several processes may use a folder at once. */
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inspect } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';

/** Unlike JSON, this includes the contents of maps, sets and regular expressions. */
const IN_FULL = { depth: null, maxArrayLength: null, maxStringLength: null, compact: true, breakLength: Infinity };

/** The value for some inputs. It is undefined if none was saved, or if its file is damaged. */
export interface CacheEntry<Value> {
  readonly value: Value | undefined;
  readonly save: (value: Value) => void;
}

/** `inputs` is all that decides the value, unless the folder belongs to one version of the code. Without a folder, nothing is kept. */
export function cacheEntry<Value>(folder: string | undefined, inputs: unknown): CacheEntry<Value> {
  if (folder === undefined) return { value: undefined, save: () => undefined };
  const file = join(folder, hashOf(inspect(inputs, IN_FULL)));
  // Gzip's checksum shows a damaged file.
  const content = unlessUnreadable(() => gunzipSync(readAndMark(file)));
  return {
    value: content && (deserialize(content) as Value),
    save(value) {
      writeAtomically(file, gzipSync(serialize(value), { level: 1 }));
    },
  };
}

/** Deletes the files that were used least recently, until the others fit. */
export function trimCache(folder: string, bytesMax: number): void {
  const files = (unlessUnreadable(() => readdirSync(folder)) ?? []).flatMap((name) => {
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    return stats === undefined ? [] : [{ name, size: stats.size, usedMs: stats.mtimeMs }];
  });
  let bytes = 0;
  for (const { name, size } of files.sort((one, other) => other.usedMs - one.usedMs)) {
    bytes += size;
    if (bytes > bytesMax) rmSync(join(folder, name), { force: true });
  }
}

/** Reads a file, and marks it as used for `trimCache`. */
export function readAndMark(file: string): Buffer {
  const now = new Date();
  utimesSync(file, now, now);
  return readFileSync(file);
}

/** Another process never reads half of the file. */
export function writeAtomically(file: string, content: Uint8Array): void {
  const temporary = `${file}.${randomUUID()}`;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(temporary, content);
  renameSync(temporary, file);
}

/** Undefined if reading fails, as it does for a file that is missing or damaged. */
export function unlessUnreadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** SHA-256, in hexadecimal digits. */
export const hashOf = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex');
