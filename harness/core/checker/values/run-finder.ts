/**
 * Finds the run of each event by its values. The first arrow starts a run, and a later event belongs to the run whose
 * earlier values it has. An event that no value places gets no key, so the monitor assigns it.
 */
import type { Contract, ValueRules } from '../../contract/index.ts';
import { getOrCompute } from '../../base/collections/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import type { EventList, ValueReader } from './event-values.ts';
import { COMPARISONS, textOf, type FieldValues } from './fields.ts';
import { isSecretField } from './marks.ts';
import { cluesOf, undrawnCluesOf, type Clue, type MessageClues } from './run-clues.ts';
import { addNodes, hasNodesOf, RunTable, type Instance, type Run } from './run-table.ts';
import { ServedRuns, type Share } from './served-runs.ts';

/** `other`: it is part of no run that the diagram draws. `unknown`: the same, for all that its values show. */
export type Place = Instance | 'other' | 'unknown' | undefined;

/** One event, with the clues of each message that it may be. */
interface Subject {
  readonly at: number;
  readonly event: TraceEvent;
  readonly values: FieldValues;
  readonly candidates: readonly MessageClues[];
}

export class RunFinder {
  /** By event. */
  readonly places: Place[] = [];
  readonly instances = new Map<string, Instance>();
  /** Some event was placed by a name that may have two values in one run, or was left to the monitor. */
  isLoose = false;
  /** Every event that may be an arrow has a run, or is left out. */
  hasPlacedAll = true;
  /** The message of an event that had to be placed, and that several runs were waiting for. */
  guessed: number | undefined;
  /** Some first arrow has the values of an earlier one. */
  hasRepeatedKeys = false;
  readonly #contract: Contract;
  readonly #reader: ValueReader;
  readonly #events: EventList;
  readonly #table = new RunTable();
  readonly #clues: readonly MessageClues[];
  readonly #ofUndrawn: readonly Clue[];
  readonly #served: ServedRuns;
  readonly #byId = new Map<string | undefined, Run>();
  /** By message: no run before this one in the table lacks it. */
  readonly #firstLacking: number[] = [];
  readonly #loops: ReturnType<typeof enclosingLoops>;

