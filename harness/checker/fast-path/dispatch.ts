import TinyQueue from 'tinyqueue';
import { BoundMet } from '../algebra/terms.ts';
import { OnTheirWay } from '../automaton/ambiguity.ts';
import { DEAD, type Automaton, type State } from '../automaton/lazy-dfa.ts';
import type { Machine } from '../automaton/step.ts';
import { FinishedRuns } from './finished-runs.ts';
import { NO_BINDING, NOBODY, PARTS, ROOT, type Binding, type Bindings, type Instance } from './key-table.ts';
import { EXTENDED, FAILED, LiveInstances, OPEN, PASSED, TAKEN_ANY, TAKEN_WHOLE, UNCLEAR } from './live-instances.ts';
import { OpenPaths, type CountCorrections } from './match-paths.ts';
import { NO_CALL, type Step } from './pending.ts';
import { ValueIndex } from './value-index.ts';

export interface InstanceStepsOptions {
  readonly instancesMax: number;
  readonly listedMax: number;
  readonly finishedMax: number | null;
  readonly only: ReadonlySet<string> | null;
}

/** How an instance stands at the end of the trace; `conforms`: its last run went as drawn. */
export type Standing = 'conforms' | 'broken' | 'open' | 'unclear' | 'extended';

/** How an instance stands to a step. */
type Stance = 'taken' | 'past' | 'refused' | 'failed';

class Asked {
  isTaken = false;
  isPast = false;
  readonly refusing: Instance[] = [];

  forget(): void {
    this.isTaken = false;
    this.isPast = false;
  }
}

/** Takes steps to the instances that they belong to: makes these, moves them on, and forgets those that are over. */
export class InstanceSteps {
  readonly instances: LiveInstances;
  readonly finished: FinishedRuns;
  /** Why nothing more can be said. */
  unable: string | null = null;
  /** Some event serves or answers a call of an earlier run. */
  hasCallOfEarlierRun = false;
  /** Events without the whole key were a run by themselves, or no instance took them: whose they are, others show. */
  hasEventOfNobody = false;
  /** An instance let an event go that another one took: it may not answer for it. */
  hasLetGo = false;
  /** A loop that goes round for ever had an event that shows no instance: it may be of one that nothing names. */
  mayServeNobody = false;
  readonly #machine: Machine;
  readonly #automaton: Automaton;
  readonly #bindings: Bindings;
  readonly #options: InstanceStepsOptions;
  /** By the message that relies on them: the standing messages that must have been shown before; -1: at all. */
  readonly #standing = new Map<number, number[]>();
  readonly #standingSeen = new Set<number>();
  readonly #standingMessages: ReadonlySet<number>;
  readonly #receipts = new TinyQueue<Step>([], (a, b) => a.received - b.received || a.sent - b.sent);
  /** What each instance has on its way, where it has anything. */
  readonly #onTheirWay = new Map<Instance, OnTheirWay>();
  readonly #openPaths: OpenPaths;
  /** Whole instances by one value, per place of the key; made when an event first carries that value alone. */
  readonly #byValue: (ValueIndex | null)[] = [null, null];
  /** What those said that were asked to take a step. */
  readonly #asked = new Asked();
  /** Instances that can take more, once some event belongs to all. */
  #underWay: Set<Instance> | null = null;
  /** One of them failed, and may have taken whatever comes. */
  #hasFailedUnderWay = false;
  /** Whole instances that can take nothing more, the oldest first. */
  readonly #over: Instance[] = [];
  #overFrom = 0;
  #hasForgotten = false;
  #hasPartial = false;

  constructor(machine: Machine, automaton: Automaton, bindings: Bindings, options: InstanceStepsOptions) {
    const { contract } = machine;
    this.#machine = machine;
    this.#automaton = automaton;
    this.#openPaths = new OpenPaths(automaton);
    this.#bindings = bindings;
    this.#options = options;
    this.instances = new LiveInstances(contract.messages.length, bindings);
    this.finished = new FinishedRuns(contract, options.listedMax);
    this.#standingMessages = new Set(contract.standing.map(({ message }) => message));
    for (const { message, before } of contract.standing)
      this.#standing.set(before ?? -1, [...(this.#standing.get(before ?? -1) ?? []), message]);
  }

