import { checkTogether } from '../checking/checker/index.ts';
import { printable } from '../base/diagnostics/index.ts';
import { adaptScenario } from '../fuzzing/kubernetes/index.ts';
import { maskData } from '../base/secrets/index.ts';
import {
  loadSystem,
  play,
  readScenario,
  skippedChecks,
  uncheckedParts,
  type Played,
  type Scenario,
  type SystemUnderTest,
} from '../fuzzing/scenario-runner/index.ts';
import { judgeRun, specWithMissingEvidence, withUncheckedNotes, type SpecVerdict } from '../checking/verdict/index.ts';
import { toNdjson } from '../traces/trace/index.ts';
import { outputProblem, readText, writeText, type Problem } from './files.ts';
import { applySure } from './gate/sure.ts';
import { hasLostEvents, settleVerdicts } from './input/conclude.ts';
import { interruptible } from './interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { heldInvariants, scenarioView, withInvariants } from './scenario-view.ts';
import { flagsText, shellWord } from './shell-word.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from './specs.ts';
import { endpointHints, requestHint } from './target/hints.ts';
import { targetFiles, targetFlags, type TargetOptions } from './target/options.ts';
import { defaultScenario, withShippedSpecs } from './target/shipped-specs.ts';
import { targetSystem } from './target/target-system.ts';
import { withAttributeCauses } from './target/unrecorded-attributes.ts';
import { printDiagnostics } from './print-diagnostics.ts';
import { report, reportFiles, type Gate, type ReportFiles } from './write-reports.ts';

export interface ConformanceOptions extends SpecOptions, TargetOptions, ReportFiles, Gate {
  readonly system?: string;
  readonly scenario?: string;
  readonly saveTrace?: string;
  /** In milliseconds. */
  readonly waitTimeout?: number;
}

interface Failure {
  readonly message: string;
  readonly hint: string;
}

interface Run {
  readonly loaded: LoadedSpecs;
  readonly scenario: Scenario;
  readonly played: Extract<Played, { kind: 'played' }>;
  /** The parts of the scenario that the system could not perform. */
  readonly omissions: readonly string[];
  readonly replay: string;
}

