/** Finds the values that tell the runs of a log apart. */
import { append, getOrCompute } from '../../../core/base/collections/index.ts';
import { foldValueName } from '../../../core/contract/index.ts';
import {
  FIELD_KEYS,
  hasField,
  phraseOf,
  stampRangeIn,
  tokensOf,
  type LogRecord,
  type TextRange,
  type Token,
} from '../../../core/trace/index.ts';
import { withCapture, type Choice } from './choices.ts';

/** A value that the lines of several arrows share. */
export interface RunKey {
  readonly name: string;
  readonly values: ReadonlySet<string>;
  /** The word that all values begin with. In a phrase, `sensor-{run}` leaves out the lines of other clients. */
  readonly prefix: string;
}

/** A value in a record. Its `slot` is the same in all records of one logging statement. */
interface Value extends TextRange {
  readonly text: string;
  readonly slot: string;
  /** The word before it. */
  readonly anchor: string;
  /** The name before its `=` or `:`. */
  readonly field: string | undefined;
}

/** The lines of one second or of one duration are no run. */
const TIME = /^\d{4}-\d\d-\d\d|^\d\d:\d\d:\d\d(?!:)|^\d+\.\d+(?:[mµnu]?s)?$|^\d+[mµnu]?s$/u;
const UNNAMED = 'run';
const KEYS_MAX = 3;
const SEEDS_MAX = 40;
const LINES_MAX = 500;
/** This share of an arrow's lines must have a value of the key. */
const SHARE_MIN = 0.8;
/** An expression reads these names from the event itself. */
const RESERVED = [...FIELD_KEYS.filter((name) => name !== 'id'), 'from', 'to', 'label', 'in', 'true', 'false', 'null'];

