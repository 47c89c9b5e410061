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
}

/** A value in a record. Its `slot` is the same in all records of one logging statement. */
interface Value extends TextRange {
  readonly text: string;
  readonly slot: string;
  /** The name before its `=` or `:`. */
  readonly field: string | undefined;
}

/** The lines of one second or of one duration are no run. */
const TIME = /^\d{4}-\d\d-\d\d|^\d\d:\d\d:\d\d(?!:)|^\d+\.\d+(?:[mµnu]?s)?$|^\d+[mµnu]?s$/u;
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
    if (token.isValue) values.push({ ...token, field, slot: field ?? `${anchor} ${count++}` });
    if (letter !== undefined && field === undefined) values.push({ ...bare, field, slot: `letter ${letter}` });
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

/** The values of the slot that has the key. Of several, the field of that name, or else the one with the most values. */
function slotWith(choice: Choice, { name, values }: RunKey): readonly Value[] | undefined {
  const needed = SHARE_MIN * Math.min(LINES_MAX, choice.lines.length);
  const rankOf = (slot: readonly Value[]): number => textsOf(slot).size + (slot[0]?.field === name ? LINES_MAX : 0);
  return [...slotsOf(choice).values()]
    .filter((slot) => slot.filter(({ text }) => values.has(text)).length >= needed)
    .filter((slot) => slot.length === 1 || textsOf(slot).size > 1)
    .sort((one, other) => rankOf(other) - rankOf(one))[0];
}

/** The keys that most of these arrows have, the best first. `drawn` are the names that the diagram has for values. */
export function runKeysOf(choices: readonly Choice[], drawn: readonly string[]): readonly RunKey[] {
  const seeds = choices.flatMap((choice) => [...slotsOf(choice).values()]).filter((slot) => textsOf(slot).size > 1);
  const keys = seeds.slice(0, SEEDS_MAX).map((seed) => {
    const values = textsOf(seed);
    const slots = choices.map((choice) => slotWith(choice, { name: String(seed[0]?.field), values }) ?? []);
    const name = nameOf(
      slots.flatMap(([first]) => first?.field ?? []),
      drawn,
    );
    const arrows = slots.filter(({ length }) => length > 0).length;
    return { name, values, arrows, rank: arrows + Number(drawn.includes(name)) / 2 + values.size / (4 * LINES_MAX) };
  });
  const ranked = keys
    .filter(({ arrows }) => arrows > 1 && 2 * arrows > choices.length)
    .sort((one, other) => other.rank - one.rank);
  const texts = ranked.map(({ values }) => [...values].slice(0, 3).join());
  return ranked.filter((_, at) => texts.indexOf(String(texts[at])) === at).slice(0, KEYS_MAX);
}

function nameOf(fields: readonly string[], drawn: readonly string[]): string {
  const own = drawn.find((name) => fields.map(foldValueName).includes(foldValueName(name)));
  return (
    [own, ...fields].find((name) => name !== undefined && /^[A-Za-z_]\w*$/.test(name) && !RESERVED.includes(name)) ??
    'run'
  );
}

/** The phrase of a choice, with the key as a value unless its lines have a field of that name. */
export function phraseWithKey(choice: Choice, key: RunKey | undefined): string {
  const { example, ranges, phrase } = choice;
  if (key === undefined || hasField(example, key.name) || ranges.some(({ name }) => name === key.name)) return phrase;
  const slot = slotWith(choice, key)?.[0]?.slot;
  const value = valuesIn(example).find((one) => one.slot === slot);
  if (value === undefined) return phrase;
  const others = ranges.filter(({ name, start }) => name === undefined || start !== value.start);
  return phraseOf(example.text, withCapture(example.text, others, { ...value, name: key.name }));
}
