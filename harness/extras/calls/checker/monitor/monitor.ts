/** The third stage: checks one run against its part of the diagram, and says which kind of path it took. */
import { LimitExceeded } from '../../../../core/checker/algebra/terms.ts';
import { rankOfPath } from '../../lock-entries/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import type { InstanceVerdict, Violation } from '../../../../core/verdict/index.ts';
import { withinLimits } from '../../../../core/checker/automaton/compile.ts';
import { callsIn, endOf, hasFailed, startOf, type CallNode } from '../call-tree.ts';
import { demandsOf } from '../cut/demands.ts';
import { isInside, type DrawnCall, type Run } from '../cut/run.ts';
import { concurrentWith } from '../diagram/fragments.ts';
import { layersInside } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { Evidence } from '../evidence.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { inconclusive, lastStartOf, violatedAt, type CheckedRun } from './checked-run.ts';
import { afterEarlyReturns } from './early-returns.ts';
import { drawnFailuresIn, errorRepliesIn, withGuessedHandlers } from './error-branches.ts';
import { loosened, OrderChecker, type Attempt, type Engine, type Ordered } from './order.ts';
import { retriesIn } from './retries.ts';
import { withWrongStatus } from './wrong-status.ts';

/** The statuses with which authentication, validation and rate limits answer in a handler's place. */
const REFUSALS = [401, 403, 422, 429];

/** Checks the runs of one diagram. */
export class Monitor {
  readonly #resolution: Resolution;
  readonly #evidence: Evidence;
  readonly #order: OrderChecker;

  constructor(resolution: Resolution, evidence: Evidence, engine: Engine) {
    this.#resolution = resolution;
    this.#evidence = evidence;
    this.#order = new OrderChecker(resolution.contract, evidence, engine);
  }

  check(run: Run): CheckedRun {
    const attempt = this.#attemptAt(run);
    const checked = withinLimits(() => this.#withFailures(attempt));
    if (!(checked instanceof LimitExceeded))
      return this.#isRefused(checked) ? { ...checked, kind: 'stops', instance: undefined } : checked;
    return {
      run,
      demands: attempt.demands,
      kind: 'differs',
      instance: inconclusive(checked.finding),
      taken: new Map(),
      undrawnFailures: [],
    };
  }

  /** A middleware that refuses a request may have made a call that is drawn for the handler. That skips nothing. */
  #isRefused({ run, kind }: CheckedRun): boolean {
    const [, ...calls] = run.calls;
    const isOnlyMiddleware = calls.length > 0 && calls.every(({ isOfMiddleware }) => isOfMiddleware);
    return kind === 'skips' && isOnlyMiddleware && REFUSALS.includes(run.first.node.end?.event.status ?? 0);
  }

  #attemptAt(run: Run, errorReplies: readonly number[] = []): Attempt {
    return { run, demands: demandsOf(this.#resolution, run, this.#evidence), errorReplies };
  }

  /** A run whose failures do not fit as they are may have retried them, or may have taken a drawn error branch. */
  #withFailures(attempt: Attempt): CheckedRun {
    const { run } = attempt;
    const plain = this.#classify(attempt);
    if (run.failures.length === 0 || isClean(plain)) return plain;
    const { attempts, broken } = retriesIn(this.#resolution, run);
    const merged = this.#attemptAt(
      without(
        run,
        attempts,
        attempts.flatMap(({ node }) => callsIn(node)),
      ),
    );
    const retried = attempts.length === 0 ? plain : this.#classify(merged);
    if (broken !== undefined)
      return { ...retried, kind: 'differs', instance: violatedAt(broken.call.node, broken.fault, retried.instance) };
    return isClean(retried) ? retried : this.#withDrawnErrors(merged, retried);
  }

