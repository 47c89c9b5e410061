import { createHash } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { FuzzError, isCustomSystem, type FuzzOptions } from '../../scenario-search/index.ts';
import { asError, readScenario } from '../../scenario-runner/index.ts';
import { exists, readText, reasonOf } from '../../../cli/files.ts';
import { warnOfIgnoredKeys } from '../ignored-keys.ts';
import type { Io } from '../../../cli/io.ts';
import { formatJson, toFuzzError, writeOrThrow } from '../../../cli/fuzz/output-files.ts';

type System = FuzzOptions['system'];

/** Each system has its own folder, because its scenarios may mean nothing to another. */
const folderOf = (out: string, { name }: System): string =>
  join(
    out,
    'failures',
    name
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .slice(0, 60),
  );

/** The scenarios that failed in earlier searches, by file, in the order of the file names. */
export async function readSavedFailures(io: Io, out: string, system: System): Promise<ReadonlyMap<string, unknown>> {
  const folder = folderOf(out, system);
  if (!(await exists(folder))) return new Map();
  const names = await readdir(folder).catch((error: unknown) => {
    throw new FuzzError(`cannot read ${folder}: ${reasonOf(error)}`, 'choose another --out folder');
  });
  const scenarios = new Map<string, unknown>();
  for (const name of names.filter((one) => one.endsWith('.json')).sort())
    scenarios.set(join(folder, name), await readScenarioFile(io, join(folder, name), system));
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

/** Saves a scenario under the hash of its content, so that no earlier failure is overwritten. Returns the file. */
export async function saveFailure(io: Io, out: string, system: System, scenario: unknown): Promise<string> {
  const text = formatJson(scenario);
  const file = join(folderOf(out, system), `${createHash('sha256').update(text).digest('hex').slice(0, 12)}.json`);
  await writeOrThrow(io, file, { kind: 'data', content: text });
  return file;
}
