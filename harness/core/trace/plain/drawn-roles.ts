/** Decides which drawn fields lose the role that their name suggests. In `Hello(seq)`, `seq` is not the log's order. */
import { groupsOf } from '../../base/collections/index.ts';
import { foldValueName } from '../../contract/index.ts';
import type { DrawnFields } from '../drawn-fields.ts';
import type { FieldMap } from './field-keys.ts';
import { foldField, hasRole, lastPartOf, REQUIRED_ROLES, type Role } from './fields.ts';
import { guessEnds } from './guess-ends.ts';
import { numberOfTime, textFor, textNamed, type Row } from './layout.ts';
import { isTime } from './times.ts';
import { hasNativeEnds } from './reading.ts';
import { namesIn } from './shapes.ts';
import type { Trial } from './trial.ts';

/** The first records of a trace. */
export interface Sample {
  /** Reads them so that these fields have no role, unless the user gave them one. */
  readonly read: (values: readonly string[]) => Trial;
  /** The number of the file that has a record. */
  readonly fileOf: (record: number | undefined) => number | undefined;
  readonly hasMore: boolean;
}

/** The reading in which the drawn fields are values. `kept` has the folded names of those that are, beside any role. */
export function yieldToDiagrams(sample: Sample, drawn: DrawnFields): { trial: Trial; kept: ReadonlySet<string> } {
  let trial = sample.read([]);
  const values: string[] = [];
  const tryAsValue = (name: string, gainMin: number): void => {
    const next = sample.read([...values, name]);
    if (fitOf(next, drawn) - fitOf(trial, drawn) < gainMin) return;
    values.push(name);
    trial = next;
  };
  const written = namesIn([...trial.rows.keys()]);
  const present = written.filter((name) => drawn.has(name));
  // `transfer(from, to)` does not take away the only sender and receiver.
  for (const name of present.filter(mayBeRequired)) tryAsValue(name, 1);
  const carried = present.filter((name) => isCarried(name, trial, drawn));
  const later = sample.hasMore ? drawn.names.filter((name) => !written.map(foldValueName).includes(name)) : [];
  for (const name of carried) if (hasGuessedRole(name, trial, sample)) tryAsValue(name, 0);
  const unseen = later.filter(mayHaveRole);
  if (unseen.length > 0) trial = sample.read([...values, ...unseen]);
  return { trial, kept: new Set([...carried, ...later].map(foldValueName)) };
}

/** Reads a log that has no usual ends by a pair such as `src_nf` and `dst_nf`, if their values are drawn participants. */
export function withDrawnEnds(read: (ends: FieldMap) => Trial, drawn: DrawnFields): Trial {
  const trial = read({});
  if (trial.routed.length > 0) return trial;
  const { sender = '', receiver = '' } = guessEnds(trial);
  if (
    !/^(?:src|source|from)(\w+) (?:dst|dest|destination|target|to)\1$/u.test(
      [sender, receiver].map(foldField).join(' '),
    )
  )
    return trial;
  const isDrawn = (row: Row): boolean => [sender, receiver].every((end) => drawn.namesParticipant(textNamed(end, row)));
  return [...trial.rows.keys()].some(isDrawn) ? read({ sender, receiver }) : trial;
}

const mayBeRequired = (name: string): boolean =>
  [...REQUIRED_ROLES, 'node' as const, 'peer' as const].some((role) => hasRole(foldField(name), role));

const mayHaveRole = (name: string): boolean => mayBeRequired(name) || GUESSES.some(([role]) => hasRole(name, role));

/** Counts the messages, and their texts and ends that the diagrams name. */
function fitOf({ messages, converter }: Trial, drawn: DrawnFields): number {
  const named = messages.filter((row) => drawn.namesArrow(converter.textOf(row)));
  const ends = messages.flatMap((row) => [textFor('sender', row), textFor('receiver', row)]);
  return messages.length + named.length + ends.filter((end) => drawn.namesParticipant(String(end))).length;
}

/** Whether an arrow gets its value from this field, and not from a nested one, or from the text `Hello(7)`. */
function isCarried(name: string, { messages, converter }: Trial, drawn: DrawnFields): boolean {
  const isNamesake = (other: string): boolean => other !== name && foldField(lastPartOf(other)) === foldField(name);
  return messages.some((row) => {
    const text = converter.textOf(row);
    if (textNamed(name, row) === '' || !drawn.isReadFrom(text, name)) return false;
    return !text.endsWith(')') && !row.layout.names.some(isNamesake);
  });
}

type Evidence = (name: string, trial: Trial, sample: Sample) => boolean;

const hasGuessedRole: Evidence = (name, trial, sample) => {
  const [, isConfirmed] = GUESSES.find(([role]) => hasRole(foldField(name), role)) ?? [];
  return isConfirmed === undefined
    ? [trial.fields.kind, trial.fields.time].includes(name)
    : !isConfirmed(name, trial, sample);
};

/** Every message has a timestamp there, and each file is sorted by it. */
const isClock: Evidence = (name, { messages, rows }, { fileOf }) =>
  messages.every((row) => isTime(textNamed(name, row)) && row.layout.candidatesFor('time').length === 1) &&
  groupsOf(messages, (row) => fileOf(rows.get(row))).every((own) =>
    isSorted(own.map((row) => numberOfTime(textNamed(name, row)))),
  );

/** Two falling times are too few to show that the newest event is listed first. */
function isSorted(times: readonly number[]): boolean {
  const steps = times.slice(1).map((time, at) => time - Number(times[at]));
  return steps.every((step) => step >= 0) || (steps.length > 1 && steps.every((step) => step < 0));
}

/** A door's `direction` is `in` or `out` too, but only a message is received. */
const namesEnds: Evidence = (name, { messages, reading }) =>
  reading.hasBothEnds && messages.some((row) => /^(?:rec|rcv|rx)/iu.test(textNamed(name, row)));

/** Some message names one that came the other way. The `replyTo` of a comment names one that went the same way. */
const linksReplies: Evidence = (name, { messages }) => {
  const keyOf = (row: Row, roles: readonly Role[]): string => roles.map((role) => textFor(role, row)).join('\n');
  const calls = new Set(messages.map((row) => keyOf(row, ['ID', 'sender', 'receiver'])));
  return messages.some((row) => textNamed(name, row) !== '' && calls.has(keyOf(row, ['call', 'receiver', 'sender'])));
};

/** The roles that change the order or the kind of events, and what confirms each for a drawn field. */
const GUESSES: readonly (readonly [Role, Evidence])[] = [
  ['position', (_name, { messages }) => messages.some(({ layout }) => hasNativeEnds(layout.names))],
  ['time', isClock],
  ['kind', namesEnds],
  ['call', linksReplies],
  ['parent', () => false],
];
