import { arrowsOfEvents, checkRuns } from '../../checking/driver/index.ts';
import { chooseBinding, readBinding, type Contract } from '../../core/contract/index.ts';
import { compileContract } from '../../sources/index.ts';
import { hasErrors } from '../../core/base/diagnostics/index.ts';
import { isLargeRun, specNames, type Suggestion } from '../../report/index.ts';
import {
  bindAdvice,
  describeUnmatched,
  isSolvedByBind,
  unmatchedLines,
  withFewRepeats,
  withShownEntries,
  type Unmatched,
} from '../bind/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import {
  isUndecided,
  neverSeen,
  type RunVerdict,
  bindingFileOf,
  bindingHeaderOf,
  type SpecVerdict,
} from '../../core/verdict/index.ts';
import type { Rerun } from '../../cli/hints/next-commands.ts';
import { flagsText, shellWord } from '../../cli/hints/shell-word.ts';
import type { LoadedSpec, LoadedSpecs, SpecOptions } from '../../cli/input/specs.ts';

/**
 * Suggestions are made for at most this many specs. Each searches the trace, which would dominate the check of a large
 * docs folder.
 */
const SPECS_MAX = 10;
const SPECS_IN_SUMMARY_MAX = 3;
const BRIEF_LINES_MAX = 3;

/** Lists each spec's unmatched arrows, with candidate events and suggested binding entries. */
export function suggestBindings(
  { specs, sources }: LoadedSpecs,
  { run, trace }: { readonly run: RunVerdict; readonly trace: Trace },
  options: SpecOptions,
  { program, source }: Rerun,
): readonly Suggestion[] {
  const names = specNames(run.specs);
  const commandFor = ({ spec }: Contract): string =>
    `${program} bind ${shellWord(spec.file)}${flagsText({ diagram: options.diagram })} ${source.given}`;
  const unmatched = specs
    .flatMap((spec, index) => {
      const verdict = run.specs[index];
      const unseen = new Set(verdict === undefined ? [] : neverSeen(verdict).map((arrow) => arrow.index));
      return unseen.size === 0 ? [] : [{ ...spec, index, unseen, conforms: hasConformingRuns(verdict) }];
    })
    // An arrow that the vocabulary read needs no guess.
    .filter(({ contract }) => contract.flow === undefined)
    .sort((a, b) => Number(a.conforms) - Number(b.conforms));
  const limit = isLargeRun(specs) ? SPECS_IN_SUMMARY_MAX : SPECS_MAX;
  // Suggestions for a diagram with a binding count the events, so they need all of them.
  const unbound = isLargeRun(specs) ? withFewRepeats(trace) : trace;
  const quick = unmatched.slice(0, limit).flatMap(({ diagram, contract, index, unseen, conforms }) => {
    if (contract.binding === null && matchesAllRequests(contract, unbound)) return [];
    const file = contract.spec.file;
    const command = commandFor(contract);
    const sample = contract.binding === null ? unbound : trace;
    const asked = {
      unseen,
      ...(names[index] === undefined ? {} : { name: names[index] }),
      bindingFile: options.binding ?? contract.binding ?? bindingFileOf(file),
      command,
    };
    const found = withShownEntries(describeUnmatched(diagram, contract, sample, asked), contract, sample, asked);
    const entries = conforms ? found.entries : [];
    if (entries.length > 0 && !stillPasses({ diagram, contract }, entries, { trace, sources, options })) return [];
    const header = found.entries.length === 0 ? [] : bindingHeaderOf(contract);
    const lines = unmatchedLines({ ...found, entries: [...header, ...found.entries] });
    const copies = {
      command: commandIn(lines, command),
      entryCount: header.length + found.entries.length,
    };
    return lines.length === 0
      ? []
      : [{ lines, ...copies, brief: briefLines(found, contract.binding === null ? command : undefined) }];
  });
  if (unmatched[limit]?.conforms !== false)
    return quick.length > 0 ? quick : suggestBind(specs, { run, trace }, commandFor);
  // These lines name `bind` anyway, and trying it on a few of many diagrams would triple the time of the check.
  const lines = [
    `Only ${limit} diagrams were searched for binding suggestions. For the rest, run ${program} init or bind.`,
  ];
  return [...quick, { lines, brief: lines }];
}

const commandIn = (lines: readonly string[], command: string): string | undefined =>
  lines.some((line) => line.endsWith(command)) ? command : undefined;

/** A note may still block the pass. */
const hasConformingRuns = (verdict: SpecVerdict | undefined): boolean =>
  verdict?.outcome === 'conforms' || verdict?.settlement !== undefined;

/**
 * Names `bind` for the undecided diagrams that it would make pass. Its search reads more events than a suggestion does,
 * and also finds the field that separates runs.
 */
function suggestBind(
  specs: readonly LoadedSpec[],
  { run, trace }: { readonly run: RunVerdict; readonly trace: Trace },
  commandFor: (contract: Contract) => string,
): Suggestion[] {
  return specs
    .flatMap((spec, at) => {
      const verdict = run.specs[at];
      return verdict !== undefined && isUndecided(verdict) ? { ...spec, outcome: verdict.outcome } : [];
    })
    .filter(({ contract }) => contract.binding === null && contract.flow === undefined)
    .slice(0, SPECS_IN_SUMMARY_MAX)
    .filter(({ diagram, outcome }) => isSolvedByBind(diagram, trace, outcome))
    .map(({ contract }) => {
      const findings = [`${contract.spec.name}: a binding can make this trace conform`];
      const lines = unmatchedLines({ findings, advice: [bindAdvice(commandFor(contract))], entries: [] });
      return { lines, brief: lines, command: commandFor(contract) };
    });
}

/** If every request matches an arrow, the unseen arrows did not occur, and searching for a binding would be wasted. */
const matchesAllRequests = (contract: Contract, trace: Trace): boolean =>
  trace.events[0]?.event.span !== undefined &&
  arrowsOfEvents(contract, trace).every(({ length }, at) => length > 0 || trace.events[at]?.event.kind === 'reply');

/** Whether a diagram that passes would still do so with these lines added to its binding. */
function stillPasses(
  { diagram, contract }: LoadedSpec,
  lines: readonly string[],
  { trace, sources, options }: { trace: Trace; sources: LoadedSpecs['sources']; options: SpecOptions },
): boolean {
  const file = contract.binding ?? '';
  const old = chooseBinding(diagram, readBinding(sources.get(file) ?? '', file).value).binding?.content;
  const [added] = readBinding(lines.join('\n'), file).value;
  if (added === undefined) return false;
  const content = {
    ...old,
    ...added.content,
    participants: { ...old?.participants, ...added.content.participants },
    messages: { ...old?.messages, ...added.content.messages },
  };
  const { value, diagnostics } = compileContract(diagram, [{ ...added, content }], options);
  return (
    !hasErrors(diagnostics) &&
    [checkRuns(contract, trace).outcome, 'conforms'].includes(checkRuns(value, trace).outcome)
  );
}

/** A shortened suggestion. It leaves out the YAML entirely, because an excerpt of a binding would not work. */
function briefLines({ findings }: Unmatched, command: string | undefined): readonly string[] {
  const advice = command === undefined ? [] : [bindAdvice(command)];
  return unmatchedLines({ findings: findings.slice(0, BRIEF_LINES_MAX), advice, entries: [] });
}
