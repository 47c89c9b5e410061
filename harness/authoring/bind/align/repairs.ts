/**
 * Tries the small edits that a user would make while the sample violates a draft binding. No edit hides a real
 * difference, such as a missing call, a doubled write or a name that is gone.
 */
import { isFromBrowser } from '../../../extras/spans/adaptation/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { isTechnical } from '../contradictions.ts';
import { isOpen } from '../entry-lines.ts';
import { itemOf } from '../flows/run-scoring.ts';
import { callsInOtherTraces, OWN_TRACE } from '../other-traces.ts';
import { racesIn } from '../races.ts';
import { review } from '../rules/rule.ts';
import { improve, type Judged } from '../search/improve.ts';
import type { Inferred, Verified } from '../verify.ts';
import { scalar } from '../yaml-text.ts';
import type { Draft } from './binding-lines.ts';
import type { CallNode } from './call-tree.ts';
import { patternOf, type ArrowEntry } from './entries.ts';
import { withFolds } from './folds.ts';
import type { MappingProblem } from './problem.ts';
import { withRepeats } from './repeats.ts';

/** A draft, and how it fared on the sample. */
export interface Tried extends Inferred, Judged {
  readonly draft: Draft;
}

/** What `repaired` needs besides the draft. */
export interface Repairing {
  readonly problem: MappingProblem;
  readonly trace: Trace;
  readonly judge: (draft: Draft) => Tried | undefined;
  readonly checksMax: number;
  /** The result without a binding, if the sample conforms so. */
  readonly accepted: Verified | undefined;
}

/** Each edit returns the drafts to try, or none if it does not apply. */
type Edit = (tried: Tried, repairing: Repairing) => readonly Draft[];

/** Of two edits that do equally well, the first is kept. */
const EDITS: readonly Edit[] = [
  restoreLabels,
  chooseRivals,
  allowRepeats,
  allowLateStarts,
  dropInternalSteps,
  dropOtherTraces,
  dropBrowserSteps,
];

/** Checks the sample with the draft, and returns the result of the best repaired draft. */
export function repaired(draft: Draft, repairing: Repairing): Tried | undefined {
  const { problem, judge, checksMax } = repairing;
  const start = judge(draft);
  if (start === undefined) return undefined;
  // If the runs of a flow cannot be separated, no entry is at fault.
  const needsRepair = ({ sample: { outcome } }: Tried): boolean =>
    problem.tree.flow === undefined ? outcome !== 'conforms' : outcome === 'violates';
  const editsOf = (tried: Tried): readonly Draft[] =>
    needsRepair(tried) ? EDITS.flatMap((edit) => edit(tried, repairing)) : [];
  const { best, isCut } = improve(start, { judge, editsOf, checksMax });
  // A `fold` makes an arrow require more calls, so keep it as long as the same number of runs conforms.
  const [folded] = best.sample.conforming === 0 ? [] : withEntries(best.draft, withFolds(problem, best.draft));
  const found = folded && judge(folded);
  return { ...(found?.sample.conforming === best.sample.conforming ? found : best), isCut };
}

const withEntries = (draft: Draft, entries: readonly ArrowEntry[]): readonly Draft[] =>
  entries.every((entry, at) => entry === draft.entries[at]) ? [] : [{ ...draft, entries }];

/** One draft for each of these entries that a violation is reported at, and one for all of them together. */
function changing(
  { draft, violations }: Tried,
  chosen: readonly ArrowEntry[],
  change: (entry: ArrowEntry) => ArrowEntry,
): readonly Draft[] {
  const blamed = new Set(violations.flatMap(({ arrow, mustFollow }) => [arrow, mustFollow]));
  const single = chosen.length > 1 ? chosen.filter(({ arrow }) => blamed.has(arrow.drawn.index)) : [];
  return [...single.map((entry) => [entry]), chosen].flatMap((group) =>
    withEntries(
      draft,
      draft.entries.map((entry) => (group.includes(entry) ? change(entry) : entry)),
    ),
  );
}

/** Removes the entries of arrows that `check` matches without a binding. */
function restoreLabels(tried: Tried, { accepted }: Repairing): readonly Draft[] {
  const needless = tried.draft.entries.filter(
    ({ arrow, details }) => Object.keys(details).length > 0 && (accepted?.events[arrow.drawn.index] ?? 0) > 0,
  );
  return changing(tried, needless, (entry) => ({ ...entry, details: {}, alternatives: [] }));
}

/** Maps an arrow that a violation is reported at to a rival, if its label has no word in common with the first choice. */
function chooseRivals({ draft, violations }: Tried, { problem }: Repairing): readonly Draft[] {
  const { entries, key } = draft;
  const isFree = (node: CallNode): boolean =>
    !entries.some(({ choice }) => choice.kind === 'message' && choice.node === node);
  return entries.flatMap((entry, at) => {
    const { arrow, choice, details, rivals = [] } = entry;
    if (choice.kind !== 'message' || !violations.some((violation) => violation.arrow === arrow.drawn.index)) return [];
    if (details.match === undefined || problem.labelSimilarity(arrow, choice.node).sharesWord) return [];
    return rivals.filter(isFree).flatMap((node) => {
      const [seen] = problem.statistics.repetitionsOf(node);
      if (seen === undefined || node.from !== choice.node.from || node.to !== choice.node.to) return [];
      const others = [choice.node, ...rivals.filter((rival) => rival !== node)];
      const alternatives = others.map((rival) => patternOf(rival, key));
      const changed = {
        arrow,
        choice: { ...choice, node, seen },
        details: { ...details, match: patternOf(node, key) },
      };
      return withEntries(draft, entries.with(at, { ...changed, alternatives, rivals: others }));
    });
  });
}

