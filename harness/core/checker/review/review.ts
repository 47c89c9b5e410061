/** Corrects the findings of a partition for what the recording could not show, and adds the related warnings. */
import { printStatusRule, type Contract } from '../../contract/index.ts';
import { hasSelfEvidentViolation, instanceWithMissingEvidence, type InstanceVerdict } from '../../verdict/index.ts';
import { errorOf } from '../matching/error-replies.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import type { FoundRuns, RecordingDoubts } from '../../source.ts';
import { messageSubjects, messageText } from '../summary/arrow-names.ts';
import type { Findings } from '../summary/findings.ts';
import { firstRequestOf, hasUnsettledEntry } from '../summary/unsettled.ts';
import { warnOfOutcomes } from './outcomes.ts';
import { warnOfRepeatedItems } from './repeated-items.ts';
import { warnOfFailureFields } from './reply-fields.ts';
import { reportUnawaited } from './report-unawaited.ts';
import { warnOfDifferentValues, warnOfSwallowedErrors } from './unexplained.ts';
import { warnOfPlan, warnOfRepeatedWrites, warnOfUncomparedValues } from './warnings.ts';

const OTHER_REQUEST = 'this may be another request, because the first arrow needs review';

/** A trace without gaps, apart from the events that its reader reported as lost. */
const NO_DOUBTS: RecordingDoubts = {
  ofMatching: () => undefined,
  ofViolation: (_instance, _events, loss) => loss,
  ofPass: () => undefined,
  codeSitesOf: () => [],
  warn: () => undefined,
};

/** Returns the findings with reviewed instances and with `counted` warnings. */
export function reviewFindings(found: FoundRuns, findings: Findings): Findings {
  const { plan, warnings } = found;
  const eventsOf = instanceEvents(findings);
  const checked = reportUnawaited(found, findings, eventsOf);
  const doubts = found.doubtsOf?.(findings) ?? NO_DOUBTS;
  // Any request that makes one of the known calls is then an instance, and need not make the others.
  const isUnscoped =
    hasUnsettledEntry(plan.contract) &&
    plan.spans?.instrumented.has(firstRequestOf(plan.contract)?.from ?? null) !== false;
  const review = (instance: InstanceVerdict): InstanceVerdict => {
    if (isUnscoped && instance.violations.some(({ kind }) => kind === 'missing'))
      return instanceWithMissingEvidence(instance, OTHER_REQUEST);
    if (instance.outcome === 'violates') return reviewFailure(found, instance, eventsOf(instance), doubts);
    if (instance.outcome !== 'conforms') return instance;
    const why = doubts.ofPass(() => eventsOf(instance));
    return why === undefined ? reviewPass(found, instance) : instanceWithMissingEvidence(instance, why);
  };
  const instances = checked
    .map((one) =>
      withDoubtfulMatch(
        one,
        doubts.ofMatching(one, () => eventsOf(one)),
      ),
    )
    .map(review)
    .map((one) => {
      const codeSites = one.outcome === 'conforms' ? [] : doubts.codeSitesOf(one, () => eventsOf(one));
      return codeSites.length === 0 ? one : { ...one, codeSites };
    });
  doubts.warn();
  if (findings.inside.length > 0) warnOfPlan(found);
  warnOfRepeatedWrites(found, findings.inside);
  warnOfRepeatedItems(found, findings.inside);
  warnOfUncomparedValues(found, findings.inside);
  warnOfDifferentValues(found, findings.inside);
  warnOfSwallowedErrors(found, findings);
  warnOfFailureFields(found, findings, eventsOf);
  warnOfOutcomes(found, findings.inside);
  warnOfUnseenCalls(found, instances);
  return { ...findings, instances, counted: [...(findings.counted ?? []), ...warnings.list] };
}

/** This covers every violation, even a wrong status, because the event may have matched the wrong arrow. */
function withDoubtfulMatch(instance: InstanceVerdict, doubt: string | undefined): InstanceVerdict {
  if (doubt === undefined || instance.outcome === 'inconclusive') return instance;
  const [first] = instance.violations;
  const reason = first === undefined ? doubt : `${doubt}; in the recorded part, ${first.text}`;
  return instanceWithMissingEvidence({ ...instance, violations: [] }, reason);
}

type EventsOf = (instance: InstanceVerdict) => readonly MatchedEvent[];

