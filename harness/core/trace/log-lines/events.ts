/** Says which message a record stands for. */
import { mentionsError } from '../../base/words/index.ts';
import { drawnValuesOf, foldValueName, matchTemplate, printStatusRule, readStatusRule } from '../../contract/index.ts';
import { LOG_TEXT } from '../added-attributes.ts';
import { FIELD_KEYS, type FieldMap } from '../plain/field-keys.ts';
import { endIn, lastPartOf } from '../plain/fields.ts';
import type { TextValues } from '../plain/text-values/text-values.ts';
import type { Attribute } from '../types.ts';
import { addText, fieldNamed, type Fields } from './fields.ts';
import { requestIn, statusIn } from './labels.ts';
import type { Hit } from './matcher.ts';
import { endsOf } from './members.ts';
import type { Target } from './targets.ts';
import type { LogRecord } from './types.ts';

/** A record that has some arrow. */
export interface Entry {
  readonly record: LogRecord;
  readonly fields: Fields;
  /** The participant that wrote it, if that is known. */
  readonly writer: string | undefined;
}

/** The parts of an event as text, by the names of `--field`. */
export interface LineEvent extends FieldMap {
  readonly sender: string;
  readonly receiver: string;
  readonly text: string;
  /** The record's own fields have no role, so that a mail's `from` is no sender. */
  readonly fields: Fields;
  /** No event is its reply. */
  readonly isOneWay?: boolean;
  /** Undefined for a forbidden line. */
  readonly hit?: Hit;
}

/** The name of a field with a trace ID. */
export const TRACE_ID_FIELD = /^trace[_.-]?id$/i;
/** OpenTelemetry writes zeros outside a span. */
export const NO_TRACE_ID = /^[0-]*$/;
/** A drawn field is a value, unless it has one of these roles. */
const REQUIRED_ROLES = ['sender', 'receiver', 'text', 'node', 'peer'];
/** `{...}` stands for omitted text, and `{amount, currency}` is a body. */
const PLACEHOLDER = /\{([\p{L}_$][^{},]*)\}/gu;

/** The event for a hit. A placeholder without a value stays in its text. */
export function eventOf(hit: Hit, entry: Entry, values: TextValues): LineEvent {
  const fields = fieldsOfEvent(hit, entry, values);
  const { target, found } = hit;
  const status = statusOf(hit, entry.record);
  const roles = withOwnView(rolesIn(found, target));
  const isTold = status !== undefined && (target.isReply ? expectsStatus(target) : !allowsStatus(target, status));
  return {
    text: isTold ? status : textOf(target, fields, entry.record),
    ...traceIdIn(entry.fields),
    isOneWay: target.isNeverAnswered,
    ...(status !== undefined && target.isReply && { status }),
    ...roles,
    ...endsOf(target, roles, entry.writer),
    fields,
    hit,
  };
}

/** The trace ID among the fields of a record. */
export function traceIdIn(fields: Fields): Pick<LineEvent, 'traceId'> {
  const traceId = fieldNamed(fields, TRACE_ID_FIELD) ?? '';
  return NO_TRACE_ID.test(traceId) ? {} : { traceId };
}

/** The values of a phrase that are named after a role. */
export function rolesIn({ values }: Hit['found'], { contract }: Target): Readonly<Record<string, string>> {
  const isRole = (name: string): boolean =>
    name !== 'status' &&
    FIELD_KEYS.includes(name) &&
    (REQUIRED_ROLES.includes(name) ||
      ![...drawnValuesOf(contract).fields].map(foldValueName).includes(foldValueName(name)));
  return Object.fromEntries([...values].filter(([name]) => isRole(name)));
}

