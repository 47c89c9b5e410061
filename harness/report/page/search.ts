import { counted } from '../../core/base/text/index.ts';
import type { PageData, PageInstance, PageSpec } from '../html/model.ts';
import { placeFilter } from './place-search.ts';
import type { State } from './state.ts';

/** Tests an instance, or the spec itself if no instance is given. */
export type Filter = (spec: PageSpec, instance?: PageInstance) => boolean;

type TextTest = (text: string | null | undefined) => boolean;

/**
 * Every word of the query must occur in the spec's name, title, file, labels or declared differences, or in the instance's name, cause or events.
 * A word may also be the `file:line` of one of them.
 */
export function createFilter({ q, outcome }: State, data: PageData): Filter {
  const words = wordsOf(q).map((word) => placeFilter(word, data) ?? wordFilter(textTest(word, data), data));
  return (spec, instance) =>
    (outcome === '' || outcome === (instance ?? spec).outcome) && words.every((matches) => matches(spec, instance));
}

/** The instances that the query names come first, so that `23` opens `id=23`, and not `id=230`. */
export function namedFirst(instances: readonly PageInstance[], q: string): readonly PageInstance[] {
  const tests = wordsOf(q).map((word) => new RegExp(`(?<![\\w.-])${asPattern(word)}${WORD_END}`, 'i'));
  const isNamed = ({ name }: PageInstance): boolean => tests.every((test) => test.test(name));
  return [...instances.filter(isNamed), ...instances.filter((one) => !isNamed(one))];
}

/** Says how many runs a search may miss, such as the passing ones of a large trace. */
export function unsearchedText(specs: readonly PageSpec[]): string {
  const lacksEvents = ({ detail }: PageInstance): boolean => (detail?.[1].length ?? 0) === 0;
  const count = specs.reduce(
    (sum, { unlisted, instances }) => sum + unlisted + instances.filter(lacksEvents).length,
    0,
  );
  return count === 0 ? '' : `; this report leaves out the events of ${counted(count, 'run')}`;
}

/** Text that is copied from a report may have punctuation around it, as in `(app.log:7),`. */
const wordsOf = (q: string): readonly string[] => q.toLowerCase().match(/[^\s(](?:\S*[^\s),;])?/g) ?? [];

/** The source of a regular expression that matches this text. */
export const asPattern = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

const WORD_END = '(?![\\w-]|\\.\\w)';

/** `id=2` does not find `id=21`, unless no run can have exactly 2, as while a long ID is being typed. */
function textTest(word: string, { specs, tables }: PageData): TextTest {
  const hasPart: TextTest = (text) => text?.toLowerCase().includes(word) === true;
  if (!/.=./.test(word)) return hasPart;
  const whole = new RegExp(asPattern(word) + WORD_END, 'i');
  const hasWhole: TextTest = (text) => whole.test(text ?? '');
  const names = specs.flatMap(({ instances }) => instances.map(({ name }) => name));
  const texts = [...names, ...tables.facts.map((fact) => fact.join('='))];
  return specs.some(({ unlisted }) => unlisted > 0) || texts.some(hasWhole) ? hasWhole : hasPart;
}

/** Searches each table once, so that testing an instance only compares indexes. */
function wordFilter(has: TextTest, { specs, tables }: PageData): Filter {
  const labels = tables.labels.map(has);
  const facts = tables.facts.map((fact) => has(fact.join('=')));
  const shapes = tables.shapes.map(({ from, to }) => has(from) || has(to));
  const arrows = new Map(
    specs.map((spec) => [spec, spec.arrows.map(({ name, difference }) => has(name) || has(difference))]),
  );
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
