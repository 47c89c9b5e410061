import { expect, test } from '@jest/globals';
import type { ReportInput } from '../types.ts';
import { unpackDetail, type PageData } from './model.ts';
import { checked, rendered, traceText } from '../../testing/report/plain-report.ts';

const ARROWS = ['A-)B: ship', 'B-)C: load', 'C-)A: done'];
const GOOD = ['A>B ship', 'B>C load', 'C>A done'];

const dataOf = (input: ReportInput): PageData =>
  JSON.parse(/id="data">(.*?)<\/script>/.exec(rendered('html', input))![1]!) as PageData;

/** The rows of "What actually happened", for each instance. */
function pictures(events: readonly string[]): string[] {
  const { specs, tables } = dataOf(checked(ARROWS, events));
  const details = specs.flatMap(({ instances, unmatched }) =>
    unmatched ? [unmatched] : instances.map(({ detail }) => detail!),
  );
  return details.map((packed) =>
    unpackDetail(packed, tables)
      .steps.map(({ label, mark }) => (mark === null ? label : `${label} (${mark.text})`))
      .join(', '),
  );
}

test('a renamed message is drawn beside the missing one, and traffic of other participants is not drawn', () => {
  expect(pictures(['A>B ship', 'B>C stow', 'B>X log', 'C>A done'])).toEqual([
    'ship, load (missing), stow (unmatched), done',
  ]);
});

test('an unmatched event is drawn only in its own trace', () => {
  const events = ['A>B ship @t1', 'A>B ship @t2', 'B>C load @t1', 'B>C load @t2', 'C>A over @t1', 'C>A done @t2'];
  expect(pictures(events)).toEqual(['ship, load, done (missing), over (unmatched)', 'ship, load, done']);
});

test('without a trace ID, it is drawn in the run during which it happened', () => {
  expect(pictures([...GOOD, ...GOOD.toSpliced(1, 0, 'B>C ping')])).toEqual([
    'ship, load, done',
    'ship, ping (unmatched), load, done',
  ]);
});

test('a diagram that nothing matches shows what its participants sent', () => {
  expect(pictures(['A>B post', 'B>C stow'])).toEqual(['post (unmatched), stow (unmatched)']);
});

test('the page says how many unmatched events it leaves out, and JSON has none of them', () => {
  const input = checked(ARROWS, [...GOOD, ...Array<string>(50).fill('B>C ping')]);
  expect(rendered('html', input)).toContain('Only 40 of 50 unmatched events');
  expect(rendered('json', input)).not.toContain('unmatchedEvents');
});

const NOISE = Array<string>(50).fill('B>A ping');
const firstPicture = (events: readonly string[]): string =>
  /data-slot="actual"[^]*?<\/figure>/.exec(rendered('html', checked(ARROWS, events)))![0];

test('a passing run opens on its own messages', () => {
  const picture = firstPicture([...NOISE, ...GOOD]);
  expect(picture).toMatch(/ship[^]*load[^]*done[^]*Show 40 unmatched events/);
  expect(picture).not.toContain('ping');
});

test('a renamed message stays in view after much other traffic', () => {
  const picture = firstPicture([...NOISE, ...GOOD.with(1, 'B>C stow')]);
  expect(picture).toContain('stow');
  expect(picture).not.toContain('ping');
});

test.each(['text', 'html', 'junit'])('the %s report gives the column of an event in a one-line array', (format) => {
  const events = ['A>B ship', 'C>A done', 'B>C load'];
  const column = traceText(events).indexOf('{"from":"C"') + 1;
  expect(rendered(format, checked(ARROWS, events))).toContain(`trace.json:1:${column}`);
});

test('a large grid keeps the failing run of every square, and stays small', () => {
  const events = Array.from({ length: 30 }, (_, run) => GOOD.map((event) => `${event} @t${run}`)).flat();
  const input = checked(ARROWS, events.slice(0, -1));
  const cells = Array.from({ length: 300 }, (_, at) => ({
    schedule: `random ${at}`,
    result: 'fails' as const,
    verdict: input.run.specs[0],
  }));
  const data = dataOf({
    ...input,
    grids: [{ summary: '', notes: [], rows: [{ operation: 'create', replicas: '30', cells }] }],
  });
  expect(data.specs[0]!.scenarios.map(({ instances }) => instances[0]!.outcome)).toEqual(cells.map(() => 'violates'));
  expect(JSON.stringify(data).length).toBeLessThan(1_200_000);
});

test('a pass mentions invariants only if they were checked', () => {
  const scenario = { subject: 'Testing', note: '', warnings: [], settings: [], steps: [] };
  const input = checked(ARROWS, GOOD);
  expect(rendered('html', { ...input, scenario })).not.toMatch(/Rules that no diagram shows|<summary>Scenario/);
  expect(rendered('html', { ...input, scenario: { ...scenario, held: ['one'] } })).toContain(
    'Rules that no diagram shows',
  );
});
