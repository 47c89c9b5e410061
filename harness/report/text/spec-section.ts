/** The part of the terminal report that describes one diagram. */
import { displayWidth, printable } from '../../base/diagnostics/index.ts';
import { counted, firstOf } from '../../base/text/index.ts';
import { neverSeen, type InstanceVerdict, type SpecVerdict } from '../../checking/verdict/index.ts';
import { causeLine, type Cause } from '../causes.ts';
import {
  arrowCounts,
  arrowName,
  checkedCount,
  instanceName,
  instancesLine,
  notedArrows,
  OUTCOME_MEANING,
  placeName,
  specHead,
  unseenChoices,
  waiverText,
  withoutBreaks,
} from '../summary.ts';
import { cut, indent, padded, type Paint } from '../terminal.ts';
import { firstPlaceText, UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../undrawn-writes.ts';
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
/** The notes that say how much was checked, which the heading sums up. They are the same in every run of a gate. */
const BACKGROUND =
  /^(?:needs review|never seen in|guessed|found no source|stopped with an|took an undrawn|the binding leaves|the \d+ calls from)|^lines? [\d, ]+: (?:not )?checked| was taken to begin /u;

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
  const notes = noteLines(spec, context);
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
    ...causes.slice(0, detail.causes).flatMap((cause) => causeLines(spec, cause, context)),
    ...(others.length === 0 ? [] : ['', ...others]),
    ...unmatchedLines(spec, causes, context),
    ...(next.length === 0 ? [] : ['', ...next]),
  ];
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
  const counts = arrowCounts(spec)
    .map(([word, count]) => `${word} ${count}${word === 'never seen' ? unseenLines(spec) : ''}`)
    .join(' · ');
  // The outcome counts only calls, and these counts include replies.
  const unit = checkedCount(spec) === '' ? '' : 'arrows: ';
  return `${outcome} ${name}   ${instancesLine(spec)}   ${unit}${counts}`;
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

/** Beside a failure, the heading's counts stand for the arrows that were not checked and for the coverage. */
function noteLines(spec: SpecVerdict, { detail, omissions, options }: TextContext): readonly string[] {
  const isSettled = spec.waiver?.kind === 'unexercised' || (spec.outcome === 'conforms' && spec.binding !== null);
  if (options.isGate === true && !detail.isVerbose && isSettled) {
    const warnings = spec.remarks.filter((remark) => !BACKGROUND.test(remark));
    omissions.add(spec.remarks.length - warnings.length, 'note');
    return warnings.map((remark) => `note: ${printable(remark)}`);
  }
  const isFull = detail.isVerbose || (spec.outcome === 'conforms' && detail.notes === Infinity);
  // The heading lists the arrows that were never seen, and the reason of a vacuous diagram repeats its first note.
  const isRepeated = (remark: string): boolean =>
    remark.startsWith('never seen in this trace:') || spec.reason?.startsWith(remark) === true;
  const remarks = spec.remarks.filter((remark) => isFull || !isRepeated(remark));
  const notes = omissions.take(remarks, detail.notes, 'note').map((remark) => `note: ${printable(remark)}`);
  const unseen = spec.outcome === 'vacuous' ? [] : unseenChoices(spec);
  if (isFull)
    return [...arrowNotes(spec), ...notes, ...coverage(spec, unseen, detail.isVerbose ? Infinity : UNSEEN_MAX)];
  omissions.add(notedArrows(spec).length, 'note');
  omissions.add(unseen.length, 'path never taken', 'paths never taken');
  return notes;
}

function arrowNotes(spec: SpecVerdict): readonly string[] {
  const rows = notedArrows(spec);
  const names = rows.map(({ arrow }) =>
    cut(printable(arrow.text === '' ? arrowName(arrow) : withoutBreaks(arrow.text)), 40),
  );
  const columns = Math.max(0, ...names.map(displayWidth));
  return rows.map(
    ({ word, arrow, reason }, index) =>
      `${word.padEnd(12)} ${placeName(spec, arrow).padEnd(9)} ${padded(names[index] ?? '', columns)}   ${printable(reason)}`,
  );
}

/** The branches and iteration counts that were never seen. */
function coverage(spec: SpecVerdict, unseen: readonly string[], max: number): readonly string[] {
  if (unseen.length === 0) return [];
  const { seen, possible, percent } = spec.coverage;
  const named = unseen.map((name) => cut(printable(name), 60));
  return [`coverage: ${percent} % (${seen} of ${possible}), never seen: ${firstOf(named, max).join(', ')}`];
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
