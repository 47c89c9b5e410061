import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { runProgram } from '../../cli/index.ts';
import { axeViolations, CHROMIUM, launchBrowser } from '../../testing/report/browser.ts';
import { verdictIo } from '../../testing/index.ts';

const SERVICE = 'src/ticket-service.js';
const HOSTILE = `</script></pre><img src=x onerror=console.log(1)> token = 'ghp_${'a1B2'.repeat(9)}'`;

const suite = CHROMIUM === undefined ? describe.skip : describe;
suite('the code of a violation in the HTML report (needs Chromium on PATH or in CHROMIUM_PATH)', () => {
  const home = process.cwd();
  let folder = '';
  let browser: Browser;
  let page: Page;
  let source = '';
  let reports = 0;

  async function check(...args: string[]): Promise<void> {
    const file = join(folder, `${++reports}.html`);
    expect(await runProgram(verdictIo(), ['check', 'docs', '--html', file, ...args], '0')).toBe(1);
    await page.goto(pathToFileURL(file).href);
  }
  const code = (): Promise<string> => page.getByRole('group', { name: 'Lines of code' }).innerText();

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    cpSync('docs/examples/calls-node', folder, { recursive: true });
    process.chdir(folder);
    source = readFileSync(SERVICE, 'utf8')
      .replace("if (BUG === 'double-charge') ", '')
      .replace('markSold(seat);', `$& // ${HOSTILE}`);
    writeFileSync(SERVICE, source);
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await check(
      '--calls',
      '--save-trace',
      'calls.ndjson',
      '--',
      process.execPath,
      '--test-reporter=dot',
      'test/tickets.test.js',
    );
  });
  afterAll(async () => {
    process.chdir(home);
    rmSync(folder, { recursive: true });
    await browser.close();
  });

  test('is on the first screen with the line of the diagram and the marked arrows, as masked text', async () => {
    expect(await page.locator('.lines .marked').allInnerTexts()).toEqual([
      expect.stringMatching(/^17\s*Service->>Payments: charge/),
      expect.stringMatching(/^23\s*await this\.payments\.charge/),
    ]);
    const marked = await page.locator('.lines .marked, .pane [data-mark=bad]').all();
    expect(marked).toHaveLength(4);
    for (const element of marked) {
      const { y, height } = (await element.boundingBox())!;
      expect(y + height).toBeLessThan(720);
    }
    expect(await code()).toMatch(/^src\/ticket-service\.js:23\n[^]*<img src=x [^]*•••/);
    expect(await page.content()).not.toContain('ghp_');
    expect(await page.locator('img').count()).toBe(0);
    expect(await axeViolations(page)).toEqual([]);
  });

  test('follows the selected run, and leaves the picker where it is', async () => {
    const before = await page.getByLabel('Next run').boundingBox();
    await page.getByLabel('Next run').click();
    expect(await page.locator('.lines').count()).toBe(0);
    expect(await page.getByLabel('Next run').boundingBox()).toEqual(before);
  });

  test('says so if the file has changed or is gone', async () => {
    writeFileSync(SERVICE, `\n\n\n${source}`);
    await check('--trace', 'calls.ndjson');
    expect(await code()).toContain('may have changed since the recording');
    rmSync(SERVICE);
    await check('--trace', 'calls.ndjson');
    expect(await code()).toContain(`Cannot show ${SERVICE}:23`);
  });
});
