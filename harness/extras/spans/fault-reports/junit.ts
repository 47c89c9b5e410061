import type { FaultCell, FaultReport, FaultRow, FaultTable } from '../faults/index.ts';
import { element, fuzzJunit, testCase } from '../../../report/ci/fuzz-junit.ts';
import type { Origin } from '../../../report/wording/origin.ts';
import { stepText } from './text.ts';
import {
  arrowName,
  FAULT_HEADINGS,
  faultsOf,
  headOf,
  notesOf,
  otherFaultsOf,
  totalsOf,
  warningsOf,
  type Finding,
} from './wording.ts';

/** One test case for each arrow and fault, and one for the search, which fails whenever the command does. */
export function faultsJunit(report: FaultReport, origin?: Origin): string {
  const { tables, findings, exitCode, seed } = report;
  const warnings = warningsOf(report);
  const headline = `${headOf(report).word}: ${totalsOf(report)}`;
  const details = [...findings.flatMap(findingLines), ...warnings];
  const cases = [
    ...tables.flatMap((table) =>
      table.rows.flatMap((row) => row.cells.map((cell) => cellCase(report, table, row, cell))),
    ),
    testCase(
      'search',
      'search',
      exitCode === 0 ? element('system-out', warnings) : element('failure', details, headline),
    ),
  ];
  return fuzzJunit('fuzz', Object.entries({ seed: String(seed), result: headline }), cases, origin);
}

function cellCase({ findings }: FaultReport, table: FaultTable, { arrow }: FaultRow, cell: FaultCell): string {
  const { status, reason, fault } = cell;
  const own = findings.filter(
    ({ spec, faults, otherFaults }) =>
      spec === table.name && [...faults, ...otherFaults].some((one) => one.arrow?.index === arrow.index),
  );
  const body =
    status === 'violated'
      ? element('failure', own.flatMap(findingLines), reason)
      : status === 'held' || status === 'warning'
        ? element('system-out', [`${status === 'held' ? 'conforms' : status}: ${reason}`])
        : element('skipped', [], reason);
  return testCase(table.name, `line ${arrow.line}, ${arrowName(arrow)}: ${FAULT_HEADINGS[fault]}`, body);
}

const findingLines = (finding: Finding): string[] => [
  `${finding.spec}: ${finding.message}`,
  ...faultsOf(finding).map((text) => `fault: ${text}`),
  ...otherFaultsOf(finding).map((text) => `also with: ${text}`),
  ...finding.steps.map((step) => [stepText(step), step.fault, step.problem].filter(Boolean).join('   # ')),
  ...notesOf(finding),
  `hint: ${finding.hint}`,
  `replay: ${finding.replay}`,
];
