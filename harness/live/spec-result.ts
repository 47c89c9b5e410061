import { planCheck, ResultBuilder, verdictOfResult, type CheckPlan, type PartitionResult } from '../checker/index.ts';
import type { Contract } from '../contract/index.ts';
import type { InstanceVerdict, SpecVerdict, ViolationKind } from '../verdict/index.ts';

/** The mergeable result of checking some traces against one contract. */
export interface SpecResult {
  readonly partition: PartitionResult;
  /** Arrows that a conforming instance skipped because they seemed unobservable. Other traces may show that they are not. */
  readonly skipped: readonly number[];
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
  planCheck(contract, {
    events: planned.map(({ first }) => first),
    unobservable: unobservable.map(({ first }) => first),
  });

/** Whether an instance, or a rule between instances, can involve several trace IDs. */
export const spansTraces = ({ shape, contract: { exclusive, standing, runs, key } }: CheckPlan): boolean =>
  shape === 'flow' || exclusive === true || standing.length > 0 || (runs === 'once' && key.length > 0);

/** Adds up results, for each contract. */
export class ResultSum {
  readonly #sums: { readonly builder: ResultBuilder; readonly skipped: Set<number> }[] = [];
  readonly #listAll: boolean;

  constructor({ listAll = false } = {}) {
    this.#listAll = listAll;
  }

  add(results: readonly SpecResult[]): this {
    for (const [index, { partition, skipped }] of results.entries()) {
      const sum = (this.#sums[index] ??= { builder: new ResultBuilder(this.#listAll), skipped: new Set() });
      sum.builder.add(partition);
      for (const arrow of skipped) sum.skipped.add(arrow);
    }
    return this;
  }

  build(): readonly SpecResult[] {
    return this.#sums.map(({ builder, skipped }) => ({ partition: builder.build(), skipped: [...skipped] }));
  }
}

/** Violations that one event proves, whatever happened in other traces. */
const SELF_EVIDENT: ReadonlySet<ViolationKind> = new Set(['wrong-status', 'not-drawn', 'no-such-connection']);

/** Makes failing instances inconclusive if the rest of the instance may have been checked separately. */
export function withSplitInstances(
  partition: PartitionResult,
  isSplit: (instance: InstanceVerdict) => boolean,
): PartitionResult {
  const review = (instance: InstanceVerdict): InstanceVerdict => {
    const { key, run, outcome, events, violations, taken } = instance;
    if (outcome === 'conforms' || !isSplit(instance) || violations.some(({ kind }) => SELF_EVIDENT.has(kind)))
      return instance;
    const reason = 'the instance spans several traces, which were checked separately';
    return { key, run, outcome: 'inconclusive', reason, events, violations: [], expected: [], excerpt: [], taken };
  };
  const unlisted = (partition.tables.unlisted ?? []).map((row) => ({ ...row, first: review(row.first) }));
  return { ...partition, instances: partition.instances.map(review), tables: { ...partition.tables, unlisted } };
}

/** `losses` prevent a pass. `warnings` say that something was not checked, which only `--sure` acts on. */
export function verdictOf(
  contract: Contract,
  { partition, skipped }: SpecResult,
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
  const notes = [...reasons, ...warnings];
  if (notes.length === 0) return verdict;
  const noted = {
    ...verdict,
    remarks: [...verdict.remarks, ...notes],
    unchecked: (verdict.unchecked ?? 0) + notes.length,
  };
  return reasons[0] === undefined || verdict.outcome === 'violates'
    ? noted
    : { ...noted, outcome: 'inconclusive', reason: reasons[0] };
}
