import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { runProgram } from '../../cli/index.ts';
import { axeViolations, CHROMIUM, launchBrowser } from '../../testing/report/browser.ts';
import { captureIo, verdictIo } from '../../testing/index.ts';

const SHOP = 'harness/extras/spans/testdata/shop';

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('the HTML report in a browser (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let browser: Browser;
  let tab: Page;
  let loads = 0;
  let folder = '';
  let failing = '';
  const problems: string[] = [];

  async function report(name: string, ...args: string[]): Promise<string> {
    const file = join(folder, `${name}.html`);
    const flags = ['--html', file, '--trace-url', 'http://localhost:16686/trace/{traceId}'];
    // Most tests open this report, so it also has the remedies and the changed flow.
    const io = name === 'bug-reply-before-write' ? captureIo() : verdictIo();
    expect(await runProgram(io, ['check', ...args, ...flags], '0')).toBe(1);
    return pathToFileURL(file).href;
  }
  const shopReport = (name: string) => report(name, `${SHOP}/technical.mmd`, '--trace', `${SHOP}/${name}.jsonl.gz`);

  async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
    page.setDefaultTimeout(15_000);
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('request', (request) => {
      if (!request.isNavigationRequest() || !request.url().startsWith('file:')) problems.push(request.url());
    });
    return page;
  }

  /** Tests share one tab, which is much cheaper than one each. A new query string forces a full load. */
  async function open(url: string, page = tab): Promise<Page> {
    await page.goto(Object.assign(new URL(url), { search: String(++loads) }).href);
    return page;
  }

  /** The element is inside the window and inside its scrolling container. */
  async function expectOnScreen(container: Locator, selector: string): Promise<void> {
    const outer = (await container.boundingBox())!;
    const { x, y, width, height } = (await container.locator(selector).first().boundingBox())!;
    expect(x).toBeGreaterThanOrEqual(Math.max(0, outer.x));
    expect(y).toBeGreaterThanOrEqual(Math.max(0, outer.y));
    expect(x + width).toBeLessThanOrEqual(Math.min(1280, outer.x + outer.width));
    expect(y + height).toBeLessThanOrEqual(Math.min(800, outer.y + outer.height));
  }

  const slot = (page: Page, name: string): Locator => page.locator(`section:visible [data-slot=${name}]`).first();
  const marks = async (page: Page): Promise<string[]> =>
    (await slot(page, 'actual').locator('.mark').allTextContents()).filter((text) => text !== '');

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    browser = await launchBrowser();
    tab = await newPage();
    failing = await shopReport('bug-reply-before-write');
  });
  afterEach(() => {
    expect(problems.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await browser.close();
  });

  test.each([true, false])(
    'shows the cause and the failing arrow without scrolling (scripts: %s)',
    async (javaScriptEnabled) => {
      const page = await open(failing, javaScriptEnabled ? tab : await newPage({ javaScriptEnabled }));
      expect(await page.locator('.causes a').innerText()).toMatch(
        /4 of 20 requests: "201 Created" sent before "UPDATE orders"/,
      );
      expect(await slot(page, 'expected').locator('[data-mark=bad]').textContent()).toMatch(/✗ 4\s*201 Created/);
      expect(await marks(page)).toEqual(expect.arrayContaining(['moved', 'belongs here']));
      await expectOnScreen(page.locator('.causes'), 'a');
      await expectOnScreen(slot(page, 'expected'), '[data-mark=bad]');
      await expectOnScreen(slot(page, 'actual'), '[data-mark=bad]');
    },
  );

  test.each([
    ['bug-double-charge', 'extra'],
    ['bug-skipped-call', 'missing'],
  ])('marks an arrow of %s as %s', async (name, mark) => {
    const page = await open(await shopReport(name));
    expect(await marks(page)).toContain(mark);
    await expectOnScreen(slot(page, 'expected'), '[data-mark=bad]');
  });

  test('selects an instance and an arrow, and restores both from the link', async () => {
    const page = await open(failing);
    await slot(page, 'picker').selectOption('2');
    await slot(page, 'expected')
      .getByRole('button', { name: /UPDATE orders/ })
      .click();
    const details = await page.locator('#inspector').innerText();
    expect(details).toMatch(/Duration\s+[\d.]+ ms[^]*postgresql/);
    const traceId = /[\da-f]{32}/.exec(page.url())![0];
    expect(await page.getByText('Open trace').getAttribute('href')).toBe(`http://localhost:16686/trace/${traceId}`);
    expect(await page.locator('.waterfall i').count()).toBeGreaterThan(11);

    const linked = await open(page.url());
    expect(await slot(linked, 'position').innerText()).toBe('3 of 20');
    expect(await linked.locator('#inspector').innerText()).toBe(details);
    await linked.keyboard.press('Escape');
    await linked.locator('#inspector').waitFor({ state: 'hidden' });
    await linked.goBack();
    await linked.locator('#inspector').waitFor();
  });

  test('keeps a mark clear of the arrowhead and the label, on an arrow across the whole diagram', async () => {
    const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H'].map((letter) => `participant Service${letter}`);
    const arrows = ['ServiceA->>ServiceB: begin', 'ServiceA->>ServiceH: one<br/>two', 'ServiceH->>ServiceA: back'];
    writeFileSync(join(folder, 'wide.mmd'), ['sequenceDiagram', ...names, ...arrows].join('\n'));
    const event = { seq: 1, from: 'ServiceA', to: 'ServiceB', kind: 'async', label: 'begin' };
    writeFileSync(join(folder, 'wide.ndjson'), `${JSON.stringify(event)}\n`);
    const page = await open(await report('wide', join(folder, 'wide.mmd'), '--trace', join(folder, 'wide.ndjson')));
    const rows = await page.locator('.arrow[data-mark=bad]').all();
    expect(rows.length).toBeGreaterThan(1);
    for (const row of rows) {
      // `getBBox` leaves out the halo that is drawn around text.
      const boxOf = (part: string) =>
        row.locator(part).evaluate((element) => {
          const { x, y, width, height } = (element as unknown as { getBBox(): Record<string, number> }).getBBox();
          return { x: x!, y: y!, width: width!, height: height! };
        });
      const mark = await boxOf('.mark');
      for (const part of ['.tip', '.label']) {
        const { x, y, width } = await boxOf(part);
        expect(mark.y + mark.height <= y || mark.x >= x + width || mark.x + mark.width <= x).toBe(true);
      }
    }
    // Only the quoted line of the diagram is as it was written.
    const quoted = await page.locator('.lines').innerText();
    expect(quoted).toContain('one<br/>two');
    expect((await page.locator('main').innerText()).replace(quoted, '')).not.toMatch(/<br/);
  });

  test('searches and filters instances', async () => {
    const page = await open(failing);
    const status = page.getByRole('status');
    await page.getByRole('searchbox').fill('incrby');
    expect(await status.innerText()).toBe('7 requests match');
    expect(await slot(page, 'actual').textContent()).toContain('INCRBY');
    expect(await page.locator('[data-mark=bad]').count()).toBe(0);
    await page.locator('[data-outcome=violates]').click();
    await page.reload();
    expect(await status.innerText()).toBe('0 requests match');
    await page.getByRole('searchbox').fill('');
    expect(await status.innerText()).toBe('4 requests match');
  });

  test('works with the keyboard', async () => {
    const page = await open(failing);
    await page.keyboard.type('jjk');
    expect(await slot(page, 'position').innerText()).toBe('2 of 20');
    await slot(page, 'actual').focus();
    for (const key of ['Tab', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    expect(await page.locator('#inspector h2').innerText()).toContain('Gateway → Orders');
    await page.keyboard.press('Escape');
    expect(await page.locator(':focus').getAttribute('data-step')).toBe('1');
    await page.keyboard.type('/jk');
    expect(await page.getByRole('searchbox').inputValue()).toBe('jk');
  });

  test('has no accessibility violations in the dark or the light theme', async () => {
    const page = await open(`${failing}#arrow=9`);
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.evaluate(`for (const section of document.querySelectorAll('details')) section.open = true`);
    for (const theme of ['dark', 'light']) {
      expect(await page.evaluate('getComputedStyle(document.body).colorScheme')).toBe(theme);
      expect(await axeViolations(page)).toEqual([]);
      await page.locator('#theme').click();
    }
  });

  test('pages through many instances of several diagrams, and keeps markup as text', async () => {
    const text = '</script><!--"><img src=x onerror=console.log(1)>';
    const events = Array.from({ length: 205 }, (_, seq) => ({
      seq,
      from: 'A',
      to: 'B',
      kind: 'async',
      label: 'first',
      traceId: `${text}${seq}`,
      attributes: { [text]: text },
    }));
    writeFileSync(join(folder, 't.ndjson'), events.map((event) => JSON.stringify(event)).join('\n'));
    writeFileSync(join(folder, 'a.mmd'), 'sequenceDiagram\nX->>Y: unused\n');
    writeFileSync(join(folder, 'b.mmd'), 'sequenceDiagram\nA-)B: first\nB-)A: second\n');
    const page = await open(
      await report('many', join(folder, 'a.mmd'), join(folder, 'b.mmd'), '--trace', join(folder, 't.ndjson')),
    );
    await page.locator('.index').getByRole('link', { name: 'b.mmd' }).click();
    await page.getByText('Next page').click();
    await page.locator('[data-instance="204"]').click();
    expect(await slot(page, 'position').innerText()).toBe('205 of 205');
    await slot(page, 'actual').locator('[data-step="0"]').click();
    expect(await page.locator('#inspector').innerText()).toContain('</script><!--"><');
    expect(await page.locator('img').count()).toBe(0);
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole('link', { name: 'Next', exact: true }).click();
    expect(page.url()).toMatch(/#spec=.*\/a\.mmd$/);
  });
});
