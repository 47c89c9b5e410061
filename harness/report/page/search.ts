import type { PageInstance, PageSpec, Tables } from '../html/model.ts';
import type { State } from './state.ts';

/** Tests an instance, or the spec itself if no instance is given. */
export type Filter = (spec: PageSpec, instance?: PageInstance) => boolean;

/** Every word of the query must occur in the spec's name or file, or in the instance's name, cause or events. */
export function createFilter({ q, outcome }: State, tables: Tables): Filter {
  const words = (q.toLowerCase().match(/\S+/g) ?? []).map((word) => wordFilter(word, tables));
  return (spec, instance) =>
    (outcome === '' || outcome === (instance ?? spec).outcome) && words.every((matches) => matches(spec, instance));
}

/** Searches each table once, so that testing an instance only compares indexes. */
function wordFilter(word: string, tables: Tables): Filter {
  const has = (text: string | null | undefined): boolean => text?.toLowerCase().includes(word) === true;
  const labels = tables.labels.map(has);
  const facts = tables.facts.map(([name, value]) => has(`${name}=${value}`));
  const shapes = tables.shapes.map(({ from, to }) => has(from) || has(to));
  return (spec, instance) => {
    if ([spec.name, spec.file, instance?.name, spec.causes[instance?.cause ?? -1]].some(has)) return true;
    if (instance?.detail === undefined) return false;
    const [traceId, steps] = instance.detail;
    return (
      has(traceId) ||
      steps.some(
        ([shape, label, , , , ...attributes]) =>
          shapes[shape] === true || labels[label] === true || attributes.some((index) => facts[index]),
      )
    );
  };
}
