/** The rules across the shards of a trace. Nothing orders two shards, so a result keeps one mark for each group. */
import { groupsOf } from '../../base/collections/index.ts';
import { comparesRuns, type Rule } from '../../contract/index.ts';
import type { Excerpt } from '../../verdict/index.ts';
import type { SavedMark } from '../summary/saved-mark.ts';
import type { Mark } from './marks.ts';
import { MASK } from '../../base/secrets/index.ts';

/** Two marks of one group, from different shards. */
export interface ShardPair {
  readonly rule: Rule;
  readonly isBroken: boolean;
  readonly one: SavedMark;
  readonly other: SavedMark;
}

/** One mark for each group and value. */
export function savedMarksOf(
  number: number,
  rule: Rule,
  groups: ReadonlyMap<string, readonly Mark[]>,
  describe: (
    mark: Mark,
    group: readonly Mark[],
  ) => Excerpt & { readonly shown: string; readonly isCertain: boolean; readonly isHidden: boolean },
): readonly SavedMark[] {
  return [...(comparesRuns({ rules: [rule] }) ? groups : [])].flatMap(([group, marks]) =>
    groupsOf(marks, ({ value }) => String(value)).map(([mark]) => {
      const { event: whole, arrow, shown, isCertain, isHidden } = describe(mark, marks);
      const { seq, source, line, from, to, kind, label } = whole;
      const own = isOfSections(rule) ? '' : String(mark.value);
      // If the rule may be about each run alone, an equal value in another shard proves nothing.
      const value = isCertain ? own : `${own} in ${source}:${line}`;
      return {
        rule: number,
        group,
        shown,
        value,
        isSecret: isHidden || shown.includes(MASK),
        arrow,
        event: { seq, source, line, from, to, kind, label },
      };
    }),
  );
}

/** For each group with marks in several shards: a pair that breaks its rule in any order, or else one that may. */
export function pairsAcross(shards: readonly (readonly SavedMark[])[], rules: readonly Rule[]): readonly ShardPair[] {
  const all = shards.flatMap((marks, shard) => marks.map((mark) => ({ ...mark, shard })));
  // A mark whose group is not known may be in any group of its rule.
  const unknown = new Set(all.filter(({ group }) => group === MASK).map(({ rule }) => rule));
  const comparable = all.map((mark, at) =>
    unknown.has(mark.rule) ? { ...mark, group: MASK, value: String(at) } : mark,
  );
  return groupsOf(comparable, ({ rule, group }) => `${rule} ${group}`).flatMap((marks): ShardPair[] => {
    const [first] = marks;
    const rule = rules[first.rule];
    const other = marks.find(({ shard }) => shard !== first.shard);
    if (rule === undefined || other === undefined) return [];
    const byValue = groupsOf(marks, ({ value }) => value);
    const [one, equal] = byValue.find(({ length }) => length > 1) ?? [];
    if (one !== undefined && equal !== undefined && forbidsEqual(rule))
      return [{ rule, isBroken: true, one, other: equal }];
    return byValue.length > 1 || isOfSections(rule) ? [{ rule, isBroken: false, one: first, other }] : [];
  });
}

const isOfSections = ({ kind }: Rule): boolean => kind === 'one-at-a-time' || kind === 'passes-at-a-time';

const forbidsEqual = (rule: Rule): boolean =>
  rule.kind === 'once' || (rule.kind === 'never-decreases' && rule.isStrict);
