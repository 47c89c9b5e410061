// A report shows the cause of a failure, what was not checked, and what to do next.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readRecordOf } from '../../harness/core/trace/index.ts';
import type { GridCell, RunGrid } from '../../harness/report/types.ts';
import { checked, rendered } from '../../harness/testing/report/plain-report.ts';
import { faultLogsOf, LOGGED_ONCE, PAYMENT, type FaultStory } from './testing/fault-logs.ts';
import { inBrowser, type Written } from './testing/report-tab.ts';

const WITH_CAUSE = 'tests/core/blocking/cases/line-that-is-no-arrow';

const event = (from: string, to: string, message: string): string => JSON.stringify({ from, to, message });

inBrowser('a report', (tab) => {
  const texts = (selector: string): Promise<string[]> => tab.page.locator(selector).allTextContents();

  async function open(name: string, arrows: readonly string[], events: readonly string[]): Promise<void> {
    const diagram = tab.write(`${name}.mmd`, 'sequenceDiagram', ...arrows);
    await tab.open(await tab.report('check', diagram, `--trace=${tab.write(`${name}.jsonl`, ...events)}`));
  }

  function reportOf(story: FaultStory): Promise<Written> {
    const folder = join(tab.folder, story.kind);
    mkdirSync(folder);
    for (const { source, text } of faultLogsOf(story).files) writeFileSync(join(folder, source), text);
    return tab.report('check', tab.write('payment.mmd', PAYMENT), `--trace=${folder}`);
  }

  /** Opens a grid of a diagram that fails. */
  async function openGrid(grid: Partial<RunGrid>): Promise<void> {
    const input = checked(['A-)B: start', 'A-)B: stop'], ['A>B stop', 'A>B start']);
    const grids = [{ summary: '', notes: [], rows: [], ...grid }];
    await tab.open({ file: tab.write('grid.html', rendered('html', { ...input, grids })) });
  }

  const rowOf = (operation: string, replicas: string, ...cells: readonly Partial<GridCell>[]) => ({
    operation,
    replicas,
    cells: cells.map((cell): GridCell => ({ schedule: 'no delays', result: 'holds', ...cell })),
  });

  test('of a failing log has the line that is no arrow on its first screen, and in its table', async () => {
    await tab.open(await tab.report('check', `${WITH_CAUSE}/flow.mmd`, `--trace=${WITH_CAUSE}/app.log`));
    expect(await texts('.lines [aria-label="Lines of code"] .marked')).toEqual([
      expect.stringContaining('packing lettuce'),
      expect.stringContaining('killing packer with SIGKILL'),
    ]);
    expect(await tab.isOnScreen('.lines [aria-label="Lines of code"] .marked:last-child')).toBe(true);
    const rows = await texts('[data-slot=details] tbody td:first-child');
    expect(rows.map((row) => /received|capture|lettuce|SIGKILL|missing/.exec(row)?.[0])).toEqual([
      ...['received', 'capture', 'lettuce', 'SIGKILL', 'missing'],
    ]);
  });

  test('of a pass with nothing open says so', async () => {
    await open('whole', ['A-)B: start', 'A-)B: stop'], [event('A', 'B', 'start'), event('A', 'B', 'stop')]);
    expect(await tab.shown('.unchecked').innerText()).toMatch(/^Everything that is drawn was checked/);
    expect(await tab.isOnScreen('.unchecked')).toBe(true);
  });

  test('of a partial pass names what is open, and has a next step', async () => {
    await open(
      'part',
      ['A-)B: start', 'opt', 'A-)C: retry', 'end', 'A-)B: stop'],
      [event('A', 'B', 'start'), event('A', 'B', 'stop')],
    );
    expect(await tab.shown('.unchecked').innerText()).toMatch(/1 call \(line 4\)[^]*Next: /);
    expect(await tab.isOnScreen('.unchecked')).toBe(true);
  });

  test('of a quorum marks an earlier refusal, and its legend has only the marks that are drawn', async () => {
    const answers = ['alt', 'Follower-->>Leader: Stored', 'else', 'Follower-->>Leader: Busy', 'end'];
    const loop = [
      'loop for each follower, until a majority sent Stored',
      'Leader->>Follower: Append',
      ...answers,
      'end',
    ];
    const appends = [1, 2, 3].map((node) => event('Leader', `follower-${node}`, 'Append'));
    const events = [...appends, event('follower-1', 'Leader', 'Busy'), event('Leader', 'Client', 'Written')];
    await open(
      'quorum',
      ['Client->>Leader: Write', ...loop, 'Leader-->>Client: Written'],
      [event('Client', 'Leader', 'Write'), ...events],
    );
    expect(await texts('[data-slot=actual] .arrow:has-text("Busy") .mark')).toEqual(['not counted']);
    expect(await tab.shown('.facts').innerText()).toMatch(/^(?![^]*had arrived)[^]*not counted: /);
  });

  test('of a fan-out draws each member that lacks its message', async () => {
    const arrows = ['Client-)Store: Put', 'loop for each cache', 'Store-)Cache: Drop', 'end', 'Store-)Client: Done'];
    const runOf = (...nodes: readonly number[]): string[] => [
      event('Client', 'Store', 'Put'),
      ...nodes.map((node) => event('Store', `cache-${node}`, 'Drop')),
      event('Store', 'Client', 'Done'),
    ];
    await open('members', arrows, [...runOf(1, 2, 3), ...runOf(1)]);
    const missing = await texts('[data-slot=details] tr:has(.tone:text-is("missing")) button');
    expect(missing).toEqual(['Store → cache-2: Drop', 'Store → cache-3: Drop']);
  });

  test.each([
    ['crash', 'restart'],
    ['pause', 'heal'],
    ['partition', 'heal'],
  ] as const)(
    'of a %s has it below its trigger in the picture and the terminal, and its %s is no fault',
    async (kind, end) => {
      const victim = ['shop place', 'shop charge', 'shop paid'];
      const written = await reportOf({ usual: LOGGED_ONCE, victim, kind, node: 'bank', trigger: 1, lastBeforeEnd: 2 });
      await tab.open(written);
      const names = (await tab.arrows())
        .map(({ name }) => name)
        .filter((name) => !['debit', 'approved'].includes(name));
      expect(names).toEqual(['place', 'charge', kind, 'paid', end]);
      expect(await texts(`[data-slot=actual] .arrow:has-text("${end}") .mark`)).toEqual(['recovery']);
      expect(written.printed).toMatch(
        new RegExp(`INFO charge.*\\n.*· ${kind} of bank.*\\n.*INFO paid.*\\n.*· ${end} of bank`),
      );
    },
  );

  test('of a lost write draws the read below the answer that confirmed it', async () => {
    const run = 'r100001482';
    const lineOf = (from: string, to: string, label: string): string => JSON.stringify({ from, to, label, id: run });
    const { text } = readRecordOf({
      ...{ nodes: { Store: ['store'] }, usualArrows: ['stored'], isEventual: false },
      clients: [{ run, exit: '0', ms: 0 }],
      reads: [{ run, member: 'store', ms: 900, copies: 0 }],
    });
    const files = [
      tab.write('store.log', lineOf('Client', 'Store', 'put'), lineOf('Store', 'Client', 'stored')),
      tab.write('reads.json', text),
    ];
    const diagram = tab.write('put.mmd', 'sequenceDiagram', 'Client->>Store: put', 'Store-->>Client: stored');
    await tab.open(await tab.report('check', diagram, ...files.map((file) => `--trace=${file}`)));
    expect((await tab.arrows()).map(({ name }) => name)).toEqual(['put', 'stored', 'read', 'not']);
    expect((await texts('[data-slot=actual] .arrow')).at(-1)).toContain('not found');
    expect(await tab.page.locator('body').innerText()).toContain(`a confirmed write was lost: ${run} was confirmed`);
  });

  test('of a grid names the faults that were left out, and copies the replay that failed each time', async () => {
    await openGrid({
      notPlayed: ['left out: faults: pause and partition'],
      steadyFailure: { replay: 'asdrawn conformance --replay cache=3', plays: 3 },
      scenario: { note: '', warnings: [], settings: [], steps: [], replay: 'asdrawn conformance --replay cache=1' },
    });
    expect(await tab.shown('.unchecked').innerText()).toContain('faults: pause and partition');
    expect([await tab.isOnScreen('.unchecked'), await tab.isOnScreen('.next')]).toEqual([true, true]);
    await tab.shown('[data-copy]').click();
    expect(await tab.clipboard()).toBe('asdrawn conformance --replay cache=3');
  });

  test('of a grid keeps the tables of faults together, and its counts and columns in order', async () => {
    const random = [10, 2].map((number) => ({ schedule: `random delays ${number}` }));
    await openGrid({
      rows: [
        rowOf('1 client', '10', {}, ...random),
        rowOf('1 client', '2', {}),
        rowOf('2 clients', '2', { result: 'inconclusive' }),
        rowOf('at debit', '2', { hasFaults: true, result: 'fails' }),
        rowOf('at charge', '2', { hasFaults: true }),
      ],
    });
    expect(await texts('.grid caption b')).toEqual(['at debit', 'at charge', '2 clients', '1 client']);
    const table = '.grid table:has(b:text-is("1 client"))';
    expect(await texts(`${table} [scope=row]`)).toEqual(['2', '10']);
    expect(await texts(`${table} [scope=col] span`)).toEqual(['no delays', 'random delays 2', 'random delays 10']);
  });

  test('of a grid opens a square on the run that met its fault, and finds a run of any square', async () => {
    const { run } = checked(['A-)B: start', 'A-)B: stop'], ['A>B start', 'A>B stop']);
    const [spec] = run.specs;
    const [calm] = spec!.instances;
    const [row] = calm!.timeline!;
    const fault = { ...row!, arrow: null, isFault: true, event: { ...row!.event, seq: 1.5, label: 'crash' } } as const;
    const victim = { ...calm!, key: { job: 'r102' }, timeline: calm!.timeline!.toSpliced(1, 0, fault) };
    await openGrid({ rows: [rowOf('at start', '1', { verdict: { ...spec!, instances: [calm!, victim] } })] });
    await tab.page.locator('#search').fill('r102');
    await tab.page.locator('#squares a').click();
    await tab.shown('.banner').waitFor();
    expect((await tab.arrows()).map(({ name }) => name)).toEqual(['start', 'crash', 'stop']);
  });

  test('of a hold marks the arrow that was held', async () => {
    const { run } = checked(['A-)B: start', 'A-)B: stop'], ['A>B start', 'A>B stop']);
    const slowLinks = [{ from: ['A'], to: ['B'], ms: 500, heldArrows: [0] }];
    await openGrid({ rows: [rowOf('1 client', '1', { verdict: run.specs[0], slowLinks })] });
    await tab.shown('[data-square]').click();
    expect((await tab.arrows()).filter(({ badge }) => badge !== '')).toMatchObject([{ name: 'start', badge: 'held' }]);
  });

  test('finds a diagram by the reason of a declared difference', async () => {
    tab.write('declared.bindings.yaml', 'messages: { audit: { unobservable: the appliance keeps no record } }');
    await open(
      'declared',
      ['A-)B: start', 'A-)C: audit', 'A-)B: stop'],
      [event('A', 'B', 'start'), event('A', 'B', 'stop')],
    );
    for (const [query, count] of [
      ['appliance', 0],
      ['furnace', 1],
    ] as const) {
      await tab.page.locator('#search').fill(query);
      expect(await tab.page.locator('.card.unmatched').count()).toBe(count);
    }
  });
});
