/** An ID names one thing, so a second run with it may be a double charge. */
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Note } from '../../verdict/index.ts';
import { TRACE_KEY } from '../slicing/slices.ts';

const ID_NAME = /(?:Id|ID|_id|^id|\.id)$/u;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/iu;

/** Whether a field names one thing, by its name or its value. */
export const isId = (name: string, value: unknown): boolean => ID_NAME.test(name) || UUID.test(String(value));

/** The innermost part of a run's key, if that is an ID. A trace ID may have several runs. */
function idOf({ key }: InstanceVerdict): string | undefined {
  const [name, value] = Object.entries(key).at(-1) ?? [];
  if (name === undefined || name === TRACE_KEY || /^trace_?id$/iu.test(name)) return undefined;
  return isId(name, value) ? `${name}=${value}` : undefined;
}

/** Whether a run is not the first with its ID. A result lists one such run, however many others it has. */
export const repeatsId = (run: InstanceVerdict): boolean => run.run > 1 && idOf(run) !== undefined;

/** `runs` in the binding decides. The runs of merged results may both be the first. */
export function repeatedIdNotes({ flow, written }: Contract, runs: readonly InstanceVerdict[]): Note[] {
  if (flow !== undefined || written?.settings['runs'] !== undefined) return [];
  const seen = new Set<string>();
  for (const run of runs.filter((one) => idOf(one) !== undefined)) {
    const key = JSON.stringify(run.key);
    if (run.run > 1 || seen.has(key))
      return [{ kind: 'repeated-id', text: `${idOf(run)} goes through the diagram more than once` }];
    seen.add(key);
  }
  return [];
}
