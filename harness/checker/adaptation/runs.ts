/**
 * Converts span events for `joinRuns` in ../runs/: summarizes each trace, and gives all events of a run one trace ID.
 */
import type { Contract } from '../../contract/index.ts';
import { describeOmission } from '../../trace/index.ts';
import { groupBy } from '../base/group-by.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import { contentOf } from '../matching/content.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { perContract } from '../matching/per-contract.ts';
import { placeholderValues } from '../matching/placeholder-values.ts';
import { maxOccurrences } from '../matching/reply-limits.ts';
import { joinRuns } from '../runs/join.ts';
import { runNames, UNJOINED_RUN } from '../runs/names.ts';
import type { Membership, RequestSummary, RunAssignment, Step } from '../runs/types.ts';
import { valuesOf, type EchoedValue } from '../runs/values.ts';
import { messageText } from '../summary/arrow-names.ts';
import type { Batch, Draft } from './batch.ts';
import type { CheckPlan } from './plan.ts';

const stepsOf = perContract(() => new Map<string, Step>());
const contentsOf = perContract(({ messages }) => messages.map(({ match }) => contentOf(match)));

/** Returns null for a trace that cannot belong to a run. */
export function summarize({ contract, joining }: CheckPlan, drafts: readonly Draft[]): RequestSummary | null {
  const requests = drafts.filter(({ event }) => event.kind !== 'reply');
  const steps = stepsIn(drafts).map((draft) => stepOf(contract, draft));
  const values = requests.flatMap((draft) => [
    ...keyValues(contract, joining?.placeholder, draft),
    ...valuesOf(draft.event, joining?.names),
  ]);
  const [root] = drafts;
  if (root === undefined || (steps.length + values.length === 0 && root.event.span.isExchange !== true)) return null;
  const startMs = root.event.time ?? 0;
  const replies = drafts.filter(({ event, cause }) => event.kind === 'reply' && cause === root);
  return {
    traceId: root.event.traceId ?? '',
    startMs,
    endMs: replies[0]?.event.time ?? startMs,
    steps,
    values,
    isFailed: replies.some(({ event }) => isUnsuccessful(event)),
  };
}

/** The steps of a trace (see `Step`): its drawn root requests or, if there are none, its drawn stream messages. */
function stepsIn(drafts: readonly Draft[]): readonly Draft[] {
  const drawn = drafts.filter(
    ({ event, cause, messages }) =>
      messages.length > 0 && event.kind !== 'reply' && (cause === undefined || event.span.stream === 'message'),
  );
  const requests = drawn.filter(({ event }) => event.span.stream !== 'message');
  return requests.length > 0 ? requests : drawn;
}

function stepOf(contract: Contract, { messages }: Draft): Step {
  const indexes = messages.map(({ index }) => index);
  return getOrCompute(stepsOf(contract), indexes.join(), () => ({
    first: Math.min(...indexes),
    last: Math.max(...indexes),
    max: maxOccurrences(contract.term, new Set(indexes)) * (1 + (messages[0]?.retry?.max ?? 0)),
  }));
}

/**
 * The event's values for the placeholder that would have been the key. They may join traces even if they do not look
 * like IDs.
 */
function keyValues(contract: Contract, name: string | undefined, { event, messages }: Draft): EchoedValue[] {
  if (name === undefined) return [];
  return messages.flatMap(({ index }) => {
    const inQuery = placeholderValues(contract, index, event).find(
      ({ placeholder, forms }) => forms.length > 0 && contract.placeholders?.[placeholder]?.name === name,
    );
    const text = contentsOf(contract)[index]?.(event)?.get(name) ?? inQuery?.text;
    return text === undefined ? [] : [{ text, name, isSent: true, isUnique: true, isAmbient: false }];
  });
}

/** Joins the requests of an entire recording. */
export function assignRuns({ joining, spans }: CheckPlan, requests: readonly RequestSummary[]): RunAssignment {
  const runs = joinRuns(requests, joining?.names);
  const names = runNames(runs);
  const hasLeftovers = runs.some(({ joinedBy }) => joinedBy.length === 0);
  const assignment = new Map<string, Membership[]>();
  for (const [index, { requests: members, joinedBy, guessed }] of runs.entries())
    for (const request of members) {
      // An undrawn request that no value joined is left out. HTTP exchanges are kept, since one may be part of a chain
      // of redirects.
      if (joinedBy.length + request.steps.length === 0 && spans?.hasExchanges !== true) continue;
      const name = runs.length === 1 && joinedBy.length === 0 ? undefined : names[index];
      getOrCompute(assignment, request.traceId, () => []).push({
        index,
        name,
        isGuessed: guessed.includes(request),
        hasLeftovers,
      });
    }
  return assignment;
}

