/**
 * Relaxes a draft binding where the sample violates it only because of how an arrow with a prose label was mapped, and
 * not because the system differs from the diagram.
 */
import { conformingShare, type Inferred } from '../verify.ts';
import { comment, scalar } from '../yaml-text.ts';
import type { Draft } from './binding-lines.ts';
import type { ArrowEntry } from './entries.ts';
import { withFolds } from './folds.ts';
import type { MappingProblem } from './problem.ts';
import { withRepeats } from './repeats.ts';

/** Each repair returns the draft itself if it does not apply. */
type Repair = (problem: MappingProblem, draft: Draft) => Draft;

/**
 * Tried in this order while the sample does not conform. The first is always kept, and the others only if they help.
 */
const REPAIRS: readonly Repair[] = [allowRepeats, allowLateRepeats, dropInternalSteps];

/** Checks the sample with the draft, and returns the result of the best repaired draft. */
export function repaired(
  problem: MappingProblem,
  original: Draft,
  verify: (draft: Draft) => Inferred | null,
): Inferred | null {
  let [draft, best] = [original, verify(original)];
  if (best === null) return null;
  for (const repair of REPAIRS) {
    if (best.sample.outcome === 'conforms') break;
    const changed = repair(problem, draft);
    const found = changed === draft ? null : verify(changed);
    const gain = found === null ? -1 : conformingShare(found) - conformingShare(best);
    if (found !== null && (gain > 0 || (gain === 0 && repair === allowRepeats))) [draft, best] = [changed, found];
  }
  // A `fold` makes an arrow require more calls, so keep it as long as the same number of runs conforms.
  const folded = best.sample.conforming === 0 ? draft : withEntries(draft, withFolds(problem, draft));
  const found = folded === draft ? null : verify(folded);
  return found?.sample.conforming === best.sample.conforming ? found : best;
}

const withEntries = (draft: Draft, entries: readonly ArrowEntry[]): Draft =>
  entries.every((entry, at) => entry === draft.entries[at]) ? draft : { ...draft, entries };

function allowRepeats(problem: MappingProblem, draft: Draft): Draft {
  return withEntries(draft, withRepeats(problem, draft.entries));
}

/** Adds `unordered` for a repeated read whose repetitions come after later arrows, as when an ORM reads a row again. */
function allowLateRepeats({ statistics }: MappingProblem, draft: Draft): Draft {
  const lists = draft.entries.flatMap(({ arrow, choice, details }, at) => {
    if (choice.kind !== 'message' || details.times?.endsWith('+') !== true) return [];
    const repetitions = statistics.repetitionsOf(choice.node);
    const overtaking = draft.entries
      .slice(at + 1)
      .filter(({ choice: { seen }, details: { unobservable } }) =>
        seen === null || unobservable !== undefined
          ? false
          : repetitions.some((one) => statistics.compare(one, seen).reversed > 0),
      );
    const lines = [arrow, ...overtaking.map((entry) => entry.arrow)].map(({ drawn }) => scalar(`line ${drawn.line}`));
    return overtaking.length === 0
      ? []
      : [`  - [${lines.join(', ')}] ${comment('the first arrow repeats after the others')}`];
  });
  return lists.length === 0 ? draft : { ...draft, rules: [...draft.rules, 'unordered:', ...lists] };
}

/**
 * Marks internal steps as unobservable unless their label is exact. A span that only shares a word with its arrow may
 * record a different step.
 */
function dropInternalSteps(problem: MappingProblem, draft: Draft): Draft {
  const entries = draft.entries.map((entry): ArrowEntry => {
    const { arrow, choice } = entry;
    if (choice.kind !== 'message' || choice.node.kind !== 'self') return entry;
    if (problem.labelSimilarity(arrow, choice.node).isExact) return entry;
    const details = { unobservable: 'internal step whose span is not at this position in the sample' };
    return { arrow, choice: { kind: 'none', seen: null }, details, alternatives: [] };
  });
  return withEntries(draft, entries);
}
