/** Tells a log without senders and receivers from one that has them. */
import { drawnFieldsOf } from '../drawn-fields.ts';
import { createFindings } from '../findings.ts';
import { isNative } from '../plain/detect.ts';
import { withDrawnEnds } from '../plain/drawn-roles.ts';
import { objectOf } from '../plain/event-signs.ts';
import { lastPartOf } from '../plain/fields.ts';
import { adviceFor } from '../plain/guess-fields.ts';
import { textFor, type Row } from '../plain/layout.ts';
import { Unwrapper } from '../plain/lines/unwrap.ts';
import { tryShapes } from '../plain/shapes.ts';
import { createPlainSplitter } from '../plain/split.ts';
import type { Trial } from '../plain/trial.ts';
import type { Piece } from '../records.ts';
import type { RecordOptions } from '../take-records.ts';
import { hasMarkerKind, type JsonObject } from '../validate-record.ts';
import { isLogEntry, LogOfLines, type FileHead } from './log.ts';
import { hasTimes, LEVEL_AT_START } from './records.ts';
import { readsLines } from './targets.ts';
import type { LogRecord } from './types.ts';

/** So much of the files decides. */
export const DECIDING_CHARS = 1_000_000;
/** Most logs of messages show it in so much. */
const QUICK_CHARS = 8_192;
const OBJECTS_MAX = 2_000;
/** A user who names one of these fields says that the records are messages. */
const MESSAGE_FIELDS = ['sender', 'receiver', 'node', 'peer', 'text'];

/** A document has every label of its own diagram, in the right order. */
const DIAGRAM = /^[ \t]*(?:sequenceDiagram|@startuml)\b/m;

/** The reader for a log without senders and receivers. Undefined for any other input. */
export function logOfLines(
  files: readonly FileHead[],
  options: RecordOptions,
  charsMax: number,
): LogOfLines | undefined {
  const { contracts = [], fields = {} } = options;
  const heads = startsOf(files, Math.max(65_536, DECIDING_CHARS / files.length));
  if (options.isOfLines === true) return new LogOfLines(heads, options, charsMax);
  const isForLines = options.contracts === undefined || contracts.some(readsLines);
  if (files.length === 0 || !isForLines || MESSAGE_FIELDS.some((name) => name in fields)) return undefined;
  if (hasDrawnMessage(sampleOf(startsOf(files, QUICK_CHARS), options, charsMax), options)) return undefined;
  const sample = sampleOf(heads, options, charsMax);
  if (hasDrawnMessage(sample, options) || heads.some(({ text }) => DIAGRAM.test(text))) return undefined;
  const log = new LogOfLines(heads, options, charsMax);
  return isBetterAsLines(log, sample, heads, options) ? log : undefined;
}

const startsOf = (files: readonly FileHead[], chars: number): readonly FileHead[] =>
  files.map(({ source, text }) => ({ source, text: text.slice(0, chars) }));

/** The JSON objects and `key=value` records of some texts, and how they are read as plain events. */
interface Sample {
  readonly objects: readonly JsonObject[];
  readonly trial: Trial;
}

function sampleOf(heads: readonly FileHead[], { contracts }: RecordOptions, charsMax: number): Sample {
  const objects = heads.flatMap(({ text }) => objectsIn(text, charsMax).slice(0, OBJECTS_MAX));
  return { objects, trial: withDrawnEnds((ends) => tryShapes(objects, ends), drawnFieldsOf(contracts)) };
}

/** Of equal records, the first few are enough. So a rare message is not hidden behind other entries. */
function objectsIn(text: string, charsMax: number): readonly JsonObject[] {
  const objects: JsonObject[] = [];
  const counts = new Map<string, number>();
  const take = (piece: Piece): void => {
    const object = piece.kind === 'record' && piece.record.text.startsWith('{') ? objectOf(piece.record.text) : {};
    const names = Object.keys(object).join();
    counts.set(names, (counts.get(names) ?? 0) + 1);
    if (names !== '' && !hasMarkerKind(object) && Number(counts.get(names)) <= OBJECTS_MAX / 10) objects.push(object);
  };
  const forLines = (head: string): typeof take => {
    const lines = new Unwrapper(head);
    return (line) => {
      take(lines.unwrap(line));
    };
  };
  const splitter = createPlainSplitter(charsMax, {
    take,
    forLines,
    takeEnvelope: () => undefined,
    findings: createFindings(''),
  });
  splitter.push(text);
  splitter.end();
  return objects;
}

/** A native event, or a message that has a drawn text or runs between two participants. */
function hasDrawnMessage({ objects, trial }: Sample, { contracts }: RecordOptions): boolean {
  const drawn = drawnFieldsOf(contracts);
  const isDrawn = (row: Row): boolean =>
    (contracts === undefined && !namesCode(row)) ||
    drawn.namesArrow(trial.converter.textOf(row)) ||
    [textFor('sender', row), textFor('receiver', row)].every((end) => drawn.namesParticipant(String(end)));
  // A record past the limits has no row, and the reader of messages says so.
  const read = new Set(trial.rows.values());
  const isEvent = (object: JsonObject, at: number): boolean =>
    ('from' in object || 'to' in object) && (isNative(object) || !read.has(at));
  return objects.some(isEvent) || trial.routed.some(isDrawn);
}

/** A mail's `from` and `to` are no ends of a message. They do not count if the diagram is about other lines. */
function isBetterAsLines(log: LogOfLines, sample: Sample, heads: readonly FileHead[], options: RecordOptions): boolean {
  const { messages, sample: records } = log.first;
  const { objects, trial } = sample;
  if (messages.some(({ wordings }) => wordings.some(({ phrase }) => phrase !== undefined))) return true;
  const taken = records.filter(({ isTaken }) => isTaken).length;
  if (!trial.routed.every(namesCode)) return Math.min(taken, records.length / 2) > countWithEnds(trial, records);
  if (trial.routed.length === 0 && adviceFor(objects, {}, options.contracts) !== undefined) return false;
  return taken > 0 || messages.some(({ phrases }) => phrases.length > 0) || heads.some((head) => isLog(head, objects));
}

/** A logger's `caller` is `main.go:12`, and its `target` is `shop::orders`. */
const namesCode = (row: Row): boolean =>
  /\.(?:go|rs|py|rb|[jt]s|java|kt|cs|c|cpp):\d+$/.test(String(textFor('sender', row))) ||
  /[a-z_]{2}::[a-z_]*[g-z_]/.test(String(textFor('receiver', row)));

/** The records that have the field from which some message has its receiver. */
function countWithEnds({ routed }: Trial, records: readonly LogRecord[]): number {
  const layouts = new Set(routed.map(({ layout }) => layout));
  const fields = [...layouts].flatMap(({ candidatesFor }) => [...candidatesFor('receiver'), ...candidatesFor('peer')]);
  const keys = [...new Set(fields.map(({ name }) => lastPartOf(name)))].flatMap((name) => [`${name}=`, `"${name}"`]);
  return Math.max(routed.length, records.filter(({ text }) => keys.some((key) => text.includes(key))).length);
}

/** Whether a logger wrote a text in which no line has a label. */
const isLog = ({ source, text }: FileHead, objects: readonly JsonObject[]): boolean =>
  hasTimes(text) ||
  LEVEL_AT_START.test(text) ||
  objects.some(isLogEntry) ||
  (/\.log$/i.test(source) && /\w \w/.test(text));
