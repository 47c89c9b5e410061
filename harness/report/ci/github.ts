import { groupsOf } from '../../core/base/collections/index.ts';
import { printable, withoutWorkflowCommands } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import { OUTCOME_MEANING, resultLine, VIOLATION_WORDS } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';
import { findingsOf, type Finding } from './findings.ts';

const MESSAGE_MAX = 1_500;
/** GitHub shows this many annotations of each level for a step, and drops the rest silently. */
const SHOWN_MAX = 10;

/** GitHub Actions workflow commands: one annotation per cause on the diagram's line, then the result of the run. */
export function renderGithub(input: ReportInput): string {
  const causes = distinctCauses(findingsOf(input));
  const ofLevel = (wanted: Finding['level']): Finding[] => causes.filter(({ level }) => level === wanted);
  // The result line is a notice too.
  const shown = [...limited(ofLevel('error'), SHOWN_MAX), ...limited(ofLevel('note'), SHOWN_MAX - 1)];
  const lines = shown.map((finding) => annotation(finding, input));
  return [...lines, `::notice title=asdrawn::${escapeData(resultLine(input))}`, ''].join('\n');
}

const isViolation = ({ rule }: Finding): boolean => rule in VIOLATION_WORDS;

/** Errors and violations come first. A problem that several files share, such as lost spans, becomes one finding that names them. */
function distinctCauses(findings: readonly Finding[]): readonly Finding[] {
  const keyOf = (finding: Finding): string => {
    const { level, rule, message, location } = finding;
    const place = isViolation(finding) && [location?.file, location?.line];
    return JSON.stringify([level, rule, rule === 'vacuous' || message, place]);
  };
  const causes = findings.filter((one) => one.isRemainder !== true);
  return groupsOf(causes, keyOf)
    .map(([first, ...others]): Finding => {
      if (others.length === 0) return first;
      const also = `Also at ${placesOf(others)}`;
      return { ...first, detail: first.detail === undefined ? also : `${first.detail}. ${also}` };
    })
    .sort((a, b) => Number(a.rule in OUTCOME_MEANING) - Number(b.rule in OUTCOME_MEANING));
}

function limited(findings: readonly Finding[], max: number): readonly Finding[] {
  const [next, ...rest] = findings.slice(max - 1);
  if (next === undefined || rest.length === 0) return findings;
  const message = `${counted(rest.length + 1, 'more cause')}: see the job summary`;
  const detail = `At ${placesOf([next, ...rest])}`;
  return [...findings.slice(0, max - 1), { ...next, subject: 'asdrawn', message, detail, location: undefined }];
}

const placesOf = (findings: readonly Finding[]): string =>
  [
    ...new Set(findings.map(({ location, subject }) => (location ? `${location.file}:${location.line}` : subject))),
  ].join(', ');

function annotation(
  { level, subject, message, detail, sites = [], location }: Finding,
  { repositoryPath }: ReportInput,
): string {
  const place =
    location === undefined
      ? ''
      : `file=${escapeProperty(repositoryPath?.(location.file) ?? location.file)},line=${location.line},col=${location.column},`;
  const text = [message, detail ?? [], sites].flat().map(escapeData).join('%0A');
  return `::${level === 'error' ? 'error' : 'notice'} ${place}title=${escapeProperty(subject)}::${text}`;
}

const escapeData = (text: string): string =>
  withoutWorkflowCommands(printable(shortened(text, MESSAGE_MAX))).replaceAll('%', '%25');

const escapeProperty = (text: string): string => escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
