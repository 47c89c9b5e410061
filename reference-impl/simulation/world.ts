import type { WireRequest } from '../client/index.ts';
import type { Recorder } from '../tracing/index.ts';
import type { SimulatedApiServer } from './api-server.ts';
import type { EventLoop } from './event-loop.ts';
import type { FaultSchedule } from './fault-schedule.ts';

/** What all simulated processes share. */
export interface World {
  readonly loop: EventLoop;
  readonly faults: FaultSchedule;
  readonly recorder: Recorder;
  readonly apiServer: SimulatedApiServer;
  /** The components' writes of pods and workloads whose replies have not arrived. */
  readonly writesInFlight: Set<WireRequest>;
  /** Discards the store's history, so that watches cannot resume from an old revision. */
  readonly compact: () => void;
}

/** This host is never looked up, because requests are dispatched in memory. */
export const API_URL = 'http://simulation.invalid';

/** A promise that never settles: the result of any call that a crashed process makes. */
export const never = <T>(): Promise<T> => new Promise(() => undefined);
