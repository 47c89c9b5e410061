/** Reads one stream of a response of Loki's query API: `{"stream": LABELS, "values": [[TIME, LINE], …]}`. */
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

/** Whether an item of a list is such a stream. */
export const isLokiStream = (item: JsonObject): boolean => isObject(item['stream']) && Array.isArray(item['values']);

/** The oldest first. By default, Loki lists the newest first. */
export function lokiRecordsOf({ stream: around, values }: JsonObject): readonly LokiRecord[] | undefined {
  if (!isObject(around) || !Array.isArray(values)) return undefined;
  const writer = JSON.stringify(around);
  const host = JSON.stringify(Object.entries(around).filter(([name]) => !PER_LINE_LABELS.test(name)));
  const records = values
    .filter(Array.isArray)
    .map(([stamp, body]) => ({ body: String(body), stamp: String(stamp), writer, host, around }));
  return String(records[0]?.stamp) > String(records.at(-1)?.stamp) ? records.reverse() : records;
}
