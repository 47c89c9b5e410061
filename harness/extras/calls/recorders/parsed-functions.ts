/** Corrects the functions that patterns found, by parsing the files in which a label depends on them. */
import { wantedCalls } from '../checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { FunctionOutline, SourceUnit } from '../../../core/trace/index.ts';
import { outlineOf } from './outline/index.ts';
import { classesOf, textOfFile, unitOf, type ProjectSource } from './source.ts';

/** `total = prices.reduce((sum, price) => …)` declares no function, unlike `show = wrap((request) => …)`. */
const TAKES_CALLBACK = /\.(?:map|flatMap|filter|find\w*|reduce|some|every|sort|toSorted|then)\(.*/u;

/** Parses the participants' files that seem to declare or call a name from a label. */
export async function withParsedFunctions(
  root: string,
  source: ProjectSource,
  contracts: readonly Contract[],
): Promise<ProjectSource> {
  const { units, drawn, declared } = wantedCalls(contracts, source.units, source.callers);
  const names = new Set([...drawn, ...declared]);
  const callers = new Set(drawn.flatMap((name) => source.callers?.get(name)));
  const parsed = new Map<SourceUnit, SourceUnit>();
  for (const unit of units.filter((one) => callers.has(one) || one.functions.some((name) => names.has(name))))
    parsed.set(unit, await parsedUnit(unit, textOfFile(root, unit.file)));
  const corrected = (some: readonly SourceUnit[]): SourceUnit[] => some.map((unit) => parsed.get(unit) ?? unit);
  return {
    ...source,
    units: corrected(source.units),
    callers: new Map([...(source.callers ?? [])].map(([name, some]) => [name, corrected(some)])),
  };
}

/** Patterns still supply what an outline does not name: classes, methods without a body, and wrapped functions. */
export async function parsedUnit(unit: SourceUnit, text: string): Promise<SourceUnit> {
  const outline = await outlineOf(unit.file, text);
  if (outline === undefined) return unit;
  const classes = classesOf(text).filter(({ name }) => unit.functions.includes(name));
  const named = [...classes, ...outline.functions].map(({ name }) => name).filter(Boolean);
  const functions = [...new Set([...unitOf(unit.file, withoutBodies(text, outline.functions)).functions, ...named])];
  // A file without functions would no longer be a participant.
  return functions.length === 0 ? unit : { ...unit, functions };
}

function withoutBodies(text: string, functions: readonly FunctionOutline[]): string {
  const lines = text.split('\n').map((line) => line.replace(TAKES_CALLBACK, ''));
  const kept: (string | undefined)[] = [...lines];
  for (const { line, endLine } of functions) kept.fill('', line, endLine - 1);
  for (const { line } of functions) kept[line - 1] = lines[line - 1];
  return kept.join('\n');
}
