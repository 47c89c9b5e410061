import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { filesBelow, outputProblem, readText, textOfStream, writeText } from './files.ts';

let folder = '';
const at = (name: string): string => join(folder, name);
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function* chunksOf(...chunks: readonly (readonly number[])[]): AsyncGenerator<Buffer> {
  for (const chunk of chunks) yield await Promise.resolve(Buffer.from(chunk));
}

const swapped = (text: string): number[] => [...Buffer.from(text, 'utf16le').swap16()];

describe('a file is read as text', () => {
  test.each<[string, readonly (readonly number[])[]]>([
    ['UTF-8', [[...Buffer.from('ä→b')]]],
    ['UTF-8 with a byte order mark', [[0xef, 0xbb, 0xbf, ...Buffer.from('ä→b')]]],
    ['UTF-8 with characters split between chunks', [...Buffer.from('ä→b')].map((byte) => [byte])],
    ['UTF-16 as Windows writes it', [[0xff, 0xfe, ...Buffer.from('ä→b', 'utf16le')]]],
    ['big-endian UTF-16', [[0xfe, 0xff, ...swapped('ä→b')]]],
  ])('in %s', async (_, chunks) => {
    expect(await textOfStream(chunksOf(...chunks), 'f')).toBe('ä→b');
  });

  test('but not in Windows-1252, and the error has the place of the first invalid byte', async () => {
    expect(await textOfStream(chunksOf([...Buffer.from('ä\r\nb')], [0xe4, 0x0a]), 'f')).toMatchObject({
      problem: { code: 'CLI112', line: 2, column: 2 },
    });
  });

  test('but not a compressed file, and the hint says so', async () => {
    expect(await textOfStream(chunksOf([0x1f, 0x8b, 0x08, 0x00]), 'f')).toMatchObject({
      problem: { code: 'CLI108', hint: expect.stringContaining('unpack') },
    });
  });

  test('only up to the size limit, even if its size is unknown', async () => {
    expect(await textOfStream(chunksOf([0x61, 0x61], [0x61, 0x61]), 'f', 3)).toMatchObject({
      problem: { code: 'CLI103' },
    });
    expect(await readText('/dev/null')).toBe('');
  });
});

describe('links below a folder', () => {
  const below = async (): Promise<unknown> => {
    const found = await filesBelow(at('specs'));
    if ('problem' in found) return found.problem;
    const short = (files: readonly string[]): string[] => files.map((file) => file.slice(folder.length + 1));
    return { files: short(found.files), stray: short(found.strayLinks) };
  };
  beforeAll(() => {
    mkdirSync(at('specs/.drafts'), { recursive: true });
    for (const name of ['specs/a.mmd', 'specs/.drafts/b.mmd', 'outside.mmd']) writeFileSync(at(name), '');
    symlinkSync(at('specs/a.mmd'), at('specs/again.mmd'));
    symlinkSync(at('specs/.drafts/b.mmd'), at('specs/draft.mmd'));
    symlinkSync(at('outside.mmd'), at('specs/out.mmd'));
    symlinkSync(at('nowhere.mmd'), at('specs/torn.mmd'));
    symlinkSync(at('specs'), at('specs/circle'));
  });

  test('are read once if they point inside it, and are reported otherwise', async () => {
    expect(await below()).toEqual({
      files: ['specs/a.mmd', 'specs/draft.mmd'],
      stray: ['specs/circle', 'specs/out.mmd', 'specs/torn.mmd'],
    });
  });
});

describe('a report is written atomically', () => {
  test('in place of an older one, and nothing else is left in the folder', async () => {
    mkdirSync(at('whole'));
    writeFileSync(at('whole/r.html'), 'old');
    const before = statSync(at('whole/r.html')).ino;
    expect(await writeText(at('whole/r.html'), 'new')).toBeNull();
    expect(readFileSync(at('whole/r.html'), 'utf8')).toBe('new');
    expect(statSync(at('whole/r.html')).ino).not.toBe(before);
    expect(readdirSync(at('whole'))).toEqual(['r.html']);
  });

  test('through a symbolic link, which is kept', async () => {
    writeFileSync(at('target'), 'old');
    symlinkSync(at('target'), at('link'));
    expect(await writeText(at('link'), 'new')).toBeNull();
    expect(readFileSync(at('target'), 'utf8')).toBe('new');
  });

  test('to a device, which is not replaced', async () => {
    expect(await writeText('/dev/null', 'gone')).toBeNull();
    expect(statSync('/dev/null').isFile()).toBe(false);
  });
});

describe('a report path is refused before any work is done', () => {
  test.each<[string, () => readonly string[], string, RegExp]>([
    ['that would overwrite the trace', () => [at('t.ndjson')], 'CLI109', /this run reads it/],
    ['that names the trace by another path', () => [join(folder, 'x', '..', 't.ndjson')], 'CLI109', /reads it/],
    ['that is a link to the trace', () => [at('to-trace')], 'CLI109', /reads it/],
    ['that another report also uses', () => [at('r.html'), at('r.html')], 'CLI109', /another report/],
    ['that is a folder', () => [folder], 'CLI102', /folder/],
    ['without a name', () => [''], 'CLI102', /folder/],
    ['below a file', () => [at('t.ndjson/r.html')], 'CLI102', /a file, not a folder/],
    ['far below a file', () => [at('t.ndjson/a/b/r.html')], 'CLI102', /a file, not a folder/],
    // /proc exists but allows no new folders. Without /proc, this case falls back to an empty name.
    [
      'in a folder that cannot be created',
      () => [existsSync('/proc') ? '/proc/a/b/r.html' : ''],
      'CLI102',
      /cannot be written/,
    ],
  ])('%s', async (_, outputs, code, says) => {
    writeFileSync(at('t.ndjson'), '');
    mkdirSync(at('x'), { recursive: true });
    rmSync(at('to-trace'), { force: true });
    symlinkSync(at('t.ndjson'), at('to-trace'));
    expect(await outputProblem(outputs(), [at('t.ndjson')])).toMatchObject({
      problem: { code, message: expect.stringMatching(says) },
    });
  });

  test('but not one that can be written', async () => {
    expect(
      await outputProblem([at('new/er/a.html'), undefined, '/dev/null', '/dev/null'], [at('t.ndjson')]),
    ).toBeNull();
  });
});
