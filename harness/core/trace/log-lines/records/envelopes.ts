/** What container runtimes, collectors and loggers write around a line. Each format is one row of `ENVELOPES`. */
import { LEVELS } from '../../../base/words/index.ts';
import { quoteLargeIntegers } from '../../normalize-record.ts';
import { objectOf } from '../../plain/event-signs.ts';
import { CONTAINER } from '../../plain/lines/prefixes.ts';
import { isObject, type JsonObject } from '../../validate-record.ts';
import type { Channel } from '../types.ts';
import { labelsIn, lokiRecordsOf, streamName } from './loki-streams.ts';
import { otlpLogRecordsOf } from './otlp-logs.ts';
import { stampOfRecord } from './stamps.ts';
import { pipeNamed, processIn, writerIn } from './writers.ts';

/** The content of an envelope, and what the envelope says about it. */
export interface Content {
  readonly body: string;
  /** The part of the envelope that stays in the record's text, so that a phrase can take its values. */
  readonly prefix?: string | undefined;
  /** The container or service. Only times order the lines of different writers. */
  readonly writer?: string | undefined;
  /** The pod or machine whose clock the writer reads, if it may be another than that of the file's other writers. */
  readonly host?: string | undefined;
  readonly channel?: Channel | undefined;
  readonly stamp?: string | undefined;
  /** The envelope's other fields. */
  readonly around?: JsonObject | undefined;
  /** For a line that may be split: the parts of one writer and channel belong together, until one `isLast`. */
  readonly part?: { readonly isLast: boolean };
}

interface Envelope {
  /** Every line in this envelope matches it. */
  readonly sign: RegExp;
  /** Undefined if the line only resembles the envelope. */
  readonly open: (line: string, sign: RegExpExecArray) => readonly Content[] | undefined;
}

/** Docker splits a line after 16 KiB. Other collectors write a whole line without its line break. */
const DOCKER_PART_BYTES_MIN = 16_000;
const LEVEL = new RegExp(`^(?:${LEVELS})$`, 'i');
const TEMPLATE_HOLE = /\{\{|\}\}|\{[@$]?(\w+)(?:[,:][^{}]*)?\}/g;

const ofJson =
  (open: (object: JsonObject) => readonly Content[] | undefined): Envelope['open'] =>
  (line) =>
    open(objectOf(quoteLargeIntegers(line)));

