/** Executes the steps of a program in simulated time, on a network with random delays. */
import { Random } from '../generators/random.ts';
import { nodeOf, type Arrow, type Copy, type Item } from './diagram.ts';

/** The bugs that nearly every program has a place for. */
export const COMMON_BUGS = [
  'drop step',
  'double step',
  'swap steps',
  'do not wait',
  'drop reply',
  'double reply',
  'undrawn reply',
  'lose message',
  'send early',
  'receive late',
] as const;

/** The bugs that can be planted. A step calls `hasBug` wherever one is possible. */
export const BUGS = [
  ...COMMON_BUGS,
  'reply of other branch',
  'both branches',
  'go on after break',
  'extra iteration',
  'forget member',
  'short quorum',
  'overlap turns',
] as const;

export type Bug = (typeof BUGS)[number];

/** A part of a program: how it is drawn, and what it does. */
export interface Step {
  readonly items: readonly Item[];
  readonly run: (thread: Thread) => void;
}

/** The time at which a lost message arrives. A thread that waits for it sends nothing more. */
export const NEVER = Infinity;

export interface Message {
  readonly kind: 'call' | 'reply' | 'async' | 'self';
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly sent: number;
  readonly received: number;
  /** The message that the sender was handling. For a reply, its call. */
  readonly handling?: Message | undefined;
  readonly traceId?: string | undefined;
  /** The later messages to the same node that cannot overtake this one. */
  readonly holdsBack: 'none' | 'same sender' | 'all';
}

/** What the network may do to the messages of a counted fan-out. */
export interface Network {
  readonly loses: boolean;
  readonly reorders: boolean;
}

/** The state that the threads of one request share. */
export interface Request {
  readonly seed: number;
  readonly start: number;
  readonly traceId: string | undefined;
  readonly network: Network;
  /** The messages of earlier requests, which use the same connections. */
  readonly earlier: readonly Message[];
  readonly messages: Message[];
  /** How often the step with each seed has run. */
  readonly visits: Map<number, number>;
  /** The names of the constructs and situations that have occurred. */
  readonly exercised: Set<string>;
  /** `place` is a random number that identifies this opportunity for the bug. */
  readonly hasBug: (bug: Bug, place: number) => boolean;
}

/** What a thread passes on to the threads that it starts. */
interface Context {
  readonly copy: Copy;
  readonly handling?: Message | undefined;
  readonly isCounted?: boolean;
  /** Whether the request can finish without this thread. */
  readonly isSpare?: boolean;
}

const KINDS = { '->>': 'call', '-->>': 'reply', '-)': 'async', '-x': 'async' } as const;
const RANGE = 2 ** 30;
const INSTANT = 1e-6;

/** A sequence of actions with its own time. */
export class Thread {
  now: number;
  /** Set by a `break`, and cleared by its loop. */
  isStopped = false;
  readonly context: Context;
  readonly #request: Request;
  #random: Random;

  constructor(request: Request, context: Context = { copy: {} }) {
    this.now = request.start;
    this.context = context;
    this.#request = request;
    this.#random = new Random(request.seed);
  }

