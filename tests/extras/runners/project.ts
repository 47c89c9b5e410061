/** A copy of a sample project, in which a test runs shell lines as a user would type them. */
import assert from 'node:assert';
import { cpSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../stacks/processes.ts';
import { cleanEnvironment } from './tools.ts';

const LAYERS = join(import.meta.dirname, '../../../harness/extras/calls/cli/testdata/runners');
const IGNORED = ['node_modules', 'reports', 'results', 'target', 'build', '.turbo', '.nx', '.cache', '.gradle'];
/** Runs its arguments in a pseudo-terminal. */
const TERMINAL = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))';

export class Project {
  readonly #folder: string;

  /** Combines some layers in a new folder below `parent`. */
  constructor(parent: string, layers: readonly string[]) {
    this.#folder = mkdtempSync(join(parent, 'project-'));
    for (const layer of ['common', ...layers]) cpSync(join(LAYERS, layer), this.#folder, { recursive: true });
    this.write('.gitignore', IGNORED.join('\n'));
  }

  read(file: string): string {
    return readFileSync(join(this.#folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.#folder, file), text);
  }

  link(file: string, target: string): void {
    symlinkSync(target, join(this.#folder, file));
  }

  edit(file: string, from: string, to: string): void {
    assert(this.read(file).includes(from), `${file} has no "${from}"`);
    this.write(file, this.read(file).replace(from, to));
  }

  /** Throws unless the line exits with `code`, and its output matches `says`. */
  async expect(line: string, code = 0, says = /(?:)/): Promise<void> {
    await this.#expect(['sh', '-c', line], code, says);
  }

  /** The same in a terminal. */
  async expectInTerminal(line: string, code: number, says: RegExp): Promise<void> {
    await this.#expect(['python3', '-c', TERMINAL, 'sh', '-c', line], code, says);
  }

  async #expect(command: readonly string[], code: number, says: RegExp): Promise<void> {
    const result = await run(command, { cwd: this.#folder, env: { ...cleanEnvironment(), NO_COLOR: '1' } });
    const output = result.stdout + result.stderr;
    const wanted = `${command.at(-1) ?? ''}\nwanted exit code ${code} and ${String(says)}`;
    assert(result.code === code && says.test(output), `${wanted}, got ${result.code}:\n${output}`);
  }
}
