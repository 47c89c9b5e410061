import type { Contract } from '../../../../core/contract/index.ts';
import { printable } from '../../../../core/base/diagnostics/index.ts';
import type { Announcement } from '../../live/index.ts';
import { LISTEN_CANNOT_JOIN } from '../../../../checking/shards/index.ts';
import { maskData } from '../../../../core/base/secrets/index.ts';

const LINES_PER_SECOND_MAX = 100;
const LINE_CHARS_MAX = 1000;

/** Prints one line for each finding as it occurs. A flood is cut short, so that a slow reader cannot fill memory. */
export class LiveLog {
  readonly #contracts: readonly Contract[];
  readonly #write: (text: string) => void;
  readonly #flagged = new Set<number>();
  #second = 0;
  #lines = 0;

  constructor(contracts: readonly Contract[], write: (text: string) => void) {
    this.#contracts = contracts;
    this.#write = write;
  }

  announce({ kind, traceId, results, previous }: Announcement): void {
    for (const [index, { partition, spansTraces }] of results.entries()) {
      const name = this.#contracts[index]?.spec.name ?? '';
      if (spansTraces && partition.instances.length > 0 && !this.#flagged.has(index)) {
        this.#flagged.add(index);
        this.print(`warning  ${name} spans traces, and ${LISTEN_CANNOT_JOIN}`);
      }
      const isCorrection =
        kind === 'corrected' &&
        previous[index]?.partition.instances.some(({ outcome }) => outcome !== 'conforms') === true;
      for (const instance of partition.instances) {
        const { outcome } = instance;
        if (outcome !== 'violates' && !isCorrection && (outcome === 'conforms' || kind === 'pending' || spansTraces))
          continue;
        const {
          violations: [violation],
          reason = '',
        } = maskData(instance);
        const status = {
          pending: 'pending (waiting for late spans)',
          reported: outcome,
          corrected: `${outcome} (corrected by late spans)`,
        }[kind];
        this.print(`${status}  ${name}  trace=${traceId}  ${violation?.text ?? reason}`);
      }
    }
  }

  print(text: string): void {
    const now = new Date();
    const second = Math.floor(now.getTime() / 1000);
    if (second !== this.#second) [this.#second, this.#lines] = [second, 0];
    if (++this.#lines > LINES_PER_SECOND_MAX) return;
    const line =
      this.#lines < LINES_PER_SECOND_MAX
        ? text
        : 'further findings in this second are only in the report and the metrics';
    this.#write(`${now.toISOString()} ${printable(line.slice(0, LINE_CHARS_MAX)).trimEnd()}\n`);
  }
}