function allowRepeats({ draft }: Tried, { problem }: Repairing): readonly Draft[] {
  if (problem.tree.flow !== undefined || draft.entries.some(({ details }) => details.times ?? details.when)) return [];
  const drafts = withEntries(draft, withRepeats(problem, draft.entries));
  return [...drafts, ...drafts.flatMap((one) => withLateRepeats(problem, one))];
}

/** Adds `unordered` for a repeated read whose repetitions come after later arrows, as when an ORM reads a row again. */
function withLateRepeats({ statistics }: MappingProblem, draft: Draft): readonly Draft[] {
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
    const lines = [arrow, ...overtaking.map((entry) => entry.arrow)].map(({ drawn }) => drawn.line);
    return overtaking.length === 0 ? [] : [unordered(lines, 'the first arrow repeats after the others')];
  });
  return withUnordered(draft, lists);
}

/**
 * Adds `unordered` for an arrow that is drawn as asynchronous, if its sender's later messages sometimes overtake it. A
 * background task may start after the reply. Any other race is only proposed (see races.ts).
 */
function allowLateStarts(tried: Tried, { problem }: Repairing): readonly Draft[] {
  const { drawn } = problem.contract;
  const lists = [...racesIn(tried)].flatMap(([first, others]) => {
    const isOneWay = problem.arrows.some((arrow) => arrow.drawn.index === first && arrow.isOneWay);
    const own = [...others].filter((other) => drawn[other]?.from === drawn[first]?.from);
    const lines = [first, ...own].flatMap((arrow) => drawn[arrow]?.line ?? []);
    return isOneWay && own.length > 0 ? [unordered(lines, 'the asynchronous arrow sometimes starts late')] : [];
  });
  return withUnordered(tried.draft, lists);
}

const unordered = (lines: readonly number[], reason: string): string =>
  `  - [${lines.map((line) => scalar(`line ${line}`)).join(', ')}] ${review(`${reason}, so their order is not checked`)}`;

function withUnordered(draft: Draft, lists: readonly string[]): readonly Draft[] {
  const all = new Set([...draft.unordered, ...lists]);
  return all.size === draft.unordered.length ? [] : [{ ...draft, unordered: [...all] }];
}

const unchecked = ({ arrow }: ArrowEntry, unobservable: string, doubt: string): ArrowEntry => ({
  arrow,
  choice: { kind: 'none', seen: null },
  details: { unobservable },
  alternatives: [],
  doubt,
});

/**
 * Marks internal steps as unobservable unless their label is exact. A span that only shares a word with its arrow may
 * record a different step.
 */
function dropInternalSteps(tried: Tried, { problem }: Repairing): readonly Draft[] {
  const steps = tried.draft.entries.filter(
    ({ arrow, choice }) =>
      choice.kind === 'message' && choice.node.kind === 'self' && !problem.labelSimilarity(arrow, choice.node).isExact,
  );
  const reason = 'internal step whose span is not at this position in the sample';
  return changing(tried, steps, (entry) => unchecked(entry, reason, 'skipping this step is not caught'));
}

/** Marks the calls that nothing assigns to a run as unobservable, with their replies and the calls that they lead to. */
function dropOtherTraces({ draft, contract }: Tried, { trace }: Repairing): readonly Draft[] {
  const calls = draft.key.kind === 'traceId' ? callsInOtherTraces(contract, trace) : [];
  const roots = draft.entries
    .filter(({ arrow }) => calls.includes(arrow.drawn.index))
    .flatMap(({ choice }) => choice.seen?.entry ?? []);
  const doubt = 'no fault at this arrow is caught; propagate the trace context to check it';
  const entries = draft.entries.map((entry) =>
    roots.some((root) => root === entry.choice.seen?.entry) ? unchecked(entry, OWN_TRACE, doubt) : entry,
  );
  return withEntries(draft, entries);
}

/**
 * Marks what happens inside a browser as unobservable, if no request can fit it: a click, or a reply that is drawn to
 * the browser although its front end sent the request.
 */
function dropBrowserSteps(tried: Tried, { problem }: Repairing): readonly Draft[] {
  const { entries } = tried.draft;
  const isBrowser = (lifeline: number): boolean =>
    entries.some(({ arrow, choice }) => {
      const isRequest = choice.kind === 'message' && choice.node.reading === undefined && arrow.from === lifeline;
      const item = isRequest ? itemOf(problem, choice.seen) : undefined;
      // A script that plays the browser has another user agent, but follows redirects too.
      return item !== undefined && (isFromBrowser(item.event) || item.redirectedBy !== undefined);
    });
  const steps = entries.filter((entry) => {
    const { from, to, status, template, drawn } = entry.arrow;
    if (problem.tree.flow === undefined || !isOpen(entry) || entry.alternatives.length > 0) return false;
    return status === undefined ? isBrowser(from) && !isTechnical(drawn.text, template) : isBrowser(to);
  });
  const doubt = 'no request fits this arrow, so no fault at it is caught';
  return changing(tried, steps, (entry) => unchecked(entry, 'happens inside the browser', doubt));
}
