import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { withinBounds } from '../automaton/compile.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import type { SharedRuns } from '../monitor/anonymous-runs.ts';
import type { TraceFacts } from '../monitor/instance.ts';
import type { BroadcastEvents } from '../slicing/broadcast-events.ts';
import { anonymousKey, hasAnyKeyValue, withEvents, type Slice } from '../slicing/slices.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import type { Allotment, LeftOver } from './assign.ts';
import { coverSlices } from './exhaustive.ts';
import { attempt, faultsOf, type Attempt, type Judge } from './trial.ts';
import { UnkeyedEvents, type Blaming, type LeftEvent } from './unassigned.ts';

export type { Judge } from './trial.ts';

export interface JudgedSlices {
  readonly instances: readonly InstanceVerdict[];
  /** A bound that was met; null: all were judged. */
  readonly reason: string | null;
  /** By drawn arrow: instances that had no such event of their own, and were given that of another one. */
  readonly lent?: ReadonlyMap<number, number>;
  /** Whose some calls are was guessed, and something is wrong in each way that was tried. */
  readonly isGuessed?: boolean;
}

export interface SlicesToJudge {
  readonly judge: Judge;
  /** The same, for what is only tried. */
  readonly trial: () => Judge;
  readonly slices: readonly Slice[];
  readonly common: BroadcastEvents | null;
  /** Of instances that nothing names, whose beginning was lost. */
  readonly nameless: readonly Slice[];
  /** null: no event may be of several instances, or nobody knows what the others took. */
  readonly allotment: Allotment | null;
}

/**
 * Judges each instance by itself, and settles what several of them have to do with each other. An instance that goes as drawn with what was
 * allotted to it needs nothing else. Another one is judged with what nobody took, too, and, of what there is nothing else for it, with what others
 * took: several pods may have waited for one request. What no instance took is told once: as a fault of one that was under way, or as a
 * run that nothing names.
 */
export class SlicesJudge {
  readonly #contract: Contract;
  readonly #facts: TraceFacts;
  readonly #all: SlicesToJudge;
  /** Whether another instance takes an event, only those know who judge all; null: not here. */
  readonly #unkeyed: UnkeyedEvents | null;
  /** Of each instance, the events by which it was judged. */
  readonly #parts: Slice[] = [];
  /** Of each instance, in their order. */
  readonly #found: (readonly InstanceVerdict[])[] = [];
  /** Events without the whole key that some instance took, and went as drawn; by index. */
  readonly #takenAsDrawn = new Set<number>();
  readonly #lent = new Map<number, number>();
  /** Where the order of events is open, nobody lets one go: who may have to answer for one that none could take is judged with it. */
  readonly #answering: ReadonlySet<number>;
  /** Every way to give events out was to be tried, and a bound was met. */
  #isCoverCut = false;

  constructor(contract: Contract, facts: TraceFacts, all: SlicesToJudge) {
    const knowsAll = facts.order === null && facts.accounted !== undefined;
    this.#contract = contract;
    this.#facts = knowsAll ? { ...facts, mayLetGo: () => true } : facts;
    this.#all = all;
    this.#unkeyed = knowsAll ? new UnkeyedEvents(facts) : null;
    this.#answering = new Set(knowsAll ? [] : all.allotment?.left.map(answeringFor));
  }

