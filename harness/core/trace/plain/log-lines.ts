/** Finds the JSON in the lines of a log, behind the prefixes that Docker, Kubernetes and loggers add. */
import { createLineSplitter, createRecordSplitter, type Piece, type RecordSplitter } from '../records.ts';

/** Receives the records of a text. */
export interface PieceSink {
  readonly take: (piece: Piece) => void;
  /** Gets the lines of a log instead of `take`. Unlike the items of an array, they need not be JSON. */
  readonly takeLine?: (piece: Piece) => void;
}

/** The fields that a record gets for the parts of its line's prefix. `text` is whatever is not a known prefix. */
export const PREFIX_FIELDS = { container: 'log.container', time: 'log.time', text: 'log.text' } as const;

/** A line such as `[pod/web-1/app] {…}` or `[main] starting` does not begin an array. */
const ARRAY_START = /^[\s\u001e]*\[\s*(?:[[\]{"]|(?:null|true|false|-?[\d.]+)\s*(?:,|\]\s*$)|$)/;
const COLORS = /\u001b\[[\d;]*[A-Za-z]/g;
/** `web-1  | ` of `docker compose logs`, or `[pod/web-1/app] ` of `kubectl logs --prefix`. */
const CONTAINER = /^(?:([A-Za-z\d][\w.-]*) +\| ?|\[pod\/([^\]\s]+)\] ?)/;
/** The time of `--timestamps` or of a logger, with the stream that a container runtime names, or with a level. */
const TIME_AND_LEVEL =
  /^(?:\[?(\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z|[+-][\d:]+)?)\]?\s+)?(?:std(?:out|err) F |\[?(?:TRACE|DEBUG|INFO)\]?:?\s+)?/;
const PREFIX_CHARS_MAX = 1_000;

/** Splits an array into its items, and any other text into lines. `head` is the start of the text. */
export const createLogSplitter = (head: string, charsMax: number, sink: PieceSink): RecordSplitter =>
  ARRAY_START.test(head)
    ? createRecordSplitter(charsMax, sink.take, 1)
    : createLineSplitter(charsMax, sink.takeLine ?? sink.take, 1);

/** The JSON object that ends a line, with the prefix in `PREFIX_FIELDS`. Any other line is returned as it is. */
export function withoutPrefix(piece: Piece): Piece {
  if (piece.kind !== 'record' || piece.record.text.startsWith('{')) return piece;
  const { text, line, column } = piece.record;
  const start = text.slice(0, PREFIX_CHARS_MAX).search(/\{\s*"/);
  const json = text.slice(start).replace(COLORS, '').trimEnd();
  const prefix = text.slice(0, start).replace(COLORS, '');
  // A brace before the object is the rest of another one.
  if (start < 0 || !json.endsWith('}') || /["\d]\}|":|^\[$/.test(prefix.replace(/\[\d+\]/g, ''))) return piece;
  const fields = JSON.stringify(fieldsOfPrefix(prefix)).slice(1, -1);
  return { ...piece, record: { text: `${json.slice(0, -1)},${fields}}`, line, column: column + start } };
}

function fieldsOfPrefix(prefix: string): Readonly<Record<string, string | null>> {
  const [name = '', compose, pod] = CONTAINER.exec(prefix) ?? [];
  const [known = '', time = null] = TIME_AND_LEVEL.exec(prefix.slice(name.length)) ?? [];
  const text = prefix.slice(name.length + known.length).trim();
  return {
    [PREFIX_FIELDS.container]: compose ?? pod ?? null,
    [PREFIX_FIELDS.time]: time,
    [PREFIX_FIELDS.text]: text === '' ? null : text,
  };
}
