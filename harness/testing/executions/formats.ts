/** The ways in which an execution is recorded. */
import { NEVER, type Message } from './thread.ts';

/** A send or a receipt. */
export interface Entry {
  readonly message: Message;
  readonly end: 'send' | 'receive';
  readonly time: number;
}

/** Entries in a known order. */
export type Log = readonly Entry[];

export interface Format {
  readonly name: string;
  /** The flag that reads its files. */
  readonly flag: '--trace' | '--logs';
  /** What a reader can learn from the recording. */
  readonly shows: (log: Log) => Log[];
  /** The events of each file. */
  readonly files: (log: Log) => Record<string, object[]>;
}

/** The sends and receipts of messages, in their true order. */
export function logOf(messages: readonly Message[]): Log {
  const entries = messages.flatMap((message): Entry[] => [
    { message, end: 'send', time: message.sent },
    { message, end: 'receive', time: message.received },
  ]);
  return entries.filter(({ time }) => time !== NEVER).sort((one, other) => one.time - other.time);
}

const EPOCH_MS = 1_700_000_000_000;

/** The node that records an entry. */
export const nodeOf = ({ message, end }: Entry): string => (end === 'send' ? message.from : message.to);
const nodesOf = (log: Log): string[] => [...new Set(log.map(nodeOf))];
const entriesAt = (log: Log, node: string): Log => log.filter((entry) => nodeOf(entry) === node);
const byNode = (log: Log): Log[] => nodesOf(log).map((node) => entriesAt(log, node));
const sendsOf = (log: Log): Log => log.filter(({ end }) => end === 'send');
const skewed = (entry: Entry): number => EPOCH_MS + Math.round(entry.time) + ((nodeOf(entry).charCodeAt(1) * 37) % 200);
const plain = ({ message: { from, to, text, traceId } }: Entry): object => ({ from, to, message: text, traceId });

const oneFile = (name: string, shows: Format['shows'], events: (log: Log) => object[]): Format => ({
  name,
  flag: '--trace',
  shows,
  files: (log) => ({ trace: events(log) }),
});

export const FORMATS: readonly Format[] = [
  oneFile(
    'plain sends',
    (log) => [sendsOf(log)],
    (log) => sendsOf(log).map(plain),
  ),
  oneFile('plain, both ends', (log) => [log], bothEnds),
  oneFile(
    'native',
    (log) => [log],
    (log) => nativeEvents(log, () => ({})),
  ),
  oneFile('native, clock per node', byNode, (log) =>
    nativeEvents(log, (entry) => ({ domain: nodeOf(entry), time: skewed(entry) })),
  ),
  { name: 'plain, log per node', flag: '--logs', shows: byNode, files: logFiles },
];

/** The format pairs the ends of equal messages in order. If that would be wrong, the messages get numbers. */
export function bothEnds(log: Log): object[] {
  const messages = sendsOf(log).map(({ message }) => message);
  const needsNumbers = messages.some((one, at) => messages.slice(at + 1).some((later) => isConfusable(one, later)));
  return log.map((entry) => ({
    ...plain(entry),
    kind: entry.end,
    packet: needsNumbers ? messages.indexOf(entry.message) : undefined,
  }));
}

function isConfusable(first: Message, later: Message): boolean {
  const isEqual = (['text', 'from', 'to', 'traceId'] as const).every((field) => first[field] === later[field]);
  return isEqual && later.sent < first.received && (later.received < first.received || later.received === NEVER);
}

function logFiles(log: Log): Record<string, object[]> {
  const eventOf = (entry: Entry): object => ({ ...plain(entry), kind: entry.end, time: skewed(entry) });
  return Object.fromEntries(nodesOf(log).map((node) => [node, entriesAt(log, node).map(eventOf)]));
}

function nativeEvents(log: Log, clockOf: (entry: Entry) => { domain?: string; time?: number }): object[] {
  const events = new Map<Message | undefined, Record<string, unknown>>();
  const counters = new Map<string | undefined, number>();
  for (const entry of log) {
    const { message } = entry;
    const { from, to, text: label, traceId, handling } = message;
    const { domain, time } = clockOf(entry);
    const seq = (counters.get(domain) ?? 0) + 1;
    counters.set(domain, seq);
    const kind = message.received === NEVER ? 'lost' : message.kind;
    const links = {
      id: `m${events.size + 1}`,
      [kind === 'reply' ? 'replyTo' : 'parent']: events.get(handling)?.['id'],
    };
    if (entry.end === 'send') events.set(message, { from, to, kind, label, ...links, traceId, seq, domain, time });
    else if (kind !== 'self')
      events.set(message, { ...events.get(message), receivedSeq: seq, receivedDomain: domain, receivedTime: time });
  }
  return [{ kind: 'begin' }, ...events.values(), { kind: 'end' }];
}
