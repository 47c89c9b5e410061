import { dirname, relative, sep } from 'node:path';
import type { Exploration, FuzzFinding, SpecExploration } from '../../scenario-search/index.ts';
import { NOT_VARIED } from '../../scenario-runner/index.ts';
import { element, escapeText, fuzzJunit, headOf, renderSummaryPage, testCase } from '../../../report/index.ts';
import type { ExploredDiagram, Origin, SummaryTable } from '../../../report/index.ts';
import type { JudgedReport } from '../../../cli/output/write-reports.ts';
import { requirementOf, scenarioView } from '../scenario-view.ts';
import {
  apiCoverage,
  conditionTotals,
  failingRun,
  failureLines,
  groupRows,
  rangeRows,
  shrinkNote,
  shrinkWarnings,
  specLine,
  totals,
  warningLines,
  type FailureSummary,
  type Summary,
} from './summary.ts';

const headline = (summary: Summary): string => `${summary.outcome}: ${totals(summary)}`;

/** A self-contained page with the outcome, the failure and what was explored. `file` is where it will be written. */
export function summaryHtml(
  summary: Summary,
  diagrams: readonly ExploredDiagram[],
  file: string,
  origin?: Origin,
): string {
  const { system, seed, outcome, explored, failure } = summary;
  const href = (target: string): string => relative(dirname(file), target).split(sep).map(encodeURIComponent).join('/');
  return renderSummaryPage({
    title: `Fuzzing ${system}, seed ${seed}`,
    outcome,
    origin,
    diagrams,
    totals: totals(summary),
    warnings: [...warningLines(summary), ...(summary.levels === undefined ? [] : [summary.levels])],
    ...(failure && { failure: failureReport(failure) }),
    ...(failure !== undefined &&
      failure.verdicts.length > 0 && {
        link: { text: 'Open the diagrams of the failing run', href: href(failure.files.report) },
      }),
    tables: [
      {
        title: 'Ranges explored',
        note: '',
        isOpen: true,
        headings: ['Quantity', 'Values'],
        rows: [...groupRows(summary), ...rangeRows(explored)],
      },
      ...explored.specs.map(specTable),
      invariantTable(summary),
      ...(explored.conditions === undefined ? [] : [conditionTable(explored)]),
      ...(explored.api === undefined ? [] : apiTables(explored)),
    ],
  });
}

/** The page for a run that broke an invariant but no diagram. */
export const failureHtml = (failure: FailureSummary, origin?: Origin): string =>
  renderSummaryPage({
    title: 'An invariant failed',
    outcome: 'violates',
    origin,
    totals: `no diagram failed · trace: ${failure.files.trace}`,
    warnings: [],
    failure: failureReport(failure),
    tables: [],
  });

/** The verdict and the scenario of a failure, as reports take them. */
export const failureReport = (failure: FailureSummary): Pick<JudgedReport, 'run' | 'scenario'> => ({
  run: failingRun(failure),
  scenario: scenarioView(failure.scenario, shrinkNote(failure), shrinkWarnings(failure), failure.hits),
});

const specTable = (spec: SpecExploration): SummaryTable => ({
  title: spec.name,
  note: specLine(spec).slice(`${spec.name}: `.length),
  isOpen: false,
  headings: ['Kind', 'Name', '#Instances'],
  rows: spec.paths.map(({ kind, name, instances }) => [
    kind,
    name,
    instances === 0 ? 'not reached' : String(instances),
  ]),
});

/** Those that were never reached come first. */
const conditionTable = (explored: Exploration): SummaryTable => ({
  title: 'Conditions of interest',
  note: conditionTotals(explored),
  isOpen: explored.conditions?.some(({ runs }) => runs === 0) === true,
  headings: ['Invariant', 'Condition', '#Runs'],
  rows: (explored.conditions ?? [])
    .toSorted((a, b) => Math.sign(a.runs) - Math.sign(b.runs))
    .map(({ invariant, name, runs }) => [invariant, name, runs === 0 ? 'never reached' : String(runs)]),
});

const apiTables = (explored: Exploration): readonly SummaryTable[] => [
  ...apiCoverage(explored).map(([title, note, unreached]) => ({
    title: `API: ${title}`,
    note,
    isOpen: false,
    headings: ['Never reached'],
    rows: unreached.map((name) => [name]),
  })),
  {
    title: 'API: never varied',
    note: '',
    isOpen: false,
    headings: ['Name', 'Reason'],
    rows: Object.entries(NOT_VARIED),
  },
];

/** Whether none of the invariant's conditions of interest arose. */
const isUntested = (name: string, { untested, explored: { conditions } }: Summary): boolean =>
  untested?.includes(name) ?? conditions?.every(({ invariant, runs }) => invariant !== name || runs === 0) === true;

function invariantTable(summary: Summary): SummaryTable {
  const { invariants, notChecked = [], failure } = summary;
  const hasFailed = (name: string): boolean =>
    failure?.findings.some((finding) => finding.kind === 'invariant' && finding.name === name) === true;
  const failedFirst = invariants.toSorted((one, other) => Number(hasFailed(other)) - Number(hasFailed(one)));
  return {
    title: 'Invariants',
    note: notChecked.length === 0 ? '' : `${notChecked.length} not checked`,
    isOpen: true,
    headings: ['Name', 'Result', 'Requirement'],
    rows: [
      ...failedFirst.map((name) => [
        name,
        hasFailed(name)
          ? headOf('violates', 'failed')
          : isUntested(name, summary)
            ? '○ not put to the test'
            : headOf('conforms', 'held'),
        requirementOf(name) ?? '',
      ]),
      ...notChecked.map(({ name, needs }) => [
        name,
        `○ not checked: needs ${needs.join(' and ')}`,
        requirementOf(name) ?? '',
      ]),
    ],
  };
}

/** One test case for each spec and invariant, and one for the search, so that the file fails whenever the command does. */
export function summaryJunit(summary: Summary, origin?: Origin): string {
  const { system, seed, explored, failure, invariants, notChecked = [], exitCode } = summary;
  const resultOf = (kind: FuzzFinding['kind'], name: string): string | undefined => {
    const finding = failure?.findings.find((one) => one.kind === kind && one.name === name);
    return failure && finding && element('failure', failureLines(failure), finding.message);
  };
  const cases = [
    ...explored.specs.map((spec) => {
      const result = resultOf('spec', spec.name) ?? (spec.instances === 0 ? '<skipped message="no instance"/>' : '');
      const paths = spec.paths.map(({ kind, name, instances }) => `${kind} ${name}: ${instances}`);
      return testCase('spec', spec.name, result + element('system-out', [specLine(spec), ...paths]));
    }),
    ...invariants.map((name) =>
      testCase(
        'invariant',
        name,
        resultOf('invariant', name) ?? (isUntested(name, summary) ? '<skipped message="not put to the test"/>' : ''),
      ),
    ),
    ...notChecked.map(({ name, needs }) =>
      testCase('invariant', name, `<skipped message="needs ${escapeText(needs.join(' and '))}"/>`),
    ),
    testCase(
      'search',
      'search',
      exitCode !== 0 && failure === undefined ? element('failure', warningLines(summary), headline(summary)) : '',
    ),
  ];
  const properties = [
    ['seed', String(seed)] as const,
    ['result', headline(summary)] as const,
    ...groupRows(summary),
    ...rangeRows(explored),
  ];
  return fuzzJunit(`fuzz ${system}`, properties, cases, origin);
}
