/** Turns the steps of a run into the matched events that the monitor checks. */
import type { TraceEvent } from '../../../traces/trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { NO_VALUES } from '../matching/value-sets.ts';
import type { CallDiagram } from './diagram.ts';
import type { MessagesOf } from './select.ts';
import type { DrawnCall, Step } from './steps.ts';

/** The steps that the monitor gets to see. The others are undrawn calls, or ends without a return arrow. */
export class ShownSteps {
  readonly #diagram: CallDiagram;
  readonly #steps: readonly Step[];
  readonly #starts: ReadonlyMap<DrawnCall | undefined, Step>;
  /** With the message that each was selected as, if any. */
  #shown = new Map<Step, number | undefined>();
  /** Each step may be only its selected message. */
  #isExact = false;

  constructor(diagram: CallDiagram, steps: readonly Step[]) {
    this.#diagram = diagram;
    this.#steps = steps;
    this.#starts = new Map(steps.flatMap((step) => (step.isEnd ? [] : [[step.call, step] as const])));
  }

  readonly messagesOf: MessagesOf = ({ call, isEnd, sourced }, taken) =>
    isEnd
      ? (this.#diagram.returns.get(taken) ?? []).flatMap(({ message, allows }) =>
          allows(sourced.event) ? message : [],
        )
      : call.messages;

  showExactly(selected: ReadonlyMap<Step, number>): void {
    this.#shown = new Map(selected);
    this.#isExact = true;
  }

  showWithNamedCalls(selected: ReadonlyMap<Step, number>): void {
    this.#shown = new Map(selected);
    for (const step of this.#steps)
      if (!step.isEnd && !step.call.isOptional && this.#isReached(step)) this.#shown.set(step, selected.get(step));
  }

  /**
   * Shows a step for each arrow that seems to be missing, if one was left out: it then came in the wrong place or with
   * the wrong status. Returns whether there was any.
   */
  addMissing(violations: readonly Violation[]): boolean {
    const missing = new Set(
      violations.flatMap(({ kind, arrow, expected }) => (kind === 'missing' ? [arrow, ...expected] : [])),
    );
    const { size } = this.#shown;
    for (const step of this.#steps) {
      if (this.#shown.has(step) || !this.#isReached(step)) continue;
      const possible = step.isEnd ? this.#returnsOf(step) : step.call.messages;
      if (possible.some((message) => missing.delete(this.#diagram.arrowOf(message)))) this.#shown.set(step, undefined);
    }
    return this.#shown.size > size;
  }

  events(): MatchedEvent[] {
    return this.#steps.filter((step) => this.#shown.has(step)).map((step, index) => this.#eventOf(step, index));
  }

  /** Whether the step's sender is shown, and for an end also its start. */
  #isReached({ call, isEnd }: Step): boolean {
    const outer = this.#starts.get(isEnd ? call : call.sender);
    return outer === undefined || this.#shown.has(outer);
  }

  #callsOf({ call }: Step): readonly number[] {
    const start = this.#starts.get(call);
    const taken = start && this.#shown.get(start);
    return taken === undefined ? call.messages : [taken];
  }

  #returnsOf(step: Step): number[] {
    return this.#callsOf(step).flatMap((call) => (this.#diagram.returns.get(call) ?? []).map(({ message }) => message));
  }

  /** The event of a step, at its line of code and under the names that the diagram gives its participants. */
  #eventOf(step: Step, index: number): MatchedEvent {
    const { contract } = this.#diagram;
    const own = this.#shown.get(step);
    const possible = step.isEnd
      ? this.#callsOf(step).flatMap((call) => this.messagesOf(step, call))
      : step.call.messages;
    const messages = own !== undefined && this.#isExact ? [own] : possible;
    const wrongStatus =
      step.isEnd && own === undefined ? this.#returnsOf(step).filter((one) => !possible.includes(one)) : [];
    const arrow = contract.messages[own ?? messages[0] ?? wrongStatus[0] ?? -1];
    // A reply that is drawn past several layers comes from the participant that was called.
    const sender = step.isEnd ? contract.messages[this.#callsOf(step)[0] ?? -1]?.to : arrow?.from;
    const { call } = step.call.node;
    const recorded = step.sourced.event;
    const [source = step.sourced.source, line = step.sourced.line] =
      call.callerFile === undefined ? [call.file, call.line] : [call.callerFile, call.callerLine];
    const { kind, label, status, time, traceId, attributes } = recorded;
    const event: TraceEvent = {
      seq: step.position,
      from: contract.lifelines[sender ?? -1]?.label ?? recorded.from,
      to: contract.lifelines[arrow?.to ?? -1]?.label ?? recorded.to,
      kind,
      label,
      ...(status !== undefined && { status }),
      ...(time !== undefined && { time }),
      ...(traceId !== undefined && { traceId }),
      ...(attributes && { attributes }),
    };
    return { index, sourced: { event, source, line }, messages, wrongStatus, values: NO_VALUES };
  }
}
