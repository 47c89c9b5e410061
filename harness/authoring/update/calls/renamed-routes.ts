/** The edit for a route that has a new method or path. */
import { callsIn, callTreesOf, isStaleRouteOf } from '../../../extras/calls/checker/index.ts';
import { Redrawer } from '../../record/index.ts';
import { isEditable, relabel } from '../edits/labels.ts';
import { hasSameTests } from './renamed-classes.ts';
import { contextOf, type CallEdit, type CallProposer } from './state.ts';

const ROUTE = /\b[A-Z]+ +\/\S*/u;

/** A stale route becomes the near one that is served, if mostly the same tests request that. */
export const renamedRoutes: CallProposer = (state) => {
  const { draft, verdict, trace, options } = state;
  const calls = isEditable(state) ? callTreesOf(trace.events).flatMap(callsIn) : [];
  return draft.contract.drawn.flatMap((arrow): CallEdit[] => {
    const { index, text } = arrow;
    const [stale] = ROUTE.exec(text) ?? [];
    const request = calls.find((node) => isStaleRouteOf(verdict.arrows[index]?.reason, node));
    const served = request && new Redrawer(trace, { outlines: options.outlines }).routeOf(request);
    if (stale === undefined || served === undefined) return [];
    const context = contextOf(state);
    const { line } = draft.diagram.messages[index]?.at ?? { line: 0 };
    const warning = { line, text: 'the name of the diagram still has the old route; reword it' };
    return [
      {
        summary: `rename ${stale} to ${served}`,
        arrows: [index],
        splices: relabel(context, index, (label) => label.replace(ROUTE, () => context.syntax.text(served))),
        warnings: draft.contract.spec.name.includes(stale) ? [warning] : [],
        isConfirmed: hasSameTests(state, arrow),
      },
    ];
  });
};
