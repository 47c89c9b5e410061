import type { Contract } from '../../core/contract/index.ts';
import { specName, type ApiGoal, type Condition } from '../scenario-runner/index.ts';
import { exceptionsOf, type ChoiceCoverage, type SpecVerdict, settlementSentences } from '../../core/verdict/index.ts';
import { reachedArrows } from './exercises.ts';
import type { Exploration, FuzzRun, Sample, SpecExploration } from './types.ts';

/** Random strings and keys would grow the summary without limit. Further names and values are counted as OTHER. */
const NAMES_MAX = 100;
const VALUES_MAX = 12;
const OTHER = '(other)';

/** Adds up what the runs of a search covered, in bounded memory. */
export class ExplorationCounter {
  /** For each diagram, the indexes of the arrows that some run has reached. */
  readonly arrows = new Map<Contract, readonly number[]>();
  readonly #contracts: readonly Contract[];
  readonly #ranges = new Map<string, { min: number; max: number }>();
  readonly #counts = new Map<string, Map<string, number>>();
  readonly #totals = { runs: 0, events: 0, vacuousRuns: 0 };
  readonly #conditions: ReadonlyMap<string, Condition & { runs: number }>;
  readonly #api: ReadonlyMap<string, ApiGoal & { runs: number }>;
  #specs: readonly SpecExploration[];
  #firstVacuous: Exploration['firstVacuous'];
  #firstInconclusive: Exploration['firstInconclusive'];

  constructor(contracts: readonly Contract[], conditions: readonly Condition[] = [], api: readonly ApiGoal[] = []) {
    this.#api = new Map(api.map((goal) => [goal.name, { ...goal, runs: 0 }]));
    this.#conditions = new Map(conditions.map((condition) => [conditionKey(condition), { ...condition, runs: 0 }]));
    this.#contracts = contracts;
    this.#specs = contracts.map(({ spec }) => ({ name: specName(spec), instances: 0, inconclusive: 0, paths: [] }));
  }

