/** The table that `init` prints: one row for each diagram, with its result on the sample. */
import { displayWidth, printable } from '../../base/diagnostics/index.ts';
import { plural } from '../../authoring/bind/index.ts';
import { reviewNotes, strengthText } from './binding-summary.ts';
import type { Plan } from './init-plan.ts';
import type { Unreadable } from './init-unreadable.ts';

/** In the order of the table, which ends with the rows that need attention. */
const RESULTS = ['✓ holds', '◐ holds in part', '○ not reached', '? inconclusive', '! unreadable', '✗ stale'] as const;
/** The details of a longer name start on the next line. */
const NAME_COLUMNS_MAX = 44;

interface Row {
  readonly result: (typeof RESULTS)[number];
  readonly name: string;
  readonly details: readonly string[];
}

export function initTable(plans: readonly Plan[], unreadable: readonly Unreadable[]): string {
  const rows = [...plans.map(rowOf), ...unreadable.map(unreadableRow)]
    .map((row) => ({ ...row, name: printable(row.name) }))
    .sort((a, b) => RESULTS.indexOf(a.result) - RESULTS.indexOf(b.result));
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

function rowOf(plan: Plan): Row {
  const { diagram, address, sample, binding, advice, isUntested = false } = plan;
  const { outcome, instances, conforming, problem = '', lines = [], calls } = sample;
  const name = diagram.scenario === undefined ? address : `${address.replace(/#.*/su, '')}#${diagram.name}`;
  const notes = [...(binding === undefined ? [] : reviewNotes(binding)), ...(advice === undefined ? [] : [advice])];
  if (outcome === 'violates') {
    const where = lines.length === 0 ? '' : `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}: `;
    const failing = instances === 0 ? [] : [`${instances - conforming} of ${plural(instances, 'run')} differ`];
    const text = problem.replace(` (${diagram.file}:${lines.join()})`, '').replaceAll(`(${diagram.file}:`, '(line ');
    return { result: '✗ stale', name, details: [where + text, ...failing, ...notes] };
  }
  if (outcome === 'vacuous' || isUntested)
    return { result: '○ not reached', name, details: advice === undefined ? ['no test runs it'] : [advice] };
  if (outcome !== 'conforms') return { result: '? inconclusive', name, details: [problem, ...notes] };
  // The share of checked calls comes first: faults are planted only in those.
  const checked = calls === undefined ? [] : `only ${calls.checked} of ${calls.drawn} calls checked`;
  const summary = [checked, plural(instances, 'run'), strengthText([plan]) || []].flat().join('; ');
  return { result: calls === undefined ? '✓ holds' : '◐ holds in part', name, details: [summary, ...notes] };
}

const unreadableRow = ({ address, error: { line, message, code, hint } }: Unreadable): Row => ({
  result: '! unreadable',
  name: address,
  details: [`line ${line}: ${message} (${code})`, `hint: ${hint}`],
});
