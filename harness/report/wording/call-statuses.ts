/** The words in which every command and report says which drawn calls were checked, and under which policy. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { counted, someAndMore } from '../../core/base/text/index.ts';
import {
  IN_NO_RUN,
  UNDECIDED,
  isUncheckedCall,
  type ArrowVerdict,
  type CallStatus,
  type SpecVerdict,
} from '../../core/verdict/index.ts';

const LINES_MAX = 12;
const NAMES_MAX = 3;

const CALL_STATUS_WORDS: Readonly<Record<CallStatus, string>> = {
  checked: 'checked',
  'needs-review': 'needs review',
  'not-reached': 'never seen',
  mocked: 'mocked',
  'other-sender': 'other sender',
  'not-recorded': 'not recorded',
  unobservable: 'unobservable',
};

/** The word for a call's status. An arrow whose events are in the trace is not called "never seen". */
export const callStatusWord = ({
  callStatus = 'checked',
  reason,
}: Pick<ArrowVerdict, 'callStatus' | 'reason'>): string =>
  [IN_NO_RUN, UNDECIDED].find((word) => word === reason) ?? CALL_STATUS_WORDS[callStatus];

/** `2 of 10 calls checked`. */
export const callCountText = ({ checked, drawn }: NonNullable<SpecVerdict['calls']>): string =>
  `${checked} of ${counted(drawn, 'call')} checked`;

/** What the reason of an unchecked call adds to the word for its status. The reason of an erratum is about the erratum. */
export function reasonBeyondStatus(arrow: ArrowVerdict): string {
  const { reason = '', erratum } = arrow;
  const word = callStatusWord(arrow);
  return reason === word || erratum ? '' : reason.replace(`${word}: `, '');
}

/** One line for each reason why calls were not checked, such as `mocked: lines 5, 7 (behind a mock in every test)`. */
export function uncheckedLines({ spec, arrows }: Pick<SpecVerdict, 'spec' | 'arrows'>): string[] {
  const keyOf = (arrow: ArrowVerdict): string =>
    [callStatusWord(arrow), arrow.file, reasonBeyondStatus(arrow)].join('\n');
  return groupsOf(arrows.filter(isUncheckedCall), keyOf).map((group) => {
    const [first] = group;
    const lines = [...new Set(group.map(({ line }) => String(line)))];
    const place = `${lines.length === 1 ? 'line' : 'lines'} ${someAndMore(lines, LINES_MAX)}`;
    const file = first.file === spec.file ? '' : ` of ${first.file}`;
    const reason = reasonBeyondStatus(first);
    return `${callStatusWord(first)}: ${place}${file}${reason === '' ? '' : ` (${reason})`}`;
  });
}

/** The number of unchecked calls that the coverage does not count. For recorded calls it counts all. */
const countUncovered = ({ arrows, isOfCalls }: SpecVerdict): number =>
  isOfCalls === true
    ? 0
    : arrows.filter(({ callStatus }) => callStatus === 'unobservable' || callStatus === 'not-recorded').length;

/** Follows a percentage of coverage, which would otherwise seem to contradict the count of checked calls. */
export function coverageProviso(spec: SpecVerdict): string {
  const count = countUncovered(spec);
  return count === 0 ? '' : ` without ${counted(count, 'unobservable call')}`;
}

const POLICY_MEANING = {
  binding: 'a binding but no lock, so every test must follow the diagram to its end or to an error',
  diagram: 'no binding and no lock, so an early return or a guessed call blocks a pass',
} as const;

/** One line for each policy other than the lock. It names its diagrams unless all have the same. */
export function policyLines(specs: readonly SpecVerdict[]): string[] {
  const byPolicy = Map.groupBy(specs, ({ policy }) => policy);
  return [...byPolicy].flatMap(([policy, own]) => {
    if (policy === undefined || policy === 'lock') return [];
    const names = own.map(({ spec }) => spec.name);
    const subject = byPolicy.size === 1 ? '' : ` for ${someAndMore(names, NAMES_MAX)}`;
    return `policy${subject}: ${POLICY_MEANING[policy]}; "asdrawn init" writes a lock`;
  });
}
