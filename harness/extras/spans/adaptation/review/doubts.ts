/** Says why the verdict of a run may be due to a gap in its spans. */
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';
import type { MatchedEvent } from '../../../../core/checker/matching/matcher.ts';
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import type { FoundRuns, RecordingDoubts } from '../../../../core/source.ts';
import { arrowsText } from '../../../../core/checker/summary/arrow-names.ts';
import type { Findings } from '../../../../core/checker/summary/findings.ts';
import type { Prepared } from '../prepare.ts';
import { borrowedTimesText } from '../scope/gaps.ts';
import { doubtOfMatching } from '../scope/omissions.ts';
import { mayExplain, type Gap } from '../scope/reach.ts';
import { isUnjoined } from '../scope/runs.ts';
import { codeSitesOf } from './code-sites.ts';
import { noteExceptions, reviewResponses } from './outcome-review.ts';

const NO_KEY =
  'the diagram spans several traces, and no key connects them (record one run at a time, or an ID that its requests share: use a HAR file, --capture, or `parameters` and `instance` in the binding)';

/** Adapted span events as the checker takes them. Their trace IDs say which run each belongs to. */
export const foundRunsOf = (prepared: Prepared): FoundRuns => ({
  ...prepared,
  doubtsOf: (findings) => doubtsOf(prepared, findings),
});

function doubtsOf(prepared: Prepared, findings: Findings): RecordingDoubts {
  const { plan } = prepared;
  const cancelled = reviewResponses(prepared, findings);
  const sitesOf = codeSitesOf(plan.contract, prepared.events);
  const hasOmissions =
    plan.doubt !== undefined || findings.inside.some(({ sourced }) => sourced.event.span?.doubt !== undefined);
  return {
    ofMatching: (instance, events) => (hasOmissions ? doubtOfMatching(plan, instance, events()) : undefined),
    ofViolation: (instance, events, loss) => doubtOfViolation(prepared, instance, events, loss),
    ofPass(events) {
      const [doubt] = cancelled.size === 0 ? [] : events().flatMap((event) => cancelled.get(event) ?? []);
      return doubt ?? gapsOf(prepared, events).find(({ preventsPass }) => preventsPass)?.reason;
    },
    codeSitesOf: (instance, events) => sitesOf(instance, events()),
    warn() {
      noteExceptions(prepared, findings);
      if (findings.inside.length > 0) warnOfGuesses(prepared);
    },
  };
}

/** The gaps of an instance's traces, and then those of the entire recording. */
function gapsOf({ gaps, plan }: Prepared, events: () => readonly MatchedEvent[]): readonly Gap[] {
  const traces = gaps.size === 0 ? [] : [...new Set(events().map(({ sourced }) => sourced.event.traceId))];
  return [...traces.flatMap((id) => gaps.get(id) ?? []), ...(plan.gaps ?? [])];
}

function doubtOfViolation(
  prepared: Prepared,
  instance: InstanceVerdict,
  events: readonly MatchedEvent[],
  loss: string | undefined,
): string | undefined {
  const isOfOrder = instance.violations.every(({ kind }) => kind === 'out-of-order');
  const gaps = gapsOf(prepared, () => events).filter(
    (one) => (isOfOrder || one.isOrderOnly !== true) && mayExplain(one, instance),
  );
  // What a recorder missed may be why the runs could not be separated, so it is the better reason.
  const gap = (gaps.find(({ isMixed }) => isMixed !== true) ?? gaps[0])?.reason;
  const skewed = isOfOrder
    ? events.find(({ sourced }) => sourced.event.span?.hasBorrowedTimes === true)?.sourced.event.from
    : undefined;
  return (
    gap ?? loss ?? (skewed && borrowedTimesText(skewed)) ?? (isUncorrelated(prepared, events) ? NO_KEY : undefined)
  );
}

/** Whether several runs of a multi-request flow may have been mixed up. */
function isUncorrelated({ plan: { shape, contract, entries } }: Prepared, events: readonly MatchedEvent[]): boolean {
  const [first = -1] = entries;
  const starts = events.filter(({ messages }) => messages.includes(first));
  return (
    shape === 'flow' &&
    contract.key.length === 0 &&
    isUnjoined(events[0]?.sourced.event.traceId) &&
    starts.length > Math.max(1, maxOccurrences(contract.term, new Set(starts[0]?.messages)))
  );
}

function warnOfGuesses({ plan, warnings }: Prepared): void {
  const { contract, solidReplies = [] } = plan;
  const replies = solidReplies.flatMap((message) => contract.messages[message]?.drawn ?? []);
  if (replies.length > 0)
    warnings.add({
      key: `these solid arrows match no call, so they were read as replies: ${arrowsText(contract, replies)}`,
      fix: 'to confirm this, draw them dashed or set `reply: true` in the binding',
      kind: 'assumed',
    });
  for (const [server, lifeline] of plan.spans?.guessedServers ?? []) {
    const name = contract.lifelines[lifeline]?.label ?? '';
    const address = server.replace(/:\d{5}$/u, ' on a high port');
    const fix = `to confirm this, add \`participants: { ${JSON.stringify(name)}: ${JSON.stringify(server)} }\` to the binding`;
    const key = `${name} was assumed to be ${address}, because the labels match`;
    warnings.add(address === server ? { key, fix, kind: 'assumed' } : { key, kind: 'advice' });
  }
}
