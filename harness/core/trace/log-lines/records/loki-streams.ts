/** Reads one stream of a response of Loki's query API: `{"stream": LABELS, "values": [[TIME, LINE], …]}`. */
import { hashOfText } from '../../plain/merge/field-hashes.ts';
import { isObject, type JsonObject } from '../../validate-record.ts';

/** One line of a stream. */
export interface LokiRecord {
  readonly body: string;
  readonly writer: string;
  readonly host: string;
  readonly stamp: string;
  readonly around: JsonObject;
}

/** Loki puts the lines of one process into several streams by these labels. */
const PER_LINE_LABELS = /^(?:(?:detected_)?level|severity\w*|stream)$/;

/** Verdicts name writers, and a label may hold a user's data. */
export const streamName = (labels: unknown): string => `stream ${hashOfText(JSON.stringify(labels)).toString(36)}`;

/** Whether an item of a list is such a stream. */
export const isLokiStream = (item: JsonObject): boolean => isObject(item['stream']) && Array.isArray(item['values']);

/** The oldest first. By default, Loki lists the newest first. */
export function lokiRecordsOf({ stream: around, values }: JsonObject): readonly LokiRecord[] | undefined {
  if (!isObject(around) || !Array.isArray(values)) return undefined;
  const labels = Object.entries(around);
  const [writer, host] = [streamName(labels), streamName(labels.filter(([name]) => !PER_LINE_LABELS.test(name)))];
  const records = values
    .filter(Array.isArray)
    .map(([stamp, body]) => ({ body: String(body), stamp: String(stamp), writer, host, around }));
  return String(records[0]?.stamp) > String(records.at(-1)?.stamp) ? records.reverse() : records;
}
