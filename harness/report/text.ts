import { displayWidth, printable } from '../diagnostics/index.ts';
import {
  codeSiteText,
  neverSeen,
  type ArrowVerdict,
  type Excerpt,
  type InstanceVerdict,
  type QuotedEvent,
  type SpecVerdict,
  type Violation,
} from '../verdict/index.ts';
import { alignmentWords } from './alignment-words.ts';
import { causeLine, causesOf, type Cause } from './causes.ts';
import { EXPLAINED_MAX, isLargeRun, isUnexercised, unexercisedLines } from './large-run.ts';
import { causeHeading, notCheckedLines, scenarioCauses } from './scenario-causes.ts';
import {
  arrowCounts,
  arrowName,
  counted,
  eventDetails,
  eventsTaken,
  failingInstances,
  instanceName,
  instancesLine,
  labelWithStatus,
  notedArrows,
  OUTCOME_GLYPH,
  OUTCOME_MEANING,
  OUTCOMES,
  placeName,
  resultLine,
  specHead,
  waiverText,
  specNames,
  unseenChoices,
  VIOLATION_WORDS,
} from './summary.ts';
import { ansi, joinLines, padded, plain, type Paint } from './terminal.ts';
import type { ReportInput } from './types.ts';
import { firstPlaceText, UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from './undrawn-writes.ts';

/** The number of instances shown in full. The rest are only named. */
const EXAMPLES_MAX = 3;
const CAUSES_MAX = 5;
const NAMED_MAX = 10;
const EXPECTED_MAX = 6;
const LATER_MAX = 5;
const UNMATCHED_MAX = 5;
const EDITS_SHOWN = 6;
const UNSEEN_MAX = 6;
const DETAILS_COLUMNS = 100;

/** The terminal report: one line per spec, then the causes of failure and a few examples. */
export function renderText(input: ReportInput): string {
  const { run, colour = false } = input;
  const causes = input.scenario === undefined ? '' : causesText(input);
  const replay = run.replay === undefined ? [] : [`replay: ${printable(run.replay)}`];
  const last = joinLines([...notCheckedLines(run).map(printable), resultLine(input, colour ? ansi : plain), ...replay]);
  return [causes, specsText(input), last].filter((part) => part !== '').join('\n');
}

/** Why a scenario failed, most likely cause first. The caller masks secrets. */
export function causesText({ run, colour = false }: Pick<ReportInput, 'run' | 'colour'>): string {
  const paint = colour ? ansi : plain;
  const causes = scenarioCauses({ run });
  const lines = causes.slice(0, CAUSES_MAX).flatMap((cause, index) => {
    const heading = paint(cause.outcome, `${OUTCOME_GLYPH[cause.outcome]} ${printable(causeHeading(cause))}`);
    const [first, ...rest] = cause.message.trimEnd().split('\n').map(printable);
    const detail = index === 0 && cause.detail !== undefined ? [printable(cause.detail)] : [];
    const events = index === 0 ? evidenceLines(cause.events ?? []) : [];
    return [`${heading}: ${first ?? ''}`, ...indent(2, [...rest, ...detail, ...events])];
  });
  const more = causes.length > CAUSES_MAX ? [`and ${counted(causes.length - CAUSES_MAX, 'more cause')}`] : [];
  return joinLines([...lines, ...more]);
}

/** The part of the terminal report that describes each spec. The caller masks secrets. */
export function specsText({ run, colour = false }: Pick<ReportInput, 'run' | 'colour'>): string {
  const paint = colour ? ansi : plain;
  const names = specNames(run.specs).map(printable);
  const nameColumns = Math.min(40, Math.max(0, ...names.map(displayWidth)));
  const isSummary = isLargeRun(run.specs);
  const failing = OUTCOMES.flatMap((outcome) =>
    run.specs.filter((spec) => spec.outcome === outcome && outcome !== 'conforms' && !isUnexercised(spec)),
  );
  const unexplained = new Set(isSummary ? failing.slice(EXPLAINED_MAX) : []);
  const lines = run.specs.flatMap((spec, index) => {
    if (isSummary && isUnexercised(spec)) return [];
    const head = headLine(spec, padded(names[index] ?? '', nameColumns), paint);
    if (unexplained.has(spec)) return [head, ...indent(2, briefFailure(spec))];
    return [
      head,
      ...indent(2, [...notes(spec), ...remarks(spec), ...coverage(spec)]),
      ...indent(2, failures(spec, paint)),
      ...(spec.outcome !== 'conforms' && index < run.specs.length - 1 ? [''] : []),
    ];
  });
  const isShortened = isSummary && (unexplained.size > 0 || run.specs.some(isUnexercised));
  return joinLines(isShortened ? [...lines, ...unexercisedLines(run.specs, paint), '', SUMMARY_HINT] : lines);
}

const SUMMARY_HINT = 'This is a summary. For every detail, check one file, or use --html or --json.';

/** The file of a failing spec and its main cause, on one line. */
function briefFailure(spec: SpecVerdict): readonly string[] {
  const [cause = printable(spec.reason ?? OUTCOME_MEANING[spec.outcome])] = causeLines(spec, causesOf(spec));
  return [`${printable(spec.spec.file)}: ${cause}`];
}

function headLine(spec: SpecVerdict, name: string, paint: Paint): string {
  // Logs without a common clock conform if they can have been a run: said where it is read first.
  const qualified = spec.outcome === 'conforms' && spec.reason !== undefined ? ` (${printable(spec.reason)})` : '';
  const { glyph, word, tone } = specHead(spec);
  const outcome = paint(tone, `${glyph} ${`${word}${qualified}`.padEnd(12)}`);
  const counts = arrowCounts(spec)
    .map(([word, count]) => `${word} ${count}${word === 'never seen' ? unseenLines(spec) : ''}`)
    .join(' · ');
  return `${outcome} ${name}   ${instancesLine(spec)}   ${counts}`;
}

function unseenLines(spec: SpecVerdict): string {
  const unseen = neverSeen(spec);
  const lines = unseen.filter(({ file }) => file === spec.spec.file).map(({ line }) => line);
  const own = lines.length === 0 ? [] : [`${lines.length === 1 ? 'line' : 'lines'} ${ranges(lines)}`];
  const others = [...new Set(unseen.map(({ file }) => file))].filter((file) => file !== spec.spec.file);
  const words = [...own, ...(others.length === 0 ? [] : [`in ${others.map(printable).join(', ')}`])];
  return words.length === 0 ? '' : ` (${words.join('; ')})`;
}

/** `3, 5-7`: consecutive lines joined. */
function ranges(lines: readonly number[]): string {
  const out: { first: number; last: number }[] = [];
  for (const line of [...new Set(lines)].sort((a, b) => a - b)) {
    const open = out.at(-1);
    if (open?.last === line - 1) open.last = line;
    else out.push({ first: line, last: line });
  }
  return out.map(({ first, last }) => (first === last ? String(first) : `${first}-${last}`)).join(', ');
}

function notes(spec: SpecVerdict): readonly string[] {
  const rows = notedArrows(spec);
  const names = rows.map(({ arrow }) => cut(printable(arrow.text === '' ? arrowName(arrow) : arrow.text), 40));
  const columns = Math.max(0, ...names.map(displayWidth));
  return rows.map(
    ({ word, arrow }, index) =>
      `${word.padEnd(12)} ${placeName(spec, arrow).padEnd(9)} ${padded(names[index] ?? '', columns)}   ${printable(arrow.reason ?? '')}`,
  );
}

const remarks = (spec: SpecVerdict): readonly string[] => spec.remarks.map((remark) => `note: ${printable(remark)}`);

/** The branches never seen, unless the spec is vacuous. */
function coverage(spec: SpecVerdict): readonly string[] {
  const unseen = unseenChoices(spec);
  if (unseen.length === 0 || spec.outcome === 'vacuous') return [];
  const { seen, possible, percent } = spec.coverage;
  const named = unseen.slice(0, UNSEEN_MAX).map((name) => cut(printable(name), 60));
  const more = unseen.length > UNSEEN_MAX ? `, and ${unseen.length - UNSEEN_MAX} more` : '';
  return [`coverage: ${percent} % (${seen} of ${possible}), never seen: ${named.join(', ')}${more}`];
}

function failures(spec: SpecVerdict, paint: Paint): readonly string[] {
  const causes = causesOf(spec);
  if (spec.waiver !== undefined) return [printable(waiverText(spec.waiver)), ...causeLines(spec, causes)];
  if (spec.outcome === 'conforms') return undrawnWrites(spec);
  const failing = failingInstances(spec);
  // An example of each cause says more than three examples of the first.
  const examples = new Set(
    [...new Set([...causes.map(({ instances }) => instances[0]), ...failing])].slice(0, EXAMPLES_MAX),
  );
  const shown = failing
    .filter((instance) => examples.has(instance))
    .flatMap((instance) => ['', ...failure(spec, instance, paint)]);
  const rest = failing.filter((instance) => !examples.has(instance));
  const overview = failing.length > 1 ? ['', ...causeLines(spec, causes)] : [];
  const why =
    failing.length > 0 ? [] : ['', `${spec.outcome}: ${printable(spec.reason ?? OUTCOME_MEANING[spec.outcome])}`];
  return [...why, ...overview, ...shown, ...restLine(rest), ...unmatched(spec)];
}

function causeLines(spec: SpecVerdict, causes: readonly Cause[]): readonly string[] {
  const lines = causes
    .slice(0, NAMED_MAX)
    .map((cause) =>
      printable(causeLine(spec, cause) + (cause.arrow === undefined ? '' : ` (${placeName(spec, cause.arrow)})`)),
    );
  return causes.length > NAMED_MAX ? [...lines, `and ${counted(causes.length - NAMED_MAX, 'more cause')}`] : lines;
}

function restLine(rest: readonly InstanceVerdict[]): readonly string[] {
  if (rest.length === 0) return [];
  const names = rest.slice(0, NAMED_MAX).map((instance) => printable(instanceName(instance)));
  const more = rest.length > NAMED_MAX ? `, and ${rest.length - NAMED_MAX} more` : '';
  return ['', `and ${counted(rest.length, 'more instance')} did not conform: ${names.join(', ')}${more}`];
}

function undrawnWrites(spec: SpecVerdict): readonly string[] {
  const { writes, more } = undrawnWritesOf(spec, NAMED_MAX);
  if (writes.length === 0) return [];
  const rows = writes.map(
    (write) =>
      `  ${String(write.events).padStart(6)} × ${printable(`${writeText(write)}   first in ${firstPlaceText(write)}`)}`,
  );
  return [`undrawn writes (${UNDRAWN_WRITES_HINT}):`, ...rows, ...(more === 0 ? [] : [`  and ${more} more`])];
}

function unmatched(spec: SpecVerdict): readonly string[] {
  if (spec.unmatched.length === 0) return [];
  const rows = spec.unmatched
    .slice(0, UNMATCHED_MAX)
    .map(
      ({ from, to, label, events }) => `  ${String(events).padStart(6)} × ${printable(`${from} → ${to}: ${label}`)}`,
    );
  const more = spec.unmatched.length > UNMATCHED_MAX ? ['  and other kinds; --json and --html list more'] : [];
  return ['', 'unmatched events between participants of the diagram:', ...rows, ...more];
}

function failure(spec: SpecVerdict, instance: InstanceVerdict, paint: Paint): readonly string[] {
  const [first, ...later] = instance.violations;
  const outcome = paint(instance.outcome, `${OUTCOME_GLYPH[instance.outcome]} ${instance.outcome}`);
  const kind = first === undefined ? '' : ` (${VIOLATION_WORDS[first.kind]})`;
  const head = `${outcome}${kind}  ${printable(instanceName(instance))}  ${eventsTaken(instance)}`;
  const body =
    first === undefined
      ? [printable(instance.reason ?? OUTCOME_MEANING[instance.outcome]), ...expectedLines(spec, instance.expected)]
      : violationLines(spec, first);
  return [
    head,
    ...indent(2, body),
    ...indent(2, codeLines(instance)),
    ...indent(2, laterLines(later)),
    ...indent(2, alignmentLines(spec, instance)),
    ...indent(2, excerptLines(spec, instance.excerpt)),
  ];
}

function violationLines(spec: SpecVerdict, violation: Violation): readonly string[] {
  const arrow = arrowAt(spec, violation.arrow);
  const { event } = violation;
  return [
    ...(arrow === undefined ? [] : [`arrow     ${placed(arrow)}`]),
    ...(event === null
      ? []
      : [
          `event     ${printable(`${event.source}:${event.line}  seq ${event.seq}  ${event.from} → ${event.to}  ${event.kind}  ${event.label}`)}`,
          ...wrap(eventDetails(event).map(printable), '   ', DETAILS_COLUMNS).map((line) => `          ${line}`),
        ]),
    ...expectedLines(spec, violation.expected),
    `because   ${printable(violation.text)}`,
  ];
}

function expectedLines(spec: SpecVerdict, expected: readonly number[]): readonly string[] {
  const arrows = expected.flatMap((index) => arrowAt(spec, index) ?? []);
  const lines = arrows
    .slice(0, EXPECTED_MAX)
    .map((arrow, index) => `${index === 0 ? 'expected' : '      or'}  ${placed(arrow)}`);
  return arrows.length > EXPECTED_MAX ? [...lines, `          and ${arrows.length - EXPECTED_MAX} more`] : lines;
}

const codeLines = ({ codeSites = [] }: InstanceVerdict): readonly string[] =>
  codeSites.map((site) => `${site.isFailed === true ? 'error' : 'code '}     ${printable(codeSiteText(site))}`);

function laterLines(later: readonly Violation[]): readonly string[] {
  if (later.length === 0) return [];
  const more = later.length > LATER_MAX ? [`  and ${later.length - LATER_MAX} more`] : [];
  return [
    'later violations (may follow from the first):',
    ...later.slice(0, LATER_MAX).map(({ text }) => `  ${printable(text)}`),
    ...more,
  ];
}

function alignmentLines(spec: SpecVerdict, { alignment }: InstanceVerdict): readonly string[] {
  if (alignment === undefined) return [];
  const { head, sentences } = alignmentWords(spec, alignment);
  const said = `smallest fix: ${head}`;
  const [only] = sentences.map(printable);
  if (only !== undefined && sentences.length === 1) return [`${printable(said)}: ${only}`];
  const shown = sentences.slice(0, EDITS_SHOWN).map((sentence) => `  ${printable(sentence)}`);
  return [printable(said), ...shown, ...(sentences.length > EDITS_SHOWN ? ['  and more'] : [])];
}

const excerptLines = (spec: SpecVerdict, excerpt: readonly Excerpt[]): readonly string[] =>
  eventTable(excerpt.map((row) => ({ cells: excerptCells(spec, row), isMarked: row.violating })));

/** The last event is the one that broke the invariant. */
const evidenceLines = (events: readonly QuotedEvent[]): readonly string[] =>
  eventTable(events.map((event, index) => ({ cells: eventCells(event, 90), isMarked: index === events.length - 1 })));

function eventTable(
  rows: readonly { readonly cells: readonly string[]; readonly isMarked: boolean }[],
): readonly string[] {
  const columns = [0, 1, 2].map((column) => Math.max(...rows.map(({ cells }) => displayWidth(cells[column] ?? ''))));
  return rows.map(
    ({ cells, isMarked }) =>
      `${isMarked ? '✗' : '|'} ${cells.map((cell, column) => padded(cell, columns[column] ?? 0)).join('  ')}`,
  );
}

const eventCells = (event: QuotedEvent, labelColumns: number): readonly string[] =>
  [
    `${event.source}:${event.line}`,
    cut(`${event.from} → ${event.to}`, 50),
    cut(labelWithStatus(event), labelColumns),
  ].map(printable);

function excerptCells(spec: SpecVerdict, { event, arrow }: Excerpt): readonly string[] {
  const taken = arrowAt(spec, arrow);
  return [
    ...eventCells(event, 60),
    taken === undefined ? '' : printable(`${placeName(spec, taken)} ${cut(taken.text, 40)}`),
  ];
}

const arrowAt = (spec: SpecVerdict, index: number | null): ArrowVerdict | undefined =>
  index === null ? undefined : spec.arrows[index];

const placed = (arrow: ArrowVerdict): string =>
  printable(`${arrow.file}:${arrow.line}:${arrow.column}  ${arrowName(arrow)}`);

const indent = (columns: number, lines: readonly string[]): readonly string[] =>
  lines.map((line) => (line === '' ? '' : ' '.repeat(columns) + line));

/** Cuts a text that would push the columns beside it off the screen; the whole text is in the other reports. */
function cut(text: string, columns: number): string {
  if (displayWidth(text) <= columns) return text;
  let out = '';
  for (const character of text) {
    if (displayWidth(out) + displayWidth(character) > columns - 1) break;
    out += character;
  }
  return `${out}…`;
}

/** Joins pieces into lines of at most so many columns; a longer piece stands alone. */
function wrap(pieces: readonly string[], separator: string, columns: number): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    const joined = last === undefined ? piece : `${last}${separator}${piece}`;
    if (last !== undefined && displayWidth(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(piece);
  }
  return lines;
}
