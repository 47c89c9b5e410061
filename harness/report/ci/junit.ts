import { gateOutcome, type InstanceVerdict, type SpecVerdict } from '../../verdict/index.ts';
import { alignmentWords, type AlignmentWords } from '../alignment-words.ts';
import { shortened } from '../long-text.ts';
import {
  arrowCounts,
  coverageGate,
  failingInstances,
  instanceName,
  instanceCounts,
  instancesLine,
  instanceTotal,
  OUTCOME_MEANING,
  specNames,
  waiverText,
} from '../summary.ts';
import type { ReportInput } from '../types.ts';
import { withUniqueNames } from '../unique-names.ts';

/** Test cases per spec. CI servers store every case, and a run may have millions of instances. */
const CASES_MAX = 10_000;
/** Failures per spec that list their events and edits. Later ones give only the reason. */
const DETAILED_MAX = 200;
const BRIEF_LENGTH_MAX = 500;
/** Expected arrows listed per violation. */
const EXPECTED_MAX = 20;

interface Case {
  readonly name: string;
  readonly result: 'passed' | 'failure' | 'error' | 'skipped';
  readonly type: string;
  readonly message: string;
  readonly body: string;
}

interface Suite {
  readonly name: string;
  readonly cases: readonly Case[];
  readonly spec?: SpecVerdict;
}

/**
 * JUnit XML with a suite per spec and a test case per instance. Every outcome except `conforms` is a failure, or is
 * skipped if the spec has a waiver, so CI fails exactly when the exit code is not 0.
 */