  constructor(contract: Contract, rules: ValueRules, reader: ValueReader, events: EventList) {
    this.#contract = contract;
    this.#reader = reader;
    this.#events = events;
    this.#clues = cluesOf(contract, rules, reader.fields, this.#table);
    this.#ofUndrawn = undrawnCluesOf(rules, reader.fields, this.#table);
    this.#served = new ServedRuns(contract, events, this.#table);
    this.#loops = enclosingLoops(contract.term);
    for (const { expression } of this.#clues.flatMap(({ relations }) => relations)) this.#table.keepHistory(expression);
  }

  /** The copies of the events that serve several runs. */
  get shares(): ReadonlyMap<number, readonly Share[]> {
    return this.#served.shares;
  }

  /** An event may come before the one that gives its run a value, so those without a run get a second turn. */
  findAll(): void {
    const later: number[] = [];
    for (let at = 0; at < this.#events.size; at++) {
      const subject = this.#subjectAt(at);
      const run = subject.candidates.some(serves) ? undefined : this.#runOf(subject);
      this.places.push(run && this.#join(run, subject));
      if (run === undefined && subject.candidates.length > 0) later.push(at);
    }
    for (const at of later) this.places[at] = this.#placeLater(this.#subjectAt(at));
  }

  #subjectAt(at: number): Subject {
    const { event } = this.#events.eventAt(at);
    const { messages, values } = this.#reader.read(event);
    return { at, event, values, candidates: messages.flatMap((message) => this.#clues[message] ?? []) };
  }

  /** If an event may be the first arrow or a later one, a run that waits for it comes first. */
  #runOf(subject: Subject): Run | undefined {
    if (subject.candidates.length === 0) return this.#byValues(subject, this.#ofUndrawn) ?? this.#byLink(subject);
    const starting = subject.candidates.find(({ key }) => key.length > 0);
    const later = subject.candidates.filter(({ key }) => key.length === 0);
    const found = this.#byValues(subject, identifying(later));
    if (starting === undefined) return found ?? this.#byLink(subject) ?? this.#byTurn(subject);
    return found !== undefined && later.some((clues) => lacks(found, clues)) ? found : this.#start(subject, starting);
  }

  #placeLater(subject: Subject): Place {
    const { at, event, values, candidates } = subject;
    const others = candidates.filter((clues) => !serves(clues));
    const served = candidates.filter(serves).filter((clues) => this.#served.serve({ at, event, values, clues }));
    if (served.length > 0 || others.length === 0) return 'other';
    const run = this.#byValues(subject, identifying(others));
    if (run !== undefined) return this.#join(run, subject);
    this.isLoose = true;
    if (others.every((clues) => this.#isOfUnknownRun(subject, clues))) return 'unknown';
    this.hasPlacedAll = false;
    return undefined;
  }

  /** An ID that no run has is a fault, so the monitor gets that event. So it does if an earlier run lacks the arrow. */
  #isOfUnknownRun({ at, values }: Subject, clues: MessageClues): boolean {
    const given = clues.drawn.filter(({ field }) => values[field] !== undefined);
    if (given.length === 0 || given.some(({ isStrict }) => isStrict)) return false;
    return (this.#table.runs[this.#nextLacking(clues)]?.start ?? Infinity) > at;
  }

  /** A first arrow in a loop or fan-out continues the run that has its values. */
  #start(subject: Subject, { key, message }: MessageClues): Run | undefined {
    const values = key.flatMap(({ field }) => subject.values[field] ?? []).map(textOf);
    if (values.length === 0) return undefined;
    const instance = getOrCompute(this.instances, values.join('\0'), () => this.#newInstance(key, values));
    const { latest } = instance;
    this.hasRepeatedKeys ||= latest !== undefined;
    const loops = this.#loops.get(message) ?? [];
    const repeats = loops.length > 0;
    this.isLoose ||= loops.some(({ fanOut }) => fanOut === undefined);
    const continues = repeats && latest !== undefined && hasNodesOf(this.#contract, latest, message, subject.event);
    return continues ? latest : this.#table.start(instance, subject.at);
  }

  #newInstance(key: readonly Clue[], values: readonly string[]): Instance {
    const isSecret = key.some(({ field }) => isSecretField(this.#reader.fields.names[field] ?? ''));
    return { key: isSecret ? `#${this.instances.size + 1}` : values.join(', '), latest: undefined };
  }

  /** Of the runs with the event's rarest value, the one that agrees most. An ID counts before other values. */
  #byValues(subject: Subject, clues: readonly Clue[]): Run | undefined {
    const { at, values, candidates } = subject;
    const found = clues.flatMap(({ field, expression, isStrict }) => {
      const runs = values[field] === undefined ? [] : this.#table.find(expression, values[field], at);
      return runs.length === 0 ? [] : { runs, isStrict };
    });
    const [rarest] = found.sort((a, b) => Number(b.isStrict) - Number(a.isStrict) || a.runs.length - b.runs.length);
    if (rarest === undefined) return undefined;
    this.isLoose ||= !rarest.isStrict && candidates.length > 0;
    return rarest.runs.length === 1 ? rarest.runs[0] : this.#best(rarest.runs, subject, clues);
  }

  /** Undefined if runs with different keys agree equally well. */
  #best(runs: readonly Run[], subject: Subject, clues: readonly Clue[]): Run | undefined {
    const scores = runs.map(
      (run) =>
        clues.filter((clue) => agrees(run, subject.values, clue)).length +
        (this.#hasNodes(run, subject) ? clues.length : 0),
    );
    const highest = Math.max(...scores);
    const best = runs.filter((_, at) => scores[at] === highest);
    return best.every(({ instance }) => instance === best[0]?.instance) ? best.at(-1) : undefined;
  }

  #byLink({ event: { replyTo, parent } }: Subject): Run | undefined {
    return this.#byId.get(replyTo ?? parent);
  }

  /** An event that gives later arrows their value must have a run. Without any earlier value, it gets the oldest that waits. */
  #byTurn({ values, candidates }: Subject): Run | undefined {
    const clues = candidates.find(({ isNeeded }) => isNeeded);
    if (clues === undefined || clues.identifies.some(({ field }) => values[field] !== undefined)) return undefined;
    const next = this.#nextLacking(clues);
    if (next + 1 < this.#table.runs.length) this.guessed ??= clues.message;
    return this.#table.runs[next];
  }

  #nextLacking(clues: MessageClues): number {
    const { runs } = this.#table;
    let next = this.#firstLacking[clues.message] ?? 0;
    while (next < runs.length && !lacks(runs[next], clues)) next++;
    this.#firstLacking[clues.message] = next;
    return next;
  }

  #hasNodes(run: Run, { candidates, event }: Subject): boolean {
    return candidates.length === 0 || candidates.some(({ message }) => hasNodesOf(this.#contract, run, message, event));
  }

  /** A step inside another node is no part of the run: each replica appends the entry that the leader has appended. */
  #join(run: Run, subject: Subject): Place {
    const { at, event, values, candidates } = subject;
    if (event.from === event.to && !this.#hasNodes(run, subject)) return 'other';
    if (event.id !== undefined) this.#byId.set(event.id, run);
    for (const { message, defines } of candidates) {
      run.seen |= 1n << BigInt(message);
      if (candidates.length === 1) addNodes(this.#contract, run, message, event);
      for (const { field, expression } of defines) this.#table.define(run, expression, values[field], at);
    }
    return run.instance;
  }
}

const identifying = (candidates: readonly MessageClues[]): Clue[] => candidates.flatMap(({ identifies }) => identifies);

const serves = ({ relations }: MessageClues): boolean => relations.length > 0;

const lacks = (run: Run | undefined, { message }: MessageClues): boolean =>
  run !== undefined && ((run.seen >> BigInt(message)) & 1n) === 0n;

function agrees(run: Run, values: FieldValues, { field, expression }: Clue): boolean {
  const [own, other] = [values[field], run.values[expression]];
  return own !== undefined && other !== undefined && COMPARISONS['=='](own, other);
}
