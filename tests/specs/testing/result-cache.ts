/** Keeps results from one run of watch mode to the next. Each run has new processes, so the results are in files. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { deserialize, serialize } from 'node:v8';

/** Unlike JSON, this includes the contents of maps, sets and regular expressions. */
const IN_FULL = { depth: null, maxArrayLength: null, maxStringLength: null, compact: true, breakLength: Infinity };

export interface CacheEntry<Value> {
  readonly value: Value | undefined;
  readonly save: (value: Value) => void;
}

/** `folder` belongs to one version of the code, and `inputs` is all else that decides the result. Without a folder, nothing is kept. */
export function cacheEntry<Value>(folder: string | undefined, inputs: unknown): CacheEntry<Value> {
  if (folder === undefined) return { value: undefined, save: () => undefined };
  const file = join(folder, createHash('sha256').update(inspect(inputs, IN_FULL)).digest('hex'));
  return {
    value: existsSync(file) ? (deserialize(readFileSync(file)) as Value) : undefined,
    save(value) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, serialize(value));
    },
  };
}
