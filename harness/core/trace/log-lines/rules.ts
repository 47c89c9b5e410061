/** The rules of a binding that name lines: `since`, and `forbid` with a `line`. */
import { visibleText } from './records/shaped-lines.ts';
import type { Contract } from '../../contract/index.ts';
import { LOG_TEXT } from '../added-attributes.ts';
import type { TextValues } from '../plain/text-values/text-values.ts';
import { traceIdIn, type LineEvent } from './events.ts';
import { addText, fieldsIn } from './fields.ts';
import type { Log, LogRecord } from './types.ts';
import { compilePhrase, type Finder } from './phrases.ts';
import { nearestTo } from './records/clock.ts';
import type { Sequence } from './streams.ts';

/**
 * Leaves out all before the first line with a phrase. A writer without that line loses the records that are older than
 * the earliest such line. Undefined if no line has it.
 */
export function sequencesSince(phrase: string, all: readonly Sequence[], log: Log): readonly Sequence[] | undefined {
  const { store, calendar } = log;
  const find = compilePhrase(phrase);
  const starts = all.map(({ numbers }) => numbers.find((number) => find(store.at(number).text) !== undefined));
  if (starts.every((start) => start === undefined)) return undefined;
  const moments = starts.flatMap((start) => (start === undefined ? [] : [calendar.momentOf(store.at(start).stamp)]));
  const isEarlier = (number: number): boolean => {
    const own = calendar.momentOf(store.at(number).stamp);
    return moments.every((one) => one && own?.periodMs === one.periodMs && nearestTo(one.ms, own) < one.ms);
  };
  return all.map(({ numbers, ...sequence }, at) => {
    const first = starts[at] ?? numbers.find((number) => !isEarlier(number));
    if (first === undefined) return { ...sequence, numbers: [] };
    return { ...sequence, numbers: numbers.slice(numbers.indexOf(first)), first: fromLineWith(find, store.at(first)) };
  });
}

/** The lines of a start-up often have no time, and so form one record. */
function fromLineWith(find: Finder, record: LogRecord): LogRecord {
  const lines = record.raw.split('\n');
  const at = Math.max(
    0,
    lines.findIndex((line) => find(visibleText(line)) !== undefined),
  );
  const raw = lines.slice(at).join('\n');
  return { ...record, raw, text: visibleText(raw), line: record.line + at };
}

/** Gives the events of a record that break a `forbid`. `isDrawn`: the record is also an arrow. */
export type ForbiddenLines = (record: LogRecord, isDrawn: boolean, values: TextValues) => readonly LineEvent[];

/** The events of forbidden lines have no participant at either end. */
export function forbiddenLines(contracts: readonly Contract[]): ForbiddenLines {
  const rules = contracts
    .flatMap(({ forbidden = [] }) => forbidden)
    .flatMap(({ phrases = [], match, unlessDrawn = false }) =>
      phrases.map((phrase) => ({ find: compilePhrase(phrase), text: String(match.label), unlessDrawn })),
    );
  return (record, isDrawn, values) =>
    rules.flatMap(({ find, text, unlessDrawn }) => {
      const found = isDrawn && unlessDrawn ? undefined : find(record.text);
      if (found === undefined) return [];
      const fields = new Map(fieldsIn(record, values)).set(LOG_TEXT, record.text);
      for (const [name, value] of found.values) addText(fields, name, value, values);
      return { sender: 'outside', receiver: 'outside', text, ...traceIdIn(fields), fields };
    });
}
