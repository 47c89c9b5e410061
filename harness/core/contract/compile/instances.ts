/** Compiles the binding keys that define an instance: `instance`, `join` and `entryStatus`. */
import type { Diagram } from '../../diagram/index.ts';
import type { Binding, BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { Parameters } from '../patterns/placeholders.ts';
import type { Contract, Parameter } from '../types.ts';
import { boundStatuses } from './bound-statuses.ts';

/**
 * Chooses the instance key. A guessed parameter is the key only if there is no binding. `instance: traceId` means a
 * parameter of that name if there is one, and otherwise the trace ID.
 */
export function instanceKey(
  binding: Binding | null,
  parameters: Parameters,
  findings: Findings,
): Pick<Contract, 'key' | 'instance' | 'join'> {
  const { instance, join } = binding?.content ?? {};
  if (join !== undefined && instance === undefined) return { key: [], join: [join].flat() };
  if (join !== undefined)
    findings.atKey(['join'], {
      code: 'BND240',
      message: '`join` and `instance` both say what an instance is',
      hint: 'remove one of them',
    });
  if (instance === undefined) {
    // A parameter with `same: true` cannot be the key, because a different value would just be another instance.
    // `{ same: false }` alone only turns a comparison off.
    const mayBeKey = ({ name, guessed }: Parameter): boolean => {
      const entry = binding?.content.parameters?.[name];
      return !guessed && (typeof entry !== 'object' || (entry.same !== true && Object.keys(entry).join() !== 'same'));
    };
    const last = binding === null ? parameters.guessedKey : parameters.list.findLast(mayBeKey);
    return { key: last === undefined ? [] : [last.name] };
  }
  const names = [instance].flat();
  if (names.join() === 'traceId' && parameters.get('traceId') === undefined) return { key: [], instance: 'traceId' };
  for (const [position, name] of names.entries())
    if (parameters.get(name) === undefined)
      findings.atValue(typeof instance === 'string' ? ['instance'] : ['instance', position], {
        code: 'BND124',
        message: `${quoted(name)} is not a declared parameter`,
        hint: /^trace[_.-]?id$/iu.test(name)
          ? 'to check each trace separately, write instance: traceId'
          : suggest(name, parameters.names, 'parameters'),
      });
  return { key: names.filter((name) => parameters.get(name) !== undefined), instance: 'key' };
}

/** Declares each name of `instance` that an arrow draws as a field, as in `charge(order)`, or that a phrase captures. */
export function withKeyDeclared(content: BindingContent, { messages }: Diagram): BindingContent {
  const labels = messages.map(({ text }) => text).join('\n');
  const fields: readonly string[] = labels.match(/(?<=\((?:[^()]*,)? ?)\w+(?= ?[,)])/g) ?? [];
  const phrases = Object.values(content.messages ?? {}).map((entry) =>
    JSON.stringify(Reflect.get(Object(entry), 'line')),
  );
  const isField = (name: string): boolean => fields.includes(name) || phrases.join().includes(`{${name}}`);
  const names = [content.instance ?? []].flat().filter((name) => name !== 'traceId' && !labels.includes(`{${name}}`));
  const declared = Object.fromEntries(names.filter(isField).map((name) => [name, name]));
  return Object.keys(declared).length === 0
    ? content
    : { ...content, parameters: { ...declared, ...content.parameters } };
}

/** Reads `entryStatus` like the label of a reply. */
export function entryStatusOf({ entryStatus }: BindingContent, findings: Findings): Pick<Contract, 'entryStatus'> {
  if (entryStatus === undefined) return {};
  return { entryStatus: { kind: 'anyOf', rules: boundStatuses(entryStatus, ['entryStatus'], findings) } };
}
