import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { toNdjson } from '../../../harness/index.ts';
import { externalData } from '../../../harness/testing/jest/external-data.ts';
import { GETS, ORDERS } from './testing/kubernetes-orders.ts';
import { CREATIONS, DELETIONS, recordingFile, recordingText } from './testing/kubernetes-recordings.ts';
import { readTap } from './testing/kubernetes-tap.ts';

const readRawFile = (path: string): Buffer => readFileSync(externalData(`recordings/kubernetes/${path}`));

// With REWRITE=1, this test regenerates the committed recordings.
test.each([...CREATIONS, ...DELETIONS])('the committed recording %s matches its raw tap records', (name) => {
  const converted = toNdjson(readTap(gunzipSync(readRawFile(`${name}/tap.jsonl.gz`)).toString(), name));
  if (process.env['REWRITE'] === '1') writeFileSync(recordingFile(name), gzipSync(converted, { level: 9 }));
  expect(recordingText(name)).toBe(converted);
});

test('the expected orders are those that the recording script counted', () => {
  const lines = readRawFile('orderings.txt')
    .toString()
    .split('\n')
    .filter((line) => / < | GETs /.test(line));
  const counts = lines.map((line) => (/((?:\s+\d+)+)$/.exec(line)?.[1] ?? '').trim().split(/\s+/).map(Number));
  const orders = lines.map((line) => /(\w+ < \w+)/.exec(line)?.[1]).filter((order) => order !== undefined);
  expect(ORDERS.map(([earlier, later]) => `${earlier} < ${later}`)).toEqual(orders);
  expect(ORDERS.map(([, , ...counted]) => counted)).toEqual(counts.slice(0, ORDERS.length));
  expect(GETS.map(([, , ...counted]) => [...counted, 0])).toEqual(counts.slice(ORDERS.length));
});
