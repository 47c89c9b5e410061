import { counted } from '../../../core/base/text/index.ts';
import { printable } from '../../../core/base/diagnostics/index.ts';
import { describeSample, type BindingText, type SampleCheck } from '../../bind/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Strength } from '../../strength/index.ts';
import { callCountText } from '../../../report/index.ts';

/** For example `never seen: lines 3, 4`. Empty without lines. */
export const listLines = (label: string, lines: readonly number[] = []): readonly string[] =>
  lines.length === 0 ? [] : [`${label}: line${lines.length === 1 ? '' : 's'} ${lines.join(', ')}`];

/** The result of checking the sample, and the first problem if there is one. */
export const sampleLines = (sample: SampleCheck): readonly string[] => [
  describeSample(sample),
  ...(sample.problem === undefined || sample.outcome === 'vacuous' ? [] : [`first problem: ${sample.problem}`]),
];

/** A heading with indented details, safe to print. */
export const paragraph = (heading: string, details: readonly string[]): string =>
  [heading, ...details.map((line) => `  ${line}`)].map((line) => `${printable(line)}\n`).join('');

/** What was inferred for one diagram, and what to review. */
export function bindingSummary(name: string, binding: BindingText): string {
  const { arrows, matched, open, unseen, sample, rules = 0 } = binding;
  const counts = [
    `${matched} of ${arrows} arrows have events in this trace`,
    ...listLines('not mapped', open),
    ...listLines('never seen', unseen),
  ];
  return paragraph(`${name}: ${counts.join('; ')}`, [
    ...(sample === undefined ? [] : sampleLines(sample)),
    ...reviewNotes(binding),
    ...(rules === 0 ? [] : [`${counted(rules, 'rule')} taken from the sample: see the lines marked REVIEW`]),
  ]);
}

/** The doubtful parts of a binding. */
function reviewNotes(binding: BindingText): readonly string[] {
  const { isRefused, isUnbound, isCut, isHappyPath, isShapeOnly, areRunsMixed } = binding;
  return [
    isRefused &&
      'too few names and labels resemble the trace, so the entries are only comments: uncomment them if they are right',
    isUnbound &&
      'the sample conforms without a binding, but does worse with the inferred entries, so they are only comments',
    isCut && 'the search for repairs stopped at its limit: raise --search-width to try more',
    isHappyPath && 'only failed requests violate it: to exclude them, uncomment "entryStatus" in the binding',
    ...listLines('seen in both orders', binding.races).map(
      (line) => `${line}; if that is a harmless race, uncomment "unordered" in the binding`,
    ),
    ...listLines('the sample DIFFERS from the diagram', binding.differing).map(
      (line) => `${line}; if that is a bug, fix it and bind again, or the binding will hide it`,
    ),
    ...listLines('mapped by order alone, please review', binding.orderOnly),
    ...listLines(`${binding.isOfCalls === true ? '' : 'marked '}unobservable, so not checked`, binding.unobservable),
    isShapeOnly && 'few labels resemble their events: make sure that the sample shows this flow',
    areRunsMixed && 'concurrent runs cannot be separated: record a trace ID or an ID attribute',
  ].filter((note) => typeof note === 'string');
}

/** `strengthText` as a line that is safe to print. */
export function strengthLine(bound: readonly Measured[]): string {
  const text = strengthText(bound);
  const checked = bound.reduce((sum, { strength }) => sum + (strength?.calls.checked ?? 0), 0);
  const drawn = bound.reduce((sum, { strength }) => sum + (strength?.calls.drawn ?? 0), 0);
  return text && paragraph(text + (checked < drawn ? ` (${callCountText({ checked, drawn })})` : ''), []);
}

export interface Measured {
  readonly diagram: Diagram;
  readonly strength?: Strength | undefined;
}

/** For example `catches 41 of 44 planted faults; line 23 is not protected`. Empty if no fault could be planted. */
export function strengthText(bound: readonly Measured[]): string {
  const sum = (count: (strength: Strength) => number): number =>
    bound.reduce((total, { strength }) => total + (strength === undefined ? 0 : count(strength)), 0);
  const [caught, missed] = [sum((one) => one.caught.length), sum((one) => one.missed.length)];
  if (caught + missed === 0) return '';
  const places = bound.flatMap(({ diagram: { file, messages }, strength }) =>
    (strength?.unprotected ?? []).map((arrow) => ({ file, line: messages[arrow]?.at.line })),
  );
  const isOneFile = bound.every(({ diagram }) => diagram.file === bound[0]?.diagram.file);
  const shown = places
    .slice(0, PLACES_MAX)
    .map(({ file, line }, at, all) => `${line}${isOneFile || all[at + 1]?.file === file ? '' : ` of ${file}`}`);
  const listed = shown.join(', ') + (places.length > PLACES_MAX ? ` and ${places.length - PLACES_MAX} more` : '');
  const omitted = sum((one) => one.omitted);
  const parts = [
    `catches ${caught} of ${counted(caught + missed, 'planted fault')}`,
    ...(omitted === 0 ? [] : [`${omitted} more were not tried, to limit the time`]),
    ...(places.length === 0
      ? []
      : [places.length === 1 ? `line ${listed} is not protected` : `lines ${listed} are not protected`]),
  ];
  return parts.join('; ');
}

const PLACES_MAX = 12;
