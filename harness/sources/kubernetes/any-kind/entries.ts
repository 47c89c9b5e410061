/** Writes the reading of an arrow as an entry of a binding, and in words. */
import { anyWordOf, DRAWN } from '../../../core/base/words/index.ts';
import type { Arrow } from '../../../core/contract/arrows/drawing.ts';
import { NEEDS_REVIEW } from '../../../core/contract/arrows/unsettled.ts';
import type { MessageDetails } from '../../../core/contract/binding/binding.ts';
import { readStatusRule } from '../../../core/contract/patterns/status-rule.ts';
import { EFFECTS, SERVICE_TYPES, STATES } from '../audit/index.ts';
import { requestsOf, type ReadArrow } from './arrows.ts';
import { effectsOf } from './callers.ts';
import type { Request } from './labels.ts';

/** Undefined for a reply that is matched as it is drawn. */
export function entryOf(one: ReadArrow, all: readonly ReadArrow[]): MessageDetails | undefined {
  if (one.is === 'impossible') return { match: 'kind != "reply" && from != to' };
  if (one.is === 'reply')
    return replyEntry(one.text, all.filter(({ arrow }) => arrow === one.call).flatMap(requestsOf));
  if (one.is !== 'requests') return { unobservable: one.is === 'unread' ? NEEDS_REVIEW : one.reason };
  const parts = one.requests.map(conditionOf);
  return { inside: false, ...(parts.length > 1 ? { fold: parts } : { match: parts.join() }) };
}

const STATUSES: readonly (readonly [RegExp, number | string])[] = [
  [/not ?found/i, 404],
  [/conflict|already ?exists/i, 409],
  [anyWordOf('error', DRAWN.refusal), 'error'],
];

/** A reply in prose stands for a success. To a read, it may also say that there is no such object. */
function replyEntry(text: string, [request]: readonly Request[]): MessageDetails | undefined {
  if (request === undefined) return undefined;
  if (/\bor\b|\//.test(text)) return { status: ['OK', 'error'] };
  if (/\d{3}/.test(text) && readStatusRule(text) !== undefined) return undefined;
  return { status: STATUSES.find(([words]) => words.test(text))?.[1] ?? (request.verb === 'get' ? ['OK', 404] : 'OK') };
}

const hasAny = (attribute: string, words: readonly string[]): string =>
  `(${words.map((word) => `${attribute}.contains(${JSON.stringify(` ${word} `)})`).join(' || ')})`;

function conditionOf(request: Request): string {
  const { kind, states = [], changes = [], types = [], replicas } = request;
  return [
    kind === undefined ? 'has(k8s.resource)' : `k8s.resource == ${JSON.stringify(kind.resource)}`,
    hasAny(EFFECTS, effectsOf(request)),
    ...(replicas === undefined ? [] : [`(!has(k8s.replicas.desired) || k8s.replicas.desired == ${Number(replicas)})`]),
    ...(types.length === 0 ? [] : [`(!has(${SERVICE_TYPES}) || ${hasAny(SERVICE_TYPES, types)})`]),
    ...changes.map((change) => hasAny(EFFECTS, [change])),
    ...states.map((alternatives) => `has(${STATES}) && ${hasAny(STATES, alternatives)}`),
  ].join(' && ');
}

/** The arrow as it is sent. Every request goes to the API server, and anyone may write the state that is awaited. */
export function arrowOf(one: ReadArrow, api: number): Arrow {
  const { arrow, is } = one;
  return {
    ...arrow,
    ...(is === 'requests' && { to: api }),
    ...(requestsOf(one).some(({ verb }) => verb === 'wait') && { from: null }),
    line: is === 'reply' ? 'dashed' : 'solid',
    isOneWay: false,
    mayBeLost: false,
  };
}

/** For `explain`, and for the note on an unread arrow. A reply has no reading. */
export function readingOf(one: ReadArrow): string | undefined {
  if (one.is === 'reply') return undefined;
  if (one.is === 'impossible') return 'any message, although the topology does not connect these two';
  if (one.is === 'requests') return one.requests.map(describe).join(', ');
  return one.is === 'unread' ? `not in the vocabulary; ${one.reason}` : `not checked: ${one.reason}`;
}

function describe({ verb, kind, name, types, replicas, states = [], changes = [] }: Request): string {
  const details = [
    kind?.resource ?? 'any kind',
    name,
    types?.join(' or '),
    replicas,
    ...changes,
    ...states.map((one) => one.join(' or ')),
  ];
  return `${verb} (${details.filter(Boolean).join(', ')})`;
}
