/** Finds values among the fields of an event, whatever their spelling and depth. */
import { withSpacedWords } from '../../../core/base/words/index.ts';
import { flatEntries, isTooDeep } from '../../../core/trace/normalize-record.ts';
import { inferredId } from '../../../core/trace/plain/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { LABEL_LENGTH_MAX } from '../vocabulary/index.ts';

/** `path` has lower-case words with spaces, and a dot before each level: `data.podName` is `.data.pod name`. */
export interface Field {
  readonly path: string;
  readonly value: string;
}

const NATIVE =
  /^(?:seq|from|to|kind|label|attributes|time|received\w+|point|domain|isKindInferred|replyTo|likelyReplyTo|parent)$/;
const ASSIGNMENT = /(?<![^\s,([{])(\w+)=["']?([\w./-]+)/g;
const PAIR = /"(\w+)":\s*"?([\w./-]+)/g;
/** Labels and templates describe other objects, and the fields of a participant none. */
const IGNORED = /\.(?:labels|annotations|selector|template)\.|^\.(?:from|to|source|src|dst|dest|sender|receiver)\./;

const pathOf = (name: string): string =>
  withSpacedWords(`.${name}`).toLowerCase().replace(/[-_]/g, ' ').replace('replica set', 'replicaset');

/** The fields that have a value, followed by those that the text has as `pod=web`. */
export function fieldsOf(event: TraceEvent): readonly Field[] {
  const others = Object.entries(event).filter(
    ([name, value]) => !NATIVE.test(name) && !isTooDeep(value) && value !== inferredId(event.seq),
  );
  const recorded = flatEntries({ ...event.attributes, ...Object.fromEntries(others) }, '');
  const fields = [...recorded, ['label', event.label] as const].map(([name, value]) => ({
    path: pathOf(name),
    value: String(value).slice(0, LABEL_LENGTH_MAX).trim(),
  }));
  const isUsed = ({ path, value }: Field): boolean => value !== '' && path !== '.label' && !IGNORED.test(path);
  return [...fields, ...fields.flatMap(innerFields)].filter(isUsed);
}

/** A list such as `ownerReferences` has become JSON text. */
function innerFields({ path, value }: Field): readonly Field[] {
  if (/selector/.test(path)) return [];
  const matches = value.matchAll(path.includes('owner') || value.startsWith('{') ? PAIR : ASSIGNMENT);
  return [...matches].map(([, name, inner]) => ({ path: path + pathOf(String(name)), value: String(inner) }));
}

/** The values of the fields with such a path, the outermost first. */
export const valuesAt = (fields: readonly Field[], pattern: RegExp): string[] =>
  fields
    .filter(({ path }) => pattern.test(path))
    .sort((one, other) => one.path.split('.').length - other.path.split('.').length)
    .map(({ value }) => value);

const OPERATION = /\.(?:action|op|operation|verb|cmd|command|rpc|call)(?:[. ](?:name|type))?$/;
const DESCRIPTION =
  /^(?!.*\.(?:spec|status|owner))(?:.*\.(?:(?:event|msg|message|watch)(?:[. ](?:name|type|kind))?|type|kind|text|label|method|what|step|arrow|desc|description|summary|reason))$/;

/** The values that may say what happens. A name or a kind says nothing, so the reader of verbs skips it. */
export function textsOf(label: string, fields: readonly Field[]): readonly string[] {
  const [method] = valuesAt(fields, /[. ](?:method|verb)$/);
  const [path] = valuesAt(fields, /[. ](?:path|url|uri|key)$/);
  const request = method === undefined || path === undefined ? '' : `${method.toUpperCase()} ${path}`;
  const all = [
    ...valuesAt(fields, OPERATION),
    label.slice(0, LABEL_LENGTH_MAX),
    request,
    ...valuesAt(fields, DESCRIPTION),
  ];
  return [...new Set(all)].filter((text) => text !== '');
}

const NAMED_ID = /(?<=\b(?:id|rev|revision|rv|version|index))[ :=]+\w*[\d-][\w-]*/gi;
const RANDOM_ID = /(?<![a-z\d])(?:[\da-f]{6,}|(?=[a-z]*\d)[a-z\d]{4,})(?![a-z\d])/gi;

/** A text with `0` for each ID, because `bad0ba4f` says nothing bad, and `revision: 404` is no status. */
export const withoutIds = (text: string): string => text.replace(NAMED_ID, ' 0').replace(RANDOM_ID, '0');
