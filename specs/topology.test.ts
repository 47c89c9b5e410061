// Checks the reference control plane against topology.mmd, and that the vocabulary has the same routes.
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test } from '@jest/globals';
import { loadChecks } from '../tests/specs/testing/load-checks.ts';

const FILE = 'specs/topology.mmd';
const GENERATED = 'harness/sources/kubernetes/vocabulary/connections.ts';

let drawn: readonly string[];
let used: readonly string[];

// Our runner calls `beforeAll` even if `-t` skips every test of the file.
let loading: Promise<void> | undefined;
beforeEach(() => (loading ??= loadRoutes()));

async function loadRoutes(): Promise<void> {
  const { readRoutes } = await loadChecks();
  const routes = await readRoutes(FILE);
  expect(routes.diagnostics).toEqual([]);
  ({ drawn, used } = routes);
}

test(`${FILE}: every message follows a connection`, () => {
  expect(used.filter((route) => !drawn.includes(route))).toEqual([]);
});

test(`${FILE}: every connection has a message`, () => {
  expect(drawn.filter((route) => !used.includes(route))).toEqual([]);
});

// Mermaid's parser is asynchronous and slow to load, so the vocabulary has its result as a module.
test(`${FILE}: the vocabulary has these routes (after an edit, run npm run test:accept -- topology)`, () => {
  const source = [
    `/** Generated from ${FILE} by specs/topology.test.ts. The traced names that exchange messages. */`,
    'export const CONNECTIONS: readonly string[] = [',
    ...drawn.map((route) => `  '${route}',`),
    '];\n',
  ].join('\n');
  if (process.env['REWRITE'] === '1') writeFileSync(GENERATED, source);
  expect(readFileSync(GENERATED, 'utf8')).toBe(source);
});
