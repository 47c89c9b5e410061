/** The first half of `init` in a project without a diagram: draws its main flows, and writes them as a page. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { printable } from '../../../core/base/diagnostics/index.ts';
import type { CallsDiagram, CallsRecording } from '../../record/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { exists, problem, readText, writeText, type Problem } from '../../../cli/files/files.ts';
import type { Io } from '../../../cli/io.ts';
import { paragraph } from './binding-summary.ts';
import { drawCalls, drawingRequest, drawnText, entryCommand, moreText } from './draw-calls.ts';
import { checkDrawnPage } from './init-as-drawn.ts';
import type { Checked } from './init-gate.ts';
import type { InitOptions } from './init-output.ts';
import { searchProject, type Search } from './init-search.ts';
import { fail } from './sample-input.ts';
import { withSample } from '../../../cli/steps/sample.ts';

const PAGES = ['flows.md', 'call-flows.md'];

/** A page that `init` has written, with its diagrams in order. */
export interface Page {
  readonly file: string;
  readonly diagrams: readonly CallsDiagram[];
}

/** Draws the calls of the command, or returns an exit code. `paths` are those that `init` searched. */
export async function drawPage(io: Io, paths: readonly string[], options: InitOptions): Promise<Page | number> {
  const pages = await pagesIn(paths);
  const [page] = (await Promise.all(pages.map(async (one) => ((await exists(one)) ? [] : one)))).flat();
  if (page === undefined)
    return fail(
      io,
      problem('CLI123', pages.join(' and '), 'these files already exist', 'name another folder after "init"'),
    );
  io.out('found no diagram; recording function calls to draw the main flows\n');
  let chosen: readonly CallsDiagram[] = [];
  const code = await withSample(
    io,
    { ...options, saveTrace: undefined, calls: true, callsRequest: drawingRequest() },
    [],
    async (trace) => {
      const recording = await drawCalls(io, trace, options);
      if (options.verbose === true || recording.diagrams.length === 0) printDetails(io, recording, options);
      chosen = await chosenAmong(io, recording.diagrams);
      if (chosen.length === 0) return fail(io, nothingDrawn(page, recording.diagrams));
      const failed = await writeText(page, pageOf(chosen));
      if (failed !== null) return fail(io, failed);
      io.out(`written: ${printable(page)}\n`);
      io.out(leftOutText(io, recording, options));
      for (const { entry, missingWrites } of chosen.filter((one) => one.missingWrites.length > 0))
        io.err(
          `note: ${printable(`${entry} lacks writes that could not be checked as drawn: ${missingWrites.join(', ')}`)}\n`,
        );
      return 0;
    },
  );
  if (code !== 0) return code;
  io.out('It shows what the code does, including any bugs. The tests now run again, to set up the gate.\n');
  return { file: page, diagrams: chosen };
}

function leftOutText(io: Io, { others }: CallsRecording, options: InitOptions): string {
  const routes = others.filter(({ isWritingRoute }) => isWritingRoute).map(({ entry }) => entry);
  const [first] = routes;
  if (first === undefined) return '';
  const hint = `To draw one: ${entryCommand(io, first, options)}`;
  return paragraph('These routes also write, but are not drawn, so the gate does not check them:', [...routes, hint]);
}

function printDetails(io: Io, recording: CallsRecording, options: InitOptions): void {
  for (const note of recording.notes) io.err(`note: ${printable(note)}\n`);
  for (const diagram of recording.diagrams) io.out(drawnText(diagram.entry, diagram));
  io.out(moreText(io, recording, options));
}

/** Simplifies the diagrams that the second run contradicts, since a test may take another path each time. */
export async function revisePage(io: Io, page: Page, drawn: Search, trace: Trace): Promise<Checked | Problem> {
  const checked = { search: drawn, asDrawn: checkDrawnPage(drawn.found, trace) };
  const holds = drawn.found.map(({ diagram }) => checked.asDrawn.verdicts.has(diagram));
  const versions = page.diagrams.map((before, at) => ({
    before,
    after: holds[at] === true ? before : before.confirmedBy(trace),
  }));
  const changed = versions.filter(({ before, after }) => after?.text !== before.text);
  const revised = versions.flatMap(({ after }) => after ?? []);
  // The user may have edited the page while the tests ran.
  if (changed.length === 0 || (await readText(page.file)) !== pageOf(page.diagrams)) return checked;
  if (revised.length === 0)
    return problem(
      'CLI504',
      page.file,
      'kept, but no gate was set up, because the second run of the tests confirms none of its diagrams',
      'run init again to check this page, with tests that take the same path in every run',
    );
  const failed = await writeText(page.file, pageOf(revised));
  if (failed !== null) return failed;
  const notes = changed.map(({ before, after }) => `${before.entry} was ${after ? 'simplified' : 'left out'}`);
  io.err(`note: the second run of the tests differs from the first, so ${printable(notes.join(', '))}\n`);
  const search = await searchProject([page.file]);
  return { search, asDrawn: checkDrawnPage(search.found, trace) };
}

async function pagesIn([first]: readonly string[]): Promise<string[]> {
  const isFolder = first !== undefined && (await stat(first).catch(() => null))?.isDirectory() === true;
  return PAGES.map((name) => join(isFolder ? first : 'docs', name));
}

const nothingDrawn = (page: string, offered: readonly CallsDiagram[]): ReturnType<typeof problem> =>
  offered.length === 0
    ? problem('CLI504', page, 'no flow of these tests can be drawn', 'use tests that run a whole flow')
    : problem('CLI504', page, 'not written, because no diagram was chosen', 'answer with numbers from the list');

/** Without a terminal, all are chosen. */
async function chosenAmong(io: Io, diagrams: readonly CallsDiagram[]): Promise<readonly CallsDiagram[]> {
  if (io.ask === undefined || diagrams.length === 0) return diagrams;
  for (const [at, diagram] of diagrams.entries())
    io.out(drawnText(`${at + 1}. ${diagram.entry}`, { ...diagram, folded: [] }));
  const question = 'Which of them should be written? Enter their numbers, or nothing for all: ';
  const answer = (await io.ask(question)).trim();
  const numbers = answer.split(/\D+/u).map(Number);
  return /^(?:all|y|yes)?$/iu.test(answer) ? diagrams : diagrams.filter((_, at) => numbers.includes(at + 1));
}

/** Each diagram has a heading in place of its title. The headings must differ, since they name the diagrams. */
function pageOf(diagrams: readonly CallsDiagram[]): string {
  const sections = diagrams.map(({ heading, entry, text, stepOf }) => {
    const isShared = diagrams.some((other) => other.heading === heading && other.entry !== entry);
    const level = diagrams.some((other) => other.entry === stepOf) ? '###' : '##';
    const name = (isShared ? `${heading} (${entry})` : heading).replace(/[\\`*<>[\]]/gu, '\\$&');
    return `${level} ${name}\n\n\`\`\`mermaid\n${text.replace(/^ *title .*\n/mu, '')}\`\`\`\n`;
  });
  return ['# Flows\n', ...sections].join('\n');
}
