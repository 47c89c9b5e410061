/**
 * Merges the attempts of a retried call into one call. Normally the later attempt replaces the earlier one. If the
 * earlier attempt made a drawn write that the later one does not repeat, the later attempt resumes it instead: the work
 * of both is kept. See ../testdata/retries.txt.
 */
import type { Contract } from '../../contract/index.ts';
import { effectOf, isUndo } from '../../operations/index.ts';
import { areExclusive, isDrawnBefore, repeatsWithin } from '../matching/arrow-places.ts';
import type { MatchedEvent, ScopedEvent } from '../matching/match-result.ts';
import { arrowsOfEvent, type Operation } from './operations.ts';
import { maxOccurrences } from '../matching/reply-limits.ts';
import type { RepeatedWrite } from '../matching/rule-match.ts';
import { canAgree } from '../matching/status.ts';
import { undoes } from './effects.ts';

const eventOf = ({ event }: Operation): ScopedEvent => event.sourced.event;

const isLastingWrite = (operation: Operation): boolean =>
  operation.arrows.length > 0 &&
  operation.hasSucceeded &&
  eventOf(operation).write !== 'undone' &&
  effectOf(eventOf(operation)) === 'write';

/** Merges attempts, and records which events were dropped and which writes were repeated. */
export class AttemptMerger {
  /** Maps the index of each dropped event to the call that replaces it. */
  readonly replaced = new Map<number, MatchedEvent>();
  /** The indexes of the calls that a later attempt resumed, or may resume. */
  readonly resumed = new Set<number>();
  /** The repeated writes, by the event index of the later write. */
  readonly repeats = new Map<number, RepeatedWrite>();
  readonly contract: Contract;
  readonly #resumes: boolean;

  constructor(contract: Contract, { resumes = true } = {}) {
    this.contract = contract;
    this.#resumes = resumes;
  }

  /** Returns the operation that stands for both attempts. */
  merge(earlier: Operation, later: Operation): Operation {
    this.#noteRepeats(earlier, later, later.arrows[0] ?? -1, true);
    if (this.#resumes && !this.#isRedone(earlier, later)) return this.#resume(earlier, later);
    this.#drop(earlier, later);
    return later;
  }

  #noteRepeats(earlier: Operation, later: Operation, call: number, isCertain: boolean): void {
    const writes = this.#writesOf(earlier);
    const { messages } = this.contract;
    const mayRepeat = eventOf(later).write === 'repeatable' || later.arrows.some((one) => messages[one]?.idempotent);
    // The call itself counts as a repeated write only if its receiver has no drawn writes. Otherwise those writes show
    // whether it took effect twice, and are compared below.
    if (writes.length === 0 && isLastingWrite(earlier) && isLastingWrite(later) && !mayRepeat)
      this.repeats.set(later.event.index, { message: later.arrows[0] ?? -1, call, isCertain });
    const pairs = writes.length === 0 ? undefined : this.#pairs(earlier, later);
    for (const write of writes) {
      const again = pairs?.get(write);
      if (again !== undefined)
        this.#noteRepeats(write, again, call, isCertain && this.#isIdentified(write, earlier, later));
    }
  }

  /**
   * Whether a repeated write is certainly for the same item. In a loop, an equal label may be the next item, unless the
   * label ends in an ID or other items have different labels.
   */
  #isIdentified(write: Operation, earlier: Operation, later: Operation): boolean {
    if (!this.#isInLoop(write, earlier)) return true;
    const { template, words } = this.contract.messages[write.arrows[0] ?? -1]?.match ?? {};
    if (((template?.segments ?? words)?.at(-1)?.kind ?? 'text') !== 'text') return true;
    const identity = this.#identityOf(write, earlier);
    return [...earlier.children, ...later.children].some(
      (other) => other.arrows[0] === write.arrows[0] && this.#identityOf(other, earlier) !== identity,
    );
  }