  /** Returns the names of the conditions and paths that this run reached. */
  add({ scenario, trace, verdicts, findings, samples, reached: conditions = [], covered }: FuzzRun): readonly string[] {
    const reached = goalsAmong(conditions);
    for (const total of conditions.flatMap((one) => this.#conditions.get(conditionKey(one)) ?? [])) total.runs++;
    for (const total of (covered ?? []).flatMap((name) => this.#api.get(name) ?? [])) total.runs++;
    this.#totals.runs++;
    // The diagrams see no event of a scenario of requests.
    this.#totals.events +=
      covered === undefined ? Math.max(0, ...verdicts.map(({ counts }) => counts.events)) : trace.events.length;
    if (findings.length === 0 && covered === undefined && verdicts.every(({ outcome }) => outcome === 'vacuous')) {
      this.#totals.vacuousRuns++;
      this.#firstVacuous ??= { scenario };
    }
    for (const sample of samples) this.#addSample(sample);
    this.#specs = this.#specs.map((total, index) => {
      const [contract, verdict] = [this.#contracts[index], verdicts[index]];
      if (contract === undefined || verdict === undefined) throw new Error('a run has one verdict for each contract');
      this.arrows.set(contract, [...new Set([...(this.arrows.get(contract) ?? []), ...reachedArrows(verdict)])]);
      const undecided = inconclusiveReasons(verdict);
      if (undecided[0] !== undefined)
        this.#firstInconclusive ??= { reason: `${total.name}: ${undecided[0]}`, scenario };
      const instances =
        verdict.outcome === 'vacuous' ? 0 : Math.max(1, verdict.instances.length + (verdict.unlisted ?? 0));
      const paths = pathsOf(contract, verdict);
      for (const path of paths) if (path.instances > 0 && path.kind !== 'arrow') reached.push(`${index} ${path.name}`);
      return {
        name: total.name,
        instances: total.instances + instances,
        inconclusive: total.inconclusive + undecided.length,
        paths: mergePaths(total.paths, paths),
      };
    });
    return reached;
  }

  summarize(invariants: readonly string[] = []): Exploration {
    const conditions = [...this.#conditions.values()].filter(({ invariant }) => invariants.includes(invariant));
    const specs = this.#specs;
    return {
      ...this.#totals,
      instances: specs.reduce((sum, { instances }) => sum + instances, 0),
      inconclusive: specs.reduce((sum, { inconclusive }) => sum + inconclusive, 0),
      ...(this.#firstInconclusive && { firstInconclusive: this.#firstInconclusive }),
      ...(this.#firstVacuous && { firstVacuous: this.#firstVacuous }),
      ranges: Object.fromEntries(this.#ranges),
      counts: Object.fromEntries([...this.#counts].map(([name, values]) => [name, Object.fromEntries(values)])),
      specs,
      ...(conditions.length > 0 && { conditions }),
      ...(this.#api.size > 0 && { api: [...this.#api.values()] }),
    };
  }

  #addSample([name, value]: Sample): void {
    if (typeof value === 'number') {
      const key = boundedKey(this.#ranges, name, NAMES_MAX);
      const { min, max } = this.#ranges.get(key) ?? { min: value, max: value };
      this.#ranges.set(key, { min: Math.min(min, value), max: Math.max(max, value) });
      return;
    }
    const key = boundedKey(this.#counts, name, NAMES_MAX);
    const values = this.#counts.get(key) ?? new Map<string, number>();
    const counted = boundedKey(values, value, VALUES_MAX);
    this.#counts.set(key, values.set(counted, (values.get(counted) ?? 0) + 1));
  }
}

/** The names of the conditions that are worth steering toward. */
export const goalsAmong = (conditions: readonly Condition[] = []): string[] =>
  conditions.filter(({ isCommon }) => isCommon !== true).map(conditionKey);

const conditionKey = ({ invariant, name }: Condition): string => `${invariant}: ${name}`;

const boundedKey = (map: ReadonlyMap<string, unknown>, key: string, sizeMax: number): string =>
  map.has(key) || map.size < sizeMax ? key : OTHER;

/** One reason for each inconclusive instance. A verdict that is inconclusive for another reason counts as one. */
function inconclusiveReasons(verdict: SpecVerdict): readonly string[] {
  const undecided = verdict.instances.filter(({ outcome }) => outcome === 'inconclusive');
  return (undecided.length === 0 && verdict.outcome === 'inconclusive' ? [verdict] : undecided).map(
    ({ reason = 'no reason given' }) => [reason, ...settlementSentences(verdict)].join('; '),
  );
}

type Path = SpecExploration['paths'][number];

const CHOICE_NAMES: Readonly<Record<ChoiceCoverage['kind'], string>> = {
  operand: 'entered',
  none: 'skipped',
  zero: 'no iteration',
  one: 'one iteration',
  many: 'several iterations',
};

function pathsOf({ exceptions = [] }: Contract, { arrows, coverage, instances }: SpecVerdict): readonly Path[] {
  return [
    ...arrows
      .filter(({ status }) => status === 'conforms' || status === 'violates' || status === 'unseen')
      .map((arrow): Path => ({
        kind: 'arrow',
        name: `line ${arrow.line}: ${arrow.text || `${arrow.from} to ${arrow.to}`}`,
        instances: arrow.instances,
      })),
    ...coverage.fragments.flatMap(({ kind, line, text, choices }) =>
      choices
        .filter(({ status }) => status !== 'left-out')
        .map((choice): Path => ({
          kind: 'branch',
          name: `line ${choice.line ?? line}: ${kind} "${choice.text ?? text}", ${CHOICE_NAMES[choice.kind]}`,
          instances: choice.instances,
        })),
    ),
    ...exceptions.map(({ reason: name }): Path => ({
      kind: 'exception',
      name,
      instances: instances.filter((instance) => exceptionsOf(instance).includes(name)).length,
    })),
  ];
}

/** Merges by name rather than position, because the set of observable arrows can differ between traces. */
function mergePaths(total: readonly Path[], added: readonly Path[]): readonly Path[] {
  const byName = new Map(total.map((path) => [path.name, path]));
  for (const path of added)
    byName.set(path.name, { ...path, instances: path.instances + (byName.get(path.name)?.instances ?? 0) });
  return [...byName.values()];
}
