/** The runs behind the squares of the grids, for the page's script. */
import type { InstanceVerdict } from '../../core/verdict/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import { hasFault } from '../failures/whole-run.ts';
import { instanceName, instanceTotal, latencyText, OUTCOMES } from '../wording/summary.ts';
import { withUniqueNames } from '../wording/unique-names.ts';
import { detailOf, detailWithoutRun } from './instance-detail.ts';
import type { PageScenario } from './model.ts';
import { NAME_LENGTH_MAX, type Packer } from './packer.ts';
import { squareLabels, squaresOf, type Square } from './run-grid.ts';
import type { SpecView } from './spec-view.ts';

/** Every square has its first run. Further runs are added until those of all grids have this size. */
const RUNS_BYTES_MAX = 1_000_000;
/** Runs that do not conform have their attributes until the runs have this size. */
const ATTRIBUTES_BYTES_MAX = 300_000;

interface Run {
  /** Has the verdict on the run's own scenario. */
  readonly view: SpecView;
  readonly scenario: PageScenario;
  readonly instance: InstanceVerdict;
  readonly name: string;
  /** Its position among the runs of its scenario, the worst first. */
  readonly rank: number;
}

/** Returns each view with the scenarios of its grid. */
export function packScenarios(
  views: readonly SpecView[],
  packer: Packer,
): readonly { readonly view: SpecView; readonly scenarios: readonly PageScenario[] }[] {
  const runs: Run[] = [];
  const packed = views.map((view) => {
    const scenarios = squaresOf(view.grid).map((square) => {
      const scenario = scenarioOf(view, square, packer);
      runs.push(...runsOf(view, square, scenario));
      return scenario;
    });
    return { view, scenarios };
  });
  addRuns(runs, packer);
  return packed;
}

function scenarioOf(view: SpecView, square: Square, packer: Packer): PageScenario {
  const { name, result, verdict, replay = '', notes = [] } = square;
  const [violation] = verdict?.instances.flatMap(({ violations }) => violations) ?? [];
  const lines = new Set([violation?.text ?? verdict?.reason ?? [], notes].flat());
  const unmatched = verdict && detailWithoutRun({ ...view, spec: verdict, cell: square });
  return {
    name,
    result,
    labels: packer.packText(squareLabels(square).join(' · ')),
    terms: packer.packText(searchTerms(square).join('\n')),
    replay: packer.packText(replay),
    notes: packer.packText(shortened([...lines].join('\n'))),
    latencies: packer.packLabels((verdict?.arrows ?? []).map((arrow) => latencyText(arrow).join())),
    runCount: verdict === undefined ? 0 : instanceTotal(verdict),
    instances: [],
    unmatched: unmatched && packer.pack(unmatched),
  };
}

const searchTerms = (square: Square): readonly string[] => [
  ...(square.aliases ?? []),
  `${square.row.replicas} replicas`,
  square.result,
  ...squareLabels(square),
];

const worstFirst = (one: InstanceVerdict, other: InstanceVerdict): number =>
  OUTCOMES.indexOf(one.outcome) - OUTCOMES.indexOf(other.outcome);

/** The runs before and after a fault show nothing of it. */
const faultFirst = (one: InstanceVerdict, other: InstanceVerdict): number =>
  Number(hasFault(other)) - Number(hasFault(one));

function runsOf(view: SpecView, square: Square, scenario: PageScenario): readonly Run[] {
  const { verdict } = square;
  if (verdict === undefined) return [];
  const runs = verdict.instances
    .toSorted((one, other) => worstFirst(one, other) || faultFirst(one, other))
    .map((instance, rank) => ({
      view: { ...view, spec: verdict, cell: square },
      scenario,
      instance,
      name: shortened(instanceName(instance), NAME_LENGTH_MAX),
      rank,
    }));
  return withUniqueNames(runs);
}

/** The scenarios take turns, so that one with many pods does not use the space of the others. */
function addRuns(runs: readonly Run[], packer: Packer): void {
  const start = packer.bytes;
  const inTurn = runs.toSorted((one, other) => one.rank - other.rank || worstFirst(one.instance, other.instance));
  for (const { view, scenario, instance, name, rank } of inTurn) {
    const bytes = packer.bytes - start;
    if (rank > 0 && bytes > RUNS_BYTES_MAX) return;
    const isBrief = instance.outcome === 'conforms' || bytes > ATTRIBUTES_BYTES_MAX;
    const listed = { name, outcome: instance.outcome, cause: -1 };
    packer.count(listed);
    scenario.instances.push({ ...listed, detail: packer.pack(detailOf(view, instance, { isBrief })) });
  }
}