function fieldsOfEvent({ target, found, phrase }: Hit, entry: Entry, values: TextValues): Fields {
  const fields = new Map<string, Attribute | null>();
  // A phrase for `Vote(granted=true)` says that the vote was granted, unless the record has that field.
  for (const [name, value] of phrase === undefined ? [] : target.constants)
    if (valueOf(entry.fields, name) === undefined) addText(fields, name, value, values);
  for (const [name, value] of entry.fields) fields.set(name, value);
  for (const [name, value] of found.values) addText(fields, name, value, values);
  fields.set(LOG_TEXT, entry.record.text);
  return fields;
}

/** A request has no status. Without `{status}`, a reply finds it if it is drawn with a code, or if it is an undrawn error. */
export function statusOf({ target, found }: Hit, { text }: LogRecord): string | undefined {
  if (target.template !== undefined) return undefined;
  const written = statusIn(text);
  const isUndrawnError = target.isDashed && Number(written) >= 400 && !mentionsError(target.meaning);
  const isWanted = isUndrawnError || /\b[1-5](?:\d\d|xx)\b/.test(target.text);
  return found.values.get('status') ?? (isWanted ? written : undefined);
}

/** The checker does not compare the status of a reply whose call is unobservable. A label without one draws a success. */
export function allowsStatus({ isReply, template, text, meaning }: Target, status: string | undefined): boolean {
  if (isReply || template !== undefined || !/^[1-5]\d\d$/.test(String(status))) return true;
  const rule = readStatusRule(text);
  const isError = Number(status) >= 400;
  if (rule === undefined) return isError === mentionsError(meaning);
  const allowed = [String(status), `${String(status).charAt(0)}xx`, isError ? 'error' : 'success'];
  return (rule.kind === 'anyOf' ? rule.rules : [rule]).some((one) =>
    allowed.includes(one.kind === 'exact' || one.kind === 'class' ? printStatusRule(one) : one.kind),
  );
}

/** The error that a request got, if no arrow draws its reply. The checker reports it as an undrawn one. */
export function undrawnErrorOf({ target, found }: Hit, request: LineEvent, { text }: LogRecord): LineEvent | undefined {
  const isUnanswered = target.template !== undefined && target.messages.every(({ kind }) => kind === 'send');
  const status = isUnanswered ? (found.values.get('status') ?? statusIn(text)) : undefined;
  if (status === undefined || Number(status) < 400) return undefined;
  return { ...request, sender: request.receiver, receiver: request.sender, text: status, status };
}

/** The checker chooses among such replies by their status. */
const expectsStatus = ({ messages }: Target): boolean =>
  messages.every(
    ({ match, pattern }) => (match.status ?? match.orReply?.status) !== undefined && pattern === undefined,
  );

/** `{node} {kind} {peer}` has the two ends in the order that its direction gives. */
function withOwnView({ node, peer, ...roles }: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const end = endIn(String(roles['kind']));
  const [own, other] = end === 'send' ? ['sender', 'receiver'] : ['receiver', 'sender'];
  return end === undefined ? roles : { ...(node && { [own]: node }), ...(peer && { [other]: peer }), ...roles };
}

/** The label of an event. */
export function textOf({ label, template }: Target, fields: Fields, { text }: LogRecord): string {
  const request = template && requestIn(text);
  if (template && request && matchTemplate(template, request.method, request.path, request.query) !== null)
    return `${request.method} ${[request.path, request.query ?? []].flat().join('?')}`;
  return fillLabel(label, fields);
}

/** The label with a field's value in place of each placeholder that has one. */
export const fillLabel = (label: string, fields: Fields): string =>
  label.replace(PLACEHOLDER, (whole, name: string) => valueOf(fields, name) ?? whole);

/** The name of a placeholder that got no value. */
export const missingValueIn = ({ text }: LineEvent, { label }: Target): string | undefined =>
  label.match(PLACEHOLDER)?.find((placeholder) => text.includes(placeholder));

function valueOf(fields: Fields, drawn: string): string | undefined {
  const isIt = (name: string): boolean => [name, lastPartOf(name)].map(foldValueName).includes(foldValueName(drawn));
  return fieldNamed(new Map([...fields].filter(([name]) => isIt(name)).reverse()), /^/);
}
