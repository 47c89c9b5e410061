import type { Document } from '../framing/documents.ts';

/** How to read a format's documents from the export of a log service, which puts them in its own records or lines. */
export interface Wrapping {
  /** Recognizes the start of a file in which the first document may come only after many other records. */
  readonly mayStartLate: (head: string) => boolean;
  /** Recognizes an export, whether or not it can be read. */
  readonly detect: (head: string) => boolean;
  /** Yields the format's documents in these records. The record of a text file is one line, as a string. */
  readonly unwrap: (records: AsyncIterable<Document>, head: string) => AsyncIterable<Document>;
  /** What to do about a file of this format that cannot be read. */
  readonly hint: string;
}
