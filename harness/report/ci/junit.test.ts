import { expect, test } from '@jest/globals';
import { judgeRun, withFinding, withNotes, type SpecVerdict } from '../../core/verdict/index.ts';
import { checked, rendered } from '../../testing/plain-report.ts';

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
    'classname="asdrawn.flow_mmd" name="flow.mmd" file="flow.mmd"',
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
