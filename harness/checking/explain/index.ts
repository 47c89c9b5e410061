export { explainContract } from './explain.ts';
export { textLines } from './explain-texts.ts';
export { readingLines } from './explain-vocabulary.ts';