  /** Starts a thread at the current time. */
  fork(changes: Partial<Context> = {}): Thread {
    const child = new Thread(this.#request, { ...this.context, ...changes });
    child.now = this.now;
    child.#random = new Random(this.below(RANGE));
    return child;
  }

  /** Waits until `count` of the threads have ended. */
  join(threads: readonly Thread[], count: number): void {
    const ends = threads.map(({ now }) => now).sort((one, other) => one - other);
    this.now = Math.max(this.now, ...ends.slice(0, count));
  }

  /** Runs steps in order, up to a `break`. */
  run(steps: readonly Step[]): this {
    const swapAt = steps.slice(1).findIndex(() => this.hasBug('swap steps'));
    const order = swapAt < 0 ? steps : steps.toSpliced(swapAt, 2, ...steps.slice(swapAt, swapAt + 2).reverse());
    for (const step of order) if (!this.isStopped) step.run(this);
    return this;
  }

  /** Runs a step with its own random choices, so that they stay the same when shrinking removes another step. */
  runSeeded(step: Step, seed: number): void {
    const outer = this.#random;
    const visit = (this.#request.visits.get(seed) ?? 0) + 1;
    this.#request.visits.set(seed, visit);
    this.#random = new Random(new Random(seed + visit).below(RANGE) + this.#request.seed);
    if (this.hasBug('double step')) step.run(this);
    if (!this.hasBug('drop step')) step.run(this);
    this.#random = outer;
  }

  /** Sends a message that the program waits for, such as a call or its reply. */
  send(arrow: Arrow): Message {
    const isLost = this.chance(0.25) && this.context.isSpare === true && this.#request.network.loses;
    if (isLost) this.note('lost message in a counted copy');
    return this.#transmit(arrow, isLost ? NEVER : this.#delay(), 'same sender');
  }

  /** Sends a message that nothing waits for. It joins a queue at its receiver, which keeps the drawn order there. */
  post(arrow: Arrow): void {
    const isLost = arrow.line === '-x' && this.chance(0.5);
    if (isLost) this.note('lost message of a crossed arrow');
    this.#transmit(arrow, isLost ? NEVER : this.#delay(), 'all');
  }

  /** Records a step inside a node. */
  act(arrow: Arrow): void {
    const message = this.#begin(arrow);
    this.#record({ ...message, kind: 'self', received: message.sent + INSTANT, holdsBack: 'none' });
  }

  below(count: number): number {
    return this.#random.below(count);
  }

  chance(odds: number): boolean {
    return this.#upTo(1) < odds;
  }

  hasBug(bug: Bug): boolean {
    return this.now !== NEVER && this.#request.hasBug(bug, this.below(RANGE));
  }

  /** Notes that a construct or situation has occurred. */
  note(name: string): void {
    if (this.now !== NEVER) this.#request.exercised.add(name);
  }

  #begin({ line, from, to, text }: Arrow): Omit<Message, 'received' | 'holdsBack'> {
    const { copy, handling } = this.context;
    this.now += 0.01 + this.#upTo(this.chance(0.1) ? 10 : 1);
    const ends = { from: nodeOf(from, copy), to: nodeOf(to, copy) };
    return { kind: KINDS[line], ...ends, text, sent: this.now, handling, traceId: this.#request.traceId };
  }

  #transmit(arrow: Arrow, delay: number, holdsBack: Message['holdsBack']): Message {
    const { earlier, messages, network } = this.#request;
    const begun = this.#begin(arrow);
    const { from, to, sent } = begun;
    const before = [...earlier, ...messages].filter(
      (one) => one.to === to && one.sent < sent && one.received !== NEVER,
    );
    const ahead = before.filter((one) => one.holdsBack === 'all' || (one.holdsBack !== 'none' && one.from === from));
    const received = Math.max(sent + delay, ...ahead.map((one) => one.received)) + INSTANT;
    if (before.some((one) => one.from === from && one.received > received)) this.note('overtaking');
    const mayBeOvertaken = network.reorders && this.context.isCounted === true && holdsBack !== 'all';
    const message: Message = { ...begun, received, holdsBack: mayBeOvertaken ? 'none' : holdsBack };
    this.#record(this.#withBug(message));
    return message;
  }

  /** The program goes on as if the message had been on time. The first message of a request is never changed. */
  #withBug(message: Message): Message {
    const [first] = this.#request.messages;
    if (first === undefined) return message;
    if (this.hasBug('lose message')) return { ...message, received: NEVER };
    if (this.hasBug('receive late'))
      return { ...message, received: message.received + this.#upTo(60), holdsBack: 'none' };
    if (!this.hasBug('send early')) return message;
    return { ...message, sent: first.sent + this.#upTo(message.sent - first.sent), handling: undefined };
  }

  #record(message: Message): void {
    if (message.sent !== NEVER) this.#request.messages.push(message);
  }

  #delay(): number {
    return 0.5 + this.#upTo(this.chance(0.2) ? 40 : 4);
  }

  #upTo(max: number): number {
    return (this.below(RANGE) / RANGE) * max;
  }
}
