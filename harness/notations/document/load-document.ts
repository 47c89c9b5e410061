import type { Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { type Dialects, type Document, type DocumentContents, flatten, openDocument } from './document.ts';
import { fileTypeOf } from './file-types.ts';
import { findDiagrams, type FindOptions, isReadAsText } from './find-diagrams.ts';
import { mayHaveFigures } from './further-figures.ts';
import { languageOf } from './markup/languages.ts';
import { addTopology } from './read-topology.ts';

/**
 * Like `readDocument`, and attaches to each diagram the topology of the nearest `architecture-beta` block above it (or else
 * the first one). A message between services that the topology does not connect is an error.
 */
export async function readDocumentWithTopology(
  text: string,
  file: string,
  options: FindOptions = {},
): Promise<Read<readonly Diagram[]>> {
  return flatten(await loadDocument(text, file, options));
}

/** Reads the diagrams of a document and their topology, importing only the parsers that it needs. */
export async function loadDocument(text: string, file: string, options: FindOptions = {}): Promise<DocumentContents> {
  const markdown = fileTypeOf(file) === 'markdown' ? await import('./markup/markdown-page.ts') : undefined;
  const document = openDocument(text, file, markdown?.readMarkdownPage);
  const dialects = await importDialects(document, options);
  return addTopology(findDiagrams(document, dialects, options), document, dialects);
}

async function importDialects(document: Document, options: FindOptions): Promise<Dialects> {
  const { text, type, page } = document;
  const languages = new Set<string>(page?.kind === 'page' ? page.blocks.map(({ info }) => languageOf(info)) : [type]);
  const isText = isReadAsText(document, options);
  const needsMermaid = isText || languages.has('mermaid') || /sequence-?diagram/i.test(text);
  const needsPlantUml = languages.has('plantuml') || text.includes('@startuml');
  const needsAscii = isText || languages.has('plain') || languages.has('ascii') || mayHaveFigures(document);
  return {
    mermaid: needsMermaid ? await import('../../core/mermaid/index.ts') : undefined,
    plantuml: needsPlantUml ? await import('../plantuml/index.ts') : undefined,
    ascii: needsAscii ? await import('../ascii/index.ts') : undefined,
  };
}
