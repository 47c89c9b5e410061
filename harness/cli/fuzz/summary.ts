import { printable } from '../../diagnostics/index.ts';
import type { Exploration, FuzzFailure, FuzzResult, SpecExploration } from '../../fuzz/index.ts';
import { isSecretName, MASK } from '../../secrets/index.ts';
import { readScenario } from '../../system/index.ts';
import type { FuzzCommandOptions } from './setup.ts';

/** A failure without its trace, which is in a file. `verdicts` has only the specs that failed. */
export interface FailureSummary extends Omit<FuzzFailure, 'trace' | 'samples' | 'isComplete'> {
  readonly replay: string;
  readonly files: Readonly<Record<'scenario' | 'trace' | 'report', string>>;
}

/** The output of `--json`, and the source of the other formats. It has no times, so equal searches give equal output. */
export interface Summary extends Omit<FuzzResult, 'failure'> {
  readonly exitCode: number;
  readonly failure?: FailureSummary;
}

/** The summary for the terminal. */
export function summaryText(summary: Summary, { replay, html, junit }: FuzzCommandOptions): string {
  const { explored, failure } = summary;
  const lines = [
    ...(replay === undefined
      ? ['explored:', ...indent([...rangeRows(explored).map((row) => row.join(': ')), ...explored.specs.map(specLine)])]
      : []),
    headline(summary),
    ...warningLines(summary),
    ...(failure === undefined || replay !== undefined ? [] : [shrinkLine(failure)]),
    ...(failure === undefined ? [] : failureLines(failure)),
    ...Object.entries({ html, junit }).flatMap(([format, file]) => (file === undefined ? [] : [`${format}: ${file}`])),
  ];
  return lines.map((line) => `${printable(line)}\n`).join('');
}

/** A scenario on one line, with its secrets masked. */
export const maskedJson = (scenario: unknown): string =>
  JSON.stringify(scenario, (key, value: unknown) => (isSecretName(key) ? MASK : value));
const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
/** A count with its noun. */
export const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** The outcome and the totals, on one line. */
export function headline({ outcome, explored: { runs, events, instances, inconclusive } }: Summary): string {
  const percent = ((100 * inconclusive) / Math.max(1, instances)).toFixed(2);
  return `${outcome}: ${plural(runs, 'run')}, ${plural(events, 'event')}, ${plural(instances, 'instance')}, ${inconclusive} inconclusive (${percent}%)`;
}

const NO_EVENTS = [
  'no events were received',
  'hint: start the services or the OpenTelemetry SDK in start(), not on import, or return { endpoint } or { trace } from play()',
];

/** What the search did not check. */
export function warningLines({
  outcome,
  stopError,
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
          `warning: in ${plural(vacuousRuns, 'run')}, no event matched any diagram`,
          `  first in scenario ${maskedJson(firstVacuous.scenario)}`,
        ]),
    ...(stopError === undefined ? [] : [`warning: ${stopError}`]),
    ...(first === undefined
      ? []
      : [`first inconclusive instance: ${first.reason}`, `  in scenario ${maskedJson(first.scenario)}`]),
    ...(outcome === 'inconclusive'
      ? ['hint: --max-inconclusive PERCENT tolerates a share of inconclusive instances']
      : []),
  ];
}

/** The name of each varied quantity, with its range or the counts of its values. */
export function rangeRows({ ranges, counts }: Exploration): (readonly [string, string])[] {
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
  return `${name}: ${[plural(instances, 'instance'), ...shares].join(', ')}`;
}

function shrinkLine({ shrinkRuns, isMinimal }: FailureSummary): string {
  return `shrunk in ${plural(shrinkRuns, 'more run')}${isMinimal ? '' : '; a smaller scenario may also fail (see --max-shrink-runs)'}`;
}

/** What failed, in which scenario, and how to run it again. */
export function failureLines({
  findings,
  scenario,
  isReproduced,
  shrinkError,
  files,
  replay,
}: FailureSummary): string[] {
  return [
    ...findings.flatMap(({ kind, name, message }) => `failed ${kind} ${name}: ${message}`.trimEnd().split('\n')),
    'scenario:',
    ...indent(scenarioLines(scenario)),
    ...(shrinkError === undefined ? [] : [`warning: shrinking ended early: ${shrinkError}`]),
    ...(isReproduced || shrinkError !== undefined
      ? []
      : ['warning: the failure did not recur when the scenario was repeated; it may depend on real timing']),
    `trace: ${files.trace}`,
    `report: ${files.report}`,
    `replay: ${replay}`,
  ];
}

/** One line for each step of a control plane scenario. Any other scenario is one line of JSON. */
export function scenarioLines(value: unknown): string[] {
  const scenario = readScenario(JSON.stringify(value));
  if (typeof scenario === 'string') return [maskedJson(value)];
  const describe = (fields: object): string =>
    Object.entries(fields)
      .map(([key, field]) => (typeof field === 'string' ? field : `${key}=${JSON.stringify(field)}`))
      .filter((word) => !/=(\[\]|\{\})$/.test(word))
      .join(' ');
  return [`start ${describe(scenario.start)}`, ...scenario.steps.map(describe)];
}
