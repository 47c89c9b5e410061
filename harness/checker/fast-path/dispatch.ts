import { NO_EVENT } from '../../trace/index.ts';
import { DEAD, type Automaton } from '../automaton/lazy-dfa.ts';
import type { Machine } from '../automaton/step.ts';
import { DfaRun, type Step } from './dfa-run.ts';
import { partsOf, type Key } from './key-resolution.ts';

/** An instance, or the prefix that later instances continue if its key is partial. */
export interface Instance {
  readonly key: Key;
  /** The event that created it. */
  readonly birth: number;
  run: DfaRun;
  runNumber: number;
  /** The prefix run that the current run continues. */
  origin: Pick<Instance, 'run' | 'birth' | 'origin'> | null;
  /** The event at which the DFA stopped following it, or `NO_EVENT`. */
  rejectedAt: number;
  /** Its latest event with the full key. */
  latest: number;
}

/** The events with one partial key, and the instances that extend that key. */
interface Group {
  readonly active: Set<Instance>;
  /** True if the prefix has consumed an event that no instance has consumed or inherited yet. */
  hasUnclaimed: boolean;
}

/** Steps of instances on shared events, on average per event. It keeps time and memory linear. */
const SHARED_STEPS_MAX = 20;

/**
 * Sends each step to the instances that it belongs to. An event with a partial key goes to every active instance that
 * extends the key and can consume it, and to the prefix for instances that begin later. At least one must consume it.
 */
export class Dispatcher {
  readonly instances = new Map<Key, Instance>();
  /** True if a shared event was left over or its assignment was unclear. */
  isUndecided = false;
  /** True if an active instance skipped a shared event, so instances cannot be rechecked one by one. */
  hasSkipped = false;
  /** By message: how often an event without any key value was consumed by a further active instance. */
  readonly reused = new Map<number, number>();
  readonly #machine: Machine;
  readonly #dfa: Automaton;
  readonly #keys: readonly Key[];
  readonly #onAccept: (instance: Instance) => void;
  readonly #groups = new Map<Key, Group>();
  /** The runs that consumed each shared event. */
  readonly #consumers = new Map<number, Set<DfaRun>>();
  #stepsLeft: number;
  /** Set if each shared event goes to one instance only: for each event, the next one with the same key. */
  #nextWithKey: Int32Array | null = null;

