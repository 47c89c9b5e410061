import { withoutByteOrderMark } from '../../core/base/text/index.ts';
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type * as ascii from '../ascii/index.ts';
import type * as mermaid from '../../core/mermaid/index.ts';
import type * as plantuml from '../plantuml/index.ts';
import { type FileType, fileTypeOf } from './file-types.ts';
import { readAsciiDocPage } from './markup/asciidoc.ts';
import { type LineRange, linesOf, type Page, type Refusal } from './markup/blocks.ts';
import { readHtmlPage } from './markup/html.ts';
import { readRstPage } from './markup/restructured-text.ts';

/** The longest document that is read, in UTF-16 code units. */
export const DOCUMENT_LENGTH_MAX = 16 * 1024 * 1024;

/** The dialects that are loaded. One is undefined only if the document has nothing for it to read. */
export interface Dialects {
  readonly mermaid: typeof mermaid | undefined;
  readonly plantuml: typeof plantuml | undefined;
  readonly ascii: typeof ascii | undefined;
}

/** A file and, if it is written in a markup language, its code blocks. */
export interface Document {
  readonly file: string;
  readonly text: string;
  readonly type: FileType;
  readonly page: Page | Refusal | null;
}

/** Each diagram of a document with its own diagnostics, and the diagnostics that belong to no diagram. */
export interface DocumentContents {
  readonly diagrams: readonly DocumentDiagram[];
  readonly diagnostics: readonly Diagnostic[];
}

/** A diagram with its diagnostics. `info` is the language tag of its code block, if it is in one. */
export interface DocumentDiagram extends Read<Diagram> {
  readonly info?: string;
  /** The lines that a text diagram was read from. */
  readonly section?: LineRange;
  readonly caption?: ascii.Excerpt['caption'];
  /** It was found only by cutting the document into paragraphs. */
  readonly isFurther?: boolean;
}

type PageReader = (lines: readonly string[]) => Page | Refusal;

/** Parses the markup of a document. The Markdown reader is passed in, because it is slow to load. */
export function openDocument(given: string, file: string, markdown: PageReader | undefined): Document {
  const text = withoutByteOrderMark(given);
  const type = fileTypeOf(file) ?? 'text';
  const readers: Partial<Record<FileType, PageReader | undefined>> = {
    markdown,
    rst: readRstPage,
    asciidoc: readAsciiDocPage,
    html: readHtmlPage,
  };
  const page = text.length > DOCUMENT_LENGTH_MAX ? undefined : readers[type]?.(linesOf(text));
  return { file, text, type, page: page ?? null };
}

/** The diagrams of a document, with all diagnostics in one list. */
export function flatten({ diagrams, diagnostics }: DocumentContents): Read<readonly Diagram[]> {
  const all = [...diagrams.flatMap((diagram) => diagram.diagnostics), ...diagnostics];
  if (diagnostics.length > 0) all.sort((a, b) => a.line - b.line);
  return { value: diagrams.map(({ value }) => value), diagnostics: all };
}
