export { readKubernetes } from './read.ts';
export { isInKubernetesWords } from './recognize.ts';
export { kindOf } from './actions.ts';
export { lookUp } from './labels.ts';
export { componentOf, LABEL_LENGTH_MAX, nounIn, wordsOf, type Component, type Noun } from './names.ts';
export { DELETION_WORDS, EVENT_WORDS, PHASES } from './phrases.ts';
export { isNotification, MAY_BE_OVERTAKEN, routedMessages, type Routed } from './overtaking.ts';
export { fittedBinding } from './fitted-binding.ts';
