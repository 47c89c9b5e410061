import { printable } from '../../diagnostics/index.ts';
import { describeSample, plural, type BindingText, type SampleCheck } from '../../scaffold/index.ts';

const listLines = (label: string, lines: readonly number[] = []): readonly string[] =>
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
  const { arrows, matched, open, unseen, orderOnly, unobservable, sample } = binding;
  const counts = [
    `${matched} of ${arrows} arrows have events in this trace`,
    ...listLines('not mapped', open),
    ...listLines('never seen', unseen),
  ];
  return paragraph(`${name}: ${counts.join('; ')}`, [
    ...(sample === undefined ? [] : sampleLines(sample)),
    ...(binding.isRefused === true
      ? [
          'too few names and labels resemble the trace, so the entries are only comments: uncomment them if they are right',
        ]
      : []),
    ...(binding.isHappyPath === true
      ? ['only failed requests violate it: to exclude them, uncomment "entryStatus" in the binding']
      : []),
    ...listLines('seen in both orders', binding.races).map(
      (line) => `${line}; if that is a harmless race, uncomment "unordered" in the binding`,
    ),
    ...listLines('the sample DIFFERS from the diagram', binding.differing).map(
      (line) => `${line}; if that is a bug, fix it and bind again, or the binding will hide it`,
    ),
    ...listLines('mapped by order alone, please review', orderOnly),
    ...((binding.rules ?? 0) === 0
      ? []
      : [`${plural(binding.rules ?? 0, 'rule')} taken from the sample: see the lines marked REVIEW`]),
    ...((binding.testsLeftOut ?? 0) === 0
      ? []
      : [
          `left out ${plural(binding.testsLeftOut ?? 0, 'test')} with a path that is not drawn: review "tests" in the binding`,
        ]),
    ...listLines(`${binding.testsLeftOut === undefined ? 'marked ' : ''}unobservable, so not checked`, unobservable),
    ...(binding.isShapeOnly === true
      ? ['few labels resemble their events: make sure that the sample shows this flow']
      : []),
    ...(binding.areRunsMixed === true
      ? ['concurrent runs cannot be separated: record a trace ID or an ID attribute']
      : []),
  ]);
}
