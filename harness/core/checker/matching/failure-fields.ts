/** Finds the fields in which a reply reports a failure, whatever its text or status says. */
import {
  failureWordIn,
  hasNegation,
  isFailingOutcome,
  outcomeKindOf,
  partsOfName,
  type OutcomeKind,
} from '../../base/words/index.ts';
import { foldValueName } from '../../contract/index.ts';
import { effectOf, memoizeShared, suppliedFields, type Attributes } from '../../operations/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';

/** A field that reports a failure with this word. Without a word it is false, which matters if the reply has its name. */
export interface Alarm {
  readonly field: string;
  readonly word?: string;
}

/** The alarms of an event as JSON. The index of a large trace keeps this in place of the fields. */
export const ALARMS_MARK = 'asdrawn_alarms';

/** The fields of a reply that may report a failure, such as `success: false` and `detail: "posting failed"`. */
export function alarmsOf(event: TraceEvent): readonly Alarm[] {
  const marked = event.attributes?.[ALARMS_MARK];
  // The mark is made from this function's own result.
  if (typeof marked === 'string') return JSON.parse(marked) as Alarm[];
  const isRead = event.span?.isExchange === true && effectOf({ ...event, kind: 'call' }) === 'read';
  return alarmsAmong(suppliedFields(event), isRead);
}

/** The list that a read returns has other things, such as earlier orders, some of which may have failed. */
const alarmsAmong = memoizeShared((fields: Attributes, isRead: boolean): readonly Alarm[] =>
  Object.entries(fields).flatMap(([field, value]) => {
    const role = roles.getOrInsertComputed(field, () => roleOf(field));
    const isOthers = isRead && role === 'text' && String(value).startsWith('[');
    return isOthers ? [] : (failingOutcome(field, value) ?? ALARM_IN[role](field, value) ?? []);
  }),
);

/** `http_code: 502`, `exitCode: 1` and `success: 0`. */
function failingOutcome(field: string, value: Attribute): Alarm | undefined {
  const kind = outcomeKindIn(field);
  return isFailingOutcome(kind, value) ? { field, word: kind === 'success' ? 'false' : 'error' } : undefined;
}

/** What kind of outcome a field is, unless it describes the recording. */
export const outcomeKindIn = (field: string): OutcomeKind =>
  kinds.getOrInsertComputed(field, () => (mayAlarm(field) ? outcomeKindOf(field) : 'none'));

type Role = 'error' | 'success' | 'text' | 'other';

const CACHED_MAX = 10_000;
const roles = new BoundedMap<Role>(CACHED_MAX);
const kinds = new BoundedMap<OutcomeKind>(CACHED_MAX);
const words = new BoundedMap<string>(CACHED_MAX);

const ERROR_FIELD = /(?:^|\.)(?:errors?|error[._]?(?:message|msg|code))$/iu;
const SUCCESS_FIELD = /(?:^|\.)(?:success|ok)$/u;
/** These describe the recording or the transport, or name something. A line of a log has its own rules. */
const OTHER_FIELD =
  /^(?:asdrawn|k8s\.|etcd\.|inferred\.|recorded\.|header\.|cookie\.|metadata\.|log(?:ger|_line|\.)|level$|severity$)|(?:Id|_id|\bid|[uU]r[il]|[pP]ath)$/u;

function roleOf(field: string): Role {
  if (OTHER_FIELD.test(field)) return 'other';
  if (ERROR_FIELD.test(field)) return 'error';
  return SUCCESS_FIELD.test(field) ? 'success' : 'text';
}

/** Whether some value of this field is an alarm. */
export const mayAlarm = (field: string): boolean => roleOf(field) !== 'other';

/** The values with which a field for an error says that there is none. */
export const NO_ERROR = /^(?:|false|null|nil|none|0|ok|-|\{\}|\[\])$/iu;

const ALARM_IN: Readonly<Record<Role, (field: string, value: Attribute) => Alarm | undefined>> = {
  error: (field, value) => (NO_ERROR.test(String(value)) ? undefined : { field, word: 'error' }),
  success: (field, value) => (String(value) === 'false' ? { field, word: 'false' } : undefined),
  text(field, value) {
    if (String(value) === 'false') return { field };
    const word = typeof value === 'string' && HAS_WORD.test(value) ? wordIn(value) : '';
    return word === '' ? undefined : { field, word };
  },
  other: () => undefined,
};

/** Most values are IDs, numbers and times. */
const HAS_WORD = /\p{L}{3}|\P{ASCII}/u;
const TEXT_CHARS_MAX = 2_000;

const wordIn = (text: string): string =>
  words.getOrInsertComputed(text.slice(0, TEXT_CHARS_MAX), () => failureWordIn(text)?.toLowerCase() ?? '');

/** Whether a reply that is drawn with this label claims what the field denies, as `approved` does for `isApproved: false`. */
export function claimsField(label: string, field: string): boolean {
  const name = foldValueName(field.replace(/^.*\./su, '').replace(/^(?:is|has|was)(?=[A-Z_])/u, ''));
  const text = label.replace(/[({].*/su, '');
  const parts = partsOfName(text);
  const phrases = parts.flatMap((part, at) => [part, part + String(parts[at + 1])]);
  return phrases.includes(name) && !hasNegation(text) && !/\bor\b|[?/|]/u.test(text);
}

/** Equal for events whose fields report the same. */
export const alarmKeyOf = (event: TraceEvent): string =>
  alarmsOf(event)
    .map(({ field, word = '' }) => `${field}=${word}`)
    .join();
