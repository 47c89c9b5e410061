// Checks the reference control plane against topology.mmd, and that the vocabulary has the same routes.
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test } from '@jest/globals';
import { foldName } from '../harness/core/contract/index.ts';
import { readArchitecture } from '../harness/core/mermaid/index.ts';

const FILE = 'specs/topology.mmd';
const GENERATED = 'harness/sources/kubernetes/vocabulary/connections.ts';

const routeOf = (ends: readonly string[]): string => ends.map(foldName).sort().join(' - ');

let drawn: readonly string[];
let used: readonly string[];

// Our runner calls `beforeAll` even if `-t` skips every test of the file.
let loading: Promise<void> | undefined;
beforeEach(() => (loading ??= loadRoutes()));

async function loadRoutes(): Promise<void> {
  const { simulateLifecycle } = await import('../tests/specs/testing/lifecycle.ts');
  const source = { file: FILE, name: FILE, place: (line: number, column: number) => ({ line, column }) };
  const { value, diagnostics } = await readArchitecture(readFileSync(FILE, 'utf8'), source);
  expect(diagnostics).toEqual([]);
  drawn = value.connections.map(routeOf).sort();
  const messages = (await simulateLifecycle()).events.map(({ event }) => event).filter(({ from, to }) => from !== to);
  used = [...new Set(messages.map(({ from, to }) => routeOf([from, to])))];
}

test(`${FILE}: every message follows a connection`, () => {
  expect(used.filter((route) => !drawn.includes(route))).toEqual([]);
});

test(`${FILE}: every connection has a message`, () => {
  expect(drawn.filter((route) => !used.includes(route))).toEqual([]);
});

// Mermaid's parser is asynchronous and slow to load, so the vocabulary has its result as a module.
test(`${FILE}: the vocabulary has these routes (after an edit, run REWRITE=1 npm test -- topology)`, () => {
  const source = [
    `/** Generated from ${FILE} by specs/topology.test.ts. The traced names that exchange messages. */`,
    'export const CONNECTIONS: readonly string[] = [',
    ...drawn.map((route) => `  '${route}',`),
    '];\n',
  ].join('\n');
  if (process.env['REWRITE'] === '1') writeFileSync(GENERATED, source);
  expect(readFileSync(GENERATED, 'utf8')).toBe(source);
});
