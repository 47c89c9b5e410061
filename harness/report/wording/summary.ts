import { counted, ellipsized } from '../../core/base/text/index.ts';
import {
  callCountOf,
  codeSiteText,
  isUncovered,
  isUncheckedCall,
  neverSeen,
  unconsumedArrows,
  type ArrowVerdict,
  type ChoiceCoverage,
  type FragmentCoverage,
  type InstanceVerdict,
  type Outcome,
  type QuotedEvent,
  type RunVerdict,
  type SpecVerdict,
  isOfRead,
  type Violation,
  type ViolationKind,
  type Waiver,
} from '../../core/verdict/index.ts';
import type { CodeSite } from '../../core/trace/index.ts';
import { callStatusWord, callCountText, reasonBeyondStatus } from './call-statuses.ts';
import { LINE_BREAK } from '../sequence/text-width.ts';
import { usedDifferences, usesDifference } from './differences.ts';
import { hasScenarios, scenariosText, variedTexts } from '../scenarios/scenario-totals.ts';
import type { Head, ReportInput } from '../types.ts';
import { listedAttributes } from '../disclosure/exchange-attributes.ts';

/** Wording and counts that all reports share, so that they agree. */

export const OUTCOMES: readonly Outcome[] = ['violates', 'incomplete', 'inconclusive', 'vacuous', 'conforms'];

/** Symbols that distinguish outcomes without colour. */
export const OUTCOME_GLYPH: Readonly<Record<Outcome, string>> = {
  conforms: '✓',
  violates: '✗',
  incomplete: '?',
  inconclusive: '?',
  vacuous: '○',
};

export const OUTCOME_MEANING: Readonly<Record<Outcome, string>> = {
  conforms: 'the trace follows the diagram',
  violates: 'a message is not allowed by the diagram, or a required message is missing',
  incomplete: 'required messages are missing, but the trace may continue',
  inconclusive: 'the trace has too little information to decide whether it follows the diagram',
  vacuous: 'no event matched the diagram, so nothing was checked',
};

export const ARROW_GLYPH: Readonly<Record<ArrowVerdict['status'], string>> = {
  conforms: '✓',
  violates: '✗',
  unseen: '○',
  absent: '⊘',
  unobservable: '?',
  standing: '∞',
};

export const ARROW_MEANING: Readonly<Record<ArrowVerdict['status'], string>> = {
  conforms: 'seen',
  violates: 'violated',
  unseen: 'never seen',
  absent: 'never sent by this system',
  unobservable: 'cannot be seen in this trace',
  standing: 'precondition',
};

/** What happened to an arrow, or why a call was not checked. */
export function meaningOf(arrow: ArrowVerdict): string {
  if (arrow.mismatch !== undefined) return MISMATCH_WORDS;
  return isUncheckedCall(arrow) ? callStatusWord(arrow) : statusMeaning(arrow);
}

/** An arrow whose events are in the trace is not called "never seen". */
export const statusMeaning = (arrow: ArrowVerdict): string =>
  arrow.status === 'unseen' ? callStatusWord({ ...arrow, callStatus: 'not-reached' }) : ARROW_MEANING[arrow.status];

/** An arrow whose binding contradicts its label. */
export const MISMATCH_WORDS = 'mismatched';

export const VIOLATION_WORDS: Readonly<Record<ViolationKind, string>> = {
  'out-of-order': 'out of order',
  missing: 'missing',
  repeated: 'repeated',
  unexpected: 'not possible here',
  'wrong-status': 'wrong status',
  'wrong-value': 'wrong value',
  'not-drawn': 'not drawn',
  'no-such-connection': 'no such connection',
  'wrong-branch': 'wrong branch',
  'after-destruction': 'after destruction',
  'too-late': 'too late',
  forbidden: 'forbidden',
  'wrong-participant': 'wrong participant',
};

