import { receivedDomainOf } from '../../core/trace/proven-order.ts';
import type { Repeat, Variation } from '../../core/trace/log-lines/index.ts';
import type { SourcedEvent } from '../../core/trace/types.ts';
import { IntColumn } from './columns.ts';
import {
  DOMAIN,
  EVENT_KINDS,
  EVENT_POINTS,
  FROM,
  ID,
  LABEL,
  PARENT,
  RECEIVED_DOMAIN,
  REPLY_TO,
  TO,
  TRACE_ID,
} from './event-fields.ts';
import type { LineScanner } from './line-scanner.ts';
import { repeaterOf, typeOfValue } from './repeated-events.ts';
import { UNWANTED } from './segments.ts';
import { longer, type Text, type Texts } from './texts.ts';
import { HAS, SHAPE, type TraceIndex } from './trace-index.ts';

const SAMPLES_MAX = 500;
/** Attribute names whose lookup is cached, for traces that put IDs into names. */
const NAMES_CACHED_MAX = 10_000;

/** The numeric fields of an event. An absent time is NaN, and an absent `receivedSeq` or `point` is -1. */
type Positions = Pick<LineScanner, 'seq' | 'receivedSeq' | 'time' | 'receivedTime' | 'kind' | 'point'>;

/** Appends events to an index, from scanned lines or from objects. Both give the same columns. */
export class IndexWriter {
  readonly index: TraceIndex;
  readonly #attributeNumbers = new Map<string, number>();
  /** These texts are long and are never read back, so they stay out of `index.texts`, which would encode each. */
  readonly #extras = new Map<string, number>();
  #shape = new Int32Array(64);
  #length = 0;
  #flags = 0;

  constructor(index: TraceIndex) {
    this.index = index;
  }

  /** The position of an attribute in `index.attributes`, or `UNWANTED`. */
  readonly attributeNumber = (name: string): number => {
    let number = this.#attributeNumbers.get(name);
    if (number !== undefined) return number;
    const { projection, identifiers, attributes } = this.index;
    if (projection.isKept?.(name) === true) identifiers.getOrInsertComputed(name, () => new IntColumn());
    const attribute = { name, isMatched: projection.isMatched(name), column: identifiers.get(name) ?? null };
    number = attribute.isMatched || attribute.column !== null ? attributes.push(attribute) - 1 : UNWANTED;
    if (number !== UNWANTED || this.#attributeNumbers.size < NAMES_CACHED_MAX) this.#attributeNumbers.set(name, number);
    return number;
  };

  /** Appends a scanned line. Returns true if the caller should add the parsed event to `index.samples`. */
  addLine(scanner: LineScanner, view: DataView, line: number): boolean {
    const { index } = this;
    const { texts, ids, values, size } = index;
    this.#begin(scanner, scanner.status < 0 ? undefined : scanner.status);
    this.#shape[SHAPE.from] = intern(texts, scanner, view, FROM);
    this.#shape[SHAPE.to] = intern(texts, scanner, view, TO);
    this.#shape[SHAPE.label] = intern(texts, scanner, view, LABEL);
    for (let at = 0; at < scanner.attributes; at++) this.#addScannedAttribute(scanner, view, at);
    const domain = intern(texts, scanner, view, DOMAIN);
    index.domain.set(size, domain);
    index.receivedDomain.set(size, intern(texts, scanner, view, RECEIVED_DOMAIN) || domain);
    this.#link(
      intern(ids, scanner, view, REPLY_TO),
      intern(ids, scanner, view, PARENT),
      intern(values, scanner, view, TRACE_ID),
    );
    const knownIds = ids.size;
    return this.#end(intern(ids, scanner, view, ID), knownIds, line);
  }

  /** Appends an event. Events with different `extra` texts get different shapes. */
  addEvent(sourced: SourcedEvent, extra = ''): void {
    const { index } = this;
    const { texts, ids, values, size } = index;
    const { event, source, line } = sourced;
    const { seq, receivedSeq = -1, time = NaN, receivedTime = NaN, causes = [] } = event;
    const attributes = index.projection.attributesOf?.(event) ?? event.attributes ?? {};
    const point = event.point === undefined ? -1 : EVENT_POINTS.indexOf(event.point);
    this.#begin({ seq, receivedSeq, time, receivedTime, kind: EVENT_KINDS.indexOf(event.kind), point }, event.status);
    this.#flags |= Number(event.isKindInferred === true) * HAS.inferredKind;
    this.#shape[SHAPE.from] = texts.numberOfName(event.from);
    this.#shape[SHAPE.to] = texts.numberOfName(event.to);
    this.#shape[SHAPE.label] = texts.numberOfName(event.label);
    if (extra !== '' && !index.projection.readsPosition)
      this.#shape[SHAPE.extra] = this.#extras.getOrInsertComputed(extra, () => this.#extras.size + 1);
    for (const name of Object.keys(attributes)) {
      const number = this.attributeNumber(name);
      const attribute = number === UNWANTED ? undefined : index.attributes[number];
      if (attribute === undefined) continue;
      const value = attributes[name];
      this.#addAttribute(
        number,
        typeOfValue(value),
        (attribute.column === null ? texts : values).numberOf(String(value)),
      );
    }
    if (source !== index.name) index.source.set(size, texts.numberOf(source));
    index.domain.set(size, internString(texts, event.domain));
    index.receivedDomain.set(size, internString(texts, receivedDomainOf(event)));
    if (causes.length > 0) this.#addCauses(causes);
    this.#link(internString(ids, event.replyTo), internString(ids, event.parent), internString(values, event.traceId));
    const knownIds = ids.size;
    if (this.#end(internString(ids, event.id), knownIds, line)) index.samples.push(sourced);
  }

