/** Checks one run against the contract of its layer, and finds out which kind of path it took. */
import { rankOfPath, type Contract, type PathKind } from '../../../diagrams/contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import type { Machine } from '../automaton/step.ts';
import { getOrCompute } from '../../../base/collections/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { callsIn, hasFailed, type CallNode } from './call-tree.ts';
import { emptyRun, violatedAt, withCodeSite } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { demandsOf, type Demand, type Demands } from './demands.ts';
import { layerContract } from './layer-contract.ts';
import { overlapping } from './overlapping.ts';
import { drawnFailuresIn } from './paths/failure-paths.ts';
import { isInside, retriesIn } from './paths/retries.ts';
import { CHOICES_MAX, selectSteps } from './select.ts';
import { ShownSteps } from './shown-steps.ts';
import type { DrawnCall, Run, Step } from './steps.ts';

/**
 * The full checker, for events that are already matched and that form one instance. Unless `explains` is set, it does not
 * search for the smallest fix, which only some of the runs get.
 */
export type Monitor = (
  contract: Contract,
  events: readonly MatchedEvent[],
  options: { readonly isComplete: boolean; readonly explains: boolean },
) => InstanceVerdict;

/** The result of a run. It has no `instance` if it stopped with an undrawn error, or with nothing to check. */
export interface CheckedRun {
  readonly run: Run;
  readonly kind: PathKind;
  readonly instance: InstanceVerdict | undefined;
  /** For a run that stops: the result of what it did until then. */
  readonly prefix?: InstanceVerdict;
  readonly demands: Demands;
  /** The message of each call that an arrow consumed. */
  readonly taken: ReadonlyMap<DrawnCall, number>;
  /** The drawn calls that failed although the diagram draws no error for them. */
  readonly undrawnFailures: readonly DrawnCall[];
}

interface Monitored {
  readonly selected: ReadonlyMap<Step, number>;
  readonly instance: InstanceVerdict;
  /** The violations without the search for the smallest fix, so the same for every run of this shape. */
  readonly faults: () => readonly Violation[];
}

