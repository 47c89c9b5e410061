/** Makes the events that the records of a log stand for in some diagrams. */
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { counted } from '../../base/text/index.ts';
import type { Contract } from '../../contract/index.ts';
import { toDiagnostic } from '../findings.ts';
import { compileFields } from '../plain/field-map.ts';
import type { End } from '../plain/fields.ts';
import type { Arrangement } from '../plain/timeline.ts';
import type { SourcedEvent, Trace } from '../types.ts';
import { ORDER_OF_LINES, orderOfTimes, orderOfWriters, type EventOrder } from './event-order.ts';
import { OrderedSink, type EventList } from './event-sinks.ts';
import { TRACE_ID_FIELD } from './events.ts';
import { IdExceptions } from './id-exceptions.ts';
import { runsOf } from './keyless.ts';
import { candidatesIn, withOtherForms } from './log.ts';
import type { Log, LineFacts, RunId } from './types.ts';
import { matcherFor } from './matcher.ts';
import { LineShapes } from './plans/line-shapes.ts';
import { forbiddenLines, sequencesSince } from './rules.ts';
import { findRunId, NO_RUN_ID, runNamer } from './run-id.ts';
import { SequenceReader, type Setting, type SharedByReaders } from './sequence-reader.ts';
import { sequencesOf, type Sequence } from './streams.ts';
import { swappedArrowsIn } from './swapped-lines.ts';
import { Tally } from './tally.ts';
import type { Target } from './targets.ts';
import { shiftedLinesIn, undirectedLinesIn } from './time-doubts.ts';
import { namesIn, patternsFor } from './worded-values.ts';

/** The events of a log, and the changes that they still need. */
export interface ConvertedLog<List> {
  readonly list: List;
  readonly arrangement: Arrangement | undefined;
  /** The events are numbered by their lines, and stay in that order. */
  readonly isInLineOrder: boolean;
  readonly facts: LineFacts;
  readonly diagnostics: readonly Diagnostic[];
  /** Makes the events of these lines again, each with its number. */
  readonly again: (lines: ReadonlySet<number>, take: (sourced: SourcedEvent, number: number) => void) => void;
}

/** Only the whole log shows that both ends log a message. It is then converted again. */
export function convertLog<List extends EventList>(
  log: Log,
  contracts: readonly Contract[],
  createList: () => List,
): ConvertedLog<List> {
  const first = withSettledId((exceptions) => new Conversion(settingOf(log, contracts, exceptions), createList()));
  const { paired, setting } = first;
  const final = paired.size === 0 ? first : new Conversion({ ...setting, paired, areSeparate: false }, createList());
  return final.end();
}

/**
 * Chooses the ID again with the lines that contradict the choice, until there are no new ones. Each round rules out or
 * settles one field. `convert` takes no ID if it gets no exceptions.
 */
function withSettledId<List extends EventList>(
  convert: (exceptions?: ReadonlySet<number>) => Conversion<List>,
  known: ReadonlySet<number> = new Set(),
): Conversion<List> {
  const conversion = convert(known);
  const { lacking, conflicting } = conversion.exceptions;
  const all = known.union(new Set(conflicting.concat(lacking ?? [])));
  if (all.size > known.size) return withSettledId(convert, all);
  return lacking === undefined ? conversion : convert();
}

/** What a log says about its whole trace. */
export function factsOfLog(
  lines: LineFacts,
): Pick<Trace, 'begun' | 'ended' | 'losses' | 'lines' | 'hasWholeSeconds' | 'timesLack'> {
  const { begun, ended, losses } = lines.log;
  return {
    begun,
    ended,
    ...(losses.length > 0 && { losses }),
    lines,
    ...(lines.hasWholeSeconds && { hasWholeSeconds: true }),
    ...(lines.hasLocalTimes && { timesLack: 'zone' }),
  };
}

function settingOf(log: Log, contracts: readonly Contract[], exceptions: ReadonlySet<number> | undefined): Setting {
  const only = contracts.length === 1 ? contracts[0] : undefined;
  const exact = candidatesIn(log, contracts);
  const matcher = matcherFor(contracts, exact, log.store);
  const candidates = withOtherForms(exact, matcher.inflected, log);
  const all = sequencesOf(log, candidates);
  const started = only?.since === undefined ? all : sequencesSince(only.since, all, log);
  const mapped = compileFields(log.options.fields ?? {});
  const inPhrases = matcher.targets.flatMap(({ phrases }) => phrases.join().match(/(?<=\{)\w+(?=\})/g) ?? []);
  const roles = new Set([...inPhrases, ...mapped.flatMap(({ key, source }) => (source === '' ? [] : key))]);
  const sequences = started ?? all;
  const isSought = only !== undefined && exceptions !== undefined && !roles.has('traceId');
  const runId = isSought ? findRunId(only, { sequences, log, matcher, exceptions }) : NO_RUN_ID;
  const ids = idSettingOf(runId, contracts);
  const runs = runsOf(sequences, log, matcher, roles.has('traceId') || ids.idNames.length > 0);
  const shapeOf = shapesFor(log, contracts);
  const [forbidden, lacksStart] = [forbiddenLines(contracts), started === undefined];
  return { ...runs, ...ids, log, contracts, matcher, mapped, forbidden, roles, paired: new Set(), lacksStart, shapeOf };
}

