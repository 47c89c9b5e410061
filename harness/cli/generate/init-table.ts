/** The table that `init` prints: one row for each diagram, with the result that `check` will give. */
import { displayWidth, printable } from '../../base/diagnostics/index.ts';
import type { Reviewed } from '../../authoring/review/index.ts';
import { specHead } from '../../report/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { detailsOf, strengthOfSpec } from '../review/judge.ts';
import { configPath } from './init-config.ts';
import type { Unreadable } from './init-unreadable.ts';

/** In the order of the table, which ends with the rows that need attention. */
const GLYPHS = '✓◐○…?!✗';
/** The details of a longer name start on the next line. */
const NAME_COLUMNS_MAX = 44;

interface Row {
  readonly result: string;
  readonly name: string;
  readonly details: readonly string[];
}

export function initTable(specs: readonly Reviewed[], trace: Trace, unreadable: readonly Unreadable[]): string {
  const rankOf = ({ result }: Row): number => GLYPHS.indexOf(result.charAt(0));
  const rows = [...specs.map((spec) => rowOf(spec, specs, trace)), ...unreadable.map(unreadableRow)]
    .map((row) => ({ ...row, name: printable(row.name) }))
    .sort((one, other) => rankOf(one) - rankOf(other));
  const resultColumns = Math.max(...rows.map(({ result }) => result.length)) + 2;
  const widths = rows.map(({ name }) => displayWidth(name)).filter((width) => width <= NAME_COLUMNS_MAX);
  const nameColumns = Math.max('diagram'.length, ...widths) + 2;
  const indent = `\n${' '.repeat(resultColumns + nameColumns)}`;
  const lines = [{ result: 'result', name: 'diagram', details: ['details'] }, ...rows].map(
    ({ result, name, details }) => {
      const gap = displayWidth(name) < nameColumns ? ' '.repeat(nameColumns - displayWidth(name)) : indent;
      return (result.padEnd(resultColumns) + name + gap + details.map(printable).join(indent)).trimEnd();
    },
  );
  return `\n${lines.join('\n')}\n\n`;
}

function rowOf(spec: Reviewed, all: readonly Reviewed[], trace: Trace): Row {
  const { file, name } = spec.diagram;
  const { glyph, word } = specHead(spec.verdict);
  const sharesFile = all.some((other) => other !== spec && other.diagram.file === file);
  const strength = strengthOfSpec(spec, trace);
  return {
    result: `${glyph} ${word}`,
    name: `${configPath(file)}${sharesFile ? `#${name}` : ''}`,
    details: [...detailsOf(spec), ...(strength === '' ? [] : [strength])],
  };
}

const unreadableRow = ({ address, error: { line, message, code, hint } }: Unreadable): Row => ({
  result: '! unreadable',
  name: address,
  details: [`line ${line}: ${message} (${code})`, `hint: ${hint}`],
});
