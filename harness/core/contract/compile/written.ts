/** Records what a binding says in so many words, since a default that is written out settles a finding. */
import type { Binding, BindingContent } from '../binding/binding.ts';
import type { Written } from '../types.ts';
import type { Sources } from './sources.ts';

/** These keys say which diagram a binding is for, and what it accepts. */
const NO_DESCRIPTION: readonly string[] = ['diagram', 'accept'];

/** Whether a binding only accepts findings. The diagram is then read as if it had none. */
export const onlyAccepts = ({ content }: Binding): boolean =>
  content.accept !== undefined && Object.keys(content).every((key) => NO_DESCRIPTION.includes(key));

/** The subjects that any of these accept, by kind. */
export function acceptedBy(...contents: readonly Pick<BindingContent, 'accept'>[]): Written['accept'] {
  const all = new Map<string, readonly string[]>();
  for (const [kind, subjects] of contents.flatMap(({ accept = {} }) => Object.entries(accept)))
    all.set(kind, [...new Set([...(all.get(kind) ?? []), subjects].flat())]);
  return Object.fromEntries(all);
}

/** `binding` is the chosen one, even if it only accepts findings. */
export function writtenIn({ content, plans, choices, diagram, steps }: Sources, binding: Binding | null): Written {
  const untied = steps.filter(({ arrows, writtenFor }) => arrows.length > 0 && writtenFor === undefined);
  const keys = Object.entries<unknown>({ ...binding?.content, ...content });
  return {
    ...(binding === null ? { diagram: (diagram.scenario?.whole ?? diagram).name } : { file: binding.file }),
    settings: Object.fromEntries(keys.map(([key, value]) => [key, typeof value === 'string' ? value : ''])),
    accept: acceptedBy(content, binding?.content ?? {}),
    untested: plans.flatMap(({ arrow, bound }) => (bound?.details.untested === undefined ? [] : arrow.drawn)),
    optional: plans.flatMap(({ arrow, bound }) => (String(bound?.details.times).startsWith('0') ? arrow.drawn : [])),
    fallible: plans.flatMap(({ arrow, bound }) =>
      arrow.mayBeLost || bound?.details.mayFail !== undefined ? arrow.drawn : [],
    ),
    countedLoops: [...choices.countedLoops],
    ...(untied.length > 0 && { untiedSteps: untied.map(({ drawn }) => drawn) }),
  };
}
