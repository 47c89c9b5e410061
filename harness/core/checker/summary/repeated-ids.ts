/** An ID names one thing, so a second run with it may be a double charge. */
import { isId } from '../../base/words/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Note } from '../../verdict/index.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import { withJoiningValue } from './joined-runs.ts';

/** The word before each value of a phrase, and the name of that value, as in `volumeID="{key}"`. */
const NAMED_VALUE = /([\w.]+)\W{1,4}\{([\w.-]+)\}/g;

/** A parameter's own name, that of the field which it reads, and those that stand before it in phrases. */
function namesOf(name: string, { parameters, messages }: Contract): readonly string[] {
  const inPhrases = messages.flatMap(({ phrases = [] }) => [...phrases.join('\n').matchAll(NAMED_VALUE)]);
  const field = parameters.find((one) => one.name === name)?.from ?? name;
  return [name, field, ...inPhrases.filter((match) => match[2] === field).map((match) => String(match[1]))];
}

/** The innermost part of a run's key. A trace ID may have several runs. */
const innermostOf = (run: InstanceVerdict): readonly [name: string, value: string] | undefined =>
  Object.entries(withJoiningValue(run).key)
    .slice(-1)
    .find(([name]) => name !== TRACE_KEY);

/** That part, if it is an ID under one of its names. */
function idOf(run: InstanceVerdict, contract: Contract): string | undefined {
  const [name, value] = innermostOf(run) ?? [];
  if (name === undefined) return undefined;
  const names = namesOf(name, contract);
  const isOfTrace = names.some((one) => /^trace[_.]?id$/iu.test(one));
  return !isOfTrace && names.some((one) => isId(one, value)) ? `${name}=${value}` : undefined;
}

/** Whether a run is not the first with its key, which may be an ID. A result lists one such run, however many others it has. */
export const repeatsKey = (run: InstanceVerdict): boolean => run.run > 1 && innermostOf(run) !== undefined;

/** Whether a run is not the first with its ID. */
export const repeatsId = (run: InstanceVerdict, contract: Contract): boolean =>
  run.run > 1 && idOf(run, contract) !== undefined;

/** `runs` in the binding decides. The runs of merged results may both be the first. */
export function repeatedIdNotes(contract: Contract, runs: readonly InstanceVerdict[]): Note[] {
  if (contract.flow !== undefined || contract.written?.settings['runs'] !== undefined) return [];
  const seen = new Set<string>();
  const isRepeated = ({ run, key }: InstanceVerdict): boolean =>
    seen.size === seen.add(JSON.stringify(key)).size || run > 1;
  const id = runs
    .values()
    .filter(isRepeated)
    .map((run) => idOf(run, contract))
    .find(Boolean);
  return id === undefined ? [] : [{ kind: 'repeated-id', text: `${id} goes through the diagram more than once` }];
}
