import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { axeViolations, CHROMIUM, launchBrowser } from '../../testing/report/browser.ts';
import type { GridCell } from '../types.ts';
import { checked, rendered } from '../../testing/report/plain-report.ts';

const HOPS = Array.from({ length: 24 }, (_, at) => [`Service${at % 8}`, `Service${(at + 1) % 8}`, `hop${at}`] as const);
const ARROWS = HOPS.map(([from, to, text]) => `${from}-)${to}: ${text}`);
const GOOD = HOPS.map(([from, to, text]) => `${from}>${to} ${text}`);
const MARKUP = '<img src=x>';

const cell = (schedule: string, result: GridCell['result'], events: readonly string[]): GridCell => ({
  schedule,
  result,
  verdict: checked(ARROWS, events).run.specs[0],
  replay: `play "${schedule}" --target http://ann:hunter2secret@localhost`,
  notes: [MARKUP],
});

function report(): string {
  const bad = GOOD.with(19, 'Service3>Service4 renamed');
  const rows = [
    { replicas: '0', cells: [cell('no delays', 'not reached', ['X>Y idle'])] },
    {
      replicas: '1',
      cells: [
        cell('no delays', 'holds', [...Array<string>(5).fill('Service1>Service0 ping'), ...GOOD]),
        cell('slow disk', 'fails', bad),
      ],
    },
    { replicas: '2', cells: [cell('slow disk', 'holds', [...GOOD, ...GOOD])] },
  ].map((row) => ({ ...row, operation: 'create' }));
  return rendered('html', { ...checked(ARROWS, bad), grids: [{ summary: 'fails for 1', notes: [], rows }] });
}

