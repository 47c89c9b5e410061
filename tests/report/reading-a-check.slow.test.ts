// What a reader does with the report of a check.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { inBrowser, type Written } from './testing/report-tab.ts';

const LOGS = 'docs/examples/text-log';
const event = (from: string, to: string, type: string, fields = {}): string =>
  JSON.stringify({ from, to, type, ...fields });

inBrowser('the report of a check', (tab) => {
  let orders: Written;
  const status = (): Promise<string> => tab.page.getByRole('status').innerText();
  const openOrders = async (): Promise<void> => {
    await (await tab.open(orders)).locator('.index li.bad a').click();
  };

  beforeAll(async () => {
    const arrows = ['Web-)Shop: order(orderId)', 'Shop-)Bank: capture(orderId)', 'Shop-)Depot: ship(orderId)'];
    const events = Array.from({ length: 25 }, (_, orderId) => {
      const later = [event('Shop', 'Bank', 'capture', { orderId }), event('Shop', 'Depot', 'ship', { orderId })];
      return [event('Web', 'Shop', 'order', { orderId }), ...(orderId === 7 ? later.reverse() : later)];
    });
    orders = await tab.report(
      'check',
      tab.write(
        'a.mmd',
        'sequenceDiagram',
        'title Fulfilment',
        ...arrows,
        'opt',
        'Shop-)Web: apologize(orderId)',
        'end',
      ),
      tab.write('b.mmd', 'sequenceDiagram', 'Clock-)Cron: tick'),
      `--trace=${tab.write('orders.jsonl', ...events.flat(), event('Clock', 'Cron', 'tick'))}`,
    );
  });

  test('a red tile opens its first failure, and so does the link to share', async () => {
    await openOrders();
    expect(await tab.shown('select').locator(':checked').innerText()).toBe('✗ orderId=7');
    await tab.page.reload();
    expect(await tab.shown('select').locator(':checked').innerText()).toBe('✗ orderId=7');
  });

  test('an undecided log has the command, the name, the counts and the reasons of the terminal', async () => {
    const lines = [readFileSync(`${LOGS}/good.log`, 'utf8').trimEnd(), '13:36:29.000 INFO capture failed orderId=2'];
    const written = await tab.report('check', `${LOGS}/checkout.mmd`, `--trace=${tab.write('shop.log', ...lines)}`);
    const page = await tab.open(written);
    expect(written.printed).toContain(`\n    ${await tab.shown('.next code').innerText()}\n`);
    expect(await tab.shown('.top').innerText()).toContain(written.complained.trim());
    expect(written.complained).toMatch(/shop\.log: .*13 of 15/);
    expect([await tab.isOnScreen('.causes li'), await tab.isOnScreen('.next')]).toEqual([true, true]);
    await page.locator('[data-arrow="0"] .label').click();
    expect(await page.locator('body').innerText()).not.toMatch(/never seen|13 of 13/);
    expect(await page.locator('details:has-text("Not checked as drawn") td').allInnerTexts()).not.toContain('');
  });

  test('a pass with a guessed line says that not everything was checked', async () => {
    const page = await tab.open(await tab.report('check', `${LOGS}/checkout.mmd`, `--trace=${LOGS}/good.log`));
    expect(await tab.shown('.top').innerText()).toContain('not everything was checked');
    expect(await page.getByText('100%').innerText()).toContain('not everything was checked');
  });

  test.each([[['Escape']], [['Enter', 'Escape']]])('%j after a search shows everything again', async (keys) => {
    const page = await tab.open(orders);
    await page.getByRole('searchbox').fill('tick');
    expect(await page.locator('.index li:visible').count()).toBe(1);
    for (const key of keys) await page.keyboard.press(key);
    expect([await page.getByRole('searchbox').inputValue(), await status()]).toEqual(['', '']);
    expect(await page.locator('.index li:visible').count()).toBe(2);
  });

  test('a search finds a title, a drawn label, and exactly the run with a value', async () => {
    const search = (await tab.open(orders)).getByRole('searchbox');
    for (const query of ['fulfilment', 'apologize', 'ship(orderId)']) {
      await search.fill(query);
      expect(await status()).toBe('1 diagram matches');
    }
    await openOrders();
    await search.fill('orderId=2');
    expect([await status(), await tab.shown('select').innerText()]).toEqual(['1 instance matches', '✓ orderId=2']);
  });

  test('"next" on the last run and "previous" on the first do nothing', async () => {
    await openOrders();
    await tab.shown('select').selectOption('24');
    const address = tab.page.url();
    await tab.shown('[data-move="1"]').click({ force: true });
    await tab.page.keyboard.press('j');
    expect([tab.page.url(), await tab.shown('[data-slot=position]').innerText()]).toEqual([address, '25 of 25']);
    await tab.page.getByRole('link', { name: 'Next', exact: true }).click();
    await tab.page.getByRole('heading', { name: 'b.mmd' }).waitFor();
    await tab.shown('[data-move="-1"]').click({ force: true });
    expect(await tab.shown('h2').innerText()).toBe('b.mmd');
  });

  test('the heading, the tile and the diagram have one count', async () => {
    const arrows = ['A->>B: get', 'B-->>A: ok', 'A-)C: log', 'A-)D: hidden'];
    const diagram = tab.write('part.mmd', 'sequenceDiagram', ...arrows);
    tab.write('part.bindings.yaml', 'messages:', '  hidden: { unobservable: not logged }');
    const events = [
      event('A', 'B', 'get'),
      event('B', 'A', 'ok'),
      event('A', 'C', 'log'),
      event('Clock', 'Cron', 'tick'),
    ];
    const trace = `--trace=${tab.write('part.jsonl', ...events)}`;
    const page = await tab.open(await tab.report('check', diagram, join(tab.folder, 'b.mmd'), trace));
    for (const selector of ['.top', '.index li:has-text("part.mmd")', 'section:has-text("part.mmd") header'])
      expect(await page.locator(selector).textContent()).toContain('2 of 3 calls checked');
  });

  test('an event that two runs share is not counted twice', async () => {
    const arrows = ['Kiosk-)Office: submit(job)', 'Office-)Press: accept(job in batch)'];
    const events = [1, 2].map((job) => event('Kiosk', 'Office', 'submit', { job }));
    const trace = tab.write('batch.jsonl', ...events, event('Office', 'Press', 'accept', { batch: [1, 2] }));
    await tab.open(await tab.report('check', tab.write('batch.mmd', 'sequenceDiagram', ...arrows), `--trace=${trace}`));
    const text = await tab.shown('main').innerText();
    expect([text.includes('3 events read'), text.includes('4 of 3')]).toEqual([true, false]);
  });

  test('a quorum shows the answer that came in time, also from a result, and explains its marks', async () => {
    const append = (node: number): string => event('Leader', `follower-${node}`, 'Append');
    const stored = (node: number): string => event(`follower-${node}`, 'Leader', 'Stored');
    const late = [2, 3, 4, 5, 6];
    const early = [event('Client', 'Leader', 'Write'), append(1), stored(1), ...late.map(append)];
    const trace = tab.write('quorum.jsonl', ...early, event('Leader', 'Client', 'Written'), ...late.map(stored));
    const result = join(tab.folder, 'quorum.json');
    const args = ['docs/examples/replicas/write.mmd', `--trace=${trace}`, `--save-result=${result}`];
    const checked = await tab.report('check', ...args);
    // Without --html, a result has only an excerpt of each run.
    expect(await runProgram(captureIo(), ['check', ...args], '0')).toBe(1);
    for (const written of [checked, await tab.report('merge', result)]) {
      await tab.open(written);
      expect(await tab.isOnScreen('[data-slot=actual] [data-mark=ok] .mark')).toBe(true);
      expect(await tab.shown('.facts').innerText()).toMatch(/had arrived: [^]*not counted: /);
    }
  });

  test('the events of a long run do not push the declared differences far down', async () => {
    const arrows = ['A-)B: start', 'loop', 'A-)B: chunk', 'end', 'A-)B: stop', 'A-)B: flush', 'A-)D: hidden'];
    tab.write('long.bindings.yaml', 'messages:', '  hidden: { unobservable: not logged }');
    const labels = ['start', ...Array<string>(190).fill('chunk'), 'flush', 'stop'];
    const trace = tab.write('long.jsonl', ...labels.map((label) => event('A', 'B', label)));
    const diagram = tab.write('long.mmd', 'sequenceDiagram', ...arrows);
    const page = await tab.open(await tab.report('check', diagram, `--trace=${trace}`));
    expect((await page.getByText('Not checked as drawn').boundingBox())!.y).toBeLessThan(3 * 720);
  });

  test('the theme stays after a reload', async () => {
    const page = await tab.open(orders);
    for (const theme of ['dark', 'light']) {
      await page.locator('#theme').click();
      await page.reload();
      expect(await page.evaluate('getComputedStyle(document.body).colorScheme')).toBe(theme);
    }
  });
});
