export { endStates } from './diagram-paths.ts';
export { drop, fail, repeat, replaceWord, swap } from './edits.ts';
export { operationsOf, plantFaults, type Operation } from './faults.ts';
export { judge, strengthOf, type Strength } from './strength.ts';
export { callsOf, checkRuns } from './runs.ts';
export { explainSample, type ExplainedArrow, type SampleOperation } from './explain.ts';
