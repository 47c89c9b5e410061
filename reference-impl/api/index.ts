export { attributesOf, attributesOfWrite, describeRequest } from './attributes.ts';
export type { ObjectAttributes } from './attributes.ts';
export { columnsOf } from './columns.ts';
export { decodeProtobuf, isProtobuf } from './protobuf/decode.ts';
export { at, equalJson, isJsonArray, isJsonObject, listAt, nestsTooDeep, numberAt, own, textAt } from './json.ts';
export { withProperty, withValueAt, NESTING_MAX } from './json.ts';
export { applyJsonPatch, applyMergePatch } from './patch.ts';
export { POD_DEFAULTS, RESOURCES, parseObjectPath, pathOf, resourceNamed } from './resources.ts';
export type { Resource, Subresource } from './resources.ts';
export {
  formatLabelSelector,
  matchesFields,
  matchesLabels,
  parseFieldSelector,
  parseLabelSelector,
} from './selectors.ts';
export type { Parsed } from './selectors.ts';
export { applyStrategicMergePatch } from './strategic-merge.ts';
export { templateHash } from './template-hash.ts';
export { isLabelSelector, textsOf, validate, validateChange, validateReplicas } from './validation.ts';
export type { Faults } from './validation.ts';
export type * from './types.ts';
