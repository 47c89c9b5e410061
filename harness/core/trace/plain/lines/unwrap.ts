/** Finds the record in a line of a log: behind a prefix, as `key=value` pairs, or inside a string of another record. */
import { quoteLargeIntegers } from '../../normalize-record.ts';
import type { Piece } from '../../records.ts';
import type { RecordOptions } from '../../record-options.ts';
import type { JsonObject } from '../../validate-record.ts';
import { eventTest, namesEventFields, objectOf } from '../event-signs.ts';
import { compileFields, readsField, type MappedField } from '../field-map.ts';
import { candidatesFor, fieldsOf } from '../fields.ts';
import { PREFIX_FIELDS } from '../log-lines.ts';
import { NumberSample } from '../text-values/number-spelling.ts';
import { SAMPLE_CHARS, TextValues } from '../text-values/text-values.ts';
import { jsonOfPairs, readPairs, type Pair } from './pairs.ts';
import { readPrefix } from './prefixes.ts';

/** A record as JSON, or else the text of the line, and what was around it. */
interface Line {
  readonly body: string;
  readonly around?: { readonly [Part in keyof typeof PREFIX_FIELDS]: unknown };
}

/** A record as JSON, and where it starts in its line. */
interface Found {
  readonly json: string;
  readonly start: number;
}

