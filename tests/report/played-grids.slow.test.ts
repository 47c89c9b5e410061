// The reports of scenarios that were really played on small nodes. Each is played once, and read in both browsers.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runIn } from '../../harness/testing/cli/cases.ts';
import { inFirefox } from './testing/firefox-tab.ts';
import type { ReportPage } from './testing/report-page.ts';
import { inBrowser } from './testing/report-tab.ts';

const LIMIT_MS = 120_000;
const root = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

interface System {
  readonly source: string;
  readonly conformance: object;
  /** By file: the arrows of the diagrams. Without them, the source has a `put.mmd`. */
  readonly diagrams?: Readonly<Record<string, readonly string[]>>;
}

const example = (env: string, more: object = {}): System => ({
  source: 'docs/examples/nodes',
  conformance: {
    nodes: {
      Store: `${env} node store.mjs {port} {Cache.urls} {dir}`,
      Cache: { count: 1, command: `${env} node cache.mjs {port} {name}` },
    },
    client: { count: 1, command: 'node client.mjs {Store.url} {run}' },
    ...more,
  },
});

const FORGETFUL_STORE: System = {
  source: 'tests/grid/read-back/store',
  conformance: {
    nodes: { Store: 'MODE=memory node store.mjs {port} {dir}' },
    client: { count: 1, command: 'node ask.mjs {Store.url}/put/{run}' },
    read: 'node ask.mjs {Store.url}/get/{run}',
  },
  diagrams: { 'put.mmd': ['Client->>Store: put', 'Store-->>Client: stored'] },
};

const [PUT, STORED] = ['Client->>Store: Put(write)', 'Store-->>Client: Stored(write)'];
const INVALIDATE = 'Store->>Cache: Invalidate(write)';
const WRONGLY_DRAWN: System = {
  ...example('LOG=1', { faults: 'crash' }),
  diagrams: {
    'early.mmd': [PUT, STORED, INVALIDATE],
    'warm.mmd': [PUT, INVALIDATE, 'Store->>Cache: Warm(write)', STORED],
  },
};

const reports = new Map<string, Promise<{ file: string; code: number }>>();

const played = (system: System, ...args: readonly string[]) =>
  reports.getOrInsertComputed(args.join(), async () => {
    const { source, conformance, diagrams } = system;
    const folder = mkdtempSync(join(root, 'grid-'));
    cpSync(source, folder, { recursive: true });
    for (const [name, arrows] of Object.entries(diagrams ?? {}))
      writeFileSync(join(folder, name), ['sequenceDiagram', ...arrows].join('\n'));
    const specs = Object.keys(diagrams ?? { 'put.mmd': [] });
    writeFileSync(join(folder, 'asdrawn.config.yaml'), JSON.stringify({ version: 1, specs, conformance }));
    const file = join(folder, 'report.html');
    const options = ['--config=asdrawn.config.yaml', '--quiet-period=500ms', `--html=${file}`];
    return { file, code: (await runIn(folder, ['conformance', ...options, ...args])).code };
  });

function declareTests(tab: ReportPage): void {
  const names = async (): Promise<string[]> => (await tab.arrows()).map(({ name }) => name);

  test.each([
    ['pause', 'heal'],
    ['partition', 'heal'],
    ['crash', 'restart'],
  ])(
    'of a played grid opens on the run that survived a %s, whose node answers only after its %s',
    async (kind, end) => {
      const report = await played(example(''), `--replay=cache=1,clients=1/${kind}:cache@invalidate:before=300`);
      expect(report.code).toBe(0);
      await tab.load(report);
      await tab.click('[data-square]');
      expect(await tab.textOf('.banner')).toContain(kind);
      const all = await names();
      expect(all.filter((name, at) => name !== 'Invalidate' || at === 1)).toEqual([
        ...['Put', 'Invalidate', kind, end, 'Invalidated', 'Stored'],
      ]);
      expect(await tab.arrows()).toEqual(
        expect.arrayContaining([
          expect.objectContaining({ name: kind, mark: 'fault' }),
          expect.objectContaining({ name: end, mark: 'recovery' }),
        ]),
      );
    },
    LIMIT_MS,
  );

  test(
    'of a hold on the wire has the cause on its first screen, and the held arrow arrives after the answer',
    async () => {
      const report = await played(example('BUG=slow'), '--replay=cache=1,clients=1/hold:first@invalidate=500');
      expect(report.code).toBe(1);
      await tab.load(report);
      expect(await tab.textOf('main')).toContain('was sent while "Invalidate(write)" was held for cache-1');
      for (const selector of ['[data-slot=actual] [data-mark=bad] .label', '.next .command'])
        expect([selector, await tab.isOnScreen(selector)]).toEqual([selector, true]);
      const arrows = await tab.arrows();
      const [held, stored] = ['Invalidate', 'Stored'].map((name) => arrows.find((arrow) => arrow.name === name)!);
      expect([held!.badge, held!.sentY < stored!.sentY, held!.receivedY > stored!.sentY]).toEqual(['held', true, true]);
    },
    LIMIT_MS,
  );

  test(
    'of a lost write has the confirmation, the crash and then the read',
    async () => {
      const report = await played(FORGETFUL_STORE, '--replay=clients=1/crash:store@stored:after=300');
      expect(report.code).toBe(1);
      await tab.load(report);
      expect(await tab.textOf('main')).toMatch(/a confirmed write was lost: r\d+ was confirmed/);
      expect(await names()).toEqual(['put', 'stored', 'crash', 'restart', 'read', 'not']);
    },
    LIMIT_MS,
  );

  test(
    'of several failing diagrams has each cause, what was left out, and the replay of each',
    async () => {
      const report = await played(WRONGLY_DRAWN, '--quick', '--fuzz=1', '--slow=10ms');
      expect(report.code).toBe(1);
      await tab.load(report);
      for (const selector of ['.top h1', '.lead .causes li', '.lead .next .command'])
        expect([selector, await tab.isOnScreen(selector)]).toEqual([selector, true]);
      expect(await tab.textOf('.index')).toMatch(/"Invalidate\(write\)"[^]*"Warm\(write\)".* is missing/);
      for (const spec of ['early.mmd', 'warm.mmd']) {
        await tab.load({ ...report, hash: `#spec=${spec}` });
        expect(await tab.textOf('.current .next code')).toMatch(new RegExp(`${spec} .*--replay`));
        expect(await tab.textOf('.current .unchecked')).toMatch(/left out: faults: crash/);
        expect(await tab.textOf('.current')).toMatch(/^(?![^]*always fails)[^]*3 of 3 plays/i);
      }
    },
    LIMIT_MS,
  );

  test('of a failing log has the line that is no arrow on its first screen', async () => {
    const file = join(root, 'log.html');
    const args = ['check', 'flow.mmd', '--trace=app.log', '--no-config', `--html=${file}`];
    expect((await runIn(resolve('tests/core/blocking/cases/line-that-is-no-arrow'), args)).code).toBe(1);
    await tab.load({ file });
    const cause = '.lines [aria-label="Lines of code"] .marked:last-child';
    expect([await tab.textOf(cause), await tab.isOnScreen(cause)]).toEqual([expect.stringContaining('SIGKILL'), true]);
    expect(await tab.textOf('.next')).not.toContain('--partial');
  });
}

inBrowser('a report', declareTests);
inFirefox('a report', declareTests);
