/** Prepares one diagram of a project for the rules that propose remedies. */
import type { Failure } from '../../remedies/index.ts';
import { draftOf, type Subject, type UpdateOptions } from '../../update/index.ts';
import { checkRuns } from '../../../checking/driver/index.ts';
import { type SpecVerdict, bindingFileOf } from '../../../core/verdict/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { findBindingFile } from '../../../cli/files/binding-file.ts';
import { createIncludeResolver } from '../../../cli/input/includes.ts';
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import { hasImpliedVocabulary } from '../../../cli/steps/diagrams.ts';
import { labellerOf } from './labeller.ts';
import { checkOptionsOf, type CheckedProject } from './project.ts';

/** Undefined if the diagram's texts do not compile to its contract on their own. */
export async function failureOf(
  project: CheckedProject,
  at: number,
  options: UpdateOptions,
): Promise<Failure | undefined> {
  const { specs, sources } = project.loaded;
  const spec = specs[at];
  const verdict = project.run.specs[at];
  if (spec === undefined || verdict === undefined || hasImpliedVocabulary(spec.contract)) return undefined;
  const subject = await subjectOf(spec, project);
  const texts = { document: sources.get(subject.file) ?? '', binding: sources.get(subject.bindingFile) ?? null };
  const draft = draftOf(subject, texts);
  if (draft === null) return undefined;
  return {
    subject,
    draft,
    verdict,
    trace: ownRequests(project.trace, project.verdicts[at], verdict),
    options: {
      ...options,
      check: checkOptionsOf(project),
      labelOf: labellerOf(project.trace),
      alternatives: alternativesOf(project, spec.contract, project.verdicts[at]),
    },
  };
}

async function subjectOf(
  { diagram, contract }: LoadedSpec,
  { diagrams: options, loaded }: CheckedProject,
): Promise<Subject> {
  const { file, name, scenario } = diagram;
  const variant = options.bindings === undefined ? null : await findBindingFile(file, options.bindings);
  const bindingFile =
    contract.binding ?? options.binding ?? variant ?? (await findBindingFile(file)) ?? bindingFileOf(file);
  return {
    file,
    name,
    scenario,
    bindingFile,
    library: loaded.diagrams,
    include: createIncludeResolver(file, new Map()),
    compileOptions: { ...options, lock: contract.lock },
  };
}

/** The trace without the requests that the config gives to an alternative diagram. */
function ownRequests(trace: Trace, plain: SpecVerdict | undefined, gated: SpecVerdict): Trace {
  const all = new Set(plain?.instances.map(({ key }) => key['trace']));
  const own = new Set(gated.instances.map(({ key }) => key['trace']));
  if (all.size === own.size) return trace;
  return { ...trace, events: trace.events.filter(({ event }) => own.has(event.traceId) || !all.has(event.traceId)) };
}

/** Each candidate is checked with these, so they are left out where they make no difference. */
function alternativesOf(project: CheckedProject, contract: Contract, together: SpecVerdict | undefined): Contract[] {
  const others = project.loaded.specs.map((spec) => spec.contract).filter((other) => other !== contract);
  if (!project.kind.sharesRuns || others.length === 0) return [];
  const runsIn = (verdict: SpecVerdict | undefined): string => JSON.stringify([verdict?.counts, verdict?.paths?.entry]);
  return runsIn(together) === runsIn(checkRuns(contract, project.trace, checkOptionsOf(project))) ? [] : others;
}
