export { vocabularyOfLog } from './read.ts';
