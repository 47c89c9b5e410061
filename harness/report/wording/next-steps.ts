/** What to do about a diagram that does not conform. The terminal and the page show the same steps. */
import { someOf } from '../../core/base/text/index.ts';
import {
  unsettledArrows,
  type ArrowVerdict,
  type SpecVerdict,
  type Violation,
  hasNote,
  settlementHeading,
} from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { differenceNotes } from './differences.ts';
import { adviceOn } from './likely-cause.ts';
import { isUnfinished } from '../scenarios/scenario-totals.ts';
import type { ReportInput, TextOptions } from '../types.ts';

/** A `hint` names another way out, and stands before the steps. */
export type NextStep =
  | { readonly kind: 'hint'; readonly text: string }
  | {
      readonly kind: 'step';
      readonly text: string;
      /** A command to run, or lines to paste into a file. */
      readonly lines: readonly string[];
      /** What is no longer checked after the step. */
      readonly cost?: string;
    };

const LINES_MAX = 8;

/** The topic of a violation, and how to allow that behavior. */
const HINTS = [
  ['ignored-error', 'if this call may fail, give its arrow "{ mayFail: REASON }" in the binding'],
  ['stale', 'if a member may lag, write read: { command: ..., eventually: true } in the config'],
] as const;

/** Other diagrams get advice about a loop only from the checker, which has tried it. */
const HINTS_FOR_CALLS = [
  ['open-iteration', 'if iterations may overlap, end the label of the loop with "in parallel"'],
  ...HINTS,
] as const;

const hintsFor = ({ isOfCalls }: SpecVerdict): readonly (readonly [Violation['topic'], string])[] =>
  isOfCalls === true ? HINTS_FOR_CALLS : HINTS;

/** The options for the advice of a report. The diagrams of a level are not the user's to update. */
export const adviceOptions = ({ text, scenario }: ReportInput): TextOptions => ({
  ...text,
  hasOwnNextStep: scenario?.levels !== undefined,
});

/** The next steps for a diagram, without its remedies. */
export function nextSteps(spec: SpecVerdict, causes: readonly Cause[], options: TextOptions): readonly NextStep[] {
  if (spec.waiver !== undefined || spec.outcome === 'conforms') return [];
  if (options.hasOwnNextStep === true) return settlingStep(spec) ?? [];
  return settlingStep(spec) ?? gridStep(spec) ?? bindStep(spec, options) ?? adviceFor(spec, causes, options);
}

const step = (text: string, command?: string): readonly NextStep[] => [
  { kind: 'step', text, lines: [command ?? []].flat() },
];

/** Undefined unless only notes prevent a pass. */
const settlingStep = ({ settlement }: SpecVerdict): readonly NextStep[] | undefined =>
  settlement && [
    {
      kind: 'step',
      text: `correct that or, ${settlementHeading(settlement)}`,
      lines: settlement.lines,
      cost: `then ${settlement.givesUp.join(', and ')}`,
    },
  ];

/** Undefined unless a grid ended before the diagram had a verdict. */
const gridStep = (spec: SpecVerdict): readonly NextStep[] | undefined =>
  isUnfinished(spec) ? step('the grid did not finish this diagram; for its verdict, play the whole grid') : undefined;

/** The end marker is what shows that an endpoint's trace is whole. */
const wholeRunAdvice = ({ lacksEndMarker }: TextOptions): string =>
  lacksEndMarker === true
    ? 'if the run is over, end its trace with {"kind":"end"}, so that a missing message is a violation; or else raise --quiet-period'
    : 'check a trace that covers the whole run';

/** Undefined unless it is open which lines of a log are the arrows. */
function bindStep(spec: SpecVerdict, options: TextOptions): readonly NextStep[] | undefined {
  const { bind, settle } = options.commandsFor?.(spec) ?? {};
  const command = spec.binding === null ? bind : settle;
  if (command === undefined || !hasNote(spec, 'open-lines', 'no-lines')) return undefined;
  return step('say which lines are which arrow', command);
}

/** `review` offers recorded calls, and knows no kinds of object. */
const reviewStep = (
  { isOfAnyKind }: SpecVerdict,
  { explain, settle }: { readonly explain?: string | undefined; readonly settle?: string | undefined },
): readonly [text: string, command: string | undefined] =>
  isOfAnyKind
    ? ['reword each arrow that needs review, and see how it is read', explain]
    : ['say which call each arrow that needs review means', settle];

function adviceFor(spec: SpecVerdict, causes: readonly Cause[], options: TextOptions): readonly NextStep[] {
  const commands = options.commandsFor?.(spec) ?? {};
  const { stories = [] } = commands;
  if (spec.outcome === 'inconclusive' && unsettledArrows(spec).length > 0) return step(...reviewStep(spec, commands));
  const lines = (arrows: readonly (ArrowVerdict | undefined)[]): string => {
    const own = [...new Set(arrows.flatMap((arrow) => arrow?.line ?? []))].sort((one, other) => one - other);
    return own.length === 0 ? '' : ` (line${own.length === 1 ? '' : 's'} ${someOf(own.map(String), LINES_MAX)})`;
  };
  if (stories.length > 0 && (spec.outcome === 'violates' || spec.outcome === 'incomplete')) {
    const starts = lines(stories.map((arrow) => spec.arrows[arrow]));
    return step(
      `if these are separate sections${starts}, bind them, or else fix the code or the diagram`,
      commands.bind,
    );
  }
  switch (spec.outcome) {
    case 'violates': {
      const violated = causes.filter(({ outcome }) => outcome === 'violates');
      const byCause = Map.groupBy(violated, (cause) => adviceOn(spec, cause, commands.review !== undefined));
      const hint = hintsFor(spec).flatMap(([topic, text]) =>
        violated.some(({ instances }) => instances[0].violations[0]?.topic === topic) ? text : [],
      );
      const steps = [...byCause].flatMap(([{ text, command }, own]) =>
        step(text + (byCause.size > 1 ? lines(own.map(({ arrow }) => arrow)) : ''), command && commands[command]),
      );
      return [...[...hint, ...differenceNotes(spec)].map((text) => ({ kind: 'hint' as const, text })), ...steps];
    }
    case 'incomplete':
      if (spec.hasLostCalls === true)
        return step(
          spec.isOfCalls === true
            ? 'the code may have dropped this call; restore it or its test, or else remove its arrow from the diagram'
            : 'the code may have dropped this call; restore it, its test or its recording, or else remove it from "checked" in the binding',
        );
      if (spec.partialRun !== undefined)
        return step('run all tests; to forget those that no longer run, add --update-lock to --all-tests');
      return step(
        spec.isOfCalls === true
          ? 'add a test that reaches these arrows, or mark them unobservable in the binding'
          : wholeRunAdvice(options),
      );
    case 'inconclusive':
      return step('this is neither a pass nor a violation; remove the cause above and check again');
    case 'vacuous':
      if (spec.isOfCalls === true)
        return step('if the tests do run this flow, say which call each arrow means', commands.settle);
      // A suggested binding is the better next step.
      if (commands.explain === undefined || (options.suggestions ?? []).length > 0) return [];
      return step('check that the run exercises this flow, and see which events the diagram expects', commands.explain);
    case 'conforms':
      return [];
  }
}
