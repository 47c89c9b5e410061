/** Parses JSON, XML, forms and event streams, also when they were cut. */
import { createParser } from 'eventsource-parser';
import { XMLParser } from 'fast-xml-parser';
import type { Body, StreamMessage } from './exchange.ts';

/** A JSON object. */
export type Fields = Readonly<Record<string, unknown>>;

/** Whether a parsed value is an object. */
export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The value if it is an object, and otherwise an empty one. */
export const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {});

/** The value if it is a text that is not empty. */
export const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value : undefined;

/** The readable content of a body. */
export interface Content {
  /** Undefined unless the body is JSON, XML or a form. */
  readonly value: unknown;
  readonly isForm?: boolean;
  readonly loss?: Body['loss'];
}

/** Media types that never have fields, so that nothing is lost when they are cut. */
const OPAQUE = /^(?:image|font|audio|video)\/|javascript|css|wasm|pdf|zip|octet-stream|protobuf|grpc|xhtml|openxml/iu;

/** Reads a body, or its start if it is longer than the limit. JSON is recognized under any textual media type. */
export function contentOf(body: Body | undefined, contentType: string, bytesMax: number): Content {
  if (body === undefined || OPAQUE.test(contentType.split(';', 1)[0] ?? '')) return { value: undefined };
  const { text, loss } = limited(body, bytesMax);
  if (/^\s*[[{]/u.test(text)) return { value: parseJson(loss === 'cut' ? closedJson(text) : text), loss };
  if (/[/+]xml\s*(?:;|$)/iu.test(contentType) || text.startsWith('<?xml')) return { value: parseXml(text, loss), loss };
  if (/x-www-form-urlencoded/iu.test(contentType))
    return formOf(new URLSearchParams(loss === 'cut' ? text.slice(0, text.lastIndexOf('&') + 1) : text), loss);
  if (/^multipart\/form-data/iu.test(contentType)) return formOf(multipartFields(text), loss);
  if (/^application\/graphql\s*(?:;|$)/iu.test(contentType)) return { value: { query: text }, loss };
  if (/^text\/html/iu.test(contentType)) return formOf(hiddenInputs(text), loss);
  return { value: undefined, loss };
}

/** Cuts a body that is longer than the limit. */
export function limited(body: Body, bytesMax: number): Body {
  const { text } = body;
  if (text.length * 3 <= bytesMax || (text.length <= bytesMax && Buffer.byteLength(text) <= bytesMax)) return body;
  return { text: Buffer.from(text.slice(0, bytesMax)).toString('utf8', 0, bytesMax), loss: 'cut' };
}

/** Undefined for invalid JSON. Integers beyond 2^53 become strings, as in other attributes, so that no ID is rounded. */
export function parseJson(text: string): unknown {
  const exact = /[:,[]\s*-?\d{16}/u.test(text) ? text.replace(STRING_OR_NUMBER, quoteLargeInteger) : text;
  try {
    return JSON.parse(exact);
  } catch {
    return undefined;
  }
}

/**
 * Elements and attributes become fields, without their namespaces. The text beside attributes is the field `value`, which
 * is replaced if its element has the name of a credential. A document that declares entities is not read.
 */
function parseXml(text: string, loss: Body['loss']): unknown {
  if (/<!DOCTYPE/iu.test(text)) return undefined;
  const parser = new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '',
    textNodeName: 'value',
    removeNSPrefix: true,
    ignorePiTags: true,
    parseTagValue: false,
  });
  try {
    return parser.parse(loss === 'cut' ? text.slice(0, text.lastIndexOf('>') + 1) : text);
  } catch {
    return undefined;
  }
}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d[\d.e+-]*/giu;
const quoteLargeInteger = (token: string): string =>
  /^-?\d{16,}$/u.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token;

/** Makes the start of a JSON text valid. The value that was cut is left out. */
function closedJson(text: string): string {
  const closers: string[] = [];
  let end = 0;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') for (at++; at < text.length && text[at] !== '"'; at++) at += text[at] === '\\' ? 1 : 0;
    else if (char === ',') end = at;
    else if (char === '{' || char === '[' || char === '}' || char === ']') {
      if (char === '{' || char === '[') closers.push(char === '{' ? '}' : ']');
      else closers.pop();
      end = at + 1;
    }
  }
  return text.slice(0, end) + closers.reverse().join('');
}

/** A field that occurs several times becomes a list. */
function formOf(fields: Iterable<readonly [string, string]>, loss: Body['loss']): Content {
  const values = new Map<string, string[]>();
  for (const [name, value] of fields) if (values.get(name)?.push(value) === undefined) values.set(name, [value]);
  const entries = [...values].map(([name, all]) => [name, all.length === 1 ? all[0] : all]);
  return { value: values.size === 0 ? undefined : Object.fromEntries(entries), isForm: true, loss };
}

/** The complete text fields of a multipart form. Files are left out. */
function multipartFields(text: string): [string, string][] {
  const boundary = /^--.{1,80}/u.exec(text)?.[0];
  return (boundary === undefined ? [] : text.split(boundary).slice(1, -1)).flatMap((part): [string, string][] => {
    const end = part.indexOf('\r\n\r\n');
    const head = part.slice(0, Math.max(0, end));
    const name = /; *name="([^"]*)"/u.exec(head)?.[1];
    return name === undefined || head.includes('filename') ? [] : [[name, part.slice(end + 4, -2)]];
  });
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', quot: '"', lt: '<', gt: '>' };

/** The hidden inputs of an HTML page. They hold values, such as a CSRF token, that the next request repeats. */
function hiddenInputs(html: string): [string, string][] {
  return [...html.matchAll(/<input\s[^<>]*>/giu)].flatMap(([tag]): [string, string][] => {
    if (!/\stype=["']?hidden/iu.test(tag)) return [];
    const name = /\sname=(["'])(.*?)\1/iu.exec(tag)?.[2];
    const value = /\svalue=(["'])(.*?)\1/iu
      .exec(tag)?.[2]
      ?.replace(/&(amp|quot|lt|gt|#\d{1,5}|#x[\da-fA-F]{1,4});/gu, (_, code: string) =>
        code.startsWith('#') ? String.fromCharCode(Number(`0${code.slice(1)}`)) : (ENTITIES[code] ?? ''),
      );
    return name === undefined || value === undefined ? [] : [[name, value]];
  });
}

/**
 * The events in the text of an event stream. The text has no times, so each event is only known to lie between `timeMs`
 * and `latestMs`.
 */
export function eventsOfStream(text: string, timeMs: number, latestMs: number): StreamMessage[] {
  const messages: StreamMessage[] = [];
  createParser({
    onEvent: ({ event, id, data }) =>
      messages.push({ from: 'server', timeMs, latestMs, event, id, data: { text: data } }),
  }).feed(text);
  return messages;
}
