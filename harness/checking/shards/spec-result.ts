import { planFitted, verdictOfResult, type CheckPlan } from '../../sources/index.ts';
import { ResultBuilder, type PartitionResult } from '../../core/checker/index.ts';
import { comparesRuns, type Contract } from '../../core/contract/index.ts';
import {
  hasSelfEvidentViolation,
  instanceWithMissingEvidence,
  specWithMissingEvidence,
  type InstanceVerdict,
  type SpecVerdict,
  asNotes,
  withNotes,
} from '../../core/verdict/index.ts';
import { absentFieldNotes, joinSupplies, supplyOf, type Supply } from './absent-fields.ts';

/** The mergeable result of checking some traces against one contract. */
export interface SpecResult {
  readonly partition: PartitionResult;
  /** Arrows that a conforming instance skipped because they seemed unobservable. Other traces may show that they are not. */
  readonly skipped: readonly number[];
  /** Present in a sum: the fields that its parts have recorded. */
  readonly supplies?: readonly Supply[];
}

export function specResultOf(partition: PartitionResult, { contract, unobservable }: CheckPlan): SpecResult {
  if (unobservable.size === 0) return { partition, skipped: [] };
  const conforming = instancesOf(partition).filter(({ outcome }) => outcome === 'conforms');
  const operands = (contract.fragments ?? []).flatMap((fragment) => fragment.operands);
  const wasReached = (arrow: number): boolean => {
    const siblings = operands.find(({ arrows }) => arrows.includes(arrow))?.arrows;
    return conforming.some(({ taken }) => siblings?.some((one) => one in taken) ?? true);
  };
  return {
    partition,
    skipped: [...unobservable.keys()].flatMap((message) => contract.messages[message]?.drawn ?? []).filter(wasReached),
  };
}

/** The listed instances, and one example of each kind of unlisted instance. */
const instancesOf = ({ instances, tables: { unlisted = [] } }: PartitionResult): readonly InstanceVerdict[] => [
  ...instances,
  ...unlisted.map(({ first }) => first),
];

/** How the contract would be checked against all the traces behind a result. */
export const planOfResult = (
  contract: Contract,
  { tables: { planned = [], unobservable = [] } }: PartitionResult,
): CheckPlan =>
  planFitted(contract, {
    events: planned.map(({ first }) => first),
    unobservable: unobservable.map(({ first }) => first),
  });

/** Whether an instance, or a rule between instances, can involve several trace IDs. */
export const spansTraces = ({ shape, spans, contract }: CheckPlan): boolean =>
  shape === 'flow' ||
  (spans !== null && comparesRuns(contract)) ||
  // The contract of a result of version 1 or 2 has this key, and no marks for it.
  'exclusive' in contract ||
  contract.standing.length > 0 ||
  (contract.runs === 'once' && contract.key.length > 0);

/** Adds up results, for each contract. */
export class ResultSum {
  readonly #sums: { readonly builder: ResultBuilder; readonly skipped: Set<number>; supplies: Supply[] }[] = [];
  readonly #listAll: boolean;

  constructor({ listAll = false } = {}) {
    this.#listAll = listAll;
  }

  add(results: readonly SpecResult[]): this {
    for (const [index, { partition, skipped, supplies = [supplyOf(partition)] }] of results.entries()) {
      const sum = (this.#sums[index] ??= {
        builder: new ResultBuilder(this.#listAll),
        skipped: new Set(),
        supplies: [],
      });
      sum.builder.add(partition);
      for (const arrow of skipped) sum.skipped.add(arrow);
      sum.supplies = joinSupplies([...sum.supplies, ...supplies]);
    }
    return this;
  }

  build(): readonly SpecResult[] {
    return this.#sums.map(({ builder, skipped, supplies }) => ({
      partition: builder.build(),
      skipped: [...skipped],
      supplies,
    }));
  }
}

/** Shortens all but the first `count` instances of each outcome to their violations and one event. */
export function withFewerDetails(result: SpecResult, count: number): SpecResult {
  const seen = new Map<string, number>();
  const instances = result.partition.instances.map((instance) => {
    const { excerpt, ...rest } = instance;
    delete rest.alignment;
    seen.set(rest.outcome, (seen.get(rest.outcome) ?? 0) + 1);
    if ((seen.get(rest.outcome) ?? 0) <= count) return instance;
    const shown = excerpt.find(({ violating }) => violating) ?? excerpt.at(-1);
    return { ...rest, excerpt: shown === undefined ? [] : [shown] };
  });
  return { ...result, partition: { ...result.partition, instances } };
}

/** Makes failing instances inconclusive if the rest of the instance may have been checked separately. */
export function withSplitInstances(
  partition: PartitionResult,
  isSplit: (instance: InstanceVerdict) => boolean,
): PartitionResult {
  const reason = 'the instance spans several traces, which were checked separately';
  // An excerpt would show only a part of the instance.
  const review = (instance: InstanceVerdict): InstanceVerdict =>
    instance.outcome === 'conforms' || !isSplit(instance) || hasSelfEvidentViolation(instance)
      ? instance
      : { ...instanceWithMissingEvidence(instance, reason), expected: [], excerpt: [] };
  const unlisted = (partition.tables.unlisted ?? []).map((row) => ({ ...row, first: review(row.first) }));
  return { ...partition, instances: partition.instances.map(review), tables: { ...partition.tables, unlisted } };
}

/** `losses` prevent a pass. `warnings` say that something was not checked, which only `--sure` acts on. */
export function verdictOf(
  contract: Contract,
  { partition, skipped, supplies = [] }: SpecResult,
  losses: readonly string[],
  warnings: readonly string[],
): SpecVerdict {
  const verdict = verdictOfResult(contract, partition);
  const lines = verdict.arrows
    .filter(({ index, instances }) => instances > 0 && skipped.includes(index))
    .map(({ line }) => line);
  const reasons = [
    ...losses,
    ...lines.map(
      (line) =>
        `some instances lack the arrow at line ${line}, and were checked before any trace had shown that it is recorded`,
    ),
  ];
  const noted = withNotes(verdict, [
    ...absentFieldNotes({ contract, partition, verdict }, supplies),
    ...asNotes('unrecorded', [...reasons, ...warnings]),
  ]);
  return reasons[0] === undefined ? noted : specWithMissingEvidence(noted, reasons[0]);
}
