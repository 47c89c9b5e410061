export { recordDiagrams, type RecordedDiagram, type Recording, type RecordOptions } from './record.ts';
export { recordCalls } from './calls.ts';
