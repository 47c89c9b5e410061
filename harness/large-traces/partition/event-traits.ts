import { itemLoopsOf } from '../../core/checker/review/repeated-items.ts';
import { isValueMark } from '../../core/checker/matching/value-marks.ts';
import { type ContractMessage, ExpressionErrors, foldName, type Contract } from '../../core/contract/index.ts';
import { effectOf, isUndo } from '../../core/operations/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { arrowIndexOf } from '../../core/checker/planning/arrow-index.ts';
import { callsRepliedTo } from '../../core/checker/matching/compiled-message.ts';
import { attributeOf } from '../../core/checker/matching/content.ts';
import {
  TraceMatcher,
  testOf,
  valueOf,
  type Candidate,
  type MatchResult,
  type ScopedEvent,
  type Test,
} from '../../core/checker/matching/matcher.ts';
import { commonNameOf } from '../../core/checker/matching/named-lifelines.ts';
import { outcomeOf, spanOutcomeKeyOf } from '../../core/checker/matching/outcome.ts';
import { placeholderValues, withUncompared } from '../../core/checker/matching/placeholder-values.ts';
import { allowsRetries, isRetryable } from '../../core/checker/retries/chains.ts';
import { requestKeyOf } from '../../core/checker/retries/same-call.ts';
import { replyTextKey } from '../../core/checker/matching/reply-texts.ts';
import { retryLoopsOf } from '../../core/checker/matching/retry-loops.ts';
import { rulesOf } from '../../core/checker/matching/rules.ts';
import { differenceKey } from '../../core/checker/matching/as-drawn.ts';
import { branchLabelsOf, outcomeKeyOf } from '../../core/checker/matching/outcome-fields.ts';
import { readStatus } from '../../core/checker/matching/status.ts';
import { NO_VALUES } from '../../core/checker/matching/value-sets.ts';
import { checkedMarksOf } from '../../core/checker/monitor/values/run-values.ts';
import { shownPartsKey } from '../../core/checker/summary/drawn-texts/shown-parts.ts';
import { isUndrawnWrite } from '../../core/checker/summary/undrawn-writes.ts';
import { isAttributeName, relayLinksOf } from './projection.ts';
import { reportsSetback } from '../../core/checker/matching/error-replies.ts';
import { setbackOf, setbackWordOf } from '../../core/checker/matching/refusals.ts';

/** A value of an event, such as an order ID, that the checker only compares with the values of other events. */
export interface Slot {
  /** `own` and `captured` are parameter values. `request` identifies the attempts of a retried call. */
  readonly role: 'own' | 'captured' | 'relay' | 'request' | 'participant' | 'placeholder' | 'write';
  readonly name: string;
  /** The identifier attribute that holds the value, or null if all events of the shape have `value`. */
  readonly attribute: string | null;
  readonly value: string;
}

/** Everything that the checker can learn from one event without looking at others. */
export interface EventTraits {
  /** Equal for two events exactly if they differ only in the values of their slots. */
  readonly key: string;
  readonly kind: TraceEvent['kind'];
  /** The event is a reply after which some call may be retried. */
  readonly isRetryable: boolean;
  readonly candidates: readonly Candidate[];
  /** The event may belong to an instance, because it may match an arrow or a rule of the binding. */
  readonly isMatchable: boolean;
  /** The event can affect a verdict, because it is matchable or for another reason. */
  readonly isRelevant: boolean;
  /** The event is a reply that is relevant only if its call matches an arrow. */
  readonly needsDrawnCall: boolean;
  readonly isPrecondition: boolean;
  readonly isBetweenParticipants: boolean;
  readonly slots: readonly Slot[];
}

/** Computes the traits of events with the same matcher and rules that the checker uses. */
export class TraitReader {
  readonly errors = new ExpressionErrors();
  readonly #contract: Contract;
  /** A stored result has the keys of classes, so they get numbers instead of values. Each index with values has its own. */
  readonly #valueNumbers = new Map<string, number>();
  readonly #matcher: TraceMatcher;
  readonly #rules: ReturnType<typeof rulesOf>;
  readonly #only: Test | null;
  readonly #participants: ReadonlySet<string>;
  readonly #relays: ReadonlySet<string>;
  readonly #links: readonly string[];
  readonly #preconditions: ReadonlySet<number>;
  readonly #parameters: readonly (Pick<Slot, 'name' | 'attribute'> & { readonly read: ReturnType<typeof valueOf> })[];

