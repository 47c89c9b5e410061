import { appendFileSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../cli/index.ts';
import { captureIo } from './capture-io.ts';
import { caseIn, copyCase, hasSharedFiles } from './case-folders.ts';

/**
 * Declares a test for each subfolder. It holds its inputs and a case.json: `args`, the correct `exit` code (or a list of
 * acceptable ones), a pattern `says` that the output must match, and `why`. `shared` names the inputs that another
 * case stores. The results are model-labelled.
 */
export function testCases(cases: string): void {
  test.each(readdirSync(cases))('%s gets its correct result', async (name) => {
    const { before, args, exit, says = '' } = caseIn(join(cases, name));
    const { code, output } = await (before === undefined
      ? runIn(join(cases, name), args)
      : inCopyOf(join(cases, name), async (copy) => {
          await runIn(copy, before);
          return runIn(copy, args);
        }));
    expect(`exit ${code}\n${output}`).toMatch(new RegExp(`^exit [${[exit].flat().join('')}]`));
    expect(output).toMatch(new RegExp(says));
  });
}

/**
 * Runs the CLI in this process, with the arguments that name files of this folder as paths. A case with shared files
 * runs in a temporary copy.
 */
export async function runIn(folder: string, args: readonly string[]): Promise<{ code: number; output: string }> {
  if (hasSharedFiles(folder)) return inCopyOf(folder, (copy) => runIn(copy, args));
  const io = captureIo();
  const paths = args.map((arg) =>
    arg.replace(/[^=]+$/, (file) => (existsSync(join(folder, file)) ? join(folder, file) : file)),
  );
  const code = await runProgram(io, paths, '0.0.0');
  // The name of the case must not satisfy a pattern.
  return { code, output: (io.printed() + io.complained()).replaceAll(folder, '.') };
}

/** Gives a test a temporary copy of a folder, with its shared files. */
export async function inCopyOf<Result>(folder: string, use: (copy: string) => Promise<Result>): Promise<Result> {
  const copy = mkdtempSync(join(tmpdir(), 'asdrawn-case-'));
  try {
    copyCase(folder, copy);
    return await use(copy);
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** Appends the settling lines that the terminal shows to the file that it names, and returns them. */
export function pasteSettlement(folder: string, output: string): string {
  const [, file, lines = ''] = /is intended, add to (\S+?)(?:, .*)?:\n((?: {4}.*\n)+)/.exec(output) ?? [];
  if (file !== undefined) appendFileSync(resolve(folder, file), lines.replace(/^ {4}/gm, ''));
  return lines;
}

/** The exit code after the settling lines, if there are any, are pasted into a copy of the folder. */
export const settledCodeIn = (folder: string, args: readonly string[]): Promise<number> =>
  inCopyOf(folder, async (copy) => {
    const { code, output } = await runIn(copy, args);
    return pasteSettlement(copy, output) === '' ? code : (await runIn(copy, args)).code;
  });
