import { DisjointSets, HAS, hasSeveralDomains, NO_EVENT, type TraceIndex } from '../indexing/index.ts';
import type { CheckPlan } from '../../sources/index.ts';
import { LimitExceeded } from '../../core/checker/algebra/terms.ts';
import { requiresNesting } from '../../core/checker/matching/nested-calls.ts';
import { ANCESTORS_MAX } from '../../core/checker/slicing/key-propagation.ts';
import type { EventClasses } from './event-classes.ts';
import { joinByValues, joinRetries } from './joins.ts';
import { UnlinkedReplies } from './unlinked-replies.ts';

/** The limit on events in one partition. A JavaScript array cannot grow much longer. */
const MEMBERS_MAX = 100_000_000;

/** Appends an event to a partition's list. Throws `LimitExceeded` if the list is full. */
export function addMember(members: number[], event: number): void {
  if (members.push(event) > MEMBERS_MAX) throw new LimitExceeded(`${MEMBERS_MAX} events in one partition`);
}

/**
 * Splits an indexed trace into partitions that can be checked independently. The members of a partition are events that can
 * affect a verdict, connected by key values, trace IDs and links. A partition is named by its first member.
 */
export class Partitions {
  readonly index: TraceIndex;
  readonly classes: EventClasses;
  readonly hasParents: boolean;
  readonly hasSeveralClocks: boolean;
  readonly unlinked: UnlinkedReplies;
  readonly isMember: Uint8Array;
  /** The first member of each partition, ascending. */
  readonly firsts: number[] = [];
  /** The next member of the same partition, or 0. */
  readonly #next: Int32Array;

  constructor(plan: CheckPlan, classes: EventClasses, hasOtherParents = false) {
    const { index } = classes;
    const { contract } = plan;
    this.index = index;
    this.classes = classes;
    this.hasParents = hasOtherParents || classes.all.some(({ flags }) => flags & HAS.parent);
    this.hasSeveralClocks = hasSeveralDomains(index);
    this.unlinked = new UnlinkedReplies(classes);
    this.isMember = new Uint8Array(index.size);
    this.#next = new Int32Array(index.size);
    if (!classes.all.some(({ isRelevant }) => isRelevant)) return;

    const infersParents = !this.hasParents && requiresNesting(contract);
    const joining = { contract, classes, isMember: this.isMember, sets: new DisjointSets() };
    this.#markMembers(infersParents);
    const usesTraceIds = contract.key.length === 0 || plan.shape === 'tree';
    this.#unmarkOtherReplies(usesTraceIds);
    const hasTraceIds = usesTraceIds && this.#joinByTrace(plan, joining.sets);
    const needsGlobalOrder = this.hasSeveralClocks && contract.standing.length > 0;
    if (index.hasIrregularIds || needsGlobalOrder) this.#markLinkedEvents();
    this.#joinByLinks(joining.sets);
    if (index.hasIrregularIds || needsGlobalOrder || (contract.key.length === 0 && !hasTraceIds)) {
      const first = this.isMember.indexOf(1);
      this.#link(() => first);
      return;
    }
    joinByValues(joining, infersParents);
    joinRetries(joining);
    this.unlinked.join(joining, hasTraceIds);
    this.#link((event) => joining.sets.rootOf(event));
  }

  membersOf(first: number): number[] {
    const members = [first];
    for (let event = this.#next[first] ?? 0; event !== 0; event = this.#next[event] ?? 0) addMember(members, event);
    return members;
  }

  /** Adds the ancestors that are members of no partition. Matching follows links through them. */
  withAncestors(members: readonly number[]): readonly number[] {
    const { index, isMember } = this;
    let added: Set<number> | undefined;
    const add = (id: number, depth: number): void => {
      const event = id === 0 ? NO_EVENT : index.eventOf(id);
      if (event === NO_EVENT || isMember[event] === 1 || depth > ANCESTORS_MAX || added?.has(event) === true) return;
      (added ??= new Set()).add(event);
      add(index.parent.get(event), depth + 1);
      add(index.replyTo.get(event), depth + 1);
    };
    for (const event of members) {
      add(index.parent.get(event), 0);
      add(index.replyTo.get(event), 0);
    }
    if (added === undefined) return members;
    for (const event of members) added.delete(event);
    return members.concat([...added]).sort((a, b) => a - b);
  }

  /** Whether an event can order events of different clock domains. */
  canOrderClocks(event: number): boolean {
    const { index } = this;
    return (
      (index.flagsOf(event) & (HAS.id | HAS.parent | HAS.replyTo)) !== 0 ||
      index.causes.get(event) !== 0 ||
      index.receivedDomain.get(event) !== index.domain.get(event)
    );
  }

  #markMembers(infersParents: boolean): void {
    const { index, classes } = this;
    const isMemberShape = new Uint8Array(index.shapes.size).map((_, shape) => {
      const { isRelevant, kind, slots } = classes.ofShape(shape);
      // Without parents, any open call that shares a value may be the one that an event is nested in.
      const mayEnclose = infersParents && kind === 'call' && slots.some(({ role }) => role === 'own');
      return Number(isRelevant || mayEnclose);
    });
    this.unlinked.addShapes(isMemberShape);
    for (let event = 0; event < index.size; event++) this.isMember[event] = isMemberShape[index.shape.get(event)] ?? 0;
  }

