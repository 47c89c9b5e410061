/** Makes the events that the records of a log stand for in some diagrams. */
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { counted } from '../../base/text/index.ts';
import type { Contract } from '../../contract/index.ts';
import { toDiagnostic } from '../findings.ts';
import { compileFields, type MappedField } from '../plain/field-map.ts';
import type { End } from '../plain/fields.ts';
import { NumberSample } from '../plain/text-values/number-spelling.ts';
import { TextValues } from '../plain/text-values/text-values.ts';
import type { Arrangement } from '../plain/timeline.ts';
import type { SourcedEvent, Trace } from '../types.ts';
import { LineConverter, type Shared } from './converter.ts';
import { ORDER_OF_LINES, orderOfTimes, orderOfWriters, type EventOrder } from './event-order.ts';
import type { LineEvent } from './events.ts';
import { entriesIn } from './fields.ts';
import { runsOf, type Runs } from './keyless.ts';
import { candidatesIn } from './log.ts';
import type { Log, LineFacts, LogRecord } from './types.ts';
import { matcherFor, type LineMatcher } from './matcher.ts';
import { partsOf } from './parts.ts';
import { Clock } from './records/clock.ts';
import { forbiddenLines, sequencesSince, type ForbiddenLines } from './rules.ts';
import { RecentRuns } from './run-ids.ts';
import { recordOf, sequencesOf, type Sequence } from './streams.ts';
import { swappedArrowsIn } from './swapped-lines.ts';
import { Tally } from './tally.ts';
import type { Target } from './targets.ts';
import { shiftedLinesIn } from './time-doubts.ts';
import { traceEventOf, withMappedRoles } from './trace-events.ts';

/** Collects events. They are numbered from 0 in the order in which it gets them. */
export interface EventList {
  readonly addEvent: (sourced: SourcedEvent) => void;
}

/** The events of a log, and the changes that they still need. */
export interface ConvertedLog<List> {
  readonly list: List;
  readonly arrangement: Arrangement | undefined;
  readonly facts: LineFacts;
  readonly diagnostics: readonly Diagnostic[];
  /** Makes the events of these lines again, each with its number. */
  readonly again: (lines: ReadonlySet<number>, take: (sourced: SourcedEvent, number: number) => void) => void;
}

/** What holds for all records of one reading. */
interface Setting extends Runs {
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
}

const SPELLING_RECORDS = 2000;

/** Only the whole log shows that both ends log a message, and it is then converted again. */
export function convertLog<List extends EventList>(
  log: Log,
  contracts: readonly Contract[],
  createList: () => List,
): ConvertedLog<List> {
  const setting = settingOf(log, contracts);
  const first = new Conversion(setting, createList());
  const { paired } = first;
  const final = paired.size === 0 ? first : new Conversion({ ...setting, paired, areSeparate: false }, createList());
  return final.end();
}

/** What a log says about its whole trace. */
export function factsOfLog(lines: LineFacts): Pick<Trace, 'begun' | 'ended' | 'losses' | 'lines' | 'hasWholeSeconds'> {
  const { begun, ended, losses } = lines.log;
  return {
    begun,
    ended,
    ...(losses.length > 0 && { losses }),
    lines,
    ...(lines.hasWholeSeconds && { hasWholeSeconds: true }),
  };
}

function settingOf(log: Log, contracts: readonly Contract[]): Setting {
  const only = contracts.length === 1 ? contracts[0] : undefined;
  const candidates = candidatesIn(log, contracts);
  const all = sequencesOf(log, candidates);
  const started = only?.since === undefined ? all : sequencesSince(only.since, all, log);
  const matcher = matcherFor(contracts, candidates, log.store);
  const mapped = compileFields(log.options.fields ?? {});
  const inPhrases = matcher.targets.flatMap(({ phrases }) => phrases.join().match(/(?<=\{)\w+(?=\})/g) ?? []);
  const roles = new Set([...inPhrases, ...mapped.flatMap(({ key, source }) => (source === '' ? [] : key))]);
  const runs = runsOf(started ?? all, log, matcher, roles.has('traceId'));
  const [forbidden, lacksStart] = [forbiddenLines(contracts), started === undefined];
  return { ...runs, log, contracts, matcher, mapped, forbidden, roles, paired: new Set(), lacksStart };
}

