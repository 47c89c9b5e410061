/** Plays a protocol with random delays and losses, and then may plant one fault. Only the oracle says whether the result conforms. */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import type { Message } from './oracle.ts';
import { answersNeeded, isCounted, type Arrow, type FanOut, type Item, type Needed } from './protocol.ts';

/** Returns a number from 0 to 1. */
type Random = () => number;

/** When each node last acted. `*` holds back every node. */
type Clocks = Map<string, number>;

interface Scope {
  readonly member?: string;
  readonly mayLose?: boolean;
}

class Simulation {
  readonly messages: Message[] = [];
  readonly #members: readonly string[];
  readonly #random: Random;

  constructor(members: readonly string[], random: Random) {
    this.#members = members;
    this.#random = random;
  }

  /** Returns false if a message was lost. */
  play(items: readonly Item[], clocks: Clocks, scope: Scope = {}): boolean {
    return items.every((item) => {
      if (item.kind === 'alt') return this.play(pick(item.branches, this.#random) ?? [], clocks, scope);
      if (item.kind === 'twice') return this.play([...item.body, ...item.body], clocks, scope);
      return item.kind === 'fan-out' ? this.#fanOut(item, clocks) : this.#send(item, clocks, scope);
    });
  }

  #send(arrow: Arrow, clocks: Clocks, { member = '', mayLose = false }: Scope): boolean {
    const [from = '', to = ''] = [arrow.from, arrow.to].map((name) => (name === 'Node' ? member : name));
    const delay = (): number => this.#random() ** 4 * 20 + this.#random();
    const sent = timeOf(clocks, from) + this.#random();
    const received = mayLose && this.#random() < 0.08 ? undefined : Math.max(sent, timeOf(clocks, to)) + delay();
    const call = arrow.kind === 'reply' ? this.messages.findLast(({ kind }) => kind === 'call') : undefined;
    this.messages.push({ ...arrow, from, to, sent, received, call });
    clocks.set(from, sent);
    if (received !== undefined) clocks.set(to, received);
    return received !== undefined;
  }

  #fanOut(item: FanOut, clocks: Clocks): boolean {
    const [start, first] = [new Map(clocks), this.messages.length];
    for (const member of this.#members) {
      const own = new Map(item.isInTurn ? clocks : start);
      this.play(item.body, own, { member, mayLose: isCounted(item) });
      for (const [node, time] of isCounted(item) ? [] : own) advance(clocks, node, time);
    }
    const messages = this.messages.slice(first);
    advance(clocks, 'Hub', Math.min(...messages.map(({ sent }) => sent)));
    advance(clocks, 'Hub', this.#timeOfCount(item.until, item.answers, messages) ?? 0);
    if (item.gate === undefined) return true;
    const reached = this.#timeOfCount(item.gate.needed, item.answers.slice(0, 1), messages);
    advance(clocks, '*', reached ?? 0);
    return this.play(item.gate.branches[reached === undefined ? 1 : 0] ?? [], clocks);
  }

  /** One time in six, it counts one answer too few. */
  #timeOfCount(
    needed: Needed | undefined,
    labels: readonly string[],
    messages: readonly Message[],
  ): number | undefined {
    const times = messages.flatMap(({ label, received }) => (labels.includes(label) ? (received ?? []) : []));
    const count =
      needed === undefined ? 0 : answersNeeded(needed, this.#members.length) - Number(this.#random() < 1 / 6);
    return [0, ...times.sort((one, other) => one - other)][count];
  }
}

const timeOf = (clocks: Clocks, node: string): number => Math.max(clocks.get(node) ?? 0, clocks.get('*') ?? 0);
const advance = (clocks: Clocks, node: string, time: number): unknown =>
  clocks.set(node, Math.max(time, clocks.get(node) ?? 0));
const pick = <Value>(values: readonly Value[], random: Random): Value | undefined =>
  values[Math.floor(random() * values.length)];

/** What becomes of one message. `time` is a random moment after the start of the run. */
const FAULTS: readonly ((message: Message, time: number) => Message[])[] = [
  () => [],
  (message) => [{ ...message, received: undefined }],
  (message, time) => [{ ...message, sent: Math.min(message.sent, time) }],
  (message, time) => [{ ...message, received: Math.max(message.received ?? message.sent + 1e-6, time) }],
  (message) => [
    message,
    { ...message, sent: message.sent + 1e-6, received: (message.received ?? message.sent) + 2e-6 },
  ],
];

/** The messages of one run. Half of the runs have a planted fault, which may be harmless. */
export function simulate(protocol: readonly Item[], members: readonly string[], random: Random): Message[] {
  const simulation = new Simulation(members, random);
  simulation.play(protocol, new Map());
  const { messages } = simulation;
  const [start = 0, end = 0] = [messages[0]?.sent, messages.at(-1)?.received];
  const victim = random() < 0.5 ? pick(messages.slice(1), random) : undefined;
  const changed = victim === undefined ? [] : (pick(FAULTS, random)?.(victim, start + random() * (end - start)) ?? []);
  return messages.flatMap((one) =>
    one === victim ? changed : one.call === victim && victim !== undefined ? { ...one, call: changed[0] } : one,
  );
}

/** A reply that precedes its call has no link, unless it could then answer another call, which the oracle would not know. */
const needsLink = ({ from, sent }: Message, messages: readonly Message[]): boolean =>
  messages.some((other) => other.kind === 'call' && other.to === from && other.sent < sent);

/** A complete native trace. A probe reaches every member, so that the trace has the whole group. */
export function traceOf(messages: readonly Message[], members: readonly string[]): Trace {
  const times = messages.flatMap(({ sent, received = sent }) => [sent, received]).sort((one, other) => one - other);
  const positionOf = (time: number): number => members.length + 1 + times.indexOf(time);
  const eventOf = (message: Message): TraceEvent => {
    const { from, to, label, kind, sent, received, call } = message;
    const own = { seq: positionOf(sent), from, to, label, id: String(sent) };
    if (received === undefined) return { ...own, kind: 'lost' };
    return {
      ...own,
      kind: kind === 'one-way' ? 'async' : kind,
      receivedSeq: positionOf(received),
      ...(call !== undefined && needsLink(message, messages) && { replyTo: String(call.sent) }),
    };
  };
  const probes = members.map((to, at): TraceEvent => ({
    seq: at + 1,
    from: 'Probe',
    to,
    kind: 'async',
    label: 'ping',
  }));
  const events = [...probes, ...messages.map(eventOf).sort((one, other) => one.seq - other.seq)];
  return { events: events.map((event, at) => ({ event, source: 'trace', line: at + 1 })), begun: true, ended: true };
}
