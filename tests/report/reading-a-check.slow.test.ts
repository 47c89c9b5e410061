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

  test('a pass with a guessed line says once that not everything was checked', async () => {
    const page = await tab.open(await tab.report('check', `${LOGS}/checkout.mmd`, `--trace=${LOGS}/good.log`));
    expect(await tab.shown('.top').innerText()).toContain('not everything was checked');
    const text = await page.locator('body').innerText();
    expect([text.match(/not everything/g)?.length, text.includes('100%')]).toEqual([1, false]);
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

  test('Back leaves a search as one step, and returns to each earlier view', async () => {
    const page = await tab.open(orders);
    const search = page.getByRole('searchbox');
    await search.pressSequentially('ship');
    await page.locator('.index li.bad a').click();
    await search.fill('orderId=2');
    await page.goBack();
    await page.getByText('25 instances match').waitFor();
    await page.goBack();
    await page.getByText('1 diagram matches').waitFor();
    await page.goBack();
    await page.locator('.index li.ok').waitFor();
    expect(await search.inputValue()).toBe('');
  });

  test('a search in a large report finds each failing run, by its key or by the place of an event', async () => {
    const events = Array.from({ length: 2_400 }, (_, orderId) => {
      const later = [event('Shop', 'Bank', 'capture', { orderId }), event('Shop', 'Depot', 'ship', { orderId })];
      return [event('Web', 'Shop', 'order', { orderId }), ...(orderId < 1_200 ? later : later.reverse())];
    });
    const trace = tab.write('many.jsonl', ...events.flat());
    const page = await tab.open(await tab.report('check', join(tab.folder, 'a.mmd'), `--trace=${trace}`));
    const found = async (query: string): Promise<string[]> => {
      await page.getByRole('searchbox').fill(query);
      return page.locator('select:visible option').allInnerTexts();
    };
    for (const query of ['many.jsonl:7199', `(${trace}:7198)`, 'orderId=2399', '2399'])
      expect([query, await found(query)]).toEqual([query, ['✗ orderId=2399']]);
    expect((await tab.arrows()).map(({ name }) => name)).toEqual(['order', 'ship', 'capture']);
    expect(await tab.shown('[data-slot=details] .marked').innerText()).toContain('many.jsonl:7199');
    expect(await found('many.jsonl:4')).toEqual(['✓ orderId=1']);
    expect((await found('23'))[0]).toBe('✓ orderId=23');
    expect((await found('a.mmd:5'))[0]).toBe('✗ orderId=1200');
    expect(await found('orderId=1100')).toEqual([]);
    expect(await status()).toMatch(/^0 instances match; this report leaves out the events of \d+ runs$/);
  });

  test('a long line of a log wraps, and the marked one is in view', async () => {
    const rest = 'the request was sent to the server and the server has not answered it yet '.repeat(5);
    const lines = ['order', 'reserve', 'pack', 'ship', 'capture'].map(
      (step, at) => `09:30:0${at}.000 INFO ${step} ${rest}`,
    );
    const steps = ['order', 'reserve', 'pack', 'capture', 'ship'];
    const diagram = tab.write('wide.mmd', 'sequenceDiagram', ...steps.map((step) => `Shop->>Depot: ${step}`));
    tab.write('wide.bindings.yaml', 'messages:', ...steps.map((step) => `  ${step}: { line: INFO ${step} }`));
    const page = await tab.open(await tab.report('check', diagram, `--trace=${tab.write('wide.log', ...lines)}`));
    expect(await tab.shown('[aria-label="Lines of code"] .marked').innerText()).toContain('ship the request');
    expect(await tab.isOnScreen('[aria-label="Lines of code"] .marked')).toBe(true);
    const tooWide = `[...document.querySelectorAll('html, main *')].filter((one) => one instanceof HTMLElement &&
      one.clientWidth > 0 && one.scrollWidth > one.clientWidth + 1 && !one.matches('figcaption *')).map((one) => one.className)`;
    expect(await page.evaluate(tooWide)).toEqual([]);
  });

  test('a run with two keys has each value beside its name', async () => {
    const arrows = ['Kiosk-)Office: submit(job, document)', 'Office-)Press: print(job, document)'];
    const events = ['plan', 'plan, old'].flatMap((document) => [
      event('Kiosk', 'Office', 'submit', { job: 2, document }),
      event('Office', 'Press', 'print', { job: 2, document }),
    ]);
    const diagram = tab.write('keys.mmd', 'sequenceDiagram', ...arrows);
    const page = await tab.open(await tab.report('check', diagram, `--trace=${tab.write('keys.jsonl', ...events)}`));
    expect(await page.locator('option').allInnerTexts()).toEqual([
      '✓ job=2, document=plan',
      '✓ job=2, document="plan, old"',
    ]);
  });

  test.each([
    ['calls', ['put', 'hidden', 'renamed']],
    ['arrows', ['put', 'stored', 'hidden', 'renamed']],
  ])('"Not checked as drawn" lists the %s that the heading does not count', async (unit, labels) => {
    const arrows = [
      'A->>B: get',
      'B-->>A: ok',
      'A->>C: put',
      'C-->>A: stored',
      'A-)D: hidden',
      'A-)B: log',
      'A-)B: renamed',
    ];
    const diagram = tab.write('count.mmd', 'sequenceDiagram', ...arrows);
    const hidden = ['put', 'stored', 'hidden', 'renamed'].map((label) => `  ${label}: { unobservable: not logged }`);
    tab.write('count.bindings.yaml', 'messages:', ...hidden, '  log: { match: note, erratum: renamed }');
    const events = [event('A', 'B', 'get'), event('B', 'A', 'ok'), event('A', 'B', 'note')];
    const trace = tab.write('count.jsonl', ...events, ...(unit === 'arrows' ? [event('A', 'B', 'note')] : []));
    const page = await tab.open(await tab.report('check', diagram, `--trace=${trace}`));
    const [, checked, drawn] =
      new RegExp(`(\\d+) of (\\d+) ${unit} checked`).exec(await tab.shown('section header').innerText()) ?? [];
    const table = page.locator('details:has(summary:has-text("Not checked as drawn"))');
    const listed = await table.locator('td:nth-child(3)').allInnerTexts();
    expect(listed.map((name) => name.replace(/.*: /, ''))).toEqual(labels);
    expect(Number(drawn) - Number(checked)).toBe(labels.length);
    expect(await table.locator('summary').innerText()).toContain(`${labels.length} of ${drawn} ${unit}`);
    expect(await page.locator('main').innerText()).toContain('C ⇢ A: stored');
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