/** The events of one run, trace by trace. */
export interface RunDrafts {
  readonly name: string | undefined;
  readonly hasLeftovers: boolean;
  /** How many of the run's drawn requests were assigned by time, although another run was active too. */
  readonly guessed: number;
  readonly traces: readonly (readonly Draft[])[];
}

/** Groups traces by run. `others` belong to none. */
export function groupByRun(
  batch: Batch,
  traces: readonly (readonly Draft[])[],
): { readonly runs: readonly RunDrafts[]; readonly others: readonly (readonly Draft[])[] } {
  const { plan } = batch;
  const assignment =
    plan.runs ??
    assignRuns(
      plan,
      traces.flatMap((drafts) => summarize(plan, drafts) ?? []),
    );
  const membershipsOf = ([root]: readonly Draft[]): readonly Membership[] =>
    assignment.get(root?.event.traceId ?? '') ?? [];
  const startOf = ([root]: readonly Draft[]): number => root?.event.time ?? 0;
  const members = traces
    .toSorted((one, other) => startOf(one) - startOf(other))
    .flatMap((drafts) =>
      membershipsOf(drafts).map((membership, at) => {
        if (membership.isGuessed) warnOfGuess(batch, drafts);
        return { ...membership, drafts: at === 0 ? drafts : copyOf(drafts, `@${membership.index}`) };
      }),
    );
  const runs = [...groupBy(members, ({ index }) => index)]
    .sort(([one], [other]) => one - other)
    .map(([, own]) => ({
      name: own[0]?.name,
      hasLeftovers: own[0]?.hasLeftovers === true,
      guessed: own.filter(({ isGuessed, drafts }) => isGuessed && stepsIn(drafts).length > 0).length,
      traces: own.map(({ drafts }) => drafts),
    }));
  return { runs, others: traces.filter((drafts) => membershipsOf(drafts).length === 0) };
}

const GUESSED_RUN =
  'no value connects some requests to this run, and other runs overlap it (record one run at a time, or use a HAR file or --capture)';

/**
 * Records a gap for each run whose violations may come from joining the wrong traces. That applies if more than one of
 * its requests was assigned by time, or if some requests joined no run and a part that could hold their joining value
 * was not recorded.
 */
export function noteUncertainRuns({ gaps }: Batch, runs: readonly RunDrafts[]): void {
  for (const { name, hasLeftovers, guessed, traces } of runs) {
    if (guessed > 1) gaps.set(name, [{ reason: GUESSED_RUN }]);
    const drawn = hasLeftovers ? traces.flat().filter(({ messages }) => messages.length > 0) : [];
    const starts = drawn.filter(({ event, messages }) => event.kind === 'call' && messages[0]?.index === 0);
    const [omission] = drawn.flatMap(({ event }) => event.span.omitted ?? []);
    if (omission !== undefined && (name !== undefined || starts.length > 1))
      gaps.set(name, [{ reason: `some requests could not be joined into runs, and ${describeOmission(omission)}` }]);
  }
}

function warnOfGuess({ plan, warnings }: Batch, drafts: readonly Draft[]): void {
  const [step] = stepsIn(drafts);
  if (step === undefined) return;
  const arrow = messageText(plan.contract, step.messages[0]?.index);
  warnings.add(
    {
      key: `${arrow} has no value of its run, so it was assigned by time to one of several runs that overlap`,
      fix: 'to be sure, record one run at a time',
      isUnchecked: true,
    },
    step,
  );
}

function copyOf(drafts: readonly Draft[], suffix: string): Draft[] {
  const copies = new Map<Draft | undefined, Draft>();
  for (const draft of drafts) {
    const event = { ...draft.event };
    for (const link of ['id', 'parent', 'replyTo'] as const)
      if (event[link] !== undefined) event[link] = `${event[link]}${suffix}`;
    copies.set(draft, { ...draft, event, cause: copies.get(draft.cause) });
  }
  return [...copies.values()];
}

/** Whether this is the trace ID given to the requests that joined no run. */
export const isUnjoined = (traceId: string | undefined): boolean => traceId === undefined || traceId === UNJOINED_RUN;
