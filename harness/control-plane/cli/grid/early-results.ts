/** Prints results to standard error while the grid is still playing. The report on standard output keeps its order. */
import { printable } from '../../../core/base/diagnostics/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { judge } from '../../../checking/gate/index.ts';
import { projectOf } from '../../../cli/gate/project-of.ts';
import { adjustedVerdicts } from '../../../cli/input/conclude.ts';
import { CLEAR_LINE, type Io } from '../../../cli/io.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { specNames, verdictLine, withScenarioCounts } from '../../../report/index.ts';
import type { GridNodes, FullGridOptions } from '../../grid/index.ts';
import { keepLogsOf } from './node-logs.ts';
import { gridTotals } from './totals.ts';

/** The callbacks that print where the first violation is, and each diagram's verdict as the report will have it. */
export function earlyResults(
  io: Io,
  loaded: LoadedSpecs,
  flags: Parameters<typeof projectOf>[1] & Pick<FullGridOptions, 'replay'> & { readonly nodes?: GridNodes },
): Pick<FullGridOptions, 'onFirstViolation' | 'onDiagram'> {
  if (flags.replay !== undefined) return {};
  const contracts = loaded.specs.map(({ contract }) => contract);
  const names = specNames(contracts);
  const known = new Map<Contract, SpecVerdict>();
  const print = (line: string): void => {
    if (io.isErrorTerminal === true) io.err(CLEAR_LINE);
    io.err(`${line}\n`);
  };
  return {
    onFirstViolation(cell) {
      const { verdict, scenario, problems } = cell;
      const name = names[contracts.findIndex(({ spec }) => spec === verdict.spec)] ?? verdict.spec.name;
      const [violation] = verdict.instances.flatMap(({ violations }) => violations);
      const line = verdict.arrows[violation?.arrow ?? -1]?.line;
      const place = line === undefined ? problems : [`line ${line}`];
      print(printable(`first failure: ${[name, ...place].join(', ')} (${scenario.name})`));
      // A time limit of CI must not lose them.
      void keepLogsOf(cell, flags.nodes?.folder);
    },
    onDiagram(diagram, { contract, ...stage }) {
      const noted = withScenarioCounts(diagram.verdict, { ...diagram, ...gridTotals(diagram, stage) });
      known.set(contract, noted);
      // A verdict depends on the others only if they are vacuous, and those are known before any that conforms.
      const all = contracts.map((one) => known.get(one) ?? noted);
      const at = contracts.indexOf(contract);
      const verdict = judge(projectOf(loaded, flags), adjustedVerdicts(loaded, all, [])).run.specs[at];
      if (verdict !== undefined) print(verdictLine(verdict, names[at] ?? ''));
    },
  };
}
