import { expect, test } from '@jest/globals';
import { XMLParser } from 'fast-xml-parser';
import { judgeRun, withFinding, withNotes, type SpecVerdict } from '../../core/verdict/index.ts';
import { checked, rendered } from '../../testing/report/plain-report.ts';
import { element, fuzzJunit, testCase } from './fuzz-junit.ts';

const INPUT = checked(['A-)B: first', 'B-)C: second'], ['A>B first']);
const WITH_INVARIANT = {
  ...INPUT,
  run: { ...INPUT.run, failedInvariants: [{ name: 'bound-once', message: 'twice' }] },
};
const casesIn = (xml: string) => xml.match(/(?<=<testcase )[^>]*/g);

test('with fixed names, the test case of every diagram is called "as drawn"', () => {
  expect(casesIn(rendered('junit', { ...WITH_INVARIANT, junitNames: 'fixed' }))).toEqual([
    'classname="flow.mmd" name="as drawn"',
    'classname="invariants" name="bound-once"',
  ]);
});

test('by default, a test case is named after its diagram, and Jenkins does not split its class at the extension', () => {
  expect(casesIn(rendered('junit', WITH_INVARIANT))).toEqual([
    'classname="asdrawn.flow_mmd" name="flow.mmd"',
    'classname="asdrawn.invariants" name="bound-once"',
  ]);
});

test('what was not played or varied is skipped, under a name of its own', () => {
  const specs = INPUT.run.specs.map((spec) => ({
    ...withNotes(spec, [{ kind: 'untried' as const, text: 'no route', skipped: 'not played: scaling' }]),
    varied: { replicas: true, timings: false },
  }));
  const xml = rendered('junit', { ...INPUT, run: { ...INPUT.run, specs } });
  expect(xml).toContain('tests="3" failures="1" errors="0" skipped="2"');
  expect(casesIn(xml)?.map((names) => / name="(.*?)"/.exec(names)?.[1])).toEqual([
    'flow.mmd',
    'flow.mmd: other timings',
    'flow.mmd: not played: scaling',
  ]);
});

test('an unfinished diagram fails, unless a violation already does', () => {
  const [violated] = INPUT.run.specs;
  const unfinished = withFinding(checked(['A-)B: first'], ['A>B first']).run.specs[0]!, {
    kind: 'unfinished',
    text: 'cut',
  });
  const resultsOf = (...specs: SpecVerdict[]) =>
    rendered('junit', { ...INPUT, run: judgeRun(specs) }).match(/(?<=<)(?:failure|skipped)/g);
  expect(resultsOf(unfinished)).toEqual(['failure']);
  expect(resultsOf(violated!, unfinished)).toEqual(['failure', 'skipped']);
});

/**
 * The children and attributes that each element may have; `!` marks a required one. Jenkins' xUnit plugin refuses any
 * other name (junit-10.xsd). GitLab has no schema file, and identifies a test case by `classname` and `name`.
 */
const ALLOWED: Readonly<Record<string, string>> = {
  testsuites: 'testsuite @name @time @tests @failures @errors',
  testsuite: 'properties testcase system-out @name! @tests! @failures! @errors! @skipped @timestamp @file',
  properties: 'property',
  property: '@name! @value!',
  testcase: 'failure error skipped system-out @classname! @name!',
  failure: '#text @type @message',
  error: '#text @type @message',
  skipped: '#text @message',
  'system-out': '#text',
};
const PARSER = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '@', alwaysCreateTextNode: true });

function problemsOf(tag: string, node: Record<string, unknown>): string[] {
  const allowed = ALLOWED[tag]?.split(' ') ?? [];
  const names = Object.keys(node).filter((name) => name !== '#text' || node[name] !== '');
  const absent = allowed.filter((name) => name.endsWith('!') && !names.includes(name.slice(0, -1)));
  const unknown = names.filter((name) => !allowed.includes(name) && !allowed.includes(`${name}!`));
  const inner = names
    .filter((name) => name in ALLOWED)
    .flatMap((name) => [node[name]].flat().flatMap((child) => problemsOf(name, child as typeof node)));
  return [...[...absent, ...unknown].map((name) => `${tag} ${name}`), ...inner];
}

const ORIGIN = { project: 'shop', commit: 'abc', date: '2026-03-01T09:30:05Z' };
const EVERY_KIND = {
  ...WITH_INVARIANT,
  run: { ...WITH_INVARIANT.run, notChecked: [{ name: 'restarts', needs: ['faults'] }] },
  errors: [{ severity: 'error' as const, code: 'MER104', file: 'b.mmd', line: 1, column: 1, message: 'a', hint: 'b' }],
  origin: ORIGIN,
};
const FUZZ_CASES = ['failure', 'skipped'].map((tag) => testCase('search', tag, element(tag, ['text'], 'why')));

test.each([
  ['a pass', () => rendered('junit', checked(['A-)B: first'], ['A>B first']))],
  ['every other result', () => rendered('junit', EVERY_KIND)],
  ['fixed names', () => rendered('junit', { ...EVERY_KIND, junitNames: 'fixed' })],
  ['a search', () => fuzzJunit('fuzz', [['seed', '1']], FUZZ_CASES, ORIGIN)],
])('Jenkins and GitLab accept the file of %s', (_, render) => {
  const { testsuites } = PARSER.parse(render()) as { testsuites: Record<string, unknown> };
  expect(problemsOf('testsuites', testsuites)).toEqual([]);
});

test('a suite names the file of its diagram', () => {
  expect(rendered('junit', INPUT)).toMatch(/<testsuite [^>]* file="flow\.mmd"/);
});
