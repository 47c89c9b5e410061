/** Makes the events of one writer's records: by the rules, or by the plan that they gave for the record's shape. */
import type { Contract } from '../../contract/index.ts';
import type { MappedField } from '../plain/field-map.ts';
import { attributeName } from '../plain/convert.ts';
import { NumberSample } from '../plain/text-values/number-spelling.ts';
import { TextValues } from '../plain/text-values/text-values.ts';
import type { SourcedEvent } from '../types.ts';
import { LineConverter, type Shared } from './converter.ts';
import type { LineEvent } from './events.ts';
import { entriesIn } from './fields.ts';
import { valueUnder, type IdExceptions } from './id-exceptions.ts';
import type { Runs } from './keyless.ts';
import type { LineMatcher } from './matcher.ts';
import { partsOf } from './parts.ts';
import { NO_SHAPE } from './plans/by-shape.ts';
import { eventFrom, fieldsOf, type PlannedEvent } from './plans/planned-events.ts';
import { Plans, type Plan } from './plans/plans.ts';
import { Clock } from './records/clock.ts';
import type { ForbiddenLines } from './rules.ts';
import { RecentRuns } from './recent-runs.ts';
import { recordOf, type Sequence } from './streams.ts';
import type { Tally } from './tally.ts';
import type { Target } from './targets.ts';
import { traceEventOf, withMappedRoles } from './trace-events.ts';
import type { Log, LogRecord, RunId } from './types.ts';
import type { Repeat, Variation } from './variations.ts';
import type { ValuePatterns } from './worded-values.ts';

/** What holds for all records of one reading. */
export interface Setting extends Runs {
  readonly log: Log;
  readonly contracts: readonly Contract[];
  readonly matcher: LineMatcher;
  readonly mapped: readonly MappedField[];
  readonly forbidden: ForbiddenLines;
  /** The roles that `--field` or a phrase names. */
  readonly roles: ReadonlySet<string>;
  /** The messages that both ends log. */
  readonly paired: ReadonlySet<Target>;
  readonly lacksStart: boolean;
  readonly runId: RunId;
  /** Has the spellings of that ID, unless there is none, or it is a trace ID already. */
  readonly idNames: readonly string[];
  readonly traceIdOfRun: (value: unknown) => string;
  readonly worded: ValuePatterns;
  readonly shapeOf: (number: number, record: LogRecord) => number;
}

/** Gets the events of one writer. */
export interface EventSink {
  /** The position of the next event. */
  readonly position: number;
  take(sourced: SourcedEvent, roles: LineEvent): void;
  /** Takes further events like the latest one. Undefined if it needs them whole. */
  repeaterOf?(variation: Variation): Repeat | undefined;
}

/** What the readers of all writers have in common. */
export interface SharedByReaders extends Shared {
  readonly start: object;
  readonly exceptions: IdExceptions;
}

const SPELLING_RECORDS = 2000;

/** Reads the records of one writer, from the oldest. */
export class SequenceReader {
  readonly values: TextValues;
  readonly clock: Clock;
  readonly #setting: Setting;
  readonly #sequence: Sequence;
  readonly #converter: LineConverter;
  readonly #tally: Tally;
  readonly #runs: RecentRuns;
  readonly #plans: Plans;
  readonly #exceptions: IdExceptions;
  /** That of the record which is being read. */
  #number = 0;

  constructor(sequence: Sequence, setting: Setting, shared: SharedByReaders) {
    const { log, contracts } = setting;
    const firstRecords = (): LogRecord[] => sequence.numbers.slice(0, SPELLING_RECORDS).map((one) => log.store.at(one));
    this.values = new TextValues(
      { ...log.options, contracts },
      new NumberSample(() => entriesIn(firstRecords(), setting.worded)),
    );
    this.clock = new Clock(log.calendar, shared.start);
    this.#setting = setting;
    this.#sequence = sequence;
    this.#converter = new LineConverter(shared, this.values, sequence.stem);
    this.#tally = shared.tally;
    this.#exceptions = shared.exceptions;
    this.#runs = new RecentRuns(contracts, setting.idNames);
    this.#plans = new Plans(this.values, setting.worded);
  }

