import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { runProgram } from '../../cli/index.ts';
import { axeViolations, CHROMIUM, launchBrowser } from '../../testing/report/browser.ts';
import { verdictIo } from '../../testing/index.ts';

const HOSTILE = `<img src=x onerror=console.log(1)> "é" #1 & 100%`;
const TITLES = ['Browse', 'Pay', HOSTILE, 'Ship'];

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('the index of the HTML report (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let browser: Browser;
  let tab: Page;
  let loads = 0;
  let folder = '';
  let url = '';
  const problems: string[] = [];

  /** Each diagram has two runs. One run of "Pay" lacks its second message, and no run of "Ship" takes its `opt`. */
  async function report(name: string, titles: readonly string[]): Promise<string> {
    const diagrams = titles.map((title, at) => {
      const rest = title === 'Ship' ? `opt rarely\nB${at}-)A${at}: third\nend\n` : '';
      return `## ${title}\n\n\`\`\`mermaid\nsequenceDiagram\nA${at}-)B${at}: first\nB${at}-)A${at}: second\n${rest}\`\`\`\n`;
    });
    const events = titles.flatMap((title, at) =>
      [1, 2].flatMap((run) => {
        const first = { from: `A${at}`, to: `B${at}`, kind: 'async', label: 'first', traceId: `t${at}-${run}` };
        const second = { ...first, from: first.to, to: first.from, label: 'second' };
        return title === 'Pay' && run === 2 ? [first] : [first, second];
      }),
    );
    const [docs, trace, file] = [join(folder, 'flows.md'), join(folder, 't.ndjson'), join(folder, `${name}.html`)];
    writeFileSync(docs, diagrams.join('\n'));
    writeFileSync(trace, events.map((event, seq) => JSON.stringify({ seq, ...event })).join('\n'));
    expect(await runProgram(verdictIo(), ['check', docs, '--trace', trace, '--html', file], '0')).toBe(1);
    return pathToFileURL(file).href;
  }

  async function newPage(javaScriptEnabled: boolean): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, javaScriptEnabled });
    page.setDefaultTimeout(15_000);
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    return page;
  }

  /** A new query string forces a full load. */
  async function open(address: string, page = tab): Promise<Page> {
    await page.goto(Object.assign(new URL(address), { search: String(++loads) }).href);
    return page;
  }

  const shown = (page: Page): Promise<string[]> => page.locator('section h2:visible').allInnerTexts();
  const linkTo = (page: Page, name: string) => page.locator('.index').getByRole('link', { name });
  const texts = async (page: Page, selector: string): Promise<string[]> =>
    (await page.locator(`${selector}:visible`).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    browser = await launchBrowser();
    tab = await newPage(true);
    url = await report('four', TITLES);
  });
  afterEach(() => {
    expect(problems.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await browser.close();
  });

  test('lists the totals, then the failures, and opens no diagram', async () => {
    const page = await open(url);
    const rows = (await texts(page, '.index :is(.totals, .caption)')).map((text) => text.replace(/ \S+flows\.md/, ''));
    expect(rows).toEqual([
      'All 4 diagrams 6 of 6 arrows checked 2 of 3 calls checked 8 requests',
      'Pay ✗ violates 2 of 2 arrows checked 2 requests (1 violate, 1 conform) 1 of 2 requests: "second" is missing',
      'Ship ◐ conforms in part 2 of 3 calls checked 2 requests never seen: line 32',
      'Browse ✓ conforms 2 of 2 arrows checked 2 requests',
      `${HOSTILE} ✓ conforms 2 of 2 arrows checked 2 requests`,
    ]);
    expect(await shown(page)).toEqual([]);
  });

  test('pictures each diagram on the first screen, and a picture opens its diagram', async () => {
    const page = await open(url);
    const pictures = await page.locator('.thumbnail').all();
    const boxes = await Promise.all(pictures.map(async (picture) => (await picture.boundingBox())!));
    expect(boxes.map(({ y, height }) => y + height < 720)).toEqual([true, true, true, true]);
    expect((await pictures[0]!.locator('.violates').textContent())?.trim()).toBe('second');
    await page.mouse.click(boxes[0]!.x + 50, boxes[0]!.y + 50);
    expect(await shown(page)).toEqual(['Pay']);
  });

  test('has chips that count diagrams, and a diagram has chips that count its runs', async () => {
    const page = await open(url);
    expect(await texts(page, '.top .outcome')).toEqual([
      expect.stringMatching(/^4 diagrams: 1 violates, 2 conform, 1 conforms in part/),
    ]);
    expect(await texts(page, '.filters button')).toEqual([
      'All diagrams 4',
      '✗ violates 1',
      '◐ conforms in part 1',
      '✓ conforms 2',
    ]);
    await page.locator('[data-result=violates]').click();
    expect(await texts(page, '.index a')).toEqual(['Pay']);
    await linkTo(page, 'Pay').click();
    expect(await texts(page, 'section header .muted')).toEqual([
      '2 of 2 arrows checked · 2 requests (1 violate, 1 conform)',
    ]);
    expect(await texts(page, '.filters button')).toEqual(['All requests 2', '✗ violates 1', '✓ conforms 1']);
  });

  test.each([true, false])('opens one diagram at a time, and goes back (scripts: %s)', async (hasScripts) => {
    const page = await open(url, hasScripts ? tab : await newPage(false));
    await linkTo(page, 'Ship').click();
    await page.getByRole('link', { name: 'Previous' }).click();
    await page.getByRole('heading', { name: 'Pay' }).waitFor();
    expect(await shown(page)).toEqual(['Pay']);
    expect((await page.locator('.origin').boundingBox())?.y).toBeGreaterThanOrEqual(0);
    expect(await texts(page, '.causes a')).toEqual([expect.stringContaining('"second" is missing')]);
    await page.goBack();
    await page.getByRole('heading', { name: 'Ship' }).waitFor();
    await page.goBack();
    await page.locator('.index').waitFor();
    expect(await shown(page)).toEqual([]);
    await linkTo(page, 'onerror').click();
    expect(await shown(await open(page.url(), page))).toEqual([HOSTILE]);
    await page.getByRole('link', { name: 'All diagrams' }).click();
    await page.locator('.index').waitFor();
  });

  test('keeps the address of a diagram when others come and go', async () => {
    await linkTo(await open(url), 'Ship').click();
    const { hash } = new URL(tab.url());
    expect(hash).toMatch(/^#spec=.*\/flows\.md:Ship$/);
    const many = await report('many', ['Pay', ...Array.from({ length: 30 }, (_, at) => `New ${at}`), 'Ship']);
    expect(await shown(await open(many + hash))).toEqual(['Ship']);
    expect(await shown(await open(`${many}#spec=Ship`))).toEqual(['Ship']);
    const page = await open(`${many}#spec=gone.md:Ship`);
    expect(await page.getByRole('status').innerText()).toBe('The linked diagram is not in this report: gone.md:Ship');
    expect(await page.locator('.index').isVisible()).toBe(true);
    expect((await page.locator('.causes:visible').boundingBox())?.y).toBeLessThan(200);
  });

  test('is left out for one diagram', async () => {
    const page = await open(await report('one', ['Pay']));
    expect(await page.locator('.index, .diagram-links').count()).toBe(0);
    expect(await shown(page)).toHaveLength(1);
  });

  test('works with the keyboard, and searches all diagrams', async () => {
    const page = await open(url);
    for (const key of ['j', 'j', 'j', 'k', 'Enter']) await page.keyboard.press(key);
    expect(await texts(page, 'h2:focus')).toEqual(['Ship']);
    await page.keyboard.press('i');
    expect(await texts(page, 'a:focus')).toEqual(['Ship']);
    await page.keyboard.type('/t1-2');
    expect(await texts(page, '.index a')).toEqual(['Pay']);
    expect(await page.getByRole('status').innerText()).toBe('1 diagram matches');
  });

  test('prints with every diagram, and an open diagram prints alone', async () => {
    const page = await open(url, await newPage(true));
    await page.emulateMedia({ media: 'print' });
    expect(await shown(page)).toEqual(['Pay', 'Ship', 'Browse', HOSTILE]);
    await linkTo(page, 'Ship').click();
    expect(await shown(page)).toEqual(['Ship']);
  });

  test.each(['light', 'dark'] as const)('has no accessibility violations in the %s theme', async (colorScheme) => {
    const page = await open(url);
    await page.emulateMedia({ colorScheme });
    expect(await axeViolations(page)).toEqual([]);
    await linkTo(page, 'Pay').click();
    expect(await axeViolations(page)).toEqual([]);
  });
});
