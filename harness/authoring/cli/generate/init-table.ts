/** The table that `init` prints: one row for each diagram, with the result that `check` will give. */
import { displayWidth, printable } from '../../../core/base/diagnostics/index.ts';
import type { Reviewed } from '../../review/index.ts';
import { callCountOf } from '../../../core/verdict/index.ts';
import { callCountText, specHead } from '../../../report/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { detailsOf, strengthOfSpec } from '../review/judge.ts';
import { configPath } from './init-config.ts';
import type { InitOptions } from './init-output.ts';
import type { Unreadable } from './init-unreadable.ts';

/** In the order of the table, which ends with the rows that need attention. */
const GLYPHS = '✓◐○…?!✗';
/** A longer name does not widen its column. */
const NAME_COLUMNS_MAX = 56;

interface Row {
  readonly result: string;
  readonly name: string;
  readonly details: readonly string[];
}

/** Each row is one line. `--verbose` adds every detail, and measures how many planted faults each diagram catches. */
export function initTable(
  specs: readonly Reviewed[],
  trace: Trace,
  unreadable: readonly Unreadable[],
  { verbose = false }: InitOptions,
): string {
  const rankOf = ({ result }: Row): number => GLYPHS.indexOf(result.charAt(0));
  const describe = (spec: Reviewed): readonly string[] =>
    verbose ? [...detailsOf(spec), strengthOfSpec(spec, trace)].filter(Boolean) : [summaryOf(spec)];
  const rows = [...specs.map((spec) => rowOf(spec, specs, describe(spec))), ...unreadable.map(unreadableRow)]
    .map((row) => ({ ...row, name: printable(row.name) }))
    .sort((one, other) => rankOf(one) - rankOf(other));
  const resultColumns = Math.max(0, ...rows.map(({ result }) => result.length)) + 2;
  const widths = rows.map(({ name }) => displayWidth(name)).filter((width) => width <= NAME_COLUMNS_MAX);
  const nameColumns = Math.max(0, ...widths) + 2;
  const separator = verbose ? `\n${' '.repeat(resultColumns + nameColumns)}` : '; ';
  const lines = rows.map(({ result, name, details }) => {
    const gap = ' '.repeat(Math.max(2, nameColumns - displayWidth(name)));
    return (result.padEnd(resultColumns) + name + gap + details.map(printable).join(separator)).trimEnd();
  });
  return `\n${lines.join('\n')}\n\n`;
}

/** How many calls were checked, unless the diagram is violated or untested, and the first detail. */
function summaryOf(spec: Reviewed): string {
  const calls = callCountOf(spec.verdict.arrows);
  const hasCount = calls.drawn > 0 && !['violates', 'vacuous'].includes(spec.verdict.outcome);
  return [hasCount ? callCountText(calls) : '', detailsOf(spec)[0]].filter(Boolean).join('; ');
}

function rowOf(spec: Reviewed, all: readonly Reviewed[], details: readonly string[]): Row {
  const { file, name } = spec.diagram;
  const { glyph, word } = specHead(spec.verdict);
  const sharesFile = all.some((other) => other !== spec && other.diagram.file === file);
  return { result: `${glyph} ${word}`, name: `${configPath(file)}${sharesFile ? `#${name}` : ''}`, details };
}

const unreadableRow = ({ address, error: { line, message, code, hint } }: Unreadable): Row => ({
  result: '! unreadable',
  name: address,
  details: [`line ${line}: ${message} (${code})`, `hint: ${hint}`],
});
