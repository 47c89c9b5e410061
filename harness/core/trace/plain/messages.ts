/** What the reader of plain events reports. */
import { maskText, ShownFields, showText } from '../../base/secrets/index.ts';
import { counted, someAndMore } from '../../base/text/index.ts';
import type { Finding } from '../findings.ts';

const EXAMPLE = '{"from":"Web","to":"Shop","message":"POST /orders"}';
const NAMES_SHOWN = 30;
const NAME_CHARS_SHOWN = 60;

/** A name or a value from the trace, as a message shows it. */
export const quoted = (text: string): string => JSON.stringify(maskText(text).slice(0, NAME_CHARS_SHOWN));
/** Free text from the trace, as a message shows it. */
export const quotedText = (text: string): string => quoted(showText(text, new ShownFields([])));
/** Some names, as a message shows them. */
export const listed = (names: Iterable<string>): string => someAndMore([...names].map(quoted), NAMES_SHOWN);

/** Two fields could have one role. */
export const twoReadings = (role: string, one: string, other: string): Finding => ({
  code: 'TRC121',
  message: `the ${role} could be ${quoted(one)} or ${quoted(other)}`,
  hint: `say which it is, as in${optionText({ [role]: one })}`,
});

/** An object holds two lists of events. */
export const twoLists = (one: string, other: string): Finding => ({
  ...twoReadings('list of events', one, other),
  hint: 'remove the one that is not the list of events, or move it into an object named "attributes"',
});

/** The flags that give these fields, each after a space. */
export const optionText = (fields: Readonly<Record<string, string>>): string =>
  Object.entries(fields)
    .map(([key, source]) => `${key}=${source}`)
    .map((word) => ` --field ${/^[\w@=:./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`}`)
    .join('');

/** The hint where no option was found that reads the trace. */
export const NAME_THE_FIELDS = `say which field is which with --field sender=NAME --field receiver=NAME --field text=NAME, or write events such as ${EXAMPLE}`;

/** Says that no field has a role that every event needs. */
export const missingRoles = (roles: readonly string[], names: readonly string[]): string =>
  `this event has no ${roles.join(' and no ')}; it has values for ${listed(names)}`;

/** One end of a message does not say which end it is. */
export const unknownKind = (name: string, value: string): Finding => ({
  code: 'TRC126',
  message: `the kind of this event cannot be read: ${quoted(name)} is ${value === '' ? 'blank' : quoted(value)}`,
  hint: 'write send or receive there, translate the word with --field kind=EXPRESSION, or leave such records out with --field isMessage=CONDITION',
});

/** An object holds lists, but none of events. */
export const noList = (names: readonly string[], advice: string | undefined): Finding => ({
  code: 'TRC105',
  message: `this object holds no list of events; its first list has items with ${listed(names)}`,
  hint: advice ?? `write one flat list of events such as ${EXAMPLE}`,
});

/** A field has another role in this event than in the first ones. */
export const changedReading = (name: string, why: string): Finding => ({
  code: 'TRC121',
  message: `this event contradicts the reading of the first events: ${quoted(name)} ${why}`,
  hint: 'use the field in the same way from the start of the trace, or say which field is which with --field',
});

/** A record has too many fields to try a role for each. */
export const tooManyFields = (max: number): Finding => ({
  code: 'TRC109',
  message: `this record has more than ${max} fields`,
  hint: 'leave out the fields that no diagram reads, or write their values as one list',
});

/** Too many sends wait for their receipts, or receipts for their sends. */
export const tooManyUnpaired = (max: number): Finding => ({
  code: 'TRC110',
  message: `more than ${max} messages have only a send or only a receipt; the rest was not read`,
  hint: 'list the events in the order in which they happened; if each message is listed once, leave out its direction',
});

/** The times contradict the order of the list. */
export const sortedByTime = (line: number): Finding => ({
  code: 'TRC108',
  severity: 'warning',
  message: 'this event has an earlier time than the one before it, so the events were sorted by time',
  hint: 'if the list has the true order, number the events in a field "seq"',
  line,
});

/** Each record seems to be a request together with its response, as in an access log. */
export const ONLY_EXCHANGES: Finding = {
  code: 'TRC122',
  message: 'every event has a status code and none is a reply, so the order of requests and replies is unknown',
  hint: 'record one event when a request is sent, and another with the status, in the opposite direction, for its reply',
};

/** Says which fields were used for which role. */
export function howRead(
  used: ReadonlyMap<string, ReadonlySet<string>>,
  { pairCount, unpairedCount }: { readonly pairCount: number; readonly unpairedCount: number },
): Finding {
  const unpaired = unpairedCount > 0 ? `, and ${unpairedCount} with only one end` : '';
  const paired = pairCount > 0 ? `; ${counted(pairCount, 'message')} with a send and a receipt${unpaired}` : '';
  const roles = [...used].map(([role, names]) => `${role} ${listed(names)}`).join(', ');
  return {
    code: 'TRC120',
    severity: 'info',
    message: `read as plain events: ${roles}${paired}${used.has('kind') ? '' : '; the diagram says which are replies'}`,
    hint: 'docs/reference/trace-format.md lists the names of each field',
  };
}
