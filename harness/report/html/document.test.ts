import { expect, test } from '@jest/globals';
import { judgeRun } from '../../core/verdict/index.ts';
import { checked, rendered } from '../../testing/report/plain-report.ts';
import type { ReportInput, RunGrid, ScenarioView } from '../types.ts';
import { actualSteps } from './actual-steps.ts';
import { specViewsOf } from './spec-view.ts';
import { violationSource } from './violation-source.ts';

const ARROWS = ['A-)B: first', 'B-)C: second', 'C-)A: third'];
const MISSING = checked(ARROWS, ['A>B first', 'B>C second']);
const SWAPPED = checked(ARROWS, ['A>B first', 'C>A third', 'B>C second']);

const scenario = (note: string): ScenarioView => ({ note, warnings: [], settings: [], steps: [{ text: 'create' }] });
const gridOf = (note: string): RunGrid => ({
  summary: '',
  notes: [],
  scenario: scenario(note),
  rows: (['holds', 'fails'] as const).map((result, replicas) => ({
    operation: 'creating <b>',
    replicas: String(replicas),
    cells: [
      { schedule: 'no delays', result: 'holds' },
      { schedule: 'slow', result },
    ],
  })),
});

const TWO_FAILURES: ReportInput = {
  run: judgeRun([...MISSING.run.specs, ...SWAPPED.run.specs]),
  diagrams: [...MISSING.diagrams, ...SWAPPED.diagrams],
  sources: new Map(),
  scenario: scenario('of the missing one'),
  grids: [gridOf('of the missing one'), gridOf('of the swapped one')],
};

const textOf = (markup: string): string => markup.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');

test("the index has the scenario of its leading cause, and each diagram's page its own", () => {
  const page = rendered('html', TWO_FAILURES);
  expect(textOf(/<div class="lead.*?<\/ul>/s.exec(page)![0])).toContain('sent before');
  const notes = [...textOf(page).matchAll(/ Scenario of the (\w+) one/g)].map(([, note]) => note);
  // The index comes last.
  expect(notes).toEqual(['swapped', 'missing', 'swapped']);
});

test('a small grid names its operations and counts, and a count fails under any schedule', () => {
  const [squares] = /<div class="squares">.*?<\/div>/s.exec(rendered('html', TWO_FAILURES))!;
  expect(textOf(squares)).toMatch(/^ timings not varied creating &(?:lt|#60);b&(?:gt|#62);, by replicas: ✓ 0 ✗ 1 $/);
});

test('a thumbnail of a wide diagram has the failing arrow, and stays narrow enough to read', () => {
  const hops = Array.from({ length: 24 }, (_, at) => [`Service${at % 8}`, `Service${(at + 1) % 8}`, `hop${at}`]);
  const events = hops.map(([from, to, text]) => `${from}>${to} ${text}`).toSpliced(13, 1);
  const wide = checked(
    hops.map(([from, to, text]) => `${from}-)${to}: ${text}`),
    events,
  );
  const page = rendered('html', {
    ...TWO_FAILURES,
    run: judgeRun([...wide.run.specs, ...SWAPPED.run.specs]),
    diagrams: [...wide.diagrams, ...SWAPPED.diagrams],
  });
  const picture = page.match(/class="thumbnail".*?<\/svg>/gs)!.find((one) => one.includes('hop'))!;
  expect(Number(/viewBox="\S+ 0 (\S+)/.exec(picture)![1])).toBeLessThanOrEqual(370);
  expect(textOf(/<g class="violates">.*?<\/g>/s.exec(picture)![0]).trim()).toBe('hop13');
});

test("a text diagram's failure quotes the arrow, and not its row of the drawing", () => {
  const [view] = specViewsOf(MISSING);
  const drawing = {
    ...view!,
    diagram: { ...view!.diagram!, dialect: 'ascii' as const },
    lines: Array<string>(4).fill('│◄──│'),
  };
  expect(violationSource(drawing, view!.spec.instances[0]!, [])?.diagram).toEqual([
    { file: 'flow.mmd', first: 4, marked: [4], lines: ['C → A: third'] },
  ]);
});

test('times start with the run, and not with a precondition from long before', () => {
  const [view] = specViewsOf(checked(ARROWS, ['A>B first', 'B>C second', 'C>A third']));
  const { arrows, instances } = view!.spec;
  const spec = { ...view!.spec, arrows: arrows.with(0, { ...arrows[0]!, status: 'standing' }) };
  const timeline = instances[0]!.timeline!.map((row, at) => ({
    ...row,
    event: { ...row.event, time: [0, 29_138, 29_140][at]! },
  }));
  const steps = actualSteps({ ...view!, spec }, { ...instances[0]!, timeline }, { hasAttributes: false });
  expect(steps.map(({ startMs }) => startMs)).toEqual([null, 0, 2]);
});