function idSettingOf(
  runId: RunId,
  contracts: readonly Contract[],
): Pick<Setting, 'runId' | 'idNames' | 'traceIdOfRun' | 'worded'> {
  const idNames = (runId.chosen?.spellings ?? []).filter((name) => !TRACE_ID_FIELD.test(name));
  return {
    runId,
    idNames,
    traceIdOfRun: runNamer(runId),
    worded: patternsFor([
      ...contracts.flatMap(namesIn),
      ...idNames,
      ...runId.unsettled.flatMap((one) => one.spellings),
    ]),
  };
}

function orderFor({ log: { sources, options, ended }, sequences, paired, roles, areSeparate }: Setting): EventOrder {
  const hasSeveral = sequences.length > 1 && !areSeparate;
  if (hasSeveral || paired.size > 0 || roles.has('kind')) return orderOfWriters(options.partial === true && !ended);
  return roles.has('time') && !roles.has('seq') ? orderOfTimes(sources.join(', ')) : ORDER_OF_LINES;
}

/** The shapes of a log are those for the diagrams with which it was read. */
function shapesFor({ candidates, store, options }: Log, contracts: readonly Contract[]): Setting['shapeOf'] {
  if (contracts.every((contract) => candidates.has(contract))) return (number) => store.shapeAt(number);
  const shapes = new LineShapes(contracts, options);
  return (_, record) => shapes.numberOf(record);
}

/** One pass over the records. */
class Conversion<List extends EventList> {
  readonly #setting: Setting;
  readonly #list: List;
  readonly #shared: SharedByReaders;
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

  get setting(): Setting {
    return this.#setting;
  }

  get exceptions(): IdExceptions {
    return this.#shared.exceptions;
  }

  get paired(): ReadonlySet<Target> {
    return new Set([...this.#shared.ends].flatMap(([target, ends]) => (ends.size > 1 ? [target] : [])));
  }

  end(): ConvertedLog<List> {
    const { log, contracts, matcher, areSeparate, startUp, lacksStart, runId } = this.#setting;
    const [{ tally }, taken] = [this.#shared, this.#taken];
    const { value: arrangement, diagnostics } = this.#order.arrange();
    const facts: LineFacts = {
      log,
      contracts,
      runId,
      messages: matcher.targets.map((target) => tally.linesOf(target)),
      doubts: tally.doubts,
      failures: tally.failures,
      untaken: tally.untaken,
      isTaken: ({ number }) => taken[number] === 1,
      hasMixedClocks: !areSeparate && new Set(this.#readers.flatMap(({ clock }) => clock.hasFractions ?? [])).size > 1,
      ...this.#doubtsOfTimes(),
      hasWholeSeconds: this.#readers.some(({ clock }) => clock.hasFractions === false),
      hasLocalTimes: this.#readers.some(({ clock }) => clock.isLocal),
      areSeparate,
      startUp,
      lacksStart,
    };
    const all = [...log.diagnostics, ...diagnostics, ...this.#diagnostics()];
    const isInLineOrder = this.#order === ORDER_OF_LINES && !this.#setting.roles.has('seq');
    return { list: this.#list, arrangement, isInLineOrder, facts, diagnostics: all, again: this.#again.bind(this) };
  }

  /** Fields that the user names give the order without the lines. */
  #doubtsOfTimes(): Pick<LineFacts, 'swapped' | 'shifted' | 'undirected'> {
    const { log, sequences, areSeparate, roles } = this.#setting;
    const timed = { sequences, timesMs: this.#timesMs, store: log.store };
    return {
      swapped: roles.has('time') || roles.has('seq') ? [] : swappedArrowsIn(timed, this.#setting),
      shifted: areSeparate ? [] : shiftedLinesIn(timed),
      undirected: undirectedLinesIn(timed),
    };
  }

  /** Returns the position of the next event. */
  #convert(sequence: Sequence, first: number): number {
    const reader = new SequenceReader(sequence, this.#setting, this.#shared);
    const sink = new OrderedSink(this.#list, this.#order, sequence, first);
    this.#readers.push(reader);
    for (const number of sequence.numbers) {
      this.#positions[number] = sink.position;
      if (!reader.read(number, sink)) continue;
      this.#taken[number] = 1;
      this.#timesMs[number] = sink.timeMs;
    }
    return sink.position;
  }

  #again(lines: ReadonlySet<number>, take: (sourced: SourcedEvent, number: number) => void): void {
    const { log, sequences } = this.#setting;
    for (const sequence of sequences) {
      const reader = new SequenceReader(sequence, this.#setting, sharedOf(this.#setting));
      for (const number of sequence.numbers.filter((one) => log.store.hasLineAmong(one, lines))) {
        const sink = {
          position: Number(this.#positions[number]),
          take(sourced: SourcedEvent): void {
            take(sourced, this.position++ - 1);
          },
        };
        reader.read(number, sink);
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

const sharedOf = ({ matcher, paired, worded, idNames, runId }: Setting): SharedByReaders => ({
  matcher,
  tally: new Tally(),
  ends: new Map<Target, Set<End>>(),
  paired,
  worded,
  start: {},
  exceptions: new IdExceptions(idNames, runId),
});
