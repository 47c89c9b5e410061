/** Finds runs by the `file:line` of an event, an arrow or a line of code. */
import type { PackedStep, PageData, PageInstance, PageSpec } from '../html/model.ts';

const PLACE = /^(.+?):(\d+)(?::(\d+))?:?$/;

/** Undefined unless the word is a place in a file of the report, so `localhost:80` stays text. */
export function placeFilter(
  word: string,
  { specs, tables }: PageData,
): ((spec: PageSpec, instance?: PageInstance) => boolean) | undefined {
  const [, file, line, column] = PLACE.exec(word) ?? [];
  if (file === undefined) return undefined;
  const isFile = (path: string | null): boolean => path !== null && isSameFile(path, file);
  const shapes = tables.shapes.map(({ source }) => isFile(source));
  const code = tables.sources.map((source) => source.code.filter((one) => isFile(one.file)));
  const arrows = new Map(specs.map((spec) => [spec, spec.arrows.map((one) => (isFile(one.file) ? one.line : 0))]));
  if (![...shapes, ...code.flat(), ...[...arrows.values()].flat()].some(Boolean)) return undefined;
  const wanted = [line, column].filter(Boolean).map(Number);
  const isEvent = ([shape, , place]: PackedStep): boolean =>
    shapes[shape] === true && [place].flat().every((number, at) => number === (wanted[at] ?? number));
  return (spec, instance) => {
    const drawn = (arrows.get(spec) ?? []).map((number) => number === Number(line));
    if (instance?.detail === undefined) return instance === undefined && drawn.includes(true);
    const [, steps, , , source = -1] = instance.detail;
    const isArrow = ([shape]: PackedStep): boolean => drawn[tables.shapes[shape]?.arrow ?? -1] === true;
    const isCode = code[source]?.some(({ marked }) => marked.includes(Number(line))) === true;
    return isCode || steps.some(isEvent) || steps.some(isArrow);
  };
}

/** Either path may lack leading folders. */
function isSameFile(one: string, other: string): boolean {
  const [first, second] = [rooted(one), rooted(other)];
  return first.endsWith(second) || second.endsWith(first);
}

const rooted = (path: string): string =>
  path
    .toLowerCase()
    .replaceAll('\\', '/')
    .replace(/^(?:\.{0,2}\/)*/, '/');
