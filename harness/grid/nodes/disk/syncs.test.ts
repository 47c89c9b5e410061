import { expect, test } from '@jest/globals';
import { SyncFinder } from './syncs.ts';

const FILE = '3</data/log>';
const WRITE = `write(${FILE}, ""..., 3) = 3`;
const SYNC = `fdatasync(${FILE}) = 0 (DELAYED)`;
const opening = (flags: string) => `openat(AT_FDCWD</>, "/data/log", ${flags}, 0600) = ${FILE}`;

/** The second of each sync, and that of the write before it. A call begins a second after the one before it. */
const syncsIn = (calls: readonly string[]) =>
  new SyncFinder()
    .findIn(calls.map((call, at) => `4711  ${at + 1}.000000 ${call} <0.010000>`).join('\n'))
    .map(({ startMs, writtenMs }) => [startMs / 1000, writtenMs && writtenMs / 1000]);

test.each([
  ['a sync follows the last write to its file', [WRITE, 'write(4</data/other>, ""..., 1) = 1', SYNC], [[3, 1]]],
  ['a write to a file that was opened so is a sync', [opening('O_WRONLY|O_DSYNC'), WRITE], [[2, 2]]],
  ['so it is after a rename', [opening('O_SYNC'), WRITE.replace('log', 'log.1')], [[2, 2]]],
  ['it is none once the file is opened anew', [opening('O_SYNC'), opening('O_WRONLY'), WRITE], []],
  ['one write may ask for its sync', [`pwritev2(${FILE}, [...], 1, 0, RWF_DSYNC) = 1`], [[1, 1]]],
  ['a socket and a folder keep nothing', ['fsync(5<socket:[17]>) = 0', 'fsync(6</>) = 0'], []],
  [
    'mapped memory is synced only on request',
    ['msync(0x10, 9, MS_ASYNC) = 0', 'msync(0x10, 9, MS_SYNC) = 0'],
    [[2, undefined]],
  ],
  [
    'a mapped file needs no write',
    [WRITE, `mmap(NULL, 9, PROT_READ|PROT_WRITE, MAP_SHARED, ${FILE}, 0) = 0x10`, SYNC],
    [[3, undefined]],
  ],
])('%s', (_, calls, syncs) => {
  expect(syncsIn(calls)).toEqual(syncs);
});
