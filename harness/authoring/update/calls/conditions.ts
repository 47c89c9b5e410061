/** The edit for calls that the source has put behind a condition which no test meets. */
import { drawnInside, drawnParents } from '../../../checking/checker/index.ts';
import { enclosed, indented } from '../edits/arrows.ts';
import { nameArrows, type Edit } from '../edits/edit.ts';
import { isEditable } from '../edits/labels.ts';
import { arrowsIn, extentOf } from '../text/outline.ts';
import { unmadeCalls, untestedBlocks } from './lost-calls.ts';
import { conditionOf } from './source.ts';
import { contextOf, type CallProposer } from './state.ts';

/** Neighbors with the same condition share an `opt`. */
export const untestedBranches: CallProposer = (state) =>
  (isEditable(state) ? unmadeCalls(state) : []).flatMap(({ index }): Edit[] => {
    const context = contextOf(state);
    const conditionAt = (arrow: number): string => conditionOf(untestedBlocks(state, arrow) ?? []);
    const condition = conditionAt(index);
    const calls = [...drawnParents(state.contract).keys()].filter((arrow) => conditionAt(arrow) === condition);
    const ranges = context.outline.rangesOf(calls.flatMap((call) => [call, ...drawnInside(state.contract, call)]));
    const range = ranges.filter((one) => arrowsIn(one).includes(index)).flat();
    const extent = extentOf(range);
    if (condition === '' || extent === null || range.every(({ kind }) => kind === 'opt')) return [];
    const { first, last, prefix } = extent;
    const lines = context.lines.range(first, last).map((line) => ({ ...line, text: line.text.replace(prefix, '') }));
    const insert = indented(prefix, enclosed(context, `opt ${condition}`, lines));
    const arrows = arrowsIn(range);
    const summary = `put ${nameArrows(context, arrows)} in an opt`;
    return [{ summary, arrows, splices: [{ at: first, remove: lines.length, insert }] }];
  });
