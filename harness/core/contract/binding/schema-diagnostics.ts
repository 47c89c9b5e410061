import type { DefinedError, ErrorObject } from 'ajv';
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { quoted, suggest } from '../patterns/names.ts';
import { pointerOf, type BindingContent } from './binding.ts';
import { bindingValidator } from './schema-validator.ts';
import type { YamlDocument } from './yaml-document.ts';

export const isBindingContent = (value: unknown): value is BindingContent => bindingValidator()(value);

/** Diagnostics for the value that `isBindingContent` has just rejected, each at the location of its mistake. */
export function schemaDiagnostics(document: YamlDocument, file: string): Diagnostic[] {
  const { errors } = bindingValidator();
  const seen = new Set<string>();
  return (errors ?? [])
    .filter(isWorthTelling)
    .map((error) => schemaDiagnostic(error, document, file))
    .filter(({ message, line, column }) => {
      const key = `${line}:${column}:${message}`;
      return !seen.has(key) && seen.add(key);
    });
}

/** Drops redundant errors: that of an `if`, the `pattern` error inside a `propertyNames` error, and those inside an `anyOf`. */
const isWorthTelling = (error: ErrorObject): error is DefinedError =>
  error.keyword !== 'if' &&
  !(error.keyword === 'pattern' && error.propertyName !== undefined) &&
  !error.schemaPath.includes('/anyOf/');

interface Told {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  /** Set if the error is about one key of the map at the error's path. */
  readonly key?: string;
}

function schemaDiagnostic(error: DefinedError, document: YamlDocument, file: string): Diagnostic {
  const { key, ...told } = schemaMessage(error);
  const pointer = error.instancePath + (key === undefined ? '' : pointerOf([key]));
  const spot = document.spots.get(pointer);
  const place = (key === undefined ? spot?.value : (spot?.key ?? spot?.value)) ?? document.at;
  return { severity: 'error', file, ...told, ...place };
}

function schemaMessage(error: DefinedError): Told {
  const where = nameOf(error.instancePath);
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the rest of the keywords the schema does not use
  switch (error.keyword) {
    case 'additionalProperties':
      return unknownKey(error.params.additionalProperty, error);
    case 'type':
      return form(
        `${where} is ${kindOf(error.data)}, not ${wantedKinds(error.params.type)}`,
        stepHint(error.instancePath) ?? typeHint(error.data),
      );
    case 'enum':
      return form(`${where} is ${shown(error.data)}`, `use one of ${error.params.allowedValues.join(', ')}`);
    case 'pattern':
      return form(`${where} is ${shown(error.data)}`, patternHint(error.instancePath));
    case 'propertyNames':
      return wrongName(error.params.propertyName, error.instancePath);
    case 'required':
      return error.params.missingProperty === 'show'
        ? form('the step needs "show"', 'add show, with a list of From -> To: pattern entries')
        : form(
            `${where} has no ${quoted(error.params.missingProperty)}`,
            'give both `is` (the traced name) and `when` (the condition that selects this participant)',
          );
    case 'anyOf':
      return form(
        '"show" needs "drawn", "while" or "standing"',
        'otherwise, write the list of messages directly under the step number',
      );
    case 'not':
      return conflict(error);
    case 'minItems':
      return form(`${where} needs ${error.params.limit} or more entries`, 'see docs/reference/bindings.md');
    case 'minLength':
      return form(
        `${where} is ${error.params.limit > 1 ? 'too short' : 'empty'}`,
        'write a value; a reason needs at least three characters',
      );
    case 'minProperties':
      return form(
        `${where} is an empty map`,
        stepHint(error.instancePath) ?? 'see docs/reference/bindings.md for its keys',
      );
    case 'maxItems':
    case 'maxProperties':
      return form(
        `${where} has more than ${error.params.limit} ${error.keyword === 'maxItems' ? 'entries' : 'keys'}`,
        'write one message per entry, and begin each line with "- "',
      );
    default:
      return form(`${where} ${error.message ?? 'has the wrong form'}`, 'see docs/reference/bindings.md');
  }
}

const form = (message: string, hint: string): Told => ({ code: 'BND105', message, hint });

/** Maps with user-chosen keys. A number under one of them is a key, not a list index. */
const OF_OWN_KEYS = new Set(['participants', 'parameters', 'messages', 'steps', 'loops', 'guards', 'within', 'forbid']);

