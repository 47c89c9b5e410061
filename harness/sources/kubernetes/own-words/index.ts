export { isReadAsDrawn } from './as-drawn.ts';
export { describeTranslation } from './describe.ts';
export { doubtOfPass, doubtOfViolation } from './doubts.ts';
export { hasKubernetesAttributes, isInOwnWords, isTranslated } from './recognize.ts';
export { translateControlPlane } from './translate.ts';
export { unrecordedNotes, withoutUnrecorded } from './unrecorded.ts';
