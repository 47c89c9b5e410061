/** The first half of `init` in a project without a diagram: draws its main flows, and writes them as a page. */
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { printable } from '../../base/diagnostics/index.ts';
import type { CallsDiagram } from '../../authoring/record/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { exists, problem, writeText, type Problem } from '../files.ts';
import type { Io } from '../io.ts';
import { drawCalls, drawingRequest, drawnText, moreText } from './draw-calls.ts';
import { fail, withSample, type SampleOptions } from './sample-input.ts';

const PAGES = ['flows.md', 'call-flows.md'];

/** Rewrites the page so that the recording for its gate passes too. */
export type Revise = (trace: Trace) => Promise<Problem | null>;

/** Draws the calls of the command, and passes the page to `setUp`. `paths` are those that `init` searched. */
export async function initWithDrawings(
  io: Io,
  paths: readonly string[],
  options: SampleOptions,
  setUp: (page: string, revise: Revise) => Promise<number>,
): Promise<number> {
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
      for (const note of recording.notes) io.err(`note: ${printable(note)}\n`);
      chosen = await chosenAmong(io, recording.diagrams);
      if (chosen.length === 0) return fail(io, nothingDrawn(page, recording.diagrams));
      const failed = await writeText(page, pageOf(chosen));
      if (failed !== null) return fail(io, failed);
      io.out(`${moreText(io, recording, options)}written: ${printable(page)}\n`);
      io.out(
        'The diagrams show what the code does, including any bugs. The tests now run again, to set up the gate.\n',
      );
      return 0;
    },
  );
  return code === 0 ? setUp(page, (trace) => revisePage(io, page, chosen, trace)) : code;
}

/** A test may take another path in the second run, and a recording for `check` has other calls than one of everything. */
async function revisePage(io: Io, page: string, drawn: readonly CallsDiagram[], trace: Trace): Promise<Problem | null> {
  const revised = drawn.flatMap((before) => {
    const after = before.confirmedBy(trace);
    const change = after === undefined ? 'left out' : 'simplified';
    if (after?.text !== before.text)
      io.err(
        `note: ${printable(before.entry)} was ${change}, because the second run of the tests differs from the first\n`,
      );
    return after ?? [];
  });
  if (revised.length > 0) return writeText(page, pageOf(revised));
  await rm(page, { force: true });
  return problem(
    'CLI504',
    page,
    'removed, because no diagram holds in both runs',
    'use tests that take the same path in every run',
  );
}

async function pagesIn([first]: readonly string[]): Promise<string[]> {
  const isFolder = first !== undefined && (await stat(first).catch(() => null))?.isDirectory() === true;
  return PAGES.map((name) => join(isFolder ? first : 'docs', name));
}

const nothingDrawn = (page: string, offered: readonly CallsDiagram[]): ReturnType<typeof problem> =>
  offered.length === 0
    ? problem('CLI504', page, 'no flow of these tests can be drawn', 'use tests that run a whole flow')
    : problem('CLI504', page, 'not written, because no diagram was chosen', 'answer with numbers from the list');

/** Lists the diagrams. Without a terminal, all are chosen. */
async function chosenAmong(io: Io, diagrams: readonly CallsDiagram[]): Promise<readonly CallsDiagram[]> {
  for (const [at, diagram] of diagrams.entries()) io.out(drawnText(`${at + 1}. ${diagram.entry}`, diagram));
  const question = 'Which of them should be written? Enter their numbers, or nothing for all: ';
  const answer = diagrams.length === 0 ? '' : ((await io.ask?.(question)) ?? '').trim();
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
