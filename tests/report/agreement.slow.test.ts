// The page has the counts and the next step of the terminal, for each outcome of each source.
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { inBrowser, SIMULATION, type ReportTab, type Written } from './testing/report-tab.ts';

const SHOP = 'harness/extras/spans/testdata/shop';
const LOGS = 'docs/examples/text-log';
/** An undecided result is inconclusive, incomplete or vacuous. */
const EXIT_CODES = { passes: [0], violates: [1], 'is undecided': [3, 4] };

type Outcome = keyof typeof EXIT_CODES;
type Source = (tab: ReportTab, outcome: Outcome) => Promise<Written>;

const ORDERS = {
  passes: ['order', 'pay', 'ship'],
  violates: ['order', 'ship', 'pay'],
  'is undecided': ['ordered', 'paid'],
};
const flow = (tab: ReportTab): string =>
  tab.write('flow.mmd', 'sequenceDiagram', 'A-)B: order', 'A-)B: pay', 'A-)B: ship');
const plain = (tab: ReportTab, outcome: Outcome): string =>
  `--trace=${tab.write('plain.jsonl', ...ORDERS[outcome].map((type) => JSON.stringify({ from: 'A', to: 'B', type })))}`;

/** A copy of a diagram in which two lines have changed places. */
function swapped(tab: ReportTab, file: string, first: string, second: string): string {
  const lines = readFileSync(file, 'utf8').split('\n');
  const [one = 0, other = 0] = [first, second].map((text) => lines.findIndex((line) => line.includes(text)));
  return tab.write('swapped.mmd', ...lines.with(one, lines[other]!).with(other, lines[one]!));
}

const SOURCES: Readonly<Record<string, Source>> = {
  'plain events': (tab, outcome) => tab.report('check', flow(tab), plain(tab, outcome)),
  'native events': (tab, outcome) => {
    const events = ORDERS[outcome].map((label, seq) => ({ v: 1, seq, from: 'A', to: 'B', kind: 'async', label }));
    return tab.report(
      'check',
      flow(tab),
      `--trace=${tab.write('native.ndjson', ...events.map((one) => JSON.stringify(one)))}`,
    );
  },
  'a result': async (tab, outcome) => {
    const result = join(tab.folder, 'result.json');
    await tab.report('check', flow(tab), plain(tab, outcome), `--save-result=${result}`);
    return tab.report('merge', result);
  },
  'a text log': (tab, outcome) => {
    const log = readFileSync(`${LOGS}/${outcome === 'violates' ? 'bug' : 'good'}.log`, 'utf8').trimEnd();
    const more = outcome === 'is undecided' ? ['13:36:29.000 INFO capture failed orderId=2'] : [];
    return tab.report('check', `${LOGS}/checkout.mmd`, `--trace=${tab.write('shop.log', log, ...more)}`);
  },
  spans: (tab, outcome) => {
    const trace = `--trace=${SHOP}/${outcome === 'violates' ? 'bug-reply-before-write' : 'good'}.jsonl.gz`;
    return tab.report('check', outcome === 'is undecided' ? flow(tab) : `${SHOP}/technical.mmd`, trace);
  },
  'function calls': async (tab, outcome) => {
    const home = process.cwd();
    cpSync('docs/examples/calls-node/package.json', join(tab.folder, 'package.json'));
    const names = { passes: ['load', 'save'], violates: ['save', 'load'], 'is undecided': ['load', 'drop'] }[outcome];
    tab.write('store.mjs', 'export function load() {}', 'export function save() {}', 'export function drop() {}');
    tab.write(
      'shop.mjs',
      "import { drop, load, save } from './store.mjs';",
      'export function buy() { load(); save(); }',
      'export function sell() { load(); drop(); }',
    );
    tab.write(
      'shop.test.mjs',
      "import test from 'node:test';",
      "import { buy } from './shop.mjs';",
      "test('buys', () => buy());",
    );
    const start = `User->>shop: ${outcome === 'is undecided' ? 'sell' : 'buy'}()`;
    tab.write('calls.mmd', 'sequenceDiagram', start, ...names.map((name) => `shop->>store: ${name}()`));
    process.chdir(tab.folder);
    return tab
      .report('check', 'calls.mmd', '--calls', '--', process.execPath, '--test', '--test-reporter=dot', 'shop.test.mjs')
      .finally(() => {
        process.chdir(home);
      });
  },
  'a grid': (tab, outcome) => {
    const restart = 'specs/lifecycle/restart.mmd';
    const diagram = outcome === 'violates' ? swapped(tab, restart, 'create a', 'start the') : restart;
    const square = outcome === 'is undecided' ? 'deployment=1' : 'deployment=1,crash';
    return tab.report('conformance', diagram, SIMULATION, '--grid', `--replay=${square}`);
  },
};

const words = (text: string): string => text.replace(/\s+/g, ' ').trim();

inBrowser('the page and the terminal', (tab) => {
  const cases = Object.keys(SOURCES).flatMap((source) => Object.keys(EXIT_CODES).map((outcome) => [source, outcome]));

  test.each(cases)('agree on %s that %s', async (source, outcome) => {
    const written = await SOURCES[source]!(tab, outcome as Outcome);
    const { code, printed } = written;
    expect(EXIT_CODES[outcome as Outcome]).toContain(code);
    const page = await tab.open(written);
    const text = words(await page.locator('main').innerText());

    const [, word, sentence, proviso = ''] = /^. ([^:]+): (.*) \(exit code \d\)(.*)\n$/m.exec(
      printed.replace(/^[^]*\n(?=.)/, ''),
    )!;
    expect((await page.locator('h1').textContent())?.trim()).toBe(word);
    expect(words(await tab.shown('.outcome').innerText())).toBe(
      `${sentence}${proviso.replace('; --verbose shows more', '')} · exit code ${code}`,
    );
    const counts = printed.match(/\b(?:drawn|checked|never seen|undecided) \d+|\d+ of \d+ \w+(?=:| checked)/g) ?? [];
    expect(counts).not.toEqual([]);
    for (const count of counts) expect(text).toContain(count);

    const steps = [...printed.matchAll(/^ {2}next: (.*?):?$((?:\n {4}.*)*)/gm)];
    const commands = [...printed.matchAll(/ (asdrawn (?:bind|explain|review|update|conformance) .*)/g)].map(
      ([, command]) => command,
    );
    if (outcome === 'violates') expect(steps).not.toEqual([]);
    expect((await page.locator('.next .advice').allInnerTexts()).map(words)).toEqual(steps.map(([, step]) => step));
    const buttons = await page.locator('.command:has([data-copy]) code').allTextContents();
    for (const line of [...commands, ...steps.flatMap(([, , lines = '']) => lines.match(/\S.*/g) ?? [])])
      expect(buttons.join('\n')).toContain(line);
  });
});
