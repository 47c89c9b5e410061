/** Writes what the values of an event say into its attributes, where the matcher and the monitor read it. */
import { foldLabel, type Contract, type ValueRules } from '../../contract/index.ts';
import type { Attribute, SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { rulesOf } from '../matching/rules.ts';
import { NO_VALUES } from '../matching/value-sets.ts';
import type { EventList, EventValues, ValueReader } from './event-values.ts';
import { isTooLong, typedValue } from './fields.ts';
import { deliveredEvent } from './first-delivery.ts';
import { MESSAGES_MARK, RUN_MARK, showValue, TRACE_MARK, valueMark } from './marks.ts';
import type { Place, RunFinder } from './run-finder.ts';
import type { Instance } from './run-table.ts';

/** What was left out or could not be read. */
export interface Omissions {
  readonly leftOut: (why: 'other' | 'unknown', sourced: SourcedEvent) => void;
  readonly tooLong: (field: string, sourced: SourcedEvent) => void;
}

/** Gets each marked event. */
export type Take = (sourced: SourcedEvent) => void;

interface MarkedField {
  readonly field: number;
  readonly mark: string;
}

export class EventMarker {
  readonly #contract: Contract;
  readonly #reader: ValueReader;
  readonly #omissions: Omissions;
  readonly #types: ReadonlyMap<number, string>;
  /** By message: the fields that must have a constant. */
  readonly #constants: ReadonlyMap<number, readonly string[]>;
  /** By message: the fields that it draws, and those that a condition reads from it. */
  readonly #fields: readonly (readonly MarkedField[])[];

  constructor(contract: Contract, rules: ValueRules, reader: ValueReader, omissions: Omissions) {
    this.#contract = contract;
    this.#reader = reader;
    this.#omissions = omissions;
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
    const tested = rules.fragments.flatMap(({ values }) => values).flatMap(({ sources }) => sources.flat());
    const { fields } = reader;
    this.#fields = contract.messages.map(({ index }) =>
      [...drawn, ...tested]
        .filter(({ message, field }) => message === index && field !== '')
        .map(({ field }) => fields.numberOf(field))
        .map((field) => ({ field, mark: valueMark(fields.names[field] ?? '') })),
    );
  }

  /** Without a finder, the events get no key. An event that serves several runs is copied for each. */
  markAll(events: EventList, finder: RunFinder | undefined, given: Take): void {
    const take = finder?.hasPlacedAll === true && !finder.hasRepeatedKeys ? withTraceIds(given) : given;
    for (let at = 0; at < events.size; at++) {
      const shares = finder?.shares.get(at);
      if (shares === undefined) this.#markOne(events.eventAt(at), finder?.places[at], take);
      for (const share of shares ?? []) {
        const { event, ...place } = deliveredEvent(events, share);
        const read = { ...this.#reader.read(event), messages: [share.message] };
        this.#take({ ...place, event: withoutLinks(event) }, read, share.run.instance, take);
      }
    }
  }

  #markOne(sourced: SourcedEvent, place: Place, take: Take): void {
    const read = this.#reader.read(sourced.event);
    if (typeof place !== 'string') this.#take(sourced, read, place, take);
    else if (this.#isForbidden(sourced.event)) this.#take(sourced, { ...read, messages: [] }, undefined, take);
    else this.#omissions.leftOut(place, sourced);
  }

  #isForbidden(event: TraceEvent): boolean {
    const label = rulesOf(this.#contract)?.extend({ messages: [0], wrongStatus: [], values: NO_VALUES }, event);
    return (label?.rules?.forbidden.length ?? 0) > 0;
  }

  #take(sourced: SourcedEvent, read: EventValues, instance: Instance | undefined, take: Take): void {
    const { typed, messages } = read;
    const attributes: Record<string, Attribute> = Object.assign({}, sourced.event.attributes);
    for (const message of messages) this.#addValues(attributes, message, read, sourced);
    if (instance !== undefined) attributes[RUN_MARK] = instance.key;
    const type = typed.map((message) => this.#types.get(message)).find((one) => one !== undefined);
    if (type !== undefined) attributes[MESSAGES_MARK] = `,${messages.join()},`;
    const event = { ...sourced.event, label: this.#labelOf(sourced.event, type, read), attributes };
    take({ ...sourced, event });
  }

  /** The matcher needs the drawn type. An event with other constants gets them in its label, so that a verdict shows them. */
  #labelOf({ label }: TraceEvent, type: string | undefined, { typed, messages, values }: EventValues): string {
    if (type === undefined) return label;
    if (messages.length > 0) return label === type || foldLabel(label) === foldLabel(type) ? label : type;
    const { fields } = this.#reader;
    const shown = [...new Set(typed.flatMap((message) => this.#constants.get(message) ?? []))].flatMap((field) => {
      const value = values[fields.numberOf(field)];
      return value === undefined ? [] : `${field}=${showValue(field, value)}`;
    });
    return shown.length === 0 ? label : `${type}(${shown.join(', ')})`;
  }

  #addValues(attributes: Record<string, Attribute>, message: number, { values }: EventValues, at: SourcedEvent): void {
    for (const { field, mark } of this.#fields[message] ?? []) {
      const value = values[field];
      if (isTooLong(value)) this.#omissions.tooLong(this.#reader.fields.names[field] ?? '', at);
      else if (value !== undefined) attributes[mark] = typedValue(value);
    }
  }
}

/** If every drawn event has its run, the key serves as a trace ID, so that no reply is taken for that of another run. */
const withTraceIds =
  (take: Take): Take =>
  (sourced) => {
    const { traceId, attributes = {} } = sourced.event;
    const key = attributes[RUN_MARK];
    // `#take` has just made this event.
    if (key !== undefined) Object.assign(sourced.event, { traceId: String(key) });
    if (key !== undefined && traceId !== undefined) Object.assign(attributes, { [TRACE_MARK]: traceId });
    take(sourced);
  };

/** The answer that a run counts need not be the reply to the request that it counts. */
function withoutLinks(event: TraceEvent): TraceEvent {
  const copy = { ...event };
  for (const link of ['id', 'replyTo', 'parent', 'causes', 'traceId'])
    if (link in copy) Reflect.deleteProperty(copy, link);
  return copy;
}
