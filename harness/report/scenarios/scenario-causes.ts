import type { FailedInvariant, Outcome, QuotedEvent, RunVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { causeLine, causesOf, type Cause } from '../failures/causes.ts';
import { instanceName } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';

const EVENTS_MAX = 8;
const END_OF_TRACE = Number.MAX_SAFE_INTEGER - 1;
const FINAL_STATE = END_OF_TRACE + 1;

/** Explains a failed run whose diagrams all conform. */
export const INVARIANTS_ONLY =
  'The messages are in an order that the diagrams allow. Invariants check their values and effects.';

/** One reason why a scenario failed. */
export interface ScenarioCause {
  readonly kind: 'invariant' | 'spec' | 'stuck';
  readonly outcome: Outcome;
  /** The invariant's name, or the location of the arrow. Empty for a stuck scenario. */
  readonly subject: string;
  readonly message: string;
  /** What the invariant requires, or an instance that violates the diagram. */
  readonly detail?: string;
  /** The last events that led to a failed invariant. */
  readonly events?: readonly QuotedEvent[];
  /** The diagram that failed, and the index of this cause among its causes. */
  readonly origin?: { readonly spec: SpecVerdict; readonly index: number };
}

/**
 * The reasons why a scenario failed, most likely cause first. That is the earliest wrong event, because later ones often
 * follow from it. Missing messages and a wrong final state have no position, and come after it.
 */
export function scenarioCauses({ run }: Pick<ReportInput, 'run'>): readonly ScenarioCause[] {
  const { failedInvariants = [], stuck, specs } = run;
  const invariants = failedInvariants.map((one) => ({
    cause: invariantCause(one),
    position: one.events?.at(-1)?.seq ?? FINAL_STATE,
  }));
  const failures = specs.flatMap((spec) =>
    causesOf(spec, { isOfScenario: true }).map((cause, index) => ({
      cause: specCause(spec, cause, index),
      position: firstPosition(cause),
    })),
  );
  const violations = [...invariants, ...failures.filter(({ cause }) => cause.outcome === 'violates')];
  return [
    ...violations.sort((a, b) => a.position - b.position).map(({ cause }) => cause),
    ...(stuck === undefined ? [] : [{ kind: 'stuck', outcome: 'incomplete', subject: '', message: stuck } as const]),
    ...failures.map(({ cause }) => cause).filter(({ outcome }) => outcome === 'incomplete'),
  ];
}

/** `failed invariant bound-once`, `failed diagram flow.mmd:12`. */
export const causeHeading = ({ kind, outcome, subject }: ScenarioCause): string =>
  kind === 'stuck'
    ? 'the scenario got stuck'
    : `${outcome === 'violates' ? 'failed' : outcome} ${kind === 'spec' ? 'diagram' : kind} ${subject}`;

/** `not checked: settles, which needs a simulation`. Checks that need the same share a line. */
export function notCheckedLines({ notChecked = [] }: Pick<RunVerdict, 'notChecked'>): readonly string[] {
  return [...Map.groupBy(notChecked, ({ needs }) => needs.join(' and '))].map(([needed, checks]) => {
    const names = checks.map(({ name }) => name);
    return `not checked: ${names.join(', ')}, which ${names.length === 1 ? 'needs' : 'need'} ${needed}`;
  });
}

const invariantCause = ({ name, message, requirement, events }: FailedInvariant): ScenarioCause => ({
  kind: 'invariant',
  outcome: 'violates',
  subject: name,
  message,
  ...(requirement !== undefined && { detail: `Required: ${requirement}` }),
  ...(events && { events: events.slice(-EVENTS_MAX) }),
});

const specCause = (spec: SpecVerdict, cause: Cause, index: number): ScenarioCause => ({
  kind: 'spec',
  origin: { spec, index },
  outcome: cause.outcome,
  subject: cause.arrow === undefined ? spec.spec.file : `${cause.arrow.file}:${cause.arrow.line}`,
  message: causeLine(spec, cause),
  detail: `Example: ${instanceName(cause.instances[0])}`,
});

const firstPosition = ({ instances }: Cause): number =>
  instances.reduce((first, { violations }) => Math.min(first, violations[0]?.event?.seq ?? first), END_OF_TRACE);

/** The command that plays the scenario of a report again. */
export const replayOf = ({ run, scenario }: Pick<ReportInput, 'run' | 'scenario'>): string | undefined =>
  run.replay ?? scenario?.replay;