  #withDrawnErrors(merged: Attempt, retried: CheckedRun): CheckedRun {
    const errorReplies = errorRepliesIn(this.#resolution.contract, merged.run, this.#evidence);
    const replied = errorReplies.length === 0 ? retried : this.#classify({ ...merged, errorReplies });
    const best = rankOfPath(replied.kind) < rankOfPath(retried.kind) ? replied : retried;
    const handled = isClean(best) ? best : this.#inErrorBranch({ ...merged, errorReplies }, best);
    if (handled === retried) return retried;
    return withGuessedHandlers(this.#resolution.contract, merged.run, handled, this.#evidence);
  }

  #inErrorBranch(attempt: Attempt, otherwise: CheckedRun): CheckedRun {
    const drawn = drawnFailuresIn(this.#resolution.contract, attempt.run, this.#evidence);
    const handled = drawn.flatMap((failure) => failure.handled);
    if (handled.length === 0 || isWrong(this.#order.check(attempt, Math.min(...handled.map(endOf))).instance))
      return otherwise;
    const rest = this.#attemptAt(
      without(
        attempt.run,
        drawn.flatMap(({ abandoned }) => abandoned),
        handled,
      ),
      attempt.errorReplies,
    );
    const passed = new Set<number | undefined>(drawn.flatMap((failure) => failure.passed));
    const branched = this.#classify({ ...rest, demands: loosened(rest.demands, (message) => passed.has(message)) });
    return rankOfPath(branched.kind) <= rankOfPath(otherwise.kind) ? branched : otherwise;
  }

  #classify(attempt: Attempt): CheckedRun {
    const { run, demands } = attempt;
    const whole = this.#order.check(attempt);
    const { selected, taken, instance } = whole;
    const drawnEnds = new Set(
      [...selected.keys()].filter(({ isEnd, isHandOn }) => isEnd && !isHandOn).map(({ call }) => call.node),
    );
    // An error on its way to a drawn error reply is part of that reply.
    const ignored = new Set(run.failures.slice(run.failures.findLastIndex((node) => drawnEnds.has(node)) + 1));
    const undrawnFailures = [...taken.keys()].filter(({ node }) => ignored.has(node));
    const checked: CheckedRun = { run, demands, taken, instance, undrawnFailures, kind: 'stops' };
    // A worker may find no job, and a mock may excuse every call of an undrawn entry. Nothing is then left to check.
    if (instance === undefined || (run.calls.length === 1 && run.entry.jobStart !== undefined))
      return { ...checked, instance: undefined };
    const errors = run.failures.filter((node) => !drawnEnds.has(node));
    const stoppedAt = goesOnAfterReply(this.#resolution.contract, checked) ? undefined : stopOf(run, errors, instance);
    if (stoppedAt !== undefined)
      return withWrongStatus(this.#resolution.contract, this.#stoppedByError(attempt, checked, whole, stoppedAt));
    if (instance.outcome === 'violates')
      return this.#withFaultFirst(attempt, { ...checked, ...this.#leftTheDiagram(attempt, checked, whole) });
    return { ...checked, kind: instance.outcome === 'conforms' ? 'follows' : 'differs' };
  }

  /** What happened before the error is still checked. */
  #stoppedByError(attempt: Attempt, checked: CheckedRun, whole: Ordered, stoppedAt: number): CheckedRun {
    const before = this.#order.check(attempt, stoppedAt);
    const stopped = { ...checked, undrawnFailures: [], instance: undefined };
    if (before.instance?.outcome !== 'violates') return { ...stopped, prefix: before.instance };
    // Only the whole run shows that a call before the error is missing, and not late.
    const early = whole.faults().filter(({ event }) => (event?.seq ?? Infinity) < stoppedAt);
    const isSkip =
      this.#resolution.policy.allowsOtherPaths && early.length > 0 && early.every(({ kind }) => kind === 'missing');
    if (!isSkip) return isWrong(before.instance) ? { ...checked, instance: before.instance, kind: 'differs' } : stopped;
    if (this.#order.skipsNoCall(attempt, before.taken))
      return { ...stopped, prefix: this.#madeCalls(attempt, stoppedAt) };
    return { ...stopped, instance: whole.instance && { ...whole.instance, violations: early }, kind: 'skips' };
  }

  /** A run stops if each of its layers makes a beginning of its drawn calls, and one of them ends early. */
  #leftTheDiagram(
    attempt: Attempt,
    checked: CheckedRun,
    { unplaced, faults }: Ordered,
  ): Pick<CheckedRun, 'kind' | 'prefix'> {
    const { contract } = this.#resolution;
    if (unplaced.length > 0 || faults().some(isMisplaced) || hasLateCall(contract, checked)) return { kind: 'differs' };
    // A run that makes every call and only ends in another way has not stopped early.
    const hasStopped =
      !goesOnAfterError(contract, checked) &&
      this.#order.skipsNoCall(attempt, checked.taken) &&
      !this.#order.hasAllCalls(attempt);
    return hasStopped
      ? { kind: 'stops', prefix: this.#madeCalls(attempt, lastStartOf(checked.taken.keys()) + 1) }
      : { kind: 'skips' };
  }

  /** An inner call may return early. If the run also has a fault, what that call left out is listed after it. */
  #withFaultFirst(attempt: Attempt, checked: CheckedRun): CheckedRun {
    const { contract, policy } = this.#resolution;
    if (checked.kind === 'stops' || !policy.allowsOtherPaths) return checked;
    const unreached = afterEarlyReturns(contract, checked);
    const isUnreached = ({ kind, arrow }: Violation): boolean =>
      kind === 'missing' && contract.messages.some(({ index, drawn }) => drawn === arrow && unreached.has(index));
    const { violations = [] } = checked.instance ?? {};
    if (!violations.slice(0, 1).some(isUnreached)) return checked;
    const { instance } = this.#order.check({
      ...attempt,
      demands: loosened(attempt.demands, (message) => unreached.has(message)),
    });
    if (instance?.outcome !== 'violates') return checked;
    const all = [...instance.violations, ...violations.filter(isUnreached)];
    return { ...checked, instance: { ...instance, violations: all } };
  }

  /** The result of the steps before `end`, without the arrows that they lack. */
  #madeCalls(attempt: Attempt, end: number): InstanceVerdict | undefined {
    return this.#order.check({ ...attempt, demands: loosened(attempt.demands, () => true) }, end).instance;
  }
}

