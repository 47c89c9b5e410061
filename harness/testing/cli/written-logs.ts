/** Runs the CLI on a diagram and files that a test writes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runIn } from './cases.ts';

/** The lines of each file. */
export type Files = Readonly<Record<string, readonly string[]>>;

/** A folder with `flow.mmd` and some logs. */
export interface Written {
  /** Runs a command with the diagram and all logs. */
  readonly run: (command: string, ...flags: readonly string[]) => Promise<{ code: number; output: string }>;
  readonly binding: () => string;
}

const BINDING = 'flow.bindings.yaml';

/** `arrows` are separated by semicolons. */
export async function withWritten<Result>(
  arrows: string,
  files: Files,
  use: (written: Written) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-logs-'));
  const all = { ...files, 'flow.mmd': ['sequenceDiagram', ...arrows.split('; ')] };
  const traces = Object.keys(files).flatMap((name) => (name === BINDING ? [] : ['--trace', name]));
  try {
    for (const [name, lines] of Object.entries(all)) writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
    return await use({
      run: (command, ...flags) => runIn(folder, [command, 'flow.mmd', ...traces, ...flags]),
      binding: () => readFileSync(join(folder, BINDING), 'utf8'),
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The result of `check`. */
export const checked = (arrows: string, files: Files, binding = ''): ReturnType<Written['run']> =>
  withWritten(arrows, binding === '' ? files : { ...files, [BINDING]: [binding] }, ({ run }) => run('check'));

/** Its exit code. */
export const exitOf = async (...given: Parameters<typeof checked>): Promise<number> => (await checked(...given)).code;

/** A time so many milliseconds after the start of a test's log. */
export const isoAt = (ms: number): string => new Date(Date.UTC(2027, 0, 4, 10) + ms).toISOString();

/** One file with these messages, a second apart. */
export const logOf = (messages: readonly string[]): Files => ({
  'app.log': messages.map((text, at) => `${isoAt(1000 * at + 100)} INFO ${text}`),
});
