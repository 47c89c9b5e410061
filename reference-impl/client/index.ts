export { ApiClient } from './api-client.ts';
export { isRefused } from './api-error.ts';
export { backoffMs, pause, systemClock, timestamp } from './clock.ts';
export type { Clock, Timer } from './clock.ts';
export type { Component, Environment, StoreWatch, StoreWatchRequest } from './environment.ts';
export { Informer } from './informer.ts';
export type { Change } from './informer.ts';
export {
  controllerOf,
  controllerReference,
  DEPLOYMENTS,
  EVENTS,
  keyOf,
  locationOf,
  NAMESPACES,
  NODES,
  PODS,
  REPLICA_SETS,
} from './resources.ts';
export type { ResourceOf } from './resources.ts';
export { QueuedComponent } from './queued-component.ts';
export type { Cause } from './work-queue.ts';
export { CLIENT_MUTANTS } from './mutants.ts';
export type { WireRequest, WireResponse } from './http-exchange.ts';
