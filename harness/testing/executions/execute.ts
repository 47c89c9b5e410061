/** Executes a program for several requests, of which one may have a bug. */
import { Random } from '../generators/random.ts';
import { cyclic } from './plan.ts';
import type { Program } from './programs.ts';
import { NEVER, Thread, type Bug, type Message, type Network, type Request } from './thread.ts';

/** How requests follow each other. */
export interface Layout {
  readonly name: string;
  readonly requests: number;
  readonly hasIds: boolean;
  /** False if a late message of one request could stand in for a missing one of the next. */
  readonly showsBugs: boolean;
  readonly nextStart: (previous: readonly Message[]) => number;
}

const afterSilence = (messages: readonly Message[]): number =>
  1 + Math.max(...messages.map(({ sent, received }) => (received === NEVER ? sent : received)));
const atReply = (messages: readonly Message[]): number => cyclic(messages, messages.length - 1).received;
const soon = (messages: readonly Message[]): number => cyclic(messages, 0).sent + 3;

export const LAYOUTS: readonly Layout[] = [
  { name: 'one request', requests: 1, hasIds: false, showsBugs: true, nextStart: afterSilence },
  { name: 'sequential', requests: 2, hasIds: false, showsBugs: true, nextStart: afterSilence },
  { name: 'back to back', requests: 3, hasIds: false, showsBugs: false, nextStart: atReply },
  { name: 'overlapping, with IDs', requests: 3, hasIds: true, showsBugs: true, nextStart: soon },
];

export interface Setup {
  readonly program: Program;
  readonly layout: Layout;
  readonly network: Network;
  readonly hasHeartbeats: boolean;
  readonly seed: number;
}

export interface Execution {
  readonly bug?: Bug;
  readonly messages: readonly Message[];
  /** The messages of the request that may have the bug. */
  readonly suspect: readonly Message[];
  readonly exercised: readonly string[];
}

/** An execution without a bug. Its heartbeats may be answered with `OK`, like drawn calls. */
export function correctExecution(setup: Setup): Execution {
  return execute(setup, { hasBug: () => false, others: setup.network, pong: cyclic(['pong', 'OK'], setup.seed) });
}

/**
 * One execution for each of the bugs that the program has a place for. The oracle sees only the faulty request, so
 * nothing else may explain its messages: the other requests lose none, and heartbeats have their own answer.
 */
export function faultyExecutions(setup: Setup, bugs: readonly Bug[]): Execution[] {
  const options = { others: { ...setup.network, loses: false }, pong: 'pong' };
  const places = new Map<Bug, number>();
  // The lowest number is a random place that stays the same while other steps are shrunk away.
  const collect = (bug: Bug, place: number): boolean => {
    if (bugs.includes(bug)) places.set(bug, Math.min(place, places.get(bug) ?? place));
    return false;
  };
  execute(setup, { ...options, hasBug: collect });
  return [...places].map(([bug, chosen]) => ({
    bug,
    ...execute(setup, { ...options, hasBug: (name, place) => name === bug && place === chosen }),
  }));
}

interface Options {
  readonly hasBug: Request['hasBug'];
  /** The network of the requests other than the suspect. */
  readonly others: Network;
  /** The answer to a heartbeat. */
  readonly pong: string;
}

function execute(setup: Setup, { hasBug, others, pong }: Options): Execution {
  const { program, layout, network, seed } = setup;
  const requests: Message[][] = [];
  const exercised = new Set<string>();
  for (let at = 0; at < layout.requests; at++) {
    const previous = requests.at(-1);
    const isSuspect = at === seed % layout.requests;
    const request: Request = {
      ...(isSuspect
        ? { seed, network, hasBug }
        : { seed: seed + 1000 * (at + 1), network: others, hasBug: () => false }),
      start: previous === undefined ? 0 : layout.nextStart(previous),
      traceId: layout.hasIds ? `request-${at + 1}` : undefined,
      earlier: requests.flat(),
      messages: [],
      visits: new Map(),
      exercised,
    };
    program.run(new Thread(request));
    requests.push(request.messages);
  }
  const heartbeats = setup.hasHeartbeats ? heartbeatsAround(requests.flat(), pong, new Random(seed)) : [];
  if (heartbeats.length > 0) exercised.add(`heartbeat with ${pong}`);
  if (requests.some(hasLateCopy)) exercised.add('member contacted after the reply to the client');
  return { messages: [...requests.flat(), ...heartbeats], suspect: cyclic(requests, seed), exercised: [...exercised] };
}

function hasLateCopy(messages: readonly Message[]): boolean {
  const reply = messages.find(({ to }) => to === 'Client');
  return reply !== undefined && messages.some(({ from, sent }) => from === 'Api' && sent > reply.sent);
}

/** Undrawn calls that have the route of a drawn call, and about its time. */
function heartbeatsAround(messages: readonly Message[], pong: string, random: Random): Message[] {
  const delay = (): number => 0.1 + random.below(4e6) / 1e6;
  const calls = messages.filter(({ kind, from }) => kind === 'call' && from !== 'Client' && random.oneIn(2));
  return calls.flatMap(({ from, to, sent: near }): Message[] => {
    const sent = near - 2 + delay();
    const ping: Message = { kind: 'call', from, to, text: 'ping', sent, received: sent + delay(), holdsBack: 'none' };
    const answered = ping.received + delay();
    const times = { sent: answered, received: answered + delay() };
    return [ping, { ...ping, kind: 'reply', from: to, to: from, text: pong, ...times, handling: ping }];
  });
}
