import { beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, isDeepRun } from '../../jest/case-count.ts';
import { flatten } from './block.ts';
import { ENLARGE, IN_PARTITIONS } from './changes.ts';
import { checkTrial, describeResult, nameOf, type TrialResult } from './check-trial.ts';
import { FAULTS, FLAGS } from './model.ts';
import { CONSTRUCTS } from './programs.ts';
import { shrink } from './shrink.ts';
import { changedTrials, isWhole, trialOf, valueTrials, type Trial } from './trials.ts';

const SEED = fc.readConfigureGlobal().seed ?? Date.now();
const DIAGRAMS = Number(process.env['EXECUTIONS_TRIALS'] ?? caseCount(70, 500));
const UNDECIDED_SHARE_MAX = 0.03;

const isFaulty = ({ trial }: TrialResult): boolean => trial.fault !== undefined;
const passes = ({ outcome }: TrialResult): boolean => outcome === 'passes' || outcome === 'passes with a note';
const violates = ({ outcome }: TrialResult): boolean => outcome === 'violates';
const isRight = (result: TrialResult): boolean => (isFaulty(result) ? violates(result) : passes(result));
const isReversed = (result: TrialResult): boolean => (isFaulty(result) ? passes(result) : violates(result));

/** A message that is added just before a doubled reply may really be its call. The pass must then say so. */
const answersAddedMessage = ({ trial, outcome, reasons }: TrialResult): boolean =>
  trial.change?.name.startsWith('add a message') === true &&
  outcome === 'passes with a note' &&
  reasons.some((text) => text.includes('taken as the answer to another call'));

/** Correct and faulty trials take turns, so an odd step picks both. */
const everyNth = (trials: readonly Trial[], step: number): Trial[] => trials.filter((_, at) => at % step === 0);

async function checkAll(trials: Iterable<Trial>): Promise<TrialResult[]> {
  const results = [];
  for (const trial of trials) results.push(await checkTrial(trial));
  return results;
}

/** Lists the results if there are too many, with the diagram and log of the first one after shrinking. */
async function expectAtMost(countMax: number, results: readonly TrialResult[]): Promise<void> {
  const [first] = results;
  if (first === undefined || results.length <= countMax) return;
  const small = await shrink(first.trial, async (trial) => (await checkTrial(trial)).outcome === first.outcome);
  const names = results.map(({ trial, outcome }) => `${outcome}: ${nameOf(trial)}`);
  const example = describeResult(await checkTrial(small));
  throw new Error([`Expected at most ${countMax}, but found ${results.length}:`, ...names, '', example].join('\n'));
}

describe(`generated diagrams with values (seed ${SEED})`, () => {
  let results: TrialResult[];
  /** The whole logs with the right verdict. */
  let decided: Trial[];

  beforeAll(async () => {
    results = await checkAll(valueTrials(SEED, DIAGRAMS));
    decided = results
      .filter(isRight)
      .map(({ trial }) => trial)
      .filter(isWhole);
  });

  test('no correct log violates', async () => {
    const wrong = results.filter((result) => !isFaulty(result) && violates(result));
    await expectAtMost(0, wrong);
  });

  test('no faulty log passes --sure', async () => {
    const wrong = results.filter((result) => isFaulty(result) && result.outcome === 'passes');
    await expectAtMost(0, wrong);
  });

  test('at most 3 % of the whole logs are undecided', async () => {
    const whole = results.filter(({ trial }) => isWhole(trial));
    const undecided = whole.filter((result) => !passes(result) && !violates(result));
    await expectAtMost(Math.floor(UNDECIDED_SHARE_MAX * whole.length), undecided);
  });

  test('no harmless change reverses a verdict', async () => {
    const changed = await checkAll(everyNth(decided, caseCount(3, 1)).flatMap(changedTrials));
    await expectAtMost(
      0,
      changed.filter((result) => isReversed(result) && !answersAddedMessage(result)),
    );
  });

  test('checking in partitions reverses no verdict', async () => {
    const small = everyNth(decided, 7).flatMap((trial) => trialOf(trial, IN_PARTITIONS) ?? []);
    // A large log whose replies have no ID is slow to check.
    const withIds = decided.filter(({ flags }) => !flags.includes('bare-replies'));
    const large = isDeepRun ? everyNth(withIds, 41).flatMap((trial) => trialOf(trial, ENLARGE) ?? []) : [];
    const changed = await checkAll([...small, ...large]);
    await expectAtMost(0, changed.filter(isReversed));
  });

  test('every construct occurs in a log that passes, and every flag in one with the right verdict', () => {
    const correct = decided.filter(({ fault }) => fault === undefined);
    const constructs = new Set(correct.flatMap(({ blocks }) => flatten(blocks)).map(({ construct }) => construct));
    expect(CONSTRUCTS.filter((construct) => !constructs.has(construct))).toEqual([]);
    // A run that began before its log is rightly undecided.
    const flags = new Set(
      results
        .filter((result) => (isWhole(result.trial) ? isRight(result) : !isReversed(result)))
        .flatMap(({ trial }) => trial.flags),
    );
    expect(FLAGS.filter(([flag]) => !flags.has(flag))).toEqual([]);
  });

  test('every fault is caught', () => {
    const caught = new Set<string | undefined>(decided.map(({ fault }) => fault?.name));
    expect(Object.keys(FAULTS).filter((fault) => !caught.has(fault))).toEqual([]);
  });
});
