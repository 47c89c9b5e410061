/** The gate of a small project: its diagram, binding and lock on disk, checked against any version of its code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Remedy } from '../../../../core/verdict/index.ts';
import { updateLock } from '../../cli/write-lock.ts';
import { changesBetween } from '../../../../authoring/cli/remedies/changes.ts';
import { findRemedies } from '../../../../authoring/cli/remedies/find.ts';
import { checkProject, type CheckedProject } from '../../../../authoring/cli/remedies/project.ts';
import { loadSpecs } from '../../../../cli/input/specs.ts';
import { planUpdates } from '../../../../authoring/cli/update/plan.ts';
import { writeChanges } from '../../../../authoring/cli/update/write-changes.ts';
import type { Outlines } from '../../../../core/trace/index.ts';
import { projectOfTrace } from '../../../../authoring/testing/project-of-trace.ts';
import { DIAGRAM_FILE, type Files } from './project.ts';
import { GATE_RULES } from './property.ts';
import { outlinesOf, writeFiles, type ProjectRecorder } from './recorder.ts';
import type { Language } from './scope.ts';

const CONFIG_FILE = 'asdrawn.config.yaml';

/** The result of a check, with the source that it ran. */
export interface Checked extends CheckedProject {
  readonly outlines: Outlines;
}

/** Runs the code of `check` and `update` in this process. */
export class Gate {
  readonly #recorder: ProjectRecorder;
  readonly #language: Language;
  readonly #folder: string;
  #files: Files = {};

  constructor(recorder: ProjectRecorder, language: Language = 'node') {
    this.#recorder = recorder;
    this.#language = language;
    this.#folder = recorder.newFolder();
  }

  /** Writes the diagram of these files, and locks the paths of their code. */
  async init(code: Files): Promise<Checked> {
    this.#files = {
      [DIAGRAM_FILE]: code[DIAGRAM_FILE] ?? '',
      'docs/handle.bindings.yaml': GATE_RULES,
      [CONFIG_FILE]: 'version: 1\n',
    };
    this.reset();
    const checked = await this.check(code, { updateLock: true });
    const { specs, lock } = checked.loaded;
    if (lock === undefined) throw new Error('A project with a config has a place for its lock.');
    await updateLock(() => undefined, { specs, lock }, checked.verdicts, []);
    this.#files = { ...this.#files, 'asdrawn.lock': this.read('asdrawn.lock') };
    return checked;
  }

  /** Takes back all remedies. */
  reset(): void {
    writeFiles(this.#folder, this.#files);
  }

  read(file: string): string {
    return readFileSync(join(this.#folder, file), 'utf8');
  }

  /** Records this code for the diagram as it is now. */
  async check(code: Files, flags = { updateLock: false }): Promise<Checked> {
    const paths = [join(this.#folder, DIAGRAM_FILE)];
    const options = { config: join(this.#folder, CONFIG_FILE), ...flags };
    const [spec] = (await loadSpecs(paths, options)).specs;
    if (spec === undefined) throw new Error('The gate has a diagram.');
    const { trace } = await this.#recorder.record(code, this.#language, spec.contract);
    const checked = await checkProject(projectOfTrace(trace, paths, options));
    return { ...checked, outlines: await outlinesOf(code) };
  }
}

/** The remedies that a failed check lists. */
export async function remediesFor(failed: Checked): Promise<Remedy[]> {
  const [found] = await findRemedies(failed, { outlines: failed.outlines });
  return found?.tried.map(({ remedy }) => remedy) ?? [];
}

/** Does what `update --write` would, and returns what it would print. */
export async function applyRemedy(checked: Checked, remedy?: string): Promise<string[]> {
  const [planned] = await planUpdates(checked, { selects: () => true, remedy, outlines: checked.outlines });
  if (planned === undefined) throw new Error('The gate has a diagram.');
  const problem = await writeChanges(await changesBetween(checked, planned.project));
  if (problem !== null) throw new Error('The folder of the gate is writable.');
  return [...planned.lines, ...(planned.refusal === undefined ? [] : [`refused: ${planned.refusal.reason}`])];
}
