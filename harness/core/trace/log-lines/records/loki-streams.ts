/** Reads the streams of a response of Loki's query API. One is `{"stream": LABELS, "values": [[TIME, LINE], …]}`. */
import { hashOfText } from '../../plain/merge/field-hashes.ts';
import { isObject, type JsonObject } from '../../validate-record.ts';
import type { Channel } from '../types.ts';

type Labels = NonNullable<Channel['labels']>;

/** One line of a stream. */
export interface LokiRecord {
  readonly body: string;
  readonly writer: string;
  readonly channel: Channel;
  readonly stamp: string;
  readonly around: JsonObject;
}

/** A stream holds many lines, and is turned around as a whole. The limit of a line applies to each of its entries. */
export const LOKI_STREAM_CHARS_MAX = 200_000_000;
/** The default limits of Loki's API and of Grafana, and the highest that Loki allows by default. */
const USUAL_LIMITS = [100, 1000, 5000];

/** Loki puts the lines of one process into several streams by these labels. */
const LINE_LABEL =
  /^(?:(?:detected_)?level|severity\w*|observed_timestamp|(?:trace|span)_?id|flags|(?:scope|code)_\w+)$/i;
/** These name a writer, even if each has only one line. */
const WRITER_LABEL = /pod|container|host|instance|node|service|app|job|unit|file|stream|process|pid/i;
/** Any other label describes its line if it has this many values for each line, and there are so many lines. */
const [VALUES_PER_LINE_MIN, LINES_MIN] = [3 / 4, 3];

/** Verdicts name writers, and a label may hold a user's data. */
export const streamName = (labels: unknown): string => `stream ${hashOfText(JSON.stringify(labels)).toString(36)}`;

/** Whether a text begins like a response with streams. */
export const isLokiResponse = (head: string): boolean => /^\s*\{[^[]*"resultType"\s*:\s*"streams"/.test(head);

/** Whether an item of a list is such a stream. */
export const isLokiStream = (item: JsonObject): boolean => isObject(item['stream']) && Array.isArray(item['values']);

/** A response does not say that its limit has cut it off. */
export const signsOfLokiLimit = (entries: number): readonly string[] =>
  USUAL_LIMITS.includes(entries)
    ? [`Loki's response has ${entries} entries, which is a usual limit; query again with a higher "limit"`]
    : [];

/** The labels that logcli prints, as in `{pod="a", level="info"}`. */
export const labelsIn = (text: string): Labels =>
  [...text.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [String(name), value]);

/** The oldest first. By default, Loki lists the newest first. */
export function lokiRecordsOf({ stream: around, values }: JsonObject): readonly LokiRecord[] | undefined {
  if (!isObject(around) || !Array.isArray(values)) return undefined;
  const labels = Object.entries(around);
  const [writer, channel] = [streamName(labels), { name: '', labels }];
  const records = values
    .filter(Array.isArray)
    .map(([stamp, body]) => ({ body: String(body), stamp: String(stamp), writer, channel, around }));
  return String(records[0]?.stamp) > String(records.at(-1)?.stamp) ? records.reverse() : records;
}

/** Names the clock of a stream by the labels that do not change with each line. `all` has those of every stream. */
export function clockNamer(
  all: readonly { readonly labels: Labels; readonly lines: number }[],
): (labels: Labels) => string {
  const uses = all.flatMap(({ labels, lines }) => labels.map(([name, value]) => ({ name, value, lines })));
  const ofLines = [...Map.groupBy(uses, ({ name }) => name)].flatMap(([name, own]) => {
    const lines = own.reduce((sum, one) => sum + one.lines, 0);
    const changes = lines >= LINES_MIN && new Set(own.map(({ value }) => value)).size >= VALUES_PER_LINE_MIN * lines;
    return LINE_LABEL.test(name) || (changes && !WRITER_LABEL.test(name)) ? name : [];
  });
  return (labels) => streamName(labels.filter(([name]) => !ofLines.includes(name)));
}
