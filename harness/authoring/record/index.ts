export { recordDiagrams, type RecordedDiagram, type Recording, type RecordOptions } from './record.ts';
export { recordCalls, type CallsDiagram, type CallsRecording, type RecordCallsOptions } from './calls/record-calls.ts';
export { blocksAround, layOut, type Laid, type Visit } from './calls/relayout.ts';
