export { ApiClient } from './api-client.ts';
export type { ApiClientOptions, PatchType, Query, WatchOptions } from './api-client.ts';
export { ApiError, isRefused } from './api-error.ts';
export { backoffMs, pause, systemClock, timestamp } from './clock.ts';
export type { Clock, Timer } from './clock.ts';
export type { Component, Environment, StoreWatch, StoreWatchRequest } from './environment.ts';
export { Informer } from './informer.ts';
export type { Change, InformerOptions } from './informer.ts';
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
export type { Location, ResourceOf } from './resources.ts';
export { QueuedComponent } from './queued-component.ts';
export type { QueuedParts } from './queued-component.ts';
export { WorkQueue } from './work-queue.ts';
export type { Cause, WorkQueueOptions } from './work-queue.ts';
export { CLIENT_MUTANTS } from './mutants.ts';
export type { Transport, WireRequest, WireResponse } from './http-exchange.ts';
