/** The terminal report. A failing run is shortened until it fits, and counts what it leaves out. */
import { displayWidth, printable } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { policyLines, uncheckedLines } from '../wording/call-statuses.ts';
import { causesOf, type Cause } from '../failures/causes.ts';
import { EXPLAINED_MAX, isLargeRun, isUnexercised, unexercisedLines } from '../wording/large-run.ts';
import { adviceOptions } from '../wording/next-steps.ts';
import { resultProviso } from '../wording/pass-proviso.ts';
import { causeHeading, INVARIANTS_ONLY, notCheckedLines, scenarioCauses } from '../scenarios/scenario-causes.ts';
import { notCheckedSummary } from '../scenarios/scenario-pass.ts';
import {
  notedArrows,
  OUTCOME_GLYPH,
  OUTCOMES,
  reportExitCode,
  resultLine,
  shortSpecNames,
  specHead,
  specNames,
} from '../wording/summary.ts';
import { ansi, indent, joinLines, padded, plain, type Paint } from './terminal.ts';
import type { ReportInput, ScenarioView } from '../types.ts';
import { uncheckedTextCounts } from '../wording/unchecked-texts.ts';
import { undrawnWritesOf } from '../wording/undrawn-writes.ts';
import type { TextContext } from './context.ts';
import { LEVELS, Omissions, rowLimit, screenRows, VERBOSE, type Detail } from './detail.ts';
import { remedyLines } from './remedy-lines.ts';
import { ASIDES, evidenceLines } from './full-example.ts';
import { invariantLines, passLines } from './scenario-pass.ts';
import { briefFailure, headLine, sectionBody, type Section } from './spec-section.ts';
import { hiddenTextLines } from '../disclosure/hidden-text.ts';

const SCENARIO_CAUSES_MAX = 5;

type SpecsInput = Pick<ReportInput, 'run' | 'colour' | 'text'> &
  Partial<Pick<ReportInput, 'sources'>> & { readonly isOfScenario?: boolean };

/** One line per diagram; for each cause of a failure, the marked arrow and an example; then the result. */
export function renderText(input: ReportInput): string {
  const { run, scenario, text = {} } = input;
  const paint = input.colour === true ? ansi : plain;
  const isPass = scenario !== undefined && reportExitCode(input) === 0;
  if (isPass && text.verbose !== true) return briefPass(input, scenario, paint);
  const held = isPass ? invariantLines(scenario, paint) : [];
  const causes = scenario === undefined ? '' : causesText({ ...input, run: withoutGridDiagrams(run) });
  const replay = run.replay === undefined ? [] : [`replay: ${run.replay}`];
  const skipped = scenario === undefined || text.verbose === true ? notCheckedLines(run) : notCheckedSummary(run);
  const files = [...skipped, ...closingLines(input)].map(printable);
  const names = (isPass ? (scenario.held ?? []) : []).map(
    (name) => `  ${name}${scenario?.untested?.includes(name) === true ? ' (not put to the test)' : ''}`,
  );
  const isOrderRight = run.failedInvariants !== undefined && run.specs.every(({ outcome }) => outcome === 'conforms');
  const footer = [...(isOrderRight ? [INVARIANTS_ONLY] : []), ...held, ...names, ...files, ...replay.map(printable)];
  return fitted({ ...input, text: adviceOptions(input), isOfScenario: scenario !== undefined }, (specs, omitted) =>
    [causes, specs, joinLines([...omitted, ...footer, lastLine(input, paint)])]
      .filter((part) => part !== '')
      .join('\n'),
  );
}

/** Each diagram of a grid has its own scenario, and states its failure once, further down. */
const withoutGridDiagrams = (run: ReportInput['run']): ReportInput['run'] => ({
  ...run,
  specs: run.specs.filter(({ scenarios }) => scenarios === undefined),
});

function briefPass(input: ReportInput, scenario: ScenarioView, paint: Paint): string {
  return joinLines([
    ...[scenario.subject ?? []].flat().map(printable),
    ...passLines(input.run.specs, paint),
    ...invariantLines(scenario, paint),
    ...uncheckedTextCounts(input.run.specs),
    ...[...notCheckedSummary(input.run), ...closingLines(input)].map(printable),
    lastLine(input, paint, { isBrief: true }),
  ]);
}

