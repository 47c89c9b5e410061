export { findMissing, type MissingEvent } from './missing-events.ts';
export {
  attributesNeeded,
  describeEvent,
  labelOf,
  participantName,
  requiredEvents,
  type RequiredEvent,
} from './required-events.ts';
