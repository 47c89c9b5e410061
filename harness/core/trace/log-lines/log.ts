/** Reads the files of a log without senders and receivers, and passes on plain events as they arrive. */
import { counted } from '../../base/text/index.ts';
import { createFindings, type Findings } from '../findings.ts';
import type { TextSink } from '../plain/detect.ts';
import { objectOf } from '../plain/event-signs.ts';
import type { End } from '../plain/fields.ts';
import { createPlainSplitter, type PlainSink } from '../plain/split.ts';
import { NumberSample } from '../plain/text-values/number-spelling.ts';
import { TextValues } from '../plain/text-values/text-values.ts';
import type { Piece } from '../records.ts';
import type { RecordOptions } from '../take-records.ts';
import { hasMarkerKind, isObject } from '../validate-record.ts';
import { LineConverter, type Shared } from './converter.ts';
import { entriesIn } from './fields.ts';
import { LineMatcher } from './matcher.ts';
import { PlainWriter } from './plain-writer.ts';
import { hasTimes, RecordJoiner } from './records.ts';
import { needsSorting } from './stamps.ts';
import { Tally } from './tally.ts';
import { readsLines, type Target } from './targets.ts';
import type { LineFacts, LogRecord } from './types.ts';

/** The start of a file. */
export interface FileHead {
  readonly source: string;
  readonly text: string;
}

/** Gets the plain events of one file as JSON, and its markers. */
export type LineSink = Pick<PlainSink, 'take' | 'takeEnvelope' | 'findings'>;

const MARKER_START = /^\{\s*"kind"/;

/** One log, for some diagrams. */
export class LogOfLines {
  /** What the start of the files has. */
  readonly first: LineFacts;
  readonly #heads: readonly FileHead[];
  readonly #options: RecordOptions;
  readonly #charsMax: number;
  readonly #matcher: LineMatcher;
  readonly #writers: PlainWriter[] = [];
  #shared: Shared;

  constructor(heads: readonly FileHead[], options: RecordOptions, charsMax: number) {
    this.#heads = heads;
    this.#options = options;
    this.#charsMax = charsMax;
    this.#matcher = new LineMatcher((options.contracts ?? []).filter(readsLines));
    this.#shared = this.#begin(new Set());
    for (const [number, { text }] of heads.entries()) {
      const reader = this.open(number, { take: ignore, takeEnvelope: ignore, findings: createFindings('') });
      reader.push(text);
      reader.end();
    }
    this.first = this.facts();
    const paired = [...this.#shared.ends].filter(([, ends]) => ends.size > 1).map(([target]) => target);
    this.#shared = this.#begin(new Set(paired));
  }

  /** What the files have had that were opened so far. */
  facts(): LineFacts {
    const { tally } = this.#shared;
    return {
      contracts: this.#options.contracts ?? [],
      messages: this.#matcher.targets.map((target) => tally.linesOf(target)),
      doubts: tally.doubts,
      sample: tally.sample,
      recordCount: tally.recordCount,
      hasMixedClocks: new Set(this.#writers.flatMap(({ clock }) => clock.hasFractions ?? [])).size > 1,
    };
  }

  /** A reader for the file with this number. */
  open(number: number, sink: LineSink): TextSink {
    return this.#read(number, sink, this.#shared);
  }

  /** Like `open`, but the records are not counted again. */
  reopen(number: number, sink: LineSink): TextSink {
    return this.#read(number, sink, this.#begin(this.#shared.paired));
  }

  #begin(paired: ReadonlySet<Target>): Shared {
    return { matcher: this.#matcher, tally: new Tally(this.#heads.length), ends: new Map<Target, Set<End>>(), paired };
  }

  #read(number: number, sink: LineSink, shared: Shared): TextSink {
    const { source, text } = this.#heads[number] ?? noSuchFile();
    const values = new TextValues(this.#options, new NumberSample(() => entriesIn(text)));
    const converter = new LineConverter(shared, values, this.#heads.length > 1 ? stemOf(source) : undefined);
    const writer = new PlainWriter(this.#options, this.#heads.length > 1 || needsSorting(text) ? 'times' : 'lines');
    const counts = { records: 0, taken: 0 };
    const take = (record: LogRecord): void => {
      const converted = converter.convert(record);
      counts.records++;
      if (converted === undefined) return;
      counts.taken++;
      for (const piece of writer.piecesOf(converted, record)) sink.take(piece);
    };
    const namesArrow = (line: string): boolean => this.#matcher.hitsIn(line).length > 0;
    const joiner = new RecordJoiner({ source, isTimed: hasTimes(text), namesArrow, take });
    const splitter = this.#split(joiner, sink);
    this.#writers[number] = writer;
    return {
      push: splitter.push,
      end() {
        splitter.end();
        joiner.end();
        report(counts, values, sink.findings);
      },
    };
  }

  #split(joiner: RecordJoiner, sink: LineSink): TextSink {
    const take = (piece: Piece, isItem: boolean): void => {
      const isRecord = piece.kind === 'record' && !isMarker(piece.record.text);
      // The last line of a log that is still being written may end inside a value.
      if (isRecord && !(piece.isLast && this.#options.partial)) joiner.add(piece.record);
      if (isItem || !isRecord) joiner.end();
      if (!isRecord) sink.take(piece);
    };
    return createPlainSplitter(this.#charsMax, {
      ...sink,
      isEventLike: isLogEntry,
      take: (piece) => {
        take(piece, true);
      },
      forLines: () => (piece) => {
        take(piece, false);
      },
    });
  }
}

const ignore = (): void => undefined;

function noSuchFile(): never {
  throw new Error('A log is opened only for the files whose starts it was given.');
}

const isMarker = (text: string): boolean => MARKER_START.test(text) && hasMarkerKind(objectOf(text));

/** Whether an item of a list was written by a logger. */
export const isLogEntry = (value: unknown): boolean =>
  isObject(value) && Object.keys(value).some((name) => /^@?(?:msg|message|event|log|line|text)$/i.test(name));

/** `shop` for `logs/shop.log`. */
const stemOf = (file: string): string => file.replace(/^.*[\\/]/, '').replace(/\..*$/, '');

function report(counts: { records: number; taken: number }, { contradiction }: TextValues, findings: Findings): void {
  if (contradiction !== undefined) findings.add(contradiction);
  findings.add({
    code: 'TRC120',
    severity: 'info',
    message: `read as log lines: ${counts.taken} of ${counted(counts.records, 'record')} are arrows; the diagram gives their senders and receivers`,
    hint: 'docs/reference/log-lines.md says which line is which arrow',
  });
}
