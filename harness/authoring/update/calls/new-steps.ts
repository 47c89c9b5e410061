/** Draws the calls that neither the diagram nor the lock has. */
import { deviationOf } from '../deviation.ts';
import { addArrows, addOptionalArrows } from '../edits/arrows.ts';
import type { Context } from '../edits/edit.ts';
import { isEditable } from '../edits/labels.ts';
import { contextOf, type CallProposer } from './state.ts';

export const newSteps: CallProposer = (state) => {
  const steps = isEditable(state) ? (state.verdict.paths?.newSteps ?? []) : [];
  const contexts = steps.map(({ run, event, text }): Context => {
    const { from, to } = event;
    const undrawn = { from, to, kind: 'call', label: text, event, isWrite: false, isWanted: true } as const;
    const deviation = deviationOf({ runs: [run], undrawn: [undrawn] });
    return { ...contextOf(state), ...deviation, all: [deviation] };
  });
  return [...contexts.flatMap(addArrows), ...contexts.flatMap(addOptionalArrows)];
};
