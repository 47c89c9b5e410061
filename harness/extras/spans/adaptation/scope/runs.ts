/**
 * Converts span events for `joinRuns` in ../runs/: summarizes each trace, and gives all events of a run one trace ID.
 */
import type { Contract } from '../../../../core/contract/index.ts';
import { describeOmission } from '../../../../core/trace/index.ts';
import { isUnsuccessful } from '../../../../core/checker/matching/outcome.ts';
import { namesStatusCode, statusFits } from '../../../../core/checker/matching/status.ts';
import {
  keyValues,
  messagesOf,
  placesOf,
  runTestOf,
  stepOf,
  joinRuns,
  runNames,
  type Membership,
  type RequestSummary,
  type RunAssignment,
  type Step,
} from '../../runs/index.ts';
import { UNJOINED_RUN } from '../../../../core/checker/summary/joined-runs.ts';
import { valuesOf } from '../../../../core/checker/correlation/echoed-values.ts';
import { messageText } from '../../../../core/checker/summary/arrow-names.ts';
import type { Batch, Draft } from '../batch.ts';
import type { CheckPlan } from '../plan.ts';
import { addGap, withFragments } from './reach.ts';

/** Returns null for a trace that cannot belong to a run. */
export function summarize({ contract, joining }: CheckPlan, drafts: readonly Draft[]): RequestSummary | null {
  const requests = drafts.filter(({ event }) => event.kind !== 'reply');
  const drawn = stepsIn(drafts);
  const steps = drawn.map(({ messages }) => stepOf(contract, messages));
  const values = requests.flatMap(({ event, messages }) => [
    ...messages.flatMap(({ index }) => keyValues(contract, index, event, joining?.placeholder)),
    ...valuesOf(event, joining?.names),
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
    isFailed: replies.some((reply) => isUnsuccessful(reply.event) && !isDrawnStatus(reply)),
    ...(drawn[0] === root && { places: placesOf(contract, root.messages, replies[0]?.messages ?? []) }),
  };
}

const isDrawnStatus = ({ event, messages }: Draft): boolean =>
  messages.some(
    ({ match }) => namesStatusCode(match.status ?? match.orReply?.status, event) && statusFits(match, event),
  );

/** The steps of a trace (see `Step`): its drawn root requests or, if there are none, its drawn stream messages. */
function stepsIn(drafts: readonly Draft[]): readonly Draft[] {
  const drawn = drafts.filter(
    ({ event, cause, messages }) =>
      messages.length > 0 && event.kind !== 'reply' && (cause === undefined || event.span.stream === 'message'),
  );
  const requests = drawn.filter(({ event }) => event.span.stream !== 'message');
  return requests.length > 0 ? requests : drawn;
}

/** Joins the requests of an entire recording. */
export function assignRuns(
  { contract, joining, spans }: CheckPlan,
  requests: readonly RequestSummary[],
): RunAssignment {
  const runs = joinRuns(requests, { names: joining?.names, isRun: runTestOf(contract, requests) });
  const names = runNames(runs);
  const hasLeftovers = runs.some(({ joinedBy }) => joinedBy.length === 0);
  const assignment = new Map<string, Membership[]>();
  for (const [index, { requests: members, joinedBy, guessed, uncertain, disputed }] of runs.entries()) {
    const [byTime, doubts] = [new Set(guessed), { uncertain, disputed }];
    for (const request of members) {
      // An undrawn request that no value joined is left out. HTTP exchanges are kept, since one may be part of a chain
      // of redirects.
      if (joinedBy.length + request.steps.length === 0 && spans?.hasExchanges !== true) continue;
      const name = runs.length === 1 && joinedBy.length === 0 ? undefined : names[index];
      assignment
        .getOrInsertComputed(request.traceId, () => [])
        .push({
          index,
          name,
          isGuessed: byTime.has(request),
          hasLeftovers,
          doubts,
        });
    }
  }
  return assignment;
}

/** The events of one run, trace by trace. */
export interface RunDrafts {
  readonly name: string | undefined;
  readonly hasLeftovers: boolean;
  readonly doubts: Membership['doubts'];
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
  const runs = [...Map.groupBy(members, ({ index }) => index)]
    .sort(([one], [other]) => one - other)
    .map(([, own]) => ({
      name: own[0]?.name,
      hasLeftovers: own[0]?.hasLeftovers === true,
      doubts: own[0]?.doubts ?? { uncertain: [] },
      traces: own.map(({ drafts }) => drafts),
    }));
  return { runs, others: traces.filter((drafts) => membershipsOf(drafts).length === 0) };
}

const GUESSED_RUN =
  'no value connects some requests to this run, and other runs overlap it (record one run at a time, or use a HAR file or --capture)';

const disputedText = (name: string): string =>
  `in time order the requests form correct runs, but "${name}" connects requests of several (if it identifies a run, add \`join: ${name}\` to the binding; otherwise list the values that do)`;

/**
 * Records a gap for each run whose violations may come from joining the wrong traces: another split is possible, or some
 * requests joined no run and a part that could hold their joining value was not recorded.
 */
export function noteUncertainRuns({ gaps, plan: { contract } }: Batch, runs: readonly RunDrafts[]): void {
  for (const { name, hasLeftovers, doubts, traces } of runs) {
    if (doubts.disputed !== undefined) addGap(gaps, name, { reason: disputedText(doubts.disputed.name) });
    if (doubts.uncertain.length > 0)
      addGap(gaps, name, { reason: GUESSED_RUN, arrows: arrowsOf(contract, doubts.uncertain), isMixed: true });
    const drawn = hasLeftovers ? traces.flat().filter(({ messages }) => messages.length > 0) : [];
    const starts = drawn.filter(({ event, messages }) => event.kind === 'call' && messages[0]?.index === 0);
    const [omission] = drawn.flatMap(({ event }) => event.span.omitted ?? []);
    if (omission !== undefined && (name !== undefined || starts.length > 1))
      addGap(gaps, name, { reason: `some requests could not be joined into runs, and ${describeOmission(omission)}` });
  }
}

/** The arrows of these steps, of their replies and effects, and of the fragments that they are in. */
const arrowsOf = (contract: Contract, steps: readonly Step[]): Set<number> =>
  withFragments(
    contract,
    steps.flatMap((step) => messagesOf(contract, step)),
  );

function warnOfGuess({ plan, warnings }: Batch, drafts: readonly Draft[]): void {
  const [step] = stepsIn(drafts);
  if (step === undefined) return;
  const arrow = messageText(plan.contract, step.messages[0]?.index);
  warnings.add(
    {
      key: `${arrow} has no value of its run, so it was assigned by time to one of several runs that overlap`,
      fix: 'to be sure, record one run at a time',
      kind: 'assumed',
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
