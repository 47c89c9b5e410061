/** Places the events of a trace without a search, if one key decides: each run has its own, and each event has its run's. */
import type { Contract } from '../../contract/index.ts';
import { textOf } from '../matching/numbers.ts';
import { fanOutsOf } from '../monitor/members/layout.ts';
import { EventKinds, shapesOf, type Attributes } from './alike-events.ts';
import type { EventList, ValueReader } from './event-values.ts';
import type { Candidates, Clue } from './run-clues.ts';
import type { RunName } from './run-table.ts';

/** The parts of the search for runs that also hold here. */
export interface KeyRules {
  readonly contract: Contract;
  readonly reader: ValueReader;
  readonly candidatesOf: (messages: readonly number[]) => Candidates;
  readonly newRun: (key: Clue, text: string) => RunName;
}

/** The run of each event. `older` has the first event of each kind that came after the start of a later run. */
export interface KeyedRuns {
  readonly places: RunName[];
  readonly starts: readonly number[];
  readonly older: readonly Candidates[];
}

interface Kind {
  readonly candidates: Candidates;
  /** Undefined if such an event needs the search. */
  readonly key: (Clue & { readonly numberAt: (at: number) => number }) | undefined;
}

/** Undefined if some event needs the search, as one does whose key is unknown, or starts a second run. */
export function placeByKey(events: EventList, rules: KeyRules): KeyedRuns | undefined {
  const shapes = shapesOf(events, rules.reader);
  const hasNodes = fanOutsOf(rules.contract).length > 0 || rules.contract.lifelines.some(({ members }) => members);
  if (shapes === undefined || hasNodes) return undefined;
  let expression: number | undefined;
  const planOf = (at: number, attributes: Attributes): Kind => {
    const candidates = rules.candidatesOf(rules.reader.read(events.eventAt(at).event).messages);
    const key = keyOf(candidates);
    const attribute = key && key.expression === (expression ??= key.expression) ? attributes[key.field] : undefined;
    return { candidates, key: key && attribute ? { ...key, numberAt: shapes.valueNumbersOf(attribute) } : undefined };
  };
  const kinds = new EventKinds(events, shapes, rules.reader, { deciding: [], planOf });
  const runs = new KeyTable(shapes.valueCount, (key, number) => {
    const text = shapes.textOf(number);
    // `7.0` and `7` are one key, but have two numbers.
    return text !== '' && textOf(text) === text ? rules.newRun(key, text) : undefined;
  });
  for (let at = 0; at < events.size; at++) if (!runs.place(at, kinds.planAt(at))) return undefined;
  return { places: runs.places, starts: runs.starts, older: [...runs.older] };
}

/** The clue that settles the run of such an event whenever exactly one run has its value. */
function keyOf({ starting, later, serving, clues }: Candidates): Clue | undefined {
  if (serving.length > 0) return undefined;
  if (starting !== undefined) return later.length === 0 && starting.key.length === 1 ? starting.key[0] : undefined;
  const first = clues.find(({ isStrict }) => isStrict) ?? clues[0];
  const isOnlyKey = (one: Clue): boolean =>
    !one.rulesOut || (one.field === first?.field && one.expression === first.expression);
  return first?.rulesOut === true && clues.every(isOnlyKey) ? first : undefined;
}

class KeyTable {
  readonly places: RunName[] = [];
  readonly starts: number[] = [];
  readonly older = new Set<Candidates>();
  readonly #runs: RunName[] = [];
  /** By the number of a value: that of its run, plus one. */
  readonly #byValue: Int32Array;
  readonly #newRun: (key: Clue, number: number) => RunName | undefined;

  constructor(valueCount: number, newRun: (key: Clue, number: number) => RunName | undefined) {
    this.#byValue = new Int32Array(valueCount);
    this.#newRun = newRun;
  }

  /** Returns false if the event needs the search. */
  place(at: number, kind: Kind | undefined): boolean {
    if (kind?.key === undefined) return false;
    const value = kind.key.numberAt(at);
    if (kind.candidates.starting !== undefined && !this.#start(at, kind.key, value)) return false;
    const number = this.#byValue[value] ?? 0;
    const run = number === 0 ? undefined : this.#runs[number - 1];
    if (run === undefined) return false;
    if (number < this.#runs.length) this.older.add(kind.candidates);
    this.places.push(run);
    return true;
  }

  #start(at: number, key: Clue, value: number): boolean {
    const run = this.#byValue[value] === 0 ? this.#newRun(key, value) : undefined;
    if (run === undefined) return false;
    this.#byValue[value] = this.#runs.push(run);
    this.starts.push(at);
    return true;
  }
}
