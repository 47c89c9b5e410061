/** The shapes of log that need no option. Each gives the mapping that a user would otherwise write. */
import type { JsonObject } from '../validate-record.ts';
import type { FieldMap } from './field-keys.ts';
import { endIn, endWithin, foldField, lastPartOf, wordsOf } from './fields.ts';
import { textFor, textNamed, type Row } from './layout.ts';
import { PREFIX_FIELDS } from './log-lines.ts';
import { isPacketList, packetColumns } from './packet-texts.ts';
import { tryFields, type Trial } from './trial.ts';
import { timeInParts, timeUnderOtherName } from './other-times.ts';

/** Empty unless the records have this shape. */
type Shape = (trial: Trial) => FieldMap;

/** Adds the known shapes to the user's fields, which win. A shape counts only if it loses no message. */
export function tryShapes(
  objects: readonly JsonObject[],
  given: FieldMap,
  hasMore = false,
  values: readonly string[] = [],
): Trial {
  let trial = tryFields(objects, given, hasMore, values);
  const shapes = [
    endsInAnotherField,
    fieldOfAll,
    nameOfSubject,
    nestedType,
    packetList,
    timeInParts,
    timeOfPrefix,
    timeUnderOtherName,
  ];
  for (const shape of shapes) {
    const fields = { ...shape(trial), ...trial.fields };
    if (Object.keys(fields).length === Object.keys(trial.fields).length) continue;
    const next = tryFields(objects, fields, hasMore, values);
    if (next.messages.length >= trial.messages.length) trial = next;
  }
  return trial;
}

/** The names that have a value in some of these rows. */
export const namesIn = (rows: readonly Row[]): readonly string[] => [
  ...new Set([...new Set(rows.map(({ layout }) => layout))].flatMap(({ fields }) => fields.map(({ name }) => name))),
];

const lacksText = ({ routed, converter }: Trial): boolean => routed.some((row) => converter.missingIn(row).length > 0);

/** `"io": "tx"` and `"rx"`, or `"event": "message_sent"` and `"message_received"`. */
const endsInAnotherField: Shape = ({ routed, reading }) => {
  const names = reading.hasBothEnds ? [] : namesIn(routed.slice(0, 1));
  const name = names.find((one) => one !== routed[0]?.layout.endField?.name && namesBothEnds(one, routed));
  return name === undefined ? {} : { kind: name };
};

function namesBothEnds(name: string, rows: readonly Row[]): boolean {
  if (!rows.every((row) => endWithin(textNamed(name, row)))) return false;
  const values = [...new Set(rows.map((row) => textNamed(name, row)))];
  if (new Set(values.map(endWithin)).size < 2) return false;
  if (values.every(endIn)) return true;
  // `order_sent` and an `order_received` in the other direction are two messages.
  const rests = new Set(values.map((value) => String(wordsOf(value).filter((word) => !endIn(word)))));
  const routes = Map.groupBy(rows, routeOf);
  return (
    rests.size === 1 && [...routes.values()].every((all) => new Set(all.map((row) => textNamed(name, row))).size > 1)
  );
}

/** Of two fields that could have one role, such as `type` and `topic`, only one is in every event. */
const fieldOfAll: Shape = ({ routed, converter }) => {
  const row = routed.find((one) => converter.rivalsIn(one));
  const [role] = (row && converter.rivalsIn(row)) ?? [];
  if (row === undefined || role === undefined) return {};
  const [only, second] = row.layout
    .candidatesFor(role)
    .filter(({ name }) => routed.every((one) => textNamed(name, one)));
  return only === undefined || second !== undefined ? {} : { [role]: only.name };
};

/** A `name` that stays the same along several routes, while the other text changes, says what the messages are about. */
const nameOfSubject: Shape = ({ routed, converter }) => {
  const row = routed.find((one) => converter.rivalsIn(one)?.[0] === 'text');
  const texts = row?.layout.candidatesFor('text') ?? [];
  const subject = texts.find(({ folded }) => folded === 'name');
  const [text, rival] = texts.filter((one) => one !== subject);
  if (subject === undefined || text === undefined || rival !== undefined) return {};
  const routesPerValue = (name: string): number =>
    new Set(routed.map((one) => `${routeOf(one)}\n${textNamed(name, one)}`)).size /
    new Set(routed.map((one) => textNamed(name, one))).size;
  return routesPerValue(subject.name) > routesPerValue(text.name) ? { text: text.name } : {};
};

const routeOf = (row: Row): string => `${textFor('sender', row)}\n${textFor('receiver', row)}`;

const NESTED_TYPE = /^(?:(?:msg|message)?type|method)$/;

/** Maelstrom's `{ src, dest, body: { type, msg_id, in_reply_to } }`. */
const nestedType: Shape = (trial) => {
  const names = lacksText(trial) ? namesIn(trial.routed) : [];
  const find = (pattern: RegExp, among = names): readonly string[] =>
    among.filter((name) => name.split('.').length === 2 && pattern.test(foldField(lastPartOf(name))));
  const [text, rival] = find(NESTED_TYPE);
  if (text === undefined || rival !== undefined) return {};
  const siblings = names.filter((name) => name.startsWith(text.slice(0, text.indexOf('.') + 1)));
  const [[id], [replyTo]] = [find(/^(?:msg|message)id$/, siblings), find(/^(?:in)?replyto$/, siblings)];
  return id === undefined || replyTo === undefined ? { text } : { text, id, replyTo };
};

/** Wireshark's list of packets, which may be sorted by any column. */
const packetList: Shape = (trial) => {
  const names = namesIn([...trial.rows.keys()]);
  if (!isPacketList(names)) return {};
  const entries = (['sender', 'receiver', 'text', 'seq', 'time'] as const).flatMap((role) => {
    const [name, other] = packetColumns(role, names);
    if (name === undefined) return [];
    return [[role, other === undefined ? name : `has(${name}) ? ${name} : ${other}`] as const];
  });
  return trial.messages.length > 0 && !lacksText(trial) ? {} : Object.fromEntries(entries);
};

/** `kubectl logs --prefix --timestamps` lists one pod after the other. */
const timeOfPrefix: Shape = ({ routed, reading }) =>
  reading.timeField === undefined && namesIn(routed).includes(PREFIX_FIELDS.time) ? { time: PREFIX_FIELDS.time } : {};
