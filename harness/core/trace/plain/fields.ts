/** The names that people give to the fields of an event. They are compared ignoring case and punctuation. */
import { withSpacedWords } from '../../base/words/index.ts';
import { flatEntries, isTooDeep, KIND_WORDS } from '../normalize-record.ts';
import type { JsonObject } from '../validate-record.ts';

/** A field that has a value. The name of a nested field has dots. */
export interface Field {
  readonly name: string;
  readonly folded: string;
  readonly value: string;
}

const oneOf = (names: string): RegExp => new RegExp(`^(?:${names.replaceAll(' ', '|')})$`);

/** The names of a sender, and those of a receiver that go with them. */
const ENDS = [
  ['from frm', 'to'],
  ['sender', 'receiver recipient'],
  ['source src origin', 'target destination dest dst'],
  ['caller', 'callee'],
] as const;
const SENDERS = ENDS.map(([sender]) => sender).join(' ');
const RECEIVERS = ENDS.map(([, receiver]) => receiver).join(' ');
const PAIRS = ENDS.map((pair) => pair.map(oneOf));
const SUFFIXES = 'service svc name servicename component actor participant node';

/** The names for each role, in tiers. A tier counts only if an event has no name of an earlier one. */
const NAMES = {
  sender: [SENDERS, `(?:${SENDERS})(?:${SUFFIXES})`, `(?:${SENDERS})id`, 'client producer', 'service actor component'],
  receiver: [RECEIVERS, `(?:${RECEIVERS})(?:${SUFFIXES})`, `(?:${RECEIVERS})id`, 'server consumer'],
  text: [
    'label message msg text name action operation op event',
    'methodpath',
    '(?:message msg event operation)(?:name type text)',
    'call command cmd method function rpc query request response reply what',
    'description desc summary title topic subject type',
    'result path url endpoint detail content',
  ],
  kind: ['kind type direction dir phase event (?:message msg event)(?:type kind)'],
  time: ['(?:time timestamp ts t at when date datetime createdat sentat)(?:unix)?(?:ms millis us ns nanos?)?'],
  position: ['seq sequence seqno seqnum sequencenumber'],
  status: ['statuscode httpstatus httpstatuscode', 'status'],
  'trace ID': ['traceid'],
  ID: ['id eventid'],
  parent: ['parent parentid'],
  call: ['replyto inreplyto'],
  method: ['method httpmethod verb'],
  path: ['path httppath url uri', 'route endpoint'],
  node: ['(?:node self local)(?:id name addr address)?', 'service actor component', 'logcontainer'],
  peer: ['(?:peer remote)(?:node)?(?:id name addr address)?'],
  filter: [],
  value: [],
};

/** What a field says about its event. */
export type Role = keyof typeof NAMES;

/** The roles that make a record an event. */
export const REQUIRED_ROLES = ['sender', 'receiver', 'text'] as const;

const TIERS = new Map(Object.entries(NAMES).map(([role, tiers]) => [role, tiers.map(oneOf)]));

/** Whether a folded name is one for this role. */
export const hasRole = (folded: string, role: Role): boolean =>
  TIERS.get(role)?.some((tier) => tier.test(folded)) === true;

/** Whether a field says that its event is a request, a response or another kind. */
export const isKind = ({ folded, value }: Field): boolean =>
  KIND_WORDS.has(value.toLowerCase()) && hasRole(folded, 'kind');

/** The end of a message that an event records. */
export type End = 'send' | 'receive';

const SEND_WORDS = 'send sends sending sent snd tx transmit transmitted out outbound outgoing egress';
const RECEIVE_WORDS =
  'recv receive receives receiving received rcv rcvd rx deliver delivered in inbound incoming ingress';
const END_WORDS = new Map<string, End>([
  ...SEND_WORDS.split(' ').map((word) => [word, 'send'] as const),
  ...RECEIVE_WORDS.split(' ').map((word) => [word, 'receive'] as const),
]);

/** The end that the value of a `kind` field names. */
export const endIn = (value: string): End | undefined => END_WORDS.get(value.toLowerCase());

/** The lower-case words of a name or a short value: `onMessage_sent` has three. */
export const wordsOf = (text: string): readonly string[] =>
  withSpacedWords(text)
    .toLowerCase()
    .match(/[a-z]+/g) ?? [];

/** The end that the first such word in a value names, as in `message_sent` and `ReceiveVote`. */
export const endWithin = (value: string): End | undefined => endIn(value) ?? wordsOf(value).map(endIn).find(Boolean);

/** The name of a nested field without those of the objects around it. */
export const lastPartOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** A name without case and punctuation. */
export const foldField = (name: string): string => name.toLowerCase().replace(/[-_.@ ]/g, '');

/** The fields of a record, apart from those with too many levels. */
export function fieldsOf(record: JsonObject): readonly Field[] {
  const shallow = Object.fromEntries(Object.entries(record).filter(([, value]) => !isTooDeep(value)));
  const fields = flatEntries(shallow, '').map(([name, value]) => ({
    name,
    folded: foldField(name),
    value: String(value).trim(),
  }));
  return withRequest(fields.filter(({ value }) => value !== ''));
}

/** A method and a path also count as one field. */
export function withRequest<F extends Field>(fields: readonly F[]): readonly (F | Field)[] {
  const [method] = candidatesFor('method', fields);
  const [path] = candidatesFor('path', fields);
  if (method === undefined || path === undefined) return fields;
  const value = `${method.value.toUpperCase()} ${path.value}`;
  return [...fields, { name: `${method.name} + ${path.name}`, folded: 'methodpath', value }];
}

/** The fields that may have a role. Beside `from` and `to`, a `source` without a `target` is not a sender. */
export function candidatesFor<F extends Field>(role: Role, fields: readonly F[]): readonly F[] {
  const isPresent = (names: RegExp): boolean => fields.some(({ folded }) => names.test(folded));
  const tier = TIERS.get(role)?.find(isPresent);
  const found = fields.filter(({ folded }) => tier?.test(folded));
  if (found.length < 2) return found;
  const pairs = PAIRS.filter((pair) => pair.every(isPresent)).flat();
  const paired = found.filter(({ folded }) => pairs.some((names) => names.test(folded)));
  return paired.length > 0 ? paired : found;
}
