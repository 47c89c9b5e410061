export type * from './types.ts';
export { isSameCall } from './assignment.ts';
export { INJECTED } from './types.ts';
export { whyOffLimits } from './guard.ts';
export { startInjector } from './injector.ts';
export type { Injector, InjectorOptions } from './injector.ts';
