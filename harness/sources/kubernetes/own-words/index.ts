export { isReadAsDrawn } from './as-drawn.ts';
export { describeTranslation } from './describe.ts';
export { doubtOfViolation } from './doubts.ts';
export { doubtOfPass, uncountedNotes } from './pod-counts.ts';
export { hasKubernetesAttributes, isInOwnWords, isTranslated } from './recognize.ts';
export { translateControlPlane } from './translate.ts';
export { unrecordedNotes, withoutUnrecorded } from './unrecorded.ts';
