/** Says what a patch is for, if its path does not show that. */
import { valueAt } from './json.ts';

/** The effect of a write that changes only the record that a framework keeps of its own progress. */
export const BOOKKEEPING = 'bookkeeping';

/** kopf keeps that record in the status and in annotations. */
const OF_FRAMEWORK = /^(status\.kopf$|metadata\.annotations\.kopf\.zalando\.org\/)/;

/** The fields whose own fields are compared one by one. */
const PARENTS = ['status', 'metadata', 'metadata.annotations'];

/** An applied object often has an empty status beside its `spec`, and is then no write of the status. */
export function purposeOf(patch: unknown): 'status' | typeof BOOKKEEPING | undefined {
  const all = fieldsIn(patch, '');
  const own = all.filter((field) => !OF_FRAMEWORK.test(field));
  if (own.length === 0) return all.length === 0 ? undefined : BOOKKEEPING;
  return own.some((field) => field.startsWith('status.')) && !own.includes('spec') ? 'status' : undefined;
}

function fieldsIn(value: unknown, prefix: string): readonly string[] {
  return Object.keys(Object(value) as object).flatMap((name) =>
    PARENTS.includes(prefix + name) ? fieldsIn(valueAt(value, name), `${prefix}${name}.`) : prefix + name,
  );
}
