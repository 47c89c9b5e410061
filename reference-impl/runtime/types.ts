/** A container's configuration. It includes the pod's identity, like the `io.kubernetes.*` labels in CRI. */
export interface ContainerConfig {
  readonly name: string;
  readonly image: string;
  readonly podNamespace: string;
  readonly podName: string;
  readonly podUid: string;
  /** 0 for the first container of this name in its pod, one more after each restart. */
  readonly attempt: number;
  readonly env: Readonly<Record<string, string>>;
}

/** A container's state; times are milliseconds since the epoch. */
export type ContainerState =
  | { readonly kind: 'created' }
  | { readonly kind: 'running'; readonly pid: number; readonly startedAt: number }
  | {
      readonly kind: 'exited';
      /** 128 + n after signal n, as in a shell. */
      readonly exitCode: number;
      readonly startedAt: number;
      readonly finishedAt: number;
    };

export interface ContainerStatus {
  readonly id: string;
  readonly config: ContainerConfig;
  readonly state: ContainerState;
}

/** One line of a container's standard output or standard error. */
export interface LogLine {
  /** Milliseconds since the epoch. */
  readonly time: number;
  /** Includes the line break, if the container wrote one. */
  readonly text: string;
}

/** A notification that a container's process has ended. */
export interface ContainerEvent {
  readonly kind: 'died';
  readonly container: ContainerStatus;
}

/**
 * Runs containers. The calls are those of the Kubernetes container runtime interface (CRI) that a kubelet needs; pod
 * sandboxes are left out, because without namespaces a sandbox would hold nothing.
 */
export interface ContainerRuntime {
  /** Makes an image available; resolves to its reference. Rejects with `RuntimeError` if there is no such image. */
  pullImage(image: string): Promise<string>;
  /** Resolves to the container's id. */
  createContainer(config: ContainerConfig): Promise<string>;
  startContainer(id: string): Promise<void>;
  /** Asks the container to end, and kills it when the grace period is over. Resolves when its process is gone. */
  stopContainer(id: string, graceMs: number): Promise<void>;
  /** Removes a container, killing it first if necessary. */
  removeContainer(id: string): Promise<void>;
  listContainers(): Promise<readonly ContainerStatus[]>;
  containerStatus(id: string): Promise<ContainerStatus>;
  /** The container's recent output, oldest line first. Absent if the runtime keeps no logs. */
  containerLogs?(id: string): Promise<readonly LogLine[]>;
  /** Hands every event to `listener` until the returned function is called. */
  events(listener: (event: ContainerEvent) => void): () => void;
  /** Kills all running containers and waits for them to exit. Idempotent. */
  close(): Promise<void>;
}

/** An expected failure of a runtime call, which the kubelet handles. */
export class RuntimeError extends Error {
  readonly code: 'image-not-found' | 'no-such-container' | 'wrong-state' | 'start-failed';
  constructor(code: RuntimeError['code'], message: string) {
    super(message);
    this.name = 'RuntimeError';
    this.code = code;
  }
}
