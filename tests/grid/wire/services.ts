/** A tree of services as a diagram, and as nodes that follow it. */
import type { Connection, Network } from './network.ts';

export interface Service {
  readonly name: string;
  /** With more than one, its caller asks them all. */
  readonly members: number;
  readonly needs: 'all' | 'majority' | 'one';
  readonly protocol: keyof typeof PROTOCOLS;
  /** Its link has a heartbeat every so many milliseconds. */
  readonly heartbeatMs: number | undefined;
  /** Its caller asks once more after this time. */
  readonly resendMs: number | undefined;
  readonly workMs: number;
  /** It calls them in turn, before it answers. */
  readonly calls: readonly Service[];
}

const PROTOCOLS = {
  http: {
    request: (run: string) => `POST /do HTTP/1.1\r\nContent-Length: ${run.length}\r\n\r\n${run}`,
    reply: 'HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n',
    heartbeat: ['GET /health HTTP/1.1\r\n\r\n', 'HTTP/1.1 204 No Content\r\n\r\n'],
  },
  lines: { request: (run: string) => `SET ${run} 1\n`, reply: 'DONE\n', heartbeat: ['PING\n', 'PONG\n'] },
  binary: { request: (run: string) => `\x01\x00${run}\x00`, reply: '\x02\x00', heartbeat: ['\x03\x00', '\x04\x00'] },
} as const;

const UNTIL = { all: '', majority: ', until a majority', one: ', until 1' };

export const requestLabel = ({ name }: Service) => `ask ${name}`;
export const replyLabel = ({ name }: Service) => `${name} done`;
export const allIn = (service: Service): Service[] => [service, ...service.calls.flatMap(allIn)];

export function namesOf({ name, members }: Service): string[] {
  const own = name.toLowerCase();
  return members === 1 ? [own] : Array.from({ length: members }, (_, at) => `${own}-${at + 1}`);
}

export function linesOf(caller: string, service: Service): string[] {
  const { name, members, needs, calls } = service;
  const lines = [
    `${caller}->>${name}: ${requestLabel(service)}`,
    ...calls.flatMap((call) => linesOf(name, call)),
    `${name}-->>${caller}: ${replyLabel(service)}`,
  ];
  return members === 1 ? lines : [`loop for each ${name.toLowerCase()}${UNTIL[needs]}`, ...lines, 'end'];
}

export class Nodes {
  readonly #network: Network;
  readonly #unawaited: Service | undefined;
  readonly #connections = new Map<string, Connection>();

  /** The caller of `unawaited` goes on without its answers. */
  constructor(network: Network, root: Service, unawaited?: Service) {
    [this.#network, this.#unawaited] = [network, unawaited];
    for (const caller of allIn(root))
      for (const service of caller.calls)
        for (const to of namesOf(service)) this.#beat(String(namesOf(caller)[0]), to, service);
  }

  call(from: string, service: Service, run: string, done: () => void): void {
    const { members, needs } = service;
    let left = { all: members, majority: Math.floor(members / 2) + 1, one: 1 }[needs];
    const onAnswer = () => {
      if (--left === 0 && service !== this.#unawaited) done();
    };
    for (const to of namesOf(service)) this.#ask(from, to, service, run, onAnswer);
    // It still takes longer than an answer, so that only a hold shows the bug.
    if (service === this.#unawaited) this.#network.after(100, done);
  }

  /** A node does its work once, and answers each attempt. */
  #ask(from: string, to: string, service: Service, run: string, onAnswer: () => void): void {
    const { request, reply } = PROTOCOLS[service.protocol];
    let [isAnswered, isDone] = [false, false];
    const waiting: (() => void)[] = [];
    const answer = () => {
      isDone = true;
      for (const send of waiting.splice(0)) send();
    };
    const attempt = (isFirst: boolean) => {
      const connection = this.#connectionOf(from, to, service);
      const onReply = () => {
        if (!isAnswered) onAnswer();
        isAnswered = true;
      };
      connection(0, request(run), () => {
        waiting.push(() => {
          connection(1, reply, onReply);
        });
        if (isFirst)
          this.#network.after(service.workMs, () => {
            this.#work(to, service.calls, run, answer);
          });
        else if (isDone) answer();
      });
    };
    attempt(true);
    if (service.resendMs !== undefined)
      this.#network.after(service.resendMs, () => {
        if (!isAnswered) attempt(false);
      });
  }

  #work(name: string, [next, ...rest]: readonly Service[], run: string, done: () => void): void {
    if (next === undefined) done();
    else
      this.call(name, next, run, () => {
        this.#work(name, rest, run, done);
      });
  }

  #connectionOf(from: string, to: string, { protocol }: Service): Connection {
    if (protocol === 'http' || from === 'client') return this.#network.connect(from, to);
    return this.#connections.getOrInsertComputed(`${from}:${to}`, () => this.#network.connect(from, to));
  }

  #beat(from: string, to: string, service: Service): void {
    if (service.heartbeatMs === undefined) return;
    const [ping, pong] = PROTOCOLS[service.protocol].heartbeat;
    const connection = this.#connectionOf(from, to, service);
    connection(0, ping, () => {
      connection(1, pong);
    });
    this.#network.after(service.heartbeatMs, () => {
      this.#beat(from, to, service);
    });
  }
}
