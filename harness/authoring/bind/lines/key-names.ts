/** Gives the ID of a log's runs its name in the binding. */
import { isId } from '../../../core/base/words/index.ts';
import { drawnValuesOf, foldValueName } from '../../../core/contract/index.ts';
import { compilePhrase, FIELD_KEYS, hasField } from '../../../core/trace/index.ts';
import { idOf, idRangeIn, isUsedOnce, type RunKey } from './keys.ts';
import type { Study } from './study.ts';
import type { Line } from './templates.ts';
import type { Content, Setting } from './trials.ts';

/** The names of a value that the log does not name. With the first, a second run with one value blocks, as for any ID. */
export const UNNAMED = ['runId', 'run'] as const;
/** An expression reads these names from the event itself. */
const RESERVED = [...FIELD_KEYS.filter((name) => name !== 'id'), 'from', 'to', 'label', 'in', 'true', 'false', 'null'];
const isUsable = (name: string): boolean => /^[A-Za-z_]\w*$/.test(name) && !RESERVED.includes(name);

/** A label's placeholder, a drawn value, or the name of a field. The drawn `orderId` is that of `order_id=7` and of `for order 7`. */
export function nameOfKey(key: RunKey, { contract, steps }: Study): string {
  const columns = [...key.columns.values()];
  const examples = columns.map(({ template }) => template.example);
  const placeholders = examples.flatMap((line) =>
    steps.flatMap(({ find }) => [...(find(line.record.text)?.values ?? [])].filter(([, id]) => id === idOf(line, key))),
  );
  const before = (pattern: RegExp): readonly string[] =>
    examples.flatMap((line) => pattern.exec(textBefore(line, key))?.[1] ?? []);
  const said = before(/(\w+)\W{1,4}$/).flatMap((word) => [word, `${word}id`].map(foldValueName));
  const drawn = [...drawnValuesOf(contract).fields, ...contract.parameters.map(({ name }) => name)];
  const fields = before(/(\w+)(?:=|":) ?["']?$/);
  const names = [...placeholders.map(([name]) => name), ...drawn.filter((name) => said.includes(foldValueName(name)))];
  // The field `order=A7` is not the value of `A{order}`.
  const isFree = (name: string): boolean =>
    columns.every(({ prefix, template }) => prefix === '' || !hasField(template.example.record, name));
  return (
    [...names, ...fields.filter((name) => isId(name)), ...fields].filter(isUsable).find(isFree) ??
    UNNAMED[isUsedOnce(key) ? 0 : 1]
  );
}

function textBefore(line: Line, key: RunKey): string {
  const start = idRangeIn(line, key)?.start ?? 0;
  return line.record.text.slice(Math.max(0, start - 40), start);
}

/** The field that a binding's `instance` reads. */
export function instanceFieldIn({ instance, parameters }: Content): string | undefined {
  const name: unknown = [instance].flat().at(-1);
  if (typeof name !== 'string') return undefined;
  const field: unknown = Reflect.get({ ...Object(parameters) }, name);
  return typeof field === 'string' ? field : name;
}

/** The same, unless it is `traceId`, which says that no value of the phrases is an ID. */
export const chosenFieldIn = (content: Content): string | undefined =>
  [instanceFieldIn(content)].find((field) => field !== 'traceId');

/** The values that these phrases capture under a name. */
export const capturedBy = (phrases: readonly string[], name: string, study: Study): ReadonlySet<string> =>
  new Set(
    phrases.flatMap((phrase) => {
      const find = compilePhrase(phrase);
      return study.phrases.linesWith([phrase]).flatMap(({ record }) => find(record.text)?.values.get(name) ?? []);
    }),
  );

/** The lines that make a name the key of a binding. */
export const keySettings = (name: string): readonly Setting[] => [
  [['parameters', name], name],
  [['instance'], name],
];
