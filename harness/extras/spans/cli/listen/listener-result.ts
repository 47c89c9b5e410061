import { randomUUID } from 'node:crypto';
import { printable, type Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import { sumOfShards, withFewerDetails, type Shard } from '../../../../checking/shards/index.ts';
import { problem, reasonOf, statOf, type Problem } from '../../../../cli/files/files.ts';
import { writeOutput } from '../../../../cli/gate/write-output.ts';
import type { Io } from '../../../../cli/io.ts';
import { replaceWithCopy } from '../../../../cli/files/replace-file.ts';
import type { LoadedSpecs } from '../../../../cli/input/specs.ts';
import { alignResults } from '../../../../cli/shards/align-results.ts';
import {
  readResult,
  resultText,
  runIdsOf,
  savedResultText,
  type RunResult,
} from '../../../../cli/shards/result-file.ts';
import { isResultFile, saveResult, withoutStartMark } from '../../../../cli/shards/save-result.ts';

const CHECKPOINT_PERIOD_MS = 2000;
/**
 * In a checkpoint, only this many instances of each outcome keep their excerpt of the trace. With all 10,000 excerpts,
 * writing a checkpoint would take seconds.
 */
const DETAILED_MAX = 100;

/** A listener's result file. It includes the listener's earlier runs, and is unfinished until the listener stops cleanly. */
export class ListenerResult {
  readonly #io: Io;
  readonly #loaded: LoadedSpecs;
  readonly #file: string | undefined;
  readonly #current: () => Shard;
  readonly #runId = randomUUID();
  #earlier: RunResult | undefined;
  /** A pipe or device cannot be replaced, so it only gets the finished result. */
  #hasCheckpoints = false;
  #hasChanged = true;
  #savedMs = -Infinity;

  constructor(io: Io, loaded: LoadedSpecs, file: string | undefined, current: () => Shard) {
    this.#io = io;
    this.#loaded = loaded;
    this.#file = file;
    this.#current = current;
  }

  /** Takes over the result that is already in the file, and writes the first checkpoint. */
  async begin(): Promise<Problem | null> {
    if (this.#file === undefined) return null;
    this.#hasCheckpoints = (await statOf(this.#file))?.isFile() ?? true;
    return ((await isResultFile(this.#file)) ? await this.#resume(this.#file) : null) ?? this.checkpoint();
  }

  noteChange(): void {
    this.#hasChanged = true;
  }

  /** Replaces the file atomically, if the result has changed and the checkpoint period has passed. */
  async checkpoint(): Promise<Problem | null> {
    const isDue = this.#hasChanged && performance.now() - this.#savedMs >= CHECKPOINT_PERIOD_MS;
    if (this.#file === undefined || !this.#hasCheckpoints || !isDue) return null;
    this.#hasChanged = false;
    const failed = await writeOutput(this.#io, this.#file, { kind: 'result', content: this.currentText() });
    this.#savedMs = performance.now();
    if (failed !== null) this.noteChange();
    return failed;
  }

  /** The result so far, which is unfinished. */
  currentText(): string {
    const result = this.#result({ isFinished: false });
    const results = result.results.map((one) => withFewerDetails(one, DETAILED_MAX));
    return resultText(this.#loaded, { ...result, results });
  }

  /** Writes the finished result, if there is a result file. Prints and returns the error, if there is one. */
  async finish(): Promise<readonly Diagnostic[]> {
    if (this.#file === undefined) return [];
    return saveResult(this.#io, this.#file, this.#loaded, this.#result({ isFinished: true }));
  }

  #result({ isFinished }: { readonly isFinished: boolean }): RunResult {
    const earlier = this.#earlier;
    return {
      runId: this.#runId,
      ...(earlier === undefined
        ? this.#current()
        : { ...sumOfShards([earlier, this.#current()]), earlierRunIds: runIdsOf(earlier) }),
      unfinishedRuns: (earlier?.unfinishedRuns ?? 0) + (isFinished ? 0 : 1),
      diagnostics: earlier?.diagnostics ?? [],
    };
  }

  async #resume(file: string): Promise<Problem | null> {
    const marked = await readResult(file);
    if ('problem' in marked) return this.#setAside(file, 'cannot be read');
    if (marked.specs.length === 0) return null;
    const saved = withoutStartMark(marked);
    const results = alignResults(saved, this.#loaded.specs);
    if (typeof results === 'string')
      return this.#setAside(file, 'is from different diagrams or bindings', savedResultText(saved));
    // Drop the saved warnings about the specs, because this run adds them again.
    const own = new Set(this.#loaded.diagnostics.map((one) => JSON.stringify(one)));
    const diagnostics = saved.diagnostics.filter((one) => !own.has(JSON.stringify(one)));
    this.#earlier = { ...saved, results, diagnostics };
    this.#io.err(`adding to the earlier result in ${printable(file)}; to start afresh, delete it first\n`);
    return null;
  }

  /** The new name also ends in `.json`, so that `merge` does not overlook the file in a folder. */
  async #setAside(file: string, why: string, text?: string): Promise<Problem | null> {
    const kept = `${file.replace(/\.json$/, '')}.before-${this.#runId.slice(0, 8)}.json`;
    try {
      await replaceWithCopy(kept, file);
    } catch (error) {
      const message = `this earlier result ${why}, and cannot be copied: ${reasonOf(error)}`;
      return problem('CLI102', file, message, 'move it away, or pass another file to --save-result');
    }
    this.#io.err(`the earlier result ${why}, so it was moved to ${printable(kept)}\n`);
    return text === undefined ? null : writeOutput(this.#io, kept, { kind: 'result', content: text });
  }
}
