/** The remedies of a review. They are those that `check` lists for the same files and recording. */
import { REMEDY_RULES } from '../../remedies/index.ts';
import type { Reviewed } from '../../review/index.ts';
import { unsettledArrows, type SpecVerdict } from '../../../core/verdict/index.ts';
import type { Offered } from '../../review-page/index.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import { failureOf } from '../remedies/failure.ts';
import { findRemedies, remediesOf, tryRule, trySetAside, type TriedRemedy } from '../remedies/find.ts';
import { stepLimitOf } from '../remedies/for-check.ts';
import { outlinesFor } from '../remedies/outlines.ts';
import {
  checkProject,
  fails,
  positionIn,
  withDiagrams,
  type CheckedProject,
  type Project,
} from '../remedies/project.ts';
import { SET_ASIDE } from '../remedies/set-aside.ts';
import type { Refusal } from './answered.ts';

/** A diagram that only lacks answers needs no remedy yet. */
export const needsRemedy = (verdict: SpecVerdict): boolean =>
  fails(verdict) && (verdict.outcome === 'violates' || unsettledArrows(verdict).length === 0);

/** A remedy is for the next check, which accepts no changes. */
const checked = (project: Project): Promise<CheckedProject> =>
  checkProject(withDiagrams(project, { updateLock: false }));

/** The diagrams, each with the remedies in its verdict. */
export async function withRemedies(project: Project, specs: readonly Reviewed[]): Promise<readonly Reviewed[]> {
  if (!specs.some(({ verdict }) => needsRemedy(verdict)) || hasLostEvents(project.diagnostics)) return specs;
  const start = await checked(project);
  const found = await findRemedies(start, { limit: stepLimitOf(start), outlines: await outlinesFor(start) });
  return specs.map((spec) => {
    const { tried, isCut } = found[positionIn(start, spec.verdict.spec)] ?? {};
    const remedies = tried?.map(({ remedy }) => remedy);
    return remedies === undefined
      ? spec
      : { ...spec, verdict: { ...spec.verdict, remedies, ...(isCut === true && { isRemedySearchCut: true }) } };
  });
}

/** The remedies of one diagram, for the page. */
export async function offeredFor(project: Project, { spec }: SpecVerdict): Promise<Offered> {
  if (hasLostEvents(project.diagnostics))
    return { remedies: [], note: 'The recording is incomplete. Record it again.' };
  const start = await checked(project);
  const at = positionIn(start, spec);
  const verdict = start.run.specs[at];
  if (verdict === undefined || !fails(verdict)) return { remedies: [], note: 'This diagram does not fail the check.' };
  const options = { limit: stepLimitOf(start), outlines: await outlinesFor(start) };
  const { tried, isCut } = await remediesOf(start, at, options);
  const remedies = tried.map(({ remedy }) => remedy);
  if (isCut) return { remedies, note: 'The search reached its limit, which "asdrawn update" does not have.' };
  return tried.length > 0
    ? { remedies }
    : {
        remedies,
        note: 'No edit makes this diagram pass. Answer its other arrows, or choose another call for this one.',
      };
}

/** The project after a rule was applied to a diagram, in memory. */
export async function remedied(project: Project, { spec }: SpecVerdict, rule: string): Promise<Project | Refusal> {
  const tried = await tryNamed(await checked(project), spec, rule);
  if (tried !== undefined)
    return withDiagrams(project, { ...tried.project.diagrams, updateLock: project.diagrams.updateLock === true });
  return {
    error:
      rule === SET_ASIDE.name
        ? `"${spec.name}" cannot be set aside: that needs a config file, and another diagram to check`
        : `the remedy "${rule}" does not make "${spec.name}" pass`,
  };
}

async function tryNamed(
  start: CheckedProject,
  spec: SpecVerdict['spec'],
  name: string,
): Promise<TriedRemedy | undefined> {
  const at = positionIn(start, spec);
  const verdict = start.run.specs[at];
  const rule = REMEDY_RULES.find((one) => one.name === name);
  if (name === SET_ASIDE.name) return verdict && trySetAside(start, verdict);
  const failure = await failureOf(start, at, { outlines: await outlinesFor(start) });
  return rule && failure && tryRule(start, failure, rule);
}
