import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, arbitraryCase, describeCase, judgedCase, seedOf, type JudgedCase } from '../../../testing/index.ts';
import { FAIL, TERMS_MAX } from '../algebra/terms.ts';
import { candidatesOfEvent, TraceMatcher, matcherOptions } from '../matching/matcher.ts';
import { lettersOf } from '../monitor/instance-letters.ts';
import { Recovery } from '../monitor/recovery.ts';
import { Run } from '../monitor/run.ts';
import { machineOf } from './compile.ts';
import { withTags } from './in-flight-tags.ts';
import { stepTerm, candidatesOf, type Letter, type Machine } from './step.ts';
import { withUnobservedSends } from './unobserved-sends.ts';

const SEED = 20_261_201;
const CASES = caseCount(500, 1_500);
const DIAGRAM_CASES = caseCount(600, 4_000);

function lettersIn(machine: Machine, { contract, events }: Pick<JudgedCase, 'contract' | 'events'>): readonly Letter[] {
  const traceMatcher = new TraceMatcher(contract, matcherOptions({ begun: true, events }));
  const matched = events
    .map((sourced, index) => ({ ...traceMatcher.label(sourced.event), index, sourced }))
    .filter((matchedEvent) => candidatesOfEvent(matchedEvent).length > 0);
  return withUnobservedSends(withTags(lettersOf(matched, null, contract), machine.ambiguity), machine);
}

/** Whether the contract accepts the letters when each is attributed to `messageOf(letter)`. */
function isAcceptedPath(machine: Machine, letters: readonly Letter[], messageOf: (letter: Letter) => number): boolean {
  let term = machine.initial;
  for (const letter of letters) term = term === FAIL ? FAIL : stepTerm(machine, term, messageOf(letter), letter);
  return term !== FAIL && machine.deriver.accepts(term);
}

/** Attributes each letter to its first enabled message, which may lead to a dead end. */
function greedyAttribution(machine: Machine, letters: readonly Letter[]): ReadonlyMap<Letter, number> {
  let term = machine.initial;
  return new Map(
    letters.map((letter) => {
      const steps = candidatesOf(letter).map((message) => ({
        message,
        next: stepTerm(machine, term, message, letter),
      }));
      const allowed = steps.filter(({ next }) => next !== FAIL);
      term = machine.terms.alt(allowed.map(({ next }) => next));
      return [letter, allowed[0]?.message ?? -1];
    }),
  );
}

/** `corrected`: the case conforms, but the greedy attribution is not an accepted path. */
type CaseResult = 'failed' | 'conforming' | 'corrected';

function checkAttribution(testCase: Pick<JudgedCase, 'contract' | 'events'>): CaseResult {
  const machine = machineOf(testCase.contract, TERMS_MAX);
  const letters = lettersIn(machine, testCase);
  const run = new Run(machine, new Recovery(machine, letters, true), { begun: true, complete: true });
  for (const letter of letters) run.step(letter, true);
  if (run.violations.length > 0 || !run.accepts) return 'failed';
  run.resolveMatches();
  const counts = [...run.counts.values()].reduce((sum, count) => sum + count, 0);
  expect(counts).toBe(letters.filter(({ end }) => end !== 'receive').length);
  if (!isAcceptedPath(machine, letters, ({ matchedEvent }) => run.assigned.get(matchedEvent.index) ?? -1))
    throw new Error(`the attribution is not a path through the diagram:\n${describeCase(testCase)}`);
  const greedy = greedyAttribution(machine, letters);
  return isAcceptedPath(machine, letters, (letter) => greedy.get(letter) ?? -1) ? 'conforming' : 'corrected';
}

describe('the events of a conforming run are attributed to one path through the diagram', () => {
  test(`in small contracts (seed ${SEED})`, async () => {
    const totals = { failed: 0, conforming: 0, corrected: 0 };
    await fc.assert(
      fc.property(arbitraryCase(), (testCase) => {
        totals[checkAttribution(testCase)]++;
      }),
      { seed: SEED, numRuns: CASES },
    );
    expect(totals.conforming).toBeGreaterThan(CASES / 4);
    expect(totals.corrected).toBeGreaterThan(caseCount(0, 2));
  });

  test(`in diagrams with bindings (seed ${SEED})`, () => {
    const totals = { failed: 0, conforming: 0, corrected: 0 };
    for (let index = 0; index < DIAGRAM_CASES; index++) {
      const { contract, events } = judgedCase(seedOf(SEED, index));
      if (contract.messages.every(({ entry }) => entry === undefined)) totals[checkAttribution({ contract, events })]++;
    }
    expect(totals.conforming).toBeGreaterThan(DIAGRAM_CASES / 10);
    expect(totals.corrected).toBeGreaterThan(caseCount(0, 4));
  });
});
