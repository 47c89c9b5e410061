import type { Attribute, SourcedEvent, TraceEvent } from '../../core/trace/types.ts';
import { CountingColumn, FloatColumn, IntColumn } from './columns.ts';
import { EVENT_KINDS, EVENT_POINTS } from './event-fields.ts';
import { AS_NUMBER, AS_STRING } from './line-scanner.ts';
import { NumberLists } from './number-lists.ts';
import { Texts, type Text } from './texts.ts';

/** Which attributes an index keeps, and how. */
export interface Projection {
  /** Whether an attribute's value affects matching, which makes it part of an event's shape. */
  readonly isMatched: (attribute: string) => boolean;
  /** Attributes that identify something. They are stored per event, so different values can share a shape. */
  readonly identifiers: readonly string[];
  /** Whether another attribute is stored like an identifier. */
  readonly isKept?: (attribute: string) => boolean;
  /** The attributes to store for a parsed event, if they are not just its own. */
  readonly attributesOf?: (event: TraceEvent) => TraceEvent['attributes'];
  /** The events in which `attributesOf` reads this attribute, as one of `READ_IN` or 0. Such a line must be parsed. */
  readonly readersOf?: (attribute: string) => number;
  /** True if matching reads `seq` or `time`. Every event then has its own shape. */
  readonly readsPosition: boolean;
}

/** An attribute that the index keeps. */
export interface IndexedAttribute {
  readonly name: string;
  readonly isMatched: boolean;
  readonly column: IntColumn | null;
}

/** Offsets in a shape. Attributes follow as pairs: `4 * attribute + type`, and the value. */
export const SHAPE = { from: 0, to: 1, label: 2, flags: 3, status: 4, extra: 5, attributes: 6 } as const;

/** Shape flags for the optional fields that are present. Bits 0 to 2 hold the kind, bits 3 and 4 the point. */
export const HAS = {
  receivedSeq: 32,
  time: 64,
  receivedTime: 128,
  status: 256,
  id: 512,
  replyTo: 1024,
  parent: 2048,
  traceId: 4096,
  inferredKind: 8192,
  /** The column `replyTo` holds an inferred link. */
  likelyReplyTo: 16384,
} as const;

/** The bits of the flags that hold the kind. */
export const KIND_BITS = 7;

/** Stands for an event that is not in the trace. */
export const NO_EVENT = -1;

/**
 * A trace in columns of numbers, without the attributes that no contract reads. Events are numbered from 0. Events that
 * differ only in position, time, IDs and identifier attributes share a shape, so they need to be matched only once.
 */
export class TraceIndex {
  size = 0;
  /** Interns names, labels and matched attribute values. Text 0 is the empty string, and stands for an absent field. */
  readonly texts: Texts;
  /** Interns trace IDs and the values of identifier attributes. */
  readonly values: Texts;
  /** Interns event IDs. */
  readonly ids = new Texts();
  readonly shapes = new NumberLists();
  readonly attributes: IndexedAttribute[] = [];

  readonly shape = new IntColumn();
  readonly source = new IntColumn();
  readonly line = new CountingColumn();
  readonly seq = new CountingColumn();
  readonly receivedSeq = new FloatColumn();
  readonly time = new FloatColumn();
  readonly receivedTime = new FloatColumn();
  readonly domain = new IntColumn();
  /** Equal to `domain` unless the event names another one. */
  readonly receivedDomain = new IntColumn();
  readonly id = new IntColumn();
  readonly replyTo = new IntColumn();
  readonly parent = new IntColumn();
  readonly traceId = new IntColumn();
  /** One more than the number of a list in `causeLists`. */
  readonly causes = new IntColumn();
  readonly causeLists = new NumberLists();
  readonly identifiers: Map<string, IntColumn>;

  /** The first event of each shape. */
  readonly firstOfShape = new IntColumn();
  /** The first event of each shape, up to a limit, with all its attributes. They are used for spelling suggestions. */
  readonly samples: SourcedEvent[] = [];
  /** The events themselves, if they are in memory anyway. */
  originals: readonly SourcedEvent[] | undefined;
  /** True if an ID is used twice, or is referred to before its event. */
  hasIrregularIds = false;

  /** One more than the number of the event with each ID. */
  readonly #eventOfId = new IntColumn();
  readonly name: string;
  readonly projection: Projection;

  /** With the `tables` of another index, equal texts have equal numbers in both. */
  constructor(name: string, projection: Projection, tables = { texts: new Texts(), values: new Texts() }) {
    this.texts = tables.texts;
    this.values = tables.values;
    this.name = name;
    this.projection = projection;
    this.identifiers = new Map(projection.identifiers.map((attribute) => [attribute, new IntColumn()]));
  }

  /** The event with an interned ID, or `NO_EVENT`. */
  eventOf(id: Text): number {
    return this.#eventOfId.get(id) - 1;
  }

  setId(event: number, id: Text): void {
    this.id.set(event, id);
    if (id !== 0) this.#eventOfId.set(id, event + 1);
  }

  /** An index of the same events, in which they can get other shapes and links. It shares all other columns. */
  copyWithoutShapes(): TraceIndex {
    const copy = new TraceIndex(this.name, this.projection);
    const { shapes, shape, firstOfShape, id, replyTo } = copy;
    id.assign(this.id);
    replyTo.assign(this.replyTo);
    copy.#eventOfId.assign(this.#eventOfId);
    return Object.assign(copy, this, { shapes, shape, firstOfShape, id, replyTo, originals: undefined });
  }

