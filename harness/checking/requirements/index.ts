export { findMissing, type MissingEvent } from './missing-events.ts';
export {
  attributesNeeded,
  describeEvent,
  describePattern,
  requiredEvents,
  type RequiredEvent,
} from './required-events.ts';