function orderFor({ log: { sources, options, ended }, sequences, paired, roles, areSeparate }: Setting): EventOrder {
  const hasSeveral = sequences.length > 1 && !areSeparate;
  if (hasSeveral || paired.size > 0 || roles.has('kind')) return orderOfWriters(options.partial === true && !ended);
  return roles.has('time') && !roles.has('seq') ? orderOfTimes(sources.join(', ')) : ORDER_OF_LINES;
}

/** Reads the records of one writer. */
class SequenceReader {
  readonly values: TextValues;
  readonly clock: Clock;
  readonly #setting: Setting;
  readonly #sequence: Sequence;
  readonly #converter: LineConverter;
  readonly #runs: RecentRuns;

  constructor(sequence: Sequence, setting: Setting, shared: Shared & { readonly start: object }) {
    const { log, contracts } = setting;
    const firstRecords = (): LogRecord[] => sequence.numbers.slice(0, SPELLING_RECORDS).map((one) => log.store.at(one));
    this.values = new TextValues({ ...log.options, contracts }, new NumberSample(() => entriesIn(firstRecords())));
    this.clock = new Clock(log.calendar, shared.start);
    this.#setting = setting;
    this.#sequence = sequence;
    this.#converter = new LineConverter(shared, this.values, sequence.stem);
    this.#runs = new RecentRuns(contracts);
  }

