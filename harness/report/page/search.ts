import type { PageData, PageInstance, PageSpec } from '../html/model.ts';
import type { State } from './state.ts';

/** Tests an instance, or the spec itself if no instance is given. */
export type Filter = (spec: PageSpec, instance?: PageInstance) => boolean;

type TextTest = (text: string | null | undefined) => boolean;

/** Every word of the query must occur in the spec's name, title, file or labels, or in the instance's name, cause or events. */
export function createFilter({ q, outcome }: State, data: PageData): Filter {
  const words = (q.toLowerCase().match(/\S+/g) ?? []).map((word) => wordFilter(textTest(word, data), data));
  return (spec, instance) =>
    (outcome === '' || outcome === (instance ?? spec).outcome) && words.every((matches) => matches(spec, instance));
}

/** The source of a regular expression that matches this text. */
export const asPattern = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** `id=2` does not find `id=21`, unless no value is exactly 2, as while a long ID is being typed. */
function textTest(word: string, { specs, tables }: PageData): TextTest {
  const hasPart: TextTest = (text) => text?.toLowerCase().includes(word) === true;
  if (!/.=./.test(word)) return hasPart;
  const whole = new RegExp(`${asPattern(word)}(?![\\w-]|\\.\\w)`, 'i');
  const hasWhole: TextTest = (text) => whole.test(text ?? '');
  const names = specs.flatMap(({ instances }) => instances.map(({ name }) => name));
  return [...names, ...tables.facts.map((fact) => fact.join('='))].some(hasWhole) ? hasWhole : hasPart;
}

/** Searches each table once, so that testing an instance only compares indexes. */
function wordFilter(has: TextTest, { specs, tables }: PageData): Filter {
  const labels = tables.labels.map(has);
  const facts = tables.facts.map((fact) => has(fact.join('=')));
  const shapes = tables.shapes.map(({ from, to }) => has(from) || has(to));
  const arrows = new Map(specs.map((spec) => [spec, spec.arrows.map(({ name }) => has(name))]));
  return (spec, instance) => {
    if ([spec.name, spec.title, spec.file, instance?.name, spec.causes[instance?.cause ?? -1]].some(has)) return true;
    const drawn = arrows.get(spec) ?? [];
    if (instance === undefined) return drawn.includes(true);
    const [traceId, steps = []] = instance.detail ?? [];
    return (
      has(traceId) ||
      steps.some(([shape, label, , , , ...attributes]) =>
        [
          shapes[shape],
          labels[label],
          drawn[tables.shapes[shape]?.arrow ?? -1],
          ...attributes.map((index) => facts[index]),
        ].includes(true),
      )
    );
  };
}
