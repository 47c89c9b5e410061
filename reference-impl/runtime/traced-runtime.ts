import type { Attributes, Message, Recorder } from '../tracing/index.ts';
import { withCause } from '../tracing/index.ts';
import type { ContainerConfig, ContainerEvent, ContainerRuntime, ContainerStatus } from './types.ts';

/** The caller's identity in the trace. */
export interface RuntimeCaller {
  readonly recorder: Pick<Recorder, 'pass' | 'delays'>;
  readonly participant: string;
  readonly attributes: Attributes;
}

const RUNTIME = 'Docker';

/**
 * Records a runtime's calls, replies and events. They stay within one process, so each is sent and received in one
 * step. A call's `subject` names its pod and container, and runtime IDs are added once they are known.
 */
export class TracedRuntime {
  readonly #runtime: ContainerRuntime;
  readonly #caller: RuntimeCaller;

  constructor(runtime: ContainerRuntime, caller: RuntimeCaller) {
    this.#runtime = runtime;
    this.#caller = caller;
  }

  pullImage(image: string, subject: Attributes): Promise<string> {
    const about = { ...subject, 'container.image.name': image };
    return this.#call('PullImage', about, () => this.#runtime.pullImage(image));
  }

  createContainer(config: ContainerConfig, subject: Attributes): Promise<string> {
    const about = { ...subject, 'container.image.name': config.image };
    return this.#call(
      'CreateContainer',
      about,
      () => this.#runtime.createContainer(config),
      (id) => ({ 'container.id': id }),
    );
  }

  startContainer(id: string, subject: Attributes): Promise<void> {
    return this.#call('StartContainer', withId(subject, id), () => this.#runtime.startContainer(id));
  }

  stopContainer(id: string, graceMs: number, subject: Attributes): Promise<void> {
    const about = { ...withId(subject, id), 'k8s.deletion.grace_seconds': graceMs / 1000 };
    return this.#call('StopContainer', about, () => this.#runtime.stopContainer(id, graceMs));
  }

  removeContainer(id: string, subject: Attributes): Promise<void> {
    return this.#call('RemoveContainer', withId(subject, id), () => this.#runtime.removeContainer(id));
  }

  listContainers(): Promise<readonly ContainerStatus[]> {
    return this.#call('ListContainers', {}, () => this.#runtime.listContainers());
  }

  containerStatus(id: string, subject: Attributes): Promise<ContainerStatus> {
    return this.#call('ContainerStatus', withId(subject, id), () => this.#runtime.containerStatus(id));
  }

  /** The listener gets the ID of the trace event, which is also the parent of any message that it sends. */
  events(
    subjectOf: (container: ContainerStatus) => Attributes,
    listener: (event: ContainerEvent, messageId: string) => void,
  ): () => void {
    return this.#runtime.events((event) => {
      const { id, state } = event.container;
      // The current context is the call that started the process, which is not the cause of its exit.
      const messageId = withCause(undefined, () =>
        this.#pass({
          from: RUNTIME,
          to: this.#caller.participant,
          kind: 'async',
          label: 'ContainerDied',
          attributes: {
            ...withId(subjectOf(event.container), id),
            ...(state.kind === 'exited' ? { 'process.exit.code': state.exitCode } : {}),
          },
        }),
      );
      withCause(messageId, () => {
        listener(event, messageId);
      });
    });
  }

  async #call<T>(
    label: string,
    about: Attributes,
    run: () => Promise<T>,
    attributesOfResult: (result: T) => Attributes = () => ({}),
  ): Promise<T> {
    const { participant, recorder } = this.#caller;
    const callId = this.#pass({ from: participant, to: RUNTIME, kind: 'call', label, attributes: about });
    const reply = (status: number, text: string, attributes: Attributes): void => {
      const replyTo = { kind: 'reply', replyTo: callId, parent: callId } as const;
      this.#pass({ from: RUNTIME, to: participant, ...replyTo, label: text, status, attributes });
    };
    try {
      const result = await withCause(callId, () => recorder.delays.around(participant, RUNTIME, run));
      reply(200, 'OK', { ...about, ...attributesOfResult(result) });
      return result;
    } catch (error) {
      reply(500, error instanceof Error ? error.message : 'failed', about);
      throw error;
    }
  }

  #pass(message: Message): string {
    const { recorder, attributes } = this.#caller;
    return recorder.pass({ ...message, attributes: { ...attributes, ...message.attributes } });
  }
}

function withId(subject: Attributes, id: string): Attributes {
  return { ...subject, 'container.id': id };
}
