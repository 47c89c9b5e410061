// The entry point for the CLI. Unlike index.ts, it imports no parser until a document needs it.
export { fileTypeOf } from './document/file-types.ts';
export { loadDocument } from './document/load-document.ts';
export { mentionsDiagram, overlookedDiagrams } from './document/unread-diagrams.ts';
export type { IncludeResolver } from './plantuml/index.ts';
export type { DocumentDiagram } from './document/document.ts';
export { SOURCE_FILE } from './document/source-comments.ts';
