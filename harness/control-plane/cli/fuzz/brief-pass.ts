/** The summary of a search that a running cluster passed, for a reader who knows Kubernetes but not asdrawn's terms. */
import { counted } from '../../../core/base/text/index.ts';
import { needsSimulation } from '../../scenario-runner/index.ts';
import type { Exploration } from '../../scenario-search/index.ts';
import { notCheckedSummary } from '../../../report/index.ts';
import { printLines, rangeRows, reportLines, warningLines, type Summary } from './summary.ts';

/** Its length does not depend on the number of diagrams or invariants. `--verbose` prints the full summary instead. */
export function briefPassText(summary: Summary, reports: Parameters<typeof reportLines>[0]): string {
  const { explored } = summary;
  const notChecked = (summary.notChecked ?? []).filter(({ name }) => !needsSimulation(name));
  const varied = rangeRows(explored).map((row) => row.join(': '));
  return printLines([
    varied.join('; '),
    `${diagramsText(explored)}; ${invariantsText(summary)}`,
    ...notCheckedSummary({ notChecked }),
    ...warningLines(summary),
    ...reportLines(reports),
    `conforms: ${counted(explored.runs, 'run')}, ${counted(explored.events, 'event')}; --verbose shows more`,
  ]);
}

function diagramsText({ specs }: Exploration): string {
  const arrows = specs.flatMap(({ paths }) => paths.filter(({ kind }) => kind === 'arrow'));
  const seen = arrows.filter(({ instances }) => instances > 0);
  return `${seen.length} of ${counted(arrows.length, 'arrow')} checked in ${counted(specs.length, 'diagram')}`;
}

function invariantsText({ invariants, untested = [] }: Summary): string {
  const rest = untested.length === 0 ? '' : `, and ${untested.length} more not put to the test`;
  return `${counted(invariants.length - untested.length, 'invariant')} held${rest}`;
}
