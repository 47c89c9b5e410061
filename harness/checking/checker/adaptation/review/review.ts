/** Corrects the findings of a partition for what the recording could not show, and adds the related warnings. */
import { AMBIGUOUS_REPLY, printStatusRule, type Contract } from '../../../../diagrams/contract/index.ts';
import {
  hasSelfEvidentViolation,
  instanceWithMissingEvidence,
  type InstanceVerdict,
  type Violation,
} from '../../../verdict/index.ts';
import { groupBy } from '../../../../base/collections/index.ts';
import { errorOf } from '../../matching/error-replies.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { placeholderValues } from '../../matching/placeholder-values.ts';
import { maxOccurrences } from '../../matching/reply-limits.ts';
import { TRACE_KEY } from '../../slicing/slices.ts';
import { arrowsText, messageText } from '../../summary/arrow-names.ts';
import type { Findings } from '../../summary/findings.ts';
import { firstRequestOf, hasUnsettledEntry } from '../../summary/unsettled.ts';
import { excerptAround, quote } from '../../violations/excerpt.ts';
import { codeSitesOf } from './code-sites.ts';
import { borrowedTimesText } from '../scope/gaps.ts';
import { noteExceptions, reviewResponses } from './outcome-review.ts';
import { withDoubts } from '../scope/omissions.ts';
import type { Prepared } from '../prepare.ts';
import { mayExplain, type Gap } from '../scope/reach.ts';
import { isUnjoined } from '../scope/runs.ts';
import { findUnawaited, type Unawaited } from './unawaited.ts';
import { warnOfDifferentValues, warnOfSwallowedErrors } from './unexplained.ts';

const NO_KEY =
  'the diagram spans several traces, and no key connects them (record one run at a time, or an ID that its requests share: use a HAR file, --capture, or `parameters` and `instance` in the binding)';

const OTHER_REQUEST = 'this may be another request, because the first arrow needs review';

/** Returns the findings with reviewed instances and with `counted` warnings. */
export function reviewFindings(prepared: Prepared, findings: Findings): Findings {
  const { plan, warnings } = prepared;
  const eventsOf = instanceEvents(findings);
  const unawaited = findUnawaited(plan.contract, prepared.events, findings.inside);
  const isStrict = plan.contract.unawaited === 'violate';
  if (!isStrict) for (const one of unawaited) warnOfUnawaited(prepared, one);
  const checked = isStrict ? withUnawaited(findings, unawaited, eventsOf) : findings.instances;
  const doubts = reviewResponses(prepared, findings);
  // Any request that makes one of the known calls is then an instance, and need not make the others.
  const isUnscoped =
    hasUnsettledEntry(plan.contract) &&
    plan.spans?.instrumented.has(firstRequestOf(plan.contract)?.from ?? null) !== false;
  const review = (instance: InstanceVerdict): InstanceVerdict => {
    if (isUnscoped && instance.violations.some(({ kind }) => kind === 'missing'))
      return instanceWithMissingEvidence(instance, OTHER_REQUEST);
    if (instance.outcome === 'violates') return reviewFailure(prepared, instance, eventsOf(instance));
    if (instance.outcome !== 'conforms') return instance;
    const [doubt] = doubts.size === 0 ? [] : eventsOf(instance).flatMap((event) => doubts.get(event) ?? []);
    const why = doubt ?? gapsOf(prepared, () => eventsOf(instance)).find(({ preventsPass }) => preventsPass)?.reason;
    return why === undefined ? reviewPass(prepared, instance) : instanceWithMissingEvidence(instance, why);
  };
  const withCodeSites = codeSitesOf(plan.contract, prepared.events);
  const hasOmissions =
    plan.doubt !== undefined || findings.inside.some(({ sourced }) => sourced.event.span?.doubt !== undefined);
  const instances = checked
    .map((one) => (hasOmissions ? withDoubts(plan, one, eventsOf(one)) : one))
    .map(review)
    .map((one) => (one.outcome === 'conforms' || plan.spans === null ? one : withCodeSites(one, eventsOf(one))));
  noteExceptions(prepared, findings);
  if (findings.inside.length > 0) warnOfPlan(prepared);
  warnOfRepeatedWrites(prepared, findings.inside);
  warnOfUncomparedValues(prepared, findings.inside);
  warnOfDifferentValues(prepared, findings.inside);
  warnOfSwallowedErrors(prepared, findings);
  return { ...findings, instances, counted: [...(findings.counted ?? []), ...warnings.list] };
}

type EventsOf = (instance: InstanceVerdict) => readonly MatchedEvent[];

