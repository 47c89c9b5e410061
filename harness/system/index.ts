export type * from './types.ts';
export { PLAIN_START, readScenario, STEPS_MAX, type Kind, type Scenario, type Step } from './scenario.ts';
export { drive, type Driven, type DriveOptions } from './drive.ts';
export { importSystem, isControlPlane, loadSystem } from './load.ts';
export { asError, PATIENCE, type Patience } from './patience.ts';
export { play, type Played, type PlayOptions } from './play.ts';
export {
  CHANNELS,
  CLUSTER_FAULTS,
  COMPONENT_FAULTS,
  COMPONENTS,
  type Channel,
  type ComponentName,
  type Fault,
} from './faults.ts';
export { INVARIANTS, type BrokenInvariant } from './invariants.ts';
export { desiredState } from './desired-state.ts';
export { CustomPlayer, type PlayableSystem, type PlayContext } from './custom-player.ts';
export { fieldAt } from './user-client.ts';
