import type { Response } from 'express';
import { listAt, textAt } from '../../api/index.ts';
import type { JsonObject } from '../../api/index.ts';
import { type Clock, pause } from '../../client/index.ts';
import { type ContainerRuntime, type LogLine, RuntimeError } from '../../runtime/index.ts';
import type { Exchange } from '../exchange.ts';
import type { Query } from '../selection.ts';
import { badRequest, unavailable } from '../status-error.ts';

/** The part of a node's container runtime that serves logs. */
export type LogSource = Pick<ContainerRuntime, 'containerLogs' | 'containerStatus'>;

interface LogRequest {
  readonly pod: JsonObject;
  readonly source: LogSource | undefined;
  readonly query: Query;
  readonly clock: Clock;
  readonly exchange: Exchange;
  readonly response: Response;
}

interface Log {
  readonly lines: readonly LogLine[];
  readonly isComplete: boolean;
}

const FOLLOW_POLL_MS = 200;

/** Serves `GET pods/NAME/log`. With `follow`, it streams until the container exits or the client disconnects. */
export async function serveLogs({ pod, source, query, clock, exchange, response }: LogRequest): Promise<void> {
  const id = containerIdOf(pod, query);
  let log = await readLog(source, id);
  const format = createFormatter(query);
  const text = format.next(selectLines(log.lines, query, clock.now()));
  if (!query.flag('follow')) {
    await exchange.replyText(200, text);
    return;
  }
  exchange.beginStream('text/plain');
  response.write(text);
  try {
    while (!log.isComplete && !format.isFull() && !response.destroyed) {
      await pause(clock, FOLLOW_POLL_MS);
      if (response.writableNeedDrain) continue;
      const sent = log.lines;
      log = await readLog(source, id);
      response.write(format.next(linesAfter(sent, log.lines)));
    }
  } finally {
    response.end();
  }
}

function containerIdOf(pod: JsonObject, query: Query): string {
  const podName = textAt(pod, 'metadata', 'name') ?? '';
  const names = listAt(pod, 'spec', 'containers').map((container) => textAt(container, 'name'));
  const name = query.text('container') ?? (names.length === 1 ? names[0] : undefined);
  if (name === undefined || !names.includes(name))
    throw badRequest(`choose a container of pod ${podName}: ${names.join(', ')}`);
  if (query.flag('previous')) throw badRequest('logs of previous containers are not kept; leave out --previous');
  const status = listAt(pod, 'status', 'containerStatuses').find((one) => textAt(one, 'name') === name);
  const id = textAt(status, 'containerID')?.split('://')[1];
  if (id === undefined) throw badRequest(`container ${name} in pod ${podName} has not started yet`);
  return id;
}

async function readLog(source: LogSource | undefined, id: string): Promise<Log> {
  if (source?.containerLogs === undefined) throw unavailable("the pod's node does not serve logs");
  try {
    // Read the state first, so that the log is complete if the container has exited.
    const { state } = await source.containerStatus(id);
    return { lines: await source.containerLogs(id), isComplete: state.kind === 'exited' };
  } catch (error) {
    if (error instanceof RuntimeError) throw badRequest('the container was removed, and its logs with it');
    throw unavailable(`cannot read the logs from the container runtime: ${String(error)}`);
  }
}

function selectLines(lines: readonly LogLine[], query: Query, now: number): readonly LogLine[] {
  const sinceTime = query.text('sinceTime');
  const since =
    sinceTime === undefined ? now - (query.count('sinceSeconds') ?? Infinity) * 1000 : Date.parse(sinceTime);
  if (Number.isNaN(since)) throw badRequest('query parameter sinceTime must be an RFC 3339 time');
  const recent = lines.filter(({ time }) => time >= since);
  return recent.slice(Math.max(0, recent.length - (query.count('tailLines') ?? Infinity)));
}

/** Old lines drop out of the log, so the position is a time plus the number of lines with that time. */
function linesAfter(sent: readonly LogLine[], lines: readonly LogLine[]): readonly LogLine[] {
  const lastTime = sent.reduce((latest, { time }) => Math.max(latest, time), -Infinity);
  const isAtLastTime = ({ time }: LogLine): boolean => time === lastTime;
  return [
    ...lines.filter(isAtLastTime).slice(sent.filter(isAtLastTime).length),
    ...lines.filter(({ time }) => time > lastTime),
  ];
}

function createFormatter(query: Query): { next(lines: readonly LogLine[]): string; isFull(): boolean } {
  const hasTimestamps = query.flag('timestamps');
  let bytesLeft = query.count('limitBytes') ?? Infinity;
  return {
    next: (lines) => {
      const texts = lines.map(({ time, text }) => (hasTimestamps ? `${new Date(time).toISOString()} ${text}` : text));
      const bytes = Buffer.from(texts.join('')).subarray(0, bytesLeft);
      bytesLeft -= bytes.length;
      return bytes.toString();
    },
    isFull: () => bytesLeft === 0,
  };
}
