/** Gives the steps of a run to the engine that checks every trace. It sees arrows, and no functions. */
import { sentence } from '../../../../core/base/secrets/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { limitExceeded, type InstanceVerdict, type Violation } from '../../../../core/verdict/index.ts';
import { FAIL } from '../../../../core/checker/algebra/terms.ts';
import { cachedMachine } from '../../../../core/checker/automaton/machine-cache.ts';
import type { Machine } from '../../../../core/checker/automaton/step.ts';
import { NO_VALUES } from '../../../../core/checker/matching/value-sets.ts';
import type { RunEvent, SourceRun } from '../../../../core/checker/monitor/source-run.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import type { Demand, Demands } from '../cut/demands.ts';
import type { DrawnCall, Run, Step } from '../cut/run.ts';
import { layersOf } from '../diagram/layers.ts';
import type { Evidence } from '../evidence.ts';
import { inconclusive, violatedAt, type CheckedRun } from './checked-run.ts';
import { messagesOfSteps, ShownSteps } from './events.ts';
import { explained } from './explain.ts';
import { runContract, withEntryCopies } from './run-contract.ts';
import { afterMessage, CHOICES_MAX, selectSteps, type Loose } from './select.ts';

/**
 * The monitor of every source. Unless `explains` is set, it does not search for the smallest fix, which only some of the runs
 * get. Without events and required arrows, there is no instance.
 */
export type Engine = (contract: Contract, run: SourceRun, explains: boolean) => InstanceVerdict | undefined;

/** One way to read a run. */
export interface Attempt {
  readonly run: Run;
  readonly demands: Demands;
  /** The replies that a thrown error fits, although their labels do not say so. */
  readonly errorReplies: readonly number[];
}

/** What the engine says about the steps of a run. */
export interface Ordered {
  readonly instance: InstanceVerdict | undefined;
  readonly selected: ReadonlyMap<Step, number>;
  readonly taken: ReadonlyMap<DrawnCall, number>;
  /** The named calls that no reading of the diagram has a place for. */
  readonly unplaced: readonly DrawnCall[];
  /** The violations without the search for the smallest fix, so the same for every run of this shape. */
  readonly faults: () => readonly Violation[];
}

const TOO_MANY_CHOICES = limitExceeded(
  `${CHOICES_MAX} ways to match calls to prose arrows; name their functions in the binding`,
);

/** Checks the order of the runs of one diagram, and compiles each distinct part of it once. */
export class OrderChecker {
  readonly #contract: Contract;
  readonly #evidence: Evidence;
  readonly #engine: Engine;
  readonly #contracts = new Map<string, Contract>();

  constructor(contract: Contract, evidence: Evidence, engine: Engine) {
    this.#contract = contract;
    this.#evidence = evidence;
    this.#engine = engine;
  }

