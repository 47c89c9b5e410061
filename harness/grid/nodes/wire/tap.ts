/** Records the messages of one cluster. It runs in the thread of the proxies. */
import type { WireMessage } from '../../../core/trace/index.ts';
import { wireNowMs } from './clock.ts';
import { Framing, type Draft, type Opener } from './framing.ts';
import { ID_BYTES_MAX, RunIds } from './run-ids.ts';

/** The characters that are kept of a message, and of all messages of a scenario before each gets only a few. */
const TEXT_CHARS = { each: 16_384, all: 16_000_000, few: 128 };
/** After so many messages between two nodes without a new ID, each further one replaces the one before it. */
const MESSAGES_MAX = 2000;

type Entry = { -readonly [Key in keyof WireMessage]: WireMessage[Key] };

/** The messages between two nodes since the last new ID. */
interface Budget {
  count: number;
  readonly ids: Set<string>;
  /** By sender: the `id` that the next message takes over. */
  readonly spare: Map<string, number>;
}

/** What has changed since the last look. A message replaces an earlier one with its `id`. */
export interface Drained {
  readonly messages: readonly WireMessage[];
  readonly discarded: readonly number[];
  /** All that was read by this time is known now. */
  readonly nowMs: number;
}

/** Takes a chunk that one side has sent, and returns the function to call when it is delivered. */
export type Listener = (side: 0 | 1, bytes: Buffer, readMs: number) => () => void;

export class Tap {
  readonly ids = new RunIds();
  readonly #changed = new Map<number, Entry>();
  readonly #discarded: number[] = [];
  /** By `id`, while it is being taken over: its latest message. */
  readonly #holders = new Map<number, Entry>();
  #budgets = new Map<string, Budget>();
  #isRecording = false;
  #chars = 0;
  #messageCount = 0;
  #connectionCount = 0;
  /** The messages that have bytes in the chunk that is being read. */
  #touched = new Set<Entry>();

  /** Nothing is kept before the first scenario. */
  begin(): void {
    [this.#isRecording, this.#chars, this.#budgets] = [true, 0, new Map<string, Budget>()];
    this.#holders.clear();
  }

  drain(): Drained {
    const messages = [...this.#changed.values()];
    this.#changed.clear();
    return { messages, discarded: this.#discarded.splice(0), nowMs: wireNowMs() };
  }

  /** `from` has connected to `to`. */
  listen(from: string, to: string): Listener {
    const connection = ++this.#connectionCount;
    const framing = new Framing([
      this.#opener({ from, to, connection }),
      this.#opener({ from: to, to: from, connection, isBack: true }),
    ]);
    return (side, bytes, readMs) => {
      const touched = (this.#touched = new Set());
      framing.push(side, bytes, readMs);
      for (const entry of touched) this.#update(entry, { readMs, deliveredMs: undefined });
      return () => {
        const deliveredMs = wireNowMs();
        for (const entry of touched) if (entry.readMs === readMs) this.#update(entry, { deliveredMs });
      };
    };
  }

  #opener(way: Pick<WireMessage, 'from' | 'to' | 'connection' | 'isBack'>): Opener {
    const { from, to } = way;
    // An ID may be split between two chunks, also where each is a message.
    let tail = '';
    return (head): Draft => {
      const budget = this.#budgetOf(from, to);
      const entry: Entry = { ...this.#placeIn(budget, from), ...way, ...head, text: '', readMs: 0 };
      if (budget.spare.get(from) === entry.id) this.#holders.set(entry.id, entry);
      return {
        id: entry.id,
        append: (text, bytes) => {
          const searched = tail + bytes.toString('latin1');
          const known = this.ids.foundIn(tail);
          const ids = this.ids.foundIn(searched).filter((id) => !known.includes(id) || this.#hasAgain(bytes, id));
          tail = searched.slice(-ID_BYTES_MAX);
          this.#append(entry, text, ids);
        },
        discard: () => {
          // Its delivery then changes nothing.
          entry.readMs = NaN;
          this.#changed.delete(entry.id);
          this.#discarded.push(entry.id);
        },
      };
    };
  }

  #hasAgain(bytes: Buffer, id: string): boolean {
    return this.ids.foundIn(bytes.toString('latin1')).includes(id);
  }

  #budgetOf(from: string, to: string): Budget {
    return this.#budgets.getOrInsertComputed([from, to].sort().join('\n'), () => ({
      count: 0,
      ids: new Set(),
      spare: new Map(),
    }));
  }

  #placeIn(budget: Budget, from: string): Pick<Entry, 'id' | 'followsGap'> {
    const spare = budget.spare.get(from);
    if (spare !== undefined) return { id: spare, followsGap: true };
    const id = ++this.#messageCount;
    if (++budget.count > MESSAGES_MAX) budget.spare.set(from, id);
    return { id };
  }

  #append(entry: Entry, text: string, ids: readonly string[]): void {
    const room = (this.#chars > TEXT_CHARS.all ? TEXT_CHARS.few : TEXT_CHARS.each) - entry.text.length;
    const kept = text.slice(0, Math.max(0, room));
    this.#chars += kept.length;
    entry.text += kept;
    if (ids.length > 0) entry.runs = [...new Set([...(entry.runs ?? []), ...ids])];
    this.#touched.add(entry);
    const budget = this.#budgetOf(entry.from, entry.to);
    if (ids.every((id) => budget.ids.has(id))) return;
    for (const id of ids) budget.ids.add(id);
    budget.count = 0;
    budget.spare.clear();
  }

  #update(entry: Entry, change: Partial<Entry>): void {
    Object.assign(entry, change);
    if (this.#isRecording && (this.#holders.get(entry.id) ?? entry) === entry) this.#changed.set(entry.id, entry);
  }
}
