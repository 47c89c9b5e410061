import { type Diagnostic, hasErrors, type Read } from '../../core/base/diagnostics/index.ts';
import { type Diagram, type TextSource, wholeFile } from '../../core/diagram/index.ts';
import type { IncludeResolver } from '../plantuml/index.ts';
import { looksLikeSteps, readSteps } from '../steps/index.ts';
import { drawingsInComments } from './comment-blocks.ts';
import {
  type Dialects,
  type Document,
  DOCUMENT_LENGTH_MAX,
  type DocumentContents,
  type DocumentDiagram,
} from './document.ts';
import { baseName } from './file-types.ts';
import { searchedLines, withFurtherFigures } from './further-figures.ts';
import { type Block, type Caption, linesOf, type Page, withoutRanges } from './markup/blocks.ts';
import { isDiagramSource, languageOf } from './markup/languages.ts';
import { readTextPage } from './markup/plain-text.ts';
import { fileNameIn } from './markup/unfenced.ts';
import { noDiagram, noSequence, tooExpensive, tooLong } from './no-diagram.ts';
import { UniqueNames } from './unique-names.ts';
import { ESCAPED_FENCE, escapedDiagrams, includedFile, overlookedDiagrams, unreadBlock } from './unread-diagrams.ts';

/** Options for finding the diagrams of a document. */
export interface FindOptions {
  /** The file was found by searching a folder, so only the code blocks of a page can be diagrams, and not its prose. */
  readonly isDiscovered?: boolean;
  /** Reads the files that PlantUML's `!include` refers to. Without it, a local include is an error. */
  readonly include?: IncludeResolver;
}

type Reader = (text: string, source: TextSource) => Read<Diagram> | readonly Read<Diagram>[];

/** A piece of a document and the dialect that reads it. */
interface Found extends Pick<Block, 'startLine' | 'text' | 'place'> {
  readonly read: Reader;
  readonly info?: string;
}

/** Reads each sequence diagram of a document with its dialect, in document order. */
export function findDiagrams(document: Document, dialects: Dialects, options: FindOptions): DocumentContents {
  const { text, file } = document;
  if (text.length > DOCUMENT_LENGTH_MAX) return only(tooLong(file, text.length));
  const excerpts = dialects.ascii?.readExcerpts(searchedLines(document), file);
  if (excerpts === undefined) return readBlocks(document, dialects, options);
  // Reading a whole specification as one drawing is slow, and fails if none of its figures can be read alone.
  const isFutile =
    document.type === 'text' &&
    excerpts.isPagedProse &&
    excerpts.figures.every(({ diagnostics }) => hasErrors(diagnostics));
  const contents = readBlocks(document, isFutile ? { ...dialects, ascii: undefined } : dialects, options);
  return withFurtherFigures(contents, document, excerpts);
}

/** Reads the diagrams that fill a code block, a comment or the file. */
function readBlocks(document: Document, dialects: Dialects, options: FindOptions): DocumentContents {
  const { text, file, type, page } = document;
  if (page !== null && page.kind !== 'page') return only(tooExpensive(file, page));
  const readPlantUml: Reader = (body, source) => dialects.plantuml?.readPlantUml(body, source, options.include) ?? [];
  if (type === 'plantuml' || (type === 'text' && looksLikePlantUml(text))) {
    const contents = readFile(readPlantUml, document);
    return contents.diagrams.length > 0 ? contents : only(noSequence(file, 'PlantUML'));
  }
  if (page !== null) return orAsText(readPage(document, page, dialects, readPlantUml), document, dialects, options);
  if (type !== 'mermaid' || dialects.mermaid === undefined)
    return readAmidProse(document, dialects, readPlantUml) ?? readText(document, dialects);
  const kind = dialects.mermaid.otherKindOf(text);
  return kind === null ? readFile(dialects.mermaid.readMermaid, document) : only(noSequence(file, kind));
}

/** A page without a diagram in its blocks may itself be one. */
function orAsText(
  contents: DocumentContents,
  document: Document,
  dialects: Dialects,
  options: FindOptions,
): DocumentContents {
  const isFound = contents.diagrams.some(({ value }) => value.dialect !== 'steps');
  if (isFound || !isReadAsText(document, options)) return contents;
  const asText = readText(document, dialects);
  return asText.diagrams.length > 0 ? asText : contents;
}

