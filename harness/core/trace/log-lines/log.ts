/** Reads the files of a log once, for all diagrams, and keeps the records that some diagram may need. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { TextSink } from '../plain/detect.ts';
import { NumberList } from '../plain/merge/number-list.ts';
import { REPLACEMENT_CHARACTER } from '../take-records.ts';
import { Anchors } from './anchors.ts';
import { Mentions } from './mentions.ts';
import { ByShape, NO_SHAPE } from './plans/by-shape.ts';
import { LineShapes } from './plans/line-shapes.ts';
import { Calendar, Direction } from './records/clock.ts';
import { LogFile } from './records/file.ts';
import type { ShapedLine } from './records/shaped-lines.ts';
import { stampOfRecord, stampReaderOf } from './records/stamps.ts';
import { RecordStore } from './records/store.ts';
import { streamKeyOf, type Line } from './records/unwrap.ts';
import { syslogHostIn } from './records/writers.ts';
import { findersOf, seeksOnlyAscii, targetsOf, type Anchored, type Target } from './targets.ts';
import type { Log, LogOptions } from './types.ts';

/** The sample has so many records or characters of all files together. */
const SAMPLE_RECORDS = 20_000;
const SAMPLE_CHARS = 4_000_000;

/** A label or phrase of one diagram, and the numbers of the records that have any of them. */
interface Wanted extends Anchored {
  readonly numbers: NumberList;
}

/** Reads the files of one log in turn. */
export class LogReader {
  recordCount = 0;
  readonly #sources: readonly string[];
  readonly #options: LogOptions;
  readonly #store = new RecordStore();
  readonly #calendar: Calendar;
  readonly #candidates: ReadonlyMap<Contract, NumberList>;
  readonly #wanted: Anchors<Wanted>;
  readonly #shapes: LineShapes;
  readonly #lists = new ByShape(this.#wantedFor.bind(this));
  readonly #inflections = new ByShape((text) => ({ hasLabel: this.#hasOtherForm(text) }));
  #formTest: ((text: string) => boolean) | undefined;
  readonly #stampReaders = new ByShape(stampReaderOf);
  readonly #headers = new ByShape((text) => ({ isOfSyslog: syslogHostIn(text) !== undefined }));
  readonly #seeksOnlyAscii: boolean;
  readonly #mentions: Mentions;
  readonly #sampled: number[] = [];
  readonly #files: LogFile[] = [];
  #firstHost: string | undefined;

