/** Runs the clients of one scenario. */
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Schedule } from '../schedules.ts';
import type { Cluster } from './cluster.ts';
import type { Started } from './commands.ts';
import { lastOutput } from './logs.ts';
import { withOtherMember, type NodeSquare } from './scenarios.ts';
import { newRunId } from './wire/run-ids.ts';

/** A client has this many delays of time, beside its usual limit. */
const DELAYS_WAITED = 20;
/** A member that is chosen at random is missed by so many clients for each member once in 160,000 scenarios. */
const CLIENTS_PER_MEMBER = 12;
const EXIT_MS = 20;

/** How one client ended. */
export interface ClientEnd {
  readonly run: string;
  /** Undefined if it was stopped at the time limit. */
  readonly exit: number | string | undefined;
  /** The file with its standard error. */
  readonly errors: string;
  /** By `performance.now`. */
  readonly endedAt: number;
}

/** What the clients of a scenario have done. */
export interface ClientsRun {
  /** Another member is slow in it, if no client reached the planned one. */
  readonly square: NodeSquare;
  readonly clients: readonly ClientEnd[];
  /** Whether a message has taken a route that the square delays, or it delays none. */
  readonly hasReached: boolean;
}

/** It is called when a client has ended, unless that is one of a stream, and its scenario waits for it. */
export type AfterClient = (client: ClientEnd) => Promise<void>;

/** Sends further clients until a message takes the slow route. Under round robin, the first may miss the slow member. */
export async function runClients(cluster: Cluster, planned: NodeSquare, afterEach?: AfterClient): Promise<ClientsRun> {
  const first = await runUntilReached(cluster, planned, [], afterEach);
  if (first.hasReached || !first.clients.every(hasEnded)) return first;
  // A leader, for example, may be another member than in the cluster from which the square was planned.
  const { routes } = await cluster.tell({ kind: 'look' });
  const square = withOtherMember(planned, routes, cluster.nodes);
  if (square === undefined) return first;
  await cluster.tell({ kind: 'begin', timing: square.schedule });
  return runUntilReached(cluster, square, first.clients, afterEach);
}

const hasEnded = ({ exit }: ClientEnd): boolean => exit !== undefined;

const hasDelayed = ({ delaysMs }: Schedule, routes: readonly string[]): boolean =>
  Object.keys(delaysMs).some((route) => routes.includes(route));

async function runUntilReached(
  cluster: Cluster,
  square: NodeSquare,
  earlier: readonly ClientEnd[],
  afterEach: AfterClient | undefined,
): Promise<ClientsRun> {
  const clients = [...earlier];
  const limit = earlier.length + CLIENTS_PER_MEMBER * Math.max(...Object.values(square.counts));
  const isReached = (routes: readonly string[]): boolean =>
    Object.keys(square.schedule.delaysMs).length === 0 || hasDelayed(square.schedule, routes);
  for (;;) {
    const wave = Array.from({ length: square.clients }, async (_, at) => {
      const client = await runClient(cluster, square, clients.length, at);
      if (square.gapMs === 0) await afterEach?.(client);
      return client;
    });
    clients.push(...(await Promise.all(wave)));
    const hasReached =
      isReached((await cluster.tell({ kind: 'look' })).routes) || isReached((await cluster.rest()).routes);
    if (hasReached || clients.length >= limit || !clients.every(hasEnded)) return { square, clients, hasReached };
  }
}

/** `at` is its place in its wave, after `before` clients of earlier waves. */
export async function runClient(
  cluster: Cluster,
  { gapMs, schedule, faults = [], hold }: NodeSquare,
  before: number,
  at: number,
): Promise<ClientEnd> {
  const { system, signal } = cluster.setting;
  await cluster.wait(at * gapMs);
  const run = newRunId();
  const entry: Cluster['clients'][number] = { id: run };
  cluster.clients.push(entry);
  await cluster.tell({ kind: 'client', id: run });
  const { ended, stop, errors } = cluster.launchClient(before + at + 1, run);
  const outageMs = faults.reduce((sum, { ms }) => sum + ms, hold?.ms ?? 0);
  const limitMs = system.waitMs + outageMs + DELAYS_WAITED * Math.max(0, ...Object.values(schedule.delaysMs));
  const exit = (await endWithin(limitMs, ended, signal)) ?? (await endWithoutDelays(cluster, schedule, ended));
  entry.exit = String(exit ?? 'no answer');
  const endedAt = performance.now();
  await stop();
  return { run, exit, errors, endedAt };
}

/** Undefined if the client has not ended by then. */
function endWithin(limitMs: number, ended: Started['ended'], signal: AbortSignal): Promise<ClientEnd['exit']> {
  const over = new AbortController();
  // On a busy machine, the timer may be handled before an exit that came in time.
  const limit = sleep(limitMs, undefined, { signal: AbortSignal.any([signal, over.signal]) }).then(() =>
    sleep(EXIT_MS, undefined),
  );
  return Promise.race([ended, limit]).finally(() => {
    over.abort();
  });
}

/** A system whose time-out is below the delay may retry for as long as that lasts. It hangs only if it does so afterwards too. */
async function endWithoutDelays(
  cluster: Cluster,
  schedule: Schedule,
  ended: Started['ended'],
): Promise<ClientEnd['exit']> {
  if (!hasDelayed(schedule, (await cluster.tell({ kind: 'look' })).routes)) return undefined;
  await cluster.tell({ kind: 'end-delays' });
  return endWithin(cluster.setting.system.waitMs, ended, cluster.setting.signal);
}

/** Null unless a client has hung. */
export function whyStuck(clients: readonly ClientEnd[], waitMs: number): string | null {
  const hung = clients.find((client) => !hasEnded(client));
  return hung === undefined
    ? null
    : `the client ${hung.run} did not end within ${waitMs / 1000} s, so a node may hang; if it only needs longer, raise --wait-timeout`;
}

/** The error for the first client that has failed, if one has. */
export function clientError(clients: readonly ClientEnd[], scenario: string): FuzzError | undefined {
  const failed = clients.find(({ exit = 0 }) => exit !== 0);
  const advice =
    clients.length > 1
      ? 'if clients may refuse each other, end the command with "|| true", or set its count to 1'
      : 'look for the cause in the logs of the nodes, or correct its command';
  return (
    failed &&
    new FuzzError(
      `the client ended with ${failed.exit} in the scenario "${scenario}"`,
      advice + lastOutput('the client', failed.errors),
    )
  );
}
