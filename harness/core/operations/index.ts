export { firstText, mergeAttributes, secondWord, allTexts, unqualified, urlParts } from './attributes.ts';
export type { Convention, Effect, Attributes } from './convention.ts';
export { effectOf } from './effect.ts';
export { suppliedFields } from './fields.ts';
export { GRPC_STATUS_KEYS, grpcStatusOf, GRPC_STATUS_NAMES } from './grpc-status.ts';
export { conventionOf, registerConventions } from './lookup.ts';
export { memoizeShared, sharedLike, memoizeSharedPair } from './memoize.ts';
export { other } from './other.ts';
export {
  isUndo,
  isUpdate,
  idempotencyKeyOf,
  isConditionalWrite,
  isDeletion,
  isIdempotentWrite,
  isCache,
} from './repeats.ts';
export { areOpposed, effectOfName, effectOfVerb, effectOfCacheCommand, effectOfRequest } from './verbs.ts';
