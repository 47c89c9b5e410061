/** Turns the steps of a run into the matched events that the monitor checks. */
import type { Contract } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import type { Violation } from '../../../../core/verdict/index.ts';
import type { MatchedEvent } from '../../../../core/checker/matching/matcher.ts';
import { NO_VALUES } from '../../../../core/checker/matching/value-sets.ts';
import { hasFailed } from '../call-tree.ts';
import type { DrawnCall, Step } from '../cut/run.ts';
import { fragmentsAround, isBranch } from '../diagram/fragments.ts';
import { ancestorsOf, layersOf } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { MessagesOf } from './select.ts';

/** The messages that each step may be. A thrown error also fits the `errorReplies`, whatever their labels say. */
export function messagesOfSteps(contract: Contract, errorReplies: readonly number[]): MessagesOf {
  return ({ call, isEnd, isHandOn }, outer) => {
    // If a function is drawn twice, the arrows inside one of its calls are not those inside the other.
    if (!isEnd) return call.messages.filter((one) => outer === undefined || ancestorsOf(contract, one).includes(outer));
    const end = isHandOn ? undefined : call.node.end?.event;
    const isThrown = end?.status === undefined && hasFailed(call.node);
    return repliesOf(contract, outer)
      .filter(({ allows, message }) => allows(end) || (isThrown && errorReplies.includes(message.index)))
      .map(({ message }) => message.index);
  };
}

/** The steps that the monitor gets to see. The others are undrawn calls, or ends without a reply arrow. */
export class ShownSteps {
  readonly #contract: Contract;
  readonly #steps: readonly Step[];
  readonly #messagesOf: MessagesOf;
  readonly #selected: ReadonlyMap<Step, number>;
  /** With the messages that each may be. */
  readonly #shown = new Map<Step, readonly number[]>();
  /** By call: the message that it is shown as. Null if it is not shown. */
  readonly #calls = new Map<DrawnCall | undefined, number | null | undefined>();

  constructor(contract: Contract, steps: readonly Step[], messagesOf: MessagesOf, selected: ReadonlyMap<Step, number>) {
    this.#contract = contract;
    this.#steps = steps;
    this.#messagesOf = messagesOf;
    this.#selected = selected;
    for (const { call } of steps) this.#calls.set(call, null);
    for (const [step, message] of selected) this.#show(step, [message]);
  }

