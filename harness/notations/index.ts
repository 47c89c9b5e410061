export { fileTypeOf, readDocument, readDocumentWithTopology } from './document/index.ts';
export { cellsOf, readAscii } from './ascii/index.ts';
export type { FindOptions } from './document/find-diagrams.ts';
export type { IncludeResolver } from './plantuml/index.ts';
