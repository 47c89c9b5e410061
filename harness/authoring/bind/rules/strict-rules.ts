/** Adds the rules that a sample supports to an inferred binding. Each must also hold for correct runs that the sample lacks. */
import { suggestsError } from '../../../core/base/words/index.ts';
import { checkRuns } from '../../../checking/driver/index.ts';
import { isRetryLabel, readLoopLabel, type Contract, type ContractMessage } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { unsettledArrows, type FragmentCoverage, type SpecVerdict } from '../../../core/verdict/index.ts';
import { isTechnical } from '../contradictions.ts';
import type { Sample } from '../sample.ts';
import { compileLines, verify, type Inferred } from '../verify.ts';
import { comment, scalar, section } from '../yaml-text.ts';
import { withBranchGuards, withBranchStatuses } from './branch-statuses.ts';
import { withJoins } from './joins.ts';
import { withLabelDetails } from './label-details.ts';
import { retryRulesFor } from './retries.ts';
import { review, type Observed, type Rule } from './rule.ts';
import { withSharedValues } from './shared-values.ts';

/** The order matters: `withErrors` depends on the statuses that earlier rules add. */
const RULES: readonly Rule[] = [
  withSharedValues,
  withJoins,
  withLabelDetails,
  withBranchStatuses,
  withBranchGuards,
  withLoopMinimums,
  withAwaitedCalls,
  withErrors,
  withClosedWrites,
];

/** While an arrow needs review, its branch looks like another, and its write would count as undrawn. */
const NEED_ALL_ARROWS: readonly Rule[] = [withBranchStatuses, withBranchGuards, withLoopMinimums, withClosedWrites];

/** Returns the binding with `retry` if the sample needs it, and with each further rule that fails no run of the sample. */
export function withStrictRules(diagram: Diagram, inferred: Inferred, sample: Sample, onCheck?: () => void): Inferred {
  const attempt = (lines: readonly string[]): Inferred | null => {
    onCheck?.();
    const contract = compileLines(diagram, lines);
    return contract && { ...inferred, ...verify(contract, sample.trace), lines };
  };
  let best = withRetries(inferred, sample, attempt);
  if (best.sample.conforming === 0) return best;
  const { contract, sample: before } = best;
  const tried = new WeakMap<readonly string[], Inferred | null>([[best.lines, best]]);
  const tryLines = (lines: readonly string[]): Inferred | null => {
    const found = tried.get(lines) ?? attempt(lines);
    tried.set(lines, found);
    return found?.sample.conforming === before.conforming && found.sample.outcome === before.outcome ? found : null;
  };
  const observed: Observed = {
    contract,
    verdict: checkRuns(contract, sample.trace, { timelines: true }),
    sample,
    tryLines,
  };
  const skipped = unsettledArrows(observed.verdict).length > 0 ? NEED_ALL_ARROWS : [];
  for (const rule of RULES.filter((one) => !skipped.includes(one))) best = tryLines(rule(best.lines, observed)) ?? best;
  return best;
}

function withRetries(
  inferred: Inferred,
  { trace }: Sample,
  attempt: (lines: readonly string[]) => Inferred | null,
): Inferred {
  const failures = ({ sample }: Inferred): number => sample.instances - sample.conforming;
  let best = inferred;
  for (const { retry, ...lists } of retryRulesFor(trace)) {
    const rule = [
      `retry: ${retry} ${review('the sample retries a failed call')}`,
      ...Object.entries(lists).map(([key, list]) => `${key}: [${list.join(', ')}]`),
    ];
    const found = failures(best) === 0 ? null : attempt([...inferred.lines, ...rule]);
    if (found !== null && found.sample.conforming > 0 && failures(found) < failures(best)) best = found;
  }
  return best;
}

/**
 * A loop gets a minimum of one iteration only if at least this many runs entered it. Fewer runs are no evidence that it
 * cannot be empty.
 */
const LOOP_RUNS_MIN = 3;
const MAY_BE_EMPTY =
  /\b(?:while|if|when|optional\w*|any|zero|0|remaining|miss\w*|pending|failed|expired|stale|new|changed|other|further|tools?)\b/iu;

