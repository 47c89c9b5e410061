/** Draws the recorded calls of a command for `record` and `init`, and words the result. */
import { counted } from '../../../core/base/text/index.ts';
import { recordCalls, type CallsDiagram, type CallsRecording, type RecordCallsOptions } from '../../record/index.ts';
import { FILE_FUNCTIONS, readCall } from '../../../extras/spans/conventions/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Io } from '../../../cli/io.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { withProgress } from '../../../cli/streaming/progress-line.ts';
import { traceArguments } from '../../../cli/trace-sources/trace-input.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { paragraph } from './binding-summary.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';

type Options = SampleOptions & RecordCallsOptions;

const FOLDED_MAX = 4;
const OTHERS_MAX = 10;

/** What to record in order to draw diagrams. */
export const drawingRequest = (entry?: string): NonNullable<SampleOptions['callsRequest']> => ({
  functions: [...FILE_FUNCTIONS, ...(entry === undefined ? [] : [entry.replace(/^.*\.|\(\)$/gu, '')])],
});

/** The source is read only for a command that has just run, since a saved trace may be of other code. */
export async function drawCalls(io: Io, trace: Trace, options: Options): Promise<CallsRecording> {
  const source = options.command === undefined ? {} : await sourceOf(trace, projectFolder(options));
  return withProgress(io, (onProgress) =>
    Promise.resolve(
      recordCalls(trace, {
        ...options,
        ...source,
        onEntry: (name) => {
          onProgress(`making the diagram of ${name}`);
        },
      }),
    ),
  );
}

async function sourceOf(
  { events }: Trace,
  root: string,
): Promise<Pick<Options, 'outlines' | 'routeWords' | 'mountPaths'>> {
  const files = new Set<string>();
  for (const { event } of events) {
    const { file, callerFile } = readCall(event.attributes ?? {}) ?? {};
    for (const one of [file, callerFile]) if (one !== undefined) files.add(one);
  }
  const { readOutlines } = await import('../../../extras/calls/recorders/index.ts');
  const { routesIn } = await import('./route-words.ts');
  return { outlines: await readOutlines(root, files), ...(await routesIn(root)) };
}

/** What a diagram shows, and what it folds away. */
export function drawnText(heading: string, { tests, stepOf, folded, calls }: CallsDiagram): string {
  const step = stepOf === undefined ? '' : `, a step of ${stepOf}`;
  const more = folded.length > FOLDED_MAX ? ` and ${folded.length - FOLDED_MAX} more` : '';
  return paragraph(
    `${heading}${step}: ${counted(calls, 'call')}, from ${counted(tests, 'test')}`,
    folded.length === 0 ? [] : [`folded into their callers: ${folded.slice(0, FOLDED_MAX).join(', ')}${more}`],
  );
}

/** The command that prints the diagram of one entry point. */
export const entryCommand = (io: Io, entry: string, options: SampleOptions): string =>
  `${io.command} record --entry ${shellWord(entry)} ${traceArguments({ ...options, saveTrace: undefined, calls: true })}`;

/** How to see more: of the drawn flows, and the other entry points. */
export function moreText(io: Io, { diagrams, others }: CallsRecording, options: SampleOptions): string {
  const hint =
    'To see folded calls, name their caller with "record --entry", or raise --max-calls and --max-participants.\n';
  const commands = others.slice(0, OTHERS_MAX).map(({ entry }) => entryCommand(io, entry, options));
  const rest = others.length > OTHERS_MAX ? [`and ${others.length - OTHERS_MAX} more; raise --max-diagrams`] : [];
  return (
    (diagrams.some(({ folded }) => folded.length > 0) ? hint : '') +
    (others.length === 0 ? '' : paragraph('Other entry points:', [...commands, ...rest]))
  );
}