  /**
   * A `201` fits the reply arrows of many diagrams, but concerns only those that draw its call. With trace
   * IDs it stays, because its trace decides whether it is listed as unmatched.
   */
  #unmarkOtherReplies(usesTraceIds: boolean): void {
    const { index, classes, isMember } = this;
    if (usesTraceIds || this.unlinked.exist || index.hasIrregularIds) return;
    for (let event = 0; event < index.size; event++) {
      if (isMember[event] === 0 || !classes.of(event).needsDrawnCall) continue;
      const call = index.eventOf(index.replyTo.get(event));
      if (call !== NO_EVENT && classes.of(call).candidates.length === 0) isMember[event] = 0;
    }
  }

  #markLinkedEvents(): void {
    for (let event = 0; event < this.index.size; event++)
      if (this.canOrderClocks(event) || this.classes.of(event).isPrecondition) this.isMember[event] = 1;
  }

  /** Returns whether every event that may belong to an instance has a trace ID. */
  #joinByTrace({ shape, spans }: CheckPlan, sets: DisjointSets): boolean {
    const { index, classes, isMember } = this;
    const traceIds = new Int32Array(index.size);
    const hasMembers = new Uint8Array(index.values.size);
    let isComplete = true;
    for (let event = 0; event < index.size; event++) {
      let traceId = index.traceId.get(event);
      if (traceId === 0 && shape !== 'flow')
        traceId = traceIds[index.eventOf(index.replyTo.get(event) || index.parent.get(event))] ?? 0;
      traceIds[event] = traceId;
      if (isMember[event] === 0) continue;
      if (traceId !== 0) hasMembers[traceId] = 1;
      else if (classes.of(event).isMatchable) isComplete = false;
    }
    const join = sets.joinerByValue();
    const isScoped = shape === 'tree' && spans === null;
    for (let event = 0; event < index.size; event++) {
      const traceId = traceIds[event] ?? 0;
      if (hasMembers[traceId] === 0) continue;
      // The first event of a trace is kept even if it matches nothing, because it decides whether the trace is in
      // scope, and so whether its unmatched events are listed.
      const isNeeded =
        isMember[event] === 1 || (isScoped && (hasMembers[traceId] === 1 || classes.of(event).isBetweenParticipants));
      hasMembers[traceId] = 2;
      if (!isNeeded && !this.hasSeveralClocks) continue;
      isMember[event] = 1;
      join(event, traceId);
    }
    return isComplete;
  }

  /** Joins each member with its nearest member ancestors. Replies to members become members, whether they match or not. */
  #joinByLinks(sets: DisjointSets): void {
    const { index, isMember } = this;
    // By ID: one more than the nearest member among that event and its ancestors.
    const anchors = new Int32Array(index.ids.size);
    for (let event = 0; event < index.size; event++) {
      const replyTo = index.replyTo.get(event);
      const byParent = (anchors[index.parent.get(event)] ?? 0) - 1;
      const byCall = (anchors[replyTo] ?? 0) - 1;
      // With several clocks, any descendant may be needed to prove an order.
      const isNeeded = this.hasSeveralClocks
        ? byParent >= 0 || byCall >= 0
        : byCall >= 0 && byCall === index.eventOf(replyTo);
      if (isNeeded) isMember[event] = 1;
      const id = index.id.get(event);
      if (id !== 0) anchors[id] = 1 + (isMember[event] === 1 ? event : Math.max(byParent, byCall));
      if (isMember[event] === 0) continue;
      if (byParent >= 0) sets.join(byParent, event);
      if (byCall >= 0) sets.join(byCall, event);
      // Replies to a call that is not in the trace are joined with each other, so that a duplicate reply is still
      // detected.
      else if (replyTo !== 0 && index.eventOf(replyTo) === NO_EVENT) anchors[replyTo] = event + 1;
    }
  }

  #link(firstOf: (event: number) => number): void {
    const next = this.#next;
    for (let event = this.index.size - 1; event >= 0; event--) {
      if (this.isMember[event] === 0) continue;
      const first = firstOf(event);
      if (first === event) this.firsts.push(event);
      else {
        next[event] = next[first] ?? 0;
        next[first] = event;
      }
    }
    this.firsts.reverse();
  }
}
