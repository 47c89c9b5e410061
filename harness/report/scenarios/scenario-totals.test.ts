import { expect, test } from '@jest/globals';
import { judgeRun, withFinding, type SpecVerdict } from '../../core/verdict/index.ts';
import { checked, rendered } from '../../testing/report/plain-report.ts';
import { scenariosText, withScenarioCounts } from './scenario-totals.ts';
import type { ReportInput, RunResult } from '../types.ts';

const ARROWS = ['A-)B: ship', 'B-)C: load', 'C-)A: done'];
const GOOD = ['A>B ship', 'B>C load', 'C>A done'];
const PASS = checked(ARROWS, GOOD);
const verdictOf = (events: readonly string[]): SpecVerdict => checked(ARROWS, events).run.specs[0]!;
const good = verdictOf(GOOD);
const noLoad = verdictOf(GOOD.toSpliced(1, 1));
const noDone = verdictOf(GOOD.slice(0, 2));
const wrongCount = withFinding(good, { kind: 'violation', text: 'too many pods' });
const undecided = withFinding(good, { kind: 'missing-evidence', text: 'a log is missing' });
const RESULTS: Record<string, RunResult> = {
  conforms: 'holds',
  violates: 'fails',
  inconclusive: 'inconclusive',
  vacuous: 'not reached',
};

/** Each diagram has the verdict of its first scenario. */
function played(...diagrams: readonly SpecVerdict[][]): ReportInput {
  const grids = diagrams.map((verdicts) => {
    const cells = verdicts.map((verdict, at) => ({ schedule: `s${at}`, result: RESULTS[verdict.outcome]!, verdict }));
    return { summary: '', notes: [], rows: [{ operation: 'create', replicas: '1', cells }] };
  });
  const run = judgeRun(diagrams.map(([first], at) => withScenarioCounts(first!, grids[at])));
  return { ...PASS, run, grids, diagrams: diagrams.flatMap(() => PASS.diagrams) };
}

const MIXED = played([noLoad, noLoad, noDone, good, verdictOf(['X>Y idle'])], [good, good]);

test.each(['text', 'html', 'markdown', 'github'])('the %s report has the totals of all grids', (format) => {
  const report = rendered(format, MIXED);
  expect(report).toContain('2 diagrams: 1 violates, 1 conforms; 7 scenarios: 3 fail, 3 hold, 1 not reached');
  expect(report).toContain('smallest of 3 failures');
  expect(report).not.toContain('1 of 1 instance');
});

test.each(['text', 'html', 'junit'])('the %s report heads a diagram with its scenarios', (format) => {
  expect(rendered(format, MIXED)).toContain('5 scenarios: 3 fail, 1 holds, 1 not reached');
});

test('JSON and JUnit have the totals as data', () => {
  expect(JSON.parse(rendered('json', MIXED))).toHaveProperty('specs.0.scenarios', {
    fails: 3,
    holds: 1,
    notReached: 1,
  });
  expect(rendered('junit', MIXED)).toContain('<property name="scenarios.fails" value="3"/>');
});

test('an undecided scenario is not counted as a failure, also beside one', () => {
  const input = played([noLoad, undecided, undecided, good]);
  for (const format of ['text', 'html', 'junit', 'markdown']) {
    expect(rendered(format, input)).toContain('4 scenarios: 1 fails, 2 inconclusive, 1 holds');
    expect(rendered(format, input)).toContain('1 of 4 scenarios');
  }
  expect(rendered('markdown', input)).toContain('| 4 | 1 | 2 | 1 | 0 |');
  expect(JSON.parse(rendered('json', input))).toHaveProperty('specs.0.scenarios', {
    fails: 1,
    inconclusive: 2,
    holds: 1,
    notReached: 0,
  });
  expect(rendered('html', input).match(/class="run warn" data-square/g)).toHaveLength(2);
});

test('the page of an undecided grid starts with the reason, and calls no scenario a failure', () => {
  const scenario = { note: 'one client', warnings: [], settings: [], steps: [{ text: 'start' }] };
  const cells = [{ schedule: 's0', result: 'inconclusive', verdict: undecided, isSmallest: true } as const];
  const grids = [{ summary: '', notes: [], rows: [{ operation: 'create', replicas: '1', cells }], scenario }];
  const page = rendered('html', { ...played([undecided]), grids, scenario }).replace(/<(script|style)[^]*?<\/\1>/g, '');
  expect(page).toMatch(/^(?:(?!one client)[^])*a log is missing[^]*Smallest undecided scenario:/);
  expect(page.replace(/<[^>]*>/g, '')).not.toMatch(/smallest failure|\bfails?\b/i);
});

test('a red square of a diagram that conforms is put down to an invariant', () => {
  const broken = withScenarioCounts(good, { rows: [{ cells: [{ result: 'fails' }, { result: 'holds' }] }] });
  expect(scenariosText([broken])).toBe('2 scenarios: 1 fails (only on an invariant), 1 holds');
  expect(scenariosText([broken, MIXED.run.specs[0]!])).toContain(
    '7 scenarios: 4 fail (1 only on an invariant), 2 hold',
  );
});

test('the index says so if the timings of a diagram were not varied', () => {
  expect(rendered('html', MIXED).match(/(?<=class="timings">)[^<]*/g)).toEqual([
    'timings not varied',
    'timings not varied',
  ]);
});

test('every arrow counts all scenarios, also one that only another scenario violates', () => {
  const badges = [...rendered('html', MIXED).matchAll(/>([✓✗] \d+)<\/text/g)].map(([, text]) => text);
  expect(badges).toEqual(['✓ 4', '✗ 2', '✗ 1', '✓ 2', '✓ 2', '✓ 2']);
});

test('the index has the worst result of each replica count', () => {
  expect(rendered('html', MIXED).match(/(?<=<b class="run )[^<]*/g)).toEqual(['bad">✗ 1', 'ok">✓ 1']);
});

test('the summary counts a violation that belongs to no single run', () => {
  expect(rendered('markdown', played([wrongCount, good, good]))).toContain(
    'violates | 3 of 3 arrows | 3 | 1 | 0 | 2 | 0 |',
  );
  expect(rendered('markdown', { ...PASS, run: judgeRun([wrongCount]) })).toContain('| 1 | 1 | whole trace | 0 | 0 |');
});

test('a report without a grid counts no scenarios', () => {
  expect(rendered('markdown', PASS)).not.toMatch(/scenario|whole trace/i);
});
