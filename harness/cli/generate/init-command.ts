import { counted } from '../../base/text/index.ts';
import { withoutCalls } from '../../checking/checker/index.ts';
import { CONFIG_FILE } from '../../checking/config/index.ts';
import { hasErrors as hasErrorsIn, printable, type Diagnostic } from '../../base/diagnostics/index.ts';
import { sampleOf } from '../../authoring/bind/index.ts';
import { bindingFileOf } from '../binding-file.ts';
import { exists, hasContent, problem, reasonOf, type Problem } from '../files.ts';
import { projectFolder } from '../gate/load-config.ts';
import { projectOf } from '../gate/run-check.ts';
import { addToLock } from '../gate/write-lock.ts';
import { isInside } from '../input/project.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { loadSpecs } from '../specs.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { replaceFile } from '../replace-file.ts';
import { judgeRecording } from '../review/judge.ts';
import { nextSteps } from '../review/next-steps.ts';
import { withRemedies } from '../review/remedies.ts';
import { testCommand } from '../test-command.ts';
import { hasTraceSource } from '../trace-input.ts';
import { paragraph } from './binding-summary.ts';
import { configPath, configText, sourceSetting, type Exclusions } from './init-config.ts';
import { initWithDrawings, type Revise } from './init-drawing.ts';
import { plansFor, withAddress, type Found, type Plan } from './init-plan.ts';
import { redrawOffers } from './init-redraw.ts';
import { searchProject } from './init-search.ts';
import { initTable } from './init-table.ts';
import { findUnreadable } from './init-unreadable.ts';
import { emptySample, fail, shouldRecordCalls, withSample, type SampleOptions } from './sample-input.ts';

/** The error that only says that a folder has no diagram. */
const NO_DIAGRAM = 'CLI105';

/** `asdrawn init`: lists the diagrams and, given a trace, writes the config and bindings that do not exist yet. */
export const initCommand = (io: Io, paths: readonly string[], flags: SampleOptions): Promise<number> =>
  setUp(io, paths, flags);

async function setUp(io: Io, paths: readonly string[], flags: SampleOptions, revise?: Revise): Promise<number> {
  // Like `git init`, it sets up the current folder, also below another project.
  const options = { ...flags, config: false as const };
  noteOuterConfig(io, flags);
  const { loaded, ignored } = await searchProject(paths);
  const found = loaded.specs.map((spec) => withAddress(spec, loaded));
  const { unreadable, others } = findUnreadable(loaded);
  const hasTable = found.length > 0 && hasTraceSource(options);
  if (found.length + unreadable.length === 0 && (await canDraw(loaded.diagnostics, options)))
    return initWithDrawings(io, paths, options, (page, again) => setUp(io, [page], { ...options, calls: true }, again));
  const hasErrors = printDiagnostics(io, hasTable ? others : loaded.diagnostics, loaded.sources);
  if (hasErrorsIn(loaded.lock?.diagnostics ?? [])) return EXIT_AUTHOR_ERROR;
  if (found.length === 0) return withoutDiagrams(io, unreadable.length > 0);
  if (!hasTable) {
    io.out(
      paragraph(
        `found ${counted(found.length, 'diagram')}`,
        found.map(({ address }) => address),
      ),
    );
    io.out(
      `Nothing was written. To write the config and bindings, add a test command or --trace FILE:\n  ${io.command} init -- ${testCommand()}\n`,
    );
    return hasErrors ? EXIT_AUTHOR_ERROR : 0;
  }
  if (options.saveTrace !== undefined && (await exists(options.saveTrace)))
    return fail(
      io,
      problem('CLI123', options.saveTrace, 'this file already exists', 'init overwrites nothing: name a new file'),
    );
  const contracts = found.map(({ contract }) => contract);
  const choice = options.calls === undefined ? await shouldRecordCalls(contracts, options) : 'no';
  const recorder = choice === 'yes' ? '; recording function calls (--calls)' : '';
  io.out(`found ${counted(found.length + unreadable.length, 'diagram')}${recorder}\n`);
  const recording = {
    ...options,
    ...(choice !== 'no' && { calls: true }),
    callsRequest: { contracts, isForBinding: true },
    keepsRecording: true,
  };
  return withSample(io, recording, loaded.sources.keys(), async (recorded, { diagnostics, hasFailed }) => {
    const spans = withoutCalls(recorded);
    const trace = choice === 'without-spans' && spans.events.length > 0 ? spans : recorded;
    if (choice === 'without-spans' && trace.calls !== undefined)
      io.out('The command sent no spans, so its function calls are checked instead (--calls).\n');
    if (trace.events.length === 0) return fail(io, emptySample(CONFIG_FILE));
    if (choice === 'yes' && trace.calls === undefined)
      io.out('No function calls were recorded, so the spans of the command are checked instead.\n');
    const input = sampleOf(trace, options.sampleEvents);
    const unrevised = await revise?.(trace);
    if (unrevised) return fail(io, unrevised);
    const plans = await plansFor(revise === undefined ? found : await diagramsIn(paths), input);
    const isConfigKept = await hasContent(CONFIG_FILE);
    const exclude = unreadable.map(({ address }) => address);
    const written: string[] = [];
    const quiet = { ...io, out: (text: string) => void written.push(text) };
    for (const [file, text] of filesFor(
      plans,
      paths,
      { unreadable: exclude, ignored },
      { ...recording, calls: trace.calls !== undefined },
    )) {
      const failed = await create(quiet, file, text);
      if (failed === null) continue;
      io.out(written.join(''));
      return fail(io, failed);
    }
    const unlocked = await addToLock(
      quiet,
      plans.flatMap(({ locked }) => locked ?? []),
    );
    // The table comes from the files that were written, so it says what `check` will say.
    const project = unlocked === null ? await projectOf(io, [], { logs: [] }) : null;
    if (project === null) {
      io.out(written.join(''));
      return unlocked === null ? EXIT_AUTHOR_ERROR : fail(io, unlocked);
    }
    const specs = project.paths.length > 0 ? project.paths : paths.length > 0 ? paths : ['.'];
    const checked = { trace: input.withCalls ?? input.trace, diagnostics };
    const result = judgeRecording(io, await loadSpecs(specs, project.options), checked, project.options);
    io.out(initTable(result.specs, checked.trace, unreadable) + written.join(''));
    if (exclude.length > 0)
      io.out(
        isConfigKept
          ? 'Fix each unreadable diagram, or list it under "exclude" in the config.\n'
          : 'The config lists each unreadable diagram under "exclude". Remove its line once you have fixed it.\n',
      );
    io.out(redrawOffers(io, result.specs, checked.trace, options));
    const tried = hasFailed
      ? result.specs
      : await withRemedies(
          { io, paths: specs, options: project.options, ...checked, isOver: checked.trace.ended },
          result.specs,
        );
    const next = nextSteps(tried, result.exitCode, {
      ifUnsettled: `${io.command} review   (or, in a browser: ${io.command} review --page)`,
      ifPassing: `${io.command} check`,
    });
    for (const line of [...closingAdvice(plans, { hasErrors, isConfigNew: !isConfigKept }, options), ...next])
      io.out(`${printable(line)}\n`);
    return hasErrors || (isConfigKept && exclude.length > 0) ? EXIT_AUTHOR_ERROR : 0;
  });
}

