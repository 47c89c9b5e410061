/** The findings that earlier searches saved. Errors are thrown as `FuzzError`. */
import { createHash } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readSavedPlans, savedFormOf, type FaultFinding } from '../../faults/index.ts';
import { FuzzError } from '../../../../core/base/diagnostics/index.ts';
import type { RequestPlan } from '../../inject/index.ts';
import { maskData } from '../../../../core/base/secrets/index.ts';
import { readText, reasonOf } from '../../../../cli/files.ts';
import { formatJson, toFuzzError, writeOrThrow } from '../../../../cli/fuzz/output-files.ts';
import type { Io } from '../../../../cli/io.ts';

/** Separate from `failures`, whose subfolders are named after the user's system modules. */
const folderOf = (out: string): string => join(out, 'faults');

/** The plans of every saved finding, in the order of the file names. */
export async function readSavedFaults(out: string): Promise<readonly (readonly RequestPlan[])[]> {
  const names = await readdir(folderOf(out)).catch(() => []);
  const files = names.filter((name) => name.endsWith('.json')).sort();
  return Promise.all(files.map((name) => readFaultFile(join(folderOf(out), name))));
}

export async function readFaultFile(file: string): Promise<readonly RequestPlan[]> {
  const text = await readText(file);
  if (typeof text !== 'string') throw toFuzzError(text);
  let plans: ReturnType<typeof readSavedPlans>;
  try {
    plans = readSavedPlans(JSON.parse(text));
  } catch (error) {
    plans = reasonOf(error);
  }
  if (typeof plans === 'string') throw new FuzzError(`${file}: ${plans}`, 'correct this file or delete it');
  return plans;
}

/** The name depends on the faulted calls but not on a delay's length, so a finding that recurs replaces its file. */
export async function saveFinding(io: Io, out: string, finding: FaultFinding): Promise<string> {
  const faults = finding.plans.flatMap((plan) => plan.faults.map(({ kind, call }) => [plan.request.entry, kind, call]));
  const name = createHash('sha256').update(JSON.stringify(faults)).digest('hex').slice(0, 12);
  const file = join(folderOf(out), `${name}.json`);
  const content = formatJson(savedFormOf({ ...finding, message: maskData(finding.message) }));
  await writeOrThrow(io, file, { kind: 'data', content });
  return file;
}
