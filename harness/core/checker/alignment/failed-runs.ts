import type { Contract } from '../../contract/index.ts';
import type { Alignment, InstanceVerdict } from '../../verdict/index.ts';
import type { Letter } from '../automaton/step.ts';

/** A run to align. Alignment is deferred until all instances are checked. */
export interface FailedRun {
  readonly verdict: InstanceVerdict;
  readonly contract: Contract;
  readonly letters: readonly Letter[];
  /** The letters must form a complete run. Otherwise a prefix of one is enough. */
  readonly mustComplete: boolean;
  /** The run is correct but unfinished, so only its completion is computed. */
  readonly isValidPrefix?: boolean;
  /** The run breaks `runs: once`, so all its own events are surplus. */
  readonly isSurplus?: boolean;
}

/** Receives runs to align. */
export type RunCollector = Pick<FailedRuns, 'add'>;

/** Buffers the runs of a trial check until the trial is accepted. */
export class BufferedRuns implements RunCollector {
  readonly #buffer: Parameters<FailedRuns['add']>[] = [];
  #collector: RunCollector | null = null;

  add(...run: Parameters<FailedRuns['add']>): void {
    if (this.#collector === null) this.#buffer.push(run);
    else this.#collector.add(...run);
  }

  /** Forwards the buffered runs, and all later ones. */
  release(collector: RunCollector): void {
    this.#collector = collector;
    for (const run of this.#buffer.splice(0)) collector.add(...run);
  }
}

/** By placeholder, because that survives when a later stage copies the verdict. */
const deferredRuns = new WeakMap<Alignment, FailedRun>();

/** Gives each run a placeholder for its alignment. `explainRuns` replaces those of the runs within the limit. */
export class FailedRuns {
  readonly placeholders = new Map<InstanceVerdict, Alignment>();
  readonly #reason: string;
  readonly #room: number;

  /** `aligned` counts the runs of earlier partitions. */
  constructor(max: number, aligned = 0) {
    this.#reason = `limit exceeded: ${max} failing instances of one diagram are aligned`;
    this.#room = max - aligned;
  }

  /** `run` is called only if the run is kept, because a trace may have 100,000 failing instances. */
  add(verdict: InstanceVerdict, run: () => Omit<FailedRun, 'verdict'>): void {
    const placeholder: Alignment = { kind: 'not-computed', reason: this.#reason };
    if (this.placeholders.size < this.#room) deferredRuns.set(placeholder, { verdict, ...run() });
    this.placeholders.set(verdict, placeholder);
  }
}

/** The run behind a verdict whose alignment is still to be computed. */
export const runToAlign = ({ alignment }: InstanceVerdict): FailedRun | undefined =>
  alignment && deferredRuns.get(alignment);

/** Returns a test for whether a letter carries the full key of the verdict's instance. */
export function hasKeyOf({ key }: InstanceVerdict): (letter: Letter) => boolean {
  const names = Object.keys(key);
  return ({ matchedEvent }) => names.every((name) => matchedEvent.values.has(name));
}
