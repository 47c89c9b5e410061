// Ten systems that were written without the manual, each with a correct trace and two faulty ones.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runIn } from '../../../harness/testing/cli/cases.ts';

/** The exit codes of `good`, `bug1` and `bug2`. README.md beside this file explains each 0 of a bug, and each other code of `good`. */
const CODES = {
  airline: [0, 3, 3],
  backup: [0, 1, 3],
  bank: [0, 1, 3],
  charger: [0, 3, 3],
  deploy: [4, 1, 3],
  door: [3, 3, 1],
  mail: [0, 1, 3],
  payroll: [0, 1, 3],
  pharmacy: [3, 3, 3],
  video: [0, 0, 3],
};

test.each(Object.entries(CODES))('%s exits with %j', async (system, expected) => {
  const folder = join('tests/core/blocking/planted-bugs', system);
  const fileOf = (stem: string) => readdirSync(folder).find((name) => name.startsWith(`${stem}.`))!;
  const codes = [];
  for (const trace of ['good', 'bug1', 'bug2'])
    codes.push((await runIn(folder, ['check', fileOf('flow'), '--trace', fileOf(trace), '--no-config'])).code);
  expect(codes).toEqual(expected);
});

/** The diagram, and the exit codes of the correct and the faulty run. */
const PAIRS = [
  ['campsite-booking/flow.mmd', 0, 1],
  ['parcel-label/flow.mmd', 3, 3],
  ['pharmacy-refill/settled/flow.mmd', 0, 1],
  ['podcast-publish/settled/flow.mmd', 0, 1],
  ['door-access/settled/flow.mmd', 0, 1],
  ['payroll-export/settled/flow.mmd', 0, 1],
  ['ev-charging/settled/flow.mmd', 3, 3],
] as const;

test.each(PAIRS)('the pair of %s exits with %i and %i', async (diagram, ...expected) => {
  const trial = 'tests/core/blocking/testdata/values-and-notes';
  const [system = ''] = diagram.split('/');
  const codes = [];
  for (const stem of ['good.', 'bad.']) {
    const trace = join(
      system,
      readdirSync(join(trial, system)).find((name) => name.startsWith(stem))!,
    );
    codes.push((await runIn(trial, ['check', diagram, '--trace', trace, '--no-config'])).code);
  }
  expect(codes).toEqual(expected);
});
