/** Fills the columns of an index for the lines of one shape, without making their events. */
import type { LogRecord, Repeat, Variation } from '../../core/trace/log-lines/index.ts';
import type { Attribute, SourcedEvent } from '../../core/trace/types.ts';
import type { IntColumn } from './columns.ts';
import { AS_BOOLEAN, AS_NUMBER, AS_STRING } from './line-scanner.ts';
import type { TraceIndex } from './trace-index.ts';

/** How an index stores the type of a value. */
export const typeOfValue = (value: Attribute | undefined): number =>
  typeof value === 'string' ? AS_STRING : typeof value === 'number' ? AS_NUMBER : AS_BOOLEAN;

/** A column whose value each record has. The type of that value is a part of the event's shape. */
interface ReadColumn {
  readonly column: IntColumn;
  readonly read: (record: LogRecord) => Attribute;
  readonly type: number;
}

/** Appends events like `latest`, which is the last one of the index. Undefined if they may have other shapes. */
export function repeaterOf(index: TraceIndex, latest: SourcedEvent, variation: Variation): Repeat | undefined {
  if (!keepsShape(index, latest, variation)) return undefined;
  const varying = readColumnsOf(index, latest, variation);
  const constants = [index.shape, index.source, index.traceId, ...index.identifiers.values()]
    .map((column) => ({ column, value: column.get(index.size - 1) }))
    .filter(({ column, value }) => value !== 0 && varying.every((one) => one.column !== column));
  const hasTime = latest.event.time !== undefined;
  return (record, seq, time) => {
    const { size } = index;
    if (hasTime !== (time !== undefined) || record.source !== latest.source) return false;
    if (!setValues(index, varying, record)) return false;
    for (const { column, value } of constants) column.set(size, value);
    index.seq.set(size, seq);
    if (time !== undefined) index.time.set(size, time);
    index.line.set(size, record.line);
    index.size++;
    return true;
  };
}

function setValues({ values, size }: TraceIndex, columns: readonly ReadColumn[], record: LogRecord): boolean {
  for (const { column, read, type } of columns) {
    const value = read(record);
    if (typeOfValue(value) !== type) return false;
    column.set(size, values.numberOf(String(value)));
  }
  return true;
}

function keepsShape({ projection, attributes }: TraceIndex, { event }: SourcedEvent, variation: Variation): boolean {
  const { attributes: varying, changingNames } = variation;
  const isChanged = attributes.some(
    ({ name, isMatched }) => (isMatched && varying.has(name)) || changingNames.includes(name),
  );
  // What the projection derives from the fields may name them.
  const namesFields = changingNames.length > 0 && projection.attributesOf?.(event) !== event.attributes;
  const hasLinks = (event.id ?? event.parent ?? event.replyTo) !== undefined;
  return !projection.readsPosition && !isChanged && !namesFields && !hasLinks;
}

function readColumnsOf(index: TraceIndex, { event }: SourcedEvent, variation: Variation): readonly ReadColumn[] {
  const { traceId, attributes } = variation;
  const own = [...attributes].flatMap(([name, read]) => {
    const column = index.identifiers.get(name);
    return column === undefined ? [] : { column, read, type: typeOfValue(event.attributes?.[name]) };
  });
  return traceId === undefined ? own : [...own, { column: index.traceId, read: traceId, type: AS_STRING }];
}
