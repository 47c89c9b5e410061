export { unifiedDiff } from './diff.ts';
export { draftOf, type Draft, type Subject, type Texts } from './draft.ts';
export { withRecordedNames } from './recorded-names.ts';
export type { Refusal } from './refusals.ts';
export type { Labeller } from './requests.ts';
export { editLines, updateDiagram, type UpdateOptions } from './update.ts';
export type { Update } from './update-types.ts';
export { deleteEntry, entryAt, setValue } from './text/yaml-edits.ts';
