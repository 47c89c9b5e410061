export type * from './types.ts';
export { isSameCall } from './assignment.ts';
export { FAULT_KINDS, INJECTED } from './types.ts';
export { whyOffLimits } from './guard.ts';
export { startInjector } from './injector.ts';
export type { InjectorOptions } from './injector.ts';
