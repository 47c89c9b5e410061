import { printable } from '../../base/diagnostics/index.ts';
import { firstOf } from '../../base/text/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { shortened } from '../long-text.ts';
import { notCheckedLines } from '../scenario-causes.ts';
import { coverageProviso, uncheckedLines } from '../call-statuses.ts';
import { checkedCount, instanceCounts, instanceTotal, resultLine, specHead, specNames } from '../summary.ts';
import type { ProposedUpdate, ReportInput } from '../types.ts';
import { diffLines, UPDATE_COMMAND, UPDATE_HINT, UPDATE_TITLE, updatesOf } from '../proposed-update.ts';
import { UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../undrawn-writes.ts';
import { findingsOf, type Finding } from './findings.ts';

/** These limits keep the summary below the 1 MiB that GitHub accepts. */
const ITEMS_MAX = 100;
const ROWS_MAX = 500;
const WRITES_MAX = 10;
const TEXT_MAX = 400;

/** A Markdown summary for a CI job page or a pull request comment. */
export function renderMarkdown(input: ReportInput): string {
  const { specs, replay } = input.run;
  const names = specNames(specs);
  const rows = specs.map((spec, index) => tableRow(spec, names[index] ?? ''));
  const notes = [
    ...notCheckedLines(input.run).map((line) => `- ${code(line)}`),
    ...specs.flatMap((spec, index) => notesOf(spec).map((note) => `- ${code(names[index] ?? '')}: ${code(note)}`)),
  ];
  const writes = specs.flatMap((spec, index) => writeItems(spec, names[index] ?? ''));
  const blocks = [
    ['<!-- asdrawn report -->'],
    [`### ${resultLine(input)}`],
    limited(findingsOf(input).map(findingItem), ITEMS_MAX),
    ...names.flatMap((name, index) => updatesOf(input, index).map((update) => updateBlock(update, name))),
    rows.length === 0 ? [] : [...TABLE_HEAD, ...limited(rows, ROWS_MAX)],
    writes.length === 0
      ? []
      : ['#### Undrawn writes', '', `To resolve these, ${UNDRAWN_WRITES_HINT}.`, '', ...limited(writes, ITEMS_MAX)],
    notes.length === 0 ? [] : ['#### Notes', '', ...limited(notes, ITEMS_MAX)],
    replay === undefined ? [] : [`Replay: ${code(replay)}`],
  ];
  return `${blocks.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n')}\n`;
}

const notesOf = (spec: SpecVerdict): readonly string[] => [
  ...(spec.outcome === 'vacuous' ? [] : uncheckedLines(spec)),
  ...spec.remarks,
];

const TABLE_HEAD = [
  '| Diagram | Result | Instances | Conform | Violate | Incomplete | Inconclusive | Coverage |',
  '| --- | --- | --: | --: | --: | --: | --: | --: |',
];

function tableRow(spec: SpecVerdict, name: string): string {
  const { glyph, word } = specHead(spec);
  const { conforms, violates, incomplete, inconclusive } = instanceCounts([spec]);
  const counts = [instanceTotal(spec), conforms, violates, incomplete, inconclusive].join(' | ');
  // Parsers disagree about a backslash before an escaped pipe, so a space separates them.
  const cell = code(name).replaceAll('\\|', '\\ |').replaceAll('|', '\\|');
  return `| ${cell} | ${glyph} ${word}${checkedCount(spec)} | ${counts} | ${spec.coverage.percent}%${coverageProviso(spec)} |`;
}

function writeItems(spec: SpecVerdict, name: string): string[] {
  const { writes, more } = undrawnWritesOf(spec, WRITES_MAX);
  const items = writes.map((write) => `${write.events} × ${code(writeText(write))}`);
  return [...items, ...(more === 0 ? [] : [`and ${more} more`])].map((item) => `- ${code(name)}: ${item}`);
}

function updateBlock(update: ProposedUpdate, name: string): string[] {
  const lines = diffLines(update);
  const fence = '`'.repeat(Math.max(2, ...(lines.join().match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const notes = update.notes.map((note) => `${note.startsWith(' ') ? '  ' : ''}- ${code(note.trim())}`);
  return [
    `#### ${UPDATE_TITLE}: ${code(name)}`,
    '',
    `${UPDATE_HINT} ${code(update.command ?? UPDATE_COMMAND)}.`,
    '',
    ...notes,
    ...(lines.length === 0 ? [] : ['', `${fence}diff`, ...lines, fence]),
  ];
}

function findingItem({ level, message, detail = '', sites = [], location }: Finding): string {
  const place = location === undefined ? '' : ` at ${code(`${location.file}:${location.line}`)}`;
  const details = [detail, ...sites].flatMap((text) => (text === '' ? [] : `\n  - ${code(text)}`));
  return `- ${level === 'error' ? '✗' : '○'} ${code(message)}${place}${details.join('')}`;
}

const limited = (lines: readonly string[], max: number): readonly string[] =>
  firstOf(lines, max, (count) => `\nAnd ${count} more: see the HTML report.`);

/** User text goes in a code span: backslash escapes would not stop autolinks, @mentions or issue references. */
function code(text: string): string {
  const shown = printable(shortened(text, TEXT_MAX)) || ' ';
  const longest = Math.max(0, ...(shown.match(/`+/g) ?? []).map((run) => run.length));
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? `${fence}${shown}${fence}` : `${fence} ${shown} ${fence}`;
}
