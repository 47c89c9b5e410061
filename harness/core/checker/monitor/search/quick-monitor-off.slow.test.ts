import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, type SpecVerdict } from '../../../../index.ts';
import { checkTrial, describeResult } from '../../../../testing/executions/values/check-trial.ts';
import { valueTrials } from '../../../../testing/executions/values/trials.ts';
import { arbitraryCase, caseCount, describeCase } from '../../../../testing/index.ts';
import { transcriptCases, transcriptFiles } from '../../../../testing/generators/stream-cases.ts';

const SEED = fc.readConfigureGlobal().seed ?? Date.now();
const OPTIONS = { alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };

const differ = (quick: SpecVerdict | undefined, searched: SpecVerdict | undefined): boolean =>
  quick?.outcome !== searched?.outcome && !searched?.instances.some(({ finding }) => finding?.kind === 'limit');

function differenceOf(...[contract, trace, options]: Parameters<typeof check>): string[] {
  const quick = check(contract, trace, { ...OPTIONS, ...options });
  const searched = check(contract, trace, { ...OPTIONS, ...options, usesQuickMonitor: false });
  return differ(quick, searched) ? [`${searched.outcome}, not ${quick.outcome}`] : [];
}

test(`without the quick monitor, generated logs with values keep their outcomes (seed ${SEED})`, async () => {
  const differences: string[] = [];
  for (const trial of valueTrials(SEED + 1, caseCount(20, 300))) {
    const quick = await checkTrial(trial);
    const searched = await checkTrial(trial, { usesQuickMonitor: false });
    if (differ(quick.verdict, searched.verdict)) differences.push(describeResult(searched));
  }
  expect(differences).toEqual([]);
});

test(`without the quick monitor, generated native traces keep their outcomes (seed ${SEED})`, async () => {
  const cases = await fc.sample(arbitraryCase(), { seed: SEED, numRuns: caseCount(300, 3000) });
  const differences = cases.flatMap((one) =>
    [true, false]
      .flatMap((ended) => differenceOf(one.contract, { events: one.events, begun: true, ended }))
      .map((text) => `${text}\n${describeCase(one)}`),
  );
  expect(differences).toEqual([]);
});

test.each(transcriptFiles())('without the quick monitor, the cases of %s keep their outcomes', (file) => {
  const cases = transcriptCases(file, file.startsWith('oracle-') ? caseCount(20, Infinity) : Infinity);
  const differences = cases.flatMap(({ contract, trace, complete, line }) =>
    differenceOf(contract, trace, { complete }).map((text) => `line ${line}: ${text}`),
  );
  expect(cases).not.toHaveLength(0);
  expect(differences).toEqual([]);
});
