/** The one place where findings become an outcome. */
import type { Finding, Note } from './findings.ts';
import { DECIDING, INFORMING, type Deciding } from './kinds.ts';
import type { InstanceVerdict, Outcome, Violation } from './types.ts';

/** An outcome, with the finding that explains it and that finding's text. */
export interface Decision {
  readonly outcome: Outcome;
  readonly reason?: string;
  readonly finding?: Finding;
}

/**
 * Decides the outcome of a run, a diagram or a whole check. `found` is the outcome without these findings, such as the
 * monitor's. Of the findings that may replace it, a violation decides, or else the first that prevents a pass.
 *
 * For example, a limit makes a conforming diagram inconclusive, and leaves one that violates as it is.
 */
export function decide(findings: readonly Finding[], found: Outcome = 'conforms'): Decision {
  const effective = findings.filter((one) => changeBy(one).replaces.includes(found));
  const failing = effective.filter((one) => changeBy(one).outcome !== 'conforms');
  const finding = failing.find(({ kind }) => kind === 'violation') ?? failing[0] ?? effective[0];
  if (finding === undefined) return { outcome: found };
  return { outcome: changeBy(finding).outcome, reason: finding.text, finding };
}

/** What a note does to a pass. */
export const effectOf = ({ kind }: Note): 'blocks' | 'assumes' | 'informs' =>
  isKeyOf(INFORMING, kind) ? INFORMING[kind] : 'blocks';

function changeBy({ kind }: Finding): Deciding {
  if (isKeyOf(DECIDING, kind)) return DECIDING[kind];
  return { outcome: 'inconclusive', replaces: isKeyOf(INFORMING, kind) ? [] : ['conforms'] };
}

const isKeyOf = <Table extends object>(table: Table, kind: PropertyKey): kind is keyof Table => kind in table;

/** The verdict of a run or a diagram after one more finding. It is the same object if the finding changes nothing. */
export function withFinding<Verdict extends Decision>(verdict: Verdict, finding: Finding): Verdict {
  const decision = decide([finding], verdict.outcome);
  return decision.finding === undefined ? verdict : { ...verdict, ...decision };
}

/** Adds the violations of a rule that is checked beside the monitor, such as a count. */
export function withViolations(run: InstanceVerdict, added: readonly Violation[]): InstanceVerdict {
  if (added.length === 0) return run;
  const findings = added.map(({ text }): Finding => ({ kind: 'violation', text }));
  const { outcome } = decide(findings, run.outcome);
  return { ...run, outcome, violations: [...run.violations, ...added] };
}

/** Withdraws the violations of a run, because the finding may explain them. No finding does that by itself. */
export const withoutViolations = (run: InstanceVerdict, finding: Finding): InstanceVerdict => ({
  ...run,
  violations: [],
  ...decide([finding]),
});

/** A run without events, to which a stage adds its finding or its violations. */
export const EMPTY_RUN: InstanceVerdict = {
  key: {},
  run: 1,
  outcome: 'vacuous',
  events: 0,
  violations: [],
  expected: [],
  excerpt: [],
  taken: {},
};