  constructor(contract: Contract) {
    const { lifelines, messages, parameters, standing } = contract;
    this.#contract = contract;
    this.#matcher = new TraceMatcher(contract, { hasParents: true });
    this.#rules = rulesOf(contract);
    this.#only = testOf(contract.only);
    this.#relays = new Set(
      messages.flatMap(({ match }) => match.via?.relays.flat() ?? []).map(({ name }) => foldName(name)),
    );
    this.#participants = new Set([
      ...lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name))),
      ...this.#relays,
    ]);
    this.#links = relayLinksOf(contract);
    this.#preconditions = new Set(standing.map(({ message }) => message));
    this.#parameters = parameters.flatMap(({ name, from }) =>
      from === undefined ? [] : [{ name, attribute: isAttributeName(from) ? from : null, read: valueOf(from) }],
    );
  }

  /** What tells the classes of a node's events from those of other nodes. Empty if the contract does not use the name. */
  participantOf(name: string): string {
    return this.#participants.has(foldName(name)) ? commonNameOf(this.#contract, name) : '';
  }

  /** Classifies an event. With `hasTraceId`, the result includes the traits that are needed to scope requests. */
  traitsOf(event: ScopedEvent, hasTraceId: boolean, isBetweenNamed: boolean): EventTraits {
    const contract = this.#contract;
    const candidates = this.#matcher.candidates(event);
    const ruled = this.#rules?.extend(
      { messages: candidates.map(({ message }) => message.index), wrongStatus: [], values: NO_VALUES },
      event,
    );
    const isHop =
      this.#links.some((link) => attributeOf(event, link) !== undefined) &&
      isBetweenNamed &&
      this.#relays.has(foldName(event.to));
    const slots = this.#slotsOf(event, candidates, ruled, isHop);
    slots.push(...this.#nodeSlotsOf(event, isBetweenNamed));
    const isBetweenParticipants = isBetweenNamed && this.#matcher.isBetweenDrawn(event);
    const isStray = (isClosedTo(contract, event) && isBetweenParticipants) || this.#matcher.isUnconnected(event);
    const scoping = hasTraceId && event.kind !== 'reply' ? arrowIndexOf(contract).matching(event) : [];
    const preconditions = candidates.filter(({ message }) => this.#preconditions.has(message.index)).length;
    const isMatchable = candidates.length > preconditions || ruled?.rules !== undefined;
    const status = readStatus(event);

    let key = `${Number(isBetweenParticipants)}${Number(isStray)}${Number(this.#only?.(event) ?? true)}`;
    for (const { message, isAsDrawn, sign, captures } of candidates)
      key += ` ${message.index}${isAsDrawn ? '+' : '-'}${sign ?? ''}${captures.size}${differenceKey(contract, message.index, event)}${replyTextKey(contract, message.index, event)}${shownPartsKey(contract, message.index, event)}${outcomeKeyOf(event, branchLabelsOf(contract))}`;
    for (const { message } of candidates)
      for (const { placeholder, forms, isOneOfSeveral } of placeholderValues(
        withUncompared(contract),
        message.index,
        event,
      )) {
        key += ` ${message.index}{${placeholder}}${forms.length}${isOneOfSeveral ? '+' : ''}`;
        for (const value of forms) slots.push({ role: 'placeholder', name: '', attribute: null, value });
      }
    const mayBeRetried =
      event.kind === 'reply' && contract.messages.some(({ retry }) => retry && isRetryable(event, retry.on));
    if (allowsRetries(contract)) key += ` ${mayBeRetried}${outcomeOf(event) ?? ''}`;
    if (allowsRetries(contract) && candidates.length > 0 && effectOf(event) === 'write') {
      key += `${event.write ?? ''}${isUndo(event)}`;
      slots.push({ role: 'write', name: '', attribute: null, value: event.label });
    }
    if (candidates.some(({ message }) => retryLoopsOf(contract).has(message.index))) key += effectOf(event);
    key += this.#addValues(event, slots);
    for (const { index } of scoping) key += `~${index}`;
    for (const { role, name } of slots) key += ` ${role}:${name}`;
    if (ruled?.rules !== undefined) key += JSON.stringify(ruled.rules);
    key += status === undefined ? setbackKeyOf(event) : JSON.stringify(status);
    const outcome = spanOutcomeKeyOf(event);
    key += outcome;
    const hasOtherUse = outcome !== '' || isHop || isStray || scoping.length > preconditions;
    return {
      key,
      kind: event.kind,
      isRetryable: mayBeRetried,
      candidates,
      isMatchable,
      isRelevant: isMatchable || hasOtherUse,
      needsDrawnCall: !hasOtherUse && matchesOnlyWithCall(event, candidates, ruled),
      isPrecondition: preconditions > 0,
      isBetweenParticipants,
      slots,
    };
  }

  /** The nodes of an event are values if its class does not say which they are. */
  #nodeSlotsOf({ from, to }: TraceEvent, isBetweenNamed: boolean): Slot[] {
    const areKnown = isBetweenNamed && [from, to].every((node) => commonNameOf(this.#contract, node) === node);
    return areKnown ? [] : [from, to].map((value) => ({ role: 'participant', name: '', attribute: null, value }));
  }

  /** A value that is only compared gets a slot. Returns the key of those that a condition or expression uses. */
  #addValues({ attributes = {} }: TraceEvent, slots: Slot[]): string {
    if (this.#contract.values === undefined) return '';
    const { compared, computed } = checkedMarksOf(this.#contract);
    const present = comparesWholeSends(this.#contract)
      ? Object.keys(attributes).filter(isValueMark)
      : compared.filter((mark) => mark in attributes);
    for (const attribute of present) slots.push({ role: 'placeholder', name: '', attribute, value: '' });
    const values = JSON.stringify([present, computed.map((mark) => attributes[mark])]);
    return ` =${this.#valueNumbers.getOrInsertComputed(values, () => this.#valueNumbers.size)}`;
  }

  #slotsOf(
    event: TraceEvent,
    candidates: readonly Candidate[],
    ruled: MatchResult | undefined,
    isHop: boolean,
  ): Slot[] {
    const slots: Slot[] = [];
    for (const { name, attribute, read } of this.#parameters) {
      const value = read(event);
      if (value !== null) slots.push({ role: 'own', name, attribute, value });
    }
    for (const [name, value] of ruled?.values ?? NO_VALUES)
      if (!slots.some((slot) => slot.name === name)) slots.push({ role: 'captured', name, attribute: null, value });
    for (const { captures } of candidates)
      for (const [name, value] of captures) slots.push({ role: 'captured', name, attribute: null, value });
    if (isHop || candidates.some(({ message }) => message.match.via !== undefined))
      for (const name of this.#links)
        if (attributeOf(event, name) !== undefined) slots.push({ role: 'relay', name, attribute: name, value: '' });
    if (event.kind === 'call' && candidates.some(({ message }) => isComparedCall(this.#contract, message))) {
      const value = requestKeyOf(event);
      slots.push({ role: 'request', name: '', attribute: null, value });
    }
    return slots;
  }
}

/** Two iterations of these loops are compared in all their drawn values. */
const comparesWholeSends = (contract: Contract): boolean =>
  itemLoopsOf(contract).length + retryLoopsOf(contract).size > 0;

const isComparedCall = (contract: Contract, { index, retry }: ContractMessage): boolean =>
  retry !== undefined || retryLoopsOf(contract).get(index)?.isCertain === false;

const isClosedTo = ({ closed, closedToWrites }: Contract, event: TraceEvent): boolean =>
  closed || (closedToWrites === true && isUndrawnWrite(event));

const matchesOnlyWithCall = (
  event: TraceEvent,
  candidates: readonly Candidate[],
  ruled: MatchResult | undefined,
): boolean => ruled?.rules === undefined && candidates.every(({ message }) => callsRepliedTo(message, event) !== null);

const setbackKeyOf = (event: TraceEvent): string =>
  reportsSetback(event) ? `${setbackOf(event)?.kind}${setbackWordOf(event)}` : '';
