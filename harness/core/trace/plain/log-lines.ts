/** Splits a log into its lines. `lines/` finds the record in each. */
import { createLineSplitter, createRecordSplitter, type Piece, type RecordSplitter } from '../records.ts';

/** Receives the records of a text. */
export interface PieceSink {
  readonly take: (piece: Piece) => void;
  /** The sink for the lines of a log with this start, instead of `take`. Unlike the items of an array, they need not be JSON. */
  readonly forLines?: (head: string) => (piece: Piece) => void;
}

/** The fields that a record gets for the parts of its line's prefix. `text` is whatever is not a known prefix. */
export const PREFIX_FIELDS = { container: 'log.container', time: 'log.time', text: 'log.text' } as const;

/** A line such as `[pod/web-1/app] {…}` or `[main] starting` does not begin an array. */
const ARRAY_START = /^[\s\u001e]*\[\s*(?:[[\]{"]|(?:null|true|false|-?[\d.]+)\s*(?:,|\]\s*$)|$)/;

/** Splits an array into its items, and any other text into lines. `head` is the start of the text. */
export function createLogSplitter(head: string, charsMax: number, sink: PieceSink): RecordSplitter {
  if (ARRAY_START.test(head)) return createRecordSplitter(charsMax, sink.take, 1);
  // Beside line feeds, a carriage return is a part of the line break, or redraws a progress bar.
  const hasOnlyReturns = /^[^\r\n]*\r[^\n]+$/.test(head);
  const withFeeds = (text: string): string => (hasOnlyReturns ? text.replaceAll('\r', '\n') : text);
  const { push, end } = createLineSplitter(charsMax, sink.forLines?.(withFeeds(head)) ?? sink.take, 1);
  return {
    push: (chunk) => {
      push(withFeeds(chunk));
    },
    end,
  };
}
