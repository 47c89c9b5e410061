/** A value of one member or iteration, such as a packet ID, leads the later messages that have it to their run. */
import { append } from '../../base/collections/index.ts';
import { foldName, type Contract, type Definition, type ValueRules } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import type { Fields, FieldValues } from '../matching/field-values.ts';
import { textOf } from '../matching/numbers.ts';
import { messageAt, scopeOf } from '../monitor/members/layout.ts';
import { hasEndedBefore, RIVALS_MAX, type Run } from './run-table.ts';

/** One side of a pair of arrows with the same value. Members count their packets apart, so `ends` name the member. */
interface Side {
  readonly pair: number;
  readonly field: number;
  readonly isDrawnId: boolean;
  readonly ends: readonly ('from' | 'to')[];
}

type Use = Pick<Definition, 'message' | 'field' | 'isStrict'>;

interface Issue {
  readonly run: Run;
  readonly at: number;
  /** The first event that repeats the value. */
  answer?: { readonly message: number | undefined; readonly receivedSeq: number };
}

/** An event, as the messages that it may be. */
export interface Read {
  readonly at: number;
  readonly event: TraceEvent;
  readonly values: FieldValues;
  readonly messages: readonly number[];
}

export class IssuedValues {
  /** The message of an answer that was on its way when another run issued its value, so that run's may have overtaken it. */
  crossed: number | undefined;
  readonly #issuing = new Map<number, Side[]>();
  readonly #repeating = new Map<number, Side[]>();
  readonly #issues = new Map<string, Issue[]>();
  readonly #leftOut = new Set<string>();