  /** `keys` has the key of each event, or -1 if it is unmatched. `onAccept` is called at the end of each conforming run. */
  constructor(machine: Machine, dfa: Automaton, keys: readonly Key[], onAccept: (instance: Instance) => void) {
    this.#machine = machine;
    this.#dfa = dfa;
    this.#keys = keys;
    this.#onAccept = onAccept;
    this.#stepsLeft = SHARED_STEPS_MAX * keys.length;
    const present = new Set(keys);
    for (const key of present)
      for (const part of partsOf(key))
        if (present.has(part) && !this.#groups.has(part))
          this.#groups.set(part, { active: new Set(), hasUnclaimed: false });
  }

  /** Gives each shared event only to the instance whose next own event comes first (earliest deadline first). */
  assignExclusively(): void {
    const keys = this.#keys;
    const following = new Map<Key | undefined, number>();
    this.#nextWithKey = new Int32Array(keys.length);
    for (let event = keys.length - 1; event >= 0; event--) {
      this.#nextWithKey[event] = following.get(keys[event]) ?? keys.length;
      following.set(keys[event], event);
    }
  }

  /** `isSuspect` marks an event that is wrong, or beyond the DFA, whatever the state of its instance. */
  dispatch(step: Step, isSuspect: boolean): void {
    const key = this.#keys[step.event] ?? 0;
    const instance = this.instances.get(key) ?? this.#create(key, step.event);
    const group = this.#groups.get(key);
    if (group !== undefined) this.isUndecided ||= isSuspect || !this.#share(group, instance, step);
    else if (instance.rejectedAt === NO_EVENT && (isSuspect || !this.#advance(instance, step)))
      instance.rejectedAt = step.event;
  }

  /** Ends the trace. Returns the instances that were not accepted. */
  finish(): readonly Instance[] {
    for (const { hasUnclaimed } of this.#groups.values()) this.isUndecided ||= hasUnclaimed;
    return [...this.instances.values()].filter((instance) => {
      if (this.#groups.has(instance.key)) return false;
      if (instance.rejectedAt !== NO_EVENT || !this.#dfa.accepts(instance.run.state)) return true;
      this.#onAccept(instance);
      return false;
    });
  }

  #create(key: Key, birth: number): Instance {
    const [prefix, other] = partsOf(key).flatMap((part) => this.instances.get(part) ?? []);
    // The order between the events of two unrelated prefixes was not recorded.
    if (other !== undefined && other.key !== 0) this.isUndecided = true;
    const run = new DfaRun(this.#machine, this.#dfa, prefix?.run);
    const instance = {
      key,
      birth,
      run,
      runNumber: 1,
      origin: prefix === undefined ? null : { ...prefix },
      rejectedAt: NO_EVENT,
      latest: birth,
    };
    const group = prefix && this.#groups.get(prefix.key);
    const own = this.#groups.get(key);
    if (own !== undefined) own.hasUnclaimed = group?.hasUnclaimed === true;
    if (group !== undefined) group.hasUnclaimed = false;
    this.instances.set(key, instance);
    this.#activate(instance);
    return instance;
  }

  #activate(instance: Instance): void {
    if (this.#groups.size > 0) for (const part of partsOf(instance.key)) this.#groups.get(part)?.active.add(instance);
  }

  /** Consumes an event that carries the instance's full key, beginning a new run if the previous one is over. */
  #advance(instance: Instance, step: Step): boolean {
    if (!instance.run.allows(step)) {
      const { state, hasOwnEvent } = instance.run;
      const mayRestart = instance.key === 0 && !step.messages.some((message) => this.#machine.endless.has(message));
      if (
        !hasOwnEvent ||
        !this.#dfa.accepts(state) ||
        !(mayRestart || this.#dfa.isOver(state)) ||
        !this.#canBegin(step)
      )
        return false;
      this.#onAccept(instance);
      this.#restart(instance);
    }
    instance.run.hasOwnEvent = true;
    instance.latest = Math.max(instance.latest, step.event);
    return this.#hasCallOf(instance, step) && instance.run.consume(step);
  }

  #canBegin({ letter }: Step): boolean {
    return this.#dfa.next(this.#dfa.initial, letter) !== DEAD;
  }

  #restart(instance: Instance): void {
    instance.run = new DfaRun(this.#machine, this.#dfa);
    instance.runNumber++;
    instance.origin = null;
    this.#activate(instance);
  }

  #share(group: Group, prefix: Instance, step: Step): boolean {
    // Only a consumed step takes memory, so looking at an instance counts for less.
    this.#stepsLeft -= group.active.size / 50;
    if (this.#stepsLeft < 0) return false;
    if (!group.hasUnclaimed && !prefix.run.allows(step) && this.#canBegin(step)) this.#restart(prefix);
    const consumers = new Set<DfaRun>();
    let claims = 0;
    for (const instance of this.#assignee(group, step) ?? [...group.active, prefix]) {
      const { run } = instance;
      // A receipt follows its send, and a reply or nested message follows its call.
      const lead = step.isReceipt ? step.event : step.call;
      const isRequired = lead !== NO_EVENT && this.#hasConsumed(instance, lead);
      if (run.allows(step) && (step.isReceipt ? isRequired : this.#hasCallOf(instance, step))) {
        if (!run.consume(step)) return false;
        consumers.add(run);
        this.#stepsLeft--;
        if (!this.#groups.has(instance.key)) claims++;
      } else if (isRequired && !this.#groups.has(instance.key)) return false;
      else this.hasSkipped = true;
      if (this.#dfa.isOver(run.state)) group.active.delete(instance);
    }
    if (step.isReceipt) return consumers.size > 0;
    this.#consumers.set(step.event, consumers);
    const [message = 0] = step.messages;
    if (claims > 1 && prefix.key === 0) this.reused.set(message, (this.reused.get(message) ?? 0) + claims - 1);
    group.hasUnclaimed ||= claims === 0;
    return claims > 0 || consumers.has(prefix.run);
  }

  #assignee({ active }: Group, step: Step): readonly [Instance] | null {
    const next = this.#nextWithKey;
    if (next === null || step.isReceipt) return null;
    let best: Instance | undefined;
    for (const instance of active) {
      if (this.#dfa.isOver(instance.run.state)) active.delete(instance);
      const isSooner = best === undefined || (next[instance.latest] ?? 0) < (next[best.latest] ?? 0);
      if (isSooner && !this.#groups.has(instance.key) && instance.run.allows(step) && this.#hasCallOf(instance, step))
        best = instance;
    }
    return best === undefined ? null : [best];
  }

  /** Whether the run has consumed the call that the step answers or is nested in. */
  #hasCallOf(instance: Instance, { call, isReceipt, messages }: Step): boolean {
    if (call === NO_EVENT || isReceipt || this.#hasConsumed(instance, call)) return true;
    const { services } = this.#machine;
    const isOwn = this.#keys[call] === instance.key && !this.#groups.has(instance.key);
    return messages.every((message) => services.isOfStanding(message) || (isOwn && !services.isAfterCall(message)));
  }

  #hasConsumed(instance: Instance, event: number): boolean {
    const consumers = this.#consumers.get(event);
    if (consumers === undefined) return this.#keys[event] === instance.key && event >= instance.run.start;
    for (let at: Instance['origin'] = instance; at !== null; at = event < at.birth ? at.origin : null)
      if (consumers.has(at.run)) return true;
    return false;
  }
}