const closingLines = ({ scenario, text }: ReportInput): string[] => [scenario?.levels ?? [], text?.footer ?? []].flat();

/** The part of the terminal report that describes each diagram. The caller masks secrets. */
export const specsText = (input: SpecsInput): string => fitted(input, (specs, omitted) => specs + joinLines(omitted));

/** Why a scenario failed, most likely cause first. The caller masks secrets. */
export function causesText({ run, colour = false }: Pick<ReportInput, 'run' | 'colour'>): string {
  const paint = colour ? ansi : plain;
  const causes = scenarioCauses({ run });
  const lines = causes.slice(0, SCENARIO_CAUSES_MAX).flatMap((cause, index) => {
    const heading = paint(cause.outcome, `${OUTCOME_GLYPH[cause.outcome]} ${printable(causeHeading(cause))}`);
    const [first, ...rest] = cause.message.trimEnd().split('\n').map(printable);
    const detail = index === 0 && cause.detail !== undefined ? [printable(cause.detail)] : [];
    const events = index === 0 ? evidenceLines(cause.events ?? []) : [];
    return [`${heading}: ${first ?? ''}`, ...indent(2, [...rest, ...detail, ...events])];
  });
  const more =
    causes.length > SCENARIO_CAUSES_MAX ? [`and ${counted(causes.length - SCENARIO_CAUSES_MAX, 'more cause')}`] : [];
  return joinLines([...lines, ...more]);
}

function lastLine(input: ReportInput, paint: Paint, { isBrief = false } = {}): string {
  const { counts, unchecked } = resultProviso(input, isBrief);
  return resultLine(input, paint) + counts + (isBrief && unchecked === '' ? '; --verbose shows more' : unchecked);
}

/** Composes the report at the first level of detail that fits, or at the last level. A pass is not shortened. */
function fitted(input: SpecsInput, compose: (specs: string, omitted: readonly string[]) => string): string {
  const { run, text: options = {}, sources = new Map<string, string>() } = input;
  const paint = input.colour === true ? ansi : plain;
  const sections = sectionsOf(run.specs, input.isOfScenario === true);
  const render = (detail: Detail): string => {
    const context = { detail, omissions: new Omissions(), paint, sources, options, isStuck: run.stuck !== undefined };
    const lines = [
      ...policyLines(run.specs).map(printable),
      ...specLines(sections, context),
      ...suggestionLines(context),
    ];
    const omitted = context.omissions.list();
    return compose(joinLines(lines), [
      ...hiddenTextLines(lines.join(), options.hasWholeTexts ?? options.verbose),
      ...(omitted.length === 0 ? [] : [`not shown: ${omitted.join(', ')} (use --verbose)`]),
    ]);
  };
  if (options.verbose === true) return render(VERBOSE);
  const causes = causeCount(sections);
  // The diagrams that conform say nothing about why a scenario failed, so they are only counted.
  const levels: readonly Detail[] =
    input.isOfScenario === true ? LEVELS.filter(({ foldsOtherSpecs }) => foldsOtherSpecs) : LEVELS;
  if (causes === 0) return render(levels[0] ?? LEVELS[0]);
  const remedies = sections.filter(({ isRepeat }) => !isRepeat).flatMap(({ spec }) => remedyLines(spec, options));
  const rowsMax = rowLimit(causes, remedies) - (options.otherLines ?? 0);
  let result = '';
  for (const detail of levels) {
    result = render(detail);
    // The faults and the other lines of an example displace nothing.
    if (screenRows(result.replace(ASIDES, '')) <= rowsMax) break;
  }
  return result;
}

function sectionsOf(specs: readonly SpecVerdict[], isOfScenario: boolean): readonly Section[] {
  const names = (isOfScenario ? shortSpecNames : specNames)(specs).map(printable);
  const seen = new Set<string>();
  return specs.map((spec, index) => {
    const causes = causesOf(spec, { isOfScenario });
    const evidence = spec.waiver === undefined ? causes.map(evidenceOf) : [];
    const isRepeat = evidence.length > 0 && evidence.every((keys) => keys.some((key) => seen.has(key)));
    for (const key of evidence.flat()) seen.add(key);
    return { spec, name: names[index] ?? '', causes, isRepeat };
  });
}

