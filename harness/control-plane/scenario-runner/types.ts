import type { Read } from '../../core/base/diagnostics/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { Channel, Fault } from './faults.ts';

/**
 * A control plane with a Kubernetes-like API. A `--system` module exports one as `system`. The harness sends it requests as
 * the participant User, then reads its trace.
 */
export interface SystemUnderTest {
  readonly name: string;
  /** The system is managed elsewhere and ignores the start options, so the fuzzer generates only API operations. */
  readonly external?: true;
  /** The system is a deterministic simulation: `start` returns `simulation`, and supports `latencyMs` and `choices`. */
  readonly simulated?: true;
  /** Outside a simulation: whether the `inject` of the started system supports this fault. */
  canInject?(fault: Fault): boolean;
  /** `signal` is aborted on interruption or timeout. A system that finishes starting afterwards is still stopped. */
  start(options: StartOptions, context?: { readonly signal: AbortSignal }): Promise<RunningSystem>;
}

/** How to start a system. Plain data, so that a run can be saved and replayed. */
export interface StartOptions {
  /** Worker nodes, 1 or more. */
  readonly nodes: number;
  /**
   * When watchers are notified of a change. `respond-first`: after the reply to the writer is sent. `free`: as soon as the
   * store reports it, so a notification can overtake the reply, as on a real API server.
   */
  readonly dispatch: 'respond-first' | 'free';
  /** Repeating lists of delays in milliseconds, applied before each reply or watch event is sent. */
  readonly replyDelaysMs: readonly number[];
  readonly watchDelaysMs: readonly number[];
  /** Names of planted bugs to enable. An unknown name is an error. */
  readonly mutants: readonly string[];
  /** Simulation only: the latency of every message on a channel. */
  readonly latencyMs?: Readonly<Partial<Record<Channel, number>>>;
  /** Simulation only: a repeating list that picks the next message among those that are due. 0 is the oldest. */
  readonly choices?: readonly number[];
}

/** A started control plane. */
export interface RunningSystem {
  /** Base URL of the API, for example `http://127.0.0.1:8001`. */
  readonly apiUrl: string;
  /** Base URL whose `GET /trace` serves the events as NDJSON. */
  readonly traceUrl: string;
  /** The namespace that scenarios work in. Default: `default`. */
  readonly namespace?: string;
  /** The image of new pods, and the image that rollouts alternate it with. */
  readonly images?: readonly [string, string];
  /**
   * The system writes every field of the model of the settled state, and implements the API rules. Without this, a field
   * that it leaves out is listed as not checked, and its API is not probed.
   */
  readonly followsKubernetes?: true;
  /** The cluster has other users and its own configuration, so the model allows for admission plugins and other nodes. */
  readonly shared?: {
    /** Creates a namespace for the API rules, which `stop` deletes. Undefined if the run may not create one. */
    openProbeNamespace(): Promise<string | undefined>;
  };
  readonly simulation?: Simulation;
  /** Schedules a fault that `canInject` accepts. */
  inject?(fault: Fault): void;
  /** Replaces the global `fetch` for API requests, for example to add credentials. */
  fetch?(url: string, init: RequestInit): Promise<Response>;
  /** Replaces reading `traceUrl`. Called after `finish`. */
  readTrace?(signal: AbortSignal): Promise<Read<Trace>>;
  /** Lists the containers that really run, so that they can be compared with the pods. */
  containers?(): Promise<readonly RunningContainer[]>;
  /** Stops a component ("scheduler", "kubelet", …) from acting. It keeps its connections. */
  pause(component: string): Promise<void>;
  resume(component: string): Promise<void>;
  /** Waits until nothing is in flight, stops the components and writes the trace's end marker. The trace stays readable. */
  finish(): Promise<void>;
  /** Releases all processes, sockets and files. Idempotent. */
  stop(): Promise<void>;
}

/** A running container, by the names of its pod and node. */
export interface RunningContainer {
  readonly pod: string;
  readonly node: string;
  /** The runtime's ID, which the pod's status must report. */
  readonly id?: string;
  /** The container's name. With it, `request` steps also compare the other fields with the pod's spec. */
  readonly name?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Controls a simulated system. Its time passes only during requests and during these calls. */
export interface Simulation {
  /** Runs for this many virtual milliseconds. */
  advance(ms: number): Promise<void>;
  /** Runs until no work is left. Returns false if work remains after `timeoutMs` of virtual time. */
  runUntilIdle(timeoutMs: number): Promise<boolean>;
  /** Schedules a fault. */
  inject(fault: Fault): void;
  /** The scheduled faults that have occurred. */
  firedFaults(): readonly Fault[];
  /** The ID of the first trace event that this injected fault has hit. A failure's report shows that event. */
  eventHitBy?(fault: Fault): string | undefined;
  /** Whether a component waits for the reply to a write of a pod or a workload. Only the coverage report uses it. */
  hasWriteInFlight?(): boolean;
  /** What has held the system up so far. Without it, `on-time` is not checked. */
  timeline?(): Timeline;
}

export type { StatedGroups } from '../../core/contract/index.ts';

/** A stretch of time, on the clock of the trace. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** What a simulation knows about its time, and the trace does not show. Times are on the clock of the trace. */
export interface Timeline {
  /** When a message was in flight, or a process was down or paused. They may overlap. */
  readonly stalls: readonly Period[];
  /** When the API server closed all watches. */
  readonly disconnects: readonly number[];
  /** When `runUntilIdle` found no work left, in ascending order. */
  readonly idleTimes: readonly number[];
}