/** Looks up the matched events that carry an instance's key, together with the rest of their traces. */
function instanceEvents({ contract, inside }: Findings): EventsOf {
  let byTrace: ReadonlyMap<string | undefined, readonly MatchedEvent[]> | undefined;
  let byValue: typeof byTrace;
  const name = contract.key.at(-1);
  return ({ key }) => {
    const traces = (byTrace ??= groupBy(inside, ({ sourced }) => sourced.event.traceId));
    if (name === undefined) return traces.get(key[TRACE_KEY]) ?? [];
    const keyed = (byValue ??= groupBy(inside, ({ values }) => values.get(name))).get(key[name]) ?? [];
    const traceIds = new Set(keyed.map(({ sourced }) => sourced.event.traceId));
    return traceIds.has(undefined) ? keyed : [...traceIds].flatMap((id) => traces.get(id) ?? []);
  };
}

/** The gaps of an instance's traces, and then those of the entire recording. */
function gapsOf({ gaps, plan }: Prepared, events: () => readonly MatchedEvent[]): readonly Gap[] {
  const traces = gaps.size === 0 ? [] : [...new Set(events().map(({ sourced }) => sourced.event.traceId))];
  return [...traces.flatMap((id) => gaps.get(id) ?? []), ...(plan.gaps ?? [])];
}

function reviewPass(
  { plan: { contract, unobservable, losses } }: Prepared,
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
  prepared: Prepared,
  instance: InstanceVerdict,
  events: readonly MatchedEvent[],
): InstanceVerdict {
  const { plan } = prepared;
  const { violations } = instance;
  const isOfOrder = violations.every(({ kind }) => kind === 'out-of-order');
  const gaps = gapsOf(prepared, () => events).filter(
    (one) => (isOfOrder || one.isOrderOnly !== true) && mayExplain(one, instance),
  );
  // What a recorder missed may be why the runs could not be separated, so it is the better reason.
  const gap = (gaps.find(({ isMixed }) => isMixed !== true) ?? gaps[0])?.reason;
  const loss = violations.some(({ kind }) => kind === 'missing' || kind === 'wrong-participant')
    ? plan.losses[0]
    : undefined;
  const skewed = isOfOrder
    ? events.find(({ sourced }) => sourced.event.span?.hasBorrowedTimes === true)?.sourced.event.from
    : undefined;
  const why =
    gap ?? loss ?? (skewed && borrowedTimesText(skewed)) ?? (isUncorrelated(prepared, events) ? NO_KEY : undefined);
  if (why === undefined || hasSelfEvidentViolation(instance)) {
    offerEntryStatus(prepared, events);
    return instance;
  }
  return instanceWithMissingEvidence(instance, `${why}; in the recorded spans, ${violations[0]?.text ?? ''}`);
}

/** Whether several runs of a multi-request flow may have been mixed up. */
function isUncorrelated(
  { plan: { spans, shape, contract, entries } }: Prepared,
  events: readonly MatchedEvent[],
): boolean {
  const [first = -1] = entries;
  const starts = events.filter(({ messages }) => messages.includes(first));
  return (
    spans !== null &&
    shape === 'flow' &&
    contract.key.length === 0 &&
    isUnjoined(events[0]?.sourced.event.traceId) &&
    starts.length > Math.max(1, maxOccurrences(contract.term, new Set(starts[0]?.messages)))
  );
}

function offerEntryStatus(
  { plan: { contract, entries, shape }, warnings }: Prepared,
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
    { key: 'a request returned an error that the diagram does not show', fix, isUnchecked: false },
    failed.sourced,
  );
}

function warnOfPlan({ plan, warnings }: Prepared): void {
  const { contract, unobservable, solidReplies = [], shape, losses } = plan;
  const replies = solidReplies.flatMap((message) => contract.messages[message]?.drawn ?? []);
  if (replies.length > 0)
    warnings.add({
      key: `these solid arrows match no call, so they were read as replies: ${arrowsText(contract, replies)}`,
      fix: 'to confirm this, draw them dashed or set `reply: true` in the binding',
      isUnchecked: true,
    });
  const unpaired = contract.notes.flatMap((note) => (note.reason === AMBIGUOUS_REPLY.reason ? note.drawn : []));
  if (unpaired.length > 0)
    warnings.add({
      key: `these replies were not checked: ${arrowsText(contract, unpaired)}`,
      fix: 'draw them in each branch, after their call',
      isUnchecked: true,
    });
  for (const [server, lifeline] of plan.spans?.guessedServers ?? []) {
    const name = contract.lifelines[lifeline]?.label ?? '';
    const address = server.replace(/:\d{5}$/u, ' on a high port');
    const fix = `to confirm this, add \`participants: { ${JSON.stringify(name)}: ${JSON.stringify(server)} }\` to the binding`;
    const key = `${name} was assumed to be ${address}, because the labels match`;
    warnings.add(address === server ? { key, fix, isUnchecked: true } : { key, isUnchecked: false });
  }
  for (const key of losses) warnings.add({ key, isUnchecked: true });
  const silent = [...unobservable].filter(([, why]) => why.silent !== undefined);
  for (const [reason, messages] of groupBy(silent, ([, why]) => why.reason)) {
    const arrows = arrowsText(
      contract,
      messages.flatMap(([message]) => contract.messages[message]?.drawn ?? []),
    );
    const fix =
      messages[0]?.[1].fix ??
      'export its spans, map its service name under `participants`, or mark these arrows `unobservable` in the binding';
    warnings.add({ key: `${reason}, so these arrows were not checked: ${arrows}`, fix, isUnchecked: true });
  }
  if (contract.instance === 'traceId' && shape === 'flow')
    warnings.add({
      key: 'the binding has `instance: traceId`, but some events have no trace ID, so all were checked as one instance',
      fix: 'record "traceId" on every event',
      isUnchecked: true,
    });
  if (contract.entryStatus !== undefined && shape !== 'tree')
    warnings.add({
      key: '`entryStatus` was ignored',
      fix: 'it needs trace IDs and a diagram with one entry request',
      isUnchecked: false,
    });
}

