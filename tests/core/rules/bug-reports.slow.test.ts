/** Public bug reports, as someone drew them who had not read the manual. */
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runIn } from '../../../harness/testing/cli/cases.ts';

const check = (name: string, diagram: string, trace: string) =>
  runIn(join(import.meta.dirname, 'bug-reports', name), ['check', diagram, '--trace', trace, '--no-config']);

const codesOf = async (name: string, diagram: string, end: string): Promise<readonly number[]> => [
  (await check(name, diagram, `good${end}`)).code,
  (await check(name, diagram, `bug${end}`)).code,
];

test.each([
  ['etcd-lock', '', [3, 3], [3, 3]],
  ['helix-shutdown', '.log', [3, 1], [0, 1]],
  ['mollie-invoice', '.log', [3, 3], [0, 1]],
  ['paho-keepalive', '.log', [3, 3], [0, 1]],
  ['redpanda-offset', '.log', [3, 3], [0, 1]],
  ['yii-queue', '.log', [3, 1], [0, 1]],
])('%s, as it was drawn and with the advice', async (name, end, first, advised) => {
  expect(await codesOf(name, 'flow.mmd', end)).toEqual(first);
  expect(await codesOf(name, 'advised/flow.mmd', end)).toEqual(advised);
});

test('a backslash outside quotes is no escape', async () => {
  expect(JSON.stringify(await check('yii-queue', 'advised/flow.mmd', 'bug.log'))).toContain('queue\\\\redis');
});
