import { eventPlace, counted, firstOf } from '../../core/base/text/index.ts';
import {
  type InstanceVerdict,
  type QuotedEvent,
  type SpecVerdict,
  remarksOf,
  settlementSentences,
} from '../../core/verdict/index.ts';
import { alignmentWords, type AlignmentWords } from '../wording/alignment-words.ts';
import { causeLine, causesOf, type Cause } from '../failures/causes.ts';
import { shortened } from '../disclosure/long-text.ts';
import { escapeText } from '../html/markup.ts';
import { uncheckedLines } from '../wording/call-statuses.ts';
import {
  countTexts,
  checkedCount,
  conformsInPart,
  coverageGate,
  instanceCounts,
  instanceName,
  totalsLine,
  OUTCOME_MEANING,
  siteText,
  specHead,
  specNames,
  waiverText,
  loggedLine,
  RECORDED_TEXT,
} from '../wording/summary.ts';
import { isSkippedAfterViolation, OTHER_TIMINGS, variedTexts } from '../scenarios/scenario-totals.ts';
import type { ReportInput } from '../types.ts';
import { withUniqueNames } from '../wording/unique-names.ts';
import { uncheckedTextLine } from '../wording/unchecked-texts.ts';
import { failsAsEmpty } from './findings.ts';
import { originProperties, timestampAttribute } from './junit-origin.ts';

/** Limits on the causes that a failure describes, and on the example instances of each. */
const CAUSES_MAX = 20;
const EXAMPLES_MAX = 3;
/** Expected arrows listed per violation. */
const EXPECTED_MAX = 20;

const CASE_NAME = 'as drawn';
const COVERAGE_NAME = 'enough was seen';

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
 * JUnit XML with one suite and test case per spec. Names never depend on the trace, so CI servers can keep a history.
 * Every outcome except `conforms` is a failure, or is skipped if the spec has a waiver, so CI fails exactly when the exit
 * code is not 0. What was not played is a further test case, which is skipped.
 */
