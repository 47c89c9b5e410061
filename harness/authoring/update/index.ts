export { hasChangedSource } from './calls/changed-source.ts';
export { unifiedDiff } from './diff.ts';
export { draftOf, type Draft, type Subject, type Texts } from './draft.ts';
export { withRecordedNames } from './recorded-names.ts';
export type { Refusal } from './refusals.ts';
export type { Labeller } from './requests.ts';
export { StepLimit, stepsToCheck } from './step-limit.ts';
export { editLines, updateDiagram, type UpdateOptions } from './update.ts';
export type { Update } from './update-types.ts';
export { deleteEntry, documentAt, entryAt, setValue } from './text/yaml-edits.ts';
export { applyEdit } from './apply.ts';
export { arrowsOf, deviationOf } from './deviation.ts';
export { declareDetached, declareUnordered } from './edits/declarations.ts';
export {
  callOf,
  droppable,
  nameArrows,
  nameLabels,
  sharedContext,
  withReplies,
  type Context,
  type Edit,
} from './edits/edit.ts';
export { chain, fieldsOf, replaceFields, setFields, setInBinding } from './edits/entries.ts';
export { keyOf, measure, requestCount, variantsOf, type Measurement } from './requests.ts';
export { refuseReplicas } from './replicas.ts';