/** `asdrawn conformance`: runs a scenario on a control plane and checks its trace. Returns the exit code. */
export async function conformanceCommand(io: Io, specs: readonly string[], flags: ConformanceOptions): Promise<number> {
  const { paths, options } = withShippedSpecs(specs, { scenario: defaultScenario(), ...flags });
  const loaded = await loadSpecs(paths, options);
  if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  const written = await loadScenario(options.scenario);
  if (!('steps' in written)) return fail(io, written);
  const inputs = [...loaded.sources.keys(), options.scenario, ...targetFiles(options)];
  const reports = reportFiles(options);
  const system =
    (await outputProblem(reports, inputs)) ??
    (await outputProblem([options.saveTrace], [...inputs, ...reports, options.system ?? ''], { replaces: 'trace' })) ??
    (await chooseSystem(io, loaded, options));
  if (!('start' in system)) return fail(io, system);

  const { scenario, omissions } =
    system.external === true ? adaptScenario(written) : { scenario: written, omissions: [] };
  const { played, interrupted } = await interruptible(async ({ signal, code }) => ({
    played: await play(system, scenario, { signal, awaitTimeoutMs: options.waitTimeout }),
    interrupted: code(),
  }));
  if (interrupted !== null) {
    io.err(
      `asdrawn: interrupted; the ${system.external === true ? 'run' : 'system'} was stopped and nothing was checked\n`,
    );
    return interrupted;
  }
  if (played.kind === 'failed')
    return fail(io, system.external === true ? { ...played, hint: requestHint(played.message) } : played);
  const unsaved = options.saveTrace === undefined ? null : await writeText(options.saveTrace, toNdjson(played.trace));
  if (unsaved !== null) return fail(io, unsaved);
  if (printDiagnostics(io, played.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  return checkAndReport(
    io,
    { loaded, scenario, played, omissions, replay: replayCommand(io, paths, options) },
    options,
  );
}

async function loadScenario(file: string): Promise<Scenario | Failure | Problem> {
  const text = await readText(file);
  if (typeof text !== 'string') return text;
  const scenario = readScenario(text);
  return typeof scenario === 'string'
    ? { message: `${file}: ${scenario}`, hint: 'see docs/kubernetes/scenarios.md' }
    : scenario;
}

async function chooseSystem(
  io: Io,
  { specs }: LoadedSpecs,
  options: ConformanceOptions,
): Promise<SystemUnderTest | Failure | Problem> {
  if (options.system === undefined) {
    const hint = 'add --system MODULE, --target URL or --kubeconfig FILE';
    const contracts = specs.map(({ contract }) => contract);
    return (await targetSystem(io, options, contracts)) ?? { message: 'no system was given', hint };
  }
  const system = await loadSystem(options.system);
  return typeof system === 'string'
    ? { message: system, hint: 'pass a module that exports `system`; see docs/kubernetes/scenarios.md' }
    : system;
}

async function checkAndReport(
  io: Io,
  { loaded, scenario, played, omissions, replay }: Run,
  options: ConformanceOptions,
): Promise<number> {
  const { trace, stuck, diagnostics } = played;
  const complete = stuck === null && trace.ended && !hasLostEvents(diagnostics);
  const contracts = loaded.specs.map(({ contract }) => contract);
  const parts = uncheckedParts(contracts, trace);
  const timelines = options.html !== undefined;
  const checked = checkTogether(contracts, trace, { complete, timelines, skipped: parts.skipped });
  const verdicts = settleVerdicts(io, loaded, withAttributeCauses(checked, contracts, parts.unrecorded), diagnostics);
  for (const line of omissions) io.err(`${printable(line)}\n`);
  const noted = verdicts.map((verdict) => withRunNotes(verdict, omissions, stuck));
  // A stuck system may only be slow, so its final state does not count as a violation. Events always do.
  const broken = played.broken.filter(({ events }) => stuck === null || events !== undefined);
  const notChecked = [...(played.broken.length === 0 ? skippedChecks(played) : played.notChecked), ...parts.notChecked];
  const judged = judgeRun(applySure(noted, loaded, options), replay, options.minCoverage);
  const run = { ...withInvariants(judged, { broken, notChecked }, trace), ...(stuck !== null && { stuck }) };
  const view = { ...scenarioView(scenario, scenario.name, omissions), ...heldInvariants(played) };
  const diagrams = loaded.specs.map(({ diagram }) => diagram);
  const code = await report(io, { run, diagrams, sources: loaded.sources, scenario: view }, options);
  const isAuditLog = trace.events[0]?.event.attributes?.['k8s.audit.id'] !== undefined;
  if (code !== 0 && isAuditLog && (options.bindings ?? options.binding) === undefined) {
    io.err('hint: the trace is an audit log; for the Kubernetes diagrams, add --bindings audit\n');
  }
  // A reply that was a refusal is not missing from the trace.
  const isRefusal = played.broken.some(({ invariant }) => invariant === 'failures-respected');
  if ((judged.exitCode !== 0 || stuck !== null) && options.endpoint !== undefined && !isRefusal) {
    for (const hint of maskData(endpointHints(io.command, contracts, played))) io.err(`hint: ${printable(hint)}\n`);
  }
  return code;
}

/** Adds notes on the omitted parts of the scenario. If the scenario did not finish, the diagram cannot conform. */
function withRunNotes(verdict: SpecVerdict, omissions: readonly string[], stuck: string | null): SpecVerdict {
  const noted = withUncheckedNotes(verdict, omissions.length === 0 ? [] : [omissions.join('; ')]);
  if (stuck === null || verdict.outcome !== 'conforms') return noted;
  return specWithMissingEvidence(noted, `the scenario got stuck: ${stuck}`);
}

function replayCommand(io: Io, paths: readonly string[], options: ConformanceOptions): string {
  const { system, scenario, minCoverage, waitTimeout, sure } = options;
  return [
    `${io.command} conformance ${paths.map(shellWord).join(' ')}`,
    targetFlags(options),
    flagsText({ system, scenario, 'wait-timeout': waitTimeout === undefined ? undefined : `${waitTimeout}ms` }),
    judgementFlags(options),
    flagsText({ 'min-coverage': minCoverage, sure }),
  ].join('');
}

/** The flags that change how specs are checked, for a replay command. */
export const judgementFlags = ({ order, diagram, binding, bindings, errata, config }: SpecOptions): string =>
  flagsText({
    order,
    diagram,
    binding,
    bindings,
    'no-errata': errata === false,
    'no-config': config === false,
    config,
  });

function fail(io: Io, failure: Failure | Problem): number {
  if ('problem' in failure) printDiagnostics(io, [failure.problem], new Map());
  else io.err(`asdrawn: ${printable(failure.message)}\nhint: ${failure.hint}\n`);
  return EXIT_AUTHOR_ERROR;
}
