import { once } from 'node:events';
import { counted } from '../../../core/base/text/index.ts';
import { readCall } from '../../../extras/spans/conventions/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { problem, reasonOf } from '../../../cli/files/files.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { fail, shouldRecordCalls } from '../generate/sample-input.ts';
import { readSample } from '../../../cli/steps/sample.ts';
import { interruptible } from '../../../cli/lifecycle/interrupt.ts';
import type { Io } from '../../../cli/io.ts';
import { sourceTextOf, type Rerun } from '../../../cli/hints/next-commands.ts';
import { projectOf } from '../remedies/project.ts';
import { contractsOf, diagramsFor, type Diagrams } from '../../../cli/steps/diagrams.ts';
import type { Flags } from '../../../cli/steps/flags.ts';
import { withRecording, type RecordingSettings } from '../../../cli/steps/recording.ts';
import type { Settings } from '../../../cli/steps/settings.ts';
import { stopOnErrors, stopOnProblem } from '../../../cli/lifecycle/stop.ts';
import { sampleTraceOf } from '../../bind/index.ts';
import { testCommand } from '../../../cli/hints/test-command.ts';
import { hasTraceSource } from '../../../cli/trace-sources/trace-input.ts';
import { isCurrent, keptRecording, type KeptRecording } from '../../../extras/calls/cli/kept-recording.ts';
import { reviewCommandLine } from './how-to-answer.ts';
import { checkCommandOf, reviewLogInTerminal } from './log-terminal.ts';
import { loadSelected } from './named-diagram.ts';
import { Session } from './session.ts';
import { reviewInTerminal, type TerminalOptions } from './terminal.ts';

export interface ReviewOptions extends Flags, TerminalOptions {
  readonly page?: boolean;
  readonly port?: number;
}

/** Where the recording of a review comes from, and what follows from that. */
interface Source {
  readonly recording: RecordingSettings;
  readonly rerun: Rerun;
  readonly kept?: KeptRecording;
  readonly warnings: readonly string[];
  readonly isCurrent: boolean;
  readonly prepare: (trace: Trace) => Trace;
}

const LISTED_MAX = 3;

/** `asdrawn review`: shows what each arrow may mean. The exit code does not depend on the verdict. `print` does not mask. */
export async function reviewCommand(
  io: Io,
  named: readonly string[],
  flags: ReviewOptions,
  print: Io['out'],
): Promise<number> {
  const { settings, loaded, selects } = await loadSelected(io, named, flags);
  let linesUsed = 0;
  const err = (text: string): void => {
    linesUsed += text.split('\n').length - 1;
    io.err(text);
  };
  stopOnErrors({ ...io, err }, loaded.diagnostics, loaded.sources);
  const source = keptSource(io, settings, flags) ?? (await newSource(io, settings, loaded));
  const { kept, warnings, rerun } = source;
  return withRecording(io, loaded, { ...source.recording, isSample: true }, async (recording) => {
    const recorded = await readSample(io, recording, flags.sampleEvents);
    const { lines } = recorded.trace;
    const trace = lines === undefined ? source.prepare(recorded.trace) : sampleTraceOf(recorded.trace, lines.log);
    const project = projectOf({ ...recorded, trace }, { ...settings, rerun });
    const isFresh = source.isCurrent && recording.errors.length === 0;
    const read = await diagramsFor(project.trace, loaded);
    const command = reviewCommandLine(io, named, flags);
    const checkCommand = lines && checkCommandOf(io, command);
    const session = new Session({ project, loaded: read, selects, warnings, isCurrent: isFresh, checkCommand });
    if (flags.page === true) return serve(io, session, flags.port, print);
    const inTerminal = lines === undefined || flags.setAside === true ? reviewInTerminal : reviewLogInTerminal;
    return inTerminal({ io, print, kept, command, linesUsed }, session, flags);
  });
}

/** The last recording stands in for the config's command, but not for a source on the command line. */
function keptSource(io: Io, { recording, rerun }: Settings, given: RecordingSettings): Source | undefined {
  const isGiven = hasTraceSource(given) || (recording.trace ?? recording.endpoint) !== undefined;
  const kept = isGiven ? undefined : keptRecording(projectFolder(recording));
  if (kept === undefined) return undefined;
  return {
    recording: { trace: kept.file },
    // A remedy's command needs a source.
    rerun: hasTraceSource(recording) ? rerun : { ...rerun, source: sourceTextOf({ ...recording, trace: kept.file }) },
    kept,
    warnings: warningsAbout(io, kept),
    isCurrent: isCurrent(kept),
    prepare: withSeenNames,
  };
}

async function newSource(io: Io, { recording, rerun }: Settings, diagrams: Diagrams): Promise<Source> {
  if (!hasTraceSource(recording)) {
    const hint = `run: ${io.command} init -- ${testCommand()}`;
    stopOnProblem(io, problem('CLI510', diagrams.settings.paths[0] ?? '.', 'there is no recording to review', hint));
  }
  const calls = recording.calls ?? (await shouldRecordCalls(contractsOf(diagrams), recording)) === 'yes';
  return {
    recording: { ...recording, calls, keepsRecording: true },
    rerun,
    warnings: [],
    isCurrent: true,
    prepare: (trace) => trace,
  };
}

function withSeenNames(trace: Trace): Trace {
  const seen = new Set(trace.events.flatMap(({ event }) => readCall(event.attributes ?? {})?.name ?? []));
  return trace.calls === undefined ? trace : { ...trace, calls: { ...trace.calls, seen: [...seen] } };
}

function warningsAbout(io: Io, { changed, source, hasFailed }: KeptRecording): string[] {
  const more = changed.length > LISTED_MAX ? ` and ${counted(changed.length - LISTED_MAX, 'other file')}` : '';
  const reason = [
    changed.length > 0 &&
      `the code has changed since the recording (${changed.slice(0, LISTED_MAX).join(', ')}${more})`,
    hasFailed && 'the command failed or its recording is incomplete, so calls may be missing',
  ].find((text) => text !== false);
  return reason === undefined ? [] : [`${reason}; to record again: ${io.command} review ${source}`];
}

async function serve(io: Io, session: Session, port: number | undefined, print: Io['out']): Promise<number> {
  const { serveReview } = await import('./server.ts');
  const server = await serveReview(session, port === undefined ? {} : { port }).catch(reasonOf);
  if (typeof server === 'string')
    return fail(io, problem('CLI511', '--port', `cannot serve the page: ${server}`, 'choose another port'));
  print(`Open ${server.url}\nPress Ctrl-C when you have saved your answers.\n`);
  await interruptible(({ signal }) => once(signal, 'abort'));
  await server.close();
  return 0;
}