  /** Checks the steps before the position `end`. */
  check({ run, demands, errorReplies }: Attempt, end = Infinity): Ordered {
    const { within } = run.entry;
    const steps = drawnSteps(run).filter(({ position }) => position < end);
    const messagesOf = messagesOfSteps(this.#contract, errorReplies);
    const machine = this.#machineFor(within, demands);
    const strict = selectSteps(steps, messagesOf, machine);
    // If no selection conforms, the closest one shows the engine what is wrong.
    const selected =
      strict.chosen ??
      selectSteps(steps, messagesOf, machine, this.#loose(within, demands)).chosen ??
      new Map<Step, number>();
    const taken = new Map([...selected].filter(([{ isEnd }]) => !isEnd).map(([{ call }, message]) => [call, message]));
    const shown = new ShownSteps(this.#contract, steps, messagesOf, selected);
    if (strict.chosen === undefined) shown.showFaults();
    const part = this.#contractFor(within, withoutOptional(demands));
    const found = { key: NO_VALUES, excuses: excusesIn(demands), isComplete: end === Infinity };
    const monitor = (explains: boolean): InstanceVerdict | undefined =>
      this.#engine(part, { ...found, events: shown.events().map((event) => entering(part, event)) }, explains);
    const first = monitor(true);
    const verdict = shown.addMissing(first?.violations ?? []) ? monitor(true) : first;
    const explain = (one: InstanceVerdict | undefined): InstanceVerdict | undefined =>
      one && explained(this.#contract, { run, taken }, one);
    const unplaced = shown.unplaced();
    const isUndecided = strict.isCut && verdict?.outcome === 'violates';
    return {
      selected,
      taken,
      instance: isUndecided ? inconclusive(TOO_MANY_CHOICES) : this.#withRepetition(unplaced, explain(verdict)),
      unplaced,
      faults: () => explain(monitor(false))?.violations ?? [],
    };
  }

  /** Whether the calls of a run conform, however they ended. */
  hasAllCalls({ run, demands }: Attempt): boolean {
    const layers = layersOf(this.#contract);
    const anyEnd = loosened(demands, (message) => layers.get(message)?.kind !== 'call');
    const machine = this.#machineFor(run.entry.within, anyEnd);
    return selectSteps(drawnSteps(run), messagesOfSteps(this.#contract, []), machine).chosen !== undefined;
  }

  /** Whether each call of a run made a beginning of the calls that are drawn directly inside it. */
  skipsNoCall({ run, demands }: Attempt, taken: Ordered['taken']): boolean {
    const layers = layersOf(this.#contract);
    const inOrder = run.steps.filter(({ call, isEnd }) => !isEnd && call !== run.first && taken.has(call));
    return [...Map.groupBy(inOrder, ({ call }) => call.sender).values()].every((steps) => {
      const messages = steps.flatMap(({ call }) => taken.get(call) ?? []);
      const parent = layers.get(messages[0])?.parent;
      const isOwn = ([message]: [number | undefined, Demand]): boolean =>
        layers.get(message)?.kind === 'call' && layers.get(message)?.parent === parent;
      const machine = this.#machineFor(parent, new Map([...demands].filter(isOwn)));
      const own = messages.filter((one) => layers.get(one)?.parent === parent);
      return own.reduce((term, message) => afterMessage(machine, term, message), machine.initial) !== FAIL;
    });
  }

  /** If a helper or an undrawn entry repeats all of its calls, the engine sees two runs that conform. */
  #withRepetition([call]: readonly DrawnCall[], instance: Ordered['instance']): Ordered['instance'] {
    if (instance?.outcome !== 'conforms' || call === undefined) return instance;
    const arrow = call.matches[0]?.arrow.drawn.index ?? null;
    const text = sentence`${nameArrow(this.#contract.drawn, arrow)} happened again, but the diagram does not repeat it`;
    return violatedAt(call.node, { kind: 'repeated', arrow, text }, instance);
  }

  #loose(within: number | undefined, demands: Demands): Loose {
    return {
      machine: this.#machineFor(
        within,
        loosened(demands, () => true),
      ),
      isUsual: ({ call, isEnd }, message) =>
        !isEnd && (isAmbiguous(call) ? this.#evidence.has('site', message, ...siteOf(call)) : !call.isOptional),
    };
  }

  #machineFor(within: number | undefined, demands: Demands): Machine {
    return cachedMachine(this.#contractFor(within, demands), 'select');
  }

  #contractFor(within: number | undefined, demands: Demands): Contract {
    return this.#contracts.getOrInsertComputed(`${within} ${[...demands].join()}`, () =>
      runContract(this.#contract, within, demands),
    );
  }
}

/** Takes note of the line of code behind each arrow of a function that is drawn twice. */
export function observeSites({ kind, taken }: CheckedRun, evidence: Evidence): void {
  for (const [call, message] of kind === 'follows' ? taken : [])
    if (isAmbiguous(call)) evidence.add('site', message, ...siteOf(call));
}

const isAmbiguous = ({ messages, isOptional }: DrawnCall): boolean => messages.length > 1 && !isOptional;

const siteOf = ({ node: { call } }: DrawnCall): (string | number | undefined)[] => [call.callerFile, call.callerLine];

const drawnSteps = ({ steps }: Run): Step[] => steps.filter(({ call }) => call.messages.length > 0);

/** The verdict on the whole suite says why an optional arrow was not checked, so a run needs no reason. */
const excusesIn = (demands: Demands): SourceRun['excuses'] =>
  new Map([...demands].flatMap(([one = -1, demand]) => (demand === 'optional' ? [[one, { reason: '' }]] : [])));

const entering = (contract: Contract, event: RunEvent): RunEvent => ({
  ...event,
  messages: event.messages.flatMap((message) => withEntryCopies(contract, message)),
  wrongStatus: event.wrongStatus.flatMap((message) => withEntryCopies(contract, message)),
});

const withoutOptional = (demands: Demands): Demands =>
  new Map([...demands].map(([one, demand]) => [one, demand === 'optional' ? 'required' : demand]));

/** Makes some of the required messages optional. */
export const loosened = (demands: Demands, isLoose: (message: number | undefined) => boolean): Demands =>
  new Map([...demands].map(([one, demand]) => [one, demand === 'required' && isLoose(one) ? 'optional' : demand]));