export function renderJunit(input: ReportInput): string {
  const { specs } = input.run;
  const names = specNames(specs);
  const suites = withUniqueNames<Suite>(
    [
      ...specs.map((spec, index) => ({ name: names[index] ?? spec.spec.name, cases: casesOf(spec), spec })),
      ...runSuites(input),
    ],
    xml,
  );
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="asdrawn"${totals(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap(suiteLines),
    '</testsuites>',
    '',
  ].join('\n');
}

/** Suites for the problems that belong to no spec. */
function runSuites({ run, errors = [] }: ReportInput): readonly Suite[] {
  const gate = coverageGate(run);
  const isEmpty = errors.length === 0 && run.specs.every((spec) => gateOutcome(spec) === null);
  const errorCases = errors.map(({ file, line, code, message, hint }): Case => ({
    name: file,
    result: 'error',
    type: code,
    message: shortened(message),
    body: shortened(`${file}:${line} ${message}\nhint: ${hint}`),
  }));
  return [
    { name: 'invariants', cases: invariantCases(run) },
    { name: 'coverage', cases: gate === null ? [] : [failure('enough was seen', 'violates', gate)] },
    { name: 'asdrawn', cases: isEmpty ? [failure('as drawn', 'vacuous', 'no spec was checked')] : errorCases },
  ].filter(({ cases }) => cases.length > 0);
}

const invariantCases = ({ failedInvariants = [], notChecked = [] }: ReportInput['run']): readonly Case[] => [
  ...failedInvariants.map(({ name, message }) => failure(name, 'violates', message)),
  ...notChecked.map(({ name, needs }): Case => ({
    ...failure(name, '', `needs ${needs.join(' and ')}`),
    result: 'skipped',
  })),
];

const failure = (name: string, type: string, message: string): Case => ({
  name,
  result: 'failure',
  type,
  message,
  body: message,
});

const countOf = (cases: readonly Case[], wanted: Case['result']): number =>
  cases.filter(({ result }) => result === wanted).length;

const totals = (cases: readonly Case[]): string =>
  ` tests="${cases.length}" failures="${countOf(cases, 'failure')}" errors="${countOf(cases, 'error')}"`;

const suiteLines = ({ name, cases, spec }: Suite): readonly string[] => [
  `  <testsuite name="${xml(name)}"${totals(cases)} skipped="${countOf(cases, 'skipped')}">`,
  ...(spec === undefined ? [] : propertyLines(spec)),
  ...withUniqueNames(cases, xml).flatMap((testCase) => caseLines(name, testCase)),
  ...(spec === undefined ? [] : [`    <system-out>${xml(noteOf(spec))}</system-out>`]),
  '  </testsuite>',
];

/** Exact counts, also when not every instance has a test case. */
const propertyLines = (spec: SpecVerdict): readonly string[] => [
  '    <properties>',
  ...Object.entries(instanceCounts([spec])).map(
    ([outcome, count]) => `      <property name="instances.${outcome}" value="${count}"/>`,
  ),
  '    </properties>',
];

function casesOf(spec: SpecVerdict): readonly Case[] {
  const { outcome, waiver } = spec;
  const instances = [...failingInstances(spec), ...spec.instances.filter((one) => one.outcome === 'conforms')];
  const cases = instances.slice(0, CASES_MAX).map((instance, index) => caseOf(spec, instance, index < DETAILED_MAX));
  // The spec gets a case of its own only if no instance has its outcome, so that one fault is one failure.
  if (!cases.some(({ type }) => type === outcome)) {
    const message = shortened(spec.reason ?? OUTCOME_MEANING[outcome]);
    const body = `${message}\n${spec.spec.file}\n${instancesLine(spec)}`;
    cases.unshift({
      name: 'as drawn',
      result: outcome === 'conforms' ? 'passed' : 'failure',
      type: outcome,
      message,
      body,
    });
  }
  if (waiver === undefined) return cases;
  const message = waiverText(waiver);
  if (waiver.kind === 'unexpected-pass') return [failure('fails as expected', waiver.kind, message), ...cases];
  return cases.map((one) => (one.result === 'failure' ? { ...one, result: 'skipped', message } : one));
}

function caseOf(spec: SpecVerdict, instance: InstanceVerdict, isDetailed: boolean): Case {
  const {
    outcome,
    violations: [first],
  } = instance;
  const max = isDetailed ? undefined : BRIEF_LENGTH_MAX;
  const reason = instance.reason ?? (first === undefined ? OUTCOME_MEANING[outcome] : '');
  const message = shortened(first?.text ?? reason, max);
  return {
    name: shortened(instanceName(instance), max),
    result: outcome === 'conforms' ? 'passed' : 'failure',
    type: outcome,
    message,
    // GitLab shows only the body, so it repeats the reason.
    body: isDetailed ? `${shortened(reason)}\n\n${bodyOf(spec, instance)}`.trim() : message,
  };
}

function bodyOf(spec: SpecVerdict, { violations, expected, alignment }: InstanceVerdict): string {
  const places = (indexes: readonly number[]): string => {
    const arrows = indexes.flatMap((index) => spec.arrows[index] ?? []);
    const named = arrows.slice(0, EXPECTED_MAX).map(({ file, line, text }) => `${file}:${line} ${shortened(text)}`);
    const more = arrows.length > EXPECTED_MAX ? [`and ${arrows.length - EXPECTED_MAX} more`] : [];
    return [...named, ...more].join('\n          ');
  };
  const told = violations.map(({ kind, text, event, expected: enabled }) =>
    [
      `${kind}: ${shortened(text)}`,
      ...(event === null
        ? []
        : [`event:    ${event.source}:${event.line} ${event.from} -> ${event.to}: ${shortened(event.label)}`]),
      ...(enabled.length === 0 ? [] : [`expected: ${places(enabled)}`]),
    ].join('\n'),
  );
  const edits = alignment === undefined ? [] : [alignmentText(alignmentWords(spec, alignment))];
  // What came is as drawn: then it says what may come next.
  const next = told.length > 0 || expected.length === 0 ? [] : [`expected: ${places(expected)}`];
  return [...told, ...next, ...edits].join('\n\n');
}

const alignmentText = ({ head, sentences }: AlignmentWords): string =>
  [`smallest fix: ${head}`, ...sentences.map((sentence) => `  ${sentence}`)].join('\n');

function noteOf(spec: SpecVerdict): string {
  const left = instanceTotal(spec) - Math.min(spec.instances.length, CASES_MAX);
  const bound = left > 0 ? [`${left} more instances are counted but have no test case.`] : [];
  return [
    arrowCounts(spec)
      .map(([word, count]) => `${word} ${count}`)
      .join(', '),
    ...spec.remarks.map((remark) => shortened(remark)),
    ...bound,
  ].join('\n');
}

function caseLines(suite: string, { name, result, type, message, body }: Case): readonly string[] {
  const open = `    <testcase classname="${xml(suite)}" name="${xml(name)}"`;
  if (result === 'passed') return [`${open}/>`];
  const attributes = `${result === 'skipped' ? '' : `type="${xml(type)}" `}message="${xml(message)}"`;
  return [`${open}>`, `      <${result} ${attributes}>${xml(body)}</${result}>`, '    </testcase>'];
}

const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ["'", '&apos;'],
  ['\n', '&#10;'],
  ['\r', '&#13;'],
  ['\t', '&#9;'],
]);

/** Escaped for text and attributes; what XML 1.0 cannot hold at all (section 2.2, Char) or a terminal would obey becomes `�`. */
const xml = (text: string): string =>
  text
    .replace(/[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]|[\u007f-\u009f\u202a-\u202e\u2066-\u2069]/gu, '�')
    .replace(/[&<>"'\n\r\t]/g, (character) => ENTITIES.get(character) ?? character);