  /** Appends further events like the latest one. Undefined if they may have other shapes. */
  repeaterOf(latest: SourcedEvent, variation: Variation): Repeat | undefined {
    return repeaterOf(this.index, latest, variation);
  }

  /** Appends an event of an index with the same tables, in a known shape. The caller has set its identifiers. */
  addCopy(other: TraceIndex, at: number, shape: number): void {
    const { index } = this;
    const { size } = index;
    const flags = other.flagsOf(at);
    index.seq.set(size, other.seq.get(at));
    if (flags & HAS.receivedSeq) index.receivedSeq.set(size, other.receivedSeq.get(at));
    if (flags & HAS.time) index.time.set(size, other.time.get(at));
    if (flags & HAS.receivedTime) index.receivedTime.set(size, other.receivedTime.get(at));
    index.source.set(size, other.source.get(at));
    index.domain.set(size, other.domain.get(at));
    index.receivedDomain.set(size, other.receivedDomain.get(at));
    if (other.causes.get(at) !== 0) this.#addCauses(Array.from(other.causesOf(at), (id) => other.ids.decode(id)));
    index.replyTo.set(size, flags & HAS.replyTo ? index.ids.numberFrom(other.ids, other.replyTo.get(at)) : 0);
    index.parent.set(size, index.ids.numberFrom(other.ids, other.parent.get(at)));
    const knownIds = index.ids.size;
    this.#number(index.ids.numberFrom(other.ids, other.id.get(at)), knownIds, other.line.get(at));
    index.shape.set(size, shape);
  }

  #addCauses(causes: readonly string[]): void {
    const { index } = this;
    const list = Int32Array.from(causes, (cause) => index.ids.numberOf(cause));
    index.causes.set(index.size, index.causeLists.find(list, list.length) + 1);
  }

  #begin({ seq, receivedSeq, time, receivedTime, kind, point }: Positions, status: number | undefined): void {
    const { index } = this;
    const { size } = index;
    const flags =
      (receivedSeq < 0 ? 0 : HAS.receivedSeq) |
      (Number.isNaN(time) ? 0 : HAS.time) |
      (Number.isNaN(receivedTime) ? 0 : HAS.receivedTime) |
      (status === undefined ? 0 : HAS.status);
    index.seq.set(size, seq);
    if (flags & HAS.receivedSeq) index.receivedSeq.set(size, receivedSeq);
    if (flags & HAS.time) index.time.set(size, time);
    if (flags & HAS.receivedTime) index.receivedTime.set(size, receivedTime);
    const code = status ?? 0;
    this.#shape[SHAPE.status] = (code & 0xffffff) === code ? code : -index.texts.numberOf(String(code));
    this.#shape[SHAPE.extra] = index.projection.readsPosition ? size : 0;
    this.#flags = flags | kind | ((point + 1) << 3);
    this.#length = SHAPE.attributes;
  }

  #addScannedAttribute(scanner: LineScanner, view: DataView, at: number): void {
    const { attributes, texts, values } = this.index;
    const number = scanner.attributeWants[at] ?? 0;
    const table = attributes[number]?.column === null ? texts : values;
    const text = table.numberAt(
      view,
      scanner.attributeStarts[at] ?? 0,
      scanner.attributeEnds[at] ?? 0,
      scanner.attributeKeys[at] ?? 0,
    );
    this.#addAttribute(number, scanner.attributeTypes[at] ?? 0, text);
  }

  #addAttribute(number: number, type: number, text: Text): void {
    const attribute = this.index.attributes[number];
    attribute?.column?.set(this.index.size, text);
    if (this.#length + 2 > this.#shape.length) this.#shape = longer(this.#shape, 2 * this.#length);
    this.#shape[this.#length++] = 4 * number + type;
    // Of an identifier attribute, the shape records only whether it is empty, because an empty identifier counts as
    // absent.
    this.#shape[this.#length++] = attribute?.isMatched === true ? text : Math.min(text, 1);
  }

  #link(replyTo: Text, parent: Text, traceId: Text): void {
    const { index } = this;
    index.replyTo.set(index.size, replyTo);
    index.parent.set(index.size, parent);
    index.traceId.set(index.size, traceId);
    this.#flags |= (replyTo && HAS.replyTo) | (parent && HAS.parent) | (traceId && HAS.traceId);
  }

  /** Returns the number of the new event. */
  #number(id: Text, knownIds: number, line: number): number {
    const { index } = this;
    const event = index.size++;
    if (id !== 0 && id < knownIds) index.hasIrregularIds = true;
    index.setId(event, id);
    index.line.set(event, line);
    return event;
  }

  #end(id: Text, knownIds: number, line: number): boolean {
    const { index } = this;
    const event = this.#number(id, knownIds, line);
    this.#shape[SHAPE.flags] = this.#flags | (id && HAS.id);
    const knownShapes = index.shapes.size;
    const shape = index.shapes.find(this.#shape, this.#length);
    index.shape.set(event, shape);
    if (shape === knownShapes) index.firstOfShape.set(shape, event);
    return shape === knownShapes && shape < SAMPLES_MAX;
  }
}

const intern = (table: Texts, scanner: LineScanner, view: DataView, field: number): Text =>
  scanner.has(field)
    ? table.numberAt(view, scanner.starts[field] ?? 0, scanner.ends[field] ?? 0, scanner.keys[field] ?? 0)
    : 0;

const internString = (table: Texts, text: string | undefined): Text => (text === undefined ? 0 : table.numberOf(text));
