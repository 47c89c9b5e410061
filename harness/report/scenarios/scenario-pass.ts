/** The wording of a scenario that passed, for a reader who knows Kubernetes but not the terms of bindings and verdicts. */
import { counted, someAndMore } from '../../core/base/text/index.ts';
import { hasUnreadLabel, type RunVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { checkedShare, shareText } from '../wording/checked-share.ts';
import { notCheckedLines } from './scenario-causes.ts';
import { instanceTotal } from '../wording/summary.ts';
import type { ScenarioView } from '../types.ts';

const EXAMPLES_MAX = 2;
const HIDDEN_MAX = 5;
const ATTRIBUTE = /\b(?:k8s|container)(?:\.\w+)+/g;
const LINE_MAX = 160;

/** `16 of 16 arrows checked; the flow ran 3 times`. */
export function checkedText(spec: SpecVerdict): string {
  const runs = instanceTotal(spec) === 1 ? 'once' : `${instanceTotal(spec)} times`;
  return [`${shareText(checkedShare(spec))} checked`, `the flow ran ${runs}`, hiddenText(spec) ?? []].flat().join('; ');
}

/** Names the arrows whose labels were not understood, and those that the trace cannot show. */
export function hiddenText({ arrows }: SpecVerdict): string | undefined {
  const unchecked = arrows.filter(({ status }) => status === 'unobservable');
  const unread = unchecked.filter(hasUnreadLabel);
  const hidden = unchecked.filter((arrow) => !unread.includes(arrow));
  return (
    [...namedAfter('could not read', unread), ...namedAfter('the trace cannot show', hidden)].join('; ') || undefined
  );
}

/** A single arrow also gets its reason. */
function namedAfter(words: string, hidden: SpecVerdict['arrows']): string[] {
  const [first, second] = hidden;
  if (first === undefined) return [];
  const isStep = first.style === 'step';
  const numbers = hidden.map(({ index, line }) => String(isStep ? index + 1 : line));
  const reason = first.reason === undefined ? '' : ` (${first.reason})`;
  const which = second === undefined ? ` ${numbers.join()}${reason}` : `s ${someAndMore(numbers, HIDDEN_MAX)}`;
  return [`${words} ${isStep ? 'step' : 'line'}${which}`];
}

/** `27 invariants, in the scenario "scale down" (4 steps); 3 more were not put to the test (try --fuzz 20)`. */
export function invariantsText({ note, steps, held = [], untested = [], fuzzed }: ScenarioView): string {
  const where = steps.length === 0 ? 'the trace' : `the scenario "${note}" (${counted(steps.length, 'step')})`;
  const next = steps.length > 0 && fuzzed === undefined ? '--fuzz 20' : 'the fuzz command';
  const more = `${untested.length} more ${untested.length === 1 ? 'was' : 'were'}`;
  const rest = untested.length === 0 ? '' : `; ${more} not put to the test (try ${next})`;
  return `${counted(held.length - untested.length, 'invariant')}, in ${where}${rest}`;
}

/** What was not checked, in at most one line. `where` has the whole list. */
export function notCheckedSummary(run: Pick<RunVerdict, 'notChecked'>, where = '--verbose'): readonly string[] {
  const [lines, { notChecked = [] }] = [notCheckedLines(run), run];
  if (lines.length <= 1 && lines.join().length <= LINE_MAX) return lines;
  const rules = notChecked.length === 1 ? '1 rule that needs' : `${notChecked.length} rules that need`;
  const examples = exampleNeeds(notChecked.flatMap(({ needs }) => needs));
  return [`not checked: ${rules} more than this run provides, such as ${examples}; ${where} has the list`];
}

/** What the most checks need. Attributes are preferred, because the system's author can add them. */
function exampleNeeds(needs: readonly string[]): string {
  const attributes = byFrequency(needs.flatMap((need) => need.match(ATTRIBUTE) ?? [])).slice(0, EXAMPLES_MAX);
  if (attributes.length === 0) return byFrequency(needs)[0] ?? '';
  return `the trace ${attributes.length === 1 ? 'attribute' : 'attributes'} ${attributes.join(' and ')}`;
}

const byFrequency = (texts: readonly string[]): string[] =>
  [...Map.groupBy(texts, (text) => text)].sort(([, a], [, b]) => b.length - a.length).map(([text]) => text);
