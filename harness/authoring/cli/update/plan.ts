/** Updates the diagrams of a project one after the other, in memory. Several may share a document or a binding file. */
import {
  EDIT,
  proposalOf,
  refuseNearMatch,
  REMEDY_RULES,
  type Failure,
  type RemedyRule,
} from '../../remedies/index.ts';
import { editLines, hasChangedSource, updateDiagram, type Refusal, type UpdateOptions } from '../../update/index.ts';
import { isUncheckedCall, type Remedy, type SpecVerdict } from '../../../core/verdict/index.ts';
import { failureOf } from '../remedies/failure.ts';
import { tryRule, trySetAside, type TriedRemedy } from '../remedies/find.ts';
import { partialRunWarnings } from '../remedies/other-tests.ts';
import { fails, positionIn, type CheckedProject } from '../remedies/project.ts';
import { SET_ASIDE } from '../remedies/set-aside.ts';
import { tryOut } from '../remedies/try-out.ts';
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import { hasImpliedVocabulary } from '../../../cli/steps/diagrams.ts';

/** What `update` does about one diagram. With both `lines` and a `refusal`, it was edited and still does not pass. */
export interface PlannedUpdate {
  readonly spec: LoadedSpec;
  /** The project after it. */
  readonly project: CheckedProject;
  /** The edits and their consequences. None if the diagram is up to date. */
  readonly lines: readonly string[];
  readonly writesLeft: readonly string[];
  readonly refusal?: Refusal;
}

type Plan = Partial<Omit<PlannedUpdate, 'spec'>>;

/** Options for `planUpdates`. */
export interface PlanOptions extends UpdateOptions {
  readonly selects: (spec: LoadedSpec) => boolean;
  /** Apply only the rule with this name, and only to diagrams that fail. */
  readonly remedy: string | undefined;
}

/** Plans the updates. A diagram that need not match, or that the config expects to fail, is left out. */
export async function planUpdates(start: CheckedProject, options: PlanOptions): Promise<PlannedUpdate[]> {
  // A diagram that others refer to comes first, so that they see its new version.
  const references = ({ contract }: LoadedSpec): number => contract.inlined?.length ?? 0;
  const specs = start.loaded.specs.filter(options.selects).sort((a, b) => references(a) - references(b));
  const planned: PlannedUpdate[] = [];
  for (const spec of specs) {
    const project = planned.at(-1)?.project ?? start;
    const at = positionIn(project, spec.contract.spec);
    if (isExcused(project, at)) continue;
    const plan = isCurrent(project, spec, at, options) ? {} : await planAt(project, spec, at, options);
    planned.push({ spec, project, lines: [], writesLeft: [], ...plan });
  }
  return planned;
}

/** A locked diagram that passes, with every call checked, no new step and the same source, needs no search. */
function isCurrent(
  { run, trace }: CheckedProject,
  { diagram, contract }: LoadedSpec,
  at: number,
  { outlines }: PlanOptions,
): boolean {
  const verdict = run.specs[at];
  return (
    verdict?.paths?.newSteps.length === 0 &&
    !fails(verdict) &&
    !verdict.arrows.some(isUncheckedCall) &&
    !hasChangedSource({ diagram, contract, verdict, trace }, outlines)
  );
}

async function planAt(
  project: CheckedProject,
  { contract }: LoadedSpec,
  at: number,
  options: PlanOptions,
): Promise<Plan> {
  const verdict = project.run.specs[at];
  if (verdict !== undefined && hasImpliedVocabulary(contract)) return planWithoutEdit(project, verdict, options.remedy);
  const failure = await failureOf(project, at, options);
  return failure === undefined ? { refusal: AFFECTED } : planOne(project, failure, options.remedy);
}

/** No edit is written in the vocabulary's words, so such a diagram can only be set aside. */
async function planWithoutEdit(
  project: CheckedProject,
  verdict: SpecVerdict,
  remedy: string | undefined,
): Promise<Plan> {
  if (!fails(verdict)) return {};
  const tried = remedy === SET_ASIDE.name ? await trySetAside(project, verdict) : undefined;
  const hint = 'it is read with the Kubernetes vocabulary, so edit it by hand';
  return tried === undefined ? { refusal: { ...remainsOf(verdict), hint } } : planOf(tried);
}

/** It has a waiver, or conforms only because the config gives its other runs to alternative diagrams. */
function isExcused({ run, verdicts }: CheckedProject, at: number): boolean {
  const { waiver, outcome } = run.specs[at] ?? {};
  const plain = verdicts[at];
  const hasUnnamedRuns = plain?.instances.some(({ key }) => key['trace'] === undefined) === true;
  return waiver !== undefined || (outcome === 'conforms' && plain?.outcome !== 'conforms' && hasUnnamedRuns);
}