function withLoopMinimums(lines: readonly string[], { verdict }: Observed): readonly string[] {
  const loops = verdict.coverage.fragments.filter(({ kind }) => kind === 'loop');
  const entries = loops.flatMap((loop) => {
    const { min, max } = readLoopLabel(loop.text);
    const isAddressable = loop.text.trim() !== '' && loops.every((other) => other === loop || other.text !== loop.text);
    const runs = runsOf(loop, 'one') + runsOf(loop, 'many');
    if (!isAddressable || min > 0 || MAY_BE_EMPTY.test(loop.text) || runsOf(loop, 'zero') > 0 || runs < LOOP_RUNS_MIN)
      return [];
    return [`  ${scalar(loop.text)}: ${max === null ? '1+' : `1..${max}`} ${review(`never empty in ${runs} runs`)}`];
  });
  return entries.length === 0 ? lines : [...lines, ...section('loops', entries, [])];
}

const runsOf = ({ choices }: FragmentCoverage, kind: 'zero' | 'one' | 'many'): number =>
  choices.find((choice) => choice.kind === kind)?.instances ?? 0;

/**
 * Adds `unawaited: violate` if a nested call has no reply arrow. Otherwise it would be no violation for the caller to
 * send its own reply before that call returns.
 */
function withAwaitedCalls(lines: readonly string[], { contract, verdict, sample }: Observed): readonly string[] {
  const isNested = ({ match: { inside } }: ContractMessage): boolean =>
    inside.kind === 'caller' && inside.call !== null;
  const hasOpenCall = contract.messages.some(
    (message) => hasNoReplyArrow(message) && message.oneWay !== true && isNested(message) && isSeen(verdict, message),
  );
  if (!sample.hasSpans || !hasOpenCall) return lines;
  return [...lines, `unawaited: violate ${review('in the sample, every reply waits for the calls above it')}`];
}

const hasNoReplyArrow = ({ kind, from, to }: ContractMessage): boolean => kind === 'send' && from !== to;
const isSeen = ({ arrows }: SpecVerdict, { drawn }: ContractMessage): boolean => (arrows[drawn]?.events ?? 0) > 0;

function withErrors(lines: readonly string[], { contract, verdict }: Observed): readonly string[] {
  if (verdict.outcome !== 'conforms' || !acceptsErrors(contract)) return lines;
  const unseen = unseenErrorPath(verdict);
  return [
    ...lines,
    unseen === undefined
      ? `errors: violate ${review('the sample has no error that the diagram does not show')}`
      : comment(
          `errors: violate # first name the statuses that lead to line ${unseen}, which the sample does not reach`,
        ),
  ];
}

const acceptsErrors = ({ messages }: Contract): boolean =>
  messages.some(
    (message) => hasNoReplyArrow(message) || (message.kind === 'reply' && message.match.status === undefined),
  );

/**
 * Adds `closed: writes`, which makes undrawn writes violations. It is not enabled while an arrow with a prose label has
 * no event in the sample: that arrow has no pattern, so its write would be reported as undrawn.
 */
function withClosedWrites(lines: readonly string[], { contract, verdict }: Observed): readonly string[] {
  if (verdict.undrawnWrites !== undefined) return lines;
  const unmapped = verdict.arrows.find(({ index, status, text }) =>
    contract.messages.some(
      ({ drawn, kind, from, to, match }) =>
        drawn === index &&
        status === 'unseen' &&
        kind !== 'reply' &&
        from !== to &&
        contract.bound?.includes(index) !== true &&
        !isTechnical(text, match.template),
    ),
  );
  return [
    ...lines,
    unmapped === undefined
      ? `closed: writes ${review('the sample has no write that the diagram does not show')}`
      : comment(`closed: writes # first map line ${unmapped.line}, which the sample does not reach`),
  ];
}

/** Whether a label suggests an error, a retry, or something that is absent or replaced. */
const mayFollowError = (text: string): boolean =>
  suggestsError(text) || isRetryLabel(text) || /\b(?:fall ?back|not?\b|miss|un[a-z]+(?:ed|able)\b)/iu.test(text);

/**
 * The line number of a branch or a repetition that the sample lacks, but that a correct run may take after an error.
 */
function unseenErrorPath({ coverage }: SpecVerdict): number | undefined {
  return coverage.fragments.flatMap(({ kind, text, line, choices }) => {
    if (kind === 'par' || ((kind === 'opt' || kind === 'loop') && !mayFollowError(text))) return [];
    const unseen = choices.filter(
      (choice) => choice.instances === 0 && choice.kind === (kind === 'loop' ? 'many' : 'operand'),
    );
    return unseen.map((choice) => choice.line ?? line);
  })[0];
}
