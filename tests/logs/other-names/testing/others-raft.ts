import type { SourcedEvent, Trace } from '../../../../harness/index.ts';

/** A Raft message as it appears in the trace. Its send and receipt records contain identical copies. */
interface RaftMessage {
  readonly type: string;
  readonly term: number;
  readonly from: string;
  readonly to: string;
  readonly index: number;
}

/** One record: a node sent a message, or received one. */
export interface RaftRecord {
  readonly name: string;
  readonly msg: RaftMessage;
}

/** Parses the message record on a line, or returns null. Most lines describe a node's own state instead. */
export function raftRecordOf(line: string): RaftRecord | null {
  if (line === '') return null;
  const parsed: unknown = JSON.parse(line);
  if (!isObject(parsed) || !isObject(parsed['event']))
    throw new Error(`this line of the raft trace is no record: ${line}`);
  const { name, msg } = parsed['event'];
  if (msg === undefined) return null;
  if (typeof name !== 'string' || !isMessage(msg))
    throw new Error(`this line of the raft trace holds no message: ${line}`);
  return { name, msg };
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

const isMessage = (value: unknown): value is RaftMessage =>
  isObject(value) &&
  ['type', 'from', 'to'].every((field) => typeof value[field] === 'string') &&
  ['term', 'index'].every((field) => typeof value[field] === 'number');

export const isSending = ({ name }: RaftRecord): boolean => name.startsWith('Send');

/** A string that is equal for the send and the receipt of one message. */
export const identityOf = ({ msg }: RaftRecord): string => JSON.stringify(msg);

/**
 * Converts a Raft log to a trace. Each receipt is paired with the oldest identical message in flight. Identical
 * messages are indistinguishable, so the choice does not matter.
 */
export function readRaftTrace(lines: readonly string[], source: string): Trace {
  const events: SourcedEvent[] = [];
  const underWay = new Map<string, number[]>();
  lines.forEach((text, index) => {
    const record = raftRecordOf(text);
    if (record === null) return;
    const identity = identityOf(record);
    const sent = isSending(record) ? undefined : underWay.get(identity)?.shift();
    const both = sent === undefined ? undefined : events[sent];
    if (sent !== undefined && both !== undefined) {
      events[sent] = { ...both, event: received(both.event, index + 1) };
      return;
    }
    if (isSending(record)) underWay.set(identity, [...(underWay.get(identity) ?? []), events.length]);
    events.push({ event: oneEnd(record, index + 1), source, line: index + 1 });
  });
  return { events, begun: true, ended: true };
}

function oneEnd(record: RaftRecord, seq: number): SourcedEvent['event'] {
  const { type, from, to, term, index } = record.msg;
  const sent = isSending(record);
  const nodes = [from, to].sort().join(' and ');
  return {
    seq,
    from: `node ${from}`,
    to: `node ${to}`,
    kind: from === to ? 'self' : 'async',
    label: type,
    point: sent ? 'send' : 'receive',
    attributes: { term, index, nodes, sent, received: !sent },
  };
}

function received(event: SourcedEvent['event'], receivedSeq: number): SourcedEvent['event'] {
  return { ...event, point: 'both', receivedSeq, attributes: { ...event.attributes, received: true } };
}