function warnOfRepeatedWrites({ plan: { contract }, warnings }: Prepared, events: readonly MatchedEvent[]): void {
  for (const { rules, sourced } of events) {
    if (rules?.repeatedWrite?.isCertain !== false) continue;
    const [write, call] = [rules.repeatedWrite.message, rules.repeatedWrite.call].map((one) =>
      messageText(contract, one),
    );
    const key = `${write} succeeded in two attempts of ${call}, and may have been repeated for the same item`;
    const fix = 'if that is harmless, set `idempotent: true` for this arrow in the binding';
    warnings.add({ key, fix, isUnchecked: true }, sourced);
  }
}

/** Warns if an event lacks the value of a `same: true` placeholder. `gaps.ts` does the same for spans. */
function warnOfUncomparedValues(
  { plan: { contract, spans }, warnings }: Prepared,
  events: readonly MatchedEvent[],
): void {
  const { placeholders = [] } = contract;
  if (spans !== null || !placeholders.some(({ isRequired }) => isRequired)) return;
  for (const {
    messages: [message = -1],
    sourced,
  } of events)
    for (const { placeholder, forms } of placeholderValues(contract, message, sourced.event))
      if (forms.length === 0 && placeholders[placeholder]?.isRequired === true)
        warnings.add({
          key: `{${placeholders[placeholder].name}} in ${messageText(contract, message)} was not compared, because the event has no value for it`,
          fix: 'capture it in the pattern, or read it with `from`',
          isUnchecked: true,
        });
}

const unawaitedText = (contract: Contract, { callMessage, replyMessage }: Unawaited): string =>
  `the reply ${messageText(contract, replyMessage)} was sent while the call ${messageText(contract, callMessage)} was still open`;

function warnOfUnawaited({ plan, warnings }: Prepared, unawaited: Unawaited): void {
  const fix =
    'if the call must finish first, draw its reply or add `unawaited: violate` to the binding; if not, draw it as an async arrow';
  warnings.add({ key: unawaitedText(plan.contract, unawaited), fix, isUnchecked: true }, unawaited.reply.sourced);
}

/** Adds a violation for each unawaited call to the call's instance, or to a new instance if no key identifies one. */
function withUnawaited(
  { contract, instances }: Findings,
  unawaited: readonly Unawaited[],
  eventsOf: EventsOf,
): readonly InstanceVerdict[] {
  const pending = new Map(unawaited.map((one) => [one.call, one]));
  const arrowOf = (message: number | undefined): number | null => contract.messages[message ?? -1]?.drawn ?? null;
  const fail = (instance: InstanceVerdict, events: readonly MatchedEvent[]): InstanceVerdict => {
    const violations = events
      .flatMap((event) => pending.get(event) ?? [])
      .map((one): Violation => {
        pending.delete(one.call);
        return {
          kind: 'out-of-order',
          arrow: arrowOf(one.replyMessage),
          event: quote(one.reply.sourced),
          mustFollow: arrowOf(one.callMessage),
          expected: [],
          text: unawaitedText(contract, one),
        };
      });
    if (violations[0] === undefined) return instance;
    const excerpt =
      instance.outcome === 'violates'
        ? instance.excerpt
        : excerptAround(events, violations[0].event, ({ messages }) => arrowOf(messages[0]));
    return { ...instance, outcome: 'violates', violations: [...instance.violations, ...violations], excerpt };
  };
  const failed = instances.map((instance) => (pending.size === 0 ? instance : fail(instance, eventsOf(instance))));
  return [...failed, ...[...pending.values()].map(({ call, reply }) => fail(ANONYMOUS, [call, reply]))];
}

const ANONYMOUS: InstanceVerdict = {
  key: {},
  run: 1,
  isUnnamed: true,
  outcome: 'violates',
  events: 0,
  violations: [],
  expected: [],
  excerpt: [],
  taken: {},
};
