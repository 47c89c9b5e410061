import type { Contract, ExpressionProblem } from '../../core/contract/index.ts';
import { normalizeValue } from '../../core/checker/matching/placeholder-values.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { HAS, IntColumn, NumberLists, SHAPE, type TraceIndex } from '../indexing/index.ts';
import { asTemplate, hasValues, type Dispatch, type Template } from './dispatch.ts';
import { TraitReader, type EventTraits, type Slot } from './event-traits.ts';

/** The events that the checker cannot tell apart, except by their values, links and positions. */
export interface EventClass extends EventTraits {
  /** The position in `EventClasses.all`. */
  readonly number: number;
  /** A number that identifies the class across all batches of one check, whereas `number` holds for one index only. */
  readonly id: number;
  readonly flags: number;
  readonly firstEvent: number;
  /**
   * For each of the `slots`: the column of the index that holds its attribute, or null if the value is the same for all
   * events of a shape.
   */
  readonly columns: readonly (IntColumn | null)[];
}

/** The class of a shape or template, and its own slots. Those of a template may have stand-ins for values. */
interface Classified {
  readonly eventClass: EventClass;
  readonly slots: readonly Slot[];
}

/**
 * Classifies the events of an index for one contract. The index gives one shape to events with the same participants,
 * kind, label, status and matched attributes, and the dispatch gives one template to shapes that differ only in
 * names and IDs. So only one event of each template, or else of each shape, is matched.
 */
export class EventClasses {
  readonly all: EventClass[] = [];
  readonly index: TraceIndex;
  /** The messages about expressions that failed on some event. */
  readonly expressionErrors: readonly ExpressionProblem[];
  readonly #reader: TraitReader;
  readonly #ids: Map<string, number>;
  readonly #classOfShape: Int32Array;
  /** For each shape, where the values of its slots begin in `#values`. */
  readonly #valueStarts: Int32Array;
  readonly #values = new IntColumn();
  #valueCount = 0;
  readonly #participants = new Map<number, number>();
  readonly #firstNames = new Map<string, number>();
  /** An outline is a shape without its label and values. */
  readonly #outlines = new NumberLists();
  readonly #byOutline: Map<string, EventClass>[] = [];
  readonly #outline: Int32Array;
  readonly #dispatch: Dispatch | undefined;
  /** By template and flags. The plain events of one template can have several kinds in a diagram. */
  readonly #byTemplate = new Map<Template, Map<number, Classified>>();

  /** `ids` assigns the class IDs, and may be shared between batches. */
  constructor(contract: Contract, index: TraceIndex, ids: Map<string, number>, dispatch?: Dispatch) {
    this.index = index;
    this.#dispatch = dispatch;
    this.#reader = new TraitReader(contract);
    this.#ids = ids;
    this.#classOfShape = new Int32Array(index.shapes.size);
    this.#valueStarts = new Int32Array(index.shapes.size);
    this.#outline = new Int32Array(SHAPE.attributes + index.attributes.length);
    this.#reader.errors.collect(() => {
      for (let shape = 0; shape < index.shapes.size; shape++) this.#addShape(shape);
    });
    this.expressionErrors = this.#reader.errors.remarks();
  }

  of(event: number): EventClass {
    return this.ofShape(this.index.shape.get(event));
  }

  ofShape(shape: number): EventClass {
    const found = this.all[this.#classOfShape[shape] ?? 0];
    if (found === undefined) throw new Error('Every shape was classified in the constructor.');
    return found;
  }

  /** The value of an event's slot, interned in `index.values`. */
  valueAt(event: number, { columns }: EventClass, slot: number): number {
    const column = columns[slot];
    return column ? column.get(event) : this.#values.get((this.#valueStarts[this.index.shape.get(event)] ?? 0) + slot);
  }

  #addShape(shape: number): void {
    const { index } = this;
    const event = index.firstOfShape.get(shape);
    const template = this.#dispatch?.templateAt(event);
    const { eventClass, slots } =
      template === undefined ? this.#classify(shape, index.contentAt(event)) : this.#classifyOnce(shape, template);
    this.#classOfShape[shape] = eventClass.number;
    this.#valueStarts[shape] = this.#valueCount;
    for (const slot of slots)
      this.#values.set(
        this.#valueCount++,
        slot.attribute === null ? index.values.numberOf(this.#valueOf(slot, event)) : 0,
      );
  }

  #valueOf({ role, value }: Slot, event: number): string {
    if (this.#dispatch?.templateAt(event) === undefined || !hasValues(value)) return value;
    const own = this.#dispatch.withValues(value, event);
    return role === 'placeholder' ? normalizeValue(own) : own;
  }

  #classifyOnce(shape: number, template: Template): Classified {
    const { index } = this;
    const byFlags = this.#byTemplate.getOrInsertComputed(template, () => new Map<number, Classified>());
    return byFlags.getOrInsertComputed(index.shapes.at(shape, SHAPE.flags), () =>
      this.#classify(shape, asTemplate(index.contentAt(index.firstOfShape.get(shape)), template)),
    );
  }

  #classify(shape: number, event: TraceEvent): Classified {
    const { index } = this;
    const firstEvent = index.firstOfShape.get(shape);
    const known = (this.#byOutline[this.#outlineOf(shape)] ??= new Map<string, EventClass>());
    const [from = 0, to = 0, flags = 0] = this.#outline;
    const traits = this.#reader.traitsOf(event, (flags & HAS.traceId) !== 0, from !== 0 && to !== 0);
    let found = known.get(traits.key);
    if (found === undefined) {
      const name = JSON.stringify([index.texts.stringOf(from), index.texts.stringOf(to), flags, traits.key]);
      const id = this.#ids.get(name) ?? this.#ids.size;
      this.#ids.set(name, id);
      const columns = traits.slots.map(({ attribute }) => index.columnOf(attribute ?? '') ?? null);
      found = { number: this.all.length, id, flags, firstEvent, columns, ...traits };
      known.set(traits.key, found);
      this.all.push(found);
    }
    return { eventClass: found, slots: traits.slots };
  }

  #outlineOf(shape: number): number {
    const { shapes } = this.index;
    const outline = this.#outline;
    outline[0] = this.#participant(shapes.at(shape, SHAPE.from));
    outline[1] = this.#participant(shapes.at(shape, SHAPE.to));
    outline[2] = shapes.at(shape, SHAPE.flags);
    let length = 3;
    for (let offset: number = SHAPE.attributes; offset < shapes.lengthOf(shape); offset += 2)
      outline[length++] = shapes.at(shape, offset);
    return this.#outlines.find(outline, length);
  }

  /** All names that the contract does not use count as 0, and the members of a group as one, so that many clients have few classes. */
  #participant(text: number): number {
    return this.#participants.getOrInsertComputed(text, () => {
      const name = this.#reader.participantOf(this.index.texts.stringOf(text));
      return name === '' ? 0 : this.#firstNames.getOrInsertComputed(name, () => text);
    });
  }
}
