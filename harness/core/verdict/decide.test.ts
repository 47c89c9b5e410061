import { describe, expect, test } from '@jest/globals';
import { sentence } from '../base/secrets/index.ts';
import { decide, EMPTY_RUN, withFinding, withoutViolations, withViolations } from './decide.ts';
import { excusedBy, limitExceeded, type Finding } from './findings.ts';
import { withJsonFields } from './json-fields.ts';
import type { Outcome, Violation } from './types.ts';

const LIMIT = limitExceeded('5 runs', 'runsMax');
const LOSS: Finding = { kind: 'unreached', text: 'events were dropped' };
const SKIPPED: Finding = { kind: 'partly-checked', text: 'a diagram was skipped' };
const NOTHING: Finding = { kind: 'nothing-matched', text: 'no event matched' };
const BROKEN: Finding = { kind: 'violation', text: 'two pods have one name' };
const EXCUSED = excusedBy(['deleted']);
const MISSING: Violation = {
  kind: 'missing',
  arrow: 0,
  event: null,
  mustFollow: null,
  expected: [],
  text: sentence`missing`,
};

describe('decide', () => {
  test.each<[string, Finding[], Outcome, Outcome]>([
    ['without a finding, the outcome stays', [], 'incomplete', 'incomplete'],
    ['a limit prevents a pass', [LIMIT], 'conforms', 'inconclusive'],
    ['a limit may be why nothing matched', [LIMIT], 'vacuous', 'inconclusive'],
    ['no finding removes a violation', [LIMIT, LOSS, SKIPPED, NOTHING, EXCUSED], 'violates', 'violates'],
    ['a violation comes first, wherever it is listed', [LIMIT, BROKEN], 'conforms', 'violates'],
    ['of two doubts, the first decides', [LOSS, LIMIT], 'conforms', 'incomplete'],
    ['a skipped part prevents a pass', [SKIPPED], 'conforms', 'inconclusive'],
    ['a skipped part changes nothing else', [SKIPPED], 'vacuous', 'vacuous'],
    ['an exception lets a run stop early', [EXCUSED], 'incomplete', 'conforms'],
    ['an exception does not settle a doubt', [EXCUSED], 'inconclusive', 'inconclusive'],
    ['an exception does not hide a later finding', [EXCUSED, LIMIT], 'conforms', 'inconclusive'],
    ['the text plays no part', [excusedBy(['limit exceeded'])], 'conforms', 'conforms'],
  ])('%s', (_, findings, found, outcome) => {
    expect(decide(findings, found).outcome).toBe(outcome);
  });

  test('the finding that decides gives the reason', () => {
    expect(decide([SKIPPED, LIMIT], 'vacuous')).toEqual({
      outcome: 'inconclusive',
      reason: 'limit exceeded: 5 runs',
      finding: LIMIT,
    });
  });

  test('a run violates until its violations are withdrawn', () => {
    const run = withViolations(EMPTY_RUN, [MISSING]);
    expect(withFinding(run, LIMIT)).toMatchObject({ outcome: 'violates', violations: [MISSING] });
    expect(withoutViolations(run, LIMIT)).toMatchObject({ outcome: 'inconclusive', violations: [] });
  });
});

test('JSON lacks the typed fields, and keeps attributes of the same names', () => {
  const attributes = { finding: 'a', notes: 'b', topic: 'c' };
  const run = withFinding(EMPTY_RUN, LIMIT);
  const json = JSON.stringify([run, { ...MISSING, topic: 'retry' }, attributes], withJsonFields);
  expect(JSON.parse(json)).toEqual([
    { ...EMPTY_RUN, outcome: 'inconclusive', reason: LIMIT.text },
    MISSING,
    attributes,
  ]);
});
