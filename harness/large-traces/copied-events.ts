/** Makes an index of the events that values have marked. Events of one kind are copied column by column. */
import type { Copy, MarkedSink, MarkSources } from '../core/checker/values/marked-events.ts';
import { FIELDS_MARK, type SourcedEvent } from '../core/trace/index.ts';
import { IndexWriter, TraceIndex, type IntColumn, type Projection } from './indexing/index.ts';

/** Indexes the events that `forEach` derives from those of another index. */
export function indexMarked(
  recorded: TraceIndex,
  projection: Projection,
  forEach: (sink: MarkedSink) => void,
): TraceIndex {
  const writer = new IndexWriter(new TraceIndex(recorded.name, projection, recorded));
  forEach({
    take(sourced: SourcedEvent) {
      writer.addEvent(sourced);
    },
    copierOf: (at, sources) => copierOf(writer, recorded, at, sources),
  });
  writer.index.samples.push(...recorded.samples);
  return writer.index;
}

/** The latest event of the writer was made from the recorded event `example`. */
function copierOf(writer: IndexWriter, recorded: TraceIndex, example: number, sources: MarkSources): Copy | undefined {
  const { index } = writer;
  const latest = index.size - 1;
  const varying = recorded.varyingAt(example);
  const originOf = (name: string): IntColumn | undefined => {
    const own = sources.attributes.get(name) ?? name;
    return name === sources.traceIdMark
      ? recorded.traceId
      : varying.includes(own)
        ? recorded.identifiers.get(own)
        : undefined;
  };
  const attributes = index.attributesAt(latest);
  const changesShape = attributes.some(({ name, isMatched }) => isMatched && !sources.isFixed(name) && originOf(name));
  // That mark is a hash of the others.
  if (changesShape || attributes.some(({ name }) => name === FIELDS_MARK) || index.projection.readsPosition)
    return undefined;
  const columns = attributes.flatMap(({ name, column }) => (column === null ? [] : { column, origin: originOf(name) }));
  const copied = [...columns, { column: index.traceId, origin: recorded.traceId }];
  const keyed = [index.identifiers.get(sources.runMark) ?? [], sources.isKeyTraceId ? index.traceId : []].flat();
  const shape = index.shape.get(latest);
  return (at, key) => {
    const { size } = index;
    for (const { column, origin } of copied)
      column.set(size, origin === undefined ? column.get(latest) : origin.get(at));
    const text = key === undefined ? 0 : index.values.numberOf(key);
    if (text !== 0) for (const column of keyed) column.set(size, text);
    writer.addCopy(recorded, at, shape);
  };
}
