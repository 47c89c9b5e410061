/** The one place where findings become an outcome. */
import type { Finding } from './findings.ts';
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
  const effective = findings.filter(({ kind }) => EFFECTS[kind].replaces.includes(found));
  const failing = effective.filter(({ kind }) => EFFECTS[kind].outcome !== 'conforms');
  const finding = failing.find(({ kind }) => kind === 'violation') ?? failing[0] ?? effective[0];
  if (finding === undefined) return { outcome: found };
  return { outcome: EFFECTS[finding.kind].outcome, reason: finding.text, finding };
}

const ALL_BUT_VIOLATES: readonly Outcome[] = ['conforms', 'incomplete', 'inconclusive', 'vacuous'];

/** The outcome that each kind of finding gives, and the outcomes that it may replace. */
const EFFECTS: Readonly<Record<Finding['kind'], { outcome: Outcome; replaces: readonly Outcome[] }>> = {
  violation: { outcome: 'violates', replaces: ALL_BUT_VIOLATES },
  limit: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  ambiguous: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  'begun-before': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  'missing-evidence': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  unfinished: { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  'unused-evidence': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  'needs-review': { outcome: 'inconclusive', replaces: ALL_BUT_VIOLATES },
  'partly-checked': { outcome: 'inconclusive', replaces: ['conforms'] },
  'declared-loss': { outcome: 'incomplete', replaces: ALL_BUT_VIOLATES },
  unreached: { outcome: 'incomplete', replaces: ALL_BUT_VIOLATES },
  'nothing-matched': { outcome: 'vacuous', replaces: ['conforms', 'incomplete', 'vacuous'] },
  'tests-not-run': { outcome: 'vacuous', replaces: ['conforms', 'incomplete', 'vacuous'] },
  excused: { outcome: 'conforms', replaces: ['conforms', 'incomplete'] },
  'possible-run': { outcome: 'conforms', replaces: ['conforms'] },
  'possible-runs': { outcome: 'conforms', replaces: ['conforms'] },
};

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