/** Describes a JSON pointer for the user, such as `"ordered", entry 1`. */
function nameOf(pointer: string): string {
  if (pointer === '') return 'the binding';
  const parts = pointer.slice(1).split('/');
  const isEntry = (place: number): boolean =>
    /^\d+$/u.test(parts[place] ?? '') && place > 0 && !(place === 1 && OF_OWN_KEYS.has(parts[0] ?? ''));
  let last = parts.length - 1;
  while (isEntry(last)) last -= 1;
  const entries = parts.slice(last + 1).map((index) => `, entry ${Number(index) + 1}`);
  return `${quoted((parts[last] ?? '').replaceAll('~1', '/').replaceAll('~0', '~'))}${entries.join('')}`;
}

function unknownKey(key: string, error: ErrorObject): Told {
  const hint =
    key === 'hidden'
      ? 'remove it: participants that are not in the diagram are always ignored'
      : valuesOf(error.data).get(key) === null
        ? typeHint({})
        : suggest(key, keysOf(error.parentSchema), 'valid keys');
  return { code: 'BND103', message: `unknown key ${quoted(key)}`, hint, key };
}

const valuesOf = (data: unknown): ReadonlyMap<string, unknown> =>
  new Map<string, unknown>(typeof data === 'object' && data !== null ? Object.entries(data) : []);

const keysOf = (schema: unknown): string[] => [...valuesOf(valuesOf(schema).get('properties')).keys()];

const KINDS: ReadonlyMap<string, string> = new Map([
  ['string', 'a string'],
  ['object', 'a map'],
  ['array', 'a list'],
  ['integer', 'an integer'],
  ['boolean', 'true or false'],
]);

const wantedKinds = (types: string | readonly string[]): string =>
  [types]
    .flat()
    .map((type) => KINDS.get(type) ?? type)
    .join(' or ');

function kindOf(value: unknown): string {
  if (value === null || value === undefined) return 'empty';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'a map' : typeof value === 'string' ? quoted(value) : JSON.stringify(value);
}

/** Formats a value for a message. Maps in a binding have no prototype, so `String` would throw on them. */
const shown = (value: unknown): string =>
  typeof value === 'object' && value !== null ? kindOf(value) : quoted(String(value));

/** The hint for a message in a step that has `From -> To` but no pattern. */
const stepHint = (pointer: string): string | undefined =>
  /^\/steps\/[^/]+\/\d+/u.test(pointer)
    ? 'add a colon and a pattern, for replies too: a quoted label, a request, or a condition such as kind == "reply"'
    : undefined;

function typeHint(value: unknown): string {
  if (value === null || value === undefined) return 'write a value, or remove the key';
  if (typeof value === 'object') return 'quote a string that begins with { or [';
  if (typeof value !== 'string') return 'quote the value if it is a string';
  return /^(?:true|false)$/.test(value)
    ? 'remove the quotes'
    : 'see docs/reference/bindings.md for the form of this value';
}

const patternHint = (pointer: string): string =>
  /^\/(?:within\/|skew$)/u.test(pointer) ? 'write a number and a unit: 500ms, 30s, 5min or 1h' : 'write 3, 1..5 or 1+';

function wrongName(name: string, pointer: string): Told {
  const told = (message: string, hint: string): Told => ({ code: 'BND105', message, hint, key: name });
  if (pointer === '/parameters')
    return told(
      `${quoted(name)} is not a valid parameter name`,
      'start with a letter, and use only letters, digits and _ . -',
    );
  if (pointer === '/within')
    return told(`${quoted(name)} does not name two messages`, 'write "a .. b", with spaces around the two dots');
  if (pointer === '/steps')
    return told(`${quoted(name)} is not a step number`, 'the keys of steps are numbers: 1, 2, 3');
  return told(
    `${quoted(name)} is not an arrow`,
    'write From -> To, From --> To or From -x To, with spaces around the arrow',
  );
}

/**
 * Reports two keys that exclude each other. Ajv's error names only the first, in its schema path, so the second is
 * looked up in the data.
 */
function conflict(error: DefinedError): Told {
  const one = /dependencies\/([^/]+)\/not$/u.exec(error.schemaPath)?.[1] ?? '';
  const forbidden = JSON.stringify(error.schema);
  const other =
    [...valuesOf(error.data).keys()].find((key) => key !== one && forbidden.includes(JSON.stringify(key))) ?? '';
  return {
    code: 'BND106',
    message: `${quoted(one)} and ${quoted(other)} cannot be used together`,
    hint: 'remove one of them',
    key: other,
  };
}