async function planOne(project: CheckedProject, failure: Failure, remedy: string | undefined): Promise<Plan> {
  if (remedy !== undefined && remedy !== EDIT.name) return planNamed(project, failure, remedy);
  if (remedy !== undefined || !fails(failure.verdict)) return planEdit(project, failure);
  const at = REMEDY_RULES.indexOf(EDIT);
  const earlier = await planFirst(project, failure, REMEDY_RULES.slice(0, at));
  const plan = earlier ?? (await planEdit(project, failure));
  return plan.refusal === undefined ? plan : ((await planFirst(project, failure, REMEDY_RULES.slice(at + 1))) ?? plan);
}

async function planFirst(
  project: CheckedProject,
  failure: Failure,
  rules: readonly RemedyRule[],
): Promise<Plan | undefined> {
  for (const rule of rules) {
    const tried = await tryRule(project, failure, rule);
    if (tried !== undefined) return planOf(tried);
  }
  return undefined;
}

async function planNamed(project: CheckedProject, failure: Failure, name: string): Promise<Plan> {
  if (!fails(failure.verdict)) return {};
  const rule = REMEDY_RULES.find((one) => one.name === name);
  const tried = await (rule === undefined ? trySetAside(project, failure.verdict) : tryRule(project, failure, rule));
  if (tried !== undefined) return planOf(tried);
  const hint =
    name === SET_ASIDE.name
      ? 'it needs a config file, and another diagram to check; remove entries of the config that name this one'
      : '"check" lists the remedies that work';
  const unhelpful: Refusal = { kind: 'no-edit', reason: `the remedy "${name}" does not make it pass`, hint };
  return { refusal: rule === undefined ? unhelpful : (refuseNearMatch(failure) ?? unhelpful) };
}

async function planEdit(before: CheckedProject, failure: Failure): Promise<Plan> {
  const { subject, draft, trace, verdict, options } = failure;
  const update = updateDiagram(subject, draft.texts, trace, options);
  if (update.kind === 'refused') return { refusal: withNearMatch(failure, update.refusal) };
  const { writesLeft } = update;
  const proposal = proposalOf(update);
  if (update.kind === 'current' || proposal === undefined)
    return fails(verdict) ? { refusal: remainsOf(verdict) } : { writesLeft };
  const refusal = refuseNearMatch(failure, proposal.texts);
  if (refusal !== undefined) return { refusal };
  const { project, result, steps, stopsChecking } = await tryOut(before, failure, proposal);
  if (result === 'harms') return fails(verdict) ? { refusal: HARMFUL } : { writesLeft };
  if (result === 'needs-all-tests') return { refusal: PARTIAL };
  const added = [...steps.slice(proposal.steps.length), ...warningLines(partialRunWarnings(verdict))];
  const plan = { project, writesLeft, lines: [...editLines(update.edits), ...added, ...lossLines(stopsChecking)] };
  const after = project.run.specs[positionIn(project, verdict.spec)];
  return result === 'passes' || after === undefined ? plan : { ...plan, refusal: remainsOf(after) };
}

/** A trace whose labels all differ a little seems to show another flow. A near match is the likelier cause. */
const withNearMatch = (failure: Failure, refusal: Refusal): Refusal =>
  refusal.kind === 'other-flow' ? { ...refusal, ...refuseNearMatch(failure), kind: refusal.kind } : refusal;

const planOf = ({ project, remedy }: TriedRemedy): Plan => ({ project, lines: linesOf(remedy) });

const linesOf = ({ steps, warnings, stopsChecking }: Remedy): string[] => [
  ...steps,
  ...warningLines(warnings),
  ...lossLines(stopsChecking),
];

const warningLines = (warnings: readonly string[]): string[] => warnings.map((warning) => `  warning: ${warning}`);
const lossLines = (losses: readonly string[]): string[] => losses.map((loss) => `no longer checked: ${loss}`);

const KINDS: Partial<Record<SpecVerdict['outcome'], Refusal['kind']>> = { violates: 'no-edit', vacuous: 'no-match' };

function remainsOf({ outcome, instances, reason }: SpecVerdict): Refusal {
  const [violation] = instances.flatMap(({ violations }) => violations);
  return {
    kind: KINDS[outcome] ?? 'incomplete',
    reason: violation?.text ?? reason ?? `the result is "${outcome}"`,
    hint: '"check" shows the cause',
  };
}

const AFFECTED: Refusal = {
  kind: 'no-edit',
  reason: 'its binding does not fit the diagrams that it refers to',
  hint: 'correct the binding by hand, then update this diagram',
};
const PARTIAL: Refusal = {
  kind: 'incomplete',
  reason: 'the edit would give up a call that the lock has from a test which did not run',
  hint: 'update it from a run of all tests',
};
const HARMFUL: Refusal = {
  kind: 'no-edit',
  reason: 'the edit would break another diagram, which shares its runs or its binding, or refers to it',
  hint: 'edit them by hand; if they share a binding, give each its own with the key "diagram"',
};