/** The kind of a violation, in a few words. */
export const violationWords = (violation: Violation): string => {
  const { kind, isUnawaited, topic, rule } = violation;
  if (isOfRead(violation)) return String(topic);
  if (rule !== undefined) return 'breaks the rule';
  if (topic === 'recovery') return 'did not recover';
  if (topic === 'pod-count') return kind === 'repeated' ? 'too many' : 'too few';
  return isUnawaited === true ? 'not awaited' : VIOLATION_WORDS[kind];
};

/** `line 18`, or `line 18 of login.mmd` where that is not the spec's own file. */
export const placeName = (
  spec: SpecVerdict,
  { file, line }: { readonly file: string; readonly line: number },
): string => (file === spec.spec.file ? `line ${line}` : `line ${line} of ${file}`);

/** `API Server → etcd: write`; a step by its number and text. */
export function arrowName(arrow: ArrowVerdict): string {
  const text = withoutBreaks(arrow.text);
  if (arrow.style === 'step') return text;
  const ends = `${arrow.from} ${arrow.style === 'dashed' ? '⇢' : '→'} ${arrow.to}`;
  return text === '' ? ends : `${ends}: ${text}`;
}

/** A label on one line. */
export const withoutBreaks = (label: string): string => label.split(LINE_BREAK).join(' ');

/** Violations that belong to no instance are reported as a pseudo-instance with one of these names. */
const STRAY_NAMES: Partial<Readonly<Record<ViolationKind | NonNullable<Violation['topic']>, string>>> = {
  'pod-count': 'the number of pods',
  shards: 'runs of different shards',
  'not-drawn': 'messages that are not in the diagram',
  'no-such-connection': 'messages between unconnected services',
};

/** The name of such a pseudo-instance. Undefined for a real instance. */
export const strayName = ({ violations: [first] }: InstanceVerdict): string | undefined =>
  first === undefined ? undefined : STRAY_NAMES[first.topic ?? first.kind];

/** `2 events matched`; for a pseudo-instance, the number of events reported. */
export const eventsTaken = (instance: InstanceVerdict): string =>
  strayName(instance) === undefined
    ? `${counted(instance.events, 'event')} matched`
    : counted(instance.violations.length, 'event');

/** `pod=web-1`, plus the run number after the first; `run 1` without a key; `unnamed` for an anonymous instance. */
export function instanceName(instance: InstanceVerdict): string {
  const { key, run, isUnnamed = false } = instance;
  const stray = strayName(instance);
  if (stray !== undefined) return stray;
  const named = isUnnamed ? ['unnamed'] : Object.entries(key).map(keyText);
  return (run === 1 && named.length > 0 ? named : [...named, `run ${run}`]).join(' ');
}

/** `pod=web-1`. A key that was found among drawn values has all its names in one entry, and becomes `job=2, document=plan`. */
export function keyText([name, value]: readonly [string, string]): string {
  const names = name.split(', ');
  const values = value.match(/(?<=^|, )"(?:[^"\\]|\\.)*"(?=, |$)|(?<=^|, ).*?(?=, |$)/gsu) ?? [];
  // If the first arrows of several branches have different names, a run has only some of them.
  if (values.length !== names.length) return `${names.join(' or ')}=${value}`;
  return names.map((one, at) => `${one}=${values[at]}`).join(', ');
}

const SHOWN_MAX = 200;

/** The label with the values of its drawn fields, and the status where the label does not say it already. */
export function labelWithStatus({ label: recorded, shown, status }: QuotedEvent): string {
  const label = shown === undefined ? recorded : ellipsized(shown, SHOWN_MAX);
  return status === undefined || label.includes(String(status)) ? label : `${label} (${status})`.trim();
}

/** The attribute in which a translated event keeps its own text. */
export const RECORDED_TEXT = 'recorded.text';

/** The attribute with the line of a log that an event was read from. */
const LOG_TEXT = 'log_line';

/** That line, without its line breaks. */
export const loggedLine = ({ attributes }: QuotedEvent): string | undefined =>
  attributes?.[LOG_TEXT]?.toString().replace(/\s+/g, ' ');

/** The text that a reader can search the trace for. */
export const recordedLabel = (event: QuotedEvent): string =>
  String(event.attributes?.[RECORDED_TEXT] ?? labelWithStatus(event));

