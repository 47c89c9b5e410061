import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { entry, har, run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();
const DIAGRAM =
  'sequenceDiagram\nBrowser->>Shop: GET /cart\nBrowser->>Shop: GET /prices\nBrowser->>Shop: buy the cart\n';
const diagram = file('buy.mmd', DIAGRAM);
file('cart.mmd', 'sequenceDiagram\nBrowser->>Shop: GET /cart\n');

/** The flags for a project whose recording ends with these requests. */
function project(name: string, ...last: string[]): string[] {
  const requests = ['GET /cart', 'GET /prices', ...last];
  file(`${name}.har`, har(requests.map((request, at) => entry(100 * at, request))));
  return ['--config', file(`${name}.yaml`, `version: 1\nspecs: '*.mmd'\ntrace: ${name}.har\n`)];
}

const [similar, gone] = [project('similar', 'POST /orders'), project('gone')];

async function rulesOf(flags: readonly string[]): Promise<string[]> {
  const { specs } = JSON.parse((await run('check', '--json', ...flags)).output) as RunVerdict;
  return specs.flatMap(({ remedies = [] }) => remedies.map(({ rule }) => rule));
}

test('check offers to give up an arrow or its diagram only if the request is gone', async () => {
  expect(await rulesOf(similar)).toEqual([]);
  expect(await rulesOf(gone)).toEqual(['edit', 'may-omit', 'set-aside']);
});

test.each([[[]], [['--remedy', 'edit']], [['--remedy', 'may-omit']]])(
  'update %j writes nothing, and names the similar request',
  async (remedy) => {
    const { code, output } = await run('update', diagram, '--write', ...remedy, ...similar);
    expect(output).toMatch(/"buy the cart" may be the unmatched .*POST \/orders/u);
    expect([code, readFileSync(diagram, 'utf8')]).toEqual([1, DIAGRAM]);
    expect((await run('update', diagram, ...remedy, ...gone)).code).toBe(0);
  },
);

test('update names a near match if most requests differ a little from their arrows', async () => {
  const arrows = ['GET /cart', 'GET /prices/{id}', 'GET /taxes/{id}', 'GET /fees/{id}'];
  const totals = file('totals.md', `~~~mermaid\n${['sequenceDiagram', ...arrows].join('\nBrowser->>Shop: ')}\n~~~\n`);
  const { code, output } = await run('update', totals, ...project('totals', 'GET /taxes', 'GET /fees'));
  expect(output).toMatch(/"GET \/prices\/\{id\}" may be the unmatched .*GET \/prices/u);
  expect(code).toBe(4);
});

test('review offers to remove an arrow only if the request is gone', async () => {
  const removal = 'remove "buy the cart"';
  expect((await run('review', diagram, '--all', ...similar)).output).not.toContain(removal);
  expect((await run('review', diagram, '--all', ...gone)).output).toContain(removal);
});
