import { counted } from '../../../core/base/text/index.ts';
import { printable } from '../../../core/base/diagnostics/index.ts';
import type { Exploration, FuzzFailure, FuzzResult, ShrinkStop, SpecExploration } from '../../scenario-search/index.ts';
import { NOT_VARIED } from '../../scenario-runner/index.ts';
import { causesText, notCheckedLines, notCheckedSummary, scenarioCauses, specsText } from '../../../report/index.ts';
import { runOf, type JudgedRun, type JudgedSpec } from '../../../checking/gate/index.ts';
import { withFailedInvariants, type FailedInvariant } from '../../../core/verdict/index.ts';
import { delayLines, maskedJson, scenarioLines, type QuotedHit } from '../scenario-view.ts';
import type { FuzzCommandOptions } from './setup.ts';

/** A failure without its trace, which is in a file. `verdicts` has only the specs that failed. */
export interface FailureSummary extends Omit<FuzzFailure, 'trace' | 'samples' | 'isComplete' | 'hits' | 'pairs'> {
  readonly verdicts: readonly JudgedSpec[];
  readonly hits: readonly QuotedHit[];
  readonly failedInvariants: readonly FailedInvariant[];
  readonly replay: string;
  readonly files: Readonly<Record<'scenario' | 'trace' | 'report', string>>;
}

/** The output of `--json`, and the source of the other formats. It has no times, so equal searches give equal output. */
export interface Summary extends Omit<FuzzResult, 'failure'> {
  readonly exitCode: number;
  /** Why the project does not pass although its scenarios do, such as a skipped diagram. */
  readonly blocked?: readonly string[];
  /** After a failure of a control plane: which conformance levels pass, and what the next one needs. */
  readonly levels?: string;
  /** After a search of a control plane without a failure: the invariants that no run put to the test. */
  readonly untested?: readonly string[];
  readonly failure?: FailureSummary;
}

/** The summary for the terminal. A failure starts with its cause and its scenario. */
export function summaryText(summary: Summary, options: FuzzCommandOptions, colour: boolean): string {
  const { replay, verbose = false } = options;
  const { explored, failure } = summary;
  const ranges = rangeRows(explored).map((row) => row.join(': '));
  const showsExplored = replay === undefined && (failure === undefined || verbose);
  const lines = [
    ...(showsExplored ? ['explored:', ...indent([...ranges, ...explored.specs.map(specLine)])] : []),
    ...(showsExplored ? conditionLines(explored, verbose) : []),
    ...(showsExplored ? apiLines(explored, verbose) : []),
    ...(verbose ? notCheckedLines(summary) : notCheckedSummary(summary)),
    ...groupRows(summary).map((row) => row.join(': ')),
    `${summary.outcome}: ${totals(summary)}`,
    ...warningLines(summary),
    ...(summary.levels === undefined ? [] : [summary.levels]),
    ...(failure === undefined ? [] : fileLines(failure)),
    ...reportLines(options),
  ];
  const footer = printLines(lines);
  return failure === undefined ? footer : failureText(failure, footer, { colour, verbose });
}

/** Where the reports that were asked for are. */
export const reportLines = ({ html, junit }: Pick<FuzzCommandOptions, 'html' | 'junit'>): string[] =>
  Object.entries({ html, junit }).flatMap(([format, file]) => (file === undefined ? [] : [`${format}: ${file}`]));

/** The heading of the search and a progress line, which are printed before the summary. */
const EARLIER_LINES = 2;

function failureText(
  failure: FailureSummary,
  footer: string,
  { colour, verbose }: { readonly colour: boolean; readonly verbose: boolean },
): string {
  const run = failingRun(failure);
  const header = ['', causesText({ run, colour }), printLines(shrunkScenarioLines(failure))].join('\n');
  const otherLines = EARLIER_LINES + `${header}\n${footer}`.split('\n').length;
  // If an invariant is the cause, the diagrams show only its effects. They are in the HTML report.
  const details =
    scenarioCauses({ run })[0]?.kind === 'spec'
      ? [specsText({ run, colour, isOfScenario: true, text: { verbose, otherLines } })]
      : [];
  return [header, ...details, footer].join('\n');
}

