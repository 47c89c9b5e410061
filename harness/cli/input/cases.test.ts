// Each folder in testdata/cases has its inputs and a case.json: `args`, the correct `exit` code (or a list of acceptable
// ones), a pattern `says` that the output must match, and `why`, the fault it guards against. Results are model-labelled.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { captureIo } from '../../testing/capture-io.ts';
import { runProgram } from '../index.ts';

const CASES = fileURLToPath(new URL('testdata/cases', import.meta.url));

test.each(readdirSync(CASES))('%s gets its correct result', async (name) => {
  const folder = join(CASES, name);
  const {
    args,
    exit,
    says = '',
  } = JSON.parse(readFileSync(join(folder, 'case.json'), 'utf8')) as {
    args: string[];
    exit: number | number[];
    says?: string;
  };
  const io = captureIo();
  const code = await runProgram(
    io,
    args.map((arg) => (existsSync(join(folder, arg)) ? join(folder, arg) : arg)),
    '0.0.0',
  );
  // The name of the case must not satisfy the pattern.
  const output = (io.printed() + io.complained()).replaceAll(folder, '.');
  expect(`exit ${code}\n${output}`).toMatch(new RegExp(`^exit [${[exit].flat().join('')}]`));
  expect(output).toMatch(new RegExp(says));
});
