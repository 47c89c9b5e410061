/** Reads the values of events once for all that differ only in values that decide nothing. */
import type { EventList, EventShapes, ValueReader } from './event-values.ts';

/** By field: the attribute that has its value. Undefined for a field that is the same in all those events. */
export type Attributes = readonly (string | undefined)[];

interface Shape<Plan> {
  readonly attributes: Attributes;
  readonly deciding: readonly ((at: number) => number)[];
  readonly plans: Map<number | string, Plan>;
}

/** Further combinations of deciding values get no plan. */
const PLANS_MAX = 1_000;
/** No value of a trace begins with this. */
const STAND_IN = '\0\uffff';

/** Whether plans are worth making. A field such as `entries.index` is computed, and so is no attribute. */
export const shapesOf = ({ size, shapes }: EventList, { fields }: ValueReader): EventShapes | undefined =>
  shapes !== undefined && 2 * shapes.count <= size && !fields.names.some((name) => name.includes('.'))
    ? shapes
    : undefined;

/** A plan for each kind of event. Events of one kind have the same shape, and the same values in the deciding fields. */
export class EventKinds<Plan> {
  readonly #events: EventList;
  readonly #shapes: EventShapes;
  readonly #reader: ValueReader;
  readonly #planning: Planning<Plan>;
  readonly #byShape: (Shape<Plan> | undefined)[];

  constructor(events: EventList, shapes: EventShapes, reader: ValueReader, planning: Planning<Plan>) {
    this.#events = events;
    this.#shapes = shapes;
    this.#reader = reader;
    this.#planning = planning;
    this.#byShape = Array.from({ length: shapes.count });
  }

  planAt(at: number): Plan | undefined {
    const { attributes, deciding, plans } = (this.#byShape[this.#shapes.numberAt(at)] ??= this.#shapeAt(at));
    const key = deciding.length < 2 ? (deciding[0]?.(at) ?? 0) : deciding.map((numberAt) => numberAt(at)).join();
    if (plans.size >= PLANS_MAX) return plans.get(key);
    return plans.get(key) ?? plans.getOrInsertComputed(key, () => this.#planning.planOf(at, attributes));
  }

  /** Reading an event with stand-ins for its values shows which attribute each field comes from. */
  #shapeAt(at: number): Shape<Plan> {
    const { event } = this.#events.eventAt(at);
    const standIns = this.#shapes.varyingAt(at).map((name) => [name, STAND_IN + name] as const);
    const { typed, values } = this.#reader.read({
      ...event,
      attributes: { ...event.attributes, ...Object.fromEntries(standIns) },
    });
    const attributes = Array.from(values, (value) => standIns.find(([, standIn]) => standIn === value)?.[0]);
    const fields = new Set([...this.#reader.testedFieldsOf(typed), ...this.#planning.deciding]);
    const deciding = [...fields].flatMap((field) => attributes[field] ?? []).map(this.#shapes.valueNumbersOf);
    return { attributes, deciding, plans: new Map() };
  }
}

/** `deciding` are the fields whose values a plan depends on, apart from those that choose an event's arrow. */
interface Planning<Plan> {
  readonly deciding: readonly number[];
  readonly planOf: (at: number, attributes: Attributes) => Plan;
}
