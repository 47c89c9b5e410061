/** What a message says, without a decoder for its protocol. */
import { stemmer } from 'stemmer';
import { failureWordIn, partsOfName } from '../../core/base/words/index.ts';
import { fieldsOfText, jsonEntries, type Attribute, type WireMessage } from '../../core/trace/index.ts';

/** The fields of JSON that say what a message is, or how it went. */
const TELLING_FIELD =
  /^(?:type|kind|op|operation|cmd|command|method|action|event|msg|message|state|status|result|error)$/i;
const WORD = /(?<![\p{L}\p{N}_-])\p{L}[\p{L}_-]*(?![\p{L}\p{N}_-])/u;
/** As in `"error": ""`. */
const NO_VALUE = /^(?:|0|none|null|nil)$/i;
const FIRST_ERROR = 400;

/** The stems of the words in a text. A word with a digit is a value. */
export const stemsIn = (text: string): ReadonlySet<string> =>
  new Set(partsOfName(text).flatMap((word) => (/\d/.test(word) ? [] : stemmer(word))));

const stems = new WeakMap<WireMessage, ReadonlySet<string>>();

/** The `OK` of `200 OK` says no more than the status. */
export const stemsOf = (message: WireMessage): ReadonlySet<string> =>
  stems.getOrInsertComputed(message, () => stemsIn(message.text.replace(/^2\d\d .*/, '')));

/** The body of an HTTP message, or else all of its text. */
const bodyOf = ({ form, text }: WireMessage): string => (form === 'http' ? text.replace(/^.*\n?/, '') : text);

/** The method, path and query of an HTTP request. */
export function requestOf({ form, text, status }: WireMessage): readonly [string, string, string | null] | undefined {
  const [, method, path = '', query = null] = /^(\S+) ([^\s?]*)(?:\?(\S*))?/.exec(text) ?? [];
  return form === 'http' && status === undefined && method !== undefined ? [method, path, query] : undefined;
}

const kinds = new WeakMap<WireMessage, string>();

/** What stays the same from run to run, such as `POST /orders/*`, `STORE` or `2xx state=confirmed`. */
export const kindOf = (message: WireMessage): string =>
  kinds.getOrInsertComputed(message, () => [headOf(message), sayingOf(message)].filter(Boolean).join(' '));

function headOf(message: WireMessage): string {
  if (message.status !== undefined) return `${Math.floor(message.status / 100)}xx`;
  const [method, path] = requestOf(message) ?? [];
  return path === undefined ? '' : `${method} ${path.replace(/[^/]*\d[^/]*/g, '*')}`;
}

/** The body of a request is data, unless it is JSON. */
function sayingOf(message: WireMessage): string {
  if (message.form === 'binary') return '';
  const body = bodyOf(message).trim();
  if (body.startsWith('{')) return jsonEntries(body).flatMap(sayingOfField).sort().join(' ');
  return requestOf(message) === undefined ? (WORD.exec(body)?.[0] ?? signOf(body)) : '';
}

function sayingOfField([name, value]: readonly [string, Attribute]): readonly string[] {
  if (typeof value === 'boolean') return [`${name}=${value}`];
  return TELLING_FIELD.test(name) && !NO_VALUE.test(String(value))
    ? [`${name}=${WORD.exec(String(value))?.[0] ?? ''}`]
    : [];
}

/** Zero and negative numbers are no sign of success, as when Redis says that 0 replicas have a write. */
const signOf = (text: string): string => (/^\W?(?:0|-\d+)$/.test(text) ? '0' : '');

/** Whether a reply says that something failed. The words of a binary one may be any data. */
export function isFailure(message: WireMessage): boolean {
  if (message.form === 'text')
    return failureWordIn(message.text.startsWith('{') ? kindOf(message) : message.text) !== undefined;
  return Number(message.status) >= FIRST_ERROR || failureWordIn(kindOf(message)) !== undefined;
}

/** The fields of its JSON and its `key=value` pairs, as in a log line. A binary message has none. */
export const fieldsOf = (message: WireMessage): ReadonlyMap<string, Attribute> =>
  message.form === 'binary' ? new Map() : fieldsOfText(message.text, bodyOf(message));
