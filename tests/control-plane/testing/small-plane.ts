/** A server for the simple Deployment diagram, in its own words, with switches for its habits. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import express, { type Express } from 'express';

export interface Habits {
  readonly delays?: 'absent' | 'ignored';
  /** It has only `POST /deployments`, with `name` and `replicas` at the top of the body. */
  readonly isFlat?: true;
  /** The number of pods that it starts for a count. */
  readonly podsFor?: (replicas: number) => number;
  readonly podName?: (owner: string, number: number) => string;
  readonly dockerMs?: number;
  /** The kubelet also reads each of its pods at this interval. */
  readonly pollMs?: number;
  /** Whether the kubelet reports a pod before it starts it. It is asked once for each Deployment. */
  readonly isHasty?: (replicas: number) => boolean;
  /** The body of `GET /trace`: a text, or a value to send as JSON. */
  readonly traceOf?: (events: readonly object[]) => unknown;
  /** Adds routes, which come before the usual ones. */
  readonly routes?: (app: Express) => void;
}

interface Body {
  readonly name: string;
  readonly replicas: number;
  readonly metadata: { readonly name: string };
  readonly spec: { readonly replicas: number };
}

export class SmallPlane {
  url = '';
  /** Every request but those for the trace. */
  readonly requests: string[] = [];
  readonly objects = new Set<string>();
  readonly events: object[] = [];
  delays: Partial<Record<string, Partial<Record<string, number>>>> = {};
  readonly #habits: Habits;
  #podCount = 0;

  constructor(habits: Habits = {}) {
    this.#habits = habits;
  }

  /** Serves on loopback while `use` runs. */
  async serve<T>(use: (url: string) => Promise<T>, port = 0): Promise<T> {
    const server = this.#app().listen(port, '127.0.0.1');
    await once(server, 'listening');
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return use(this.url).finally(() => {
      server.close().closeAllConnections();
    });
  }

  #app(): Express {
    const { isFlat = false, delays, routes, traceOf = (events: readonly object[]) => events } = this.#habits;
    const path = isFlat ? '/deployments' : '/apis/apps/v1/namespaces/default/deployments';
    const app = express().use(express.json());
    routes?.(app);
    app.get('/trace', (_, response) => {
      const body = traceOf(this.events);
      return typeof body === 'string' ? response.send(body) : response.json(body);
    });
    if (delays !== 'absent')
      app.put('/trace/delays', (request, response) => {
        if (delays !== 'ignored') this.delays = request.body as typeof this.delays;
        response.end();
      });
    app.use((request, _, next) => {
      this.requests.push(`${request.method} ${request.path}`);
      next();
    });
    app.post(path, async (request, response) => {
      const body = request.body as Body;
      const { name, replicas } = isFlat ? body : { ...body.metadata, ...body.spec };
      await this.create(name, replicas);
      response.sendStatus(202);
    });
    app.delete(`${path}/:name`, ({ params }, response) =>
      response.sendStatus(this.objects.delete(params.name) ? 204 : 404),
    );
    return app;
  }

  async create(deployment: string, replicas: number): Promise<void> {
    const { podsFor = (count: number) => count, podName = (owner: string, number: number) => `${owner}-${number}` } =
      this.#habits;
    this.objects.add(deployment);
    await this.#store('client', 'create deployment', { deployment });
    const isHasty = this.#habits.isHasty?.(replicas) === true;
    for (let left = podsFor(replicas); left > 0; left--)
      void this.#start({ pod: podName(deployment, ++this.#podCount) }, isHasty);
  }

  async #poll(about: object, pollMs: number): Promise<void> {
    for (let left = 8; left > 0; left--) {
      await this.#send('kubelet-1', 'apiserver', 'get pod', about);
      await this.#send('apiserver', 'kubelet-1', 'return pod', about);
      await sleep(pollMs);
    }
  }

  async #start(about: object, isHasty: boolean): Promise<void> {
    await this.#send('apiserver', 'scheduler', 'new pod', about);
    await this.#store('scheduler', 'bind pod', about);
    await this.#send('apiserver', 'kubelet-1', 'bound pod', about);
    if (this.#habits.pollMs !== undefined) void this.#poll(about, this.#habits.pollMs);
    if (isHasty) await this.#store('kubelet-1', 'update pod status', about);
    await this.#send('kubelet-1', 'dockerd', 'docker run', about);
    await sleep(this.#habits.dockerMs ?? 0);
    await this.#send('dockerd', 'kubelet-1', 'OK', about);
    if (!isHasty) await this.#store('kubelet-1', 'update pod status', about);
  }

  async #store(sender: string, request: string, about: object): Promise<void> {
    await this.#send(sender, 'apiserver', request, about);
    await this.#send('apiserver', 'etcd', 'write', about);
    await this.#send('etcd', 'apiserver', 'OK', about);
    await this.#send('apiserver', sender, 'OK', about);
  }

  async #send(from: string, to: string, message: string, about: object): Promise<void> {
    const delayMs = this.delays[from]?.[to];
    if (delayMs !== undefined) await sleep(delayMs);
    this.events.push({ from, to, message, ...about });
  }
}