/** The verdict of the shrunk scenario. */
export function failingRun({ verdicts, failedInvariants, replay }: FailureSummary): JudgedRun {
  return withFailedInvariants({ ...runOf(verdicts), replay }, failedInvariants);
}

/** Joins lines that may quote the system under test. */
export const printLines = (lines: readonly string[]): string => lines.map((line) => `${printable(line)}\n`).join('');
const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
/** How much the search checked, on one line. */
export function totals({ explored: { runs, events, instances, inconclusive } }: Summary): string {
  const percent = ((100 * inconclusive) / Math.max(1, instances)).toFixed(2);
  return `${counted(runs, 'run')}, ${counted(events, 'event')}, ${counted(instances, 'instance')}, ${inconclusive} inconclusive (${percent}%)`;
}

const NO_EVENTS = [
  'no events were received',
  'hint: start the services or the OpenTelemetry SDK in start(), not on import, or return { endpoint } or { trace } from play()',
];

/** What the search did not check. */
export function warningLines({
  outcome,
  stopError,
  blocked = [],
  explored: { runs, events, specs, vacuousRuns, firstVacuous, firstInconclusive: first },
}: Summary): string[] {
  const unused = outcome === 'vacuous' ? specs.filter(({ instances }) => instances === 0) : [];
  const isSilent = outcome === 'vacuous' && runs > 0 && events === 0;
  return [
    ...(isSilent
      ? NO_EVENTS
      : unused.map(({ name }) => `no run had an instance of ${name}; raise --runs, or check its binding`)),
    ...(firstVacuous === undefined || isSilent
      ? []
      : [
          `warning: in ${counted(vacuousRuns, 'run')}, no event matched any diagram`,
          `  first in scenario ${maskedJson(firstVacuous.scenario)}`,
        ]),
    ...(stopError === undefined ? [] : [`warning: ${stopError}`]),
    ...(first === undefined
      ? []
      : [`first inconclusive instance: ${first.reason}`, `  in scenario ${maskedJson(first.scenario)}`]),
    ...blocked,
    ...(outcome === 'inconclusive' && first !== undefined
      ? ['hint: --max-inconclusive PERCENT tolerates a share of inconclusive instances']
      : []),
  ];
}

/** The name of each varied quantity, with its range or the counts of its values. */
export function rangeRows({ ranges, counts, windows }: Exploration): (readonly [string, string])[] {
  const listCounts = (values: Readonly<Record<string, number>>): string =>
    Object.entries(values)
      .map(([value, count]) => `${value} (${count})`)
      .sort()
      .join(', ');
  return [
    ...Object.entries(ranges).map(
      ([name, { min, max }]) => [name, min === max ? String(min) : `${min} to ${max}`] as const,
    ),
    ...Object.entries(counts).map(([name, values]) => [name, listCounts(values)] as const),
    ...(windows === undefined ? [] : windowRows(windows)),
  ];
}

const windowRows = ({
  played,
  total,
  scenarios,
}: NonNullable<Exploration['windows']>): (readonly [string, string])[] => [
  ['windows played', `${played} of ${total} requests, in ${scenarios.played} of ${scenarios.total} scenarios`],
];

/** Each group, with the sizes that were tried. */
export const groupRows = ({ groups = [] }: Summary): (readonly [string, string])[] =>
  groups.map(({ participant, sizes, smallestFailing }) => [
    `members of ${participant}`,
    `tried ${sizes.join(', ')}${smallestFailing === undefined ? '' : `; the smallest that fails is ${smallestFailing}`}`,
  ]);

const UNREACHED_MAX = 10;

/** `96 of 99 reached`. */
export const conditionTotals = ({ conditions = [] }: Exploration): string =>
  `${conditions.filter(({ runs }) => runs > 0).length} of ${conditions.length} reached`;

/** The conditions of interest that no run reached. */
function conditionLines(explored: Exploration, verbose: boolean): string[] {
  if (explored.conditions === undefined) return [];
  const unreached = explored.conditions.filter(({ runs }) => runs === 0);
  const names = unreached.map(({ invariant, name }) => `${invariant}: ${name}`);
  return unreachedLines(
    `conditions of interest: ${conditionTotals(explored)}`,
    names,
    verbose ? Infinity : UNREACHED_MAX,
  );
}

