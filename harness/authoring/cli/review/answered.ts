/** Puts answers into the bindings, in memory. A binding is read anew each time, so edits by hand are kept. */
import { hasPendingRules, withPendingRules } from '../../bind/index.ts';
import { bindingKeyOf, withAnswers, type Reviewed } from '../../review/index.ts';
import type { Answer, ReviewedArrow } from '../../review/index.ts';
import { unsettledArrows } from '../../../core/verdict/index.ts';
import { exists, readText } from '../../../cli/files/files.ts';
import { withTexts, type Project } from '../remedies/project.ts';
import { hasImpliedVocabulary } from '../../../cli/steps/diagrams.ts';
import type { View, Views } from './views.ts';

/** Why choices cannot be checked or saved, in a sentence for the user. */
export interface Refusal {
  readonly error: string;
}

/** Any arrow can be answered, also one that `view` does not list because only another answer makes it a call. */
export async function answered(view: View, answers: readonly Answer[], views: Views): Promise<Project | Refusal> {
  let { project } = view;
  const byDiagram = Map.groupBy(answers, ({ diagram }) => diagram);
  for (const at of new Set([...byDiagram.keys(), ...dueForRules(view)])) {
    const own = byDiagram.get(at) ?? [];
    const spec = view.specs[at];
    if (spec === undefined || own.some(({ arrow }) => spec.diagram.messages[arrow] === undefined))
      return { error: 'there is no such arrow; reload the page' };
    const arrows = view.review.diagrams[at]?.arrows ?? [];
    const edited = await withBinding({ ...view, project }, at, (file) =>
      views.log === undefined ? withCalls(file, { spec, arrows }, own, views) : views.log.withAnswers(file, spec, own),
    );
    if ('error' in edited) return edited;
    project = edited;
  }
  return project;
}

/** The text of a binding. `isOneOfSeveral`: its diagram's file has other diagrams. */
interface BindingFile {
  readonly text: string;
  readonly isOneOfSeveral: boolean;
}

/** The project with the binding of one diagram edited. `edit` returns null if that is not valid YAML. */
export async function withBinding(
  { project, review, loaded }: View,
  at: number,
  edit: (file: BindingFile) => string | Refusal | null,
): Promise<Project | Refusal> {
  const { binding = '', file } = review.diagrams[at] ?? {};
  const text = project.diagrams.editedTexts?.get(binding) ?? ((await exists(binding)) ? await readText(binding) : '');
  const isOneOfSeveral = (loaded.documented ?? []).filter((one) => one.file === file).length > 1;
  const edited = typeof text === 'string' ? edit({ text, isOneOfSeveral }) : null;
  if (typeof edited === 'string') return withTexts(project, [[binding, edited]]);
  return edited ?? { error: `${binding} cannot be read as YAML; fix it first` };
}

function withCalls(
  { text, isOneOfSeveral }: BindingFile,
  { spec, arrows }: { readonly spec: Reviewed; readonly arrows: readonly ReviewedArrow[] },
  answers: readonly Answer[],
  { sample, evidence }: Views,
): string | null {
  const { diagram } = spec;
  const keyed = answers
    .flatMap((one) => evidence.of(spec).complete(spec, one, arrows))
    .map((one) => ({ ...one, key: bindingKeyOf(diagram, one.arrow) }));
  const edited = withAnswers(withVocabulary(text, spec), diagram, isOneOfSeveral, keyed);
  return edited === null ? null : withPendingRules(diagram, edited, sample);
}

/** A diagram with a binding has the vocabulary only if the binding names it. */
function withVocabulary(text: string, { diagram, contract }: Reviewed): string {
  if (!hasImpliedVocabulary(contract)) return text;
  const own = `diagram: ${JSON.stringify(diagram.name)}\nvocabulary: kubernetes\n`;
  return [text.trimEnd(), own].filter(Boolean).join('\n---\n');
}

/** The indexes of the diagrams that were answered in an editor, and whose bindings still wait for their strict rules. */
export const dueForRules = ({ specs, loaded }: Pick<View, 'specs' | 'loaded'>): number[] =>
  specs.flatMap(({ diagram, contract, verdict }, at) => {
    const isDone = verdict.outcome === 'conforms' && unsettledArrows(verdict).length === 0;
    return isDone && hasPendingRules(diagram, loaded.sources.get(contract.binding ?? '') ?? '') ? at : [];
  });
