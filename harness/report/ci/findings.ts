import { counted } from '../../core/base/text/index.ts';
import { gateOutcome, isUncheckedCall, type SpecVerdict } from '../../core/verdict/index.ts';
import { causeLine, causesOf } from '../failures/causes.ts';
import { bothRuns, type RunLine } from '../failures/example-rows.ts';
import { withCountRuns } from '../html/count-runs.ts';
import { isSkippedAfterViolation } from '../scenarios/scenario-totals.ts';
import {
  checkedCount,
  conformsInPart,
  coverageGate,
  instanceName,
  instanceNoun,
  OUTCOME_MEANING,
  siteText,
  specHead,
  specNames,
  VIOLATION_WORDS,
  waiverText,
} from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';

/** One problem at one source location, as SARIF, GitHub annotations and the Markdown summary list it. */
export interface Finding {
  /** A violation kind, an outcome or a diagnostic code. */
  readonly rule: string;
  readonly ruleDescription: string;
  /** There is an `error` exactly when the exit code is not 0. */
  readonly level: 'error' | 'note';
  /** The name of the diagram. */
  readonly subject: string;
  readonly message: string;
  readonly detail?: string;
  /** The errors and code locations of the example, one line each. */
  readonly sites?: readonly string[];
  /** The events of the example and of the other run, if they break a rule together. */
  readonly runs?: readonly RunLine[];
  /** The number of instances with this problem. */
  readonly count?: number;
  /** Counts the instances that the other findings of its diagram leave out. It is not a cause of its own. */
  readonly isRemainder?: boolean;
  readonly location: { readonly file: string; readonly line: number; readonly column: number } | undefined;
}

/** The name of a source that is no file, such as `<command>` or `<stdin>`. */
const NO_FILE = /^<[a-z]+>$/u;

/** Lists everything that fails the run, followed by the waived problems. */
export function findingsOf(input: ReportInput): readonly Finding[] {
  const { run, errors = [], scenario } = withCountRuns(input);
  const names = specNames(run.specs);
  const findings = [
    ...errors.map((error): Finding => ({
      rule: error.code,
      ruleDescription: 'an error prevented a complete check',
      level: 'error',
      subject: error.code,
      message: error.message,
      detail: error.hint,
      location: NO_FILE.test(error.file) ? undefined : error,
    })),
    ...(run.failedInvariants ?? []).map(({ name, message, requirement }): Finding => ({
      rule: name,
      ruleDescription: requirement ?? 'an invariant does not hold',
      level: 'error',
      subject: name,
      message: `failed invariant ${name}: ${message}`,
      location: run.specs[0] && startOf(run.specs[0]),
    })),
    ...run.specs.flatMap((spec, index) => {
      const own = specFindings(spec, names[index] ?? '', scenario !== undefined);
      return isSkippedAfterViolation(spec, run) ? own.map((one): Finding => ({ ...one, level: 'note' })) : own;
    }),
  ];
  const [first] = run.specs;
  const addForRun = (rule: string, ruleDescription: string, message: string): void => {
    findings.push({ rule, ruleDescription, level: 'error', subject: rule, message, location: first && startOf(first) });
  };
  const gate = coverageGate(run);
  if (gate !== null) addForRun('coverage', 'diagram coverage is below the threshold', gate);
  if (failsAsEmpty({ run, errors })) addForRun('vacuous', OUTCOME_MEANING.vacuous, 'no diagram was checked');
  return findings.sort((a, b) => Number(a.level === 'note') - Number(b.level === 'note'));
}

/** Whether the run fails because no diagram counts. A run of only some tests may pass without one. */
export const failsAsEmpty = ({ run, errors = [] }: Pick<ReportInput, 'run' | 'errors'>): boolean =>
  errors.length === 0 && run.exitCode !== 0 && run.specs.every((spec) => gateOutcome(spec) === null);

const startOf = ({ spec, arrows }: SpecVerdict): Finding['location'] =>
  arrows[0] ?? { file: spec.file, line: 1, column: 1 };

function specFindings(spec: SpecVerdict, subject: string, isOfScenario: boolean): readonly Finding[] {
  const { outcome, waiver } = spec;
  const level = (gateOutcome(spec) ?? 'conforms') === 'conforms' ? 'note' : 'error';
  const base = {
    level,
    subject,
    location: startOf(spec),
    rule: outcome,
    ruleDescription: OUTCOME_MEANING[outcome],
  } as const;
  if (waiver?.kind === 'unexpected-pass')
    return [{ ...base, rule: waiver.kind, ruleDescription: 'an expected failure passed', message: waiverText(waiver) }];
  if (conformsInPart(spec)) {
    const location = spec.arrows.find(isUncheckedCall) ?? base.location;
    const ruleDescription = 'a drawn call was not checked';
    return [{ ...base, location, rule: 'in-part', ruleDescription, message: specHead(spec).word + checkedCount(spec) }];
  }
  if (outcome === 'conforms') return [];
  const suffix = waiver === undefined ? '' : ` (${waiverText(waiver)})`;
  const causes = causesOf(spec, { isOfScenario }).map((cause): Finding => {
    const [instance] = cause.instances;
    const [violation] = instance.violations;
    return {
      ...base,
      rule: violation?.kind ?? cause.outcome,
      ruleDescription:
        violation === undefined
          ? OUTCOME_MEANING[cause.outcome]
          : `diagram violated: ${VIOLATION_WORDS[violation.kind]}`,
      message: causeLine(spec, cause) + suffix,
      detail: `Example: ${instanceName(instance)}${violation === undefined ? '' : `: ${violation.text}`}`,
      sites: (instance.codeSites ?? []).map(
        (site) => `${site.isFailed === true ? 'Error' : 'Code'}: ${siteText(spec, site)}`,
      ),
      runs: bothRuns(instance),
      count: cause.instances.length,
      location: cause.arrow ?? base.location,
    };
  });
  const { violates = 0, incomplete = 0, inconclusive = 0, vacuous = 0 } = spec.omitted ?? {};
  const omitted = violates + incomplete + inconclusive + vacuous;
  if (omitted > 0)
    causes.push({
      ...base,
      count: omitted,
      isRemainder: causes.length > 0,
      message: `${counted(omitted, `more failing ${instanceNoun(spec)}`)}, not listed${suffix}`,
    });
  return causes.length > 0 ? causes : [{ ...base, message: (spec.reason ?? OUTCOME_MEANING[outcome]) + suffix }];
}
