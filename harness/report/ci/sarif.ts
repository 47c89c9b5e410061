import { printable, printableJson } from '../../core/base/diagnostics/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import { instanceCounts, reportExitCode } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';
import { findingsOf, type Finding } from './findings.ts';
import { helpOf } from './rules.ts';

/** SARIF 2.1.0 with one result per cause, located at the arrow in the diagram. */
export function renderSarif(input: ReportInput): string {
  const findings = findingsOf(input);
  const rules = [...new Map(findings.map(({ rule, ruleDescription }) => [rule, ruleDescription]))];
  const exitCode = reportExitCode(input);
  const { date, ...version } = input.origin ?? {};
  // Code scanning rejects a file in which a result has no location.
  const notifications = findings.filter(({ location }) => location === undefined).map(notificationOf);
  const run = {
    tool: { driver: { name: 'asdrawn', rules: rules.map(ruleOf) } },
    invocations: [
      {
        executionSuccessful: exitCode !== 2,
        exitCode,
        endTimeUtc: date,
        ...(notifications.length > 0 && { toolExecutionNotifications: notifications }),
      },
    ],
    columnKind: 'utf16CodeUnits',
    results: findings.filter(({ location }) => location !== undefined).map((finding) => resultOf(finding, input)),
    // `versionControlProvenance` requires the repository's URL, and `automationDetails` would replace GitHub's category.
    properties: { instances: instanceCounts(input.run.specs), ...version },
  };
  return `${printableJson({ $schema: 'https://json.schemastore.org/sarif-2.1.0.json', version: '2.1.0', runs: [run] })}\n`;
}

/** GitHub code scanning requires all three texts. */
const ruleOf = ([id, text]: readonly [string, string]): object => ({
  id,
  shortDescription: { text },
  fullDescription: { text: `A trace was checked against a sequence diagram, with this result: ${text}.` },
  help: { text: helpOf(id) },
});

const notificationOf = ({ rule, level, message, detail }: Finding): object => ({
  descriptor: { id: rule },
  level,
  message: { text: [message, detail ?? []].flat().map(plainText).join('\n') },
});

function resultOf(
  { rule, level, message, detail, sites = [], count, location }: Finding,
  { repositoryPath }: ReportInput,
): object {
  const physicalLocation = location && {
    artifactLocation: { uri: uriOf(repositoryPath?.(location.file) ?? location.file) },
    region: { startLine: location.line, startColumn: location.column },
  };
  return {
    ruleId: rule,
    level,
    message: { text: [message, detail ?? [], sites].flat().map(plainText).join('\n') },
    occurrenceCount: count,
    locations: physicalLocation === undefined ? [] : [{ physicalLocation }],
  };
}

/** In a SARIF message, `[text](target)` is a link and `{0}` is a placeholder (sections 3.11.5 and 3.11.6). */
const plainText = (text: string): string =>
  printable(shortened(text))
    .replace(/[\\[\]]/g, '\\$&')
    .replace(/[{}]/g, '$&$&');

function uriOf(path: string): string {
  const encoded = path
    .replace(/\p{Cs}/gu, '�')
    .split('/')
    .map(encodeURIComponent)
    .join('/');
  return path.startsWith('/') ? `file://${encoded}` : encoded;
}
