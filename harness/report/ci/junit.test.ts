import { expect, test } from '@jest/globals';
import { checked, rendered } from '../../testing/plain-report.ts';

const INPUT = checked(['A-)B: first', 'B-)C: second'], ['A>B first']);
const WITH_INVARIANT = {
  ...INPUT,
  run: { ...INPUT.run, failedInvariants: [{ name: 'bound-once', message: 'twice' }] },
};
const casesIn = (xml: string) => xml.match(/(?<=<testcase )[^>]*/g);

test('by default, the attributes of a test case stay as programs know them', () => {
  expect(casesIn(rendered('junit', WITH_INVARIANT))).toEqual([
    'classname="flow.mmd" name="as drawn"',
    'classname="invariants" name="bound-once"',
  ]);
});

test('named after its diagram, a test case has a class that Jenkins does not split at the extension', () => {
  expect(casesIn(rendered('junit', { ...WITH_INVARIANT, junitNames: 'diagram' }))).toEqual([
    'classname="asdrawn.flow_mmd" name="flow.mmd" file="flow.mmd"',
    'classname="asdrawn.invariants" name="bound-once"',
  ]);
});