const PREFIX_CHARS_MAX = 1_000;
/** So much of a log decides whether its events are JSON. */
const FIRST_CHARS = 65_536;
const LAYERS_MAX = 3;
/** Most records have their ends at the top, and need not be parsed here. */
const HAS_ENDS = /"(?:to|dest|dst|receiver|peer|Destination)"\s*:/;
const ESCAPED_RPC = /(?<=":\s?)"\{[^"\\]*(?:\\.[^"\\]*)*"/g;
const OWN_TEXT = /"(?:msg|message)"\s*:/;

/** Rewrites the lines of one log as JSON objects, with their prefixes in `PREFIX_FIELDS`. */
export class Unwrapper {
  /** Reads the values of `key=value` pairs. */
  readonly values: TextValues;
  readonly #mapped: readonly MappedField[];
  readonly #isEventLike: (value: unknown) => boolean;
  /** Among JSON events, `migrating from=1 to=2` is start-up text, so pairs must name all parts of an event. */
  readonly #readsPairs: (pairs: readonly Pair[]) => boolean = () => false;

  /** `head` is the start of the log. */
  constructor(head: string, options: RecordOptions = {}) {
    const { fields = {} } = options;
    this.values = new TextValues(options, new NumberSample(() => new Unwrapper(head).#entriesIn(sampleOf(head))));
    this.#mapped = compileFields(fields);
    this.#isEventLike = eventTest(fields);
    const lines = head
      .slice(0, FIRST_CHARS)
      .split('\n')
      .filter((line) => line.includes('{'));
    const hasJsonEvents = lines.some((line) => this.#isEvent(objectOf(this.#read(line.trim(), LAYERS_MAX).body)));
    this.#readsPairs = hasJsonEvents ? nameEventFields : () => true;
  }

  /** A line without a record stays text. */
  unwrap(piece: Piece): Piece {
    if (piece.kind !== 'record') return piece;
    const { text, line, column } = piece.record;
    const found = this.#read(text, LAYERS_MAX);
    if (found.body === text) return piece;
    return { ...piece, record: { text: jsonOf(found), line, column: column + Math.max(0, text.indexOf(found.body)) } };
  }

  /** The fields of all lines. Without options, no value is respelled. */
  #entriesIn(text: string): readonly (readonly [string, string])[] {
    const records = text.split('\n').map((line) => objectOf(this.#read(line.trim(), LAYERS_MAX).body));
    return records.flatMap((record) =>
      Object.entries(record).map(([name, value]) => [name, typeof value === 'string' ? value : ''] as const),
    );
  }

  #read(text: string, layers: number): Line {
    const line = text.startsWith('{') ? { body: text } : this.#behindPrefix(text);
    const { body } = line;
    if (layers === 0 || !mayHoldLine(body)) return line;
    return (HAS_ENDS.test(body) ? undefined : this.#inside(line, layers)) ?? { ...line, body: this.#withRpc(body) };
  }

  #behindPrefix(text: string): Line {
    const { container, time, hasLevel, rest } = readPrefix(text);
    const found = this.#recordIn(rest);
    if (found === undefined) return { body: text };
    const before = rest.slice(0, found.start);
    // Go's loggers write their message before the pairs, and zap before a tab. Other text may say `dropped`.
    const isMessage = hasLevel && before !== '' && (before.endsWith('\t') || !rest.endsWith(found.json));
    if (!isMessage || OWN_TEXT.test(found.json))
      return { body: found.json, around: { container, time, text: before.trim() || undefined } };
    const message = JSON.stringify(before.trim().replace(/^"(.*)"$/, '$1'));
    return { body: `{"msg":${message},${found.json.slice(1)}`, around: { container, time, text: undefined } };
  }

  #recordIn(text: string): Found | undefined {
    const [object, found] = [objectAtEnd(text), readPairs(text)];
    if (found === undefined || !this.#readsPairs(found.pairs)) return object;
    const { pairs, start } = found;
    return object !== undefined && object.start < start ? object : { json: jsonOfPairs(pairs, this.values), start };
  }

  /** The line in a string of this record. */
  #inside({ body, around }: Line, layers: number): Line | undefined {
    const outer = objectOf(quoteLargeIntegers(body));
    const collected = collectedIn(outer);
    for (const [name, value] of Object.entries(outer)) {
      if (typeof value !== 'string' || this.#isMapped(name)) continue;
      const inner = this.#read(value.trim(), layers - 1);
      if (name === collected || this.#isWrapped(inner.body, outer))
        return { body: inner.body, around: joined(around, aroundIn(outer, name), inner.around) };
    }
    return undefined;
  }

  #isWrapped(inner: string, outer: JsonObject): boolean {
    return inner.startsWith('{') && this.#isEvent(objectOf(inner)) && !this.#isEvent(outer);
  }

  /** A logger's `caller` and `msg` alone are no event. */
  #isEvent(record: JsonObject): boolean {
    const texts = candidatesFor('text', fieldsOf(record)).map(({ name }) => name);
    return this.#isEventLike(Object.fromEntries(Object.entries(record).filter(([name]) => !texts.includes(name))));
  }

  /** The user's expression takes this string apart itself. */
  #isMapped(name: string): boolean {
    return this.#mapped.some((field) => field.expression !== undefined && readsField(field, name));
  }

  /** A JSON-RPC message that is logged as a string becomes a nested object. */
  #withRpc(json: string): string {
    if (!json.includes('\\"jsonrpc\\"') || this.#mapped.some(({ role }) => role === 'text')) return json;
    return json.replace(ESCAPED_RPC, (string) => {
      const text = String(objectOf(`{"text":${string}}`)['text']);
      return 'jsonrpc' in objectOf(text) ? text.trim() : string;
    });
  }
}

const nameEventFields = (pairs: readonly Pair[]): boolean =>
  namesEventFields(pairs.map(({ key }) => `"${key}":`).join());

/** A number in a line that was cut would lack its end. */
const sampleOf = (head: string): string =>
  head.length > SAMPLE_CHARS ? head.slice(0, head.lastIndexOf('\n', SAMPLE_CHARS) + 1) : head;

const mayHoldLine = (json: string): boolean => (json.includes('\\') || json.includes('=')) && json.startsWith('{');

function objectAtEnd(text: string): Found | undefined {
  const start = text.slice(0, PREFIX_CHARS_MAX).search(/\{\s*"/);
  // A brace before the object is the rest of another one.
  const isPart = /["\d]\}|":|^\[$/.test(text.slice(0, start).replace(/\[\d+\]/g, ''));
  return start < 0 || !text.endsWith('}') || isPart ? undefined : { json: text.slice(start), start };
}

/** The field in which Docker or journald keeps a line, and another by which each is known. */
const COLLECTORS = [
  ['log', 'stream'],
  ['MESSAGE', '__REALTIME_TIMESTAMP'],
] as const;

const collectedIn = (record: JsonObject): string | undefined =>
  COLLECTORS.find((names) => names.every((name) => name in record))?.[0];

/** In `{"msg": "dropped", "payload": "{…}"}`, the other text may say that the message did not happen. */
function aroundIn(outer: JsonObject, holder: string): Line['around'] {
  const fields = fieldsOf(outer).filter(({ name }) => name !== holder);
  const named = (names: RegExp): string | undefined => fields.find(({ folded }) => names.test(folded))?.value;
  return {
    container: named(/^(?:containername|kubernetespodname)$/) ?? named(/^systemdunit$/),
    time: candidatesFor('time', fields)[0]?.value ?? named(/^(?:realtimetimestamp|asctime)$/),
    text: named(/^(?:msg|message|event)$/),
  };
}

/** The outermost layer that has a part gives it. */
function joined(...layers: readonly Line['around'][]): NonNullable<Line['around']> {
  const first = (part: keyof typeof PREFIX_FIELDS): unknown => layers.map((layer) => layer?.[part]).find(Boolean);
  return { container: first('container'), time: first('time'), text: first('text') };
}

function jsonOf({ body, around }: Line): string {
  if (around === undefined || !/^\{\s*"/.test(body) || !body.endsWith('}')) return body;
  const { container = null, time = null, text = null } = around;
  const fields = { [PREFIX_FIELDS.container]: container, [PREFIX_FIELDS.time]: time, [PREFIX_FIELDS.text]: text };
  return `${body.slice(0, -1)},${JSON.stringify(fields).slice(1)}`;
}
