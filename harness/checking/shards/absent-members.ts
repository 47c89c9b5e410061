/** Each shard counts its own members, so one that never saw a replica cannot miss it. */
import type { Contract } from '../../core/contract/index.ts';
import type { Note } from '../../core/verdict/index.ts';
import { planOfResult, type SpecResult } from './spec-result.ts';

/** A note for each group with a fan-out of which a shard with runs has seen only a part. */
export function absentMemberNotes(contract: Contract, parts: readonly SpecResult[]): readonly Note[] {
  const withRuns = parts.filter(({ partition }) => partition.instances.length > 0);
  const lifelines = new Set(withRuns.length > 1 ? contract.fanOuts?.map(({ lifeline }) => lifeline) : []);
  return [...lifelines].flatMap((index): Note[] => {
    const { label = '', group } = contract.lifelines[index] ?? {};
    if ((group?.listed ?? group?.size ?? group?.isPerRun) !== undefined) return [];
    const seen = withRuns
      .map(({ partition }) => new Set(planOfResult(contract, partition).contract.lifelines[index]?.members))
      .filter(({ size }) => size > 0);
    const absent = [...new Set(seen.flatMap((own) => [...own]))].find((name) => seen.some((own) => !own.has(name)));
    const text = `${absent} is a member of ${label} in one shard, and no run of another has it; list the members under \`groups\` in the binding`;
    return absent === undefined ? [] : [{ kind: 'unread-count', subjects: [label], text }];
  });
}