/** The status and attributes of an event: `status 409`, `k8s.pod.name=web-1`. */
export function eventDetails(event: QuotedEvent): readonly string[] {
  const status = event.status === undefined ? [] : [`status ${event.status}`];
  return [...status, ...listedAttributes(event.attributes ?? {})];
}

/** The number of instances with each outcome, including those that the verdicts count but do not list. */
export function instanceCounts(specs: readonly SpecVerdict[]): Readonly<Record<Outcome, number>> {
  const counts = { violates: 0, incomplete: 0, inconclusive: 0, vacuous: 0, conforms: 0 };
  for (const { instances, unlisted = 0, omitted } of specs) {
    counts.conforms += unlisted;
    for (const { outcome } of instances) counts[outcome]++;
    for (const outcome of OUTCOMES) counts[outcome] += omitted?.[outcome] ?? 0;
  }
  return counts;
}

export const instanceTotal = ({ instances, unlisted = 0, omitted = {} }: SpecVerdict): number =>
  Object.values(omitted).reduce((sum, count) => sum + count, instances.length + unlisted);

/** An instance that is identified by its trace ID is one request. */
export const instanceNoun = ({ instances, isOfCalls }: SpecVerdict): string =>
  isOfCalls === true
    ? 'run'
    : Object.keys(instances.find((one) => strayName(one) === undefined)?.key ?? {}).join() === 'trace'
      ? 'request'
      : 'instance';

/** An error or a location in the code. A recorded function call is stored as a span, but is not called one. */
export const siteText = ({ isOfCalls }: SpecVerdict, site: CodeSite): string =>
  codeSiteText(site, isOfCalls === true ? 'call' : 'span');

const OUTCOME_VERB: Readonly<Record<Outcome, string>> = {
  conforms: 'conform',
  violates: 'violate',
  incomplete: 'incomplete',
  inconclusive: 'inconclusive',
  vacuous: 'vacuous',
};

/** `3 instances`, or with their outcomes: `21 instances (2 violate, 19 conform)`. */
export function instancesLine(spec: SpecVerdict, noun = spec.isOfCalls === true ? 'run' : 'instance'): string {
  const counts = instanceCounts([spec]);
  const present = OUTCOMES.filter((outcome) => counts[outcome] > 0);
  const total = counted(instanceTotal(spec), noun);
  if (present.every((outcome) => outcome === spec.outcome)) return total;
  // The violation is then about all of them together, such as a wrong number of pods.
  if (spec.outcome === 'violates' && present.join() === 'conforms') return total;
  return `${total} (${present.map((outcome) => `${counts[outcome]} ${OUTCOME_VERB[outcome]}`).join(', ')})`;
}

/** What a diagram was checked against: the scenarios of its grid, or else its instances. */
export const totalsLine = (spec: SpecVerdict, noun?: string): string =>
  spec.scenarios === undefined ? instancesLine(spec, noun) : scenariosText([spec]);

/** The arrows that were compared with the trace, whether or not they hold. */
export function checkedArrows(spec: SpecVerdict): readonly ArrowVerdict[] {
  const unseen = new Set(neverSeen(spec));
  const isCompared = ({ status, events }: ArrowVerdict): boolean =>
    status === 'standing' ? events > 0 : !['absent', 'unobservable'].includes(status);
  return spec.arrows.filter((arrow) => isCompared(arrow) && !unseen.has(arrow) && arrow.mismatch === undefined);
}

