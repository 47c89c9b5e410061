export { recordDiagrams, type RecordedDiagram, type Recording, type RecordOptions } from './record.ts';
