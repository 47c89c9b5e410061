import { groupsOf } from '../../../core/base/collections/index.ts';
import { displayWidth, printable } from '../../../core/base/diagnostics/index.ts';
import type { FaultReport, FaultStep, FaultTable } from '../faults/index.ts';
import { ansi, joinLines, padded, plain, type Paint } from '../../../report/text/terminal.ts';
import { shortened } from '../../../report/disclosure/long-text.ts';
import {
  arrowName,
  CELL_STYLES,
  faultsOf,
  headingsOf,
  headOf,
  notesOf,
  otherFaultsOf,
  placesOf,
  tableNote,
  totalsOf,
  warningsOf,
  type Finding,
} from './wording.ts';

const NAME_MAX = 60;
const CELL_COLUMNS = 15;

/** A fault report for the terminal. */
export function faultsText(report: FaultReport, { colour }: { readonly colour: boolean }): string {
  const paint = colour ? ansi : plain;
  const { tables, findings, exitCode } = report;
  const { glyph, word, tone } = headOf(report);
  const lines = [
    ...tables.flatMap((table) => [...tableLines(table, paint), '']),
    ...findings.flatMap((finding) => [...findingLines(finding, paint), '']),
    ...warningsOf(report).map((warning) => `warning: ${printable(warning)}`),
    `${paint(tone, `${glyph} ${word}`)}: ${totalsOf(report)} (exit code ${exitCode})`,
  ];
  return joinLines(lines);
}

function tableLines(table: FaultTable, paint: Paint): string[] {
  const heading = `${printable(table.name)}   ${printable(tableNote(table))}`;
  if (table.rows.length === 0) return [heading, '  the diagram has no call between services'];
  const reasons = reasonLines(table);
  if (table.instances === 0) return [heading, ...reasons];
  const names = table.rows.map(
    ({ arrow }) => `${String(arrow.line).padStart(4)}  ${printable(shortened(arrowName(arrow), NAME_MAX))}`,
  );
  const columns = Math.max(...names.map(displayWidth)) + 2;
  const rows = table.rows.map(({ cells }, index) => {
    const results = cells
      .map(({ status }) => CELL_STYLES[status])
      .map(({ tone, text }) => paint(tone, text) + ' '.repeat(CELL_COLUMNS - text.length));
    return `  ${padded(names[index] ?? '', columns)} ${results.join('')}`;
  });
  const headings = headingsOf(table).map((text) => text.padEnd(CELL_COLUMNS));
  return [
    heading,
    `  ${padded('line  call', columns)} ${headings.join('')}`,
    ...rows,
    ...(reasons.length > 0 ? ['', ...reasons] : []),
  ];
}

/** The reason for every result but "held", once. */
function reasonLines({ rows }: FaultTable): string[] {
  const cells = rows.flatMap(({ arrow, cells }) => cells.map((cell) => ({ ...cell, arrow, kind: cell.fault })));
  const explained = cells.filter(({ status }) => status !== 'held');
  return groupsOf(explained, ({ status, reason }) => status + reason).map((group) => {
    const [{ status, reason }] = group;
    return `  ${CELL_STYLES[status].text.charAt(0)} ${placesOf(group)}: ${printable(reason)}`;
  });
}

function findingLines(finding: Finding, paint: Paint): string[] {
  const { spec, message, steps, hint, replay } = finding;
  const texts = steps.map((step) => printable(shortened(stepText(step), NAME_MAX + 20)));
  const columns = Math.max(0, ...texts.map(displayWidth));
  const sequence = steps.map(({ timeMs, fault, problem }, index) => {
    const marks = [fault && paint('incomplete', `◀ fault: ${fault}`), problem && paint('violates', `✗ ${problem}`)];
    return `  ${`${timeMs} ms`.padStart(9)}  ${padded(texts[index] ?? '', columns)}   ${marks.filter(Boolean).join('  ')}`;
  });
  return [
    paint('violates', `✗ ${printable(spec)}: ${printable(message)}`),
    ...faultsOf(finding).map((text) => `  fault: ${printable(text)}`),
    ...otherFaultsOf(finding).map((text) => `  also with: ${text}`),
    '',
    ...sequence,
    '',
    ...notesOf(finding).map((text) => `  note: ${text}`),
    `  hint: ${hint}`,
    `  replay: ${printable(replay)}`,
  ];
}

/** A message in Mermaid's notation. */
export const stepText = ({ from, to, kind, label }: FaultStep): string =>
  `${from} ${{ call: '->>', reply: '-->>', async: '-)' }[kind]} ${to}: ${label}`;
