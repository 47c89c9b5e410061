/** The fields that a span or an HTTP exchange supplies, named as a line of a log would name them. */
import { memoize } from '../base/collections/index.ts';
import { MASK } from '../base/secrets/index.ts';
import type { Attribute, TraceEvent } from '../trace/index.ts';
import type { Attributes } from './convention.ts';
import { memoizeShared } from './memoize.ts';

type Side = 'request' | 'response';

/**
 * The fields of an event. For an exchange, a request has its query, body, headers and cookies, and a reply has its own:
 * `http.request.body.order.id` is `order.id`, and `http.request.header.x-tenant` is `header.x-tenant`. A span has one set
 * of attributes, which its call and its reply share.
 */
export function suppliedFields({ kind, span, attributes = {} }: TraceEvent): Attributes {
  if (span === undefined) return attributes;
  const isFromServer = kind === 'reply' || attributes['stream.sender'] === 'server';
  return fieldsOfSide(attributes, isFromServer ? 'response' : 'request');
}

const fieldsOfSide = memoizeShared((attributes: Attributes, side: Side): Attributes => {
  const entries: [string, Attribute][] = side === 'request' ? [...new URLSearchParams(queryOf(attributes))] : [];
  for (const [name, value] of Object.entries(attributes))
    for (const field of NAMES_BY_SIDE[side](name)) entries.push([field, value]);
  return withLists(entries.filter(([, value]) => !NO_VALUE.has(value)));
});

/** A replaced password, and what SDKs write in a query, would equal each other. `{…}` only marks an object. */
const NO_VALUE: ReadonlySet<Attribute> = new Set([MASK, 'REDACTED', '{…}']);

const queryOf = (attributes: Attributes): string => String(attributes['url.query'] ?? '');

const HTTP_PART = /^(?:http|rpc(?:\.grpc)?)\.(request|response)\.(body|header|metadata|cookie)\.(.+)$/su;
/** These describe the transport, so `http.request.method` is not a drawn `method`, nor `db.name` a drawn `name`. */
const TRANSPORT =
  /^(?:asdrawn|client|code|db|exception|grpc|http|net|network|otel|peer|rpc|server|service|span|stream|thread|url|user_agent)\.|^messaging\.(?:system|operation|destination\.name)/u;
/** A server adds these to every message. */
const AUTOMATIC_HEADER = /^(?:date|host|server|cookie|set-cookie)$/u;

/** `x-request-id` is also `request-id`. */
function namesOf(attribute: string, side: Side): string[] {
  const [, own, part, name = ''] = HTTP_PART.exec(attribute) ?? [];
  if (own === undefined) return TRANSPORT.test(attribute) ? [] : [attribute];
  if (own !== side) return [];
  if (part === 'body') return [name];
  return AUTOMATIC_HEADER.test(name)
    ? []
    : [...new Set([name, name.replace(/^x-/u, '')])].map((one) => `${part}.${one}`);
}

const NAMES_BY_SIDE = {
  request: memoize((attribute) => namesOf(attribute, 'request')),
  response: memoize((attribute) => namesOf(attribute, 'response')),
};

const LIST_MARK = '[…]';
/** `items.0`, or `items.0.sku`. */
const ELEMENT = /^(.+?)\.(\d+)(?:\.(.+))?$/su;

type Element = Attribute | Record<string, Attribute>;

/** A body has an attribute for each element of a list. A field has the whole list, as JSON. */
function withLists(entries: readonly (readonly [string, Attribute])[]): Attributes {
  const lists = new Map(entries.filter(([, value]) => value === LIST_MARK).map(([name]) => [name, [] as Element[]]));
  if (lists.size === 0) return Object.fromEntries(entries);
  const fields = new Map<string, Attribute>();
  for (const [name, value] of entries) {
    const [, list = '', at, member] = ELEMENT.exec(name) ?? [];
    const elements = lists.get(list);
    if (elements === undefined) fields.set(name, value);
    else elements[Number(at)] = withMember(elements[Number(at)], member, value);
  }
  for (const [name, elements] of lists) if (fields.has(name)) fields.set(name, JSON.stringify(elements));
  return Object.fromEntries(fields);
}

const withMember = (element: Element | undefined, member: string | undefined, value: Attribute): Element =>
  member === undefined ? value : { ...(typeof element === 'object' && element), [member]: value };
