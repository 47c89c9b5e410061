/** Decides the test of one diagram from its simulated runs, and explains a failure. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { flagsText, shellWord } from '../../../harness/cli/shell-word.ts';
import type { LoadedSpec, LoadedSpecs } from '../../../harness/cli/specs.ts';
import type { Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { judgeRun, type SpecVerdict, type Violation } from '../../../harness/core/verdict/index.ts';
import { specsText, type RunGrid } from '../../../harness/report/index.ts';
import { withSpecsGate } from './gate.ts';
import { explainedVerdict, mergeVerdicts } from './merge-verdicts.ts';
import { DiagramPlayer, isFailure, type Cell, type Row, type Stage } from './play-diagram.ts';
import { resultOf, whereItHolds } from './sometimes.ts';
import { suggestPar } from './suggest-par.ts';

/** `failure` is empty if the diagram passes. */
export interface DiagramResult {
  readonly verdict: SpecVerdict;
  readonly grid: RunGrid;
  readonly failure: string;
}

export interface Context extends Stage {
  readonly loaded: LoadedSpecs;
  /** Where the scenarios of failures are saved. */
  readonly scenarioFolder: string;
}

const DIFFERS = 'The diagram differs from what the reference control plane does';
const UNCHECKED = 'No run contradicts the diagram, but not all of it could be checked';

/** Plays the diagram's operations. `name` is that of its test. */
export async function checkDiagram(name: string, spec: LoadedSpec, context: Context): Promise<DiagramResult> {
  const rows = await new DiagramPlayer(spec.contract, context).rows();
  const cells = rows.flatMap((row) => row.cells);
  const [smallest] = cells.filter(({ verdict }) => isFailure(verdict)).sort(bySize);
  if (smallest === undefined) {
    const verdict = withSpecsGate(mergeVerdicts(spec.contract, cells));
    const failure = verdict.outcome === 'conforms' ? '' : `${UNCHECKED}.\n\n${verdictText(verdict, context)}`;
    return { verdict, failure, grid: { summary: 'no run fails', notes: [], rows: gridRows(rows, undefined) } };
  }
  const verdict = explainedVerdict(spec.contract, smallest);
  const [violation] = verdict.instances.flatMap(({ violations }) => violations);
  const summary = whereItHolds(rows, violation);
  const source = context.loaded.sources.get(spec.diagram.file) ?? '';
  const notes = [
    ...(violation !== undefined && summary.startsWith('both') ? await suggestPar(spec, source, violation, cells) : []),
    `smallest failure: ${smallest.scenario.name}`,
    `replay: ${replayCommand([shellWord(spec.diagram.file) + specFlags(spec, context)], saveScenario(name, smallest.scenario, context))}`,
  ];
  const heading = violation === undefined ? `${UNCHECKED}.` : `${DIFFERS}.\n${summary}`;
  const failure = `${heading}\n\n${verdictText(verdict, context)}\n${notes.join('\n')}\n`;
  return { verdict, failure, grid: { summary, notes, rows: gridRows(rows, violation) } };
}

/** A violation comes before an undecided run. Then fewer steps, fewer pods and fewer delays come first. */
function bySize(one: Cell, other: Cell): number {
  const sizeOf = ({ verdict, scenario: { steps, start } }: Cell): readonly number[] => [
    Number(verdict.outcome !== 'violates'),
    steps.length,
    Math.max(...steps.map((step) => (step.do === 'create' || step.do === 'scale' ? (step.replicas ?? 1) : 0))),
    Object.keys(start.latencyMs ?? {}).length,
  ];
  const theirs = sizeOf(other);
  const differences = sizeOf(one).map((own, at) => own - (theirs[at] ?? 0));
  return differences.find((difference) => difference !== 0) ?? 0;
}

const verdictText = (verdict: SpecVerdict, { loaded: { sources } }: Context): string =>
  specsText({ run: judgeRun([verdict]), sources, isOfScenario: true, text: { hasOwnNextStep: true } });

const gridRows = (rows: readonly Row[], violation: Violation | undefined): RunGrid['rows'] =>
  rows.map(({ operation, replicas, cells }) => ({
    operation,
    replicas,
    cells: cells.map((cell) => ({ schedule: cell.schedule, result: resultOf(cell, violation) })),
  }));

/** Selects the diagram among those of its file, with the binding that it borrowed. */
function specFlags({ diagram: { file, name } }: LoadedSpec, { loaded }: Context): string {
  const hasSiblings = loaded.diagrams.filter((other) => other.file === file).length > 1;
  return flagsText({ diagram: hasSiblings ? name : undefined, binding: loaded.borrowed?.get(file) });
}

/** Returns the file. */
export function saveScenario(name: string, scenario: Scenario, { scenarioFolder }: Context): string {
  const file = join(scenarioFolder, `${name.replace(/[^\p{L}\p{N}.]+/gu, '-').slice(-60)}.json`.replace(/^[-.]+/, ''));
  mkdirSync(scenarioFolder, { recursive: true });
  writeFileSync(file, `${JSON.stringify(scenario, null, 2)}\n`);
  return file;
}

/** The command that plays a saved scenario again. `specs` are shell words. */
export const replayCommand = (specs: readonly string[], scenario: string): string =>
  `npm run -s asdrawn -- conformance ${specs.join(' ')}${flagsText({ system: 'reference-impl/simulation/index.ts', scenario })}`;
