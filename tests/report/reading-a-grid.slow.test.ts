// What a reader does with the reports of a grid and of the fuzzer.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import { checked, rendered } from '../../harness/testing/report/plain-report.ts';
import { inBrowser, SIMULATION, type Written } from './testing/report-tab.ts';

const RESTART = 'specs/lifecycle/restart.mmd';
const QUICK_GRID = [SIMULATION, '--grid', '--quick', '--fuzz=1'];
/** The kubelet is first only if the controller is slow. */
const RACE = [
  'kubectl->>API server: evict Pod',
  'ReplicaSet controller->>API server: create a replacement Pod',
  'Kubelet->>API server: delete the Pod',
];
/** It holds only without pods. */
const EARLY_START = [
  'kubectl->>API server: create ReplicaSet',
  'ReplicaSet controller->>API server: create Pod',
  'Kubelet->>Runtime: start container',
  'Scheduler->>API server: bind Pod to a node',
];

inBrowser('the report of a control plane', (tab) => {
  let passing: Written;
  let failing: Written;
  const replayOf = ({ printed }: Written): string | undefined => /replay: (.*)/.exec(printed)?.[1];

  /** Presses Tab until the button has the focus, and then presses the button. */
  async function copyByKeyboard(): Promise<string> {
    await tab.page.evaluate('navigator.clipboard.writeText("")');
    for (let presses = 0; (await tab.page.locator('[data-copy]:focus').count()) === 0; presses++) {
      expect(presses).toBeLessThan(10);
      await tab.page.keyboard.press('Tab');
    }
    await tab.page.keyboard.press('Enter');
    await tab.page.getByText('Copied').waitFor();
    return tab.clipboard();
  }

  beforeAll(async () => {
    const diagrams = [
      tab.write('race.mmd', 'sequenceDiagram', ...RACE),
      tab.write('start.mmd', 'sequenceDiagram', ...EARLY_START),
    ];
    const junit = `--junit=${join(tab.folder, 'failing.xml')}`;
    passing = await tab.report('conformance', RESTART, ...QUICK_GRID);
    failing = { ...(await tab.report('conformance', ...diagrams, junit, ...QUICK_GRID)), hash: '#spec=race.mmd' };
  });

  test('the grid of a restart has a row for each count', async () => {
    const page = await tab.open(passing);
    const rows = await page
      .locator('.grid table:has(caption:has-text("Deployment"))')
      .first()
      .locator('[scope=row]')
      .allInnerTexts();
    expect(rows).toEqual(['1', '2', '3', '4', '5']);
    expect(await page.content()).not.toContain('replicas: ,');
  });

  test('going back from a square returns to the grid', async () => {
    const page = await tab.open(passing);
    await page.locator('[data-square="3"]').click();
    await page.goBack();
    await page.locator('.banner').waitFor({ state: 'detached' });
    expect([page.url().includes(passing.file), await tab.isOnScreen('[data-square="3"]')]).toEqual([true, true]);
  });

  test('Esc closes a square', async () => {
    const page = await tab.open(passing);
    await page.locator('[data-square="3"]').click();
    await page.keyboard.press('Escape');
    expect([await page.locator('.banner').count(), await tab.isOnScreen('[data-square="3"]')]).toEqual([0, true]);
  });

  test('a slow store also marks the watch events that it delays', async () => {
    await tab.open(
      await tab.report('conformance', 'specs/create-pod', SIMULATION, '--grid', '--replay=pod/store.watch=200'),
    );
    expect((await tab.arrows()).map(({ badge }) => badge)).toContain('slow up to 200 ms');
  });

  test("a call's duration says that it includes the reply, which its latency does not", async () => {
    await tab.open(failing);
    await tab.click('.current [data-slot=actual] .arrow .label');
    expect(await tab.textOf('#inspector')).toMatch(
      /Duration\s+[\d.]+ ms, including any reply; a latency ends at the receipt/,
    );
  });

  test('a search finds the squares that have a step', async () => {
    const page = await tab.open(failing);
    await page.locator('#search').fill('replicas=3');
    expect(await page.locator('#squares a').first().innerText()).toContain('replicas: 3');
  });

  test('the index of several failing diagrams has the result, what was left out, and the next step', async () => {
    await tab.open({ file: failing.file });
    for (const selector of ['.top h1', '.lead .causes li', '.lead .next .command'])
      expect([selector, await tab.isOnScreen(selector)]).toEqual([selector, true]);
    expect(await tab.page.content()).not.toContain('other scenarios were not played');
  });

  test('a square has its own steps, delays and latencies', async () => {
    const page = await tab.open(failing);
    const seen = new Set<string>();
    for (const title of ['no delays', 'random delays 1']) {
      await page.locator(`.current .grid tr:has([scope=row]:text-is("3")) [title^="${title}:"]`).first().click();
      const banner = await tab.shown('.banner').innerText();
      expect(banner).toMatch(/Steps: .*create .*replicas=3/);
      expect(/Delays: none/.test(banner)).toBe(title === 'no delays');
      expect(await page.locator('.scenario-steps:visible').count()).toBe(0);
      await page.locator('.current [data-slot=expected] [data-arrow="2"] .label').click();
      const details = await tab.shown('#inspector').innerText();
      const [own, all] = [/this scenario\s+p50.* max ([\d.]+)/, /Latency in all scenarios\s+max ([\d.]+)/].map((text) =>
        Number(text.exec(details)?.[1]),
      );
      expect(own).toBeLessThanOrEqual(all!);
      seen.add(String(own));
      await page.keyboard.press('Escape');
    }
    expect(seen.size).toBe(2);
  });

  test('every report counts the squares, and a scenario that passes holds', async () => {
    const page = await tab.open({ file: failing.file });
    const totals = await tab.squareTotals();
    for (const text of [
      failing.printed,
      await page.locator('.top').innerText(),
      await tab.shown('.totals').innerText(),
    ])
      expect(text).toMatch(totals);
    const tile = await page.locator('.index li:has-text("start.mmd")').innerText();
    await tab.open({ ...failing, hash: '#spec=start.mmd' });
    const own = await tab.squareTotals('.current');
    const junit = readFileSync(join(tab.folder, 'failing.xml'), 'utf8');
    for (const text of [failing.printed, tile, junit, await tab.shown('.card header').innerText()])
      expect(text).toMatch(own);
    const withoutPods = page.locator('.current .grid tr:has([scope=row]:text-is("0")) [data-square]').first();
    expect(await withoutPods.getAttribute('title')).toBe('no delays: holds');
  });

  test('the index says under which timings a diagram fails, and its search finds a square', async () => {
    const page = await tab.open({ file: failing.file });
    expect(await page.locator('.index li:has-text("race.mmd") .timings').innerText()).toMatch(
      /^timings varied \(\d+ schedules\); fails with slow controller-manager/,
    );
    await page.locator('#search').fill('deployment=3,evict');
    expect(await page.locator('.index li:visible a').allInnerTexts()).toEqual(['race.mmd']);
    await page.locator('#squares a').click();
    expect(await tab.shown('.banner h3').innerText()).toBe('deleting a pod of a Deployment, replicas: 3, no delays');
  });

  test('the smallest failure is the first red square, and its slow message arrives after the early one', async () => {
    const page = await tab.open(failing);
    const first = page.locator('.current .grid .run.bad').first();
    expect(await first.getAttribute('title')).toBe('slow controller-manager.reply: fails; smallest failure');
    const arrows = await tab.arrows();
    const slow = arrows.filter(({ badge }) => badge !== '');
    const early = arrows.findLast(({ name }) => name === 'DELETE')!;
    expect(slow).toMatchObject([{ name: '200', badge: 'slow 200 ms' }]);
    expect([slow[0]!.sentY < early.sentY, slow[0]!.receivedY > early.receivedY]).toEqual([true, true]);
  });

  test('a failing grid shows its failure, its slow link and a button that copies its replay command', async () => {
    await tab.open(failing);
    for (const selector of ['.causes li', '[data-slot=expected] .arrow[data-mark=bad] .label', '.slow .badge', '.next'])
      expect([selector, await tab.isOnScreen(selector)]).toEqual([selector, true]);
    expect(await copyByKeyboard()).toBe(replayOf(failing));
  });

  test('a fuzz failure has that button on both pages, and its invariant has the colour of a failure', async () => {
    const out = join(tab.folder, 'fuzz');
    const flags = [SIMULATION, '--mutant=accept-stale-update', `--out=${out}`];
    const written = await tab.report('fuzz', 'specs/create-pod', ...flags);
    for (const file of [join(out, 'index.html'), written.file]) {
      await tab.open({ file });
      expect([await tab.isOnScreen('.reasons .message'), await tab.isOnScreen('.command')]).toEqual([true, true]);
      expect(await copyByKeyboard()).toBe(replayOf(written));
    }
    expect(await tab.page.locator('td .tone.bad').allInnerTexts()).toEqual(['✗ failed']);
    expect(await tab.page.locator('td .tone').first().innerText()).toBe('✗ failed');
    expect(await tab.page.locator('td .tone.ok').first().innerText()).toBe('✓ held');
  });

  test('a command is copied without the clipboard API, which a page on plain HTTP lacks', async () => {
    const page = await tab.open(failing);
    await page.evaluate('navigator.clipboard.writeText("")');
    await page.evaluate('Object.defineProperty(navigator, "clipboard", { value: undefined, configurable: true })');
    await tab.shown('[data-copy]').click();
    await page.evaluate('delete navigator.clipboard');
    expect(await tab.clipboard()).toBe(replayOf(failing));
  });

  test('the numbers on a loop that is taller than the screen are visible with its arrow', async () => {
    const hops = Array.from({ length: 30 }, (_, at) => `hop${at}`);
    const input = checked(
      ['A-)B: start', 'loop', ...hops.map((hop) => `A-)B: ${hop}`), 'end'],
      ['A>B start', 'A>B hop1', 'A>B hop0'],
    );
    const [spec] = input.run.specs;
    const run = spec!.instances.find(({ outcome }) => outcome === 'violates')!;
    const change = 'asked for 2 pods, created 3, deleted 0';
    const violations = [{ ...run.violations[0]!, topic: 'pod-count', arrow: 3, change } as const];
    const specs = [{ ...spec!, instances: [], countRun: { ...run, violations } }];
    const grids = [{ summary: '', notes: [], rows: [] }];
    await tab.open({
      file: tab.write('loop.html', rendered('html', { ...input, run: { ...input.run, specs }, grids })),
    });
    expect(await tab.shown('.loop .mark').textContent()).toBe(change);
    expect([await tab.isOnScreen('.loop .mark'), await tab.isOnScreen('[data-arrow="3"] .label')]).toEqual([
      true,
      true,
    ]);
  });
});
