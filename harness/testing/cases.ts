import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../cli/index.ts';
import { captureIo } from './capture-io.ts';

interface Case {
  readonly args: readonly string[];
  readonly exit: number | readonly number[];
  readonly says?: string;
}

/**
 * Declares a test for each subfolder. It holds its inputs and a case.json: `args`, the correct `exit` code (or a list of
 * acceptable ones), a pattern `says` that the output must match, and `why`. The results are model-labelled.
 */
export function testCases(cases: string): void {
  test.each(readdirSync(cases))('%s gets its correct result', async (name) => {
    const folder = join(cases, name);
    const { args, exit, says = '' } = JSON.parse(readFileSync(join(folder, 'case.json'), 'utf8')) as Case;
    const io = captureIo();
    const paths = args.map((arg) =>
      arg.replace(/[^=]+$/, (file) => (existsSync(join(folder, file)) ? join(folder, file) : file)),
    );
    const code = await runProgram(io, paths, '0.0.0');
    // The name of the case must not satisfy the pattern.
    const output = (io.printed() + io.complained()).replaceAll(folder, '.');
    expect(`exit ${code}\n${output}`).toMatch(new RegExp(`^exit [${[exit].flat().join('')}]`));
    expect(output).toMatch(new RegExp(says));
  });
}