/** Whether the entire file may be one diagram of any dialect. */
export const isReadAsText = ({ type }: Document, { isDiscovered = false }: FindOptions): boolean =>
  type === 'text' || (!isDiscovered && (type === 'rst' || type === 'asciidoc' || type === 'html'));

const only = (diagnostic: Diagnostic): DocumentContents => ({ diagrams: [], diagnostics: [diagnostic] });

function readFile(read: Reader, { text, file }: Document): DocumentContents {
  const { place } = wholeFile(file, baseName(file));
  return { diagrams: readAll([{ startLine: 1, text, place, read }], file, []), diagnostics: [] };
}

/** The Mermaid and PlantUML diagrams amid the prose of a text file, with any ASCII diagram beside them. Null if it has none. */
function readAmidProse({ text, file }: Document, dialects: Dialects, readPlantUml: Reader): DocumentContents | null {
  const { lines, blocks, captions } = readTextPage(linesOf(text));
  // A file that is one diagram may start with front matter, and PlantUML's error page quotes its source.
  const isOneDiagram = blocks.length === 1 && dialects.mermaid?.looksLikeMermaid(text) === true;
  if (isOneDiagram || dialects.ascii?.isErrorPage(text) === true) return null;
  const found = blocks.flatMap((block) => {
    const read = isPlantUml(block) ? readPlantUml : readerFor(block, dialects);
    return read === undefined ? [] : { ...block, read };
  });
  if (found.length === 0) return null;
  const rest = withoutRanges(lines, found);
  const whole = { startLine: 1, text: rest.join('\n'), place: wholeFile(file, baseName(file)).place };
  const figures =
    dialects.ascii?.hasFigure(whole.text) === true ? [{ ...whole, read: dialects.ascii.readFigures }] : [];
  const diagrams = readAll([...figures, ...found], file, captions);
  return diagrams.length === 0 ? null : { diagrams, diagnostics: overlookedDiagrams(rest, file) };
}

function readText(document: Document, { mermaid, ascii }: Dialects): DocumentContents {
  const { text, file } = document;
  const lines = linesOf(text);
  if (mermaid?.looksLikeMermaid(text) === true) return readFile(mermaid.readMermaid, document);
  const diagnostics = overlookedDiagrams(lines, file);
  const inComments =
    ascii === undefined ? [] : drawingsInComments(lines, ascii).map((block) => ({ ...block, read: ascii.readFigures }));
  if (inComments.length > 0) return { diagrams: readAll(inComments, file, []), diagnostics };
  if (ascii?.hasFigure(text) === true) return { ...readFile(ascii.readFigures, document), diagnostics };
  if (isListOfSteps(text, ascii)) return { ...readFile(readSteps, document), diagnostics };
  const kind = mermaid?.otherKindOf(text) ?? null;
  if (kind !== null) return only(noSequence(file, kind));
  // A damaged diagram gets the errors of its dialect, which help more than "no diagram".
  if (ascii !== undefined && (ascii.seemsDrawn(text) || ascii.isErrorPage(text)))
    return readFile(ascii.readFigures, document);
  return { diagrams: [], diagnostics: [noDiagram(text, file), ...diagnostics] };
}

const NUMBERED_ARROW = /^[ \t]*\d+[.)] .*(?:[-─]{3}>|<[-─]{3})/mu;

/** Numbered arrows below a row of names are a text diagram, even if it has errors. */
const isListOfSteps = (text: string, ascii: Dialects['ascii']): boolean =>
  looksLikeSteps(text) && !(NUMBERED_ARROW.test(text) && ascii?.seemsDrawn(text) === true);

