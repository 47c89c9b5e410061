import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { createMatcher } from '../../../harness/matcher/to-conform-to.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';

const EXAMPLE = 'docs/examples/text-log';
const logOf = (name: string): string => readFileSync(join(EXAMPLE, name), 'utf8');

const entriesOf = (log: string): object[] =>
  log
    .trim()
    .split('\n')
    .map((line) => ({ level: 'info', message: line.replace(/^.*? INFO /, '') }));

const BODIES: Readonly<Record<string, (log: string) => string>> = {
  text: (log) => log,
  array: (log) => JSON.stringify(entriesOf(log)),
  object: (log) => JSON.stringify({ logs: entriesOf(log) }),
};

async function exitCodeFor(body: string): Promise<number> {
  const server = createServer((_, response) => response.end(body)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    return (await runIn(EXAMPLE, ['check', 'checkout.mmd', '--endpoint', url, '--quiet-period', '100ms'])).code;
  } finally {
    server.close();
  }
}

test.each(Object.entries(BODIES))('an endpoint may serve its log as %s', async (_, bodyOf) => {
  expect([await exitCodeFor(bodyOf(logOf('good.log'))), await exitCodeFor(bodyOf(logOf('bug.log')))]).toEqual([0, 1]);
});

test('a large log is streamed for each diagram, and its failure still quotes the line', () =>
  inCopyOf(EXAMPLE, async (copy) => {
    const noise = `10:00:00.000 INFO ${'cache sweep '.repeat(100)}\n`.repeat(4_000);
    writeFileSync(join(copy, 'large.log'), `${noise}${logOf('bug.log')}`);
    writeFileSync(join(copy, 'other.mmd'), 'sequenceDiagram\nShop-)Shop: shop is ready\n');
    const { code, output } = await runIn(copy, ['check', 'checkout.mmd', 'other.mmd', '--trace', 'large.log']);
    expect([code, output]).toEqual([1, expect.stringMatching(/✗ \S*large.log:4012 .*calling ship orderId=2/)]);
    expect(output).toMatch(/2 diagrams: 1 violates, 1 conforms/);
  }));

test('the test matcher takes the text of a log', () => {
  const passes = (name: string): boolean =>
    createMatcher(BUILT_CLI).call({}, logOf(name).trimEnd(), join(EXAMPLE, 'checkout.mmd')).pass;
  expect([passes('good.log'), passes('bug.log')]).toEqual([true, false]);
});