  /** Passes on the events of a record, of which the first has this `position`. Returns whether it is an arrow. */
  read(number: number, position: number, take: (sourced: SourcedEvent, roles: LineEvent) => void): boolean {
    const { log, matcher, forbidden, mapped } = this.#setting;
    let [count, isArrow] = [0, false];
    for (const record of partsOf(recordOf(this.#sequence, number, log), matcher)) {
      const drawn = this.#converter.convert(record);
      for (const { fields } of drawn) this.#runs.add(fields);
      const withKey = (one: LineEvent): LineEvent => ({ ...one, fields: this.#runs.withKey(one.fields, record.text) });
      const all = [...drawn, ...forbidden(record, drawn.length > 0, this.values).map(withKey)];
      isArrow ||= drawn.length > 0;
      for (const [at, one] of all.flatMap((event) => withMappedRoles(event, mapped)).entries())
        take(this.#eventOf(one, record, position + count++, at), one);
    }
    return isArrow;
  }

  #eventOf(one: LineEvent, { source, line, stamp }: LogRecord, position: number, at: number): SourcedEvent {
    const { roles, areSeparate } = this.#setting;
    const event = traceEventOf(one, position, roles.has('parent') || roles.has('replyTo'));
    const time = this.clock.read(one.time ?? stamp);
    if (time !== undefined) event.time = time;
    if (areSeparate) event.traceId ??= this.#sequence.name;
    return at === 0 ? { event, source, line } : { event, source, line, column: at + 1 };
  }
}

/** One pass over the records. */
class Conversion<List extends EventList> {
  readonly #setting: Setting;
  readonly #list: List;
  readonly #shared: ReturnType<typeof sharedOf>;
  readonly #order: EventOrder;
  readonly #readers: SequenceReader[] = [];
  /** By record: whether it is an arrow, the number of its first event plus one, and its time. */
  readonly #taken: Uint8Array;
  readonly #positions: Uint32Array;
  readonly #timesMs: Float64Array;

  constructor(setting: Setting, list: List) {
    this.#setting = setting;
    this.#list = list;
    this.#shared = sharedOf(setting);
    this.#order = orderFor(setting);
    this.#taken = new Uint8Array(setting.log.store.size);
    this.#positions = new Uint32Array(setting.log.store.size);
    this.#timesMs = new Float64Array(setting.log.store.size).fill(NaN);
    setting.sequences.reduce((position, sequence) => this.#convert(sequence, position), 1);
  }

  get paired(): ReadonlySet<Target> {
    return new Set([...this.#shared.ends].flatMap(([target, ends]) => (ends.size > 1 ? [target] : [])));
  }

  end(): ConvertedLog<List> {
    const { log, contracts, matcher, areSeparate, startUp, lacksStart } = this.#setting;
    const [{ tally }, taken] = [this.#shared, this.#taken];
    const { value: arrangement, diagnostics } = this.#order.arrange();
    const facts: LineFacts = {
      log,
      contracts,
      messages: matcher.targets.map((target) => tally.linesOf(target)),
      doubts: tally.doubts,
      failures: tally.failures,
      untaken: tally.untaken,
      isTaken: ({ number }) => taken[number] === 1,
      hasMixedClocks: !areSeparate && new Set(this.#readers.flatMap(({ clock }) => clock.hasFractions ?? [])).size > 1,
      ...this.#doubtsOfTimes(),
      hasWholeSeconds: this.#readers.some(({ clock }) => clock.hasFractions === false),
      areSeparate,
      startUp,
      lacksStart,
    };
    const all = [...log.diagnostics, ...diagnostics, ...this.#diagnostics()];
    return { list: this.#list, arrangement, facts, diagnostics: all, again: this.#again.bind(this) };
  }

  /** Fields that the user names give the order without the lines. */
  #doubtsOfTimes(): Pick<LineFacts, 'swapped' | 'shifted'> {
    const { log, sequences, matcher, areSeparate, roles } = this.#setting;
    const timed = { sequences, timesMs: this.#timesMs, store: log.store };
    return {
      swapped: roles.has('time') || roles.has('seq') ? [] : swappedArrowsIn(timed, matcher),
      shifted: areSeparate ? [] : shiftedLinesIn(timed),
    };
  }

  /** Returns the position of the next event. */
  #convert(sequence: Sequence, first: number): number {
    const reader = new SequenceReader(sequence, this.#setting, this.#shared);
    let [position, timeMs] = [first, NaN];
    const take = (sourced: SourcedEvent, roles: LineEvent): void => {
      this.#order.add(sourced, roles, sequence);
      timeMs = sourced.event.time ?? NaN;
      this.#list.addEvent(sourced);
      position++;
    };
    this.#readers.push(reader);
    for (const number of sequence.numbers) {
      this.#positions[number] = position;
      this.#taken[number] = Number(reader.read(number, position, take));
      if (this.#taken[number] === 1) this.#timesMs[number] = timeMs;
    }
    return position;
  }

  #again(lines: ReadonlySet<number>, take: (sourced: SourcedEvent, number: number) => void): void {
    const { log, sequences } = this.#setting;
    for (const sequence of sequences) {
      const reader = new SequenceReader(sequence, this.#setting, sharedOf(this.#setting));
      for (const number of sequence.numbers.filter((one) => log.store.hasLineAmong(one, lines))) {
        let position = Number(this.#positions[number]);
        reader.read(number, position, (sourced) => {
          take(sourced, position++ - 1);
        });
      }
    }
  }

  #diagnostics(): readonly Diagnostic[] {
    const { log, sequences } = this.#setting;
    const arrows = this.#taken.reduce((sum, one) => sum + one, 0);
    const reading = {
      code: 'TRC120',
      severity: 'info',
      message: `read as log lines: ${arrows} of ${counted(log.recordCount, 'record')} are arrows; the diagram gives their senders and receivers`,
      hint: 'docs/reference/log-lines.md says which line is which arrow',
    } as const;
    return [
      ...this.#readers.flatMap(({ values: { contradiction } }, at) =>
        contradiction === undefined ? [] : toDiagnostic(String(sequences[at]?.file), contradiction),
      ),
      ...log.sources.map((source) => toDiagnostic(source, reading)),
    ];
  }
}

const sharedOf = ({ matcher, paired }: Setting): Shared & { readonly start: object } => ({
  matcher,
  tally: new Tally(),
  ends: new Map<Target, Set<End>>(),
  paired,
  start: {},
});
