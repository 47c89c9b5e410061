/** Finds the remedies of a project's failing diagrams. Each was applied in memory, and worked. */
import {
  ACCEPT,
  refuseNearMatch,
  REMEDY_RULES,
  type Failure,
  type Proposal,
  type RemedyRule,
} from '../../remedies/index.ts';
import type { UpdateOptions } from '../../update/index.ts';
import type { Remedy, SpecVerdict } from '../../../core/verdict/index.ts';
import { changesBetween, diffOf, withoutLock, type FileChange } from './changes.ts';
import { acceptCommandOf, updateCommandOf } from './commands.ts';
import { withDistinctRuns } from './distinct-runs.ts';
import { failureOf } from './failure.ts';
import { checkInPartitions, fails, positionIn, type CheckedProject } from './project.ts';
import { SET_ASIDE, setAside } from './set-aside.ts';
import { tryOut, type Trial } from './try-out.ts';

/** A remedy, with the files to write for it and the project after it. */
export interface TriedRemedy {
  readonly remedy: Remedy;
  readonly changes: readonly FileChange[];
  readonly project: CheckedProject;
}

/** The remedies of one diagram, the most exact first. `isCut`: a limit ended the search. */
export interface FoundRemedies {
  readonly tried: readonly TriedRemedy[];
  readonly isCut: boolean;
}

/** The values of `update --remedy`. */
export const REMEDY_NAMES: readonly string[] = [...REMEDY_RULES, SET_ASIDE].map(({ name }) => name);

/** In the order of the project's diagrams. One that passes has no entry. */
export async function findRemedies(
  project: CheckedProject,
  options: UpdateOptions = {},
): Promise<(FoundRemedies | undefined)[]> {
  const found: (FoundRemedies | undefined)[] = [];
  for (const [at, verdict] of project.run.specs.entries())
    found.push(fails(verdict) ? await remediesOf({ ...project, limit: options.limit }, at, options) : undefined);
  const isAccept = ({ remedy }: TriedRemedy): boolean => remedy.rule === ACCEPT.name;
  if (!found.every((one) => one?.tried.some(isAccept) ?? true)) return found;
  // `check --update-lock` fails as long as any diagram does, so it is the command only if it settles all of them.
  const withCheck = (one: TriedRemedy): TriedRemedy =>
    isAccept(one) ? { ...one, remedy: { ...one.remedy, command: acceptCommandOf(project) } } : one;
  return found.map((one) => one && { ...one, tried: one.tried.map(withCheck) });
}

/** The remedies of the diagram at this position. */
export async function remediesOf(project: CheckedProject, at: number, options: UpdateOptions): Promise<FoundRemedies> {
  const isCut = (): boolean => options.limit?.isReached() === true;
  const failure = isCut() ? undefined : await failureOf(project, at, options);
  if (failure === undefined) return { tried: [], isCut: isCut() };
  const tried: TriedRemedy[] = [];
  for (const rule of REMEDY_RULES) {
    const one = isCut() ? undefined : await tryRule(project, failure, rule);
    if (one === undefined || tried.some((other) => isSame(one, other))) continue;
    const command = updateCommandOf(project, failure.verdict.spec, rule.name, tried.length === 0);
    tried.push({ ...one, remedy: { ...one.remedy, command } });
  }
  if (isCut()) return { tried, isCut: true };
  const last = await lastResort(project, failure, tried);
  return { tried: last === undefined ? tried : [...tried, last], isCut: false };
}

/** A gate that has held is not given up while a diagram can be repaired, and none is while an arrow has a near match. */
async function lastResort(
  project: CheckedProject,
  failure: Failure,
  tried: readonly TriedRemedy[],
): Promise<TriedRemedy | undefined> {
  if (refuseNearMatch(samples.get(failure) ?? failure) !== undefined) return undefined;
  if (tried.length === 0) return trySetAside(project, failure.verdict, ', because no true edit is known');
  return neverHeld(failure) ? trySetAside(project, failure.verdict) : undefined;
}

const isSame = (one: TriedRemedy, other: TriedRemedy): boolean => one.remedy.diff === other.remedy.diff;

const neverHeld = ({ draft, verdict }: Failure): boolean =>
  draft.contract.lock?.entry?.paths.some(({ run }) => run === 'follows') !== true &&
  (draft.contract.checked ?? []).length === 0 &&
  verdict.instances.every(({ outcome }) => outcome !== 'conforms');

/** All rules start from the same sample. */
const samples = new WeakMap<Failure, Failure | undefined>();

/**
 * Undefined if the rule proposes nothing, or if its proposal does not work. The rule searches among the distinct runs,
 * and only a proposal that works for them is checked against the whole recording.
 */
export async function tryRule(
  project: CheckedProject,
  failure: Failure,
  rule: RemedyRule,
): Promise<TriedRemedy | undefined> {
  if (!samples.has(failure)) samples.set(failure, withDistinctRuns(failure));
  const sample = samples.get(failure);
  if (sample === undefined) return tryOnAllRuns(project, failure, rule);
  const proposal = rule.propose(sample);
  if (proposal === undefined || (await leavesViolation(project, sample, proposal))) return undefined;
  const trial = await tryOut(project, failure, proposal, checkInPartitions);
  // A run that the sample lacks may need a further change.
  if (trial.result === 'fails') return tryOnAllRuns(project, failure, rule);
  return describe(project, failure.verdict, rule.name, trial);
}

/** The sample's runs are among those of the recording, so a proposal that they violate needs no check of all runs. */
async function leavesViolation(project: CheckedProject, sample: Failure, proposal: Proposal): Promise<boolean> {
  const { project: after } = await tryOut({ ...project, trace: sample.trace }, sample, proposal);
  return after.run.specs[positionIn(after, sample.verdict.spec)]?.outcome === 'violates';
}

async function tryOnAllRuns(
  project: CheckedProject,
  failure: Failure,
  { name, propose }: RemedyRule,
): Promise<TriedRemedy | undefined> {
  const proposal = propose(failure);
  return proposal && describe(project, failure.verdict, name, await tryOut(project, failure, proposal));
}

/** Undefined if the diagram cannot be set aside. */
export async function trySetAside(
  project: CheckedProject,
  verdict: SpecVerdict,
  why = '',
): Promise<TriedRemedy | undefined> {
  const trial = await setAside(project, verdict.spec);
  return (
    trial && describe(project, verdict, SET_ASIDE.name, { ...trial, steps: trial.steps.map((step) => step + why) })
  );
}

async function describe(
  before: CheckedProject,
  verdict: SpecVerdict,
  rule: string,
  { result, project, steps, stopsChecking, warnings = [], arrows = failingArrows(verdict) }: Trial,
): Promise<TriedRemedy | undefined> {
  if (result !== 'passes') return undefined;
  const changes = await changesBetween(before, project);
  const diff = withoutLock(changes, before).map(diffOf).join('');
  const files = changes.map(({ file }) => file);
  const command = updateCommandOf(before, verdict.spec, rule);
  return { remedy: { rule, steps, arrows, stopsChecking, warnings, files, diff, command }, changes, project };
}

/** The arrows with a violation, or else those that were not seen. */
function failingArrows({ arrows }: SpecVerdict): number[] {
  const violated = arrows.filter(({ status }) => status === 'violates');
  return (violated.length > 0 ? violated : arrows.filter(({ status }) => status === 'unseen')).map(
    ({ index }) => index,
  );
}
