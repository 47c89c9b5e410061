import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { exitCodes } from '../../harness/testing/bound-logs.ts';
import { axeViolations, CHROMIUM, launchBrowser } from '../../harness/testing/browser.ts';
import { BUILT_CLI } from '../../harness/testing/built-cli.ts';
import { inCopyOf } from '../../harness/testing/cases.ts';

(CHROMIUM === undefined ? describe.skip : describe)('the review page of a log', () => {
  test(
    'takes all proposals, a line, "not logged" and an offer, and saves a binding that decides the logs',
    () =>
      inCopyOf(join(import.meta.dirname, 'own-logs/celery'), async (cwd) => {
        const server = spawn(process.execPath, [BUILT_CLI, 'review', 'flow.mmd', '--trace', 'good.log', '--page'], {
          cwd,
        });
        const browser = await launchBrowser();
        try {
          const [printed] = (await once(server.stdout, 'data')) as [Buffer];
          const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
          const click = async (selector: string): Promise<void> => {
            await page.locator(selector).first().click();
            await page.locator('main[aria-busy=false]').waitFor();
          };
          await page.goto(String(/http\S+/.exec(String(printed))));
          await page.getByText('One of 8 runs').waitFor();
          expect(await page.locator('#paths li').first().innerText()).toMatch(/received\s+← deliver task \(proposed\)/);
          expect(await axeViolations(page)).toEqual([]);
          await click('button:has-text("Not logged")');
          await click('#paths button:has-text("] received")');
          await click('button:has-text("Accept all proposals (5)")');
          await click('[data-rule=unordered]');
          await click('#save');
          expect(await exitCodes(cwd)).toBe('0011');
        } finally {
          await browser.close();
          server.kill();
        }
      }),
    120_000,
  );
});
