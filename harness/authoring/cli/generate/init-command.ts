import { hasErrors } from '../../../core/base/diagnostics/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import { withoutCalls } from '../../../extras/calls/checker/index.ts';
import { CONFIG_FILE } from '../../../checking/config/index.ts';
import { exists, problem } from '../../../cli/files/files.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../../cli/io.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import { kindOf } from '../../../cli/steps/recording-kind.ts';
import { withRecording, type Recorded } from '../../../cli/steps/recording.ts';
import { stopOnErrors } from '../../../cli/lifecycle/stop.ts';
import { testCommand } from '../../../cli/hints/test-command.ts';
import { hasTraceSource } from '../../../cli/trace-sources/trace-input.ts';
import { paragraph } from './binding-summary.ts';
import { checkAsDrawn } from './init-as-drawn.ts';
import { drawPage, revisePage, type Page } from './init-drawing.ts';
import { setUpGate } from './init-gate.ts';
import { selectionOf } from './init-names.ts';
import { withoutRepeats, withQuietTests, type InitOptions } from './init-output.ts';
import { searchProject, type Search } from './init-search.ts';
import { emptySample, fail, shouldRecordCalls } from './sample-input.ts';
import { readSample } from '../../../cli/steps/sample.ts';

/** The error that only says that a folder has no diagram. */
const NO_DIAGRAM = 'CLI105';

type CallsChoice = Awaited<ReturnType<typeof shouldRecordCalls>>;

/** `asdrawn init`: lists the diagrams and, given a trace, writes the config and bindings that do not exist yet. */
export async function initCommand(plainIo: Io, args: readonly string[], flags: InitOptions): Promise<number> {
  const io = withoutRepeats(plainIo);
  // Like `git init`, it sets up the current folder, also below another project.
  const options = withQuietTests(io, { ...flags, config: false });
  const outer = projectFolder(flags);
  if (outer !== '.')
    io.err(`note: this folder gets a config of its own; to add to the one in ${outer}, run init there\n`);
  if (options.saveTrace !== undefined && (await exists(options.saveTrace)))
    return fail(
      io,
      problem('CLI123', options.saveTrace, 'this file already exists', 'init overwrites nothing: name a new file'),
    );
  const { paths, unnamed, errors } = await selectionOf(args);
  stopOnErrors(io, errors);
  const search = await searchProject(paths, unnamed);
  if (!(await needsDrawing(search, options))) return setUp(io, search, options);
  const page = await drawPage(io, paths, options);
  return typeof page === 'number'
    ? page
    : setUp(io, await searchProject([page.file]), { ...options, calls: true }, page);
}

/** A path that does not exist or cannot be read may be where the diagrams are. */
async function needsDrawing({ found, loaded }: Search, options: InitOptions): Promise<boolean> {
  const hasProblem = hasErrors(loaded.diagnostics.filter(({ code }) => code !== NO_DIAGRAM));
  return found.length === 0 && !hasProblem && (await shouldRecordCalls([], options)) !== 'no';
}

async function setUp(io: Io, search: Search, options: InitOptions, page?: Page): Promise<number> {
  const { found, loaded, unreadable, others } = search;
  if (found.length === 0 || !hasTraceSource(options)) return listDiagrams(io, search);
  printDiagnostics(io, others, loaded.sources);
  const contracts = found.map(({ contract }) => contract);
  const choice = options.calls === undefined ? await shouldRecordCalls(contracts, options) : 'no';
  const diagrams = counted(found.length + unreadable.length, 'diagram');
  const recorder = choice === 'yes' ? '; recording function calls (--calls)' : '';
  if (page === undefined) io.out(`found ${diagrams}${recorder}\n`);
  const source = { ...options, ...(choice !== 'no' && { calls: true }), isSample: true, keepsRecording: true };
  return withRecording(io, loaded, source, async (recording) => {
    const recorded = partToCheck(io, await readSample(io, recording, options.sampleEvents), choice);
    const { trace } = recorded;
    if (trace.events.length === 0 && trace.lines === undefined) return fail(io, emptySample(CONFIG_FILE));
    io.onActivity?.(`checking ${diagrams}`);
    const checked =
      page === undefined ? { search, asDrawn: checkAsDrawn(found, trace) } : await revisePage(io, page, search, trace);
    return 'problem' in checked ? fail(io, checked) : setUpGate(io, checked, recorded, options);
  });
}

function partToCheck(io: Io, recorded: Recorded, choice: CallsChoice): Recorded {
  if (!recorded.kind.recorder.calls) {
    if (choice === 'yes') io.out('No function calls were recorded, so the spans of the command are checked instead.\n');
    return recorded;
  }
  if (choice !== 'without-spans') return recorded;
  const trace = withoutCalls(recorded.trace);
  if (trace.events.length > 0) return { ...recorded, trace, kind: kindOf(trace) };
  io.out('The command sent no spans, so its function calls are checked instead (--calls).\n');
  return recorded;
}

/** All that `init` can do without a trace, or without a diagram. */
function listDiagrams(io: Io, { found, loaded, unreadable }: Search): number {
  const hasFailed = printDiagnostics(io, loaded.diagnostics, loaded.sources);
  if (hasErrors(loaded.lock?.diagnostics ?? [])) return EXIT_AUTHOR_ERROR;
  if (found.length === 0) return withoutDiagrams(io, unreadable.length > 0);
  const addresses = found.map(({ address }) => address);
  io.out(paragraph(`found ${counted(found.length, 'diagram')}`, addresses));
  io.out(
    `Nothing was written. To write the config and bindings, add a test command or --trace FILE:\n  ${io.command} init -- ${testCommand()}\n`,
  );
  return hasFailed ? EXIT_AUTHOR_ERROR : 0;
}

function withoutDiagrams(io: Io, hasUnreadable: boolean): number {
  const draw = `To draw some from the function calls of a run: ${io.command} init -- ${testCommand()}
To draw some from its spans: ${io.command} record --out docs/flows -- ${testCommand()}`;
  io.err(`No usable diagram was found. ${hasUnreadable ? 'Fix the errors above, and try again.' : draw}\n`);
  return EXIT_AUTHOR_ERROR;
}
