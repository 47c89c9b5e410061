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
import type { RecordOptions, TakerLimits } from '../record-options.ts';
import { hasMarkerKind, type JsonObject } from '../validate-record.ts';
import { convertLog } from './convert-log.ts';
import { readLog } from './log.ts';
import { isLogEntry } from './records/file.ts';
import { hasTimes, LEVEL_AT_START } from './records/join.ts';
import { readsLines, targetsOf } from './targets.ts';
import type { LineFacts, LogRecord } from './types.ts';

/** The start of a file. */
export interface FileHead {
  readonly source: string;
  readonly text: string;
}

/** So much of the files decides. */
export const DECIDING_CHARS = 1_000_000;
/** Most logs of messages show it in so much. */
const QUICK_CHARS = 8_192;
const OBJECTS_MAX = 2_000;
const EQUAL_MAX = 200;
/** Records with `from` and `to` that are as rare as this, and are not drawn, are not messages: they may log an upgrade. */
const RARE_SHARE = 0.1;
/** A user who names one of these fields says that the records are messages. */
const MESSAGE_FIELDS = ['sender', 'receiver', 'node', 'peer', 'text'];

/** A document has every label of its own diagram, in the right order. */
const DIAGRAM = /^[ \t]*(?:sequenceDiagram|@startuml)\b/m;

/** Whether some files are a log without senders and receivers. */
export function isLogOfLines(files: readonly FileHead[], options: TakerLimits): boolean {
  const { contracts, fields = {} } = options;
  const isForLines = contracts?.some(readsLines) ?? true;
  if (files.length === 0 || !isForLines || MESSAGE_FIELDS.some((name) => name in fields)) return false;
  if (hasDrawnMessage(sampleOf(startsOf(files, QUICK_CHARS), options), options)) return false;
  const heads = startsOf(files, Math.max(65_536, DECIDING_CHARS / files.length));
  const sample = sampleOf(heads, options);
  if (hasDrawnMessage(sample, options) || heads.some(({ text }) => DIAGRAM.test(text))) return false;
  return isBetterAsLines(sample, heads, options);
}

const startsOf = (files: readonly FileHead[], chars: number): readonly FileHead[] =>
  files.map(({ source, text }) => ({ source, text: text.slice(0, chars) }));

/** The JSON objects and `key=value` records of some texts, and how they are read as plain events. */
interface Sample {
  readonly objects: readonly JsonObject[];
  readonly trial: Trial;
}

function sampleOf(heads: readonly FileHead[], { contracts, lineCharsMax }: TakerLimits): Sample {
  const objects = heads.flatMap(({ text }) => objectsIn(text, lineCharsMax).slice(0, OBJECTS_MAX));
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
    if (names !== '' && !hasMarkerKind(object) && Number(counts.get(names)) <= EQUAL_MAX) objects.push(object);
  };
  const forLines = (head: string): typeof take => {
    const lines = new Unwrapper(head);
    const seen = new Map<string, number>();
    return (line) => {
      const withoutNumbers = line.kind === 'record' ? line.record.text.replace(/\d+/g, '0') : '';
      const count = seen.get(withoutNumbers) ?? 0;
      seen.set(withoutNumbers, count + 1);
      if (count < EQUAL_MAX) take(lines.unwrap(line));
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
function isBetterAsLines({ objects, trial }: Sample, heads: readonly FileHead[], options: TakerLimits): boolean {
  const { contracts = [] } = options;
  const hasEnds = !trial.routed.every(namesCode);
  const mayHaveEnds = trial.routed.length === 0 && adviceFor(objects, {}, options.contracts) !== undefined;
  const hasPhrases = contracts.flatMap(targetsOf).some(({ phrases }) => phrases.length > 0);
  if (!hasEnds && !mayHaveEnds && (hasPhrases || heads.some((head) => isLog(head, objects)))) return true;
  const { messages, log, isTaken } = factsOf(heads, options);
  if (messages.some(({ wordings }) => wordings.some(({ phrase }) => phrase !== undefined))) return true;
  const taken = log.sample.filter(isTaken);
  return hasEnds ? isAboutOtherLines(trial, taken, log.sample) : !mayHaveEnds && taken.length > 0;
}

function factsOf(heads: readonly FileHead[], options: TakerLimits): LineFacts {
  const log = readLog(heads, { ...options, keepsAll: false });
  return convertLog(log, options.contracts ?? [], () => ({ addEvent: () => undefined })).facts;
}

/** A logger's `caller` is `main.go:12`, and its `target` is `shop::orders`. */
const namesCode = (row: Row): boolean =>
  /\.(?:go|rs|py|rb|[jt]s|java|kt|cs|c|cpp):\d+$/.test(String(textFor('sender', row))) ||
  /[a-z_]{2}::[a-z_]*[g-z_]/.test(String(textFor('receiver', row)));

/** Whether a line without a receiver has a label, or few lines have a receiver at all. */
function isAboutOtherLines({ routed }: Trial, taken: readonly LogRecord[], all: readonly LogRecord[]): boolean {
  const layouts = new Set(routed.map(({ layout }) => layout));
  const fields = [...layouts].flatMap(({ candidatesFor }) => [...candidatesFor('receiver'), ...candidatesFor('peer')]);
  const keys = [...new Set(fields.map(({ name }) => lastPartOf(name)))].flatMap((name) => [`${name}=`, `"${name}"`]);
  const hasEnds = ({ text }: LogRecord): boolean => keys.some((key) => text.includes(key));
  const share = Math.max(routed.length, all.filter(hasEnds).length) / all.length;
  return share < RARE_SHARE || taken.some((record) => share < 0.5 || (keys.length > 0 && !hasEnds(record)));
}

/** Whether a logger wrote a text in which no line has a label. */
const isLog = ({ source, text }: FileHead, objects: readonly JsonObject[]): boolean =>
  hasTimes(text.split('\n', 2000)) ||
  LEVEL_AT_START.test(text) ||
  objects.some(isLogEntry) ||
  (/\.log$/i.test(source) && /\w \w/.test(text));
