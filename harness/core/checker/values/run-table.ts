/** The runs that values have started, and an index from each value to its runs. */
import { foldName, foldValueName, type Contract, type ValueExpression } from '../../contract/index.ts';
import { append, countWhile } from '../../base/collections/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { choosingLoops, messagesAsOne } from '../monitor/members/one-of-many.ts';
import type { FieldValues } from '../matching/field-values.ts';
import { textOf } from '../matching/numbers.ts';
import { evaluate } from '../matching/value-expressions.ts';

/** The runs whose first arrows have the same values. */
export interface Namesakes {
  key: string;
  count: number;
  /** Some event may belong to several of them, so the monitor takes them as one instance. */
  areMerged: boolean;
}

/** What remains of a run once all events are placed. */
export interface RunName {
  readonly namesakes: Namesakes;
  /** Starts at 1, or is 0 if the run began before the trace and another may have its key. */
  readonly number: number;
}

/** The value of a run's key. */
export const keyOfRun = ({ namesakes: { key, areMerged }, number }: RunName): string =>
  areMerged || number === 1 ? key : `${key} #${number}`;

export interface Run {
  readonly name: RunName;
  /** The number of its first event. */
  readonly start: number;
  /** By the number of an expression. */
  readonly values: FieldValues;
  /** By lifeline: the node, if the lifeline is one of many. */
  readonly nodes: (string | undefined)[];
  /** Set for the copy of a run that has the values of one member's batch. */
  readonly member?: string;
  /** The messages that its events may be. */
  readonly seen: number[];
  /** How many of its events begin a copy of a fan-out. */
  copyCount: number;
  /** The number of its first event that may be its last arrow. */
  end: number;
}

export const hasEndedBefore = ({ end }: Run, at: number): boolean => end < at;

/** The value of an expression in a run, since the event with this number. */
export interface Known {
  readonly run: Run;
  readonly value: Attribute;
  readonly since: number;
}

interface Entry {
  readonly expression: ValueExpression;
  /** The numbers of its names. */
  readonly inputs: readonly number[];
  readonly byValue: Map<string, Run[]>;
  /** Only kept if `keepHistory` asks for it. */
  history?: Known[];
}

/** How many runs with one value are considered for an event. */
export const RIVALS_MAX = 100;

export class RunTable {
  readonly runs: Run[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #entries: Entry[] = [];

  /** Numbers an expression. That must happen before the first run. */
  numberOf(expression: ValueExpression): number {
    const { cel, names } = expression;
    const inputs = cel === 'v0' ? [] : names.map((name) => this.numberOfName(name));
    return this.#numbers.getOrInsertComputed([cel, ...names.map(foldValueName)].join(), () => {
      return this.#entries.push({ expression, inputs, byValue: new Map() }) - 1;
    });
  }

  numberOfName(name: string): number {
    return this.numberOf({ text: name, cel: 'v0', names: [name] });
  }

  /** The list to which each value of an expression is added. */
  keepHistory(expression: number): readonly Known[] {
    return (this.#entryAt(expression).history ??= []);
  }

  start(namesakes: Namesakes, at: number): Run {
    const run = {
      name: { namesakes, number: ++namesakes.count },
      start: at,
      end: Infinity,
      values: [],
      nodes: [],
      seen: [],
      copyCount: 0,
    };
    this.runs.push(run);
    return run;
  }

  /** Gives a name its value, unless it has one, and evaluates the expressions over it. */
  define(run: Run, name: number, value: Attribute | undefined, since: number): void {
    if (value === undefined || run.values[name] !== undefined) return;
    const { byValue, history } = this.#entryAt(name);
    run.values[name] = value;
    append(byValue, textOf(value), run);
    history?.push({ run, value, since });
    for (const [number, { expression, inputs }] of this.#entries.entries())
      if (inputs.includes(name))
        this.define(
          run,
          number,
          evaluate(
            expression,
            inputs.map((input) => run.values[input]),
          ),
          since,
        );
  }

  /** The latest runs with a value that started before an event, or else the first that starts after it. */
  find(expression: number, value: Attribute, at: number): readonly Run[] {
    const runs = this.#entryAt(expression).byValue.get(textOf(value)) ?? [];
    if (runs.length < 2) return runs;
    const end = Math.max(
      1,
      countWhile(runs, ({ start }) => start <= at),
    );
    return runs.slice(Math.max(0, end - RIVALS_MAX), end);
  }

  #entryAt(number: number): Entry {
    const entry = this.#entries[number];
    if (entry === undefined) throw new Error('The numbers of expressions come from this table.');
    return entry;
  }
}

/** By message: its ends on lifelines that stand for one node throughout a run. */
const nodeEndsOf = perContract((contract) =>
  contract.messages.map((message) =>
    (['from', 'to'] as const).flatMap((end) => {
      const lifeline = message[end] ?? -1;
      const { members, group } = contract.lifelines[lifeline] ?? {};
      if (members === undefined || group?.expression !== undefined) return [];
      const isOne = messagesAsOne(contract, lifeline).includes(message.index);
      return isOne && choosingLoops(contract, lifeline).length === 0 ? [{ end, lifeline }] : [];
    }),
  ),
);

/** Whether an event is between the nodes that a run has on the lifelines of this message. */
export const hasNodesOf = (contract: Contract, { nodes }: Run, message: number, event: TraceEvent): boolean =>
  nodeEndsOf(contract)[message]?.every(
    ({ end, lifeline }) => (nodes[lifeline] ?? foldName(event[end])) === foldName(event[end]),
  ) ?? true;

/** The first event on a lifeline says which node it is. */
export function addNodes(contract: Contract, { nodes }: Run, message: number, event: TraceEvent): void {
  for (const { end, lifeline } of nodeEndsOf(contract)[message] ?? []) nodes[lifeline] ??= foldName(event[end]);
}