const API_KINDS = {
  state: 'operation and state pairs',
  wait: 'operations after each kind of waiting',
  value: 'values of fields and options',
} as const;

/** For each kind of API goal: its title, how many were reached, and the names of the others. */
export function apiCoverage({ api = [] }: Exploration): readonly (readonly [string, string, readonly string[]])[] {
  return Object.entries(API_KINDS).flatMap(([kind, title]) => {
    const goals = api.filter((goal) => goal.kind === kind);
    const unreached = goals.filter(({ runs }) => runs === 0).map(({ name }) => name);
    const reached = `${goals.length - unreached.length} of ${goals.length} reached`;
    return goals.length === 0 ? [] : [[title, reached, unreached] as const];
  });
}

const UNREACHED_API_MAX = 3;

/** What the requests never reached, and what no request varies. */
function apiLines(explored: Exploration, verbose: boolean): string[] {
  if (explored.api === undefined) return [];
  const unvaried = Object.entries(NOT_VARIED);
  return [
    ...apiCoverage(explored).flatMap(([title, reached, names]) =>
      unreachedLines(`${title}: ${reached}`, names, verbose ? Infinity : UNREACHED_API_MAX),
    ),
    ...(verbose
      ? ['never varied:', ...indent(unvaried.map(([name, reason]) => `${name}: ${reason}`))]
      : [`never varied: ${unvaried.map(([name]) => name).join(', ')}`]),
  ];
}

function unreachedLines(heading: string, names: readonly string[], listedMax: number): string[] {
  const more = names.length > listedMax ? [`and ${names.length - listedMax} more (use --verbose)`] : [];
  return [
    `${heading}${names.length === 0 ? '' : '; never reached:'}`,
    ...indent([...names.slice(0, listedMax), ...more]),
  ];
}

/** How much of a spec the search exercised. */
export function specLine({ name, instances, paths }: SpecExploration): string {
  const shares = Object.entries({ arrow: 'arrows', branch: 'branches', exception: 'exceptions' }).flatMap(
    ([kind, noun]) => {
      const all = paths.filter((path) => path.kind === kind);
      return all.length === 0 ? [] : [`${all.filter((path) => path.instances > 0).length}/${all.length} ${noun}`];
    },
  );
  return `${name}: ${[counted(instances, 'instance'), ...shares].join(', ')}`;
}

const SHRINK_STOPS: Readonly<Record<ShrinkStop, string>> = {
  'run-limit': '; to go on, raise --max-shrink-runs',
  'not-repeated': '; a smaller scenario failed, but not again',
  error: '; a smaller scenario may also fail',
};

/** How the failing scenario was shrunk. */
export function shrinkNote({ shrinkRuns, shrinkStop }: FailureSummary): string {
  if (shrinkRuns === 0 && shrinkStop !== undefined) return 'not shrunk';
  return `shrunk in ${counted(shrinkRuns, 'more run')}${shrinkStop === undefined ? '' : SHRINK_STOPS[shrinkStop]}`;
}

/** Why a replay may not fail in the same way. */
export function shrinkWarnings({ shrinkError, isReproduced }: FailureSummary): string[] {
  if (shrinkError !== undefined) return [`warning: shrinking ended early: ${shrinkError}`];
  return isReproduced
    ? []
    : ['warning: the failure did not recur when the scenario was repeated; it may depend on real timing'];
}

const shrunkScenarioLines = (failure: FailureSummary): string[] => [
  `scenario (${shrinkNote(failure)}):`,
  ...indent(scenarioLines(failure.scenario, failure.hits)),
  ...(failure.isMinimal ? delayLines(failure.scenario) : []),
  ...shrinkWarnings(failure),
];

const fileLines = ({ files, replay }: FailureSummary): string[] => [
  `trace: ${files.trace}`,
  `report: ${files.report}`,
  `replay: ${replay}`,
];

/** What failed, in which scenario, and how to run it again. */
export const failureLines = (failure: FailureSummary): string[] => [
  ...causesText({ run: failingRun(failure) })
    .trimEnd()
    .split('\n'),
  ...shrunkScenarioLines(failure),
  ...fileLines(failure),
];