const isClean = ({ kind, undrawnFailures }: CheckedRun): boolean => kind === 'follows' && undrawnFailures.length === 0;

/** A call that is missing before an error may have been skipped because of what then caused the error. */
const isWrong = (instance: InstanceVerdict | undefined): boolean =>
  instance?.violations.some(({ kind }) => kind !== 'missing') === true;

/** In a loop, the engine may take an early reply for a misplaced one. `hasLateCall` decides that from the nesting. */
const isMisplaced = ({ kind, event }: Violation): boolean =>
  ['out-of-order', 'repeated'].includes(kind) && event?.kind !== 'reply';

/** Whether a call, or its drawn reply, comes after the drawn reply of its sender. */
function hasLateCall(contract: Contract, { run, taken }: CheckedRun): boolean {
  const hasReply = (call: DrawnCall | undefined): boolean => repliesOf(contract, call && taken.get(call)).length > 0;
  const ends = new Map(run.steps.filter(({ isEnd }) => isEnd).map(({ call, position }) => [call, position]));
  return [...taken].some(([call, message]) => {
    const { sender } = call;
    if (sender === undefined || contract.messages[message]?.oneWay === true) return false;
    const isAboveReply = repliesOf(contract, taken.get(sender)).some((reply) => reply.message.index > message);
    const last = hasReply(call) ? ends.get(call) : startOf(call.node);
    return isAboveReply && (last ?? Infinity) > (ends.get(sender) ?? Infinity);
  });
}

/** Whether a call failed before the end of what is drawn inside it, and the run then made another call. */
function goesOnAfterError(contract: Contract, { taken, undrawnFailures }: CheckedRun): boolean {
  const lastCall = lastStartOf(taken.keys());
  const hasInside = ({ messages }: DrawnCall): boolean =>
    messages.some((one) => layersInside(contract, one).length > 0);
  return undrawnFailures.some((call) => hasInside(call) && endOf(call.node) < lastCall);
}

/** Whether the entry passed on the error of a drawn call and then made the next one, as if a `return` were missing. */
function goesOnAfterReply(contract: Contract, { run: { first }, taken }: CheckedRun): boolean {
  const isAwaited = ([{ sender }, message]: [DrawnCall, number]): boolean =>
    sender === first && contract.messages[message]?.oneWay !== true && concurrentWith(contract, message).length === 0;
  const own = hasFailed(first.node) ? [...taken].filter(isAwaited).map(([call]) => call) : [];
  return (
    own.some(({ node }) => hasFailed(node) && endOf(node) < endOf(first.node)) &&
    own.some(({ node, isOptional }) => !isOptional && startOf(node) > endOf(first.node))
  );
}

/**
 * The position of the error that stopped a run, if one did: the entry ended with an undrawn error, or no named call came
 * after one. A run that carries on after an error is checked to its end.
 */
function stopOf(
  { first, calls, failures }: Run,
  undrawn: readonly CallNode[],
  { outcome }: InstanceVerdict,
): number | undefined {
  const lastCall = lastStartOf(calls.filter(({ isOptional }) => !isOptional));
  if (undrawn.includes(first.node)) return failures.map(endOf)[0];
  return outcome === 'conforms' ? undefined : undrawn.map(endOf).find((end) => end > lastCall);
}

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
