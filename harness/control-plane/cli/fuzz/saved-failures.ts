import { join } from 'node:path';
import { FuzzError, isCustomSystem, type FuzzOptions } from '../../scenario-search/index.ts';
import { asError, readScenario } from '../../scenario-runner/index.ts';
import { readText } from '../../../cli/files/files.ts';
import { warnOfIgnoredKeys } from '../ignored-keys.ts';
import type { Io } from '../../../cli/io.ts';
import { FailureStore, type StoredFailure } from '../../../cli/fuzz/failure-store.ts';
import { formatJson, toFuzzError } from '../../../cli/fuzz/output-files.ts';

type System = FuzzOptions['system'];

/** Each system has its own folder, because its scenarios may mean nothing to another. */
export const storeOf = (io: Io, out: string, { name }: System): FailureStore =>
  new FailureStore(
    io,
    join(
      out,
      'failures',
      name
        .toLowerCase()
        .replace(/[^\p{L}\p{N}]+/gu, '-')
        .slice(0, 60),
    ),
  );

/** The scenarios that failed in earlier searches, by file. */
export async function readSavedFailures(
  io: Io,
  store: FailureStore,
  system: System,
): Promise<ReadonlyMap<string, unknown>> {
  const scenarios = new Map<string, unknown>();
  for (const file of await store.files()) scenarios.set(file, await readScenarioFile(io, file, system));
  return scenarios;
}

/** Reads one saved scenario. Throws `FuzzError`. */
export async function readScenarioFile(io: Io, file: string, system: System): Promise<unknown> {
  const text = await readText(file);
  if (typeof text !== 'string') throw toFuzzError(text);
  try {
    if (isCustomSystem(system)) return JSON.parse(text);
    const scenario = readScenario(text);
    if (typeof scenario === 'string') throw new Error(scenario);
    warnOfIgnoredKeys(io, file, text);
    return scenario;
  } catch (error) {
    throw new FuzzError(`${file}: ${asError(error).message}`, 'correct this scenario file or delete it');
  }
}

/** A scenario is saved under its content, so that no earlier failure is overwritten. */
export function storedScenario(scenario: unknown): StoredFailure {
  const content = formatJson(scenario);
  return { key: content, content };
}
