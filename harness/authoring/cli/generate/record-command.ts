import { join } from 'node:path';
import { counted } from '../../../core/base/text/index.ts';
import { printable } from '../../../core/base/diagnostics/index.ts';
import { recordDiagrams, type RecordCallsOptions, type RecordedDiagram } from '../../record/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { exists, outputProblem, problem, readText, type Problem } from '../../../cli/files/files.ts';
import type { Io } from '../../../cli/io.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { traceArguments } from '../../../cli/trace-sources/trace-input.ts';
import { writeOutput } from '../../../cli/gate/write-output.ts';
import { paragraph, sampleLines } from './binding-summary.ts';
import { drawCalls, drawingRequest, drawnText, moreText } from './draw-calls.ts';
import { emptySample, fail } from './sample-input.ts';
import { withSample, type SampleOptions } from '../../../cli/steps/sample.ts';

export type RecordFlags = SampleOptions & RecordCallsOptions & { readonly out?: string; readonly force?: boolean };

/** `asdrawn record`: writes a diagram per entry point. `print` receives the diagrams, already masked, if there is no folder. */
export async function recordCommand(io: Io, options: RecordFlags, print: Io['out']): Promise<number> {
  const { out = '-' } = options;
  const target = out === '-' ? '<stdout>' : out;
  if (/\.(?:mmd|md)$/iu.test(out))
    return fail(
      io,
      problem('CLI505', out, '--out takes a folder', 'name a folder, or omit --out to print one Markdown document'),
    );
  const callsRequest = drawingRequest(options.entry);
  return withSample(io, { ...options, callsRequest }, [], async (trace, { files: inputs }) => {
    if (trace.events.length === 0) return fail(io, emptySample(target));
    const drawn = trace.calls === undefined ? fromSpans(trace, options) : await fromCalls(io, trace, options);
    for (const note of drawn.notes) io.err(`note: ${printable(note)}\n`);
    if (drawn.diagrams.length === 0) {
      const hint =
        options.entry === undefined ? 'use a trace with complete requests' : 'omit --entry to see all entry points';
      return fail(io, problem('CLI504', target, 'the trace has no entry point that can be drawn', hint));
    }
    if (out !== '-') return writeFiles(io, drawn, { ...options, out }, inputs);
    print(drawn.diagrams.map(({ name, text }) => `## ${name}\n\n\`\`\`mermaid\n${text}\`\`\`\n`).join('\n'));
    io.err(drawn.diagrams.map(({ name, summary }) => summary(name)).join('') + drawn.more);
    return 0;
  });
}

/** Diagrams, with the words that go with them. */
interface Drawn {
  readonly diagrams: readonly (RecordedDiagram & { readonly summary: (heading: string) => string })[];
  readonly notes: readonly string[];
  readonly more: string;
  readonly advice: string;
}

function fromSpans(trace: Trace, options: RecordFlags): Drawn {
  const { diagrams, notes } = recordDiagrams(trace, options);
  return {
    diagrams: diagrams.map((one) => ({ ...one, summary: (heading) => summaryOf(heading, one) })),
    notes,
    more: '',
    advice: 'The diagrams show what the system did, including any bugs. Review them, and name the branches.',
  };
}

async function fromCalls(io: Io, trace: Trace, options: RecordFlags): Promise<Drawn> {
  const recording = await drawCalls(io, trace, options);
  return {
    diagrams: recording.diagrams.map((one) => ({ ...one, summary: (heading) => drawnText(heading, one) })),
    notes: recording.notes,
    more: moreText(io, recording, options),
    advice: 'The diagrams show what the code does, including any bugs. Review them; "init" then sets up their gate.',
  };
}

async function writeFiles(
  io: Io,
  { diagrams, more, advice }: Drawn,
  options: RecordFlags & { readonly out: string },
  inputs: readonly string[],
): Promise<number> {
  const files = new Map(diagrams.map((diagram) => [join(options.out, `${diagram.name}.mmd`), diagram]));
  const refused =
    (await outputProblem([...files.keys()], inputs, { replaces: 'diagram' })) ??
    (options.force === true ? null : await conflictIn(files));
  if (refused !== null) return fail(io, refused);
  for (const [file, { text, summary }] of files) {
    const failed = await writeOutput({ err: io.out }, file, { kind: 'draft', content: text });
    if (failed !== null) return fail(io, failed);
    io.out(summary(`written: ${file}`));
  }
  io.out(`${more}${advice}\nnext: ${io.command} check ${shellWord(options.out)} ${traceArguments(options)}\n`);
  return 0;
}

function summaryOf(heading: string, { requests, runs, sample }: RecordedDiagram): string {
  const joined = runs === undefined ? '' : ` in ${counted(runs, 'run')}`;
  return paragraph(`${heading}, from ${counted(requests, 'request')}${joined}`, sampleLines(sample));
}

async function conflictIn(files: ReadonlyMap<string, RecordedDiagram>): Promise<Problem | null> {
  for (const [file, { text }] of files)
    if ((await exists(file)) && (await readText(file)) !== text)
      return problem(
        'CLI123',
        file,
        'this file already exists, so nothing was written',
        'add --force to replace it and keep a backup, or use another --out folder',
      );
  return null;
}
