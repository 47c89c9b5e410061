/** Writes reports with the CLI, and opens them in one tab of a browser. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect } from '@jest/globals';
import type { Browser, Locator, Page } from 'playwright-core';
import { runProgram } from '../../../harness/cli/index.ts';
import { CHROMIUM, launchBrowser } from '../../../harness/testing/report/browser.ts';
import { captureIo } from '../../../harness/testing/index.ts';
import { ReportPage, SCREEN, type Address } from './report-page.ts';

export const SIMULATION = '--system=reference-impl/simulation/index.ts';

/** A report, and what the terminal showed with it. */
export interface Written extends Address {
  readonly code: number;
  readonly printed: string;
  readonly complained: string;
}

/** The folder and the tab that the tests of a suite share. */
export class ReportTab extends ReportPage {
  page!: Page;
  folder = '';
  #count = 0;

  /** Returns the path of the file. */
  write(name: string, ...lines: readonly string[]): string {
    writeFileSync(join(this.folder, name), `${lines.join('\n')}\n`);
    return join(this.folder, name);
  }

  async report(command: string, ...args: readonly string[]): Promise<Written> {
    const io = captureIo();
    const file = join(this.folder, `${++this.#count}.html`);
    const code = await runProgram(io, [command, `--html=${file}`, ...args], '0');
    return { file, code, printed: io.printed(), complained: io.complained() };
  }

  async open(address: Address): Promise<Page> {
    await this.load(address);
    return this.page;
  }

  protected goto(url: string): Promise<unknown> {
    return this.page.goto(url);
  }

  evaluate<Value>(expression: string): Promise<Value> {
    return this.page.evaluate<Value>(expression);
  }

  click(selector: string): Promise<void> {
    return this.shown(selector).click();
  }

  /** The first element that is displayed. */
  shown(selector: string): Locator {
    return this.page.locator(`${selector}:visible`).first();
  }

  /** Matches the totals of the squares, as in `8 scenarios: 6 fail, 2 hold`. Some must fail, and some hold. */
  async squareTotals(scope = 'body'): Promise<RegExp> {
    const glyphs = await this.page.locator(`${scope} [data-square]`).allTextContents();
    const count = (glyph: string): number => glyphs.filter((one) => one === glyph).length;
    return new RegExp(`\\b${glyphs.length} scenarios: ${count('✗')} fails?, ${count('✓')} hold`);
  }

  clipboard(): Promise<string> {
    return this.page.evaluate<string>('navigator.clipboard.readText()');
  }
}

/** Declares a suite that is skipped without a browser. An error in a page fails its test. */
export function inBrowser(name: string, declare: (tab: ReportTab) => void): void {
  (CHROMIUM === undefined ? describe.skip : describe)(`${name} (needs Chromium on PATH or in CHROMIUM_PATH)`, () => {
    const tab = new ReportTab();
    const errors: string[] = [];
    let browser: Browser;
    beforeAll(async () => {
      tab.folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
      browser = await launchBrowser();
      tab.page = await browser.newPage({ viewport: SCREEN, permissions: ['clipboard-read', 'clipboard-write'] });
      tab.page.setDefaultTimeout(15_000);
      tab.page.on('pageerror', (error) => errors.push(error.message));
      tab.page.on('console', (message) => errors.push(message.text()));
    });
    afterEach(() => {
      expect(errors.splice(0)).toEqual([]);
    });
    afterAll(async () => {
      rmSync(tab.folder, { recursive: true });
      await browser.close();
    });
    declare(tab);
  });
}
