/** Finds a `par` around two racing arrows with which the diagram holds in all of its scenarios. */
import { bySize, contractFor, resultAtArrow } from '../../../grid/index.ts';
import { loadSpecs, type LoadedSpec } from '../../../cli/input/specs.ts';
import type { Violation } from '../../../core/verdict/index.ts';
import { isFailure, quickCheck, type AnyCell } from '../../grid/index.ts';

/** Line numbers: the first of each branch, and the last of the second branch. */
interface Span {
  readonly first: number;
  readonly second: number;
  readonly last: number;
}

const SEPARATORS: Readonly<Record<string, string>> = { mermaid: 'and', plantuml: 'else' };
const FRAGMENT_LINE = /^\s*(?:alt|opt|loop|par|critical|break|rect|group|else|and|option|end)\b/;
const TRIES_MAX = 30;

/** The lines to replace and their replacement, as lines of a message. None if no such `par` was found. */
export async function suggestPar(
  { diagram, contract }: LoadedSpec,
  source: string,
  violation: Violation,
  cells: readonly AnyCell[],
): Promise<readonly string[]> {
  const { file, name, dialect } = diagram;
  const separator = SEPARATORS[dialect];
  if (separator === undefined || !isRace(violation, cells)) return [];
  const lines = source.split(/\r?\n/);
  const arrowLines = contract.drawn.map(({ line }) => line);
  const spans = spansAround(arrowLines, violation).filter(
    ({ first, last }) => !lines.slice(first - 1, last).some((line) => FRAGMENT_LINE.test(line)),
  );
  const failingFirst = cells.toSorted((a, b) => Number(isFailure(b.verdict)) - Number(isFailure(a.verdict)));
  for (const span of spans.slice(0, TRIES_MAX)) {
    const block = parBlock(lines, span, separator);
    const edited = lines.toSpliced(span.first - 1, span.last - span.first + 1, ...block).join('\n');
    const { specs } = await loadSpecs([file], {
      vocabulary: true,
      diagram: name,
      editedTexts: new Map([[file, edited]]),
    });
    if (specs[0] !== undefined && (await holdsInAll(specs[0], failingFirst)))
      return [
        `only if both are correct, put this in place of lines ${span.first} to ${span.last}; it holds in all ${cells.length} scenarios:`,
        ...block,
      ];
  }
  return [];
}

/**
 * Whether the smallest failure has the drawn order under another timing. An order that depends on the operation or the
 * number of replicas is a mistake in the diagram, which a `par` would hide.
 */
function isRace(violation: Violation, cells: readonly AnyCell[]): boolean {
  const rowOf = ({ operation, replicas }: AnyCell): string => `${operation} ${replicas}`;
  const [smallest] = cells
    .filter(({ verdict }) => isFailure(verdict))
    .sort(bySize)
    .map(rowOf);
  return cells.some((cell) => rowOf(cell) === smallest && resultAtArrow(cell, violation) === 'holds');
}

async function holdsInAll({ contract }: LoadedSpec, cells: readonly AnyCell[]): Promise<boolean> {
  for (const cell of cells.filter(({ verdict }) => verdict.outcome !== 'vacuous')) {
    const { played, groups } = await cell.recording();
    if (quickCheck(contractFor(contract, groups), played).outcome !== 'conforms') return false;
  }
  return true;
}

/** The ways to put the two arrows into different branches, shortest first. */
function spansAround(arrowLines: readonly number[], { arrow, mustFollow }: Violation): readonly Span[] {
  const [upper = 0, lower = 0] = [mustFollow, arrow].map((index) => arrowLines[index ?? -1]);
  const firsts = arrowLines.slice(1).filter((line) => line <= upper);
  const seconds = arrowLines.filter((line) => line > upper && line <= lower);
  const lasts = arrowLines.filter((line) => line >= lower);
  return firsts
    .flatMap((first) => seconds.flatMap((second) => lasts.map((last) => ({ first, second, last }))))
    .sort((a, b) => a.last - a.first - (b.last - b.first));
}

function parBlock(lines: readonly string[], { first, second, last }: Span, separator: string): readonly string[] {
  const margin = /^\s*/.exec(lines[first - 1] ?? '')?.[0] ?? '';
  const branch = (from: number, to: number): string[] => lines.slice(from - 1, to).map((line) => `  ${line}`);
  return [`${margin}par`, ...branch(first, second - 1), margin + separator, ...branch(second, last), `${margin}end`];
}
