/** The part of the terminal report that describes one diagram. */
import { displayWidth, printable } from '../../core/base/diagnostics/index.ts';
import { counted, firstOf } from '../../core/base/text/index.ts';
import {
  ASSUMED_ROLES,
  unconsumedArrows,
  type ArrowVerdict,
  type InstanceVerdict,
  type SpecVerdict,
  blockingNotes,
  remarksOf,
  effectOf,
  withoutNotes,
} from '../../core/verdict/index.ts';
import { coverageProviso, reasonBeyondStatus, uncheckedLines } from '../wording/call-statuses.ts';
import { noteText } from '../wording/note-text.ts';
import { causeLine, type Cause } from '../failures/causes.ts';
import {
  arrowCounts,
  arrowName,
  checkedCount,
  countTexts,
  inDiagramOrder,
  instanceName,
  notedArrows,
  OUTCOME_MEANING,
  placeName,
  specHead,
  totalsLine,
  uncheckedRows,
  unseenChoices,
  waiverText,
  withoutBreaks,
} from '../wording/summary.ts';
import { passProviso } from '../scenarios/scenario-totals.ts';
import { cut, indent, padded, type Paint } from './terminal.ts';
import { uncheckedTextLine } from '../wording/unchecked-texts.ts';
import { firstPlaceText, UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../wording/undrawn-writes.ts';
import type { TextContext } from './context.ts';
import { diagramFrame } from './diagram-frame.ts';
import { fullExample } from './full-example.ts';
import { nextStep } from './next-step.ts';
import { shortExample, withShortPlaces } from './short-example.ts';
import { unmatchedLines } from './unmatched-events.ts';

/** With `--verbose`, the instances of a cause that are shown in full. The rest are only named. */
const EXAMPLES_MAX = 3;
const NAMED_MAX = 10;
const UNSEEN_MAX = 6;

/** A diagram's verdict, with its display name and the causes of its failure. */
export interface Section {
  readonly spec: SpecVerdict;
  readonly name: string;
  readonly causes: readonly Cause[];
  /** An earlier diagram fails for the same instances or events. */
  readonly isRepeat: boolean;
}

/** The lines below a diagram's heading. */
export function sectionBody({ spec, causes }: Section, context: TextContext): readonly string[] {
  const notes = [
    ...noteLines(withoutAdvice(withoutReasons(spec), context), context),
    ...(context.detail.isVerbose ? stageLines(spec) : []),
  ];
  if (spec.waiver !== undefined)
    return [
      ...notes,
      printable(waiverText(spec.waiver)),
      ...context.omissions.take(causes, context.detail.causes, 'more cause').map((cause) => headline(spec, cause)),
    ];
  if (spec.outcome === 'conforms') return [...notes, ...undrawnWrites(spec, context)];
  const { detail, omissions } = context;
  const isExplained = causes.some(
    ({ instances }) => spec.reason === undefined || instances.some(({ reason }) => reason === spec.reason),
  );
  const others = omissions
    .take(causes.slice(detail.causes), NAMED_MAX, 'more cause')
    .map((cause) => headline(spec, cause));
  const reason = isExplained
    ? []
    : [
        '',
        `${spec.outcome === 'violates' && causes.length > 0 ? 'also' : spec.outcome}: ${printable(spec.reason ?? OUTCOME_MEANING[spec.outcome])}`,
      ];
  const next = nextStep(spec, causes, context);
  return [
    ...notes,
    ...reason,
    ...furtherReasons(spec).map(({ text }) => `also: ${printable(text)}`),
    ...causes.slice(0, detail.causes).flatMap((cause) => causeLines(spec, cause, context)),
    ...(others.length === 0 ? [] : ['', ...others]),
    ...unmatchedLines(spec, causes, context),
    ...(next.length === 0 ? [] : ['', ...next]),
  ];
}

/** The notes that have prevented a pass stand below the others, and are never left out. */
const withoutReasons = (spec: SpecVerdict): SpecVerdict =>
  spec.settlement === undefined ? spec : { ...spec, notes: spec.notes.filter((note) => effectOf(note) !== 'blocks') };

const furtherReasons = (spec: SpecVerdict): SpecVerdict['notes'] =>
  spec.settlement === undefined ? [] : blockingNotes(spec).slice(1);

/** The next step has those notes. */
function withoutAdvice(spec: SpecVerdict, { options }: TextContext): SpecVerdict {
  if (spec.outcome !== 'violates' || options.hasOwnNextStep === true) return spec;
  return withoutNotes(spec, 'difference');
}

/** The file of a failing diagram and its main cause, on one line. */
export function briefFailure({ spec, causes: [cause] }: Section): string {
  const text = cause === undefined ? printable(spec.reason ?? OUTCOME_MEANING[spec.outcome]) : headline(spec, cause);
  return `${printable(spec.spec.file)}: ${text}`;
}

const headline = (spec: SpecVerdict, cause: Cause): string =>
  printable(
    withShortPlaces(spec, causeLine(spec, cause)) +
      (cause.arrow === undefined ? '' : ` (${placeName(spec, cause.arrow)})`),
  );

function causeLines(spec: SpecVerdict, cause: Cause, context: TextContext): readonly string[] {
  const head = [
    '',
    context.paint(cause.outcome, headline(spec, cause)),
    ...indent(2, diagramFrame(spec, cause, context)),
  ];
  if (!context.detail.isVerbose)
    return [...head, ...(cause.arrow === undefined ? [] : ['']), ...indent(2, shortExample(spec, cause, context))];
  const examples = cause.instances.slice(0, EXAMPLES_MAX);
  return [
    ...head,
    ...examples.flatMap((instance) => ['', ...fullExample(spec, instance, context.paint)]),
    ...restLine(cause.instances.slice(EXAMPLES_MAX)),
  ];
}

/** The outcome, the name, and the counts of instances and arrows. */
export function headLine(spec: SpecVerdict, name: string, paint: Paint): string {
  // A pass can have a condition, such as the order of logs that have no common clock.
  const qualified = spec.outcome === 'conforms' && spec.reason !== undefined ? ` (${printable(spec.reason)})` : '';
  const { glyph, word, tone } = specHead(spec);
  const outcome = paint(tone, `${glyph} ${`${word}${checkedCount(spec)}${qualified}`.padEnd(12)}`);
  return `${outcome} ${name}   ${totalsLine(spec)}${passProviso(spec)}   ${headCounts(spec)}`.trimEnd();
}

/** An outcome may already have the count of calls. The counts of arrows include replies. */
function headCounts(spec: SpecVerdict): string {
  const hasCount = checkedCount(spec) !== '';
  if (spec.isOfCalls === true) return hasCount ? '' : countTexts(spec).join(' · ');
  const counts = arrowCounts(spec)
    .map(([word, count]) => `${word} ${count}${unseenLines(spec, word)}`)
    .join(' · ');
  return `${hasCount ? 'with replies: ' : ''}${counts}`;
}

function unseenLines(spec: SpecVerdict, word: string): string {
  const unseen = unconsumedArrows(spec).get(word) ?? [];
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

/** A gate's pass and a failure get short notes: the unchecked calls by reason, and no coverage. */
function noteLines(spec: SpecVerdict, context: TextContext): readonly string[] {
  const { detail, omissions, options } = context;
  const isSettled = spec.waiver?.kind === 'unexercised' || (spec.outcome === 'conforms' && spec.binding !== null);
  if (options.isGate === true && !detail.isVerbose && isSettled) return gateNotes(spec, context);
  const unseen = spec.outcome === 'vacuous' ? [] : unseenChoices(spec);
  if (detail.isVerbose || (spec.outcome === 'conforms' && detail.notes === Infinity))
    return [
      ...arrowNotes(spec),
      ...spec.notes.map(noteText).map(noteLine),
      ...textLine(spec, context),
      ...coverage(spec, unseen, detail.isVerbose ? Infinity : UNSEEN_MAX),
    ];
  // The background of recorded calls has the guesses, which may explain a failure.
  const remarks = spec.isOfCalls === true ? remarksOf(spec) : foregroundOf(spec);
  const unchecked = uncheckedLines(withoutPlainlyUnseen(spec)).map(printable);
  const assumed = remarks.filter((remark) => remark.startsWith(ASSUMED_ROLES));
  const notes = omissions.take(
    [...remarks.filter((remark) => !assumed.includes(remark)).map(noteLine), ...unchecked, ...textLine(spec, context)],
    detail.notes,
    'note',
  );
  omissions.add(notedArrows(spec).length, 'note');
  omissions.add(unseen.length, 'path never taken', 'paths never taken');
  return [...assumed.map(noteLine), ...notes];
}

function gateNotes(spec: SpecVerdict, context: TextContext): readonly string[] {
  const warnings = foregroundOf(spec);
  context.omissions.add(spec.notes.length - warnings.length, 'note');
  return [
    ...uncheckedLines(withoutPlainlyUnseen(spec)).map(printable),
    ...warnings.map(noteLine),
    ...textLine(spec, context),
  ];
}

const textLine = (spec: SpecVerdict, { detail }: TextContext): readonly string[] =>
  uncheckedTextLine(spec, detail.isVerbose ? Infinity : undefined).map(printable);

const noteLine = (remark: string): string => `note: ${printable(remark)}`;

const foregroundOf = ({ notes }: SpecVerdict): readonly string[] =>
  notes.filter(({ isBackground }) => isBackground !== true).map(({ text }) => text);

/** The heading lists the arrows that were never seen, so they need a line only if there is more to say. */
function withoutPlainlyUnseen({ spec, arrows, outcome }: SpecVerdict): Pick<SpecVerdict, 'spec' | 'arrows'> {
  const isPlain = (arrow: ArrowVerdict): boolean =>
    arrow.callStatus === 'not-reached' && (outcome === 'vacuous' || reasonBeyondStatus(arrow) === '');
  return { spec, arrows: arrows.filter((arrow) => !isPlain(arrow)) };
}

const stageLines = ({ stages = [] }: SpecVerdict): readonly string[] =>
  stages.flatMap(({ name, lines }) => [`${name}:`, ...indent(2, lines)]).map(printable);

function arrowNotes(spec: SpecVerdict): readonly string[] {
  const rows = inDiagramOrder([...notedArrows(spec), ...uncheckedRows(withoutPlainlyUnseen(spec))]);
  const names = rows.map(({ arrow }) =>
    cut(printable(arrow.text === '' ? arrowName(arrow) : withoutBreaks(arrow.text)), 40),
  );
  const columns = Math.max(0, ...names.map(displayWidth));
  return rows.map(({ word, arrow, reason }, index) =>
    `${word.padEnd(12)} ${placeName(spec, arrow).padEnd(9)} ${padded(names[index] ?? '', columns)}   ${printable(reason)}`.trimEnd(),
  );
}

/** The branches and iteration counts that were never seen. */
function coverage(spec: SpecVerdict, unseen: readonly string[], max: number): readonly string[] {
  if (unseen.length === 0) return [];
  const { seen, possible, percent } = spec.coverage;
  const named = unseen.map((name) => cut(printable(name), 60));
  return [
    `coverage: ${percent} % (${seen} of ${possible})${coverageProviso(spec)}, never seen: ${firstOf(named, max).join(', ')}`,
  ];
}

function restLine(rest: readonly InstanceVerdict[]): readonly string[] {
  if (rest.length === 0) return [];
  const names = firstOf(rest.map(instanceName), NAMED_MAX).map(printable);
  return ['', `and ${counted(rest.length, 'more instance')} did not conform: ${names.join(', ')}`];
}

function undrawnWrites(spec: SpecVerdict, { detail }: TextContext): readonly string[] {
  const { writes, more } = undrawnWritesOf(spec, detail.isVerbose ? Infinity : NAMED_MAX);
  if (writes.length === 0) return [];
  const rows = writes.map(
    (write) =>
      `  ${String(write.events).padStart(6)} × ${printable(`${writeText(write)}   first in ${firstPlaceText(write)}`)}`,
  );
  return [`undrawn writes (${UNDRAWN_WRITES_HINT}):`, ...rows, ...(more === 0 ? [] : [`  and ${more} more`])];
}