  /** Whether the later attempt has every effect of the earlier one. */
  #isRedone(earlier: Operation, later: Operation): boolean {
    if (this.#writesOf(earlier).length === 0) return !isLastingWrite(earlier) || isLastingWrite(later);
    const pairs = this.#pairs(earlier, later);
    return this.#writesThatCount(earlier, later).every((write) => {
      const again = pairs.get(write);
      return again !== undefined && this.#isRedone(write, again);
    });
  }

  /**
   * Merges a retry that continues the earlier attempt: keeps that attempt's completed work, and adds the retry's new
   * work.
   */
  #resume(earlier: Operation, later: Operation): Operation {
    const writes = this.#writesThatCount(earlier, later);
    const pairs = this.#pairs(earlier, later);
    const isSettled = ({ arrows }: Operation): boolean =>
      writes.some((write) => isDrawnBefore(this.contract, arrows, write.arrows));
    const replayedTo = writes.reduce((last, write) => Math.max(last, pairs.get(write)?.event.index ?? -1), -1);
    const isReplayed = (one: Operation): boolean => !this.#isInLoop(one, earlier) || one.event.index <= replayedTo;
    const restart = later.children.find((one) => !isReplayed(one));
    const kept = this.#achieved(earlier, later, { writes, isSettled, restart });
    const added = new Set(later.children);
    for (const child of earlier.children) {
      const again = pairs.get(child);
      if (!kept.has(child)) this.#drop(child, earlier);
      else if (again !== undefined && isReplayed(again) && added.delete(again))
        if (writes.includes(child)) this.#resume(child, again);
        else this.#drop(again, earlier);
    }
    // A retry may repeat a read before it finds that the write is already done. Such a repeated read is dropped.
    for (const child of added)
      if (isReplayed(child) && isSettled(child) && !this.#hasEffect(child) && added.delete(child))
        this.#drop(child, earlier);
    const [answering, other] = earlier.hasSucceeded ? [earlier, later] : [later, earlier];
    for (const { index } of [later.event, ...other.replies]) this.replaced.set(index, earlier.event);
    this.resumed.add(earlier.event.index);
    if (!later.hasSucceeded) this.resumed.add(later.event.index);
    earlier.children = [...kept, ...added];
    earlier.replies = answering.replies;
    earlier.hasSucceeded = answering.hasSucceeded;
    return earlier;
  }

  /**
   * The operations of the earlier attempt to keep: its writes, the steps before them, and the calls up to the failure.
   */
  #achieved(earlier: Operation, later: Operation, { writes, isSettled, restart }: Progress): Set<Operation> {
    const lastWrite = writes.at(-1)?.event.index ?? -1;
    const unfinished = earlier.children.findLast(({ arrows }) => arrows[0] === restart?.arrows[0])?.event.index ?? -1;
    const abandoned: Operation[] = [];
    const isAchieved = (child: Operation): boolean => {
      const { index } = child.event;
      if (writes.includes(child) || (this.#isInLoop(child, earlier) ? index < lastWrite : isSettled(child)))
        return true;
      if (unfinished > lastWrite && index >= unfinished) return false;
      return (
        child.hasSucceeded &&
        eventOf(child).write !== 'undone' &&
        !this.#isOnOtherBranch(child, earlier, later) &&
        !abandoned.some(({ arrows }) => isDrawnBefore(this.contract, arrows, child.arrows))
      );
    };
    for (const child of earlier.children) if (!isAchieved(child)) abandoned.push(child);
    return new Set(earlier.children.filter((child) => !abandoned.includes(child)));
  }

  #hasEffect(operation: Operation): boolean {
    return isLastingWrite(operation) || this.#writesOf(operation).length > 0;
  }

  /** The nested operations that had an effect, except the call's own error handling and the writes that it undid. */
  #writesOf(call: Operation): Operation[] {
    if (call.children.length === 0) return [];
    const successes = this.contract.messages.flatMap(({ index, replyOf = -1, entry, match: { status } }) =>
      call.arrows.includes(replyOf) && !entry && (!status || canAgree(status, { kind: 'success' })) ? [index] : [],
    );
    const handling = call.children.filter(({ arrows }) => areExclusive(this.contract, arrows, successes));
    const undoing = handling.filter((one) => one.hasSucceeded && isUndo(eventOf(one)));
    return call.children.filter(
      (child) =>
        !handling.includes(child) &&
        !undoing.some((undo) => undoes(eventOf(undo), eventOf(child), { isCompensation: true })) &&
        this.#hasEffect(child),
    );
  }

  /**
   * The earlier attempt's writes that must be kept. A write is dropped if the retry succeeds on another branch, such as
   * "already paid", and writes nothing there.
   */
  #writesThatCount(earlier: Operation, later: Operation): Operation[] {
    const others = this.#writesOf(later);
    return this.#writesOf(earlier).filter(
      (write) =>
        !later.hasSucceeded ||
        !this.#isOnOtherBranch(write, earlier, later) ||
        others.some(({ arrows }) => areExclusive(this.contract, write.arrows, arrows)),
    );
  }

  #isOnOtherBranch(child: Operation, earlier: Operation, { children, replies }: Operation): boolean {
    const taken = [
      ...children.filter((one) => !this.#isInLoop(one, earlier)).map(({ arrows }) => arrows),
      ...replies.map((reply) => arrowsOfEvent(this.contract, reply)),
    ];
    return taken.some((arrows) => areExclusive(this.contract, child.arrows, arrows));
  }

  #isInLoop(child: Operation, call: Operation): boolean {
    return repeatsWithin(this.contract, child.arrows, call.arrows);
  }

  /** Maps each nested operation of the earlier attempt to its repetition. An arrow that is drawn twice may occur twice. */
  #pairs(earlier: Operation, later: Operation): ReadonlyMap<Operation, Operation> {
    const identityOf = (child: Operation): string => this.#identityOf(child, earlier);
    const candidates = Map.groupBy(later.children, identityOf);
    const pairs = new Map<Operation, Operation>();
    const done = earlier.children.filter((child) => child.hasSucceeded || this.#hasEffect(child));
    for (const [identity, group] of Map.groupBy(done, identityOf)) {
      const [[first], again = []] = [group, candidates.get(identity)];
      if (first === undefined || first.arrows.length === 0 || again.length === 0) continue;
      const allowed = this.#isInLoop(first, earlier) ? 0 : maxOccurrences(this.contract.term, new Set(first.arrows));
      group.slice(0, Math.max(0, group.length + again.length - allowed)).forEach((one, at) => {
        if (again[at] !== undefined) pairs.set(one, again[at]);
      });
    }
    return pairs;
  }

  /**
   * A key that is equal for repetitions of an operation. Outside a loop the arrow is enough, so a write with a new ID
   * counts as a repetition too.
   */
  #identityOf(child: Operation, call: Operation): string {
    const { arrows, event } = child;
    if (!this.#isInLoop(child, call))
      return JSON.stringify([arrows, this.contract.key.map((name) => event.values.get(name))]);
    const label = effectOf(eventOf(child)) === 'write' ? eventOf(child).label : '';
    return JSON.stringify([arrows, label, [...event.values].sort()]);
  }

  #drop(operation: Operation, heir: Operation): void {
    for (const { index } of [operation.event, ...operation.replies]) this.replaced.set(index, heir.event);
    for (const child of operation.children) this.#drop(child, heir);
  }
}

/** How far an attempt got before it failed. */
interface Progress {
  readonly writes: readonly Operation[];
  /** Whether an operation is drawn before one of the writes. */
  readonly isSettled: (operation: Operation) => boolean;
  /** The operation with which the later attempt continues a loop. */
  readonly restart: Operation | undefined;
}
