import { printable } from '../../diagnostics/index.ts';
import { shortened } from '../long-text.ts';
import { resultLine } from '../summary.ts';
import type { ReportInput } from '../types.ts';
import { findingsOf, type Finding } from './findings.ts';
import { withoutWorkflowCommands } from '../../diagnostics/index.ts';

const MESSAGE_MAX = 1_500;

/** GitHub Actions workflow commands: one annotation per cause on the diagram's line, then the result of the run. */
export function renderGithub(input: ReportInput): string {
  const lines = findingsOf(input).map((finding) => annotation(finding, input));
  return [...lines, `::notice title=asdrawn::${escapeData(resultLine(input))}`, ''].join('\n');
}

function annotation({ level, subject, message, detail, location }: Finding, { repositoryPath }: ReportInput): string {
  const place =
    location === undefined
      ? ''
      : `file=${escapeProperty(repositoryPath?.(location.file) ?? location.file)},line=${location.line},col=${location.column},`;
  const text = (detail === undefined ? [message] : [message, detail]).map(escapeData).join('%0A');
  return `::${level === 'error' ? 'error' : 'notice'} ${place}title=${escapeProperty(subject)}::${text}`;
}

const escapeData = (text: string): string =>
  withoutWorkflowCommands(printable(shortened(text, MESSAGE_MAX))).replaceAll('%', '%25');

const escapeProperty = (text: string): string => escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
