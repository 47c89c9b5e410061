/** Checks the sample with all proposals, and says what to change if it does not pass. */
import { pick } from '../../../core/base/collections/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import type { InstanceVerdict } from '../../../core/verdict/index.ts';
import { sampleCheckOf, type SampleCheck } from '../verify.ts';
import { CHANGE_FINDERS, errorRuleFor, onceRuleFor, type Failure } from './offers.ts';
import { entryOf, NOT_LOGGED, proposedEdit, type Plan, type LogProposal } from './proposal.ts';
import type { Step } from './steps.ts';
import { combined, PASS, type Change, type Edit, type Entry, type Tried } from './trials.ts';

/** A change that was tried, and that helps. */
export interface Offer extends Change {
  readonly passes: boolean;
  readonly sample: SampleCheck;
}

/** The result of a binding with all proposals. */
export interface Diagnosis {
  readonly sample: SampleCheck;
  readonly passes: boolean;
  /** The step whose entry is the likeliest cause of a failure. */
  readonly cause: Step | undefined;
  /** Most runs fail, and without that step the sample passes. */
  readonly isOnlyCause?: boolean;
  readonly offers: readonly Offer[];
  /** The runs of the sample, with their timelines. */
  readonly instances: readonly InstanceVerdict[];
}

/** There are at most so many tries, and together they check at most so many records. */
const [TRIES_MAX, RECORDS_MAX] = [80, 120_000];
const SUSPECTS_MAX = 16;

/** The runs of a binding with open questions would give a misleading first problem. A log has lines, and no calls to count. */
export function sampleOfTry({ verdict }: Pick<Tried, 'verdict'>): SampleCheck {
  const { reason } = verdict;
  const sample = pick(sampleCheckOf(verdict), ['outcome', 'instances', 'conforming', 'problem']);
  return { ...sample, ...(reason !== undefined && { problem: maskText(reason) }) };
}

/** Changes are tried on the first records if those already fail. */
export function diagnose(proposal: LogProposal): Diagnosis {
  const { content, study } = proposal;
  const { trials } = study;
  const base = proposedEdit(proposal);
  const whole = trials.run(content, base, trials.whole, { timelines: true });
  const { instances } = whole.verdict;
  const sample = sampleOfTry(whole);
  if (whole.worth === PASS) {
    const stricter = [...errorRuleFor(proposal), ...onceRuleFor(proposal)];
    const holding = stricter.filter(({ edit }) => trials.run(content, combined(base, edit)).worth === PASS);
    return {
      sample,
      instances,
      passes: true,
      cause: undefined,
      offers: holding.map((one) => ({ ...one, sample, passes: true })),
    };
  }
  const first = trials.run(content, base);
  const [tried, trace] = first.worth === PASS ? [whole, trials.whole] : [first, trials.start];
  let triesLeft = Math.min(TRIES_MAX, RECORDS_MAX / (trace.lines?.log.recordCount ?? 1));
  const tryEdit = (edit: Edit): Tried => (triesLeft-- > 0 ? trials.run(content, combined(base, edit), trace) : tried);
  const failure = { ...tried, proposal, tryEdit };
  const general = CHANGE_FINDERS.flatMap((find) => bestOffer(find(failure), failure));
  const cause = likeliestCause(failure);
  const offers = [
    ...(cause === undefined ? [] : bestOffer(otherLines(cause, proposal), failure).filter(({ passes }) => passes)),
    ...general,
  ];
  const complete = offers.filter(({ passes }) => passes);
  const isOnlyCause =
    cause !== undefined &&
    tried.worth < 0.5 &&
    trials.run(content, combined(base, entryEdit(cause.step, NOT_LOGGED)), trace).worth === PASS;
  return {
    sample,
    instances,
    passes: false,
    cause: cause?.step,
    isOnlyCause,
    offers: complete.length > 0 ? complete : offers,
  };
}

/** A change helps if it settles at least half of the runs that fail, or all that still blocks a pass. */
function bestOffer(changes: readonly Change[], { worth, tryEdit }: Failure): readonly Offer[] {
  const helpful = changes
    .map((change) => ({ change, ...tryEdit(change.edit) }))
    .filter((one) => one.worth > worth && one.worth >= (1 + worth) / 2);
  return helpful
    .sort((one, other) => other.worth - one.worth)
    .slice(0, 1)
    .map((one) => ({ ...one.change, sample: sampleOfTry(one), passes: one.worth === PASS }));
}

const entryEdit = (step: Step, entry: Entry): Edit => ({ entries: new Map([[step, entry]]), settings: [] });

/** The entry without which most runs conform. Of equal ones, it is the one at which runs fail. */
function likeliestCause({ proposal, verdict, worth, tryEdit }: Failure): Plan | undefined {
  const blamed = verdict.instances.flatMap(({ violations }) => violations[0]?.arrow ?? []);
  const blameOf = ({ step }: Plan): number => blamed.filter((arrow) => step.arrows.includes(arrow)).length;
  const checked = proposal.plans.filter(({ statements, given }) => statements.length > 0 || given.kind === 'line');
  const suspects = checked.sort((one, other) => blameOf(other) - blameOf(one)).slice(0, SUSPECTS_MAX);
  const rated = suspects.map((plan) => ({ plan, gain: tryEdit(entryEdit(plan.step, NOT_LOGGED)).worth - worth }));
  const helpful = rated.filter(({ gain }) => gain > 0).sort((one, other) => other.gain - one.gain);
  return helpful[0]?.plan ?? suspects.find((plan) => blameOf(plan) > 0);
}

/** Each other line in place of a step's own, and beside it. `skipping capture` would make any run conform. */
function otherLines({ step, statements, choices }: Plan, proposal: LogProposal): readonly Change[] {
  const { study, plans } = proposal;
  const taken = new Set(plans.flatMap((plan) => plan.statements));
  const others = choices
    .map(({ statement }) => statement)
    .filter((statement) => !taken.has(statement) && statement.isAlarmed === step.isFailure);
  return others
    .flatMap((other) => [[other], [...statements, other]])
    .map((own) => ({
      name: `${study.drawnLineOf(step)}=${own.map(({ example }) => study.numberOf(example)).join()}`,
      edit: entryEdit(step, entryOf(own, proposal)),
      effect: `those lines are "${step.text}"`,
    }));
}
