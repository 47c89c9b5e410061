export { API_GOALS, PAIRS, type ApiGoal, type Pair } from './coverage.ts';
export { brokenInTrace } from './history.ts';
export { hasRequests, type RequestStep, type Values } from './request-step.ts';
export {
  choicesOf,
  FIELDS,
  fieldsOf,
  keysOf,
  NOT_VARIED,
  OPERATIONS,
  OPTIONS,
  TOPICS,
  validChoices,
  valueOf,
  type Choice,
  type FieldName,
  type Resource,
  type Verb,
} from './schema.ts';
export { IDLE_MS, WAITS, type State, type Wait } from './states.ts';
