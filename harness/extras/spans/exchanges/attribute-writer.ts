/** Turns URLs, headers, cookies and bodies into attributes, with their credentials replaced. */
import { isCustomSecretName, looksGenerated } from '../../../core/base/secrets/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import { isFields, textOf, type Content } from './bodies.ts';
import { Credentials } from './credentials.ts';
import type { Headers } from './exchange.ts';
import { markOmitted, type Operation, type Side } from './operation.ts';

type Attributes = Record<string, Attribute>;

/**
 * The limits on fields follow from the limit on a body's size: 1 MiB allows 512 fields, each with up to 8,192
 * characters.
 */
const BYTES_PER_FIELD = 2048;
const BYTES_PER_CHARACTER = 128;
const FIELDS_MIN = 64;
const CHARACTERS_MIN = 1024;
const PATH_CHARS_MAX = 512;
const HEADERS_CACHED_MAX = 10_000;
const CAPTURED_HEADER = /\.(?:request|response)\.(?:headers?|metadata)\.(.+)$/u;

/** A value that still has to be written, and the name that decides whether it is a credential. */
interface Field {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
  /** An enclosing object has the name of a credential, as in `auth: { value }`. */
  readonly secretParent: string | undefined;
}

/** A header name's attribute, and its latest value before and after replacement. Most headers repeat. */
interface KnownHeader {
  readonly name: string;
  readonly attribute: string;
  raw: string;
  safe: string;
}

/** Writes the attributes of one recording. */
export class AttributeWriter {
  readonly credentials = new Credentials();
  readonly #fieldsMax: number;
  readonly #charactersMax: number;
  readonly #headers = { request: new Map<string, KnownHeader>(), response: new Map<string, KnownHeader>() };
  #isAfterSecretOption = false;

  constructor(bodyBytesMax: number) {
    this.#fieldsMax = Math.max(FIELDS_MIN, bodyBytesMax / BYTES_PER_FIELD);
    this.#charactersMax = Math.max(CHARACTERS_MIN, bodyBytesMax / BYTES_PER_CHARACTER);
  }

  /** Writes the path, the query and the full URL, which never has a user name or a fragment. */
  url(attributes: Attributes, url: URL): void {
    const { credentials } = this;
    if (url.password !== '') credentials.table.drop(url.password);
    const path = credentials.inUrl(url.pathname);
    const query = url.search === '' ? '' : credentials.inText(url.search);
    attributes['url.full'] = `${url.protocol}//${url.host}${path}${query}`;
    attributes['url.scheme'] = url.protocol.slice(0, -1);
    attributes['url.path'] = path;
    if (query !== '') attributes['url.query'] = query.slice(1);
  }

  /**
   * Replaces the credentials in a string from a span that an SDK recorded. Fewer names count as secret than in an
   * exchange: `key` and `code` are ordinary names for attributes, and a span name such as `auth: verify2fa` is kept,
   * because arrows must match it.
   */
  inSpan(text: string, attribute: string | undefined): string {
    const { credentials } = this;
    if (attribute === undefined) return text.includes('=') || text.includes('eyJ') ? credentials.inUrl(text) : text;
    // In `process.command_args`, an option and its value are separate texts.
    const isOptionValue = attribute === 'process.command_args' && this.#isAfterSecretOption && !text.startsWith('-');
    this.#isAfterSecretOption = /^--[\w-]+$/u.test(text) && credentials.isSecret(text);
    if (isOptionValue || isCustomSecretName(attribute)) return credentials.table.hash(text);
    const header = CAPTURED_HEADER.exec(attribute)?.[1]?.replaceAll('_', '-').toLowerCase();
    if (header === 'cookie' || header === 'set-cookie') return this.#cookies({}, 'request', header, text);
    if (header !== undefined) return credentials.inHeader(header, text);
    if (attribute === 'url.query' || attribute === 'url.fragment') return credentials.inQuery(text);
    return credentials.isSecret(attribute) ? credentials.inField(attribute, text) : credentials.inUrl(text);
  }

  /** Writes headers and cookies. The values of a repeated header are joined with commas. */
  headers(attributes: Attributes, side: Side, headers: Headers): void {
    for (const [recorded, value] of headers) {
      if (recorded.startsWith(':')) continue;
      const header = this.#headerNamed(side, recorded);
      const { name, attribute } = header;
      if (name === 'cookie' || name === 'set-cookie') header.safe = this.#cookies(attributes, side, name, value);
      else if (value !== header.raw)
        header.safe = isCustomSecretName(attribute)
          ? this.credentials.table.hash(value)
          : this.credentials.inHeader(name, value);
      header.raw = value;
      const earlier = attributes[attribute];
      attributes[attribute] =
        earlier === undefined ? header.safe : `${String(earlier)}${name === 'cookie' ? '; ' : ', '}${header.safe}`;
    }
  }

