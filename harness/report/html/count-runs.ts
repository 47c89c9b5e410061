/** Draws a wrong number of pods, in HTML and Markdown, and gives annotations its line. The other reports have only its sentence. */
import { walkDiagram, type Diagram, type Enclosing } from '../../core/diagram/index.ts';
import type { SpecVerdict, Violation } from '../../core/verdict/index.ts';
import { loopKey, type Mark } from '../sequence/sequence-svg.ts';
import { violationWords } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';
import type { SpecView } from './spec-view.ts';

/** Lists the run that shows the count first, in each verdict and in each square of a grid. */
export function withCountRuns(input: ReportInput): ReportInput {
  const grids = input.grids?.map((grid) => ({
    ...grid,
    rows: grid.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({ ...cell, verdict: cell.verdict && withCountRun(cell.verdict) })),
    })),
  }));
  return grids === undefined
    ? input
    : { ...input, grids, run: { ...input.run, specs: input.run.specs.map(withCountRun) } };
}

function withCountRun(spec: SpecVerdict): SpecVerdict {
  const { countRun } = spec;
  if (countRun === undefined) return spec;
  const arrows = spec.arrows.map((arrow) =>
    countRun.violations.some((violation) => violation.arrow === arrow.index)
      ? { ...arrow, status: 'violates' as const, violations: 1 }
      : arrow,
  );
  return { ...spec, arrows, instances: [countRun, ...spec.instances] };
}

/** The numbers go on the loop around the arrow, or else on the arrow itself. */
export function countMarks({ diagram, messages }: SpecView, violation: Violation): ReadonlyMap<number, Mark> {
  const arrow = Number(violation.arrow);
  const numbers: Mark = { tone: 'bad', text: String(violation.change) };
  const loop = diagram === null ? undefined : loopAround(diagram, messages[arrow]);
  if (loop === undefined) return new Map([[arrow, numbers]]);
  return new Map([
    [arrow, { tone: 'bad', text: violationWords(violation) }],
    [loopKey(loop), numbers],
  ]);
}

function loopAround(diagram: Diagram, message: SpecView['messages'][number]): number | undefined {
  const step = [...walkDiagram(diagram)].find((one) => 'message' in one && one.message === message);
  return fragmentsOf(step?.inside ?? null).find((fragment) => diagram.fragments[fragment]?.kind === 'loop');
}

const fragmentsOf = (inside: Enclosing | null): readonly number[] =>
  inside === null ? [] : [inside.fragment, ...fragmentsOf(inside.outer)];
