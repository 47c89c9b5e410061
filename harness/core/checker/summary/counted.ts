import { eventPlace, type SourcedEvent } from '../../trace/index.ts';
import type { Note } from '../../verdict/index.ts';

/** A warning that may occur many times. To merge partitions, add the counts of equal keys and keep the first occurrence. */
export interface Counted extends Omit<Note, 'text'> {
  /** The problem, without anything specific to one occurrence. */
  readonly key: string;
  readonly count: number;
  /** Where it first occurred. Without a location, the count is not printed. */
  readonly first?: string;
  readonly fix?: string;
  /** Two arrows whose times are inverted by less than the margin of their clock. It is a note only if all runs have it. */
  readonly inverted?: readonly number[];
  /** It shows that a service lost spans. These are the arrows that only the spans of that service can show. */
  readonly mayHide?: readonly number[];
}

/** Collects warnings and counts repeats. */
export class Warnings {
  readonly #byKey = new Map<string, Counted>();

  get list(): Counted[] {
    return [...this.#byKey.values()];
  }

  add(warning: Omit<Counted, 'count' | 'first'>, at?: SourcedEvent): void {
    const known = this.#byKey.get(warning.key) ?? {
      ...warning,
      count: 0,
      ...(at === undefined ? {} : { first: locationOf(at) }),
    };
    this.#byKey.set(warning.key, { ...known, count: known.count + 1 });
  }

  /** Adds a warning that was counted elsewhere. `at` replaces its location. */
  merge(warning: Counted, at?: SourcedEvent): void {
    const known = this.#byKey.get(warning.key);
    if (known !== undefined) this.#byKey.set(warning.key, { ...known, count: known.count + warning.count });
    else
      this.#byKey.set(warning.key, at && warning.first !== undefined ? { ...warning, first: locationOf(at) } : warning);
  }
}

function locationOf(sourced: SourcedEvent): string {
  const { span, traceId } = sourced.event;
  return span === undefined || traceId === undefined ? eventPlace(sourced) : `trace ${traceId}`;
}

/** A warning as a note of a verdict. */
export function countedNote(warning: Counted): Note {
  const { kind, subjects, cases, value, isBackground } = warning;
  return { kind, text: countedText(warning), subjects, cases, value, isBackground };
}

/** The text of a warning in a verdict. */
function countedText({ key, count, first, fix }: Counted): string {
  const where = first === undefined ? '' : ` (${count === 1 ? 'once,' : `${count} times, first`} in ${first})`;
  return `${key}${where}${fix === undefined ? '' : `; ${fix}`}`;
}
