/** Applies values to a trace that is checked in partitions. */
import type { Contract } from '../core/contract/index.ts';
import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { readByValues, type ValueReading } from '../core/checker/values/read-by-values.ts';
import type { ValueTrace } from '../core/checker/values/survey.ts';
import { isMark, isValueMark } from '../core/checker/matching/value-marks.ts';
import { checkedMarksOf } from '../core/checker/monitor/values/run-values.ts';
import { indexMarked } from './copied-events.ts';
import type { Projection, TraceIndex } from './indexing/index.ts';
import { fieldsInWords, projectionOf } from './partition/projection.ts';

/** The result of `check` for the trace as its values read it. Undefined if no value applies. */
export function resultByValues(
  contract: Contract,
  trace: () => ValueTrace,
  check: (reading: ValueReading) => PartitionResult,
): PartitionResult | undefined {
  const reading = readByValues(contract, trace);
  if (reading === undefined) return undefined;
  const { plan } = reading;
  const result = check(reading);
  const { warnings, limit } = reading.leftOut();
  const builder = new ResultBuilder(true);
  builder.add({ ...result, tables: withoutValueMarks(result.tables) });
  builder.count(contract.valueSettings?.isOfOperations === true ? 'spanValues' : 'values', JSON.stringify(plan), plan);
  for (const warning of warnings) builder.count('warnings', warning.key, warning, warning.count);
  if (limit !== undefined) builder.addReason(limit);
  builder.count(
    'totals',
    'events',
    'events',
    trace().size - (result.tables.totals?.find(({ key }) => key === 'events')?.count ?? 0),
  );
  return builder.build();
}

/** A stored result masks attributes by their names, so it must not have their copies. */
export function withoutValueMarks(tables: PartitionResult['tables']): PartitionResult['tables'] {
  const text = JSON.stringify(tables, (name, value: unknown) => (isValueMark(name) ? undefined : value));
  // Results are plain JSON.
  return JSON.parse(text) as PartitionResult['tables'];
}

/** The events of an index. Those of one shape have the same attribute names. */
export const traceOfIndex = (index: TraceIndex): ValueTrace => ({
  size: index.size,
  eventAt: (at) => index.eventAt(at),
  shapes: {
    count: index.shapes.size,
    numberAt: (at) => index.shape.get(at),
    varyingAt: (at) => index.varyingAt(at),
    valueNumbersOf(attribute) {
      const column = index.identifiers.get(attribute);
      return (at) => column?.get(at) ?? 0;
    },
    valueCount: index.values.size,
    textOf: (text) => index.values.decode(text),
    charsMax: index.values.bytesMax,
  },
  get examples() {
    return Array.from({ length: index.shapes.size }, (_, shape) => index.eventAt(index.firstOfShape.get(shape)));
  },
});

/** The index of a reading's events. */
export const indexOfReading = (recorded: TraceIndex, { contract, forEach }: ValueReading): TraceIndex =>
  indexMarked(recorded, projectionOfMarks(contract), forEach);

/** A value that a condition or expression uses is part of an event's shape. */
export function projectionOfMarks(contract: Contract): Projection {
  const projection = projectionOf([contract]);
  const isMatched = (name: string): boolean =>
    projection.isMatched(name) || checkedMarksOf(contract).computed.includes(name);
  const isKept = (name: string): boolean =>
    !isMatched(name) && (isMark(name) || fieldsInWords(contract).some((fields) => fields.isRead(name)));
  return { ...projection, isMatched, isKept };
}
