/** The terminal report of a scenario that passed. It fits on one screen; `--verbose` prints the full report instead. */
import { displayWidth, printable } from '../../core/base/diagnostics/index.ts';
import { type SpecVerdict, readCountsText, uncheckedCount } from '../../core/verdict/index.ts';
import { differenceNotes, differenceLines } from '../wording/differences.ts';
import { noteText } from '../wording/note-text.ts';
import { checkedText, invariantsText } from '../scenarios/scenario-pass.ts';
import { passProviso, timingProviso } from '../scenarios/scenario-totals.ts';
import { OUTCOME_GLYPH, shortSpecNames, specHead } from '../wording/summary.ts';
import { indent, padded, type Paint } from './terminal.ts';
import type { ScenarioView } from '../types.ts';

/** A row for each diagram, followed by its differences from the system. */
export function passLines(specs: readonly SpecVerdict[], paint: Paint): readonly string[] {
  const names = shortSpecNames(specs).map(printable);
  const columns = Math.min(40, Math.max(0, ...names.map(displayWidth)));
  // A diagram's notes are shown only if something was not checked, and once for all diagrams that share them.
  const partlyChecked = specs.filter((spec) => uncheckedCount(spec) > 0);
  const notes = new Set(
    partlyChecked.flatMap(({ spec, notes: own }) =>
      own.map(({ kind, text }) =>
        noteText({ kind, text: text.replace(/^line \d+/u, (line) => `${line} of ${spec.name}`) }),
      ),
    ),
  );
  for (const text of specs.flatMap(differenceNotes)) notes.delete(text);
  for (const counts of specs.flatMap(({ readBack }) => readBack ?? [])) notes.add(readCountsText(counts));
  const rows = specs.flatMap((spec, index) => {
    const { glyph, word, tone } = specHead(spec);
    const row = `${paint(tone, `${glyph} ${word.padEnd(12)}`)} ${padded(names[index] ?? '', columns)}   ${checkedText(spec)}${passProviso(spec)}`;
    const differences = [...differenceLines(spec), ...differenceNotes(spec).map((text) => `≠ ${text}`)];
    return [row, ...indent(2, differences.map(printable))];
  });
  return [...rows, ...[...notes].map((note) => `note: ${printable(note)}`)];
}

/** A row for the invariants that held, and one for the generated scenarios. */
export function invariantLines(scenario: ScenarioView, paint: Paint): readonly string[] {
  const row = (word: string, text: string): string =>
    `${paint('conforms', `${OUTCOME_GLYPH.conforms} ${word.padEnd(12)}`)} ${printable(text)}`;
  return [
    ...(scenario.held === undefined ? [] : [row('hold', invariantsText(scenario))]),
    ...(scenario.fuzzed === undefined ? [] : [row('pass', scenario.fuzzed.summary + timingProviso(scenario.fuzzed))]),
  ];
}