/** The monitor's reason if it gets no event and requires none. */
export const NO_DRAWN_CALL = 'no drawn call was made';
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
    const checked = withinLimits(() => this.#withFailures(run));
    if (typeof checked !== 'string') return checked;
    const demands = demandsOf(this.#diagram, run);
    return { run, demands, kind: 'differs', instance: inconclusive(checked), taken: new Map(), undrawnFailures: [] };
  }

  /** A run whose failures do not fit as they are may have retried them, or may have taken a drawn error branch. */
  #withFailures(run: Run): CheckedRun {
    const diagram = this.#diagram;
    const plain = this.#check(run, demandsOf(diagram, run));
    if (run.failures.length === 0 || (plain.kind === 'follows' && plain.undrawnFailures.length === 0)) return plain;
    const { attempts, fault } = retriesIn(diagram, run);
    const merged = without(
      run,
      attempts,
      attempts.flatMap(({ node }) => callsIn(node)),
    );
    const retried = attempts.length === 0 ? plain : this.#check(merged, demandsOf(diagram, merged));
    if (fault !== undefined) {
      const instance = violatedAt(
        fault.call.node,
        { kind: fault.kind, text: fault.text, arrow: diagram.arrowOf(fault.call.messages[0]) },
        retried.instance,
      );
      return { ...retried, kind: 'differs', instance };
    }
    const drawn = drawnFailuresIn(diagram, merged);
    if (drawn === undefined || isWrong(this.#monitored(merged, retried.demands, drawn.firstAt).instance))
      return retried;
    const handled = without(merged, drawn.abandoned, drawn.handled);
    const branched = this.#check(
      handled,
      loosened(demandsOf(diagram, handled), (one) => drawn.passed.includes(one)),
    );
    return rankOfPath(branched.kind) <= rankOfPath(retried.kind) ? branched : retried;
  }

  #check(run: Run, demands: Demands): CheckedRun {
    const whole = this.#monitored(run, demands, Infinity);
    const { selected, instance } = whole;
    const taken = new Map([...selected].flatMap(([{ call, isEnd }, one]) => (isEnd ? [] : [[call, one] as const])));
    const hasDrawnEnd = new Set([...selected.keys()].flatMap(({ call, isEnd }) => (isEnd ? [call.node] : [])));
    const failures = new Set(run.failures.filter((node) => !hasDrawnEnd.has(node)));
    // An error on its way to a drawn error reply is part of that reply.
    const lastDrawn = run.failures.findLastIndex((node) => hasDrawnEnd.has(node));
    const ignored = new Set(run.failures.slice(lastDrawn + 1));
    const result = { run, demands, taken, undrawnFailures: [...taken.keys()].filter(({ node }) => ignored.has(node)) };
    // An undrawn entry may return before any drawn call, and a mock may excuse them all. Nothing is then left to check.
    if (taken.size === 0 && instance.reason === NO_DRAWN_CALL) return { ...result, instance: undefined, kind: 'stops' };
    const stoppedAt = goesOnAfterReply(this.#diagram, taken, run)
      ? undefined
      : stopOf(run, failures, instance.outcome === 'conforms');
    if (stoppedAt === undefined) return { ...result, instance, ...this.#kindOf(result, whole) };
    const prefix = this.#monitored(run, demands, stoppedAt).instance;
    // Only the whole run shows that a call before the error is missing, and not late.
    const mayBeSkip = this.#diagram.isExample && prefix.outcome === 'violates';
    const early = mayBeSkip ? whole.faults().filter(({ event }) => (event?.seq ?? Infinity) < stoppedAt) : [];
    if (early.length > 0 && early.every(({ kind }) => kind === 'missing'))
      return { ...result, undrawnFailures: [], instance: { ...instance, violations: early }, kind: 'skips' };
    if (isWrong(prefix)) return { ...result, instance: prefix, kind: 'differs' };
    return {
      ...result,
      undrawnFailures: [],
      instance: undefined,
      kind: 'stops',
      ...(prefix.outcome !== 'violates' && { prefix }),
    };
  }

  /** The kind of a run that did not stop with an error. */
  #kindOf(
    { run, demands, taken }: Pick<CheckedRun, 'run' | 'demands' | 'taken'>,
    { instance, faults }: Monitored,
  ): Pick<CheckedRun, 'kind' | 'prefix'> {
    if (instance.outcome !== 'violates') return { kind: instance.outcome === 'conforms' ? 'follows' : 'differs' };
    const isReached = ({ sender }: DrawnCall): boolean =>
      sender === run.calls[0] || (sender !== undefined && taken.has(sender));
    const isUnplaced = (call: DrawnCall): boolean => !call.isOptional && !taken.has(call) && isReached(call);
    // In a loop, the monitor may take an early reply for a misplaced one. The nesting shows whether a call is late.
    const isMisplaced = ({ kind, event }: Violation): boolean =>
      (kind === 'out-of-order' || kind === 'repeated') && event?.kind !== 'reply';
    if (run.calls.some(isUnplaced) || faults().some(isMisplaced) || hasLateCall(this.#diagram, taken))
      return { kind: 'differs' };
    const prefix = this.#monitored(run, demands, lastCallOf({ taken }) + 1).instance;
    if (prefix.outcome === 'violates') return { kind: 'skips' };
    // A run that makes every call and only ends in another way has not stopped early.
    const anyEnd = loosened(demands, (message) => !this.#diagram.arrows.has(message));
    const steps = run.steps.filter(({ call }) => call.messages.length > 0);
    const { chosen } = selectSteps(
      this.#machineFor(run, anyEnd),
      steps,
      new ShownSteps(this.#diagram, steps).messagesOf,
      false,
    );
    return chosen === undefined ? { kind: 'stops', prefix } : { kind: 'skips' };
  }

  /** Checks the steps before the position `end`. */
  #monitored(run: Run, demands: Demands, end: number): Monitored {
    const steps = run.steps.filter(({ call, position }) => call.messages.length > 0 && position < end);
    const contract = this.#contractFor(run, demands);
    const shown = new ShownSteps(this.#diagram, steps);
    const isComplete = end === Infinity;
    const monitor = (explains = true): InstanceVerdict =>
      this.#monitor(contract, shown.events(), { isComplete, explains });
    const faults = (): readonly Violation[] => withCodeSite(monitor(false), run, this.#diagram).violations;
    const strict = selectSteps(this.#machineFor(run, demands), steps, shown.messagesOf, false);
    if (strict.chosen !== undefined) {
      shown.showExactly(strict.chosen);
      return { selected: strict.chosen, instance: monitor(), faults };
    }
    // No selection conforms. The closest one, with every named call, shows the monitor what is wrong.
    const closest = selectSteps(
      this.#machineFor(
        run,
        loosened(demands, () => true),
      ),
      steps,
      shown.messagesOf,
      true,
    );
    const selected = closest.chosen ?? new Map<Step, number>();
    shown.showWithNamedCalls(selected);
    const first = monitor();
    const instance = shown.addMissing(first.violations) ? monitor() : first;
    if (strict.isCut && instance.outcome === 'violates')
      return { selected, instance: inconclusive(TOO_MANY_CHOICES), faults };
    return { selected, instance: withCodeSite(instance, run, this.#diagram), faults };
  }

  #machineFor(run: Run, demands: Demands): Machine {
    return cachedMachine(this.#contractFor(run, demands), 'select');
  }

  #contractFor({ entry }: Run, demands: Demands): Contract {
    const first = entry.arrow?.message.index;
    const key = `${first} ${entry.lifeline} ${[...demands.values()].map((demand) => demand[0]).join('')}`;
    return getOrCompute(this.#contracts, key, () => layerContract(this.#diagram, first, demands));
  }
}

/** Whether a call, or its drawn reply, comes after the drawn reply of its sender. */
function hasLateCall({ contract, returns }: CallDiagram, taken: CheckedRun['taken']): boolean {
  return [...taken].some(([{ node, sender }, message]) => {
    if (sender === undefined || !returns.has(taken.get(sender)) || contract.messages[message]?.oneWay === true)
      return false;
    const last = returns.has(message) ? node.end : node.start;
    return (last?.event.seq ?? Infinity) > (sender.node.end?.event.seq ?? Infinity);
  });
}

/** Whether the entry passed on the error of a drawn call and then made the next one, as if a `return` were missing. */
function goesOnAfterReply({ contract }: CallDiagram, taken: CheckedRun['taken'], { calls: [entry] }: Run): boolean {
  if (entry === undefined || !hasFailed(entry.node)) return false;
  const endOf = ({ node }: DrawnCall): number => node.end?.event.seq ?? Infinity;
  const concurrent = overlapping(contract).flat();
  const own = [...taken].flatMap(([call, one]) =>
    call.sender === entry && contract.messages[one]?.oneWay !== true && !concurrent.includes(one) ? call : [],
  );
  return (
    own.some((call) => hasFailed(call.node) && endOf(call) < endOf(entry)) &&
    own.some(({ node, isOptional }) => !isOptional && node.start.event.seq > endOf(entry))
  );
}

/** The position of the last call that an arrow consumed. */
export const lastCallOf = ({ taken }: Pick<CheckedRun, 'taken'>): number =>
  [...taken.keys()].reduce((last, { node }) => Math.max(last, node.start.event.seq), 0);

/** A call that is missing before an error may have been skipped because of what then caused the error. */
const isWrong = ({ violations }: InstanceVerdict): boolean => violations.some(({ kind }) => kind !== 'missing');

/** Makes some of the required messages optional. */
const loosened = (demands: Demands, isLoose: (message: number) => boolean): Demands =>
  new Map(
    [...demands].map(([one, is]): [number, Demand] => [one, is === 'required' && isLoose(one) ? 'optional' : is]),
  );

/** A run without these calls and the calls inside them, and without these failures. */
function without(run: Run, calls: readonly DrawnCall[], failures: readonly CallNode[]): Run {
  const isKept = (call: DrawnCall): boolean => !calls.some((outer) => call === outer || isInside(call, outer));
  return {
    ...run,
    calls: run.calls.filter(isKept),
    steps: run.steps.filter(({ call }) => isKept(call)),
    failures: run.failures.filter((node) => !failures.includes(node)),
  };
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
export const inconclusive = (reason: string): InstanceVerdict => ({ ...emptyRun('inconclusive'), reason });
