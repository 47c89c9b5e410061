/** Adds up how often a search reached each arrow, for the pictures in its report, and keeps a pass of each diagram. */
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { ArrowVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import type { ExploredDiagram } from '../../../report/index.ts';

/** The totals of the runs so far. */
export class ArrowTotals {
  /** By diagram. */
  readonly #arrows: (readonly ArrowVerdict[])[] = [];
  /** By diagram: the verdict of the first run that conforms to it. */
  readonly #passes: SpecVerdict[] = [];

  /** Adds one run, which has a verdict for each diagram. */
  add(verdicts: readonly SpecVerdict[]): void {
    for (const [at, verdict] of verdicts.entries()) {
      this.#arrows[at] = verdict.arrows.map((arrow) => sumOf(this.#arrows[at]?.[arrow.index], arrow));
      if (verdict.outcome === 'conforms') this.#passes[at] ??= verdict;
    }
  }

  /** The diagrams that some run conforms to, each with that verdict. */
  passes(specs: readonly LoadedSpec[]): { readonly contracts: Contract[]; readonly verdicts: SpecVerdict[] } {
    const passed = specs.filter((_, at) => at in this.#passes);
    return { contracts: passed.map(({ contract }) => contract), verdicts: Object.values(this.#passes) };
  }

  /** `specs` are in the order of the verdicts. */
  diagrams(specs: readonly LoadedSpec[]): readonly ExploredDiagram[] {
    return specs.flatMap(({ diagram, contract: { spec } }, at) => {
      const arrows = this.#arrows[at];
      return arrows === undefined ? [] : { diagram, spec, arrows };
    });
  }
}

/** An arrow keeps the status of a run that reached it. */
function sumOf(earlier: ArrowVerdict | undefined, arrow: ArrowVerdict): ArrowVerdict {
  if (earlier === undefined) return arrow;
  const reached = earlier.instances > 0 || arrow.status === 'unseen' ? earlier : arrow;
  return { ...reached, instances: earlier.instances + arrow.instances };
}
