/** The events that the monitor has placed in one run, and the values that they give to its variables. */
import { showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import { foldValueName, type Constraint, type Contract, type Definition } from '../../../contract/index.ts';
import type { Attribute } from '../../../trace/index.ts';
import type { ValueNote, Violation } from '../../../verdict/index.ts';
import { baseMessage } from '../../algebra/ordering.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { perContract } from '../../matching/per-contract.ts';
import { messageAt } from '../members/layout.ts';
import type { Cast } from '../members/nodes.ts';
import type { Consumed } from '../members/one-of-many.ts';
import { nameMessage } from '../members/texts.ts';
import { valueMark } from '../../matching/value-marks.ts';

export interface ValueFaults {
  readonly violations: readonly Violation[];
  readonly notes: readonly ValueNote[];
}

/** The value that one event gives to a variable. */
export interface Given extends Consumed {
  readonly field: string;
  readonly value: Attribute | undefined;
}

const marksOf = perContract(({ values }) => {
  const marks = new Map<string, string>();
  const spelling = (field: string): string =>
    values?.fields.find((one) => foldValueName(one) === foldValueName(field)) ?? field;
  return (field: string): string => marks.getOrInsertComputed(field, () => valueMark(spelling(field)));
});

/** The value that an event has for a drawn field. */
export const fieldOf = (contract: Contract, { sourced }: MatchedEvent, field: string): Attribute | undefined =>
  sourced.event.attributes?.[marksOf(contract)(field)];

/** The marks that the check of a run reads: those that it only compares with each other, and those that it computes with. */
export const checkedMarksOf = perContract((contract) => {
  const { constraints = [], fragments = [] } = contract.values ?? {};
  const isEquality = ({ is, to }: Constraint): boolean => is === '==' && to.cel === 'v0';
  const marks = (uses: readonly { readonly field: string }[]): string[] => [
    ...new Set(uses.map(({ field }) => marksOf(contract)(field))),
  ];
  const usesOf = (one: Constraint): readonly { readonly field: string }[] => [one, ...one.sources.flat()];
  const computed = marks([
    ...constraints.filter((one) => !isEquality(one)).flatMap(usesOf),
    ...fragments.flatMap(({ values }) => values).flatMap(({ sources }) => sources.flat()),
    ...fragments.flatMap(({ element }) => element ?? []),
    ...(contract.fanOuts ?? [])
      .flatMap(({ counts }) => counts)
      .flatMap(({ field }) => (field ? { field: field.name } : [])),
  ]);
  return { computed, compared: marks(constraints.flatMap(usesOf)).filter((mark) => !computed.includes(mark)) };
});

export class RunValues {
  readonly contract: Contract;
  /** In trace order. */
  readonly events: readonly Consumed[];
  readonly #byMessage: ReadonlyMap<number, readonly Consumed[]>;

  constructor(contract: Contract, consumed: readonly Consumed[]) {
    this.contract = contract;
    this.events = consumed
      .map((one) => ({ ...one, message: baseMessage(contract, one.message) }))
      .sort((one, other) => one.event.index - other.event.index);
    this.#byMessage = Map.groupBy(this.events, ({ message }) => message);
  }

  of(message: number): readonly Consumed[] {
    return this.#byMessage.get(message) ?? [];
  }

  /** The values of a variable, in trace order. */
  given(sources: readonly Pick<Definition, 'message' | 'field'>[]): Given[] {
    return sources
      .flatMap(({ message, field }) =>
        this.of(message).map((one) => ({ ...one, field, value: fieldOf(this.contract, one.event, field) })),
      )
      .sort((one, other) => one.event.index - other.event.index);
  }

  /** The position of an event on a lifeline that is one of its ends. */
  positionOn(lifeline: number | null, { event, message }: Consumed): number {
    const { seq, receivedSeq = seq } = event.sourced.event;
    return messageAt(this.contract, message).from === lifeline ? seq : receivedSeq;
  }
}

/** Whether two events are not of different members of one fan-out. */
export const areOfOneMember = (one: Cast, other: Cast): boolean =>
  one.size === 0 || [...one].every(([lifeline, member]) => (other.get(lifeline) ?? member) === member);

/** Names a message without its arguments, because the text around it gives their values. */
export const nameCall = (contract: Contract, message: number): ShownText =>
  showAsIs(nameMessage(contract, message).replace(/(?<=^"[^(]*[^\s(])\(.*\)(?=" \()/u, ''));
