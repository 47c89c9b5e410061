import type { Queued } from './batches.ts';
import { Dice, itemAt } from './dice.ts';
import { replyText, type Fault, type Fields, type Flag, type Message } from './model.ts';

const INSTANT = 1e-6;

/** The values that the client may send with a request. */
export interface Input {
  readonly amount: number;
  readonly ownerId: string;
  readonly parts: readonly string[];
}

export interface RequestSetup {
  readonly seed: string;
  readonly flags: readonly Flag[];
  readonly number: number;
  readonly jobId: string;
  readonly start: number;
  /** Called at each place where the fault can happen. */
  readonly hasFault: (fault: Fault) => boolean;
}

/** One request in execution. Each participant has a clock, so it sends and receives in the order of the program. */
export class Request {
  readonly setup: RequestSetup;
  readonly input: Input;
  readonly messages: Message[] = [];
  readonly queue: Queued[] = [];
  /** A `break` has ended the request. */
  isOver = false;
  readonly #clocks = new Map<string, number>();

  constructor(setup: RequestSetup) {
    this.setup = setup;
    const dice = this.dice();
    this.input = {
      amount: dice.integer(1, 10) * 10,
      ownerId: dice.pick(['u1', 'u2']),
      parts: ['p', 'q', 'r', 's'].filter(() => dice.chance(0.5)),
    };
  }

  get end(): number {
    return Math.max(...this.#clocks.values(), ...this.messages.map(({ received }) => received));
  }

  dice(...name: string[]): Dice {
    return new Dice(this.setup.seed, this.setup.number, ...name);
  }

  hasFault(fault: Fault): boolean {
    return this.setup.hasFault(fault);
  }

  /** Whether the hub takes the branch with this condition. */
  decides(condition: boolean): boolean {
    return this.hasFault('branch') ? !condition : condition;
  }

  setClock(node: string, time: number): void {
    this.#clocks.set(node, time);
  }

  delay(node: string, duration: number): void {
    this.setClock(node, this.#clockOf(node) + duration);
  }

  send(from: string, to: string, text: string, fields: Fields = {}): Message {
    const { flags, jobId, number } = this.setup;
    const dice = this.dice(from, to, text);
    const sent = this.#clockOf(from) + 0.1 + dice.real(from === 'Hub' ? 1 : 12);
    this.setClock(from, sent);
    const jitter = flags.includes('jitter') ? dice.real(8) : 0;
    const latency = from === to ? INSTANT : 1 + jitter;
    const received = Math.max(sent + latency, this.#clockOf(to) + INSTANT);
    this.setClock(to, received);
    const message = { from, to, text, fields: { jobId, ...fields }, sent, received, request: number };
    this.messages.push(message);
    return message;
  }

  /** Sends a message that must happen exactly once, unless a fault drops, repeats or changes it. */
  sendRequired(from: string, to: string, text: string, fields: Fields = {}): void {
    if (this.hasFault('drop')) return;
    this.send(from, to, text, this.hasFault('other-id') ? { ...fields, jobId: 'jx' } : fields);
    if (this.hasFault('twice')) this.send(from, to, text, fields);
  }

  call(peer: string, text: string, fields: Fields = {}): void {
    this.send('Hub', peer, text, fields);
  }

  reply(peer: string, call: string, fields: Fields = {}): void {
    this.send(peer, 'Hub', `${call}Reply`, fields);
  }

  plainReply(peer: string, call: string): void {
    const { flags } = this.setup;
    this.send(peer, 'Hub', replyText(flags, call), flags.includes('bare-replies') ? { jobId: undefined } : {});
  }

  /** A plain reply that can have a fault. Without an ID it has none, because another run's reply could replace it. */
  requiredReply(peer: string, call: string): void {
    const { flags } = this.setup;
    if (flags.includes('bare-replies')) {
      this.plainReply(peer, call);
      return;
    }
    const before = this.#clockOf('Hub');
    const skipsWaiting = this.hasFault('no-wait');
    if (skipsWaiting) this.delay(peer, 30);
    this.sendRequired(peer, 'Hub', replyText(flags, call));
    if (skipsWaiting) this.setClock('Hub', before);
  }

  /** Runs all branches concurrently. The hub continues when `needed` of them have finished. */
  concurrently<Branch>(branches: readonly Branch[], needed: number, run: (branch: Branch, at: number) => void): void {
    const before = this.#clockOf('Hub');
    const ends = branches.map((branch, at) => {
      this.setClock('Hub', before);
      run(branch, at);
      return this.#clockOf('Hub');
    });
    ends.sort((one, other) => one - other);
    this.setClock('Hub', itemAt(ends, needed - 1));
  }

  #clockOf(node: string): number {
    return this.#clocks.get(node) ?? this.setup.start;
  }
}
