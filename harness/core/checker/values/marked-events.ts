/** Writes what the values of an event say into its attributes, where the matcher and the monitor read it. */
import type { Contract, ValueRules } from '../../contract/index.ts';
import type { Attribute, SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { rulesOf } from '../matching/rules.ts';
import { NO_VALUES } from '../matching/value-sets.ts';
import { checkedMarksOf } from '../monitor/values/run-values.ts';
import { EventKinds, shapesOf, type Attributes } from './alike-events.ts';
import type { EventList, EventValues, ValueReader } from './event-values.ts';
import { isTooLong, LIST_MAX } from '../matching/field-values.ts';
import { deliveredEvent } from './first-delivery.ts';
import { MESSAGES_MARK, RUN_MARK, showDrawn, TRACE_MARK, valueMark } from '../matching/value-marks.ts';
import type { Place, Placement } from './run-finder.ts';
import { keyOfRun, type RunName } from './run-table.ts';
import { sizeTestsOf, type SizeTest } from './measured-fields.ts';

/** What was left out or could not be read. */
export interface Omissions {
  readonly leftOut: (why: 'other' | 'unknown', sourced: SourcedEvent) => void;
  /** The diagram needs the size of a value such as `1,250`. */
  readonly inDoubt: (field: string, value: string, sourced: SourcedEvent) => void;
  readonly tooLong: (field: string, sourced: SourcedEvent) => void;
}

/** Gets each marked event. */
export type Take = (sourced: SourcedEvent) => void;

/** Where the marks of one kind of event come from. */
export interface MarkSources {
  /** By mark: the recorded attribute that it repeats. */
  readonly attributes: ReadonlyMap<string, string>;
  /** Whether a mark or an attribute has the same value in all events of the kind. */
  readonly isFixed: (name: string) => boolean;
  readonly runMark: string;
  readonly traceIdMark: string;
  readonly isKeyTraceId: boolean;
}

/** Adds the recorded event with this number, marked like an earlier one. `key` is that of its run. */
export type Copy = (at: number, key: string | undefined) => void;

/** Gets the marked events, in order. */
export interface MarkedSink {
  readonly take: Take;
  /** For the events like the latest one, which was made from the recorded event `at`. */
  readonly copierOf?: ((at: number, sources: MarkSources) => Copy | undefined) | undefined;
}

/** `copies` are for the events without a run and with one. Null if they must be marked one by one. */
interface Kind {
  readonly sources: MarkSources;
  readonly hasDoubt: (at: number) => boolean;
  readonly copies: (Copy | null | undefined)[];
}

interface Marking {
  readonly contract: Contract;
  /** The contract with its values, which says whether they may be shown. */
  readonly shown: Contract;
  readonly rules: ValueRules;
  readonly reader: ValueReader;
  /** The messages whose events the caller must see one by one. */
  readonly watched: readonly number[];
}

interface MarkedField {
  readonly field: number;
  readonly name: string;
  readonly mark: string;
  /** Whether the diagram needs a size that this value lacks. */
  readonly lacksSize: SizeTest | undefined;
}

export class EventMarker {
  readonly #contract: Contract;
  readonly #shown: Contract;
  readonly #reader: ValueReader;
  readonly #placement: Placement | undefined;
  readonly #omissions: Omissions;
  readonly #watched: readonly number[];
  readonly #types: ReadonlyMap<number, string>;
  /** By message: the fields that must have a constant. */
  readonly #constants: ReadonlyMap<number, readonly string[]>;
  /** By message: the fields that it draws, and those that a condition reads from it. */
  readonly #fields: readonly (readonly MarkedField[])[];

  constructor(
    { contract, shown, rules, reader, watched }: Marking,
    placement: Placement | undefined,
    omissions: Omissions,
  ) {
    this.#placement = placement;
    this.#contract = contract;
    this.#shown = shown;
    this.#reader = reader;
    this.#omissions = omissions;
    this.#watched = watched;
    this.#types = new Map(rules.calls.map(([message, { type }]) => [message, type]));
    this.#constants = new Map(
      rules.calls.map(([message, call]) => [
        message,
        call.arguments.flatMap(({ kind, field }) => (kind === 'constant' ? (field ?? []) : [])),
      ]),
    );
    const drawn = rules.calls.flatMap(([message, call]) =>
      call.arguments.map(({ field = '' }) => ({ message, field })),
    );
    const tested = [...rules.fragments.flatMap(({ values }) => values), ...(rules.concurrent ?? [])].flatMap(
      ({ sources }) => sources.flat(),
    );
    const { fields } = reader;
    const sizeTests = sizeTestsOf(rules, fields);
    this.#fields = contract.messages.map(({ index }) =>
      [...drawn, ...rules.definitions, ...tested]
        .filter(({ message, field }) => message === index && field !== '')
        .map(({ field }) => fields.numberOf(field))
        .map((field) => ({ field, name: fields.names[field] ?? '', lacksSize: sizeTests.get(field) }))
        .map((one) => ({ ...one, mark: valueMark(one.name) })),
    );
  }

  /** Without a placement, the events get no key. An event that serves several runs is copied for each. */
  markAll(events: EventList, sink: MarkedSink): void {
    const { take } = sink;
    const kinds = this.#kindsOf(events);
    for (let at = 0; at < events.size; at++) {
      const shares = this.#placement?.shares.get(at);
      if (shares === undefined) this.#markAt(events, at, kinds?.planAt(at), sink);
      for (const share of shares ?? []) {
        const sourced = deliveredEvent(events, share);
        const { typed, values } = this.#reader.read(sourced.event);
        const read = { typed, messages: [share.message], values: share.values ?? values };
        take(this.#marked({ ...sourced, event: withoutLinks(sourced.event) }, read, share.run));
      }
    }
  }

  /** Allows every message of the event's type, because a node that sends a wrong value still has its role. */
  markType(sourced: SourcedEvent): SourcedEvent {
    const { event } = sourced;
    const attributes = { ...event.attributes, [MESSAGES_MARK]: `,${this.#reader.read(event).typed.join()},` };
    return { ...sourced, event: { ...event, attributes } };
  }

  #markAt(events: EventList, at: number, kind: Kind | undefined, { take, copierOf }: MarkedSink): void {
    const place = this.#placement?.places[at];
    if (kind === undefined || typeof place === 'string' || kind.hasDoubt(at)) {
      this.#markOne(events.eventAt(at), place, take);
      return;
    }
    const copy = kind.copies[Number(place !== undefined)];
    if (copy) copy(at, place && keyOfRun(place));
    else this.#markOne(events.eventAt(at), place, take);
    if (copy === undefined) kind.copies[Number(place !== undefined)] = copierOf?.(at, kind.sources) ?? null;
  }

  #kindsOf(events: EventList): EventKinds<Kind> | undefined {
    const shapes = shapesOf(events, this.#reader);
    if (shapes === undefined || shapes.charsMax > 2 * LIST_MAX) return undefined;
    const { computed } = checkedMarksOf(this.#shown);
    const deciding = this.#fields.flat().flatMap(({ field, mark }) => (computed.includes(mark) ? field : []));
    const planOf = (at: number, attributes: Attributes): Kind => {
      const { messages } = this.#reader.read(events.eventAt(at).event);
      const marked = messages
        .flatMap((message) => this.#fields[message] ?? [])
        .flatMap((one) =>
          attributes[one.field] === undefined ? [] : { ...one, attribute: String(attributes[one.field]) },
        );
      const doubts = marked.flatMap(({ lacksSize, attribute }) => {
        const numberAt = shapes.valueNumbersOf(attribute);
        return lacksSize === undefined ? [] : (one: number) => lacksSize(shapes.textOf(numberAt(one)));
      });
      const sources = {
        attributes: new Map(marked.map(({ mark, attribute }) => [mark, attribute])),
        isFixed: (name: string) => computed.includes(name),
        runMark: RUN_MARK,
        traceIdMark: TRACE_MARK,
        isKeyTraceId: this.#isKeyTraceId,
      };
      const hasDoubt = (one: number): boolean => doubts.some((hasOne) => hasOne(one));
      return { sources, hasDoubt, copies: messages.some((one) => this.#watched.includes(one)) ? [null, null] : [] };
    };
    return new EventKinds(events, shapes, this.#reader, { deciding, planOf });
  }

  /** If every drawn event has its run, the key also serves as a trace ID, so that no reply is taken for another run's. */
  get #isKeyTraceId(): boolean {
    return this.#placement?.unplaced.size === 0 && !this.#placement.hasMergedRuns;
  }

  #markOne(sourced: SourcedEvent, place: Place, take: Take): void {
    const read = this.#reader.read(sourced.event);
    if (typeof place !== 'string') take(this.#marked(sourced, read, place));
    else if (this.#isForbidden(sourced.event)) take(this.#marked(sourced, { ...read, messages: [] }, undefined));
    else this.#omissions.leftOut(place, sourced);
  }

  #isForbidden(event: TraceEvent): boolean {
    const label = rulesOf(this.#contract)?.extend({ messages: [0], wrongStatus: [], values: NO_VALUES }, event);
    return (label?.rules?.forbidden.length ?? 0) > 0;
  }

  #marked(sourced: SourcedEvent, read: EventValues, run: RunName | undefined): SourcedEvent {
    const { typed, messages } = read;
    const attributes: Record<string, Attribute> = { ...sourced.event.attributes };
    for (const message of messages) this.#addValues(attributes, message, read, sourced);
    const type = this.#types.get(typed.find((message) => this.#types.has(message)) ?? -1);
    if (type !== undefined) attributes[MESSAGES_MARK] = `,${messages.join()},`;
    const event = { ...sourced.event, label: this.#labelOf(sourced.event, type, read), attributes };
    if (run !== undefined) this.#addRun(event, keyOfRun(run));
    return { ...sourced, event };
  }

  #addRun(event: { traceId?: string; readonly attributes: Record<string, Attribute> }, key: string): void {
    event.attributes[RUN_MARK] = key;
    if (!this.#isKeyTraceId) return;
    if (event.traceId !== undefined) event.attributes[TRACE_MARK] = event.traceId;
    event.traceId = key;
  }

  /** An event with other constants gets them in its label, so that a verdict shows them, unless a rule may need its label. */
  #labelOf({ label }: TraceEvent, type: string | undefined, { typed, messages, values }: EventValues): string {
    const { forbidden, exceptions, ends } = this.#contract;
    if (type === undefined || messages.length > 0 || label.endsWith(')') || (forbidden ?? exceptions ?? ends))
      return label;
    const { fields } = this.#reader;
    const shown = [...new Set(typed.flatMap((message) => this.#constants.get(message) ?? []))].flatMap((field) => {
      const value = values[fields.numberOf(field)];
      return value === undefined ? [] : `${field}=${showDrawn(this.#shown, field, value)}`;
    });
    return shown.length === 0 ? label : `${type}(${shown.join(', ')})`;
  }

  #addValues(attributes: Record<string, Attribute>, message: number, { values }: EventValues, at: SourcedEvent): void {
    for (const { field, name, mark, lacksSize } of this.#fields[message] ?? []) {
      const value = values[field];
      if (isTooLong(value)) this.#omissions.tooLong(name, at);
      else if (value !== undefined) attributes[mark] = value;
      if (lacksSize?.(value) === true) this.#omissions.inDoubt(name, value, at);
    }
  }
}

/** The answer that a run counts need not be the reply to the request that it counts. */
function withoutLinks(event: TraceEvent): TraceEvent {
  const copy = { ...event };
  for (const link of ['id', 'replyTo', 'parent', 'causes', 'traceId'])
    if (link in copy) Reflect.deleteProperty(copy, link);
  return copy;
}
