/** The last step of `init`: makes a gate from the diagrams and their recording, and says what `check` will return. */
import type { Reviewed } from '../../review/index.ts';
import { hasErrors, printable } from '../../../core/base/diagnostics/index.ts';
import { someAndMore } from '../../../core/base/text/index.ts';
import { CONFIG_FILE } from '../../../checking/config/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { hasContent } from '../../../cli/files/files.ts';
import { adjustedVerdicts } from '../../../cli/input/conclude.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { reviewedOf, type ReviewedResult } from '../review/judge.ts';
import { nextSteps } from '../review/next-steps.ts';
import { diagramsFor, loadDiagrams } from '../../../cli/steps/diagrams.ts';
import type { Recorded } from '../../../cli/steps/recording.ts';
import { readSettings, withDefaultPaths } from '../../../cli/steps/settings.ts';
import { applyGate, checkRecorded, type Result } from '../../../cli/steps/verdict.ts';
import type { AsDrawn } from './init-as-drawn.ts';
import { sourceSetting } from './init-config.ts';
import { writeGate } from './init-files.ts';
import { addressOf } from './init-names.ts';
import type { InitOptions } from './init-output.ts';
import { plansFor, type Plan } from './init-plan.ts';
import { redrawOffers } from './init-redraw.ts';
import { sharedRules } from './init-rules.ts';
import type { Search } from './init-search.ts';
import { initTable } from './init-table.ts';
import { checkableSampleOf, fail } from './sample-input.ts';

const LISTED_MAX = 3;

/** The diagrams to set up, after their first check. */
export interface Checked {
  readonly search: Search;
  readonly asDrawn: AsDrawn;
}

/** Returns the exit code of `init`. */
export async function setUpGate(io: Io, checked: Checked, recorded: Recorded, options: InitOptions): Promise<number> {
  const { search, asDrawn } = checked;
  const input = checkableSampleOf(recorded.trace, options.sampleEvents);
  const trace = input.checked;
  const isConfigKept = await hasContent(CONFIG_FILE);
  const planned = await plansFor(search.found, input, asDrawn);
  const plans = isConfigKept ? planned.map(withoutSecondSetUp) : planned;
  const rules = isConfigKept ? { ...(await readSettings(io, [], {})).diagrams.rules } : sharedRules(plans);
  const written: string[] = [];
  const failed = await writeGate(
    { ...io, out: (text) => void written.push(text) },
    { search, plans, rules, source: { ...options, ...recorded.kind.recorder } },
  );
  if (failed !== null) {
    io.out(written.join(''));
    return fail(io, failed);
  }
  const known = isConfigKept ? [] : finalVerdicts(checked);
  const result = reviewedOf(await checkGate(io, search, { ...recorded, trace, isOver: trace.ended }, known));
  io.out(initTable(result.specs, trace, search.unreadable, options) + written.join(''));
  if (options.verbose === true) io.out(redrawOffers(io, result.specs, trace, options));
  const advice = isConfigKept ? adviceOnKeptConfig(search, result.specs) : adviceOnNewConfig(search, options);
  for (const line of [...advice, ...closingLines(io, result, recorded)]) io.out(`${printable(line)}\n`);
  return exitCodeOf(search, isConfigKept);
}

/** A diagram whose paths are locked gets no binding, which would restore a rule that was removed from the config. */
const withoutSecondSetUp = (plan: Plan): Plan =>
  plan.contract.lock?.entry?.paths[0] === undefined ? plan : { ...plan, binding: undefined };

const exitCodeOf = ({ others, unreadable }: Search, isConfigKept: boolean): number =>
  hasErrors(others) || (isConfigKept && unreadable.length > 0) ? EXIT_AUTHOR_ERROR : 0;

/** If every diagram holds as drawn, a new config and a new lock only restate that check, which need not be repeated. */
const finalVerdicts = ({ search, asDrawn }: Checked): readonly SpecVerdict[] =>
  search.loaded.lock?.text === undefined ? [...asDrawn.verdicts.values()] : [];

/** Reads the files that were written, so the result is that of `check`. */
async function checkGate(io: Io, search: Search, recorded: Recorded, known: readonly SpecVerdict[]): Promise<Result> {
  const settings = withDefaultPaths(await readSettings(io, [], {}), search.loaded.settings.paths);
  const loaded = await diagramsFor(recorded.trace, await loadDiagrams(settings.diagrams));
  const verdicts = loaded.specs.flatMap(
    ({ diagram }) => known.find(({ spec }) => addressOf(spec) === addressOf(diagram)) ?? [],
  );
  return verdicts.length === loaded.specs.length
    ? applyGate(loaded, adjustedVerdicts(loaded, verdicts, recorded.diagnostics), settings.verdict)
    : checkRecorded(loaded, recorded, { ...settings.verdict, timelines: true });
}

const adviceOnNewConfig = ({ unreadable }: Search, options: InitOptions): readonly string[] =>
  [
    'Review and commit these files. Git should ignore the report, reports/asdrawn.html.',
    unreadable.length > 0 &&
      'The config lists each unreadable diagram under "exclude". Remove its line once you have fixed it.',
    sourceSetting(options) === null &&
      'The trace source contains a secret or cannot be repeated. Set "command" or "trace" in the config.',
  ].filter((line) => line !== false);

function adviceOnKeptConfig({ found, unreadable }: Search, specs: readonly Reviewed[]): readonly string[] {
  const wholeOf = ({ diagram }: Pick<Reviewed, 'diagram'>): string => addressOf(diagram.scenario?.whole ?? diagram);
  const gated = new Set(specs.map(wholeOf));
  const leftOut = found.filter((spec) => !gated.has(wholeOf(spec))).map(({ address }) => address);
  return [
    unreadable.length > 0 && 'Fix each unreadable diagram, or list it under "exclude" in the config.',
    leftOut.length > 0 &&
      `Not checked until you edit "specs" or "exclude" in the config: ${someAndMore(leftOut, LISTED_MAX)}`,
  ].filter((line) => line !== false);
}

/** The result and one command. `review` has the explanations and the remedies. */
function closingLines(io: Io, { specs, exitCode }: ReviewedResult, { trace }: Recorded): readonly string[] {
  const review = `${io.command} review   (or, in a browser: ${io.command} review --page)`;
  const lines = nextSteps(specs, exitCode, { ifUnsettled: review, ifPassing: `${io.command} check` });
  const condition = trace.calls?.failedTests === undefined ? '' : 'Once no test fails, ';
  return [condition + (lines[0] ?? ''), lines.find((line) => line.startsWith('next: ')) ?? `next: ${review}`];
}