/** Arrow counts by status. Zero counts are left out, except for the first two. */
export function arrowCounts(spec: SpecVerdict): readonly (readonly [string, number])[] {
  const having = (...statuses: readonly ArrowVerdict['status'][]): number =>
    spec.arrows.filter(({ status }) => statuses.includes(status)).length;
  const unsettled = spec.arrows.filter(({ callStatus }) => callStatus === 'needs-review').length;
  const rows: readonly (readonly [string, number])[] = [
    ['drawn', spec.arrows.length],
    ['checked', checkedArrows(spec).length],
    [MISMATCH_WORDS, spec.arrows.filter(({ mismatch }) => mismatch !== undefined).length],
    ['absent', having('absent')],
    ['errata', spec.arrows.filter(usesDifference).filter(({ erratum }) => erratum).length],
    ['relayed', spec.arrows.filter(usesDifference).filter(({ via }) => via !== undefined).length],
    ['needs review', unsettled],
    ['unobservable', having('unobservable') - unsettled],
    ['standing', having('standing')],
    ...[...unconsumedArrows(spec)].map(([words, own]) => [words, own.length] as const),
  ];
  return rows.filter(([, count], index) => index < 2 || count > 0);
}

/** The counts of a diagram, each with its word. For function calls, replies are not counted. */
export const countTexts = (spec: SpecVerdict): readonly string[] =>
  spec.isOfCalls === true
    ? callCountTexts(callCountOf(spec.arrows))
    : arrowCounts(spec).map(([word, count]) => `${word} ${count}`);

const callCountTexts = ({ drawn, checked }: NonNullable<SpecVerdict['calls']>): string[] => [
  `calls: drawn ${drawn}`,
  `checked ${checked}`,
];

const CHOICE_WORDS: Readonly<Record<Exclude<ChoiceCoverage['kind'], 'operand'>, string>> = {
  none: 'skipped',
  zero: 'no iteration',
  one: 'one iteration',
  many: 'several iterations',
};

/** `[found]`, or `operand 2` where it has no text; `skipped`, `no iteration`. */
export function choiceName({ kind, operand = 0, text = '' }: ChoiceCoverage): string {
  if (kind !== 'operand') return CHOICE_WORDS[kind];
  return text === '' ? `operand ${operand + 1}` : `[${text}]`;
}

/** The branches and iteration counts that were never seen, each with its location. */
export function unseenChoices(spec: SpecVerdict): readonly string[] {
  return spec.coverage.fragments.flatMap((fragment) =>
    fragment.choices
      .filter(({ status }) => status === 'unseen')
      .map(
        (choice) =>
          `${placeName(spec, { ...fragment, line: choice.line ?? fragment.line })} ${fragment.kind}: ${choiceName(choice)}`,
      ),
  );
}

/** Whether an operand was reachable but never seen. */
export const isUnseen = (fragments: readonly FragmentCoverage[], index: number, operand: number): boolean =>
  fragments
    .find(({ fragment }) => fragment === index)
    ?.choices.some((choice) => choice.operand === operand && choice.status === 'unseen') === true;

/** The message for coverage below the threshold, or null. */
export function coverageGate(run: RunVerdict): string | null {
  const { minCoverage } = run;
  if (minCoverage === undefined || !isUncovered(run)) return null;
  return `coverage ${minCoverage.reached} % is below --min-coverage ${minCoverage.percent} %`;
}

export type { Head };

export const headOf = (tone: Outcome, word: string = tone): Head => ({ glyph: OUTCOME_GLYPH[tone], word, tone });

/** The heading of a run. It is green only if the exit code is 0. */
export function runHead({ run, errors = [] }: ReportInput): Head {
  if (errors.length > 0) return headOf('violates', 'error');
  const isViolated = run.failedInvariants !== undefined || run.specs.some((spec) => specHead(spec).word === 'violates');
  if (run.outcome === 'violates' && !isViolated) return WAIVER_HEADS['unexpected-pass'];
  if (run.outcome !== 'conforms') return headOf(run.outcome);
  if (isUncovered(run)) return headOf('violates', 'coverage too low');
  return run.specs.some((spec) => conformsInPart(spec) || spec.partialRun !== undefined) ? IN_PART : headOf('conforms');
}

const WAIVER_HEADS: Readonly<Record<Waiver['kind'], Head>> = {
  'unexpected-pass': headOf('violates', 'unexpected pass'),
  'expected-failure': headOf('vacuous', 'expected failure'),
  unexercised: headOf('vacuous', 'not exercised'),
};

export const IN_PART: Head = { glyph: '◐', word: 'conforms in part', tone: 'incomplete' };

