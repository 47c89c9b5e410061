export { DOCUMENT_LENGTH_MAX } from './document.ts';
export { readDocumentWithTopology } from './load-document.ts';
export { readDocument } from './read-document.ts';
