/** Keeps what the rules made of a record, for the further records of its shape. */
import type { TextValues } from '../../plain/text-values/text-values.ts';
import { WRITER_FIELD } from '../converter.ts';
import type { LineEvent } from '../events.ts';
import type { Counter } from '../tally.ts';
import type { LogRecord } from '../types.ts';
import type { ValuePatterns } from '../worded-values.ts';
import { NO_SHAPE } from './by-shape.ts';
import { mayHaveSlot, sourcesIn, type Reader } from './field-sources.ts';
import { planEvent, type PlannedEvent } from './planned-events.ts';

/** What a record is, and where it is counted. */
export interface Plan {
  readonly events: readonly PlannedEvent[];
  readonly counters: readonly Counter[];
  /** It holds for the records that have these values in these slots, such as the same writer. */
  readonly conditions: readonly { readonly read: Reader<unknown>; readonly value: unknown }[];
  /** Adds the events of a record without making them. Returns false if they must be made after all. */
  shortcut?: ((record: LogRecord) => boolean) | undefined;
}

/** What the rules made of a record. `counters` is undefined if the next record of its shape may be counted elsewhere. */
export interface Decision {
  readonly events: readonly LineEvent[];
  readonly counters: readonly Counter[] | undefined;
}

/** For one shape, and for all shapes of a writer. */
const [PLANS_MAX, ALL_PLANS_MAX] = [64, 20_000];

/** The plans for the records of one writer. */
export class Plans {
  readonly #values: TextValues;
  readonly #worded: ValuePatterns;
  readonly #byShape = new Map<number, { readonly plans: Plan[]; misses: number; nextTry: number }>();
  #count = 0;

  constructor(values: TextValues, worded: ValuePatterns) {
    this.#values = values;
    this.#worded = worded;
  }

  find(shape: number, record: LogRecord): Plan | undefined {
    for (const plan of this.#byShape.get(shape)?.plans ?? []) if (holds(plan, record)) return plan;
    return undefined;
  }

  /** A shape that gives no plan is tried again, ever more rarely. */
  learn(shape: number, record: LogRecord, decision: Decision): void {
    if (shape === NO_SHAPE || this.#count === ALL_PLANS_MAX) return;
    const known = this.#byShape.getOrInsertComputed(shape, () => ({ plans: [], misses: 0, nextTry: 1 }));
    if (++known.misses < known.nextTry || known.plans.length === PLANS_MAX) return;
    const plan = planOf(record, decision, this.#values, this.#worded);
    if (plan === undefined) known.nextTry = 2 * known.misses;
    else {
      known.plans.push(plan);
      this.#count++;
    }
  }
}

function holds({ conditions }: Plan, record: LogRecord): boolean {
  for (const { read, value } of conditions) if (read(record) !== value) return false;
  return true;
}

function planOf(
  record: LogRecord,
  { events: made, counters }: Decision,
  values: TextValues,
  worded: ValuePatterns,
): Plan | undefined {
  // The alarm `Error42` has a slot, and each alarm has a counter.
  if (counters === undefined || counters.some(({ alarm = '' }) => mayHaveSlot(alarm))) return undefined;
  const own = sourcesIn(record, values, worded);
  const events = made.flatMap((event) => planEvent(event, record, own, values) ?? []);
  const writers = [...own].flatMap(([name, { value }]) => (WRITER_FIELD.test(name) ? (value ?? []) : []));
  const slots = [...writers, ...events.flatMap(({ readSlots }) => readSlots)];
  const conditions = slots.map((read) => ({ read, value: read(record) }));
  return events.length === made.length ? { events, counters, conditions } : undefined;
}
