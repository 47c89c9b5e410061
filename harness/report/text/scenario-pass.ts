/** The terminal report of a scenario that passed. It fits on one screen; `--verbose` prints the full report instead. */
import { groupsOf } from '../../base/collections/index.ts';
import { displayWidth, printable } from '../../base/diagnostics/index.ts';
import { counted } from '../../base/text/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { notedArrows, OUTCOME_GLYPH, shortSpecNames } from '../summary.ts';
import { indent, padded, type Paint } from '../terminal.ts';
import type { ScenarioView } from '../types.ts';
import { headLine } from './spec-section.ts';

/** A row for each diagram, followed by its differences from the system. */
export function passLines(specs: readonly SpecVerdict[], paint: Paint): readonly string[] {
  const names = shortSpecNames(specs).map(printable);
  const columns = Math.min(40, Math.max(0, ...names.map(displayWidth)));
  // A diagram's notes are shown only if something was not checked, and once for all diagrams that share them.
  const notes = new Set(specs.flatMap(({ unchecked = 0, remarks }) => (unchecked > 0 ? remarks : [])));
  return [
    ...specs.flatMap((spec, index) => [
      headLine(spec, padded(names[index] ?? '', columns), paint),
      ...indent(2, differenceLines(spec)),
    ]),
    ...[...notes].map((note) => `note: ${printable(note)}`),
  ];
}

/** Arrows that differ for the same reason share a line. The row's counts stand for those that cannot be seen. */
function differenceLines(spec: SpecVerdict): readonly string[] {
  const rows = notedArrows(spec)
    .filter(({ word }) => word !== 'unobservable' && word !== 'standing')
    .map((row) => ({ ...row, reason: row.reason.replace(/^its call is absent: /, '') }));
  // The name of a diagram may be a heading in its file.
  const file = spec.spec.file.replace(/^.*[/\\]/, '');
  return groupsOf(rows, ({ word, reason }) => `${word} ${reason}`).map((group) => {
    const [{ word, reason }] = group;
    return printable(`${word.padEnd(7)} ${file}:${group.map(({ arrow }) => arrow.line).join(',')}  ${reason}`);
  });
}

/** `✓ hold         31 invariants, in the scenario "scale down" (4 steps)`. */
export function invariantLines({ note, steps, held, untested = [] }: ScenarioView, paint: Paint): readonly string[] {
  if (held === undefined) return [];
  const head = paint('conforms', `${OUTCOME_GLYPH.conforms} ${'hold'.padEnd(12)}`);
  const where =
    steps.length === 0 ? 'the trace' : `the scenario "${printable(note)}" (${counted(steps.length, 'step')})`;
  const caveat = untested.length === 0 ? '' : `; ${untested.length} not put to the test`;
  return [`${head} ${counted(held.length, 'invariant')}, in ${where}${caveat}`];
}
