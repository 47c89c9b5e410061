/** Changes to a diagram and its log that must not reverse the verdict. */
import { BATCH_EVENTS } from '../../../core/checker/index.ts';
import { Dice } from './dice.ts';
import { nodeOf } from './logs.ts';
import { byTime, entriesOf, type Entry, type Message } from './model.ts';

export interface Change {
  readonly name: string;
  readonly editEntries?: (log: readonly Entry[], seed: string) => Entry[];
  readonly editLog?: (text: string) => string;
  readonly editDiagram?: (text: string) => string;
  /** Correct requests are appended until they have sent this many messages. */
  readonly appendedMessages?: number;
  /** The log is read as a stream, and checked in partitions if it has more events than this. */
  readonly batchEvents?: number;
}

export const IN_PARTITIONS: Change = { name: 'check in partitions', batchEvents: 1 };
export const ENLARGE: Change = { name: 'enlarge', appendedMessages: BATCH_EVENTS, batchEvents: BATCH_EVENTS };
const APPEND_RUN: Change = { name: 'append a run', appendedMessages: 1 };

const DRAWN_FIELDS =
  /\b(?:jobId|amount|sealed|counter|successor|price|ticketId|ownerId|colour|ripe|grade|index|upTo|entries)\b/g;
const DRAWN_LABELS = /(?<=: )\w+/g;

/** Words that mean something to the reader or the checker, and one that does not. */
const FIELD_NAMES =
  'id seq type status time key token error ok name code result state kind size value parent target source zork';
const LABELS =
  'id seq type status time key token error ok retry send receive request response timeout failed get begin zork';

/** Fields that a logger adds to each line. */
const LOGGER_FIELDS: Record<string, (entry: Entry, line: number) => unknown> = {
  level: () => 'info',
  host: (entry) => `${nodeOf(entry).toLowerCase()}.internal`,
  thread: (_, line) => `pool-${new Dice(line).integer(1, 3)}`,
  elapsedMs: (_, line) => new Dice(line).integer(0, 20),
  id: (_, line) => `line-${line}`,
  bytes: ({ message }) => new Dice(message.sent).integer(40, 400),
  status: () => 'ok',
};

/** Undrawn messages, each made from the message before it. */
const UNDRAWN_MESSAGES: Record<string, (before: Message) => Pick<Message, 'from' | 'to' | 'fields' | 'request'>> = {
  'between others': () => ({ from: 'Probe', to: 'Gauge', fields: {} }),
  'along an arrow': ({ from, to }) => ({ from, to, fields: {} }),
  'against an arrow': ({ from, to }) => ({ from: to, to: from, fields: {} }),
  'with the ID': ({ from, to, fields, request }) => ({
    from: to,
    to: from,
    fields: { jobId: fields['jobId'] },
    request,
  }),
};

/** A renamed field, and one other change. */
export function randomChanges(dice: Dice, diagram: string): Change[] {
  const other = dice.pick([renameLabel, addField, addMessage, () => APPEND_RUN]);
  return [renameField(dice, diagram), other(dice, diagram)];
}

const wordsIn = (diagram: string, pattern: RegExp): string[] => [...diagram.matchAll(pattern)].map(([word]) => word);

function renameField(dice: Dice, diagram: string): Change {
  return rename(dice.pick([...new Set(wordsIn(diagram, DRAWN_FIELDS))]), dice.pick(FIELD_NAMES.split(' ')));
}

function renameLabel(dice: Dice, diagram: string): Change {
  return rename(dice.pick(wordsIn(diagram, DRAWN_LABELS)), dice.pick(LABELS.split(' ')));
}

function rename(old: string, name: string): Change {
  const pattern = new RegExp(`\\b${old}\\b`, 'g');
  // A name is compared strictly if it ends in Id or is in braces, so a renamed ID gets braces.
  const drawn = old.endsWith('Id') ? `{${name}}` : name;
  return {
    name: `rename ${old} to ${name}`,
    editLog: (text) => text.replaceAll(pattern, name),
    editDiagram: (text) => text.replaceAll(pattern, drawn),
  };
}

function addField(dice: Dice): Change {
  const [name, valueOf] = dice.pick(Object.entries(LOGGER_FIELDS));
  const withField = (entry: Entry, line: number): Entry => {
    const fields = { ...entry.message.fields, [name]: valueOf(entry, line) };
    return { ...entry, message: { ...entry.message, fields } };
  };
  return { name: `add the field ${name}`, editEntries: (log) => log.map(withField) };
}

function addMessage(dice: Dice): Change {
  const [name, messageAfter] = dice.pick(Object.entries(UNDRAWN_MESSAGES));
  return {
    name: `add a message ${name}`,
    editEntries(log, seed) {
      const { message, time } = new Dice(seed, 'unrelated').pick(log);
      const added = { ...messageAfter(message), text: 'Metrics', sent: time + 1e-4, received: time + 2e-4 };
      return [...log, ...entriesOf([added])].sort(byTime);
    },
  };
}
