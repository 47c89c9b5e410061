export { readDocumentWithTopology } from './load-document.ts';
export { readDocument } from './read-document.ts';
export { fileTypeOf } from './file-types.ts';