  constructor(contract: Contract, rules: ValueRules, fields: Fields) {
    for (const [pair, { source, use }] of pairsOf(contract, rules).entries()) {
      const groups = scopeOf(contract, source.message).map(({ lifeline }) => lifeline);
      const common = groups.filter((lifeline) => [source, use].every((one) => endOn(contract, one.message, lifeline)));
      const sideOf = ({ message, field }: Use): Side => ({
        pair,
        isDrawnId: use.isStrict,
        field: fields.numberOf(field),
        ends: common.flatMap((lifeline) => endOn(contract, message, lifeline) ?? []),
      });
      append(this.#issuing, source.message, sideOf(source));
      append(this.#repeating, use.message, sideOf(use));
    }
  }

  get isUsed(): boolean {
    return this.#issuing.size > 0;
  }

  /** Notes the values that an event of this run issues, and those that it repeats. */
  add(run: Run, read: Read): void {
    if (!this.isUsed) return;
    const { seq, receivedSeq = seq } = read.event;
    for (const issue of this.#issuesOf(read).filter((one) => one.run === run))
      issue.answer ??= { message: read.messages[0], receivedSeq };
    for (const name of namesOf(this.#issuing, read)) {
      this.crossed ??= answerOnItsWay(this.#issues.get(name)?.at(-1), run, seq);
      append(this.#issues, name, { run, at: read.at });
    }
  }

  /** Notes the values that an event without a run issues. They are known, but lead nowhere. */
  addStray(read: Read): void {
    for (const name of namesOf(this.#issuing, read)) this.#issues.getOrInsertComputed(name, () => []);
  }

  /** Notes the values of an event that is not checked, such as an undrawn `ping` with its own packet ID. */
  leaveOut(read: Read): void {
    for (const sides of this.#issuing.values())
      for (const name of sides.flatMap((side) => nameOf({ ...side, ends: ['from', 'to'] }, read)))
        this.#leftOut.add(name);
  }

  /** Whether the event brings such a value back. */
  answersLeftOut(read: Read): boolean {
    const sides = read.messages.flatMap((message) => this.#repeating.get(message) ?? []);
    return sides
      .flatMap((side) => nameOf({ ...side, ends: ['to', 'from'] }, read))
      .some((name) => this.#leftOut.has(name));
  }

  /** Whether some run has issued the same value as this event. */
  isIssuedByRun(read: Read): boolean {
    return namesOf(this.#issuing, read).some((name) => this.#issues.get(name)?.[0] !== undefined);
  }

  /** The one run that waits for the event's value, or else the last that had it. A value is free again once its run has ended. */
  runOf(read: Read): Run | undefined {
    if (!this.isUsed) return undefined;
    const [issues = []] = this.#issuesByName(read).sort(
      (one, other) => waitingRuns(one).length - waitingRuns(other).length,
    );
    const [run = issues.at(-1)?.run, ...others] = waitingRuns(issues);
    return others.length === 0 ? run : undefined;
  }

  /** The field of a drawn ID that no event has issued. Ask only after all runs have their events. */
  unknownField(read: Read): number | undefined {
    const isUnknown = (side: Side): boolean =>
      side.isDrawnId && nameOf(side, read).some((name) => !this.#issues.has(name));
    const unknown = read.messages.map((message) => this.#repeating.get(message)?.find(isUnknown));
    return unknown.includes(undefined) || this.#issuesOf(read).length > 0 ? undefined : unknown[0]?.field;
  }

  #issuesOf(read: Read): Issue[] {
    return this.#issuesByName(read).flat();
  }

  #issuesByName(read: Read): Issue[][] {
    const all = namesOf(this.#repeating, read).map((name) => this.#issues.get(name)?.slice(-RIVALS_MAX) ?? []);
    return all.map((issues) => issues.filter(({ at }) => at < read.at)).filter(({ length }) => length > 0);
  }
}

/** A later arrow of the same fan-out may have a member's ID without drawing it. */
function pairsOf(contract: Contract, { definitions, constraints }: ValueRules): { source: Definition; use: Use }[] {
  const equalities = constraints.filter(({ is, to }) => is === '==' && to.cel === 'v0');
  return definitions.filter(isIssued).flatMap((source) => {
    const drawn = equalities.filter(({ sources }) => sources.flat().includes(source));
    const drawing = [...definitions, ...constraints]
      .filter(({ field }) => field === source.field)
      .map(({ message }) => message);
    const undrawn = (source.isStrict ? scopeOf(contract, source.message).slice(-1) : [])
      .flatMap(({ messages }) => [...messages])
      .filter((message) => message > source.message && !drawing.includes(message))
      .map((message) => ({ message, field: source.field, isStrict: false }));
    return [...drawn, ...undrawn].map((use) => ({ source, use }));
  });
}

const answerOnItsWay = (earlier: Issue | undefined, run: Run, seq: number): number | undefined =>
  earlier?.answer !== undefined && earlier.run !== run && earlier.answer.receivedSeq > seq
    ? earlier.answer.message
    : undefined;

function waitingRuns(issues: readonly Issue[]): Run[] {
  const open = issues.filter(({ answer }) => answer === undefined);
  const latest = open.at(-1);
  if (latest === undefined) return [];
  return [...new Set(open.map(({ run }) => run))].filter(
    (run) => run === latest.run || !hasEndedBefore(run, latest.at),
  );
}

const isIssued = ({ isOfRun, isOfBatch }: Definition): boolean => !isOfRun && isOfBatch !== true;

const endOn = (contract: Contract, message: number, lifeline: number): 'from' | 'to' | undefined =>
  (['from', 'to'] as const).find((end) => messageAt(contract, message)[end] === lifeline);

const namesOf = (sides: ReadonlyMap<number, readonly Side[]>, read: Read): string[] =>
  read.messages.flatMap((message) => sides.get(message) ?? []).flatMap((side) => nameOf(side, read));

/** Empty if the event lacks the field. */
function nameOf({ pair, field, ends }: Side, { event, values }: Read): string[] {
  const value = values[field];
  return value === undefined ? [] : [[pair, textOf(value), ...ends.map((end) => foldName(event[end]))].join('\0')];
}
