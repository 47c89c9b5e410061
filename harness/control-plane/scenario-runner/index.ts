export type * from './types.ts';
export {
  canPlay,
  DISRUPTIONS,
  PLAIN_START,
  ignoredKeys,
  readScenario,
  SETTING_NAMES,
  TOLERATION_NAMES,
  type CreateStep,
  type Kind,
  type Settings,
  type Scenario,
  type Step,
} from './scenario.ts';
export * from './requests/index.ts';
export { probeApi } from './api-probe.ts';
export { checkRecording, EVERY_ATTRIBUTE, hasScenarioEvents, type InvariantResults } from './recording.ts';
export { drive } from './drive.ts';
export { importSystem, loadSystem } from './load.ts';
export { asError, TimeoutError } from './timeouts.ts';
export { play, skippedChecks, type FaultHit, type Played, type PlayOptions, type Stall } from './play.ts';
export {
  CHANNELS,
  COMPONENT_FAULTS,
  COMPONENTS,
  REQUEST_FAILURES,
  type Channel,
  type ComponentName,
  type Fault,
  type ImmediateFault,
} from './faults.ts';
export {
  INVARIANT_TABLE,
  INVARIANTS,
  needsSimulation,
  type BrokenInvariant,
  type NotChecked,
} from './invariant-table.ts';
export { manifestOf, templatePatchOf } from './manifest.ts';
export { USER_AGENT } from './user-client.ts';
export { desiredState } from './desired-state.ts';
export { CustomPlayer, type PlayableSystem, type PlayContext } from './custom-player.ts';
export { CONTROL_PLANE, findInvalid, FUNCTION, oneOfRule, optional, STRING, type FieldRules } from './field-rules.ts';
export { fieldAt } from './field-at.ts';
export { checkHistory, CONDITIONS, namespaceOf, type Condition } from './invariants/index.ts';
export { attributeCause, specName, uncheckedParts } from './recorded-attributes.ts';
export {
  checksInLevel,
  isDiagramInLevel,
  isInvariantInLevel,
  isKindInLevel,
  isStepInLevel,
  LEVEL_TABLE,
  LEVELS,
  levelsUpTo,
  type Level,
} from './levels.ts';
/** @internal */
export { withStatedGroups } from '../../core/contract/index.ts';
export { rejectUnknownGroups } from './stated-groups.ts';