function valuesIn({ text }: LogRecord): readonly Value[] {
  const stamp = stampRangeIn(text) ?? { start: 0, end: 0 };
  const isTime = (token: Token): boolean =>
    (token.end > stamp.start && token.start < stamp.end) || TIME.test(token.text);
  const values: Value[] = [];
  let [anchor, count] = ['', 0];
  for (const token of tokensOf(text).filter((one) => !isTime(one))) {
    const field = /(\w+)(?:"?[=:] ?["']?)$/.exec(text.slice(Math.max(0, token.start - 40), token.start))?.[1];
    if (!token.isValue) [anchor, count] = [token.text, 0];
    // In `m41`, the letter says what the number is.
    const letter = /^[a-z](?=\d+$)/.exec(token.text)?.[0];
    const bare = { ...token, start: token.start + 1, text: token.text.slice(1) };
    if (token.isValue) values.push({ ...token, anchor, field, slot: field ?? `${anchor} ${count++}` });
    if (letter !== undefined && field === undefined) values.push({ ...bare, anchor, field, slot: `letter ${letter}` });
  }
  return values;
}

const slotsOfChoice = new WeakMap<Choice['lines'], ReadonlyMap<string, readonly Value[]>>();

const slotsOf = ({ lines }: Choice): ReadonlyMap<string, readonly Value[]> =>
  getOrCompute(slotsOfChoice, lines, () => {
    const slots = new Map<string, Value[]>();
    for (const value of lines.slice(0, LINES_MAX).flatMap(valuesIn)) append(slots, value.slot, value);
    return slots;
  });

const textsOf = (values: readonly Value[]): ReadonlySet<string> => new Set(values.map(({ text }) => text));

/** One line alone may have a small number by chance, unless it is the value of a field. */
const isTelling = (value: Value | undefined): boolean =>
  value !== undefined && (value.text.length > 2 || value.field !== undefined);

/** The values of the slot that has the key. Of several, the field of that name, or else the one with the most values. */
function slotWith(choice: Choice, { name, values }: Omit<RunKey, 'prefix'>): readonly Value[] | undefined {
  const needed = SHARE_MIN * Math.min(LINES_MAX, choice.lines.length);
  const rankOf = (slot: readonly Value[]): number => textsOf(slot).size + (slot[0]?.field === name ? LINES_MAX : 0);
  return [...slotsOf(choice).values()]
    .filter((slot) => slot.filter(({ text }) => values.has(text)).length >= needed)
    .filter((slot) => textsOf(slot).size > 1 || isTelling(slot[0]))
    .sort((one, other) => rankOf(other) - rankOf(one))[0];
}

/** The keys that most of these arrows have, the best first. `drawn` are the names that the diagram has for values. */
export function runKeysOf(choices: readonly Choice[], drawn: readonly string[]): readonly RunKey[] {
  const seeds = choices.flatMap((choice) => [...slotsOf(choice).values()]).filter((slot) => textsOf(slot).size > 1);
  const keys = seeds.slice(0, SEEDS_MAX).map((seed) => {
    const values = textsOf(seed);
    const slots = choices.map((choice) => slotWith(choice, { name: String(seed[0]?.field), values }) ?? []);
    const name = nameOf(
      slots.flatMap(([first]) => first ?? []),
      drawn,
    );
    const arrows = slots.filter(({ length }) => length > 0).length;
    const prefix = name === UNNAMED ? prefixOf([...values]) : '';
    return { name, values, prefix, arrows, rank: Number(drawn.includes(name)) + values.size / (2 * LINES_MAX) };
  });
  // A line without the key may be given to any run, which hides a bug.
  const most = Math.max(2, choices.length / 2 + 0.5, ...keys.map(({ arrows }) => arrows));
  const ranked = keys.filter(({ arrows }) => arrows >= most).sort((one, other) => other.rank - one.rank);
  const texts = ranked.map(({ values }) => [...values].slice(0, 3).join());
  return ranked.filter((_, at) => texts.indexOf(String(texts[at])) === at).slice(0, KEYS_MAX);
}

/** The drawn `orderId` is the value of `order_id=7` and of `for order 7`. */
function nameOf(values: readonly Value[], drawn: readonly string[]): string {
  const said = values.flatMap(({ field, anchor }) => [field ?? anchor, `${field ?? anchor}id`]).map(foldValueName);
  const names = [drawn.find((name) => said.includes(foldValueName(name))), ...values.map(({ field }) => field)];
  return names.find((name) => name !== undefined && /^[A-Za-z_]\w*$/.test(name) && !RESERVED.includes(name)) ?? UNNAMED;
}

function prefixOf(values: readonly string[]): string {
  const prefix = /^\p{L}+[-_]/u.exec(String(values[0]))?.[0] ?? '';
  return values.every((value) => value.startsWith(prefix)) ? prefix : '';
}

/** The phrase of a choice, with the key as a value unless its lines have a field of that name. */
export function phraseWithKey(choice: Choice, key: RunKey | undefined): string {
  const { example, ranges, phrase } = choice;
  if (key === undefined || hasField(example, key.name) || ranges.some(({ name }) => name === key.name)) return phrase;
  const slot = slotWith(choice, key)?.[0]?.slot;
  const { text, kept, value } = [example, ...choice.lines.slice(0, LINES_MAX)]
    .map((line) => ({
      text: line.text,
      kept: rangesIn(line, choice),
      value: valuesIn(line).find((one) => one.slot === slot),
    }))
    .find((one) => one.kept && key.values.has(String(one.value?.text))) ?? { text: '' };
  if (kept === undefined || value === undefined) return phrase;
  const start = value.start + key.prefix.length;
  const others = kept.filter((range) => range.name === undefined || range.start !== value.start);
  return phraseOf(text, withCapture(text, others, { start, end: value.end, name: key.name }));
}

/** The example may lack the key. A phrase without stars and values is found in another line by its text. */
function rangesIn(line: LogRecord, { example, ranges, phrase }: Choice): Choice['ranges'] | undefined {
  const start = line.text.indexOf(phrase);
  if (line === example) return ranges;
  return start < 0 ? undefined : [{ start, end: start + phrase.length }];
}
