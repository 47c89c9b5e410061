import { once } from 'node:events';
import { counted } from '../../base/text/index.ts';
import { readCall } from '../../traces/conventions/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { problem, reasonOf } from '../files.ts';
import type { CheckFlags } from '../gate/check-flags.ts';
import { projectFolder } from '../gate/load-config.ts';
import { fail, shouldRecordCalls, withSample, type SampleOptions } from '../generate/sample-input.ts';
import { interruptible } from '../interrupt.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../io.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { testCommand } from '../test-command.ts';
import { hasTraceSource } from '../trace-input.ts';
import { isCurrent, keptRecording, type KeptRecording } from '../trace-sources/kept-recording.ts';
import { reviewCommandLine } from './how-to-answer.ts';
import { loadSelected, type Selected } from './named-diagram.ts';
import { Session } from './session.ts';
import { reviewInTerminal, type TerminalOptions } from './terminal.ts';

export interface ReviewOptions extends Omit<CheckFlags, 'logs'>, SampleOptions, TerminalOptions {
  readonly page?: boolean;
  readonly port?: number;
}

const LISTED_MAX = 3;

/** `asdrawn review`: shows what each arrow may mean. The exit code does not depend on the verdict. `print` does not mask. */
export async function reviewCommand(
  io: Io,
  named: readonly string[],
  flags: ReviewOptions,
  print: Io['out'],
): Promise<number> {
  const selected = await loadSelected(io, named, { ...flags, logs: [] });
  if (selected === null) return EXIT_AUTHOR_ERROR;
  const { paths, options, loaded, selects } = selected;
  let printed = '';
  const hasErrors = printDiagnostics(
    { ...io, err: (text) => void (printed += text) },
    loaded.diagnostics,
    loaded.sources,
  );
  io.err(printed);
  if (hasErrors) return EXIT_AUTHOR_ERROR;
  const isGiven = hasTraceSource(flags) || (options.trace ?? options.endpoint) !== undefined;
  const kept = isGiven ? undefined : keptRecording(projectFolder(options));
  if (kept === undefined && !hasTraceSource(options))
    return fail(
      io,
      problem(
        'CLI510',
        paths[0] ?? '.',
        'there is no recording to review',
        `run: ${io.command} init -- ${testCommand()}`,
      ),
    );
  const source = kept === undefined ? await newRecording(selected) : keptSource(kept, flags);
  return withSample(io, source, loaded.sources.keys(), async (trace, { diagnostics, hasFailed }) => {
    const warnings = kept === undefined ? [] : warningsAbout(io, kept);
    const project = {
      io,
      paths,
      // A remedy's command needs a source.
      options: kept === undefined || hasTraceSource(options) ? options : { ...options, trace: kept.file },
      trace: kept === undefined ? trace : withSeenNames(trace),
      diagnostics,
      isOver: trace.ended,
    };
    const isFresh = !hasFailed && (kept === undefined || isCurrent(kept));
    const session = new Session({ project, loaded, selects, warnings, isCurrent: isFresh });
    if (flags.page === true) return serve(io, session, flags.port, print);
    const command = reviewCommandLine(io, named, flags);
    return reviewInTerminal({ io, print, kept, command, linesUsed: printed.split('\n').length - 1 }, session, flags);
  });
}

async function newRecording({ options, loaded }: Selected): Promise<SampleOptions> {
  const contracts = loaded.specs.map(({ contract }) => contract);
  const calls = options.calls ?? (await shouldRecordCalls(contracts, options)) === 'yes';
  return { ...options, ...(calls && { calls }), callsRequest: { contracts }, keepsRecording: true };
}

const keptSource = ({ file }: KeptRecording, { sampleEvents }: SampleOptions): SampleOptions => ({
  trace: file,
  ...(sampleEvents !== undefined && { sampleEvents }),
});

function withSeenNames(trace: Trace): Trace {
  const seen = new Set(trace.events.flatMap(({ event }) => readCall(event.attributes ?? {})?.name ?? []));
  return trace.calls === undefined ? trace : { ...trace, calls: { ...trace.calls, seen: [...seen] } };
}

function warningsAbout(io: Io, { changed, source, isNarrow, hasFailed }: KeptRecording): string[] {
  const more = changed.length > LISTED_MAX ? ` and ${counted(changed.length - LISTED_MAX, 'other file')}` : '';
  const reason = [
    changed.length > 0 &&
      `the code has changed since the recording (${changed.slice(0, LISTED_MAX).join(', ')}${more})`,
    hasFailed && 'the command failed or its recording is incomplete, so calls may be missing',
    isNarrow && 'this recording has only the calls that check needed, so candidates may be missing',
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