  /** Takes a step in its turn. What must be kept of it is copied. */
  take(step: Step): void {
    this.#deliverReceipts(step.sent);
    if (this.#standingMessages.size > 0)
      for (const message of step.messages) if (this.#isStanding(message)) this.#standingSeen.add(message);
    this.#deliver(step);
    if (step.receipt !== null) this.#receipts.push({ ...step, letter: step.receipt, receipt: null, counts: false });
  }

  /** No more steps. Calls back with how each instance stands; runs that went as drawn are finished. */
  end(take: (instance: Instance, standing: Standing) => void): void {
    this.#deliverReceipts(Infinity);
    const isShown = (this.#standing.get(-1) ?? []).every((message) => this.#standingSeen.has(message));
    this.instances.forEach((instance) => {
      const standing = this.#standingOf(instance, isShown);
      if (standing === 'conforms') this.#end(instance, true);
      take(instance, standing);
    });
  }

  /** Bindings have other numbers from now on. */
  rebind(move: (binding: Binding) => Binding): void {
    this.instances.rebind(move);
    this.#receipts.data.forEach((step) => {
      step.binding = move(step.binding);
    });
    // Made anew where they are asked for.
    this.#byValue.fill(null);
  }

  #standingOf(instance: Instance, isShown: boolean): Standing {
    const { instances } = this;
    if (instances.has(instance, EXTENDED)) return 'extended';
    const isBroken = instances.has(instance, FAILED) || !isShown;
    if (!isBroken && this.#automaton.accepts(instances.state(instance))) return 'conforms';
    if (instances.has(instance, UNCLEAR) || this.#isBorrowed(instance)) return 'unclear';
    return isBroken ? 'broken' : 'open';
  }

  /** A further run of nothing but events that other instances may have taken. */
  #isBorrowed(instance: Instance): boolean {
    const { instances } = this;
    return !this.#isKeyless && instances.runs(instance) > 0 && !instances.has(instance, TAKEN_WHOLE);
  }

  #deliverReceipts(before: number): void {
    for (let step = this.#receipts.peek(); step !== undefined && step.received < before; step = this.#receipts.peek()) {
      this.#receipts.pop();
      this.#deliver(step);
    }
  }