/** Looks up the matched events that carry an instance's key, together with the rest of their traces. */
function instanceEvents({ contract, inside }: Findings): EventsOf {
  let byTrace: ReadonlyMap<string | undefined, readonly MatchedEvent[]> | undefined;
  let byValue: typeof byTrace;
  const name = contract.key.at(-1);
  return ({ key }) => {
    const traces = (byTrace ??= Map.groupBy(inside, ({ sourced }) => sourced.event.traceId));
    if (name === undefined) return traces.get(key[TRACE_KEY]) ?? [];
    const keyed = (byValue ??= Map.groupBy(inside, ({ values }) => values.get(name))).get(key[name]) ?? [];
    const traceIds = new Set(keyed.map(({ sourced }) => sourced.event.traceId));
    return traceIds.has(undefined) ? keyed : [...traceIds].flatMap((id) => traces.get(id) ?? []);
  };
}

function reviewPass(
  { plan: { contract, unobservable, losses } }: FoundRuns,
  instance: InstanceVerdict,
): InstanceVerdict {
  const silent = [...unobservable].find(
    ([message, why]) => why.silent !== undefined && isRequired(contract, message, instance),
  );
  const reason =
    losses[0] ??
    (silent === undefined
      ? undefined
      : `${silent[1].reason}, so ${messageText(contract, silent[0])} could not be checked`);
  return reason === undefined ? instance : instanceWithMissingEvidence(instance, reason);
}

/** Warns about each call that a run needs, and that the recording may simply be unable to show. */
function warnOfUnseenCalls(
  { plan: { contract, unobservable }, warnings }: FoundRuns,
  runs: readonly InstanceVerdict[],
): void {
  for (const [message, { mayBeLost }] of unobservable)
    if (mayBeLost === true && runs.some((run) => isRequired(contract, message, run)))
      warnings.add({
        key: `${messageText(contract, message)} was not seen: it was not sent, or it is no HTTP request`,
        kind: 'unread-arrow',
        subjects: messageSubjects(contract, message),
      });
}

/**
 * Whether the instance took the branch that contains this unobservable message, so that the message should have
 * happened.
 */
function isRequired({ messages, fragments = [] }: Contract, message: number, { taken }: InstanceVerdict): boolean {
  const arrow = messages[message]?.drawn ?? -1;
  const siblings = fragments.flatMap(({ operands }) => operands).find(({ arrows }) => arrows.includes(arrow))?.arrows;
  if (siblings === undefined || siblings.some((one) => one in taken)) return true;
  const fragment = fragments.find(({ operands }) => operands.some(({ arrows }) => arrows === siblings));
  if (fragment?.kind === 'alt')
    return fragment.outer === null && !fragment.operands.some(({ arrows }) => arrows.some((one) => one in taken));
  return fragment?.outer === null && !['opt', 'loop', 'break'].includes(fragment.kind);
}

function reviewFailure(
  found: FoundRuns,
  instance: InstanceVerdict,
  events: readonly MatchedEvent[],
  doubts: RecordingDoubts,
): InstanceVerdict {
  const { violations } = instance;
  const loss = violations.some(({ kind }) => kind === 'missing' || kind === 'wrong-participant')
    ? found.plan.losses[0]
    : undefined;
  const why = doubts.ofViolation(instance, events, loss);
  if (why === undefined || hasSelfEvidentViolation(instance)) {
    offerEntryStatus(found, events);
    return instance;
  }
  return instanceWithMissingEvidence(instance, `${why}; in the recorded spans, ${violations[0]?.text ?? ''}`);
}

function offerEntryStatus(
  { plan: { contract, entries, shape }, warnings }: FoundRuns,
  events: readonly MatchedEvent[],
): void {
  if (shape !== 'tree' || contract.entryStatus !== undefined) return;
  const replies = contract.messages.filter(({ replyOf }) => entries.has(replyOf ?? -1));
  const failed = events.find(
    (event) =>
      errorOf(event.sourced.event) !== null &&
      replies.some(({ index }) => candidatesOfEvent(event).includes(index)) &&
      event.messages.every((message) => contract.messages[message]?.match.status === undefined),
  );
  if (failed === undefined) return;
  const statuses = [
    ...new Set(replies.map(({ match: { status } }) => (status === undefined ? 'OK' : printStatusRule(status)))),
  ];
  const value = statuses.length > 1 ? `[${statuses.join(', ')}]` : statuses.join();
  const fix = `if the diagram is not meant to cover such requests, add \`entryStatus: ${value}\` to the binding`;
  warnings.add(
    {
      key: 'a request returned an error that the diagram does not show',
      fix,
      kind: 'entry-status',
    },
    failed.sourced,
  );
}