  /** Writes the fields of a body, the outer ones first, and marks it as cut if some do not fit. */
  body(operation: Operation, side: Side, { value, isForm = false, loss }: Content): void {
    markOmitted(operation, `${side}-body`, loss);
    if (value === undefined) return;
    const fields: Field[] = [{ path: `http.${side}.body`, name: '', value, secretParent: undefined }];
    let isCut = false;
    for (const field of fields) {
      const attribute = this.#attributeOf(field, isForm);
      if (attribute === undefined) isCut = true;
      else operation.attributes[field.path] = attribute;
      if (typeof field.value === 'object' && !this.#addChildren(fields, field)) isCut = true;
    }
    if (isCut) markOmitted(operation, `${side}-body`, 'cut');
  }

  /** Returns false if a limit was reached. A null counts as absent, except in a list. */
  #addChildren(fields: Field[], { path, name, value, secretParent: outer }: Field): boolean {
    const isList = Array.isArray(value);
    const secretParent = this.credentials.isSecret(name) ? name : outer;
    // In `{ name: "password", value: "…" }`, the sibling names the value.
    const pairName = isFields(value) ? textOf(value['name'] ?? value['key'] ?? value['type']) : undefined;
    for (const [key, child] of isList ? value.entries() : Object.entries(isFields(value) ? value : {})) {
      if (child === null && !isList) continue;
      if (fields.length > this.#fieldsMax || path.length + String(key).length > PATH_CHARS_MAX) return false;
      const own = typeof key === 'number' ? name : key === 'value' ? (secretParent ?? pairName ?? key) : key;
      fields.push({ path: `${path}.${key}`, name: own, value: child ?? 'null', secretParent });
    }
    return true;
  }

  /**
   * The attribute value of a field. An object or a list becomes the marker `{…}` or `[…]`, so that expressions can
   * rebuild it from the attributes of its children. Undefined for a string that is too long.
   */
  #attributeOf({ path, name, value, secretParent }: Field, isForm: boolean): Attribute | undefined {
    const { credentials } = this;
    if (typeof value === 'boolean') return value;
    if (typeof value === 'number')
      return credentials.isSecret(name)
        ? credentials.inField(name, String(value))
        : Number.isFinite(value)
          ? value
          : String(value);
    if (typeof value !== 'string') return Array.isArray(value) ? '[…]' : '{…}';
    if (value.length > this.#charactersMax && !credentials.isSecret(name)) return undefined;
    if (isCustomSecretName(path)) return credentials.table.hash(value);
    const safe = isForm ? credentials.inParameter(name, value) : credentials.inField(name, value);
    const isInherited = secretParent !== undefined && safe === value && isGeneratedValue(name, value);
    return isInherited ? credentials.table.hash(value) : safe;
  }

  /** Writes each cookie, and returns the header with the same replacements. HAR files may join `Set-Cookie` lines. */
  #cookies(attributes: Attributes, side: Side, header: string, text: string): string {
    const pairs = header === 'cookie' ? /(?<=^|;)( *)(?:([^=;]*)=)?([^;]+)/gu : /^( *)(?:([^=;\n]*)=)?([^;\n]*)/gmu;
    return text.replace(pairs, (_, space: string, name: string | undefined, quoted: string) => {
      const value = quoted.trim().replace(/^"(.*)"$/u, '$1');
      if (name === undefined) return space + (value.endsWith('=') ? value : this.credentials.table.hash(value));
      const safe = this.credentials.inCookie(name, value);
      attributes[`http.${side}.cookie.${name.trim()}`] = safe;
      return `${space}${name}=${safe}`;
    });
  }

  #headerNamed(side: Side, recorded: string): KnownHeader {
    const known = this.#headers[side];
    let header = known.get(recorded);
    if (header !== undefined) return header;
    const name = recorded.toLowerCase();
    header = { name, attribute: `http.${side}.header.${name}`, raw: '', safe: '' };
    if (known.size < HEADERS_CACHED_MAX) known.set(recorded, header);
    return header;
  }
}

const isGeneratedValue = (name: string, value: string): boolean =>
  looksGenerated(value) && !/ |:\/\//u.test(value) && !/(?:type|name|email|id|scope|at)$/iu.test(name);
