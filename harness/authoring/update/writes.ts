/** Adds the undrawn writes to a diagram that the trace already conforms to. */
import { WRITE_TIERS } from './edits/tiers.ts';
import { keyOf } from './requests.ts';
import { addedLines, hasBudget, improve, measureCandidate, type Progress, type Search, type State } from './search.ts';

/**
 * A write is not drawn if it needs more lines than this. Such a write occurs all over the flow, like a library's
 * bookkeeping.
 */
const LINES_MAX = 6;

/** Adds each write entirely or not at all. `left` names those that were not added. */
export function addWrites(search: Search, start: State): { readonly steps: Progress[]; readonly left: string[] } {
  const steps: Progress[] = [];
  let [state, left] = [start, new Array<string>()];
  // Repeat until nothing is added, because adding one write may make it possible to place another. A second update
  // then finds nothing to add.
  for (let count = -1; count < steps.length;) {
    [count, left] = [steps.length, []];
    for (const wanted of writesOf(state)) {
      const added = hasBudget(search) ? addWrite({ ...search, tiers: WRITE_TIERS, wanted }, state) : null;
      if (added === null) left.push(wanted);
      steps.push(...(added ?? []));
      state = steps.at(-1)?.state ?? state;
    }
  }
  return { steps, left };
}

const writesOf = ({ requests }: State): Set<string> =>
  new Set([...requests.values()].flatMap(({ undrawn }) => undrawn.filter(({ isWrite }) => isWrite).map(keyOf)));

function addWrite(search: Search, { draft }: State): Progress[] | null {
  const start = { ...measureCandidate(search, draft, search.trace), draft };
  const steps = improve(search, start, LINES_MAX);
  const end = steps.at(-1)?.state ?? start;
  const isDone =
    end.verdict.outcome === 'conforms' && [...end.requests.values()].every(({ distance }) => distance === 0);
  return isDone && addedLines(start, end) <= LINES_MAX ? steps : null;
}
