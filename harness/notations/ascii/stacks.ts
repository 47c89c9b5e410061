/** Reads the messages that protocol figures stack on one arrow, as in the TLS RFCs. */
import { cellAt, type Canvas } from './cells/canvas.ts';
import type { DrawnMessage } from './messages.ts';
import type { Reports } from './reports.ts';

interface Figure {
  readonly canvas: Canvas;
  readonly reports: Reports;
}

/** The rows of one message. `offset` counts the rows of the label above them. */
interface Entry {
  readonly offset: number;
  readonly rows: [string, ...string[]];
}

/** `Finished`, `{Certificate*}`, `[Application Data]`, `server_hello` or `Hello (cookie)`, but no sentence or header. */
const NAME = /^[{[]?(?:\p{L}[\w-]*|\p{Lu}[\w-]*(?: \p{Lu}[\w-]*){1,3})\*?[}\]]?\*?(?: ?\(.*\)| \+ .*)?$/u;
/** An extension such as `+ key_share`, or a comment in parentheses. */
const ADDITION = /^(?:[+&]|\((?!.*\*\)$))/u;
/** Braces and brackets say how a message is encrypted. With a small letter, `{id}` is a placeholder. */
const ENCLOSED = /^[{[(](\p{Lu}[\w -]*)[}\])]$/u;
const OPTIONAL = /(?<=^[{[(]?\p{L}(?:[\w -]*\w)?[}\]]?)\*(?=[}\])]?$| [(+])/u;

/** In columns of text, each name in a flight is a message. */
export const unstackFlights = (messages: readonly DrawnMessage[], figure: Figure): readonly DrawnMessage[] =>
  messages.flatMap((message) => unstack(message, figure));

/** Between lifelines, several rows are usually one wrapped label. They are split only if some label is clearly a stack. */
export function unstackLabels(messages: readonly DrawnMessage[], figure: Figure): readonly DrawnMessage[] {
  // A receipt refers to the indexes of other messages.
  const hasOvertaking = messages.some(({ received }) => received !== null);
  return !hasOvertaking && messages.some(isClearStack) ? unstackFlights(messages, figure) : messages;
}

/** Capitalized names, of which one has a star; or at least three, of which one is like `ServerHello`. */
function isClearStack({ text }: DrawnMessage): boolean {
  const names = entriesOf(text).map(({ rows: [name] }) => name);
  if (names.length < 2 || !names.every((name) => /^[{[]?\p{Lu}/u.test(name))) return false;
  const hasCompound = names.some((name) => /\p{Ll}\p{Lu}/u.test(name));
  return names.some((name) => OPTIONAL.test(name)) || (names.length > 2 && hasCompound);
}

/** None unless every row is a name or an addition to one. */
function entriesOf(text: string): readonly Entry[] {
  const entries: Entry[] = [];
  for (const [offset, row] of text.split('\n').entries()) {
    const last = entries.at(-1);
    if (last !== undefined && ADDITION.test(row)) last.rows.push(row);
    else if (NAME.test(row.replace(/^\((.*)\)$/u, '$1'))) entries.push({ offset, rows: [row] });
    else return [];
  }
  return entries;
}

function unstack(message: DrawnMessage, figure: Figure): readonly DrawnMessage[] {
  const entries = entriesOf(message.text);
  const isStack = entries.length > 1;
  // The directions of an arrow with two heads are unordered, which holds for one message each.
  if (entries.length === 0 || (isStack && message.together !== null)) return [message];
  const note = `the names on this arrow are read as ${entries.length} messages, from top to bottom`;
  if (isStack) figure.reports.add('ASC159', cellAt(message.labelTop, 0), note);
  return entries.map((entry) => ({ ...message, ...labelOf(entry), at: placeOf(entry, message, figure) }));
}

function labelOf({ rows }: Entry): Pick<DrawnMessage, 'text' | 'spellings' | 'isOptional'> {
  const [drawn, ...additions] = rows;
  const unstarred = drawn.replace(OPTIONAL, '');
  const name = unstarred.replace(ENCLOSED, '$1');
  const text = [name, ...additions].join('\n');
  const whole = rows.join('\n');
  const spellings = new Set([whole, whole.replaceAll('*', ''), unstarred, name.replace(/ \+ .*/u, '')]);
  spellings.delete(text);
  return { text, spellings: [...spellings], isOptional: unstarred !== drawn };
}

function placeOf(
  { offset, rows: [name] }: Entry,
  message: DrawnMessage,
  { canvas, reports }: Figure,
): DrawnMessage['at'] {
  if (offset === 0) return message.at;
  for (let row = message.labelTop + offset; row <= message.row + offset + 1; row++) {
    const column = canvas.text(row, 0, canvas.width).indexOf(name);
    if (column >= 0) return reports.placeOf(row, column);
  }
  return message.at;
}
