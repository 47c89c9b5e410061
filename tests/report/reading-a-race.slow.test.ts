// What a reader does with the report of a system of nodes that loses a race.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import { runIn } from '../../harness/testing/cli/cases.ts';
import { inBrowser } from './testing/report-tab.ts';
import { useExampleLogs } from '../grid/example-logs.ts';

useExampleLogs();

const CONFIG = `version: 1
specs: put.mmd
reports: { html: reports/grid.html, junit: reports/grid.xml }
conformance:
  nodes:
    Store: BUG=slow node store.mjs {port} {Cache.urls}
    Cache: { count: 1..2, command: 'node cache.mjs {port} {name}' }
  client: { count: 1, command: 'node client.mjs {Store.url} {run}' }
`;
const FIRST_WRITE_IS_HASTY = "if (caches.length === 1 && !fs.existsSync('written')) fs.writeFileSync('written', '');";
const SMALLEST_ID = 'cache=1,clients=1/store:cache=400';

inBrowser('the report of a system of nodes', (tab) => {
  let file = '';
  let printed = '';
  const conformance = (...args: readonly string[]) =>
    runIn(tab.folder, ['conformance', '--config', 'asdrawn.config.yaml', ...args]);
  const reports = (): readonly string[] =>
    ['html', 'xml'].map((extension) => readFileSync(join(tab.folder, `reports/grid.${extension}`), 'utf8'));
  const found = (): Promise<readonly string[]> => tab.page.locator('#squares a').allInnerTexts();

  beforeAll(async () => {
    cpSync('docs/examples/nodes', tab.folder, { recursive: true });
    writeFileSync(join(tab.folder, 'asdrawn.config.yaml'), CONFIG);
    file = join(tab.folder, 'reports/grid.html');
    printed = (await conformance('--slow=400ms', '--fuzz=1')).output;
  }, 120_000);

  test('the first screen has the arrow, the slow link and the replay command', async () => {
    await tab.open({ file });
    for (const selector of [
      '[data-slot=expected] [data-mark=bad] .label',
      '[data-slot=actual] [data-mark=bad] .label',
      '[data-slot=actual] .slow .badge',
      '[data-slot=actual] .slow .shaft',
      '.next .command',
    ])
      expect([selector, await tab.isOnScreen(selector)]).toEqual([selector, true]);
    expect(await tab.shown('.next code').innerText()).toContain(`--replay ${SMALLEST_ID}`);
  });

  test.each([
    ['store → cache', 'Invalidate', ['Invalidate', 'Stored', 'Invalidated']],
    ['cache → store', 'Invalidated', ['Invalidate', 'Invalidated', 'Stored']],
  ])('with %s slow, only %s is marked, and it arrives after the confirmation', async (link, slow, order) => {
    const page = await tab.open({ file });
    await page.locator(`[title^="slow ${link} 400 ms:"]`).first().click();
    const arrows = (await tab.arrows()).slice(1);
    expect(arrows.map(({ name }) => name)).toEqual(order);
    expect(arrows.filter(({ badge }) => badge !== '')).toMatchObject([{ name: slow, badge: 'slow 400 ms' }]);
    const [late, stored] = [slow, 'Stored'].map((name) => arrows.find((arrow) => arrow.name === name)!);
    expect([late!.sentY < stored!.sentY, late!.receivedY > stored!.receivedY]).toEqual([true, true]);
  });

  test('without delays, no link is marked', async () => {
    const page = await tab.open({ file });
    await page.locator('[title^="no delays:"]').first().click();
    const arrows = await tab.arrows();
    expect(arrows.map(({ name }) => name)).toEqual(['Put', 'Invalidate', 'Invalidated', 'Stored']);
    expect(arrows.filter(({ badge, sentY, receivedY }) => badge !== '' || sentY !== receivedY)).toEqual([]);
  });

  test('the summary of a race says that it is one', async () => {
    await tab.open({ file });
    expect(await tab.isOnScreen('.opening .where')).toBe(true);
    expect(await tab.shown('.opening .where').innerText()).toMatch(/^a race/);
  });

  test('a failure that does not repeat is the smallest, is called a race, and makes no count safe', async () => {
    const once = CONFIG.replace('BUG=slow node store.mjs', 'node once.mjs');
    const store = readFileSync(join(tab.folder, 'store.mjs'), 'utf8');
    tab.write(
      'once.mjs',
      "import fs from 'node:fs';",
      store.replace("if (BUG === 'slow')", `${FIRST_WRITE_IS_HASTY} else $&`),
    );
    const flags = [`--config=${tab.write('once.yaml', once.replace(/^reports.*/m, ''))}`, '--slow=20ms', '--fuzz=1'];
    const page = await tab.open(await tab.report('conformance', ...flags));
    const opening = await tab.shown('.opening').innerText();
    expect(opening).toMatch(/^Smallest failure: 1 × Cache, 1 client, no delays a race: failed in 1 of \d+ plays/);
    expect(opening).toContain('no count is safe');
    expect(await page.locator('.grid .run.bad').first().getAttribute('class')).toBe('run bad smallest race');
  }, 60_000);

  test('the smallest failure is the first red square, and is marked', async () => {
    const page = await tab.open({ file });
    const command = await tab.shown('.next code').innerText();
    const first = page.locator('.grid .run.bad').first();
    expect(await page.locator('.grid .smallest').count()).toBe(1);
    expect(await first.getAttribute('title')).toContain('smallest failure');
    await first.click();
    expect(await tab.shown('.banner code').innerText()).toBe(command);
  });

  test('the page, the terminal and JUnit count the squares', async () => {
    const page = await tab.open({ file });
    const counts = await tab.squareTotals();
    for (const text of [await page.locator('.top').innerText(), printed, reports()[1]]) expect(text).toMatch(counts);
  });

  test.each([
    ['1 × Cache, 1 client, slow store → cache 400 ms', ['1 client, replicas: 1, slow store → cache 400 ms']],
    [SMALLEST_ID, ['1 client, replicas: 1, slow store → cache 400 ms']],
    ['cache=2,clients=1', ['1 client, replicas: 2, no delays']],
    ['cache-2 -> store', ['1 client, replicas: 2, slow one cache → store 400 ms']],
    ['2 replicas, no delays', ['1 client, replicas: 2, no delays']],
    ['12 replicas', []],
  ])('a search for "%s" finds its squares', async (query, names) => {
    const page = await tab.open({ file });
    await page.locator('#search').fill(query);
    expect((await found()).map((text) => text.slice(2))).toEqual(names);
    expect(await page.locator('.grid .found:visible').count()).toBe(names.length);
  });

  test('a square that was found opens with a click', async () => {
    const page = await tab.open({ file });
    await page.locator('#search').fill(await tab.shown('.next code').innerText());
    await page.locator('#squares a').click();
    expect(await tab.shown('.banner code').innerText()).toContain(SMALLEST_ID);
    expect(await found()).toEqual([]);
  });

  test('a replay leaves the reports of the grid, also if it cannot be played, and names its own', async () => {
    const before = reports();
    const replay = await conformance('put.mmd', '--grid', '--replay', SMALLEST_ID, `--html=${tab.folder}/replay.html`);
    expect([replay.code, replay.output.match(/^(?:html|junit): .*/gm)]).toEqual([1, ['html: ./replay.html']]);
    expect((await conformance('--replay', 'nobody=1')).code).toBe(2);
    expect((await conformance('--replay', SMALLEST_ID, '--no-such-flag')).code).toBe(2);
    expect(reports()).toEqual(before);
    await tab.open({ file: join(tab.folder, 'replay.html') });
    expect(await tab.isOnScreen('[data-slot=actual] .slow .badge')).toBe(true);
  }, 60_000);
});