  #isStanding(message: number): boolean {
    return this.#standingMessages.has(message);
  }

  #deliver(step: Step): void {
    const { binding } = step;
    const bindings = this.#bindings;
    if (this.#standingMessages.size > 0 && step.messages.every((message) => this.#isStanding(message))) return;
    const isWhole = bindings.isWhole(binding);
    if (!isWhole && this.#hasForgotten) {
      this.unable ??= 'events without a whole key follow instances that are forgotten';
      return;
    }
    const known = bindings.instance(binding);
    const own = known === NOBODY ? this.#create(binding) : known;
    if (isWhole) {
      if (this.#takeOne(own, step, true) === 'refused') this.instances.mark(own, FAILED);
      return;
    }
    this.#hasPartial = true;
    if (step.binding === ROOT && this.#machine.endless.size > 0) this.mayServeNobody = true;
    this.#takeWider(own, step);
  }

  /**
   * A step that carries a part of the key belongs to all instances that carry this part and more, of which it must be possible for one.
   * Its own instance, of which the others are born, only keeps it for them.
   */
  #takeWider(own: Instance, step: Step): void {
    const asked = this.#asked;
    asked.forget();
    if (step.binding === ROOT) this.#askAll(own, step);
    else this.#askHolding(own, step);
    const { refusing, isTaken, isPast } = asked;
    if (this.#takeOne(own, step, true) === 'refused') {
      // Who is born later may begin with it, and not with what came before.
      if (this.#couldBegin(step)) {
        this.instances.mark(own, FAILED);
        if (!isTaken) this.hasEventOfNobody = true;
      } else refusing.push(own);
    }
    if (isPast && !isTaken) this.hasEventOfNobody = true;
    if (refusing.length === 0) return;
    // A receipt is the business of whoever took what was sent.
    if (isTaken && step.counts) this.#letGo(refusing, step);
    else {
      for (const instance of refusing) this.instances.mark(instance, FAILED);
      this.hasEventOfNobody = true;
    }
    refusing.length = 0;
  }

  #letGo(refusing: readonly Instance[], { isCall }: Step): void {
    this.hasLetGo = true;
    if (isCall) for (const instance of refusing) this.instances.mark(instance, PASSED);
  }

  /** Notes whether an instance takes the step. */
  #ask(instance: Instance, step: Step): void {
    const stance = this.#takeOne(instance, step, false);
    if (stance === 'refused') this.#asked.refusing.push(instance);
    else if (stance === 'past') this.#asked.isPast = true;
    else this.#asked.isTaken = true;
    // Whether it would have taken the event, the whole checker tells.
    if (stance === 'failed') this.hasLetGo = true;
  }

  /** Asks the instances that are under way, and only if none of them takes the step those that are over. */
  #askAll(own: Instance, step: Step): void {
    const underWay = (this.#underWay ??= this.#allUnderWay());
    if (this.#hasFailedUnderWay) this.#asked.isTaken = this.hasLetGo = true;
    for (const instance of [...underWay]) {
      if (instance === own) continue;
      this.#ask(instance, step);
      // It says the same of each event from now on, and is asked no more.
      if (this.instances.has(instance, FAILED)) this.#hasFailedUnderWay = underWay.delete(instance);
    }
    // Where an event is nobody's, the whole checker is asked anyway.
    if (this.#asked.isTaken || this.hasEventOfNobody) return;
    const over: Instance[] = [];
    this.instances.forEach((instance) => {
      if (instance !== own && !underWay.has(instance)) over.push(instance);
    });
    for (const instance of over) this.#ask(instance, step);
  }

  #allUnderWay(): Set<Instance> {
    const found = new Set<Instance>();
    this.instances.forEach((instance) => {
      if (!this.#isOver(instance)) found.add(instance);
    });
    return found;
  }

  /** Asks the instances that hold the only value of the step's binding. */
  #askHolding(own: Instance, step: Step): void {
    const place = this.#placeOf(step.binding);
    const index = this.#indexOf(place);
    for (let at = index.first(this.#bindings.value(step.binding, place)); at !== NOBODY; at = index.next(at))
      if (at !== own) this.#ask(at, step);
  }

  /** The place of the only value that it carries. */
  #placeOf(binding: Binding): number {
    return this.#bindings.value(binding, 0) < 0 ? 1 : 0;
  }

  /** A new instance begins where the largest one that it extends stands. */
  #create(binding: Binding): Instance {
    const { instances } = this;
    if (instances.size >= this.#options.instancesMax) throw new BoundMet(`${this.#options.instancesMax} instances`);
    if (this.#bindings.isFull) throw new BoundMet('the size of all values that name instances');
    const isExtended = this.#isExtended(binding);
    const largest = this.#hasPartial ? this.#largestPart(binding) : NOBODY;
    const instance =
      largest === NOBODY
        ? instances.add(binding, this.#automaton.initial, null)
        : instances.add(binding, instances.state(largest), largest);
    if (largest !== NOBODY) this.#extend(largest, instance);
    if (isExtended) instances.mark(instance, EXTENDED);
    this.#index(instance);
    this.#underWay?.add(instance);
    return instance;
  }

  /** Of the instances whose binding is a part of this one, the first that there is; or NOBODY. */
  #largestPart(binding: Binding): Instance {
    for (let index = 0; index < PARTS; index++) {
      const instance = this.#partOf(binding, index);
      if (instance !== NOBODY) return instance;
    }
    return NOBODY;
  }

  #partOf(binding: Binding, index: number): Instance {
    const part = this.#bindings.part(binding, index);
    return part === NO_BINDING ? NOBODY : this.#bindings.instance(part);
  }

  /** An instance was made like the largest of those that it extends. */
  #extend(largest: Instance, instance: Instance): void {
    const { instances } = this;
    // What recurs in the part breaks it, and not one that is born later.
    if (instances.has(instance, FAILED)) instances.mark(instance, UNCLEAR);
    const underWay = this.#onTheirWay.get(largest);
    if (underWay !== undefined) this.#onTheirWay.set(instance, underWay.copy());
    this.#openPaths.copy(largest, instance);
    const binding = instances.binding(instance);
    for (let index = 0; index < PARTS; index++) {
      const part = this.#partOf(binding, index);
      if (part === NOBODY) continue;
      instances.mark(part, EXTENDED);
      if (instances.runs(part) > 0) this.hasEventOfNobody = true;
      // Two parts that both took events: their order is not known any more.
      if (part !== largest && instances.binding(part) !== ROOT && instances.has(part, TAKEN_ANY))
        instances.mark(instance, FAILED);
    }
  }

  /** Is there an instance that extends this partial binding already? */
  #isExtended(binding: Binding): boolean {
    if (this.#bindings.isWhole(binding)) return false;
    if (binding === ROOT) return this.instances.size > 0;
    const place = this.#placeOf(binding);
    return this.#indexOf(place).first(this.#bindings.value(binding, place)) !== NOBODY;
  }

  /** Whole instances by the value of this place. */
  #indexOf(place: number): ValueIndex {
    const known = this.#byValue[place];
    if (known !== null && known !== undefined) return known;
    const index = new ValueIndex();
    this.#byValue[place] = index;
    this.instances.forEach((instance) => {
      this.#addTo(index, place, instance);
    });
    return index;
  }

  #index(instance: Instance): void {
    for (let place = 0; place < this.#byValue.length; place++) {
      const index = this.#byValue[place];
      if (index !== null && index !== undefined) this.#addTo(index, place, instance);
    }
  }

  #addTo(index: ValueIndex, place: number, instance: Instance): void {
    const binding = this.instances.binding(instance);
    if (this.#bindings.isWhole(binding)) index.add(this.#bindings.value(binding, place), instance);
  }

  /** `refused`: it is not possible for this instance. */
  #takeOne(instance: Instance, step: Step, hasWholeKey: boolean): Stance {
    const { instances } = this;
    // What was sent unseen was sent at some time before, and may allow what seemed to break the drawing.
    if (this.#automaton.isUnsent(step.letter)) return this.#leave(instance, hasWholeKey);
    if (instances.has(instance, FAILED)) return 'failed';
    if (step.isWrongStatus) {
      instances.mark(instance, FAILED);
      if (!hasWholeKey) this.hasEventOfNobody = true;
      return 'taken';
    }
    if (step.isOfUnknownCall || this.#isUnclear(instance, step)) return this.#leave(instance, hasWholeKey);
    const state = instances.state(instance);
    const next = this.#automaton.next(state, step.letter);
    const hasCall = step.isReply || step.servedCall !== NO_CALL;
    if (hasCall && next !== DEAD && !hasWholeKey && instances.has(instance, PASSED))
      return this.#leave(instance, hasWholeKey);
    if (next === DEAD) return this.#stepBeyond(instance, step, hasWholeKey);
    this.#accept(instance, next, step, hasWholeKey);
    return 'taken';
  }

  /** Only the whole checker can tell what becomes of it. */
  #leave(instance: Instance, hasWholeKey: boolean): Stance {
    this.instances.mark(instance, FAILED | UNCLEAR);
    this.#onTheirWay.delete(instance);
    if (!hasWholeKey) this.hasEventOfNobody = true;
    return 'taken';
  }

  /** Could the receipt of this event be mistaken for that of another one that the instance has on its way? */
  #isUnclear(instance: Instance, { messages, counts, sent, received }: Step): boolean {
    if (sent === received && this.#onTheirWay.size === 0) return false;
    let underWay = this.#onTheirWay.get(instance);
    if (!counts) {
      if (underWay?.isOver(received) === true) this.#onTheirWay.delete(instance);
      return false;
    }
    if (underWay === undefined && sent === received) return false;
    const { lookAlikes } = this.#machine;
    const look = lookAlikes.look(messages);
    if (underWay?.wouldConfuse(look, sent, received) === true) return true;
    if (sent === received) return false;
    if (underWay === undefined) this.#onTheirWay.set(instance, (underWay = new OnTheirWay(lookAlikes)));
    underWay.add(look, received);
    return false;
  }

  #accept(instance: Instance, next: State, step: Step, hasWholeKey: boolean): void {
    const { instances } = this;
    const state = instances.state(instance);
    const message = this.#automaton.taken(state, step.letter);
    if (step.servedCall !== NO_CALL && step.servedCall < instances.begun(instance) && this.#isOfItsRun(message)) {
      this.hasCallOfEarlierRun = true;
      instances.mark(instance, FAILED | UNCLEAR);
    }
    instances.setState(instance, next);
    if (this.#underWay !== null) this.#noteUnderWay(instance);
    instances.mark(instance, hasWholeKey ? TAKEN_ANY | TAKEN_WHOLE : TAKEN_ANY);
    if (step.counts) {
      const isFirst = this.#standing.size > 0 && !instances.hasTaken(instance, message);
      instances.take(instance, message);
      if (isFirst && (this.#standing.get(message) ?? []).some((relied) => !this.#standingSeen.has(relied)))
        instances.mark(instance, FAILED);
    }
    if (this.#automaton.hasForks && (instances.has(instance, OPEN) || this.#automaton.isFork(state, step.letter)))
      this.#follow(instance, state, step, message);
    if (this.#options.finishedMax !== null && this.#automaton.isOver(next))
      this.#noteOver(instance, step, this.#options.finishedMax);
  }

  #noteUnderWay(instance: Instance): void {
    if (this.#isOver(instance)) this.#underWay?.delete(instance);
    else this.#underWay?.add(instance);
  }

  /** Must the call that the message serves or answers be of the same run? */
  #isOfItsRun(message: number): boolean {
    const { services } = this.#machine;
    return !services.isOfStanding(message) && services.isAfterCall(message);
  }

  /** The event could have been several messages, or an earlier one could. */
  #follow(instance: Instance, state: State, { letter, counts }: Step, message: number): void {
    const { instances } = this;
    // Which of them came first, the whole checker knows.
    if (this.#standing.size > 0) instances.mark(instance, FAILED | UNCLEAR);
    const corrections = this.#openPaths.follow(instance, { state, letter, message, counts });
    if (corrections === undefined) instances.mark(instance, OPEN);
    else this.#correct(instance, corrections);
  }

  #correct(instance: Instance, corrections: CountCorrections): void {
    this.instances.unmark(instance, OPEN);
    for (const [message, change] of corrections) this.instances.correct(instance, message, change);
  }

  /** Of the whole instances that can take nothing more, the oldest are forgotten. */
  #noteOver(instance: Instance, { binding }: Step, most: number): void {
    if (this.#isKeyless || !this.#bindings.isWhole(binding) || this.#hasPartial) return;
    this.#over.push(instance);
    for (; this.#over.length - this.#overFrom > most; this.#overFrom++) this.#forget(this.#over[this.#overFrom] ?? -1);
    if (this.#overFrom < 1_024) return;
    this.#over.splice(0, this.#overFrom);
    this.#overFrom = 0;
  }

  #forget(instance: Instance): void {
    const { instances } = this;
    // It may have ended twice, and be forgotten already; it may have begun again since, or have failed.
    if (!instances.isLive(instance)) return;
    if (instances.has(instance, FAILED) || !this.#isOver(instance) || this.#onTheirWay.has(instance)) return;
    this.#end(instance);
    instances.remove(instance);
    this.#underWay?.delete(instance);
    this.#hasForgotten = true;
  }

  #isOver(instance: Instance): boolean {
    const state = this.instances.state(instance);
    return this.#automaton.isOver(state) && this.#automaton.accepts(state);
  }

  /** The letter is not possible now: a new run, somebody else's business, or a fault. */
  #stepBeyond(instance: Instance, step: Step, hasWholeKey: boolean): Stance {
    const { instances } = this;
    const state = instances.state(instance);
    const couldBegin = this.#couldBegin(step);
    const isFresh = !instances.has(instance, TAKEN_ANY);
    const isEndless = (message: number): boolean => this.#machine.endless.has(message);
    const isOver = this.#automaton.isOver(state) || (this.#isKeyless && !step.messages.some(isEndless));
    if (!isFresh && couldBegin && isOver && this.#automaton.accepts(state)) {
      this.#end(instance);
      this.#begin(instance, step, hasWholeKey);
      return 'taken';
    }
    const isPast = (message: number): boolean =>
      instances.hasTaken(instance, message) && !this.#machine.recurring.has(message);
    if (hasWholeKey || !step.messages.every(isPast)) return 'refused';
    if (!instances.has(instance, TAKEN_WHOLE) && couldBegin) {
      this.#begin(instance, step, hasWholeKey);
      return 'taken';
    }
    if (step.isCall) instances.mark(instance, PASSED);
    return 'past';
  }

  #couldBegin({ letter }: Step): boolean {
    return this.#automaton.next(this.#automaton.initial, letter) !== DEAD;
  }

  get #isKeyless(): boolean {
    return this.#bindings.places === 0;
  }

  #begin(instance: Instance, step: Step, hasWholeKey: boolean): void {
    const { initial } = this.#automaton;
    this.instances.reset(instance, initial, step.number);
    this.#openPaths.forget(instance);
    this.#accept(instance, this.#automaton.next(initial, step.letter), step, hasWholeKey);
  }

  /** A run went as drawn. */
  #end(instance: Instance, isLast = false): void {
    const { only } = this.#options;
    // Its events are those of the instances that extend it.
    if (this.instances.has(instance, EXTENDED)) return;
    if (this.#isBorrowed(instance)) this.hasEventOfNobody = true;
    if (this.instances.has(instance, OPEN)) this.#correct(instance, this.#openPaths.settle(instance));
    if (only === null || only.has(this.instances.nameOf(instance))) this.finished.add(this.instances, instance, isLast);
    this.instances.finishRun(instance);
  }
}