  /** For a run that does not conform: also shows each named call that has no place, and leaves the choice of replies open. */
  showFaults(): void {
    for (const step of this.#steps) {
      const messages = this.#possible(step);
      if (this.#shown.has(step) && (step.isEnd || step.call.isOptional)) this.#shown.set(step, messages);
      if (!this.#shown.has(step) && !step.isEnd && !step.call.isOptional && messages.length > 0)
        this.#show(step, [this.#likeliest(step, messages)].flat());
    }
  }

  /**
   * Shows a step for each arrow that seems to be missing, if one was left out: it then came in the wrong place or with
   * the wrong status. Returns whether there was any.
   */
  addMissing(violations: readonly Violation[]): boolean {
    const missing = new Set(violations.flatMap(absentArrowsOf));
    const { size } = this.#shown;
    for (const step of this.#steps.filter((one) => !this.#shown.has(one))) {
      const drawn = step.isEnd ? this.#repliesOf(step) : this.#possible(step);
      if (drawn.some((one) => missing.delete(this.#contract.messages[one]?.drawn ?? null)))
        this.#show(step, this.#possible(step));
    }
    return this.#shown.size > size;
  }

  /** The shown starts that the selection has no place for. */
  unplaced(): DrawnCall[] {
    return [...this.#shown.keys()]
      .filter((step) => !step.isEnd && !step.call.isOptional && !this.#selected.has(step))
      .map(({ call }) => call);
  }

  events(): MatchedEvent[] {
    return this.#steps.filter((step) => this.#shown.has(step)).map((step, index) => this.#eventOf(step, index));
  }

  #show(step: Step, messages: readonly number[]): void {
    this.#shown.set(step, messages);
    if (!step.isEnd) this.#calls.set(step.call, messages[0]);
  }

  #possible(step: Step): readonly number[] {
    const outer = this.#calls.get(step.isEnd ? step.call : step.call.sender);
    return outer === null ? [] : this.#messagesOf(step, outer);
  }

  #repliesOf({ call }: Step): number[] {
    return repliesOf(this.#contract, this.#calls.get(call) ?? undefined).map(({ message }) => message.index);
  }

  /**
   * If a function is drawn twice, a misplaced call is the arrow that the run lacks. If it lacks none, the call repeats the
   * nearest call of that function.
   */
  #likeliest(step: Step, messages: readonly number[]): number | readonly number[] {
    if (messages.length === 1) return messages;
    const taken = [...this.#selected.values()];
    const entered = taken.flatMap((one) => fragmentsAround(this.#contract, one));
    const isOnPath = (message: number): boolean =>
      fragmentsAround(this.#contract, message)
        .filter(isBranch)
        .every(({ node, operand }) => entered.some((turn) => turn.node === node && turn.operand === operand));
    const starts = this.#steps.filter(({ isEnd, call }) => !isEnd && call.sender === step.call.sender);
    const distanceTo = (other: Step): number => Math.abs(starts.indexOf(other) - starts.indexOf(step));
    const [nearest] = [...this.#selected]
      .filter(([, message]) => messages.includes(message))
      .sort(([one], [other]) => distanceTo(one) - distanceTo(other) || one.position - other.position);
    return messages.find((one) => !taken.includes(one) && isOnPath(one)) ?? nearest?.[1] ?? messages;
  }

  /** The event of a step, at its line of code and under the names that the diagram gives its participants. */
  #eventOf(step: Step, index: number): MatchedEvent {
    const messages = this.#shown.get(step) ?? [];
    const isWrongEnd = step.isEnd && !this.#selected.has(step);
    const wrongStatus = isWrongEnd ? this.#repliesOf(step).filter((one) => !messages.includes(one)) : [];
    const layers = layersOf(this.#contract);
    const arrow = layers.get(this.#selected.get(step) ?? messages[0] ?? wrongStatus[0]);
    const { node } = step.call;
    // A reply that is drawn past several layers comes from the participant that was called.
    const from = step.isEnd ? layers.get(arrow?.parent)?.message.to : arrow?.message.from;
    const recorded = (step.isEnd && !step.isHandOn ? node.end : undefined) ?? node.start;
    const { label } = recorded.event;
    const event: NewEvent = {
      seq: step.position,
      from: this.#labelOf(from) ?? recorded.event.from,
      to: this.#labelOf(arrow?.message.to) ?? recorded.event.to,
      kind: step.isEnd ? 'reply' : recorded.event.kind,
      label,
    };
    copyDetails(recorded.event, event);
    const { file, line, callerFile, callerLine } = node.call;
    const place = callerFile === undefined ? { source: file, line } : { source: callerFile, line: callerLine };
    const sourced = { event, source: place.source ?? recorded.source, line: place.line ?? recorded.line };
    return { index, sourced, messages, wrongStatus, values: NO_VALUES };
  }

  #labelOf(lifeline: number | null | undefined): string | undefined {
    return typeof lifeline === 'number' ? this.#contract.lifelines[lifeline]?.label : undefined;
  }
}

/** In the beginning of a run, the engine takes an absent arrow for one that is late. */
const absentArrowsOf = ({ kind, arrow, expected, mustFollow }: Violation): (number | null)[] =>
  kind === 'missing' ? [arrow, ...expected] : [mustFollow];

type NewEvent = { -readonly [Key in keyof TraceEvent]: TraceEvent[Key] };

function copyDetails({ status, time, traceId, attributes }: TraceEvent, event: NewEvent): void {
  if (status !== undefined) event.status = status;
  if (time !== undefined) event.time = time;
  if (traceId !== undefined) event.traceId = traceId;
  if (attributes !== undefined) event.attributes = attributes;
}