export const specHead = (spec: SpecVerdict): Head =>
  spec.waiver !== undefined ? WAIVER_HEADS[spec.waiver.kind] : conformsInPart(spec) ? IN_PART : headOf(spec.outcome);

/** Whether a diagram passes although a drawn call was not checked. */
export const conformsInPart = ({ outcome, waiver, calls }: SpecVerdict): boolean =>
  outcome === 'conforms' && waiver === undefined && calls !== undefined;

/** ` (2 of 10 calls checked)` for those of the specs that conform in part. Empty if there are none. */
export function checkedCount(...specs: readonly SpecVerdict[]): string {
  const counts = specs.flatMap((spec) => (conformsInPart(spec) ? (spec.calls ?? []) : []));
  const sum = (field: 'checked' | 'drawn'): number => counts.reduce((total, one) => total + one[field], 0);
  return counts.length === 0 ? '' : ` (${callCountText({ checked: sum('checked'), drawn: sum('drawn') })})`;
}

export const waiverText = ({ kind, reason }: Waiver): string =>
  kind === 'unexpected-pass'
    ? `the diagram conforms, so remove it from expectedFailures (listed because: ${reason})`
    : `${WAIVER_HEADS[kind].word}: ${reason}`;

/** The exit code of the process that writes this report. */
export const reportExitCode = ({ run, errors = [], signalCode }: ReportInput): number =>
  signalCode ?? (errors.length > 0 ? 2 : run.exitCode);

/** `2 diagrams: 1 violates, 1 conforms`, followed by any other reason why the run fails. */
export function resultSentence({ run, errors = [] }: ReportInput): string {
  const problems = [
    coverageGate(run) ?? [],
    errors.length === 0 ? [] : `${counted(errors.length, 'error')} occurred`,
  ].flat();
  const joint = run.outcome === 'conforms' ? 'but' : 'and';
  const failed = (run.failedInvariants ?? []).map(({ name }) => name);
  const invariants =
    failed.length === 0 ? '' : `${failed.length === 1 ? 'invariant' : 'invariants'} ${failed.join(', ')} failed; `;
  return (
    (run.stuck === undefined ? '' : 'the scenario got stuck; ') +
    invariants +
    runSentence(run) +
    (problems.length === 0 ? '' : `, ${joint} ${problems.join(' and ')}`)
  );
}

/** `✗ violates: 1 diagram: 1 violates (exit code 1)`. It contains no user text. */
export function resultLine(input: ReportInput, paint = (_tone: Outcome, text: string): string => text): string {
  const { glyph, word, tone } = runHead(input);
  return `${paint(tone, `${glyph} ${word}`)}: ${resultSentence(input)} (exit code ${reportExitCode(input)})`;
}

/** The display name of each spec. It includes the path if several files use the same name. */
export function specNames(specs: readonly Pick<SpecVerdict, 'spec'>[]): readonly string[] {
  const files = new Map<string, Set<string>>();
  for (const { spec } of specs) files.set(spec.name, (files.get(spec.name) ?? new Set()).add(spec.file));
  return specs.map(({ spec: { name, file } }) => {
    if ((files.get(name)?.size ?? 0) < 2) return name;
    return file.endsWith(name) ? file : `${file}: ${name}`;
  });
}

/** Like `specNames`, but a file name also gets its folder if another differs from it only in the extension. */
export function shortSpecNames(specs: readonly Pick<SpecVerdict, 'spec'>[]): readonly string[] {
  const names = specNames(specs);
  const stems = names.map((name) => name.replace(/\.\w+$/, ''));
  return names.map((name, index) => {
    const path = specs[index]?.spec.file.split(/[/\\]/) ?? [];
    const isAlike = stems.some((stem, other) => other !== index && stem === stems[index]);
    return isAlike && path.at(-1) === name ? path.slice(-2).join('/') : name;
  });
}

/** An arrow that is not checked as drawn. */
export interface NotedArrow {
  readonly word: string;
  readonly arrow: ArrowVerdict;
  readonly reason: string;
}