  judge(runsMax: number): JudgedSlices {
    const { allotment, slices } = this.#all;
    let left = runsMax;
    const settled = new Set<number>();
    for (const { index } of allotment?.nobodys.flat() ?? []) this.#noteNobodys(index);
    if (allotment !== null)
      for (const [place, slice] of slices.entries()) {
        const runs = left > 0 ? this.#judgeAllotted(place, slice, left) : null;
        if (runs === null) continue;
        settled.add(place);
        left -= runs;
      }
    if (this.#isCovered(settled)) return this.#judged(false);
    for (const [place, slice] of slices.entries()) {
      if (settled.has(place)) continue;
      if (left <= 0) {
        this.#facts.shared?.settle();
        return { instances: this.#found.flat(), reason: `limit exceeded: ${runsMax} runs` };
      }
      left -= this.#judgeOther(place, slice, left);
    }
    this.#noteLeft(settled);
    this.#settleUnkeyed();
    return this.#judged(allotment?.isGuessed === true);
  }

  #judged(isGuessed: boolean): JudgedSlices {
    for (const slice of [...this.#all.nameless, ...this.#nobodysRuns()])
      this.#all.judge(slice, { ...this.#facts, mayLetGo: () => false, isOfNobody: true });
    const instances = withUnnamed(this.#found.flat(), this.#facts.shared);
    return { instances: this.#withDoubts(instances), reason: null, lent: this.#lent, isGuessed };
  }

  /** What may be right with events that others got by a guess is not told as a violation. */
  #withDoubts(instances: readonly InstanceVerdict[]): readonly InstanceVerdict[] {
    const doubtful = this.#isCoverCut ? new Set(this.#found.keys()) : (this.#all.allotment?.doubtful ?? NONE);
    if (doubtful.size === 0) return instances;
    const sure = new Set(this.#found.flatMap((verdicts, place) => (doubtful.has(place) ? [] : verdicts)));
    const why = `limit exceeded: too many ways to choose ${this.#whose}`;
    return instances.map((verdict) => (sure.has(verdict) ? verdict : downgradeToInconclusive(verdict, why)));
  }

  get #whose(): string {
    return `the instance of events without "${this.#contract.key.at(-1) ?? ''}"`;
  }

  /** What is of no instance that an event shows is told as runs, if the drawing has an end. */
  #nobodysRuns(): readonly Slice[] {
    const { allotment } = this.#all;
    if (allotment === null || holdsConcurrent(this.#contract.term)) return [];
    return allotment.nobodys.map((events) => withEvents({ key: anonymousKey(this.#contract), events: [] }, events));
  }

  /** It is of an instance that nothing names, and goes as drawn. */
  #noteNobodys(index: number): void {
    this.#takenAsDrawn.add(index);
    this.#facts.accounted?.add(index);
  }

  /** With what was allotted to it. Returns how many runs it had; null: it needs something else. */
  #judgeAllotted(place: number, slice: Slice, left: number): number | null {
    const { allotment, common } = this.#all;
    if (allotment === null || this.#answering.has(place)) return null;
    const own = allotment.given[place] ?? NONE;
    const part = only(slice, ({ index }) => own.has(index) || !allotment.shared.has(index));
    const more = common === null ? [] : [...own].flatMap((index) => common.at(index) ?? []);
    more.push(...(common?.surplusRepliesTo([...slice.events, ...more]) ?? []));
    const found = this.#attempt(withEvents(part, more), left);
    if (!this.#isSettled(found, own)) return null;
    for (const index of own) this.#takenAsDrawn.add(index);
    this.#accept(place, found);
    return found.verdicts.length;
  }

  /** Did it go as drawn, with all that was allotted to it? Where the order is open, nobody may know. */
  #isSettled({ verdicts, taken }: Attempt, own: ReadonlySet<number>): boolean {
    if (this.#facts.order !== null) return verdicts.every((verdict) => isRight(verdict) || isOpen(verdict));
    const indexes = new Set(taken.map(({ index }) => index));
    return verdicts.every(({ outcome }) => outcome === 'conforms') && [...own].every((index) => indexes.has(index));
  }

  /**
   * Some did not go as drawn with what was allotted to them. Where loops go round for ever beside each other, an event may serve several instances,
   * or one that nothing names: of a few such events every way is tried to give them out. Returns whether all go as drawn in one.
   */
  #isCovered(settled: ReadonlySet<number>): boolean {
    const { slices, common } = this.#all;
    if (this.#unkeyed === null || common !== null || !holdsConcurrent(this.#contract.term)) return false;
    const { accounted } = this.#facts;
    const isTaken = (event: MatchedEvent): boolean =>
      candidatesOfEvent(event).length === 0 || accounted?.has(event.index) === true;
    if (settled.size === slices.length && slices.every(({ events }) => events.every(isTaken))) return false;
    const judge = withinBounds(this.#all.trial);
    if (typeof judge === 'string') return false;
    const found = coverSlices({
      slices,
      nobody: { key: anonymousKey(this.#contract), events: [] },
      complete: this.#facts.complete,
      attempt: (part, how) => {
        // To say what is still to come takes states, too.
        const own = how.isTried ? judge : this.#all.trial();
        const mayLetGo = (): boolean => !how.isOfNobody;
        return attempt(part, { judge: own, facts: { ...this.#facts, ...how, mayLetGo }, isPassedAsked: true });
      },
    });
    this.#isCoverCut = found === 'bound';
    if (found === null || found === 'bound') return false;
    this.#takenAsDrawn.clear();
    for (const [place, one] of found.entries()) {
      const slice = slices[place];
      if (slice !== undefined) this.#noteLent(slice, one);
      if (slice !== undefined || !one.verdicts.every(isWhole)) this.#accept(place, one);
      else for (const index of one.accounted) this.#noteNobodys(index);
    }
    return true;
  }

  /** With all that no other instance took, and, if that is too little, with more. Returns how many runs it had. */
  #judgeOther(place: number, slice: Slice, left: number): number {
    const near = this.#all.common?.near(slice) ?? [];
    const takers = this.#all.allotment?.takers;
    const isFree = ({ index }: MatchedEvent): boolean =>
      !this.#takenAsDrawn.has(index) && (takers?.get(index) ?? place) === place;
    const again = this.#all.common?.surplusRepliesTo([...slice.events, ...near]) ?? [];
    const alone = this.#attempt(withEvents(only(slice, isFree), [...near, ...again].filter(isFree)), left);
    const others =
      faultsOf(alone) === 0
        ? []
        : [...[...slice.events, ...near].filter((event) => !isFree(event)), ...(slice.lent ?? [])];
    const shared = others.length === 0 ? [] : others.filter(this.#shareable(slice, alone));
    const found = shared.length === 0 ? alone : this.#better(alone, shared, left);
    this.#noteLent(slice, found);
    this.#accept(place, found);
    return found.verdicts.length;
  }

  /** What others took is not missing: with it the instance is told what it lacks itself, be that more. */
  #better(alone: Attempt, shared: readonly MatchedEvent[], left: number): Attempt {
    const all = this.#attempt(withEvents(alone.part, shared), left);
    const lone = this.#answersAlone(all, shared);
    const other =
      lone.size === 0
        ? all
        : this.#attempt(
            withEvents(
              alone.part,
              shared.filter((event) => !lone.has(event)),
            ),
            left,
          );
    // In time only by an event that another one needs, too: one of them may be late.
    if (faultsOf(other) === 0 && isOnlyLate(alone)) {
      const why = `the trace does not identify ${this.#whose}`;
      return {
        ...alone,
        verdicts: alone.verdicts.map((verdict) => downgradeToInconclusive(verdict, why, ['too-late'])),
      };
    }
    const arrows = new Set(shared.flatMap((event) => this.#arrowsOf(event)));
    const isUnfair = alone.verdicts.some(({ violations }) =>
      violations.some(({ kind, arrow }) => kind === 'missing' && arrow !== null && arrows.has(arrow)),
    );
    // What nothing orders is not made a fault by what others took.
    const isOrdered = this.#facts.order === null || !alone.verdicts.some(isOpen);
    return isUnfair || faultsOf(other) < (isOrdered ? faultsOf(alone) : 1) ? other : alone;
  }

  /** Of the events that others have, too, those that it took for an answer to another call than theirs. */
  #answersAlone({ taken }: Attempt, shared: readonly MatchedEvent[]): ReadonlySet<MatchedEvent> {
    const indexes = new Set(taken.map(({ index }) => index));
    return new Set(
      shared.filter(({ index }) => {
        const call = this.#all.allotment?.calls.get(index);
        return call !== undefined && indexes.has(index) && !indexes.has(call);
      }),
    );
  }

  /**
   * Only of what there is nothing else for it, an instance has the same events as others: of the request that all were waiting for, but not the
   * answer to another one's request.
   */
  #shareable(slice: Slice, { verdicts, part }: Attempt): (event: MatchedEvent) => boolean {
    const own = new Map([...slice.events, ...(slice.lent ?? []), ...part.events].map((event) => [event.index, event]));
    const eventAt = (index: number): MatchedEvent | undefined => own.get(index) ?? this.#all.common?.at(index);
    const had = arrowsTaken(verdicts);
    const isShareable = (event: MatchedEvent): boolean => {
      const call = this.#all.allotment?.calls.get(event.index);
      const asked = call === undefined ? undefined : eventAt(call);
      if (call !== undefined && (asked === undefined || !isShareable(asked))) return false;
      return !isExchanged(event) || !this.#arrowsOf(event).some((arrow) => had.has(arrow));
    };
    return isShareable;
  }

  /** What came before an instance was born may be meant for many; what came later, for this one. */
  #noteLent(slice: Slice, { part, verdicts, taken }: Attempt): void {
    if (!verdicts.every(isRight)) return;
    const lent = new Set<number>();
    let hasBegun = false;
    for (const { index, isBorn } of taken) {
      const isOthers = this.#takenAsDrawn.has(index);
      hasBegun ||= isBorn || !isOthers;
      if (hasBegun && isOthers) lent.add(index);
    }
    for (const index of this.#answeredAnew(part, taken)) lent.add(index);
    if (lent.size === 0) return;
    const common = [...lent].flatMap((index) => this.#all.common?.at(index) ?? []);
    const ofAll = [...slice.events, ...(slice.lent ?? []), ...common].filter(
      (event) => lent.has(event.index) && !hasAnyKeyValue(slice, event),
    );
    for (const arrow of new Set(ofAll.flatMap((event) => this.#arrowsOf(event).slice(0, 1))))
      this.#lent.set(arrow, (this.#lent.get(arrow) ?? 0) + 1);
  }

  /** Calls that others have, too, where the instance has an answer that they have not: a call may be missing, or an answer one too many. */
  #answeredAnew({ events }: Slice, taken: Attempt['taken']): readonly number[] {
    const indexes = new Set(taken.map(({ index }) => index));
    const had = events.filter(({ index }) => indexes.has(index));
    const own = had.filter(({ index }) => !this.#takenAsDrawn.has(index)).flatMap(candidatesOfEvent);
    const calls = new Set(own.map((message) => this.#contract.messages[message]?.replyOf));
    return had
      .filter(({ index, messages }) => this.#takenAsDrawn.has(index) && messages.some((one) => calls.has(one)))
      .map(({ index }) => index);
  }

  #arrowsOf(event: MatchedEvent): readonly number[] {
    return candidatesOfEvent(event).map((message) => this.#contract.messages[message]?.drawn ?? -1);
  }

  #attempt(part: Slice, left?: number, more: Partial<TraceFacts> = {}): Attempt {
    const facts = { ...this.#facts, ...more };
    return attempt(part, { judge: this.#all.judge, facts, isPassedAsked: this.#unkeyed !== null, left });
  }

  #accept(place: number, found: Attempt): void {
    const { part, verdicts, accounted, leftOut, shared, passed, taken } = found;
    const facts = this.#facts;
    if (facts.failed !== undefined) found.failed.release(facts.failed);
    if (facts.unfinished !== undefined) found.unfinished.release(facts.unfinished);
    for (const index of accounted) facts.accounted?.add(index);
    for (const index of leftOut) facts.leftOut?.add(index);
    for (const { index, passing } of passed) this.#unkeyed?.note(place, index, passing);
    if (verdicts.every(isRight)) for (const { index } of taken) this.#takenAsDrawn.add(index);
    const known = facts.shared?.add(shared);
    this.#parts[place] = part;
    this.#found[place] = known === undefined || known.size === 0 ? verdicts : verdicts.filter((one) => !known.has(one));
  }

  /** How those stood to the events that none could take, which were judged without them. */
  #noteLeft(settled: ReadonlySet<number>): void {
    for (const { index, couldBegin, stances } of this.#all.allotment?.left ?? [])
      for (const { place, stance } of stances)
        if (settled.has(place)) this.#unkeyed?.note(place, index, { stance, couldBegin });
  }

  /** Events that do not show their instance, and that no instance took. */
  #settleUnkeyed(): void {
    const { accounted } = this.#facts;
    if (this.#unkeyed === null || accounted === undefined) return;
    const { common, slices } = this.#all;
    const holders = common === null ? slices : [...slices, common];
    const blaming: Blaming = {
      isWrong: (place) => this.#found[place]?.some(isWrong) === true,
      isLacking: (place, index) => this.#isLacking(place, index),
      isOneOfSeveral: (index) => (this.#all.allotment?.shared.get(index)?.event.answers?.length ?? 0) > 1,
    };
    const suspects = this.#unkeyed.blame(accounted, blaming);
    const excused =
      suspects.size === 0 ? [] : this.#ofUnnamed(this.#unkeyed.left(accounted, holders), eventsIn(suspects));
    const blamed = excused.length === 0 ? suspects : this.#unkeyed.blame(new Set([...accounted, ...excused]), blaming);
    const answeredFor = eventsIn(blamed);
    for (const [place, events] of blamed) {
      // What another instance answers for must not pass for the next iteration of this one.
      const part = only(this.#partWith(place, events), ({ index }) => events.has(index) || !answeredFor.has(index));
      this.#facts.shared?.forget(this.#found[place] ?? []);
      const mayLetGo = (index: number): boolean => !events.has(index);
      this.#accept(place, this.#attempt(part, undefined, { mayLetGo }));
    }
    this.#judgeNobodys(this.#unkeyed.left(accounted, holders), accounted);
  }

  /** Events that go on, as drawn, from a beginning for which no instance answers: they are of one that has not shown its key yet. */
  #ofUnnamed(events: readonly LeftEvent[], blamed: ReadonlySet<number>): readonly number[] {
    const taken = new Set<number>();
    const free = events.filter(({ couldBegin, labelled }) => !couldBegin || !blamed.has(labelled.index));
    for (const part of this.#partsOfNobody(free, taken)) {
      const { verdicts, accounted } = this.#attempt(part, undefined, {
        complete: false,
        isOfNobody: true,
        isTried: true,
      });
      if (verdicts.every(isRight)) for (const index of accounted) taken.add(index);
    }
    return [...taken];
  }

  #isLacking(place: number, index: number): boolean {
    const event = this.#all.common?.at(index) ?? this.#all.slices[place]?.events.find((one) => one.index === index);
    const had = arrowsTaken(this.#found[place] ?? []);
    return event !== undefined && this.#arrowsOf(event).some((arrow) => !had.has(arrow));
  }

  /**
   * The instance with events for which it must answer. What it took as often as it is drawn, it would be past: that counts as if it showed that
   * it is its own, unless a run of nobody could begin with it.
   */
  #partWith(place: number, indexes: ReadonlySet<number>): Slice {
    const { common, slices } = this.#all;
    const part = this.#parts[place] ?? NO_SLICE;
    const had = arrowsTaken(this.#found[place] ?? []);
    const isAgain = (event: MatchedEvent): boolean =>
      event.sourced.event.kind !== 'reply' &&
      this.#unkeyed?.couldBegin(event.index) !== true &&
      this.#arrowsOf(event).every((arrow) => had.has(arrow));
    const ofAll = common === null ? [] : [...indexes].flatMap((index) => common.at(index) ?? []);
    const own = slices[place]?.events.filter(({ index }) => indexes.has(index)) ?? [];
    const events = [...own, ...ofAll].map((event) =>
      isAgain(event) ? { ...event, values: new Map([...event.values, ...part.key]) } : event,
    );
    return withEvents(
      only(part, ({ index }) => !indexes.has(index)),
      events,
    );
  }

  /** Runs of such events, as long as there are any. */
  #judgeNobodys(events: readonly LeftEvent[], accounted: ReadonlySet<number>): void {
    const mayLetGo = (index: number): boolean => !isLinked(this.#facts.eventAt?.(index));
    for (const part of this.#partsOfNobody(events, accounted))
      this.#all.judge(part, { ...this.#facts, mayLetGo, isOfNobody: true });
  }

  /** From each event on that can begin a run, those that are not `accounted` for by then. */
  *#partsOfNobody(events: readonly LeftEvent[], accounted: ReadonlySet<number>): Generator<Slice> {
    const key = anonymousKey(this.#contract);
    let left = events;
    for (let runs = 0; runs < NOBODYS_MAX; runs++) {
      const first = left.findIndex(({ couldBegin }) => couldBegin);
      if (first < 0) return;
      yield { key, events: left.slice(first).map(({ labelled }) => labelled) };
      left = left.slice(first + 1).filter(({ labelled }) => !accounted.has(labelled.index));
    }
  }
}

const NONE: ReadonlySet<number> = new Set();
const NO_SLICE: Slice = { key: new Map(), events: [] };

/** Runs of events without an instance that are looked for: what is left then is remarked. */
const NOBODYS_MAX = 100;

function only(slice: Slice, isKept: (event: MatchedEvent) => boolean): Slice {
  const events = slice.events.filter(isKept);
  return events.length === slice.events.length ? slice : { ...slice, events };
}

const eventsIn = (blamed: ReadonlyMap<number, ReadonlySet<number>>): ReadonlySet<number> =>
  new Set([...blamed.values()].flatMap((events) => [...events]));

/** The arrows that events were taken for. */
const arrowsTaken = (verdicts: readonly InstanceVerdict[]): ReadonlySet<number> =>
  new Set(verdicts.flatMap(({ taken }) => Object.keys(taken).map(Number)));

const isRight = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms' || outcome === 'incomplete';

const isWhole = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms';

const isWrong = ({ outcome }: InstanceVerdict): boolean => outcome === 'violates';

/** All came, and something too late. */
const isOnlyLate = ({ verdicts }: Attempt): boolean =>
  verdicts.some(isWrong) &&
  verdicts.every(({ violations }) => violations.every(({ kind, event }) => kind === 'too-late' && event !== null));

/** Nothing orders its events; not: a bound was met. */
const isOpen = ({ outcome, reason }: InstanceVerdict): boolean =>
  outcome === 'inconclusive' && reason?.startsWith('limit exceeded') !== true;

const isExchanged = ({ sourced: { event } }: MatchedEvent): boolean => event.kind === 'call' || event.kind === 'reply';

/** The instance that answers for an event which none could take: the first that was under way, else the first at all. */
const answeringFor = ({ stances }: LeftOver): number =>
  (stances.find(({ stance }) => stance === 'within') ?? stances[0])?.place ?? -1;

/** Does it say where it belongs? */
const isLinked = (sourced: SourcedEvent | undefined): boolean =>
  sourced?.event.replyTo !== undefined || sourced?.event.parent !== undefined;

/** Runs that nothing names are told once. */
function withUnnamed(
  instances: readonly InstanceVerdict[],
  shared: SharedRuns | undefined,
): readonly InstanceVerdict[] {
  const told = shared?.settle();
  if (told === undefined || told.size === 0) return instances;
  const unnamed = [...told.values()].flatMap((verdict) => verdict ?? []);
  return [...instances.filter((verdict) => !told.has(verdict)), ...unnamed];
}
