/** The findings that earlier searches saved. Errors are thrown as `FuzzError`. */
import { join } from 'node:path';
import { readSavedPlans, savedFormOf, type FaultFinding } from '../../faults/index.ts';
import { FuzzError } from '../../../../core/base/diagnostics/index.ts';
import type { RequestPlan } from '../../inject/index.ts';
import { maskData } from '../../../../core/base/secrets/index.ts';
import { readText, reasonOf } from '../../../../cli/files/files.ts';
import { FailureStore, type StoredFailure } from '../../../../cli/fuzz/failure-store.ts';
import { formatJson, toFuzzError } from '../../../../cli/fuzz/output-files.ts';
import type { Io } from '../../../../cli/io.ts';

/** Separate from `failures`, whose subfolders are named after the user's system modules. */
export const storeOf = (io: Io, out: string): FailureStore => new FailureStore(io, join(out, 'faults'));

/** The plans of every saved finding. */
export const readSavedFaults = async (store: FailureStore): Promise<readonly (readonly RequestPlan[])[]> =>
  Promise.all((await store.files()).map(readFaultFile));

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
export function storedFinding(finding: FaultFinding): StoredFailure {
  const faults = finding.plans.flatMap((plan) => plan.faults.map(({ kind, call }) => [plan.request.entry, kind, call]));
  const content = formatJson(savedFormOf({ ...finding, message: maskData(finding.message) }));
  return { key: JSON.stringify(faults), content };
}