export function renderJunit(input: ReportInput): string {
  const { specs } = input.run;
  const names = specNames(specs);
  const suites = withUniqueNames<Suite>(
    [
      ...specs.map((spec, index) => ({
        name: names[index] ?? spec.spec.name,
        cases: casesOf(spec, input),
        spec,
      })),
      ...runSuites(input),
    ],
    xml,
  );
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="asdrawn"${totals(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap((suite) => suiteLines(suite, input)),
    '</testsuites>',
    '',
  ].join('\n');
}

/** Suites for the problems that belong to no spec. */
function runSuites({ run, errors = [] }: ReportInput): readonly Suite[] {
  const gate = coverageGate(run);
  const coverage = gate === null ? passed(COVERAGE_NAME) : failure(COVERAGE_NAME, 'violates', gate);
  const isEmpty = failsAsEmpty({ run, errors });
  const errorCases = errors.map(({ file, line, code, message, hint }): Case => ({
    name: file,
    result: 'error',
    type: code,
    message: shortened(message),
    body: shortened(`${file}:${line} ${message}\nhint: ${hint}`),
  }));
  return [
    { name: 'invariants', cases: invariantCases(run) },
    { name: 'coverage', cases: run.minCoverage === undefined ? [] : [coverage] },
    { name: 'asdrawn', cases: isEmpty ? [failure(CASE_NAME, 'vacuous', 'no diagram was checked')] : errorCases },
  ].filter(({ cases }) => cases.length > 0);
}

const invariantCases = ({ failedInvariants = [], notChecked = [] }: ReportInput['run']): readonly Case[] => [
  ...failedInvariants.map(({ name, message }) => failure(name, 'violates', message)),
  ...notChecked.map(({ name, needs }) => skipped(name, `needs ${needs.join(' and ')}`)),
];

const passed = (name: string): Case => ({ name, result: 'passed', type: 'conforms', message: '', body: '' });

const failure = (name: string, type: string, message: string): Case => ({
  name,
  result: 'failure',
  type,
  message,
  body: message,
});

const skipped = (name: string, message: string): Case => ({ ...failure(name, '', message), result: 'skipped' });

const countOf = (cases: readonly Case[], wanted: Case['result']): number =>
  cases.filter(({ result }) => result === wanted).length;

const totals = (cases: readonly Case[]): string =>
  ` tests="${cases.length}" failures="${countOf(cases, 'failure')}" errors="${countOf(cases, 'error')}"`;

const suiteLines = ({ name, cases, spec }: Suite, { origin, junitNames }: ReportInput): readonly string[] => [
  `  <testsuite name="${xml(name)}"${totals(cases)} skipped="${countOf(cases, 'skipped')}"${fileAttribute(spec)}${timestampAttribute(origin)}>`,
  ...propertyLines([...(spec === undefined ? [] : countProperties(spec)), ...originProperties(origin)]),
  ...withUniqueNames(cases, xml).flatMap((testCase) =>
    caseLines(NAMINGS[junitNames ?? 'diagram']({ name, spec }, testCase), testCase),
  ),
  ...(spec === undefined ? [] : [`    <system-out>${xml(noteOf(spec))}</system-out>`]),
  '  </testsuite>',
];

/** The schema of Jenkins' xUnit plugin allows it on a suite, but not on a test case. */
const fileAttribute = (spec: SpecVerdict | undefined): string =>
  spec === undefined ? '' : ` file="${xml(spec.spec.file)}"`;

type Property = readonly [name: string, value: string];

/** The number of instances with each outcome, and of scenarios with each result. */
const countProperties = (spec: SpecVerdict): readonly Property[] => [
  ...prefixed('instances', instanceCounts([spec])),
  ...prefixed('scenarios', spec.scenarios ?? {}),
];

const prefixed = (prefix: string, counts: Readonly<Record<string, number>>): readonly Property[] =>
  Object.entries(counts).map(([name, count]) => [`${prefix}.${name}`, String(count)]);

function propertyLines(properties: readonly Property[]): readonly string[] {
  const lines = properties.map(([name, value]) => `      <property name="${name}" value="${xml(value)}"/>`);
  return lines.length === 0 ? [] : ['    <properties>', ...lines, '    </properties>'];
}

function casesOf(spec: SpecVerdict, { run, scenario }: ReportInput): readonly Case[] {
  const own = caseOf(spec, scenario !== undefined);
  return isSkippedAfterViolation(spec, run) ? [{ ...own, result: 'skipped' }] : [own, ...skippedCases(spec)];
}

/** A note gives the reason. A replay has only one timing, and no such note. */
function skippedCases({ notes, varied }: SpecVerdict): readonly Case[] {
  const reasons = new Map<string, string>();
  if (varied?.timings === false) reasons.set(OTHER_TIMINGS, 'timings not varied');
  for (const note of notes) if (note.skipped !== undefined) reasons.set(note.skipped, note.text);
  return [...reasons].map(([name, reason]) => skipped(name, shortened(reason)));
}

function caseOf(spec: SpecVerdict, isOfScenario: boolean): Case {
  const { outcome, waiver } = spec;
  if (waiver?.kind === 'unexpected-pass') return failure(CASE_NAME, waiver.kind, waiverText(waiver));
  if (outcome === 'conforms') return passed(CASE_NAME);
  const causes = causesOf(spec, { isOfScenario });
  const main = causes.find((cause) => cause.outcome === outcome);
  const message = shortened(main === undefined ? (spec.reason ?? OUTCOME_MEANING[outcome]) : causeLine(spec, main));
  // GitLab shows only the body, so it repeats the message.
  const body = [
    `${main === undefined ? `${message}\n` : ''}${spec.spec.file}: ${totalsLine(spec)}`,
    ...causes.slice(0, CAUSES_MAX).map((cause) => causeText(spec, cause)),
    ...(causes.length > CAUSES_MAX ? [`and ${counted(causes.length - CAUSES_MAX, 'more cause')}`] : []),
  ].join('\n\n');
  return waiver === undefined
    ? { name: CASE_NAME, result: 'failure', type: outcome, message, body }
    : { name: CASE_NAME, result: 'skipped', type: outcome, message: waiverText(waiver), body };
}

function causeText(spec: SpecVerdict, cause: Cause): string {
  const examples = cause.instances.slice(0, EXAMPLES_MAX).map((instance) => {
    const lines = [instanceName(instance), instance.reason ?? ''].map((text) => shortened(text));
    return [...lines, bodyOf(spec, instance)].filter((line) => line !== '').join('\n');
  });
  return [shortened(causeLine(spec, cause)), ...examples].join('\n\n');
}

function bodyOf(spec: SpecVerdict, { violations, expected, alignment, codeSites = [] }: InstanceVerdict): string {
  const places = (indexes: readonly number[]): string => {
    const arrows = indexes.flatMap((index) => spec.arrows[index] ?? []);
    const named = arrows.map(({ file, line, text }) => `${file}:${line} ${shortened(text)}`);
    return firstOf(named, EXPECTED_MAX).join('\n          ');
  };
  const told = violations.map(({ kind, isUnawaited, text, event, expected: enabled }) =>
    [
      `${isUnawaited === true ? 'not awaited' : kind}: ${shortened(text)}`,
      ...(event === null
        ? []
        : [
            `event:    ${eventPlace(event)} ${event.from} -> ${event.to}: ${shortened(loggedLine(event) ?? recordedText(event))}`,
          ]),
      ...(enabled.length === 0 ? [] : [`expected: ${places(enabled)}`]),
    ].join('\n'),
  );
  const edits = alignment === undefined ? [] : [alignmentText(alignmentWords(spec, alignment))];
  // If the run has no violation so far, list the arrows that may come next.
  const next = told.length > 0 || expected.length === 0 ? [] : [`expected: ${places(expected)}`];
  const sites = codeSites.map((site) => `${site.isFailed === true ? 'error:' : 'code: '}    ${siteText(spec, site)}`);
  return [...told, ...next, ...sites, ...edits].join('\n\n');
}

const alignmentText = ({ head, sentences }: AlignmentWords): string =>
  [`smallest fix: ${head}`, ...sentences.map((sentence) => `  ${sentence}`)].join('\n');

const noteOf = (spec: SpecVerdict): string =>
  [
    ...(conformsInPart(spec) ? [specHead(spec).word + checkedCount(spec)] : []),
    ...variedTexts(spec),
    countTexts(spec).join(', '),
    ...[...uncheckedLines(spec), ...remarksOf(spec), ...settlementSentences(spec), ...uncheckedTextLine(spec)].map(
      (remark) => shortened(remark),
    ),
  ].join('\n');

type Naming = (suite: { readonly name: string; readonly spec: SpecVerdict | undefined }, testCase: Case) => string;

/** The attributes that name a test case. GitLab lists `name`, and Jenkins takes the last dot of `classname` for the end of a package. */
const NAMINGS: Readonly<Record<NonNullable<ReportInput['junitNames']>, Naming>> = {
  fixed: (suite, { name }) => `classname="${xml(suite.name)}" name="${xml(name)}"`,
  diagram({ name: suite, spec }, { name }) {
    if (spec === undefined) return `classname="asdrawn.${xml(suite)}" name="${xml(name)}"`;
    const file = xml(spec.spec.file);
    const title = name === CASE_NAME ? suite : `${suite}: ${name}`;
    return `classname="asdrawn.${file.replaceAll('.', '_')}" name="${xml(title)}"`;
  },
};

function caseLines(names: string, { result, type, message, body }: Case): readonly string[] {
  const open = `    <testcase ${names}`;
  if (result === 'passed') return [`${open}/>`];
  const attributes = `${result === 'skipped' ? '' : `type="${xml(type)}" `}message="${xml(message)}"`;
  return [`${open}>`, `      <${result} ${attributes}>${xml(body)}</${result}>`, '    </testcase>'];
}

/**
 * Escapes text for XML content and attributes. Characters that XML 1.0 forbids (section 2.2), or that a terminal would
 * interpret, become `�`.
 */
const xml = (text: string): string =>
  text.replace(/[^\r]+/g, escapeText).replace(/[\n\r\t]/g, (space) => `&#${space.charCodeAt(0)};`);

/** A control plane's event is quoted in its own words, and not as it was translated. */
const recordedText = ({ attributes, label }: QuotedEvent): string => String(attributes?.[RECORDED_TEXT] ?? label);