/** The instance and the event that a cause's example blames. Diagrams that share either probably report one fault. */
function evidenceOf({ outcome, instances: [{ key, violations }] }: Cause): readonly string[] {
  const event = violations[0]?.event;
  return [
    // Another diagram may identify the same instance without its outer keys.
    ...Object.entries(key)
      .slice(-1)
      .map((innermost) => JSON.stringify([outcome, innermost])),
    ...(event ? [JSON.stringify([outcome, event.source, event.seq])] : []),
  ];
}

const isFailing = ({ spec }: Section): boolean => spec.outcome !== 'conforms' && spec.waiver === undefined;
const isExplained = (section: Section): boolean => isFailing(section) && section.spec.outcome !== 'vacuous';

/** Diagrams that matched no event count only if nothing else failed. */
function causeCount(sections: readonly Section[]): number {
  const count = sections
    .filter((one) => isExplained(one) && !one.isRepeat)
    .reduce((sum, { causes }) => sum + Math.max(1, causes.length), 0);
  return count > 0 ? count : sections.filter(isFailing).length;
}

function specLines(sections: readonly Section[], context: TextContext): readonly string[] {
  const { detail, paint } = context;
  const specs = sections.map(({ spec }) => spec);
  const isSummary = isLargeRun(specs) && !detail.isVerbose;
  const failing = OUTCOMES.flatMap((outcome) =>
    sections.filter(({ spec }) => spec.outcome === outcome && outcome !== 'conforms' && !isUnexercised(spec)),
  );
  const repeats = detail.foldsOtherSpecs ? sections.filter(({ isRepeat }) => isRepeat) : [];
  const unexplained = new Set([...(isSummary ? failing.slice(EXPLAINED_MAX) : []), ...repeats]);
  const isMain = sections.some(isExplained) ? isExplained : isFailing;
  const isFolded = (section: Section): boolean =>
    detail.foldsOtherSpecs && !isMain(section) && section.spec.waiver?.kind !== 'unexpected-pass';
  const listed = sections.filter((section) => !isFolded(section) && !(isSummary && isUnexercised(section.spec)));
  const nameColumns = Math.min(40, Math.max(0, ...listed.map(({ name }) => displayWidth(name))));
  const lines = listed.flatMap((section, index) => {
    const head = headLine(section.spec, padded(section.name, nameColumns), paint);
    if (unexplained.has(section)) return [head, `  ${briefFailure(section)}`];
    const gap = section.spec.outcome !== 'conforms' && index < listed.length - 1 ? [''] : [];
    return [head, ...indent(2, sectionBody(section, context)), ...gap];
  });
  const folded = foldedLines(sections.filter(isFolded), context);
  const unexercised = isSummary ? sections.filter((one) => !isFolded(one) && isUnexercised(one.spec)) : [];
  context.omissions.add(unexplained.size + unexercised.length, 'diagram in detail', 'diagrams in detail');
  return [
    ...folded,
    ...lines,
    ...unexercisedLines(
      unexercised.map(({ spec }) => spec),
      paint,
    ),
  ];
}

/** One line for each result, with the number of diagrams that have it. */
function foldedLines(sections: readonly Section[], { paint, omissions }: TextContext): readonly string[] {
  const counts = new Map<string, number>();
  for (const { spec } of sections) {
    const { glyph, word, tone } = specHead(spec);
    const head = paint(tone, `${glyph} ${word.padEnd(12)}`);
    counts.set(head, (counts.get(head) ?? 0) + 1);
    omissions.add(spec.notes.length + notedArrows(spec).length + uncheckedLines(spec).length, 'note');
    omissions.add(undrawnWritesOf(spec, 0).more, 'undrawn write');
  }
  return [...counts].map(([head, count]) => `${head} ${counted(count, 'diagram')}`);
}

function suggestionLines({ options: { suggestions = [] }, detail, omissions }: TextContext): readonly string[] {
  if (detail.suggestions === 'full') return suggestions.flatMap(({ lines }) => ['', ...lines]);
  const brief = detail.suggestions === 'none' ? [] : (suggestions[0]?.brief ?? []);
  const isWhole = suggestions[0]?.lines.length === brief.length;
  omissions.add(suggestions.length - Number(isWhole), 'binding suggestion');
  return brief.length === 0 ? [] : ['', ...brief];
}