/** A passing operation, and then one with a race, an undecided scenario and a column that comes too early. */
function mixedReport(): string {
  const link = { from: ['Service0'], to: ['Service1'], ms: 30 };
  const bad = GOOD.slice(0, -1);
  const cells: GridCell[] = [
    { ...cell('two links', 'fails', bad), slowLinks: [link, link], plays: { failed: 3, total: 3 } },
    { ...cell(MARKUP, 'fails', bad), slowLinks: [link], plays: { failed: 1, total: 3 }, isSmallest: true },
    { ...cell('no delays', 'inconclusive', GOOD), aliases: ['id=(a+'], plays: { failed: 2, total: 2 } },
  ];
  const rows = [
    { operation: 'read', replicas: '1', cells: [cell('no delays', 'holds', GOOD)] },
    { operation: 'write', replicas: '1', cells },
  ];
  const scenario = { note: MARKUP, warnings: [], settings: [], steps: [] };
  return rendered('html', { ...checked(ARROWS, bad), grids: [{ summary: '', notes: [], rows, scenario }] });
}

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('a report with a grid (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  let browser: Browser;
  let page: Page;
  let folder = '';
  const errors: string[] = [];

  async function open(width: number, hash = '', file = 'grid.html'): Promise<void> {
    await page.setViewportSize({ width, height: 800 });
    await page.goto('about:blank');
    await page.goto(pathToFileURL(join(folder, file)).href + hash);
  }
  const textOf = (slot: string) => page.locator(`[data-slot=${slot}]`).textContent();
  const square = (position: number) => page.locator(`[data-square="${position}"]`);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    writeFileSync(join(folder, 'grid.html'), report());
    writeFileSync(join(folder, 'mixed.html'), mixedReport());
    browser = await launchBrowser();
    page = await browser.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
  });
  afterEach(() => {
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await browser.close();
  });

  test('puts each square below the heading of its schedule', async () => {
    await open(1280);
    expect(await page.locator('.grid thead th').allTextContents()).toEqual(['Replicas', 'no delays', 'slow disk']);
    expect(await page.locator('.grid td').allTextContents()).toEqual(['–', '', '✓', '✗', '', '✓']);
  });

  test('the failing operation comes first, and its columns with fewer delays', async () => {
    await open(1280, '', 'mixed.html');
    expect(await page.locator('.grid caption b').allTextContents()).toEqual(['write', 'read']);
    expect(await page.locator('.grid thead span').allTextContents()).toEqual([
      'no delays',
      MARKUP,
      'two links',
      'no delays',
    ]);
    expect(await page.locator('.grid td').allTextContents()).toEqual(['?', '✗', '✗', '✓']);
    expect(await axeViolations(page)).toEqual([]);
  });

  test('a square says how many of its plays failed, and is a race only if some did not', async () => {
    await open(1280, '', 'mixed.html');
    expect(await page.locator('.opening').innerText()).toBe(
      `Smallest failure: ${MARKUP} a race: failed in 1 of 3 plays`,
    );
    expect(await square(0).getAttribute('title')).toBe('two links: fails; failed in 3 of 3 plays');
    expect(await square(2).getAttribute('title')).toBe('no delays: inconclusive; undecided in 2 of 2 plays');
    await page.locator('.grid .race').click();
    expect(await textOf('scenario')).toContain('smallest failure · a race: failed in 1 of 3 plays');
  });

  test('only the messages on the slow link are marked', async () => {
    await open(1280, '', 'mixed.html');
    expect(await page.locator('.slow .label').allTextContents()).toEqual(['hop0', 'hop8', 'hop16']);
  });

  test.each([
    [MARKUP, `✗ write, replicas: 1, ${MARKUP}`],
    ['=(a+', '? write, replicas: 1, no delays'],
  ])('a search for %s takes it as text', async (query, name) => {
    await open(1280, '', 'mixed.html');
    await page.locator('#search').fill(query);
    expect(await page.locator('#squares a').allInnerTexts()).toEqual([name]);
    expect(await page.locator('img').count()).toBe(0);
  });

  test('a square opens its own runs and command, which its link restores', async () => {
    await open(1280);
    await square(3).click();
    await page.keyboard.press('j');
    await page.reload();
    expect(await textOf('position')).toBe('2 of 2');
    expect(await textOf('scenario')).toMatch(/create, replicas: 2, slow disk[^]*2 runs[^]*Replay: +play "slow disk"/);
    expect(await textOf('scenario')).toContain(MARKUP);
    expect(await page.content()).not.toContain('hunter2secret');
    expect(await page.locator('[data-mark=bad]').count()).toBe(0);
    await square(2).click();
    expect(await textOf('actual')).toMatch(/missing[^]*renamed[^]*unmatched/);
    expect(await axeViolations(page)).toEqual([]);
  });

  test('a square without a run shows none, and closing it restores the verdict', async () => {
    await open(1280);
    await square(0).click();
    expect(await textOf('actual')).not.toContain('hop0');
    await page.getByText('Back to the grid').click();
    expect(await page.locator(':focus').getAttribute('data-square')).toBe('0');
    expect(await textOf('actual')).toContain('renamed');
  });

  test('says so if a linked square is absent', async () => {
    await open(1280, '#scenario=gone');
    expect(await page.getByRole('status').innerText()).toBe('The linked scenario is not in this report: gone');
  });

  test.each([1280, 390])('the details do not cover their arrow at a width of %i', async (width) => {
    await open(width);
    for (const arrow of ['[data-arrow="23"]', '[data-step="24"]', '[data-arrow="0"]']) {
      const label = page.locator(`.pane ${arrow} .label`);
      await label.click();
      const { y, height } = (await label.boundingBox())!;
      expect(y).toBeGreaterThan(0);
      expect(y + height).toBeLessThan((await page.locator('#inspector').boundingBox())!.y);
    }
  });

  test('unmatched events appear on request, and a row opens its own event without them', async () => {
    await open(1280);
    await square(1).click();
    await page.getByText('Show 5 unmatched events').click();
    expect(await textOf('actual')).toContain('ping');
    await page.keyboard.press('Enter');
    expect(await textOf('actual')).not.toContain('ping');
    await page.locator('[data-slot=actual] .label').first().click();
    expect(await page.locator('#inspector h2').textContent()).toContain('hop0');
  });

  test('on a phone, the diagrams fit the screen until they are enlarged', async () => {
    const cutOff = `[...document.querySelectorAll('.pane, .causes, .lines > div')].filter((one) => one.scrollWidth > one.clientWidth).length`;
    await open(390);
    expect(await page.evaluate(cutOff)).toBe(0);
    await page.getByLabel('Enlarge').check();
    expect(await page.evaluate(cutOff)).toBe(2);
  });

  test('on a phone, every mark is within the width of the screen', async () => {
    await open(390);
    const marks = await page.locator('text.mark:not(:empty)').all();
    expect(marks).toHaveLength(3);
    for (const mark of marks) {
      const { x, width } = (await mark.boundingBox())!;
      expect(x).toBeGreaterThan(16);
      expect(x + width).toBeLessThan(390 - 16);
    }
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  });
});
