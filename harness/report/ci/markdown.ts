import { printable } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { type SpecVerdict, remarksOf, settlementSentences } from '../../core/verdict/index.ts';
import type { RunLine } from '../failures/example-rows.ts';
import { shortened } from '../disclosure/long-text.ts';
import { notCheckedLines } from '../scenarios/scenario-causes.ts';
import { hasScenarios, isUnfinished, scenarioCounts, passProviso } from '../scenarios/scenario-totals.ts';
import { coverageProviso, uncheckedLines } from '../wording/call-statuses.ts';
import { checkedShare, shareText } from '../wording/checked-share.ts';
import { instanceCounts, instanceTotal, resultLine, specHead, specNames } from '../wording/summary.ts';
import type { ProposedUpdate, ReportInput } from '../types.ts';
import { diffLines, UPDATE_COMMAND, updatesOf, wordingOf } from '../wording/proposed-update.ts';
import { UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../wording/undrawn-writes.ts';
import { withCountRuns } from '../html/count-runs.ts';
import { failsGate, specViewsOf, type SpecView } from '../html/spec-view.ts';
import { originText } from '../wording/origin.ts';
import { uncheckedTextLine } from '../wording/unchecked-texts.ts';
import { changedMermaid, markedMermaid } from '../sequence/marked-mermaid.ts';
import { findingsOf, type Finding } from './findings.ts';
import { fitSections, type Section } from './size-limit.ts';
import { hiddenTextLines } from '../disclosure/hidden-text.ts';

/** A GitHub comment has at most 65,536 characters, and a job summary 1 MiB. The rest is for the lines around the sections. */
const SECTION_CHARACTERS_MAX = 60_000;
/** Mermaid's default `maxTextSize`. */
const MERMAID_CHARACTERS_MAX = 50_000;
const ITEMS_MAX = 100;
const ROWS_MAX = 500;
const PICTURES_MAX = 20;
const WRITES_MAX = 10;
const TEXT_MAX = 400;

/** A Markdown summary for a CI job page or a pull request comment. */
export function renderMarkdown(input: ReportInput): string {
  const { origin, run } = input;
  const blocks = [
    '<!-- asdrawn report -->',
    `### ${resultLine(input)}`,
    origin === undefined ? '' : code(originText(origin)),
    ...fitSections(sectionsOf(input), SECTION_CHARACTERS_MAX),
    run.replay === undefined ? '' : `Replay: ${code(run.replay)}`,
  ];
  return `${[...blocks, ...hiddenTextLines(blocks.join())].filter((block) => block !== '').join('\n\n')}\n`;
}

function sectionsOf(input: ReportInput): readonly Section[] {
  const { specs } = input.run;
  const names = specNames(specs);
  const columns = hasScenarios(specs) ? SCENARIO_COLUMNS : INSTANCE_COLUMNS;
  const rows = specs.map((spec, index) => tableRow(spec, names[index] ?? '', columns));
  const notes = [
    ...notCheckedLines(input.run).map((line) => `- ${code(line)}`),
    ...specs.flatMap((spec, index) => notesOf(spec).map((note) => `- ${code(names[index] ?? '')}: ${code(note)}`)),
  ];
  const writes = specs.flatMap((spec, index) => writeItems(spec, names[index] ?? ''));
  const updates = names.flatMap((name, index) => updatesOf(input, index).map((update) => updateBlock(update, name)));
  const pictures = specViewsOf(withCountRuns(input))
    .filter(({ spec }) => failsGate(spec) && !isUnfinished(spec))
    .flatMap(pictureBlocks);
  return [
    list(findingsOf(input).map(findingItem)),
    blockList(pictures, PICTURES_MAX, 'failing diagram'),
    blockList(updates, ITEMS_MAX, 'proposed edit'),
    { ...list(rows, tableHead(columns)), entriesMax: ROWS_MAX },
    list(writes, `#### Undrawn writes\n\nTo resolve these, ${UNDRAWN_WRITES_HINT}.\n\n`),
    list(notes, '#### Notes\n\n'),
  ];
}

const list = (entries: readonly string[], head = ''): Section => ({
  head,
  entries,
  separator: '\n',
  entriesMax: ITEMS_MAX,
  more: (count) => `And ${count} more: see the HTML report.`,
});

const blockList = (entries: readonly string[], entriesMax: number, noun: string): Section => ({
  head: '',
  entries,
  separator: '\n\n',
  entriesMax,
  more: (count) => `This summary has no room for ${counted(count, noun)}: see the HTML report.`,
});

/** No line of the Mermaid starts with user text, so none can close the fence. */
function pictureBlocks(view: SpecView): readonly string[] {
  const mermaid = changedMermaid(view) ?? markedMermaid(view);
  if (mermaid === null) return [];
  const { glyph, word } = specHead(view.spec);
  const body =
    mermaid.length > MERMAID_CHARACTERS_MAX
      ? 'This diagram is too large for Mermaid: see the HTML report.'
      : `\`\`\`mermaid\n${mermaid}\`\`\``;
  return [`#### ${glyph} ${word}: ${code(view.name)}\n\n${body}`];
}

/** A note may repeat a line about unchecked calls, and add the command to run. */
function notesOf(spec: SpecVerdict): readonly string[] {
  const unchecked = spec.outcome === 'vacuous' ? [] : uncheckedLines(spec);
  const isRepeated = (line: string): boolean => remarksOf(spec).some((remark) => `${remark};`.startsWith(`${line};`));
  return [
    ...unchecked.filter((line) => !isRepeated(line)),
    ...settlementSentences(spec),
    ...remarksOf(spec),
    ...uncheckedTextLine(spec),
  ];
}

/** The columns of the table that count what a diagram was checked against. */
interface CountColumns {
  readonly headings: readonly string[];
  readonly cellsOf: (spec: SpecVerdict) => readonly (number | string)[];
}

const INSTANCE_COLUMNS: CountColumns = {
  headings: ['Instances', 'Conform', 'Violate', 'Incomplete', 'Inconclusive'],
  cellsOf(spec) {
    const counts = instanceCounts([spec]);
    // A failure may belong to no single instance, as a wrong number of pods does.
    const failures = (['violates', 'incomplete', 'inconclusive'] as const).map((outcome) =>
      outcome === spec.outcome && counts[outcome] === 0 ? 'whole trace' : counts[outcome],
    );
    return [instanceTotal(spec), counts.conforms, ...failures];
  },
};

const SCENARIO_COLUMNS: CountColumns = {
  headings: ['Scenarios', 'Fail', 'Inconclusive', 'Hold', 'Not reached'],
  cellsOf(spec) {
    const { total, fails, inconclusive, holds, notReached } = scenarioCounts([spec]);
    return [total, fails, inconclusive, holds, notReached];
  },
};

function tableHead({ headings }: CountColumns): string {
  const numeric = ['Checked', ...headings, 'Coverage'];
  return `| Diagram | Result | ${numeric.join(' | ')} |\n| --- | --- |${' --: |'.repeat(numeric.length)}\n`;
}

function tableRow(spec: SpecVerdict, name: string, { cellsOf }: CountColumns): string {
  const { glyph, word } = specHead(spec);
  const counts = cellsOf(spec).join(' | ');
  // Parsers disagree about a backslash before an escaped pipe, so a space separates them.
  const cell = code(name).replaceAll('\\|', '\\ |').replaceAll('|', '\\|');
  return `| ${cell} | ${glyph} ${word}${passProviso(spec)} | ${shareText(checkedShare(spec))} | ${counts} | ${spec.coverage.percent}%${coverageProviso(spec)} |`;
}

function writeItems(spec: SpecVerdict, name: string): string[] {
  const { writes, more } = undrawnWritesOf(spec, WRITES_MAX);
  const items = writes.map((write) => `${write.events} × ${code(writeText(write))}`);
  return [...items, ...(more === 0 ? [] : [`and ${more} more`])].map((item) => `- ${code(name)}: ${item}`);
}

function updateBlock(update: ProposedUpdate, name: string): string {
  const { title, hint } = wordingOf(update);
  const lines = diffLines(update);
  const fence = '`'.repeat(Math.max(2, ...(lines.join().match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const notes = update.notes.map((note) => `${note.startsWith(' ') ? '  ' : ''}- ${code(note.trim())}`);
  return [
    `#### ${title}: ${code(name)}`,
    '',
    `${hint} ${code(update.command ?? UPDATE_COMMAND)}.`,
    '',
    ...notes,
    ...(lines.length === 0 ? [] : ['', `${fence}diff`, ...lines, fence]),
  ].join('\n');
}

function findingItem({ level, message, detail = '', sites = [], runs = [], location }: Finding): string {
  const place = location === undefined ? '' : ` at ${code(`${location.file}:${location.line}`)}`;
  const details = [detail, ...sites].flatMap((text) => (text === '' ? [] : `\n  - ${code(text)}`));
  return `- ${level === 'error' ? '✗' : '○'} ${code(message)}${place}${[...details, ...runs.map(runItem)].join('')}`;
}

const runItem = ({ run, place, text, tone }: RunLine): string =>
  `\n  - ${run}, ${code(place)}: ${code(text)}${tone === 'bad' ? ' ✗' : ''}`;

/** User text goes in a code span: backslash escapes would not stop autolinks, @mentions or issue references. */
function code(text: string): string {
  const shown = printable(shortened(text, TEXT_MAX)) || ' ';
  const longest = Math.max(0, ...(shown.match(/`+/g) ?? []).map((run) => run.length));
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? `${fence}${shown}${fence}` : `${fence} ${shown} ${fence}`;
}