function readPage(
  document: Document,
  { blocks, captions, lines }: Page,
  dialects: Dialects,
  readPlantUml: Reader,
): DocumentContents {
  const { text, file } = document;
  const found: (Found & Block)[] = [];
  // A diagram without a fence runs on into the escaped fence that was meant to close it.
  const isEscaped = (block: Block): boolean => block.info === 'mermaid' && ESCAPED_FENCE.test(block.text);
  const intact = blocks.filter((block) => !isEscaped(block));
  const escaped = escapedDiagrams(withoutRanges(lines, intact), file, dialects);
  const diagnostics = [...escaped];
  for (const block of escaped.length > 0 ? intact : blocks) {
    const read = isPlantUml(block) ? readPlantUml : readerFor(block, dialects);
    if (read === undefined) diagnostics.push(...unreadBlock(block, file, dialects));
    else found.push({ ...block, read });
  }
  const handled = [
    ...found,
    ...blocks.filter((block) => isDiagramSource(block.info) || dialects.ascii?.isErrorPage(block.text)),
  ];
  diagnostics.push(...overlookedDiagrams(withoutRanges(lines, handled), file));
  const diagrams = readAll(found, file, captions);
  if (diagrams.length > 0 || hasErrors(escaped)) return { diagrams, diagnostics };
  if (escaped.length === 0 && looksLikeSteps(text)) return { ...readFile(readSteps, document), diagnostics };
  const [kind = found.length > 0 ? 'PlantUML' : undefined] = blocks.flatMap((block) =>
    languageOf(block.info) === 'mermaid' ? (dialects.mermaid?.otherKindOf(block.text) ?? []) : [],
  );
  return {
    diagrams,
    diagnostics: [kind === undefined ? noDiagram(text, file) : noSequence(file, kind), ...diagnostics],
  };
}

/** Only comments may precede `@startuml`. In other text, it is an example or part of an error page. */
function looksLikePlantUml(text: string): boolean {
  const start = text.search(/^[ \t]*@startuml/m);
  return start >= 0 && (text.slice(0, start).trim() === '' || /^\s*\/?'/.test(text));
}

function isPlantUml(block: Block): boolean {
  const language = languageOf(block.info);
  return language === 'plantuml'
    ? includedFile(block) === undefined
    : language === 'plain' && looksLikePlantUml(block.text);
}

function readerFor({ info, text }: Block, { mermaid, ascii }: Dialects): Reader | undefined {
  const language = languageOf(info);
  if (language === 'mermaid')
    return /^[ \t]*sequence-?diagram/im.test(text) || mermaid?.looksLikeMermaid(text) === true
      ? mermaid?.readMermaid
      : undefined;
  if (language !== 'ascii' && language !== 'plain') return undefined;
  if (mermaid?.looksLikeMermaid(text) === true) return mermaid.readMermaid;
  if (ascii === undefined || ascii.hasFigure(text)) return ascii?.readFigures;
  // A block that only resembles a diagram is skipped, unless its tag says that it is one.
  const isMeant = language === 'ascii' ? ascii.seemsDrawn(text) || ascii.isErrorPage(text) : ascii.isClearlyDrawn(text);
  return isMeant ? ascii.readFigures : undefined;
}

function readAll(found: readonly Found[], file: string, captions: readonly Caption[]): readonly DocumentDiagram[] {
  const unique = new UniqueNames();
  let caption = -1;
  const diagrams = found.flatMap(({ startLine, text, place, read, info }) => {
    const first = caption + 1;
    while ((captions[caption + 1]?.line ?? Infinity) < startLine) caption += 1;
    const alias = aliasAmong(captions.slice(first, caption + 1), captions);
    const reads = [read(text, { file, name: captions[caption]?.text ?? baseName(file), place })]
      .flat()
      .map((one) => ({ ...one, value: { ...one.value, ...alias } }));
    return info === undefined ? reads : reads.map((one) => ({ ...one, info }));
  });
  return diagrams.map((read) => ({ ...read, value: { ...read.value, name: unique.of(read.value.name) } }));
}

/** A heading that is added between a file name and its diagram must not detach the diagram from its binding. */
function aliasAmong(own: readonly Caption[], all: readonly Caption[]): { readonly alias?: string } {
  const alias = fileNameIn(own.at(-2)?.text ?? '');
  return alias !== null && all.filter(({ text }) => text === alias).length === 1 ? { alias } : {};
}
