import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { replaceFile, replaceWithCopy } from './replace-file.ts';

let folder = '';
let file = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  file = join(folder, 'a');
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function* twoParts(between: () => void): AsyncGenerator<string> {
  yield await Promise.resolve('first ');
  between();
  yield 'second';
}

test('a new file does not exist until all of it is written', async () => {
  const seen: boolean[] = [];
  await replaceFile(
    file,
    twoParts(() => seen.push(existsSync(file))),
  );
  expect([seen, readFileSync(file, 'utf8')]).toEqual([[false], 'first second']);
});

test('a write that fails halfway leaves the old content, and nothing else', async () => {
  writeFileSync(file, 'old');
  const failing = twoParts(() => {
    throw new Error('the disk is full');
  });
  await expect(replaceFile(file, failing)).rejects.toThrow('the disk is full');
  expect([readdirSync(folder), readFileSync(file, 'utf8')]).toEqual([['a'], 'old']);
});

test('a private file stays private when it is replaced or copied', async () => {
  writeFileSync(file, 'old');
  chmodSync(file, 0o600);
  await replaceFile(file, 'new');
  await replaceWithCopy(`${file}.bak`, file);
  expect([file, `${file}.bak`].map((one) => statSync(one).mode & 0o777)).toEqual([0o600, 0o600]);
});