  constructor(sources: readonly string[], options: LogOptions) {
    this.#sources = sources;
    this.#options = options;
    this.#seeksOnlyAscii = options.contracts?.every(seeksOnlyAscii) === true;
    this.#calendar = new Calendar(options.timeUnit);
    this.#shapes = new LineShapes(options.contracts ?? [], options);
    this.#mentions = new Mentions(options.contracts ?? []);
    this.#candidates = new Map(options.contracts?.map((contract) => [contract, new NumberList(Uint32Array)]));
    this.#wanted = new Anchors(
      [...this.#candidates].flatMap(([contract, numbers]) =>
        findersOf(contract).map((one) => [one.anchor, { ...one, numbers }] as const),
      ),
    );
  }

  /** The sink for the text of one of the sources. */
  open(source: string): TextSink {
    const streams = new Map<string | undefined, { number: number; direction: Direction }>();
    let room = 1 / this.#sources.length;
    const take = (record: ShapedLine): void => {
      const { line, text, shape } = record;
      const origin = this.#originOf(record);
      const { number, direction } = streams.getOrInsertComputed(streamKeyOf(origin), () =>
        this.#addStream(source, origin),
      );
      const wanted = this.#lists.of(shape, text);
      this.recordCount++;
      this.#checkEncoding(record, file, wanted);
      if (!direction.isDecided) direction.add(this.#stampOf(record));
      if (wanted.length > 0 && !file.admits(line)) return;
      if (wanted.length > 0 || room > 0 || this.#mayBeNeeded(record)) this.#keep(record, number, wanted);
      if (wanted.length === 0) this.#mentions.add(shape, text);
      if (room <= 0) return;
      this.#sampled.push(this.#store.size - 1);
      room -= Math.max(1 / SAMPLE_RECORDS, text.length / SAMPLE_CHARS);
    };
    const file = new LogFile(source, this.#options, this.#shapes, take);
    this.#files.push(file);
    return file;
  }

  end(): Log {
    const [files, store, sampled] = [this.#files, this.#store, this.#sampled];
    const diagnostics: readonly Diagnostic[] = files.flatMap(({ findings }) => findings.all());
    return {
      sources: this.#sources,
      options: this.#options,
      store,
      calendar: this.#calendar,
      candidates: this.#candidates,
      sample: sampled.map((number) => ({ ...store.at(number), number })),
      mentions: this.#mentions.names,
      recordCount: this.recordCount,
      begun: files.some(({ taker }) => taker.isBegun),
      ended: files.some(({ taker }) => taker.isEnded),
      losses: files.flatMap(({ taker }) => taker.losses),
      isCut: files.some(({ isCut }) => isCut),
      diagnostics,
    };
  }

  /** A log has whatever bytes its clients send. They do no harm in a line that no arrow can be. */
  #checkEncoding({ line, text }: ShapedLine, { taker }: LogFile, wanted: readonly NumberList[]): void {
    if (text.includes(REPLACEMENT_CHARACTER))
      taker.tellInvalidText(line.line, { mayBeEvent: wanted.length > 0 || !this.#seeksOnlyAscii });
  }

  /** The lists of the diagrams that have a label or a phrase in this text. */
  #wantedFor(text: string): readonly NumberList[] {
    const lists: NumberList[] = [];
    for (const { find, numbers } of this.#wanted.itemsIn(text))
      if (!lists.includes(numbers) && find(text) !== undefined) lists.push(numbers);
    return lists;
  }

  /** Only the whole log shows whether a label is needed in other forms. A small log is all in the sample. */
  #mayBeNeeded({ shape, text }: ShapedLine): boolean {
    return this.#options.keepsAll || this.#inflections.of(shape, text).hasLabel;
  }

  #hasOtherForm(text: string): boolean {
    return (this.#formTest ??= otherFormTest([...this.#candidates.keys()].flatMap(targetsOf)))(text);
  }

  /** The first host of a syslog shares its channel with the lines that name none. */
  #originOf({ line, shape, text }: ShapedLine): Line {
    const name = this.#headers.of(shape, text).isOfSyslog ? syslogHostIn(text) : undefined;
    return name === undefined || name === (this.#firstHost ??= name) ? line : { ...line, channel: { name } };
  }

  #addStream(source: string, { writer, host, channel }: Line): { number: number; direction: Direction } {
    const direction = new Direction(this.#calendar);
    const [isNewestFirst, hasDirection] = [() => direction.isNewestFirst, () => direction.isShown];
    const number = this.#store.streams.push({ source, writer, host, channel, isNewestFirst, hasDirection }) - 1;
    return { number, direction };
  }

  #keep(record: ShapedLine, stream: number, wanted: readonly NumberList[]): void {
    const number = this.#store.add(record, this.#stampOf(record), stream);
    for (const numbers of wanted) numbers.push(number);
  }

  #stampOf({ line: { body, stamp: outer }, shape }: ShapedLine): string | undefined {
    const stamp = outer ?? (shape === NO_SHAPE ? stampOfRecord : this.#stampReaders.of(shape, body))(body);
    if (stamp !== undefined) this.#calendar.add(stamp);
    return stamp;
  }
}

/** Reads files whose texts are in memory. */
export function readLog(
  texts: readonly { readonly source: string; readonly text: string }[],
  options: LogOptions,
): Log {
  const reader = new LogReader(
    texts.map(({ source }) => source),
    options,
  );
  for (const { source, text } of texts) {
    const file = reader.open(source);
    file.push(text);
    file.end();
  }
  return reader.end();
}

/** The numbers of the records that have a label or a phrase of these diagrams, in ascending order. */
export function candidatesIn(log: Log, contracts: readonly Contract[]): Int32Array {
  const { candidates, store } = log;
  const known = contracts.flatMap((contract) => candidates.get(contract)?.toIntegers() ?? []);
  const [only] = known;
  if (only !== undefined && contracts.length === 1) return only;
  if (known.length === contracts.length) return Int32Array.from(new Set(known.flatMap((one) => [...one]))).sort();
  const anchors = new Anchors(contracts.flatMap(findersOf).map((one) => [one.anchor, one] as const));
  return numbersIn(log).filter((number) => anchors.itemsIn(store.at(number).text).length > 0);
}

/** Adds the records that have the labels of these targets with other forms of their verbs. */
export function withOtherForms(candidates: Int32Array, targets: readonly Target[], log: Log): Int32Array {
  if (targets.length === 0) return candidates;
  const [known, hasForm] = [new Set(candidates), otherFormTest(targets)];
  return numbersIn(log).filter((number) => known.has(number) || hasForm(log.store.at(number).text));
}

const numbersIn = ({ numbers, store }: Log): Int32Array =>
  numbers ?? Int32Array.from({ length: store.size }, (_, number) => number);

function otherFormTest(targets: readonly Target[]): (text: string) => boolean {
  const anchors = new Anchors(
    targets.flatMap(({ otherForms }) => [...otherForms].map((one) => [one.anchor, one] as const)),
  );
  return (text) => anchors.itemsIn(text).some(({ find }) => find(text) !== undefined);
}

/** The first records of each file, as a log of their own. */
export function startOfLog(log: Log, recordsMax: number): Log {
  const files = groupsOf(log.sample, ({ source }) => source);
  const sample = files.flatMap((records) => records.slice(0, recordsMax / files.length));
  const numbers = Int32Array.from(sample, ({ number }) => number);
  const ended = log.ended && sample.length === log.recordCount;
  return { ...log, candidates: new Map(), numbers, sample, recordCount: sample.length, ended };
}
