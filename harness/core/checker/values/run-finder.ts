/**
 * Finds the run of each event by its values. The first arrow starts a run, and a later event belongs to the run whose
 * earlier values it has. An event that no value places gets no key, so the monitor assigns it.
 */
import type { Contract, ValueRules } from '../../contract/index.ts';
import { append } from '../../base/collections/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import type { EventList, ValueReader } from './event-values.ts';
import { COMPARISONS, type FieldValues } from '../matching/field-values.ts';
import { textOf } from '../matching/numbers.ts';
import { isSecretField } from '../matching/value-marks.ts';
import { cluesOf, undrawnCluesOf, type Candidates, type Clue, type MessageClues } from './run-clues.ts';
import { addNodes, hasEndedBefore, hasNodesOf, RunTable, type Namesakes, type Run, type RunName } from './run-table.ts';
import { placeByKey } from './plain-key.ts';
import { ServedRuns, type Share } from './served-runs.ts';
import { IssuedValues, type Read } from './issued-values.ts';
import { fanOutsOf, lifelineAt, scopeOf } from '../monitor/members/layout.ts';
import { placeStrays, routeOf, type Stray, type Surroundings } from './stray-events.ts';

/** `other`: it is part of no run that the diagram draws. `unknown`: the same, for all that its values show. */
export type Place = RunName | 'other' | 'unknown' | undefined;

/** The run of each event, and how certain that is. */
export interface Placement {
  /** By event. */
  readonly places: Place[];
  /** The copies of the events that serve several runs. */
  readonly shares: ReadonlyMap<number, readonly Share[]>;
  /** The number of each run's first event. */
  readonly starts: readonly number[];
  /** The messages of the events that may belong to any run. */
  readonly unplaced: ReadonlySet<number>;
  /** Those whose events have IDs of their own. */
  readonly withOwnIds: ReadonlySet<number>;
  /** The messages of the replies that were left to an undrawn call, although the trace shows none that is free. */
  readonly assumedUndrawn: ReadonlySet<number>;
  /** Some run has no start. */
  readonly hasEarlierRuns: boolean;
  /** The number of the last drawn event that precedes all runs, or whose values none of them had. */
  readonly lastOfNoRun: number | undefined;
  /** With such an event: some runs seem to have the same key. */
  readonly reusesKeys: boolean;
  /** An event of some run came after the start of the next. */
  isInterleaved: boolean;
  /** The same, if only a drawn name that is no ID says so. That may just have changed its value. */
  hasChangedName: boolean;
  /** The message of an event that had to be placed, and that several runs were waiting for. */
  guessed: number | undefined;
  /** Some runs, or the copies of a first arrow, have one key. */
  hasMergedRuns: boolean;
}

export const placeByValues = (
  contract: Contract,
  rules: ValueRules,
  reader: ValueReader,
  events: EventList,
): Placement =>
  new RunFinder(contract, rules, reader, events).findByKey() ??
  new RunFinder(contract, rules, reader, events).findAll();

interface Subject extends Read {
  readonly candidates: Candidates;
  /** The messages whose type it has, whatever its constants. */
  readonly typed: readonly number[];
}