/** The arrows that are not checked as drawn, in diagram order. The unchecked calls are in `uncheckedRows`. */
export function notedArrows(spec: SpecVerdict): readonly NotedArrow[] {
  const leftOut = spec.arrows
    .filter((arrow) => ['absent', 'unobservable', 'standing'].includes(arrow.status) && !isUncheckedCall(arrow))
    .map((arrow) => ({ word: arrow.status, arrow, reason: arrow.reason ?? '' }));
  const different = usedDifferences(spec)
    .filter(({ arrow }) => usesDifference(arrow))
    .map(({ arrow, sent, why }) => ({
      word: arrow.erratum ? 'erratum' : 'relayed',
      arrow,
      reason: `sent ${sent}: ${why}`,
    }));
  return inDiagramOrder([...leftOut, ...different]);
}

/** The calls that were not checked, with the word for their status. */
export const uncheckedRows = ({ arrows }: Pick<SpecVerdict, 'arrows'>): readonly NotedArrow[] =>
  arrows
    .filter(isUncheckedCall)
    .map((arrow) => ({ word: callStatusWord(arrow), arrow, reason: reasonBeyondStatus(arrow) }));

/** Rows of both kinds, in diagram order. */
export const inDiagramOrder = (rows: readonly NotedArrow[]): readonly NotedArrow[] =>
  rows.toSorted((one, other) => one.arrow.index - other.arrow.index);

const PLAIN_REPLY = /^(?:ok|ack|success|2\d\d(?: [a-z -]+)?)?$/i;

/** The traffic that matched no arrow, without successful replies such as `OK`, which add nothing to their calls. */
export const unmatchedTraffic = ({ unmatched }: SpecVerdict): SpecVerdict['unmatched'] =>
  unmatched.filter(({ label }) => !PLAIN_REPLY.test(label.trim()));

/** ` (3 of 3 calls checked)` for the diagrams of recorded calls that conform in full. */
function fullCount({ specs }: RunVerdict): string {
  const { length } = specs
    .filter((spec) => spec.isOfCalls === true && specHead(spec).word === 'conforms')
    .flatMap(({ arrows }) => arrows.filter(({ callStatus }) => callStatus === 'checked'));
  return length === 0 ? '' : ` (${callCountText({ checked: length, drawn: length })})`;
}

/** One sentence about the whole run. */
function runSentence(run: RunVerdict): string {
  if (run.specs.length === 0) return 'no diagram was checked';
  const words = run.specs.map((spec) => specHead(spec).word);
  const parts = [...OUTCOMES, ...[IN_PART, ...Object.values(WAIVER_HEADS)].map(({ word }) => word)].flatMap((word) => {
    const count = words.filter((other) => other === word).length;
    const checked = { [IN_PART.word]: checkedCount(...run.specs), conforms: fullCount(run) }[word] ?? '';
    return count === 0 ? [] : [counted(count, word, PLURALS[word] ?? word) + checked];
  });
  const scenarios = hasScenarios(run.specs) ? [scenariosText(run.specs), ...variedTexts(run)] : [];
  return [`${counted(run.specs.length, 'diagram')}: ${parts.join(', ')}`, ...scenarios].join('; ');
}

const PLURALS: Readonly<Record<string, string>> = {
  ...OUTCOME_VERB,
  'conforms in part': 'conform in part',
  'expected failure': 'expected failures',
  'unexpected pass': 'unexpected passes',
};

/** `p50 1.3 ms, p95 8 ms, max 90 ms`, if the trace has send and receive times. */
export function latencyText({ latencyMs }: ArrowVerdict): readonly string[] {
  if (latencyMs === undefined) return [];
  const { p50, p95, max } = latencyMs;
  return [`p50 ${milliseconds(p50)}, p95 ${milliseconds(p95)}, max ${milliseconds(max)}`];
}

/** `0.4 ms`, `1.25 ms`, `90 ms`, `2204 ms`. */
export const milliseconds = (value: number): string =>
  `${value < 100 ? Number(value.toPrecision(3)) : Math.round(value)} ms`;
