import { join } from 'node:path';
import { counted } from '../../base/text/index.ts';
import { printable } from '../../base/diagnostics/index.ts';
import { recordCalls, recordDiagrams, type RecordedDiagram, type RecordOptions } from '../../authoring/record/index.ts';
import { exists, outputProblem, problem, readText, type Problem } from '../files.ts';
import type { Io } from '../io.ts';
import { shellWord } from '../shell-word.ts';
import { traceArguments } from '../trace-input.ts';
import { writeWithBackup } from './backup.ts';
import { paragraph, sampleLines } from './binding-summary.ts';
import { emptySample, fail, withSample, type SampleOptions } from './sample-input.ts';

export type RecordFlags = SampleOptions & RecordOptions & { readonly out?: string; readonly force?: boolean };

/** `asdrawn record`: writes a diagram per entry point. `print` receives the diagrams, already masked, if there is no folder. */
export async function recordCommand(io: Io, options: RecordFlags, print: Io['out']): Promise<number> {
  const { out = '-' } = options;
  const target = out === '-' ? '<stdout>' : out;
  if (/\.(?:mmd|md)$/iu.test(out))
    return fail(
      io,
      problem('CLI505', out, '--out takes a folder', 'name a folder, or omit --out to print one Markdown document'),
    );
  const callsRequest = {
    functions: [options.entry?.replace(/^.*\.|\(\)$/gu, '') ?? []].flat(),
    hasAll: options.internal,
  };
  return withSample(io, { ...options, callsRequest }, [], async (trace, { files: inputs }) => {
    if (trace.events.length === 0) return fail(io, emptySample(target));
    const { diagrams, notes } = (trace.calls === undefined ? recordDiagrams : recordCalls)(trace, options);
    for (const note of notes) io.err(`note: ${printable(note)}\n`);
    if (diagrams.length === 0) {
      const hint =
        options.entry === undefined ? 'use a trace with complete requests' : 'omit --entry to see all entry points';
      return fail(io, problem('CLI504', target, 'the trace has no entry point to record', hint));
    }
    if (out === '-') {
      print(diagrams.map(({ name, text }) => `## ${name}\n\n\`\`\`mermaid\n${text}\`\`\`\n`).join('\n'));
      for (const diagram of diagrams) io.err(summaryOf(diagram.name, diagram));
      return 0;
    }
    const files = new Map(diagrams.map((diagram) => [join(out, `${diagram.name}.mmd`), diagram]));
    const refused =
      (await outputProblem([...files.keys()], inputs, { replaces: 'diagram' })) ??
      (options.force === true ? null : await conflictIn(files));
    if (refused !== null) return fail(io, refused);
    for (const [file, diagram] of files) {
      const failed = await writeWithBackup(io, file, diagram.text);
      if (failed !== null) return fail(io, failed);
      io.out(summaryOf(`written: ${file}`, diagram));
    }
    io.out('The diagrams show what the system did, including any bugs. Review them, and name the branches.\n');
    io.out(`next: ${io.command} check ${shellWord(out)} ${traceArguments(options)}\n`);
    return 0;
  });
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