class RunFinder {
  readonly #found: Pick<Placement, 'guessed' | 'hasMergedRuns' | 'isInterleaved' | 'hasChangedName'> = {
    guessed: undefined,
    hasMergedRuns: false,
    isInterleaved: false,
    hasChangedName: false,
  };
  /** The latest run with each key. */
  readonly #latest = new Map<string, Run>();
  readonly #candidates = new Map<string, Candidates>();
  readonly #contract: Contract;
  readonly #reader: ValueReader;
  readonly #events: EventList;
  readonly #table = new RunTable();
  readonly #clues: readonly MessageClues[];
  readonly #ofUndrawn: readonly Clue[];
  readonly #served: ServedRuns;
  readonly #issued: IssuedValues;
  readonly #strays: Stray[] = [];
  /** The runs whose key another operation has used since their end. */
  readonly #superseded = new Set<Run>();
  readonly #placed = new Set<number>();
  /** The routes on which a reply was taken to answer a call from before the trace. */
  readonly #earlyRoutes = new Set<string>();
  #secretCount = 0;
  readonly #byId = new Map<string | undefined, Run>();
  /** By message: no run before this one in the table lacks it. */
  readonly #firstLacking: number[] = [];
  readonly #loops: ReturnType<typeof enclosingLoops>;
  readonly #copyStarts: ReadonlySet<number>;

  constructor(contract: Contract, rules: ValueRules, reader: ValueReader, events: EventList) {
    this.#contract = contract;
    this.#reader = reader;
    this.#events = events;
    this.#clues = cluesOf(contract, rules, reader.fields, this.#table);
    this.#ofUndrawn = undrawnCluesOf(rules, reader.fields, this.#table);
    this.#served = new ServedRuns(contract, events, this.#table);
    this.#issued = new IssuedValues(contract, rules, reader.fields);
    this.#loops = enclosingLoops(contract.term);
    this.#copyStarts = new Set(fanOutsOf(contract).flatMap(({ first }) => first));
    for (const { expression } of this.#clues.flatMap(({ relations }) => relations)) this.#table.keepHistory(expression);
  }

  /** Undefined unless one key places every event. */
  findByKey(): Placement | undefined {
    const rules = {
      contract: this.#contract,
      reader: this.#reader,
      candidatesOf: this.#candidatesOf.bind(this),
      newRun: (key: Clue, text: string) => ({ namesakes: this.#newNamesakes([key], [text]), number: 1 }),
    };
    const keyed = this.#issued.isUsed ? undefined : placeByKey(this.#events, rules);
    if (keyed === undefined) return undefined;
    for (const candidates of keyed.older) this.#noteOlder({ candidates });
    const { places, starts } = keyed;
    return { ...this.#withStrays(places, new Map()), starts, lastOfNoRun: undefined, reusesKeys: false };
  }

  /** An event may come before the one that gives its run a value, so those without a run get a second turn. */
  findAll(): Placement {
    const places: Place[] = [];
    const undrawnCalls = new Map<string, number[]>();
    const later: number[] = [];
    for (let at = 0; at < this.#events.size; at++) {
      const subject = this.#subjectAt(at);
      const run = subject.candidates.serving.length > 0 ? undefined : this.#runOf(subject);
      if (run !== undefined && run !== this.#table.runs.at(-1)) this.#noteOlder(subject);
      places.push(run && this.#join(run, subject));
      this.#noteUndrawn(subject, run);
      if (run !== undefined) continue;
      if (subject.messages.length > 0) later.push(at);
      for (const route of this.#undrawnCallOf(subject)) append(undrawnCalls, route, at);
    }
    for (const at of later) places[at] = this.#placeLater(this.#subjectAt(at));
    const lastOfNoRun = later.findLast((at) => this.#isOfNoRun(this.#subjectAt(at)));
    const reusesKeys = lastOfNoRun !== undefined && this.#reusesKeys(places);
    return { ...this.#withStrays(places, undrawnCalls), lastOfNoRun, reusesKeys };
  }

  /** Whether two runs have one key, or an event of no run has a value that leads to one. */
  #reusesKeys(places: readonly Place[]): boolean {
    const isMisleading = (subject: Subject): boolean =>
      subject.messages.length > 0 &&
      this.#isOfNoRun(subject) &&
      (this.#byValues(subject) !== undefined || this.#issued.isIssuedByRun(subject));
    return this.#latest.size < this.#table.runs.length || places.some((_, at) => isMisleading(this.#subjectAt(at)));
  }

  #isOfNoRun(subject: Subject): boolean {
    const isFirst = this.#table.runs.every(({ start }) => start > subject.at);
    return isFirst || subject.candidates.clues.some((clue) => this.#isUnknown(clue, subject));
  }

  /** Whether the event has a value there that no run had before it. */
  #isUnknown({ field, expression }: Clue, { at, values }: Subject): boolean {
    const value = values[field];
    return value !== undefined && this.#table.find(expression, value, at).every(({ start }) => start > at);
  }

  /** The route of an undrawn call that an event without a run shows. */
  #undrawnCallOf(subject: Subject): string[] {
    const { event, messages } = subject;
    if (messages.length === 0) return [routeOf(event)];
    const route = routeOf({ from: event.to, to: event.from });
    if (this.#earlyRoutes.has(route) || !this.#mayAnswerEarlierCall(subject)) return [];
    this.#earlyRoutes.add(route);
    return [route];
  }

  /** Until a run has ended, the first reply of an arrow may answer a call from before the trace. */
  #mayAnswerEarlierCall({ at, messages }: Subject): boolean {
    const [first] = this.#table.runs;
    const isAtStart = first === undefined || !hasEndedBefore(first, at);
    return isAtStart && !messages.some((message) => this.#placed.has(message));
  }

  #withStrays(
    places: Place[],
    undrawnCalls: Surroundings['undrawnCalls'],
  ): Omit<Placement, 'lastOfNoRun' | 'reusesKeys'> {
    const starts = this.#table.runs.map(({ start }) => start);
    const around = {
      contract: this.#contract,
      runCount: starts.length,
      placed: this.#placed,
      undrawnCalls,
      earlyRoutes: this.#earlyRoutes,
    };
    const { runs, uncorrelated, assumedUndrawn, guessed } = placeStrays(this.#strays, around);
    for (const [at, run] of runs) places[at] = run;
    return {
      ...this.#found,
      places,
      starts,
      shares: this.#served.shares,
      unplaced: new Set(uncorrelated.flatMap(({ messages }) => messages)),
      withOwnIds: new Set(uncorrelated.filter(({ id }) => id !== undefined).flatMap(({ messages }) => messages)),
      assumedUndrawn: new Set(assumedUndrawn),
      hasEarlierRuns: runs.size > 0,
      guessed: this.#found.guessed ?? this.#issued.crossed ?? guessed,
    };
  }

  #noteOlder({ candidates: { all, clues } }: Pick<Subject, 'candidates'>): void {
    const isByName = ({ message, drawn }: MessageClues): boolean =>
      drawn.length > 0 && scopeOf(this.#contract, message).length === 0;
    if (this.#found.isInterleaved || all.length === 0) return;
    if (all.every(isByName) && !clues.some(({ isStrict }) => isStrict)) this.#found.hasChangedName = true;
    else this.#found.isInterleaved = true;
  }

  #subjectAt(at: number): Subject {
    const { event } = this.#events.eventAt(at);
    const { typed, messages, values } = this.#reader.read(event);
    const candidates = this.#candidates.getOrInsertComputed(messages.join(), () => this.#candidatesOf(messages));
    return { at, event, values, typed, messages, candidates };
  }

  #candidatesOf(messages: readonly number[]): Candidates {
    const all = messages.flatMap((message) => this.#clues[message] ?? []);
    const later = all.filter(({ key, relations }) => key.length + relations.length === 0);
    return {
      all,
      starting: all.find(({ key }) => key.length > 0),
      later,
      serving: all.filter(({ relations }) => relations.length > 0),
      clues: all.length === 0 ? this.#ofUndrawn : later.flatMap(({ identifies }) => identifies),
    };
  }

  /** If an event may be the first arrow or a later one, a run that waits for it comes first. */
  #runOf(subject: Subject): Run | undefined {
    const { starting, later } = subject.candidates;
    const found = this.#byValues(subject);
    if (starting === undefined) return found ?? this.#byLink(subject) ?? this.#byTurn(subject);
    return later.some((clues) => lacks(found, clues)) ? found : this.#start(subject, starting);
  }

  #placeLater(subject: Subject): Place {
    const { at, event, values, candidates } = subject;
    const served = candidates.serving.filter((clues) => this.#served.serve({ at, event, values, clues }));
    if (served.length > 0 || candidates.serving.length === candidates.all.length) return 'other';
    const run = this.#byValues(subject);
    if (run !== undefined && this.#isEarlyIn(run, subject)) return this.#join(run, subject);
    return this.#issued.answersLeftOut(subject) ? 'unknown' : this.#placeStray(subject);
  }

  #placeStray(subject: Subject): Place {
    const id = this.#unknownId(subject);
    if (id === undefined && subject.candidates.all.every((clues) => this.#isOfUnknownRun(subject, clues)))
      return this.#leaveOut(subject);
    if (id === undefined) this.#issued.addStray(subject);
    this.#strays.push({ ...subject, id });
    return undefined;
  }

  #leaveOut(subject: Subject): Place {
    this.#issued.leaveOut(subject);
    return 'unknown';
  }

  /** After `set(key)` has ended, an undrawn `get(key)` on the same route begins another operation. */
  #noteUndrawn(subject: Subject, run: Run | undefined): void {
    if (subject.messages.length > 0) return;
    this.#issued.leaveOut(subject);
    if (run === undefined || run.end > subject.at) return;
    const isOnFirstRoute = routeOf(subject.event) === routeOf(this.#events.eventAt(run.start).event);
    if (isOnFirstRoute && !this.#isResend(subject, run)) this.#superseded.add(run);
  }

  /** `Put(retry=true)` repeats a drawn `Put(retry=false)` if some member has not had the message of that run yet. */
  #isResend({ typed, event }: Subject, { copyCount }: Run): boolean {
    const members = fanOutsOf(this.#contract).flatMap(
      ({ lifeline }) => lifelineAt(this.#contract, lifeline).members ?? [],
    );
    return typed.length > 0 && copyCount < members.filter((member) => member !== event.to).length;
  }

  /** After a run has ended, another node or operation may send its key to the same group. Only a counted copy may be late. */
  #isOfOtherFanOut(run: Run, subject: Subject): boolean {
    const scopes = run.end < subject.at ? subject.messages.map((message) => scopeOf(this.#contract, message)) : [];
    if (scopes.length === 0 || scopes.some(({ length }) => length === 0)) return false;
    const mayBeLate = scopes.flat().some(({ counts }) => counts.length > 0);
    return !this.#hasNodes(run, subject) || (this.#superseded.has(run) && !mayBeLate);
  }

  /** An event before the start of a run is that run's only if the run has no other. */
  #isEarlyIn(run: Run, { at, candidates }: Subject): boolean {
    return run.start < at || candidates.later.some((clues) => lacks(run, clues));
  }

  /** An ID of the event that no run had before it. */
  #unknownId(subject: Subject): Stray['id'] {
    const { values, candidates } = subject;
    const clue = candidates.clues.find((one) => one.isId && this.#isUnknown(one, subject));
    const field = clue?.field ?? this.#issued.unknownField(subject);
    const value = field === undefined ? undefined : values[field];
    if (field === undefined || value === undefined) return undefined;
    const text = textOf(value);
    const key = clue?.isKey === true ? text : `? (${this.#reader.fields.names[field]} ${text})`;
    const newRun = (): RunName => ({
      namesakes: this.#newNamesakes([{ field }], [key]),
      number: this.#latest.has(key) ? 0 : 1,
    });
    return { text, newRun, isDrawn: clue === undefined || candidates.later.some(({ drawn }) => drawn.includes(clue)) };
  }

  /** A wrong result of an expression is a fault, so the monitor gets that event. So it does if an earlier run lacks the arrow. */
  #isOfUnknownRun({ at, values }: Subject, clues: MessageClues): boolean {
    const given = clues.drawn.filter(({ field }) => values[field] !== undefined);
    if (given.length === 0 || given.some(({ isStrict }) => isStrict)) return false;
    return (this.#table.runs[this.#nextLacking(clues)]?.start ?? Infinity) > at;
  }

  /** A first arrow in a loop or fan-out continues the run that has its values. */
  #start({ at, event, values }: Subject, { key, message }: MessageClues): Run | undefined {
    const texts = key.flatMap(({ field }) => values[field] ?? []).map(textOf);
    if (texts.length === 0) return undefined;
    const name = texts.join('\0');
    const latest = this.#latest.get(name);
    const loops = this.#loops.get(message) ?? [];
    if (latest !== undefined && loops.length > 0 && hasNodesOf(this.#contract, latest, message, event))
      return this.#merge(latest);
    const run = this.#table.start(latest?.name.namesakes ?? this.#newNamesakes(key, texts), at);
    this.#latest.set(name, run);
    return run;
  }

  #newNamesakes(key: readonly Pick<Clue, 'field'>[], texts: readonly string[]): Namesakes {
    const isSecret = key.some(({ field }) => isSecretField(this.#reader.fields.names[field] ?? ''));
    return { key: isSecret ? `#${++this.#secretCount}` : joinedKey(texts), count: 0, areMerged: false };
  }

  #merge(run: Run): Run {
    run.name.namesakes.areMerged = true;
    this.#found.hasMergedRuns = true;
    return run;
  }

  /** Of the runs with the event's rarest value, the one that agrees most. An ID counts before other values. */
  #byValues(subject: Subject): Run | undefined {
    const rarest = this.#rarest(subject);
    const runs = rarest?.runs ?? [];
    if (rarest?.isStrict === true && runs.length === 1) return runs[0];
    const issuing = this.#issued.runOf(subject);
    if (issuing !== undefined && (runs.length === 0 || runs.includes(issuing))) return issuing;
    return runs.length < 2 ? runs[0] : this.#best(runs, subject);
  }

  /** None has the event if it has a key that no run has had, whatever else it shares with them. */
  #rarest({ at, values, candidates }: Subject): Rivals | undefined {
    let rarest: Rivals | undefined;
    for (const { field, expression, isStrict, rulesOut } of candidates.clues) {
      const value = values[field];
      if (value === undefined || (rarest?.isStrict === true && !isStrict)) continue;
      const runs = this.#table.find(expression, value, at);
      if (rulesOut && runs.every(({ start }) => start > at)) return { runs, isStrict };
      rarest = better({ runs, isStrict }, rarest);
    }
    return rarest;
  }

  /**
   * Runs with one key are alike until an event gives them a
   * new value, so the one that has waited longest gets such an event. After any other, only the monitor can tell them apart.
   */
  #best(runs: readonly Run[], subject: Subject): Run | undefined {
    const { clues, later } = subject.candidates;
    const scoreOf = (run: Run): number =>
      clues.filter((clue) => agrees(run, subject.values, clue)).length +
      (this.#hasNodes(run, subject) ? clues.length : 0);
    const scores = runs.map(scoreOf);
    const highest = Math.max(...scores);
    const best = runs.filter((_, at) => scores[at] === highest);
    const last = best.at(-1);
    if (last === undefined) return undefined;
    if (best.some(({ name }) => name.namesakes !== last.name.namesakes))
      return this.#reusing(best, last, subject) ?? this.#guess(best, subject);
    if (best.length === 1 || later.length === 0) return last;
    const defining = later.find(({ isNeeded }) => isNeeded);
    const open = best.filter((run) => !hasEndedBefore(run, last.start));
    open.sort((one, other) => this.#arrivalOf(one) - this.#arrivalOf(other));
    return open.find(({ seen }) => seen.every((message) => message < (defining?.message ?? 0))) ?? this.#merge(last);
  }

  #arrivalOf({ start }: Run): number {
    const { seq, receivedSeq = seq } = this.#events.eventAt(start).event;
    return receivedSeq;
  }

  /** Runs that use one ID after each other are one instance, since only the search can tell whose a late event is. */
  #reusing(runs: readonly Run[], last: Run, { values, candidates }: Subject): Run | undefined {
    const id = candidates.clues.find(({ field, isKey }) => isKey && values[field] !== undefined);
    const value = id && values[id.field];
    if (id === undefined || value === undefined) return undefined;
    if (!runs.every((run) => run === last || hasEndedBefore(run, last.start))) return undefined;
    const { key } = this.#newNamesakes([id], [textOf(value)]);
    for (const run of runs) this.#merge(run).name.namesakes.key = key;
    return last;
  }

  /** If runs with different keys expect the same value, the oldest that waits gets it. Any other tie is left to the monitor. */
  #guess(runs: readonly Run[], { candidates: { later } }: Subject): Run | undefined {
    const clues = later.find(({ drawn }) => drawn.some(({ isStrict }) => isStrict));
    const waiting = runs.filter((run) => clues !== undefined && lacks(run, clues));
    if (waiting.length > 1) this.#found.guessed ??= clues?.message;
    return waiting[0];
  }

  #byLink({ event: { replyTo, parent } }: Subject): Run | undefined {
    return this.#byId.get(replyTo ?? parent);
  }

  /** An event that gives later arrows their value must have a run. Without any earlier value, it gets the oldest that waits. */
  #byTurn({ values, candidates }: Subject): Run | undefined {
    const clues = candidates.later.find(({ isNeeded }) => isNeeded);
    if (clues === undefined || clues.identifies.some(({ field }) => values[field] !== undefined)) return undefined;
    const next = this.#nextLacking(clues);
    if (next + 1 < this.#table.runs.length) this.#found.guessed ??= clues.message;
    return this.#table.runs[next];
  }

  #nextLacking(clues: MessageClues): number {
    const { runs } = this.#table;
    let next = this.#firstLacking[clues.message] ?? 0;
    while (next < runs.length && !lacks(runs[next], clues)) next++;
    this.#firstLacking[clues.message] = next;
    return next;
  }

  #hasNodes(run: Run, { candidates: { all }, event }: Subject): boolean {
    return all.length === 0 || all.some(({ message }) => hasNodesOf(this.#contract, run, message, event));
  }

  /** A step inside another node is no part of the run: each replica appends the entry that the leader has appended. */
  #join(run: Run, subject: Subject): Place {
    const { at, event, values, candidates } = subject;
    if (event.from === event.to && !this.#hasNodes(run, subject)) return 'other';
    if (this.#isOfOtherFanOut(run, subject)) return this.#leaveOut(subject);
    if (event.id !== undefined) this.#byId.set(event.id, run);
    this.#issued.add(run, subject);
    run.copyCount += Number(subject.messages.some((message) => this.#copyStarts.has(message)));
    for (const { message, defines, isLast } of candidates.all) {
      this.#placed.add(message);
      if (isLast) run.end = Math.min(run.end, at);
      if (!run.seen.includes(message)) run.seen.push(message);
      if (candidates.all.length === 1) addNodes(this.#contract, run, message, event);
      for (const { field, expression } of defines) this.#table.define(run, expression, values[field], at);
    }
    return run.name;
  }
}

/** The runs that have one value of an event. */
interface Rivals {
  readonly runs: readonly Run[];
  readonly isStrict: boolean;
}

function better(one: Rivals, other: Rivals | undefined): Rivals | undefined {
  if (one.runs.length === 0) return other;
  return other === undefined || one.isStrict !== other.isStrict || one.runs.length < other.runs.length ? one : other;
}

const lacks = (run: Run | undefined, { message }: MessageClues): boolean => run?.seen.includes(message) === false;

function agrees(run: Run, values: FieldValues, { field, expression }: Clue): boolean {
  const [own, other] = [values[field], run.values[expression]];
  return own !== undefined && other !== undefined && COMPARISONS['=='](own, other);
}

/** One of several values is quoted if it could be read as two. */
const joinedKey = (texts: readonly string[]): string =>
  texts.length === 1
    ? texts.join()
    : texts.map((text) => (/^"|, /u.test(text) ? JSON.stringify(text) : text)).join(', ');