  /** The column that an identifier is read from. `traceId` is the event's field, unless it has such an attribute. */
  columnOf(name: string): IntColumn | undefined {
    const isField = name === 'traceId' && this.attributes.every((attribute) => attribute.name !== name);
    return isField ? this.traceId : this.identifiers.get(name);
  }

  /** The attributes that an event has. */
  attributesAt(event: number): readonly IndexedAttribute[] {
    const items = [...this.shapes.itemsOf(this.shape.get(event))].slice(SHAPE.attributes);
    return items.flatMap((code, at) => (at % 2 === 0 ? (this.attributes[code >> 2] ?? []) : []));
  }

  /** The names of those that may differ between the events of its shape. */
  varyingAt(event: number): readonly string[] {
    return this.attributesAt(event).flatMap(({ name, isMatched }) => (isMatched ? [] : name));
  }

  flagsOf(event: number): number {
    return this.shapes.at(this.shape.get(event), SHAPE.flags);
  }

  /** The interned IDs in an event's `causes`. */
  causesOf(event: number): Int32Array {
    const list = this.causes.get(event);
    return list === 0 ? NO_CAUSES : this.causeLists.itemsOf(list - 1);
  }

  /** Rebuilds an event, with the attributes of the projection. */
  eventAt(at: number): SourcedEvent {
    const original = this.originals?.[at];
    if (original !== undefined) return original;
    const { texts, ids } = this;
    const flags = this.flagsOf(at);
    const event = this.#rebuildContent(at);
    this.#addLinks(event, at, flags);
    if (flags & HAS.receivedSeq) event.receivedSeq = this.receivedSeq.get(at);
    if (flags & HAS.receivedTime) event.receivedTime = this.receivedTime.get(at);
    const domain = this.domain.get(at);
    if (domain !== 0) event.domain = texts.stringOf(domain);
    if (this.receivedDomain.get(at) !== domain) event.receivedDomain = texts.stringOf(this.receivedDomain.get(at));
    if (this.causes.get(at) !== 0) event.causes = Array.from(this.causesOf(at), (id) => ids.decode(id));
    return { event, source: texts.stringOf(this.source.get(at)) || this.name, line: this.line.get(at) };
  }

  #addLinks(event: MutableEvent, at: number, flags: number): void {
    const { ids } = this;
    if (flags & HAS.id) event.id = ids.decode(this.id.get(at));
    if (flags & HAS.likelyReplyTo) event.likelyReplyTo = ids.decode(this.replyTo.get(at));
    if (flags & HAS.replyTo) event.replyTo = ids.decode(this.replyTo.get(at));
    if (flags & HAS.parent) event.parent = ids.decode(this.parent.get(at));
  }

  /** Rebuilds the fields of an event that patterns and expressions can read. */
  contentAt(at: number): TraceEvent {
    return this.originals?.[at]?.event ?? this.#rebuildContent(at);
  }

  #rebuildContent(at: number): MutableEvent {
    const { texts, shapes } = this;
    const shape = this.shape.get(at);
    const flags = shapes.at(shape, SHAPE.flags);
    const event: MutableEvent = {
      seq: this.seq.get(at),
      from: texts.stringOf(shapes.at(shape, SHAPE.from)),
      to: texts.stringOf(shapes.at(shape, SHAPE.to)),
      kind: EVENT_KINDS[flags & KIND_BITS] ?? 'self',
      label: texts.stringOf(shapes.at(shape, SHAPE.label)),
      attributes: this.#rebuildAttributes(at, shape),
    };
    const point = (flags >> 3) & 3;
    if (point > 0) event.point = EVENT_POINTS[point - 1] ?? 'both';
    const status = shapes.at(shape, SHAPE.status);
    if (flags & HAS.status) event.status = status >= 0 ? status : Number(texts.stringOf(-status));
    if (flags & HAS.traceId) event.traceId = this.values.decode(this.traceId.get(at));
    if (flags & HAS.time) event.time = this.time.get(at);
    if (flags & HAS.inferredKind) event.isKindInferred = true;
    return event;
  }

  #rebuildAttributes(at: number, shape: number): Record<string, Attribute> {
    const { shapes } = this;
    const attributes: Record<string, Attribute> = {};
    for (let offset: number = SHAPE.attributes; offset < shapes.lengthOf(shape); offset += 2) {
      const code = shapes.at(shape, offset);
      const { name = '', column = null } = this.attributes[code >> 2] ?? {};
      const text =
        column === null ? this.texts.stringOf(shapes.at(shape, offset + 1)) : this.values.stringOf(column.get(at));
      const value = (code & 3) === AS_STRING ? text : (code & 3) === AS_NUMBER ? Number(text) : text === 'true';
      if (name === '__proto__') Object.defineProperty(attributes, name, { value, enumerable: true });
      else attributes[name] = value;
    }
    return attributes;
  }

  /** Puts the events into causal order: the new event `i` is the old event `order[i]`. */
  permute(order: readonly number[]): void {
    const positions = [this.seq, this.receivedSeq, this.time, this.receivedTime, this.domain, this.receivedDomain];
    const links = [this.id, this.replyTo, this.parent, this.traceId, this.causes, ...this.identifiers.values()];
    for (const column of [this.shape, this.source, this.line, ...positions, ...links]) column.permute(order);
    this.hasIrregularIds = false;
    for (let event = this.size - 1; event >= 0; event--) {
      this.setId(event, this.id.get(event));
      this.firstOfShape.set(this.shape.get(event), event);
    }
  }
}

type MutableEvent = { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] };

const NO_CAUSES = new Int32Array(0);
