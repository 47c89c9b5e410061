/** Finds the values that many templates share, and that may be the IDs of runs. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { UNIT_OF_TIME } from '../../../core/base/words/index.ts';
import type { TextRange } from '../../../core/trace/index.ts';
import type { Line, Template } from './templates.ts';

/** One slot of a template. */
interface Column {
  readonly template: Template;
  readonly at: number;
  /** The text that all its values begin with, and that is left out of them, such as `m` in `m41`. */
  readonly prefix: string;
  /** The word and the punctuation before it. */
  readonly context: string;
  /** The values of its first lines. */
  readonly values: readonly string[];
}

/** Where each template has the ID of a run. */
export interface RunKey {
  readonly columns: ReadonlyMap<Template, Column>;
  /** The IDs of the runs. */
  readonly ids: ReadonlySet<string>;
}

/** The lines of one second or of one duration are no run. */
const TIME = /^\d{4}-\d\d-\d\d|^\d\d:\d\d:\d\d(?!:)|^\d+\.\d+(?:[mµnu]?s)?$|^\d+[mµnu]?s$/u;
const TIME_UNIT = new RegExp(`^ ${UNIT_OF_TIME}`, 'u');
const SEEDS_MAX = 40;
const VALUES_MAX = 200;
const TEMPLATES_MAX = 500;
/** Numbers up to this one are equal by chance. */
const SMALL_MAX = 20;

/** Where a line has the ID of its run. */
export function idRangeIn({ template, tokens }: Line, { columns }: RunKey): TextRange | undefined {
  const column = columns.get(template);
  const token = column && tokens[column.at];
  return token && { start: token.start + column.prefix.length, end: token.end };
}

/** The ID of a line's run. */
export function idOf(line: Line, key: RunKey): string | undefined {
  const range = idRangeIn(line, key);
  return range && line.record.text.slice(range.start, range.end);
}

/** The possible keys of a log. Values such as `sensor-7` give one key with their prefix, and one without. */
export class Keys {
  readonly #forms: readonly (readonly Column[])[];

  constructor(templates: readonly Template[]) {
    const frequent = templates.toSorted((one, other) => other.lines.length - one.lines.length).slice(0, TEMPLATES_MAX);
    const whole = frequent.flatMap(columnsOf);
    this.#forms = [whole, whole.map(withoutPrefix)];
  }

  /** One for each distinct set of values that some slot has. */
  all(): readonly RunKey[] {
    const keys = this.#forms.flatMap((columns) => {
      const varying = columns.filter(({ values }) => new Set(values).size > 1);
      const seeds = groupsOf(varying, ({ values }) => [...new Set(values)].sort().join());
      return seeds
        .sort((one, other) => other.length - one.length)
        .slice(0, SEEDS_MAX)
        .map(([seed]) => keyOf(idsOf(seed), seed.context, columns));
    });
    return groupsOf(keys, signatureOf).map(([first]) => first);
  }

  /** The key that has these IDs. */
  with(ids: ReadonlySet<string>): RunKey | undefined {
    const keys = this.#forms.map((columns) => {
      const seed = columns.find(({ values }) => values.every((value) => ids.has(value)));
      return keyOf(ids, seed?.context, columns);
    });
    return keys.sort((one, other) => other.columns.size - one.columns.size).find(({ columns }) => columns.size > 0);
  }
}

/** Unless the key has one of these templates, adds the slot of each that has the most IDs, and mostly IDs. */
export function withColumnsOf(templates: readonly Template[], key: RunKey): RunKey {
  const { ids, columns } = key;
  const countOf = ({ values }: Column): number => new Set(values).intersection(ids).size;
  const fitting = (templates.some((template) => columns.has(template)) ? [] : templates)
    .flatMap(columnsOf)
    .flatMap((column) => [column, withoutPrefix(column)])
    .filter((column) => countOf(column) > Math.max(1, new Set(column.values).size / 2));
  const bestLast = fitting.reverse().sort((one, other) => countOf(one) - countOf(other));
  return { ids, columns: new Map([...columns, ...bestLast.map((column) => [column.template, column] as const)]) };
}

/** Equal for keys that give equal phrases. */
export const signatureOf = ({ columns }: RunKey): string =>
  [...columns.values()]
    .map(({ template, at, prefix }) => `${template.example.index} ${at} ${prefix}`)
    .sort()
    .join();

function columnsOf(template: Template): readonly Column[] {
  const { tokens, record } = template.example;
  const lines = template.lines.slice(0, VALUES_MAX);
  return template.slots.flatMap((at) => {
    const [before, token] = [tokens[at - 1], tokens[at]];
    const word = template.fixed.includes(at - 1) ? before?.text : '';
    const context = `${word}${record.text.slice(before?.end, token?.start)}`;
    const values = lines.map((line) => String(line.tokens[at]?.text));
    const isTime = TIME.test(String(token?.text)) || TIME_UNIT.test(record.text.slice(token?.end));
    return isTime ? [] : { template, at, prefix: '', context, values };
  });
}

function withoutPrefix(column: Column): Column {
  const [prefix = ''] = /^\p{L}[\p{L}_-]*(?=\d+$)/u.exec(String(column.values[0])) ?? [];
  const hasPrefix = ({ tokens }: Line): boolean => String(tokens[column.at]?.text).replace(/\d+$/, '') === prefix;
  if (prefix === '' || !column.template.lines.every(hasPrefix)) return column;
  return { ...column, prefix, context: prefix, values: column.values.map((value) => value.slice(prefix.length)) };
}

const idsOf = ({ template, at, prefix }: Column): ReadonlySet<string> =>
  new Set(template.lines.map(({ tokens }) => String(tokens[at]?.text.slice(prefix.length))));

/** Whether its values are words, such as search terms or names, which may come again. */
export const hasWords = ({ ids }: RunKey): boolean => [...ids].some((id) => !/\d/.test(id));

/** Whether no line occurs twice with one ID, and none is likely to. */
export const isUsedOnce = (key: RunKey): boolean =>
  !hasWords(key) && [...key.columns.values()].every((column) => idsOf(column).size === column.template.lines.length);

/** The number of IDs in all lines. `ids` has those of one template, which some runs may lack. */
export const idCount = ({ columns }: RunKey): number =>
  new Set([...columns.values()].flatMap((column) => [...idsOf(column)])).size;

/** Of each template, the slot that mostly has these IDs. */
function keyOf(ids: ReadonlySet<string>, context: string | undefined, columns: readonly Column[]): RunKey {
  const isDistinctive = [...ids].some((id) => !(Number(id) <= SMALL_MAX));
  const fitOf = (column: Column): number => {
    const { values } = column;
    const shared = values.filter((value) => ids.has(value));
    if (shared.length < values.length / 2) return 0;
    if (column.context === context) return 1.1;
    const distinct = new Set(shared).size;
    // A short value counts only if the whole sets agree, and a constant only in a rare line.
    const isShort = shared.some(({ length }) => length <= 2);
    const isChance = isShort
      ? !isDistinctive || distinct < 0.75 * Math.min(ids.size, VALUES_MAX)
      : distinct === 1 && values.length > 2;
    return isChance ? 0 : shared.length / values.length;
  };
  const fitting = columns.map((column) => ({ column, fit: fitOf(column) })).filter(({ fit }) => fit > 0);
  const bestLast = fitting.reverse().sort((one, other) => one.fit - other.fit);
  return { ids, columns: new Map(bestLast.map(({ column }) => [column.template, column])) };
}
