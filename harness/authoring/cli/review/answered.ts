/** Puts answers into the bindings, in memory. A binding is read anew each time, so edits by hand are kept. */
import { hasPendingRules, withPendingRules } from '../../bind/index.ts';
import { bindingKeyOf, withAnswers, type Reviewed } from '../../review/index.ts';
import type { Answer } from '../../review/index.ts';
import { groupBy } from '../../../core/base/collections/index.ts';
import { unsettledArrows } from '../../../core/verdict/index.ts';
import { exists, readText } from '../../../cli/files.ts';
import { withTexts, type Project } from '../remedies/project.ts';
import { hasImpliedVocabulary } from '../../../cli/steps/diagrams.ts';
import type { View, Views } from './views.ts';

/** Why choices cannot be checked or saved, in a sentence for the user. */
export interface Refusal {
  readonly error: string;
}

/** Any arrow can be answered, also one that `view` does not list because only another answer makes it a call. */
export async function answered(
  view: View,
  answers: readonly Answer[],
  { sample, evidence }: Views,
): Promise<Project | Refusal> {
  let { project } = view;
  const byDiagram = groupBy(answers, ({ diagram }) => diagram);
  for (const at of new Set([...byDiagram.keys(), ...dueForRules(view)])) {
    const own = byDiagram.get(at) ?? [];
    const spec = view.specs[at];
    const { binding = '', arrows = [] } = view.review.diagrams[at] ?? {};
    if (spec === undefined || own.some(({ arrow }) => spec.diagram.messages[arrow] === undefined))
      return { error: 'there is no such arrow; reload the page' };
    const { diagram } = spec;
    const keyed = own
      .flatMap((one) => evidence.of(spec).complete(spec, one, arrows))
      .map((one) => ({ ...one, key: bindingKeyOf(diagram, one.arrow) }));
    const text = project.diagrams.editedTexts?.get(binding) ?? ((await exists(binding)) ? await readText(binding) : '');
    const isOneOfSeveral = (view.loaded.documented ?? []).filter(({ file }) => file === diagram.file).length > 1;
    const edited =
      typeof text === 'string' ? withAnswers(withVocabulary(text, spec), diagram, isOneOfSeveral, keyed) : null;
    if (edited === null) return { error: `${binding} cannot be read as YAML; fix it first` };
    project = withTexts(project, [[binding, withPendingRules(diagram, edited, sample)]]);
  }
  return project;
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
