import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { bindingIn, exitCodes } from '../../../harness/testing/transcripts/bound-logs.ts';
import { axeViolations } from '../../../harness/testing/report/browser.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { inBrowser } from '../../report/testing/report-tab.ts';

const ORDERS = ['o100', 'o101', 'o102', 'o103'];
const STEPS = ['receive order', 'save state', 'charge card', 'save state', 'ship parcel'];

inBrowser('the review page of a log', (tab) => {
  const idle = (): Promise<void> => tab.page.locator('main[aria-busy=false]').waitFor();
  const click = (selector: string): Promise<void> => tab.page.locator(selector).first().click().then(idle);
  const texts = (selector: string): Promise<string[]> => tab.page.locator(selector).allTextContents();

  /** Serves the review of a folder for the tests of a suite, and returns a function that opens it. */
  function served(prepare: () => string): () => Promise<void> {
    let url = '';
    let stop: () => unknown;
    beforeAll(async () => {
      const args = [BUILT_CLI, 'review', 'flow.mmd', '--trace', 'good.log', '--page'];
      const server = spawn(process.execPath, args, { cwd: prepare() });
      stop = () => server.kill();
      url = String(/http\S+/.exec(String(await once(server.stdout, 'data'))));
    }, 60_000);
    afterAll(() => {
      stop();
    });
    return async () => {
      await tab.page.goto('about:blank');
      await tab.page.goto(url).then(idle);
    };
  }

  describe('of a real program', () => {
    const folder = (): string => join(tab.folder, 'huey');
    const open = served(() => {
      cpSync(join(import.meta.dirname, 'own-logs/huey'), folder(), { recursive: true });
      return folder();
    });

    test('counts a task that is tried again as one run, and shows all of it', async () => {
      await open();
      expect(await tab.shown('#paths h3').innerText()).toBe('One of 9 runs');
      const run = (await texts('#paths ul:first-of-type li')).join('\n');
      expect(run.match(/Executing/g)).toHaveLength(2);
      expect(new Set(run.match(/[\da-f]{8}-[\da-f-]{27}/g)).size).toBe(1);
    });
  });

  describe('whose sample fails', () => {
    const folder = (): string => join(tab.folder, 'celery');
    const open = served(() => {
      cpSync(join(import.meta.dirname, 'own-logs/celery'), folder(), { recursive: true });
      return folder();
    });

    test('takes all proposals, a line, "not logged" and the fix in view, and saves a binding that decides the logs', async () => {
      await open();
      await tab.page.getByText('One of 8 runs').waitFor();
      expect(await tab.shown('#paths li').innerText()).toMatch(/received\s+← deliver task \(proposed\)/);
      expect(await axeViolations(tab.page)).toEqual([]);
      await click('button:has-text("Not logged")');
      await click('#paths button:has-text("] received")');
      await click('button:has-text("Accept all proposals (6)")');
      expect(await tab.isOnScreen('[data-rule=unordered]')).toBe(true);
      await click('[data-rule=unordered]');
      await click('#save');
      expect(await exitCodes(folder())).toBe('0011');
    }, 120_000);
  });

  describe('with two IDs', () => {
    const folder = (): string => join(tab.folder, 'jobs');
    const diagram = (first: string): string =>
      tab.write(
        'jobs/flow.mmd',
        'sequenceDiagram',
        `Web-)Shop: ${first}`,
        'Shop-)Pool: start job',
        'Pool-)Shop: job stopped',
      );
    const open = served(() => {
      mkdirSync(folder());
      diagram('receive job');
      const steps = ['receive job', 'start job', 'job stopped with status 0'];
      const lines = ORDERS.flatMap((id, at) =>
        steps.map((step) => `INFO ${step} jobId=${id} batchId=b${700 + (at >> 1)}`),
      );
      tab.write('jobs/good.log', ...lines.map((line, at) => `2026-03-01T09:30:${10 + at}.000Z ${line}`));
      return folder();
    });

    test('offers the ID of a run, and the answers before that choice still count as unsaved', async () => {
      await open();
      expect((await texts('#run-ids [aria-pressed=true] code')).join()).toContain('o10');
      await click('#confirm');
      await click('#run-ids button:has-text("the runs take turns")');
      expect((await texts('#run-ids [aria-pressed=true]')).join()).toContain('take turns');
      await click('[data-arrow="1"] .label');
      expect(await tab.shown('#answer').innerText()).toContain('not saved yet');
    });

    test('takes answers for a diagram that was edited, once the page is reloaded', async () => {
      diagram('receive');
      await open();
      await click('#paths button:has-text("receive job")');
      expect([await texts('#notice'), await texts('#diagram .guessed .label')]).toEqual([
        [''],
        ['start job', 'job stopped'],
      ]);
    });

    test('takes a narrower phrase, and ends with what the gate catches and the next command', async () => {
      await open();
      await click('#confirm');
      await click('[data-arrow="2"] .label');
      expect(await tab.page.getByLabel('Phrase').inputValue()).toContain('stopped');
      await tab.page.getByLabel('Phrase').fill('stopped with status 0');
      await click('button:has-text("Use this phrase")');
      expect(await tab.shown('#details').innerText()).toContain('the gate catches');
      expect(await tab.shown('#next').innerText()).toMatch(/save, and then run .*check flow.mmd --trace good.log$/);
      expect(await tab.isOnScreen('#next')).toBe(true);
      await click('#save');
      expect(bindingIn(folder())).toContain("job stopped: { line: 'stopped with status 0' }");
    });
  });

  describe('with two equal arrows', () => {
    const open = served(() => {
      const receivers = ['Shop', 'Store', 'Bank', 'Store', 'Depot'];
      tab.write('flow.mmd', 'sequenceDiagram', ...STEPS.map((step, at) => `Web->>${receivers[at]}: ${step}`));
      const lines = STEPS.flatMap((step) => ORDERS.map((order) => `INFO ${step} orderId=${order}`));
      tab.write('good.log', ...lines.map((line, at) => `2026-03-01T09:30:${10 + at}.000Z ${line}`));
      return tab.folder;
    });
    const badges = (): Promise<string[]> => texts('#diagram .badge');

    test('a search lists the lines with a value, also if they are not the first of their kind', async () => {
      await open();
      await tab.page.getByLabel('Search the log').fill('O102').then(idle);
      expect(await texts('#found li code')).toEqual(STEPS.map((step) => `INFO ${step} orderId=o102`));
      await tab.page.getByLabel('Search the log').fill('good.log:7').then(idle);
      expect(await texts('#found li code')).toEqual(['INFO save state orderId=o102']);
    });

    test('Back returns to the arrow before', async () => {
      await open();
      await click('[data-arrow="2"] .label');
      await tab.page.goBack();
      await tab.page.locator('#question:has-text("receive order")').waitFor();
    });

    test('a line answers both, and "Not logged" leaves the other one open', async () => {
      await open();
      await click('[data-arrow="1"] .label');
      await click('button:has-text("Not logged")');
      await click('[data-arrow="0"] .label');
      expect((await badges()).slice(1, 4)).toEqual(['– not checked', '? guessed', '? guessed']);
      await click('#undo');
      await click('.candidate');
      expect(await texts('#diagram .guessed .label')).toEqual(['receive order', 'charge card', 'ship parcel']);
    });

    test('"Not logged" for one keeps the line of the other, so the page does not turn green', async () => {
      await open();
      await click('#confirm');
      await click('[data-arrow="1"] .label');
      await click('button:has-text("Not logged")');
      expect((await badges())[1]).toBe('– not checked');
      expect(await tab.shown('#progress').getAttribute('class')).not.toContain('ok');
      await click('#save');
      expect(bindingIn(tab.folder)).toMatch(/^ {2}(?:2nd )?save state: \{ line: /m);
      expect(bindingIn(tab.folder)).toMatch(/^ {2}1st save state: \{ unobservable: not logged \}/m);
      expect(bindingIn(tab.folder)).not.toContain('needs review');
    });
  });
});