const ENVELOPES: Readonly<Record<string, Envelope>> = {
  'docker compose logs, and kubectl logs --prefix': {
    sign: CONTAINER,
    open(line, [prefix, compose, pod]) {
      const writer = String(compose ?? pod);
      const host = pod?.replace(/\/.*/, '');
      return LEVEL.test(writer) ? undefined : [{ body: line.slice(prefix.length), prefix, writer, host }];
    },
  },
  'CRI, as containerd and CRI-O write it': {
    sign: /^(\d{4}-[\d-]+T[\d:.]+(?:Z|[+-][\d:]+)) (std(?:out|err)) ([FP])(?: |$)/,
    open: (line, [whole, stamp, pipe, tag]) => [
      {
        body: line.slice(whole.length),
        prefix: `${stamp} `,
        stamp,
        channel: pipeNamed(pipe),
        part: { isLast: tag === 'F' },
      },
    ],
  },
  '--timestamps of Docker and kubectl': {
    sign: /^\d{4}-[\d-]+T[\d:]+\.\d{9}(?:Z|[+-][\d:]+) /,
    open: (line, [prefix]) => [{ body: line.slice(prefix.length), prefix, stamp: prefix.trimEnd() }],
  },
  "Loki's logcli": {
    sign: /^(\d{4}-[\d-]+T[\d:]+(?:Z|[+-][\d:]+)) (\{(?:\w+="[^"]*"(?:, )?)*\}) +/,
    open(line, [prefix, stamp, labels]) {
      const body = line.slice(prefix.length);
      const channel = { name: '', labels: labelsIn(String(labels)), mayBeReversed: true };
      // Its own time has only whole seconds.
      return [{ body, prefix, writer: streamName(labels), channel, stamp: stampOfRecord(body) ?? stamp }];
    },
  },
  "a stream of Loki's API": {
    sign: /^\{(?=[^]*"values" ?: ?\[)\s*"(?:stream" ?: ?\{|values")/,
    open: ofJson(lokiRecordsOf),
  },
  "CloudWatch's events": { sign: /^\{(?=[^]*"ingestionTime" ?:)/, open: ofJson(openCloudWatch) },
  "Docker's json-file, and Fluent Bit": { sign: /^\{(?=.*"stream" ?:).*?"log" ?:/, open: ofJson(openDocker) },
  'journalctl -o json': { sign: /^\{.*"__REALTIME_TIMESTAMP" ?:/, open: ofJson(openJournal) },
  'OTLP logs': { sign: /^\{\s*"resource_?[lL]ogs"/, open: ofJson(otlpLogRecordsOf) },
  "Serilog's templates": { sign: /^\{.*"(?:@mt|MessageTemplate)" ?:/, open: ofJson(renderTemplate) },
};

const ROWS = Object.values(ENVELOPES);
/** Most lines have no envelope, and one search shows that. */
const ANY_SIGN = new RegExp(`^(?:${ROWS.map(({ sign }) => sign.source.slice(1)).join('|')})`);

/** False for most lines. */
export const mayHaveEnvelope = (line: string): boolean => ANY_SIGN.test(line);

/** The contents of the outermost envelope. Undefined if the line has none. */
export function contentsOf(line: string): readonly Content[] | undefined {
  if (!mayHaveEnvelope(line)) return undefined;
  for (const { sign, open } of ROWS) {
    const match = sign.exec(line);
    if (match !== null) return open(line, match);
  }
  return undefined;
}

const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

function openDocker({ log, time, ...around }: JsonObject): readonly Content[] | undefined {
  if (typeof log !== 'string') return undefined;
  const isLast = log.endsWith('\n') || new TextEncoder().encode(log).length < DOCKER_PART_BYTES_MIN;
  const channel = pipeNamed(around['stream']);
  const stamp = textOf(time) ?? textOf(around['@timestamp']);
  const { kubernetes } = around;
  return [
    { body: log, stamp, around, channel, part: { isLast }, ...writerIn(isObject(kubernetes) ? kubernetes : around) },
  ];
}

function openCloudWatch({ message, timestamp, ...around }: JsonObject): readonly Content[] | undefined {
  return typeof message === 'string'
    ? [{ body: message, stamp: String(timestamp), around, ...writerIn(around) }]
    : undefined;
}

/** A message with a control character is a list of bytes. */
function openJournal({ MESSAGE: message, ...around }: JsonObject): readonly Content[] | undefined {
  const body = Array.isArray(message) ? new TextDecoder().decode(Uint8Array.from(message, Number)) : textOf(message);
  if (body === undefined) return undefined;
  const part = { isLast: around['CONTAINER_PARTIAL_MESSAGE'] !== 'true' };
  return [{ body, stamp: textOf(around['__REALTIME_TIMESTAMP']), around, channel: processIn(around), part }];
}

/** The record keeps its form, and gets the message that its template and its values stand for. */
function renderTemplate({
  '@mt': compact,
  MessageTemplate: full,
  ...record
}: JsonObject): readonly Content[] | undefined {
  const values = isObject(record['Properties']) ? record['Properties'] : record;
  const message = textOf(compact ?? full)?.replace(TEMPLATE_HOLE, (hole, name: string | undefined) => {
    if (name === undefined) return hole.charAt(0);
    return Object.hasOwn(values, name) ? (textOf(values[name]) ?? JSON.stringify(values[name])) : hole;
  });
  return message === undefined ? undefined : [{ body: JSON.stringify({ '@m': message, ...record }) }];
}
