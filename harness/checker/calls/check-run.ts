/** Checks one run against the contract of its layer. */
import type { Contract } from '../../contract/index.ts';
import type { CodeSite, SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { NO_VALUES } from '../matching/value-sets.ts';
import { isQuoted } from '../violations/excerpt.ts';
import { allowsEnd } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import type { CallDiagram } from './diagram.ts';
import { demandsOf, layerContract, type Demand } from './layer-contract.ts';
import { CHOICES_MAX, selectSteps, type MessagesOf } from './select.ts';
import type { DrawnCall, Run, Step } from './steps.ts';

/** The full checker, for events that are already matched and that form one instance. */
export type Monitor = (contract: Contract, events: readonly MatchedEvent[], isComplete: boolean) => InstanceVerdict;

/** The result of a run. It has no `instance` if it stopped with an error that the diagram does not draw. */
export interface CheckedRun {
  readonly run: Run;
  readonly instance: InstanceVerdict | undefined;
  readonly demands: ReadonlyMap<number, Demand>;
  /** The message of each call that an arrow consumed. */
  readonly taken: ReadonlyMap<DrawnCall, number>;
  /** The drawn calls that failed although the diagram draws no error for them. */
  readonly undrawnFailures: readonly DrawnCall[];
}

/** The steps that the monitor gets, with the message that each was selected as, if any. */
type Shown = Map<Step, number | undefined>;

/** Checks the runs of one diagram, and compiles each distinct layer once. */
export class RunChecker {
  readonly #diagram: CallDiagram;
  readonly #monitor: Monitor;
  readonly #contracts = new Map<string, Contract>();

  constructor(diagram: CallDiagram, monitor: Monitor) {
    this.#diagram = diagram;
    this.#monitor = monitor;
  }

  check(run: Run): CheckedRun {
    const demands = demandsOf(this.#diagram, run);
    const checked = withinLimits(() => this.#check(run, demands));
    if (typeof checked !== 'string') return checked;
    return { run, demands, instance: inconclusive(checked), taken: new Map(), undrawnFailures: [] };
  }

  #check(run: Run, demands: Map<number, Demand>): CheckedRun {
    const { steps, selected, instance } = this.#monitored(run, run.steps, demands, true);
    const taken = new Map([...selected].flatMap(([{ call, isEnd }, one]) => (isEnd ? [] : [[call, one] as const])));
    const hasDrawnEnd = new Set([...selected.keys()].flatMap(({ call, isEnd }) => (isEnd ? [call.node] : [])));
    const failures = run.failures.filter((node) => !hasDrawnEnd.has(node));
    const undrawnFailures = [...taken.keys()].filter(({ node }) => failures.includes(node));
    const result = { run, demands, taken, undrawnFailures };
    const stoppedAt = this.#stopOf(run, failures, instance.outcome === 'conforms');
    if (stoppedAt === undefined) return { ...result, instance: withCodeSite(instance, run, steps, this.#diagram) };
    const before = run.steps.filter(({ position }) => position < stoppedAt);
    const prefix = this.#monitored(run, before, demands, false);
    const isWrong = prefix.instance.outcome === 'violates';
    return {
      ...result,
      instance: isWrong ? withCodeSite(prefix.instance, run, prefix.steps, this.#diagram) : undefined,
    };
  }

  /**
   * The position of the undrawn error that stopped the run, if one did: either the entry failed too, or no named call
   * came after the error. A run that carries on after an error is checked to its end.
   */
  #stopOf({ calls }: Run, failures: readonly CallNode[], conforms: boolean): number | undefined {
    const ends = failures.flatMap(({ end }) => end?.event.seq ?? []);
    if (failures.some((node) => node === calls[0]?.node)) return ends[0];
    if (conforms) return undefined;
    const named = calls.filter(({ isOptional }) => !isOptional);
    const lastCall = named.reduce((last, { node }) => Math.max(last, node.start.event.seq), 0);
    return ends.find((end) => end > lastCall);
  }

  #monitored(
    run: Run,
    all: readonly Step[],
    demands: Map<number, Demand>,
    isComplete: boolean,
  ): { steps: readonly Step[]; selected: ReadonlyMap<Step, number>; instance: InstanceVerdict } {
    const steps = all.filter(({ call }) => call.messages.length > 0);
    const contract = this.#contractFor(run, demands);
    const messagesOf: MessagesOf = (step, call) => (step.isEnd ? this.#endsOf(step, call).allowed : step.call.messages);
    const strict = selectSteps(cachedMachine(contract, 'select'), steps, messagesOf, false);
    const relaxed = new Map([...demands].map(([one, demand]) => [one, demand === 'required' ? 'optional' : demand]));
    const { chosen: selected = new Map<Step, number>() } =
      strict.chosen === undefined
        ? selectSteps(cachedMachine(this.#contractFor(run, relaxed), 'select'), steps, messagesOf, true)
        : strict;
    const shown: Shown = new Map(selected);
    const starts = new Map(steps.flatMap((step) => (step.isEnd ? [] : [[step.call, step] as const])));
    const isReached = ({ call: { sender } }: Step): boolean => {
      const outer = sender && starts.get(sender);
      return outer === undefined || shown.has(outer);
    };
    const events = (): MatchedEvent[] =>
      steps
        .filter((step) => shown.has(step))
        .map((step, index) =>
          this.#eventOf(step, index, { shown, start: starts.get(step.call), strict: strict.chosen }),
        );
    if (strict.chosen !== undefined)
      return { steps, selected, instance: this.#monitor(contract, events(), isComplete) };
    for (const step of steps)
      if (!step.isEnd && !step.call.isOptional && isReached(step)) shown.set(step, shown.get(step));
    let instance = this.#monitor(contract, events(), isComplete);
    // A step that was left out may be the arrow that seems to be missing, in the wrong place or with the wrong status.
    const missing = new Set(instance.violations.flatMap(({ kind, arrow }) => (kind === 'missing' ? [arrow] : [])));
    const { size } = shown;
    for (const step of steps) {
      const start = starts.get(step.call);
      if (shown.has(step) || !isReached(step) || (step.isEnd && start !== undefined && !shown.has(start))) continue;
      const possible = step.isEnd
        ? step.call.messages.flatMap((call) => this.#diagram.returns.get(call) ?? [])
        : step.call.messages;
      if (possible.some((message) => missing.delete(contract.messages[message]?.drawn ?? null)))
        shown.set(step, undefined);
    }
    if (shown.size > size) instance = this.#monitor(contract, events(), isComplete);
    const isUnsure = strict.isCut && instance.outcome === 'violates';
    const reason = `limit exceeded: ${CHOICES_MAX} ways to match calls to prose arrows; name their functions in the binding`;
    return { steps, selected, instance: isUnsure ? inconclusive(reason) : instance };
  }

  #contractFor({ entry }: Run, demands: Map<number, Demand>): Contract {
    const first = entry.arrow?.message.index;
    const key = `${first} ${[...demands.values()].map((demand) => demand[0]).join('')}`;
    return getOrCompute(this.#contracts, key, () => layerContract(this.#diagram, first, demands));
  }

  /** The return arrows of a call, by whether they allow the way in which it ended. */
  #endsOf({ sourced }: Step, call: number | undefined): { allowed: number[]; others: number[] } {
    const { contract, layers, returns } = this.#diagram;
    const all = returns.get(call) ?? [];
    const allowed = all.filter((index) => {
      const [message, layer] = [contract.messages[index], layers.get(index)];
      return message !== undefined && layer !== undefined && allowsEnd(contract, message, layer, sourced.event);
    });
    return { allowed, others: all.filter((index) => !allowed.includes(index)) };
  }

  /** The event of a step, under the names that the diagram gives its participants. */
  #eventOf(
    step: Step,
    index: number,
    { shown, start, strict }: { shown: Shown; start: Step | undefined; strict: unknown },
  ): MatchedEvent {
    const { contract } = this.#diagram;
    const [own, call] = [shown.get(step), start && shown.get(start)];
    const ends = (call === undefined ? step.call.messages : [call]).map((one) => this.#endsOf(step, one));
    const possible = step.isEnd ? ends.flatMap(({ allowed }) => allowed) : step.call.messages;
    const messages = own !== undefined && strict !== undefined ? [own] : possible;
    const wrongStatus = step.isEnd && own === undefined ? ends.flatMap(({ others }) => others) : [];
    const arrow = contract.messages[own ?? messages[0] ?? wrongStatus[0] ?? -1];
    const { event, source, line } = step.sourced;
    const { kind, label, status, time, traceId, attributes } = event;
    const [from = event.from, to = event.to] = [arrow?.from, arrow?.to].map(
      (one) => contract.lifelines[one ?? -1]?.label,
    );
    const quoted = { ...(status !== undefined && { status }), ...(time !== undefined && { time }) };
    const details = { ...quoted, ...(traceId !== undefined && { traceId }), ...(attributes && { attributes }) };
    const sourced = { event: { seq: step.position, from, to, kind, label, ...details }, source, line };
    return { index, sourced, messages, wrongStatus, values: NO_VALUES };
  }
}

/** The verdict of a run that could not be checked. */
export const inconclusive = (reason: string): InstanceVerdict => ({
  ...{ key: {}, run: 1, outcome: 'inconclusive', reason, events: 0 },
  ...{ violations: [], expected: [], excerpt: [], taken: {} },
});

/** Adds the line of code to look at: where the wrong call was made, or else the function that left out a call. */
function withCodeSite(
  instance: InstanceVerdict,
  run: Run,
  steps: readonly Step[],
  diagram: CallDiagram,
): InstanceVerdict {
  const [violation] = instance.violations;
  if (violation === undefined) return instance;
  const isBlamed = ({ sourced: { source, line, event }, position }: Step): boolean =>
    isQuoted({ source, line, event: { ...event, seq: position } } satisfies SourcedEvent, violation.event);
  const blamed = violation.kind === 'missing' ? undefined : steps.find(isBlamed);
  const message = diagram.contract.messages.find(({ drawn }) => drawn === violation.arrow);
  const parent = diagram.layers.get(message?.index ?? -1)?.parent;
  const sender = run.calls.findLast(({ messages }) => messages.includes(parent ?? -1)) ?? run.calls[0];
  const site = blamed === undefined || blamed.isEnd ? undefined : siteOf(blamed.call.node, 'call');
  const code = site ?? siteOf((blamed?.call ?? sender)?.node, 'definition');
  return code === undefined ? instance : { ...instance, codeSites: [code] };
}

/** Where a call was made, or where its function is defined. For a request, that is the first function inside it. */
export function siteOf(node: CallNode | undefined, place: 'call' | 'definition'): CodeSite | undefined {
  if (node === undefined) return undefined;
  const { call, start, children } = node;
  const [file, line] = place === 'call' ? [call.callerFile, call.callerLine] : [call.file, call.line];
  if (file === undefined) return call.role === 'request' ? siteOf(children[0], 'definition') : undefined;
  return { service: start.event.to, span: start.event.label, location: [file, line ?? []].flat().join(':') };
}
