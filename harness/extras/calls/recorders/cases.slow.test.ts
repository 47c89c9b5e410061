import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { caseIn, copyCase, namesIn } from '../../../testing/cli/case-folders.ts';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const CASES = join(import.meta.dirname, 'testdata/cases');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-cases-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

// The Python cases need `python3` and a full build. `npm run test:versions` runs them.
const isPython = (name: string) => namesIn(join(CASES, name)).some((file) => file.endsWith('.py'));
const names = readdirSync(CASES).filter((name) => process.env['ASDRAWN_DEEP'] === '1' || !isPython(name));

// Each folder is a project with a case.json, as in testing/cli/cases.ts. The results are model-labelled.
test.each(names.map((name) => [isPython(name) ? 'Python' : 'Node', name]))(
  '%s: %s gets its correct result',
  (_, name) => {
    const cwd = mkdtempSync(join(scratch, 'project-'));
    copyCase(join(CASES, name), cwd);
    const own = caseIn(cwd);
    if (own.before !== undefined) runCli(own.before, { cwd });
    const { status, stdout, stderr } = runCli(own.args, { cwd });
    expect(`exit ${status}\n${stdout}${stderr}`).toMatch(new RegExp(`^exit [${[own.exit].flat().join('')}]\n`));
    expect(stdout + stderr).toMatch(new RegExp(own.says ?? ''));
  },
);
