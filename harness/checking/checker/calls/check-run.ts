/** Checks one run against the contract of its layer. */
import type { Contract } from '../../../diagrams/contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { CallNode } from './call-tree.ts';
import { withCodeSite } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { demandsOf, type Demands } from './demands.ts';
import { layerContract } from './layer-contract.ts';
import { CHOICES_MAX, selectSteps } from './select.ts';
import { ShownSteps } from './shown-steps.ts';
import type { DrawnCall, Run, Step } from './steps.ts';

/** The full checker, for events that are already matched and that form one instance. */
export type Monitor = (contract: Contract, events: readonly MatchedEvent[], isComplete: boolean) => InstanceVerdict;

/** The result of a run. It has no `instance` if it stopped with an error that the diagram does not draw. */
export interface CheckedRun {
  readonly run: Run;
  readonly instance: InstanceVerdict | undefined;
  readonly demands: Demands;
  /** The message of each call that an arrow consumed. */
  readonly taken: ReadonlyMap<DrawnCall, number>;
  /** The drawn calls that failed although the diagram draws no error for them. */
  readonly undrawnFailures: readonly DrawnCall[];
}

interface Monitored {
  readonly selected: ReadonlyMap<Step, number>;
  readonly instance: InstanceVerdict;
}

const TOO_MANY_CHOICES = `limit exceeded: ${CHOICES_MAX} ways to match calls to prose arrows; name their functions in the binding`;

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

  #check(run: Run, demands: Demands): CheckedRun {
    const { selected, instance } = this.#monitored(run, demands, Infinity);
    const taken = new Map([...selected].flatMap(([{ call, isEnd }, one]) => (isEnd ? [] : [[call, one] as const])));
    const hasDrawnEnd = new Set([...selected.keys()].flatMap(({ call, isEnd }) => (isEnd ? [call.node] : [])));
    const failures = new Set(run.failures.filter((node) => !hasDrawnEnd.has(node)));
    // An error on its way to a drawn error reply is part of that reply.
    const lastDrawn = run.failures.findLastIndex((node) => hasDrawnEnd.has(node));
    const ignored = new Set(run.failures.slice(lastDrawn + 1));
    const result = { run, demands, taken, undrawnFailures: [...taken.keys()].filter(({ node }) => ignored.has(node)) };
    const stoppedAt = stopOf(run, failures, instance.outcome === 'conforms');
    if (stoppedAt === undefined) return { ...result, instance };
    const before = this.#monitored(run, demands, stoppedAt).instance;
    // A call that is missing before an error may have been skipped because of what then caused the error.
    const isWrong = before.violations.some(({ kind }) => kind !== 'missing');
    return { ...result, instance: isWrong ? before : undefined };
  }

  /** Checks the steps before the position `end`. */
  #monitored(run: Run, demands: Demands, end: number): Monitored {
    const steps = run.steps.filter(({ call, position }) => call.messages.length > 0 && position < end);
    const contract = this.#contractFor(run, demands);
    const shown = new ShownSteps(this.#diagram, steps);
    const monitor = (): InstanceVerdict => this.#monitor(contract, shown.events(), end === Infinity);
    const strict = selectSteps(cachedMachine(contract, 'select'), steps, shown.messagesOf, false);
    if (strict.chosen !== undefined) {
      shown.showExactly(strict.chosen);
      return { selected: strict.chosen, instance: monitor() };
    }
    // No selection conforms. The closest one, with every named call, shows the monitor what is wrong.
    const relaxed: Demands = new Map([...demands].map(([one, is]) => [one, is === 'required' ? 'optional' : is]));
    const closest = selectSteps(
      cachedMachine(this.#contractFor(run, relaxed), 'select'),
      steps,
      shown.messagesOf,
      true,
    );
    const selected = closest.chosen ?? new Map<Step, number>();
    shown.showWithNamedCalls(selected);
    const first = monitor();
    const instance = shown.addMissing(first.violations) ? monitor() : first;
    if (strict.isCut && instance.outcome === 'violates') return { selected, instance: inconclusive(TOO_MANY_CHOICES) };
    return { selected, instance: withCodeSite(instance, run, this.#diagram) };
  }

  #contractFor({ entry }: Run, demands: Demands): Contract {
    const first = entry.arrow?.message.index;
    const key = `${first} ${entry.lifeline} ${[...demands.values()].map((demand) => demand[0]).join('')}`;
    return getOrCompute(this.#contracts, key, () => layerContract(this.#diagram, first, demands));
  }
}

/**
 * The position of the error that stopped a run, if one did: the entry ended with an undrawn error, or no named call came
 * after one. A run that carries on after an error is checked to its end.
 */
function stopOf({ calls, failures }: Run, undrawn: ReadonlySet<CallNode>, conforms: boolean): number | undefined {
  const [entry] = calls;
  if (entry !== undefined && undrawn.has(entry.node)) return failures[0]?.end?.event.seq;
  if (conforms) return undefined;
  const named = calls.filter(({ isOptional }) => !isOptional);
  const lastCall = named.reduce((last, { node }) => Math.max(last, node.start.event.seq), 0);
  return [...undrawn].flatMap(({ end }) => end?.event.seq ?? []).find((end) => end > lastCall);
}

/** The verdict of a run that could not be checked. */
export const inconclusive = (reason: string): InstanceVerdict => ({
  key: {},
  run: 1,
  outcome: 'inconclusive',
  reason,
  events: 0,
  violations: [],
  expected: [],
  excerpt: [],
  taken: {},
});