function noteOuterConfig(io: Io, flags: SampleOptions): void {
  const outer = projectFolder(flags);
  if (outer !== '.')
    io.err(`note: this folder gets a config of its own; to add to the one in ${outer}, run init there\n`);
}

async function diagramsIn(paths: readonly string[]): Promise<Found[]> {
  const { loaded } = await searchProject(paths);
  return loaded.specs.map((spec) => withAddress(spec, loaded));
}

/** A path that does not exist or cannot be read may be where the diagrams are. */
async function canDraw(diagnostics: readonly Diagnostic[], options: SampleOptions): Promise<boolean> {
  const hasProblem = diagnostics.some(({ severity, code }) => severity === 'error' && code !== NO_DIAGRAM);
  return !hasProblem && (await shouldRecordCalls([], options)) !== 'no';
}

function withoutDiagrams(io: Io, hasUnreadable: boolean): number {
  const draw = `To draw some from the function calls of a run: ${io.command} init -- ${testCommand()}
To draw some from its spans: ${io.command} record --out docs/flows -- ${testCommand()}`;
  io.err(`No usable diagram was found. ${hasUnreadable ? 'Fix the errors above, and try again.' : draw}\n`);
  return EXIT_AUTHOR_ERROR;
}

function filesFor(
  plans: readonly Plan[],
  paths: readonly string[],
  { unreadable, ignored }: Exclusions,
  options: SampleOptions,
): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const { diagram, binding } of plans) {
    const file = bindingFileOf(diagram.file);
    if (binding !== undefined) files.set(file, [files.get(file) ?? [], binding].flat().join('---\n'));
  }
  // Top-level folders, so that diagrams added later are checked too.
  const specs =
    paths.length > 0
      ? paths.map(configPath)
      : plans.map(({ diagram }) => configPath(diagram.file).replace(/\/.*/su, ''));
  // The binding of a scenario says itself that no test covers it.
  const unexercised = plans.flatMap(({ diagram, binding, address, isUntested }) =>
    isUntested && (binding === undefined || diagram.scenario === undefined) ? address : [],
  );
  const exclusions = { unreadable, ignored: ignored.filter((path) => specs.some((spec) => isInside(path, spec))) };
  return files.set(CONFIG_FILE, configText([...new Set(specs)], [...new Set(unexercised)], options, exclusions));
}

async function create(io: Io, file: string, text: string): Promise<Problem | null> {
  const isKept = await hasContent(file);
  try {
    if (!isKept) await replaceFile(file, text);
  } catch (error) {
    return problem(
      'CLI102',
      file,
      `cannot be written: ${reasonOf(error)}`,
      'run init in a folder that you can write to',
    );
  }
  io.out(`${isKept ? 'kept, already exists' : 'written'}: ${printable(file)}\n`);
  return null;
}

const closingAdvice = (
  plans: readonly Plan[],
  { hasErrors, isConfigNew }: { readonly hasErrors: boolean; readonly isConfigNew: boolean },
  options: SampleOptions,
): readonly string[] =>
  [
    isConfigNew && 'Commit these files. The check writes its report to reports/, which git should ignore.',
    hasErrors && 'Some files have errors, which are shown above. The check will fail until they are fixed.',
    plans.some(({ binding }) => binding?.includes('# REVIEW')) &&
      'The bindings have rules that are marked REVIEW. Remove any that a correct run may break.',
    sourceSetting(options) === null &&
      'The trace source contains a secret or cannot be repeated. Set "command" or "trace" in the config.',
  ].filter((line) => line !== false);
