export { auditLogFormat, auditLogFormatFor, PROBE_NAMESPACE } from './format.ts';
export { listAt, textAt, valueAt } from './json.ts';
export { FINALIZERS, KIND, LABEL_VALUES, LABELS, OWNER, SERVICE_TYPES } from './bodies.ts';
export { CLIENT } from './callers.ts';
export { EFFECTS, STATES, wordsIn } from './effects.ts';
export { BACKGROUND_RESOURCE } from './gaps.ts';
export { GROUP } from './groups.ts';
export { ALL_READY } from './snapshots.ts';
export { stemOf } from './stems.ts';