  /** Passes on the events of a record. Returns whether it is an arrow. */
  read(number: number, sink: EventSink): boolean {
    this.#number = number;
    const record = recordOf(this.#sequence, number, this.#setting.log);
    const shape = record === this.#sequence.first ? NO_SHAPE : this.#setting.shapeOf(number, record);
    const plan = this.#plans.find(shape, record);
    if (plan === undefined) return this.#readByRules(record, shape, sink);
    for (const counter of plan.counters) counter.count++;
    if (plan.shortcut?.(record) !== true) this.#readByPlan(record, plan, sink);
    return plan.events.length > 0;
  }

  #readByRules(whole: LogRecord, shape: number, sink: EventSink): boolean {
    let isArrow = false;
    for (const record of partsOf(whole, this.#setting.matcher)) {
      this.#tally.beginRecord();
      const events = this.#converter.convert(record);
      if (record === whole) this.#plans.learn(shape, record, { events, counters: this.#tally.countersOfRecord });
      this.#pass(record, events, sink);
      isArrow ||= events.length > 0;
    }
    return isArrow;
  }

  #readByPlan(record: LogRecord, plan: Plan, sink: EventSink): void {
    const events = plan.events.map((one) => eventFrom(one, record));
    const count = this.#pass(record, events, sink);
    const [only] = plan.events;
    if ('shortcut' in plan || this.#setting.mapped.length > 0) return;
    if (only === undefined) plan.shortcut = () => count === 0;
    else plan.shortcut = count === 1 ? this.#shortcutOf(only, sink) : undefined;
  }

  /** Returns the number of events. */
  #pass(record: LogRecord, drawn: readonly LineEvent[], sink: EventSink): number {
    const { forbidden, mapped } = this.#setting;
    for (const { fields } of drawn) {
      this.#runs.add(fields);
      this.#exceptions.add(fields, this.#number);
    }
    const withKey = (one: LineEvent): LineEvent => ({ ...one, fields: this.#runs.withKey(one.fields, record.text) });
    let count = 0;
    for (const event of [...drawn, ...forbidden(record, drawn.length > 0, this.values).map(withKey)])
      for (const one of withMappedRoles(event, mapped))
        sink.take(this.#eventOf(one, record, sink.position, count++), one);
    return count;
  }

  #eventOf(one: LineEvent, { source, line, stamp }: LogRecord, position: number, at: number): SourcedEvent {
    const { roles, areSeparate, idNames, traceIdOfRun } = this.#setting;
    const event = traceEventOf(one, position, roles.has('parent') || roles.has('replyTo'));
    const time = this.clock.read(one.time ?? stamp);
    if (time !== undefined) event.time = time;
    const id = valueUnder(idNames, one.fields);
    if (id !== undefined) event.traceId = traceIdOfRun(id);
    if (areSeparate) event.traceId ??= this.#sequence.name;
    return at === 0 ? { event, source, line } : { event, source, line, column: at + 1 };
  }

  /** For a record whose one event varies only in its time, its trace ID and its fields. */
  #shortcutOf({ example, fields, roles, label }: PlannedEvent, sink: EventSink): Plan['shortcut'] {
    const { traceId, ...others } = Object.fromEntries(roles);
    if (label !== undefined || Object.keys(others).length > 0 || example.time !== undefined) return undefined;
    const repeat = sink.repeaterOf?.({
      traceId: this.#runReaderOf(fields, traceId),
      attributes: new Map(
        fields.flatMap(({ name, source }) => (source.value ? [[attributeName(name), source.value]] : [])),
      ),
      changingNames: fields.flatMap(({ name, source }) => (source.name ? name : [])),
    });
    const key = fields.filter(({ name }) => this.#runs.isOfKey(name));
    const { idNames, runId } = this.#setting;
    const names = runId.unsettled.flatMap(({ spellings }) => [...idNames, ...spellings]);
    const ids = fields.filter(({ name }) => names.includes(name));
    if (repeat === undefined) return undefined;
    return (record) => {
      if (ids.length > 0) this.#exceptions.add(fieldsOf(ids, record), this.#number);
      if (key.length > 0) this.#runs.addKey(fieldsOf(key, record));
      return repeat(record, sink.position, this.clock.read(record.stamp));
    };
  }

  /** The ID of the run takes the place of a line's own trace ID. */
  #runReaderOf(fields: PlannedEvent['fields'], own: Variation['traceId']): Variation['traceId'] {
    const [id] = this.#setting.idNames.flatMap((own) => fields.filter(({ name }) => name === own));
    return id === undefined ? own : (record) => this.#setting.traceIdOfRun(id.source.value?.(record) ?? id.value);
  }
}
