/** The rows of the OTLP benchmark: what each one runs, and what it is compared with. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { DIAGRAMS, writeDocsFolder } from './docs-folder.ts';
import { measureListen } from './listen.ts';
import { expectVerdict, measure, type Usage } from './measure.ts';
import type { System } from './systems.ts';
import { planWorkload, writeWorkload, type Encoding } from './workload.ts';

export interface Row {
  readonly title: string;
  readonly target?: number;
  /** Replaces the selected sizes. */
  readonly size?: number;
  /** Multiplies the number of runs, for processes that are too short to time once. */
  readonly runsFactor?: number;
  readonly baseline: (trial: Trial) => Promise<Usage>;
  readonly subject: (trial: Trial) => Promise<Usage>;
}

export const ROWS: Readonly<Record<string, Row>> = {
  one: {
    title: 'One diagram, correct requests',
    target: 2.5,
    baseline: (trial) => trial.parseOnly(),
    subject: (trial) => trial.check({}),
  },
  protobuf: {
    title: 'The same as protobuf, over parsing the JSON',
    baseline: (trial) => trial.parseOnly(),
    subject: (trial) => trial.check({ encoding: 'protobuf' }),
  },
  varied: {
    title: 'One diagram, correct requests that do not repeat',
    baseline: (trial) => trial.parseOnly(0, 'varied'),
    subject: (trial) => trial.check({ encoding: 'varied' }),
  },
  folder: {
    title: `${DIAGRAMS} diagrams, of which one matches`,
    target: 4,
    baseline: (trial) => trial.parseOnly(),
    subject: (trial) => trial.check({ spec: trial.docsFolder(), vacuous: DIAGRAMS - 1 }),
  },
  violations: {
    title: 'One diagram, a quarter of the requests violate',
    target: 4,
    baseline: (trial) => trial.parseOnly(0.25),
    subject: (trial) => trial.check({ violatingShare: 0.25 }),
  },
  listen: {
    title: '`listen` with 1 % violations, over none',
    target: 1.3,
    baseline: (trial) => trial.listen(0),
    subject: (trial) => trial.listen(0.01),
  },
  startup: {
    title: 'A 20-request check, over `node -e 0`',
    target: 4,
    size: 20,
    runsFactor: 7,
    baseline: () => measure(['-e', '0']).usage,
    subject: (trial) => trial.check({}),
  },
};

const ENDINGS: Readonly<Record<Encoding, string>> = { json: '.jsonl', varied: '-varied.jsonl', protobuf: '.pb' };

interface TrialOptions {
  readonly cli: string;
  readonly system: System;
  readonly size: number;
  /** The start of the paths of its input files. */
  readonly prefix: string;
}

/** One system at one size. It writes each input on first use. */
export class Trial {
  readonly #options: TrialOptions;
  readonly #files = new Set<string>();
  readonly #baselines = new Map<string, Usage>();

  constructor(options: TrialOptions) {
    this.#options = options;
  }

  /** Within one run, rows with the same input share its baseline. */
  startRun(): void {
    this.#baselines.clear();
  }

  async parseOnly(violatingShare = 0, encoding: Encoding = 'json'): Promise<Usage> {
    const file = await this.#file(violatingShare, encoding);
    const usage =
      this.#baselines.get(file) ?? (await measure([join(import.meta.dirname, '../checker/baseline.mjs'), file]).usage);
    if (usage.exitCode !== 0) throw new Error(`the baseline failed:\n${usage.output}`);
    this.#baselines.set(file, usage);
    return usage;
  }

  async check(input: {
    spec?: string;
    vacuous?: number;
    violatingShare?: number;
    encoding?: Encoding;
  }): Promise<Usage> {
    const { cli, system, size } = this.#options;
    const { spec = system.diagram, vacuous = 0, violatingShare = 0, encoding = 'json' } = input;
    const { usage } = measure([cli, 'check', spec, '--trace', await this.#file(violatingShare, encoding)]);
    return expectVerdict(await usage, { ...planWorkload(system, size, violatingShare), vacuous });
  }

  async listen(violatingShare: number): Promise<Usage> {
    const { cli, system, size } = this.#options;
    const workload = planWorkload(system, size, violatingShare);
    return expectVerdict(await measureListen(cli, system.diagram, workload), workload);
  }

  docsFolder(): string {
    const folder = `${this.#options.prefix}-docs`;
    writeDocsFolder(folder, this.#options.system);
    return folder;
  }

  removeFiles(): void {
    for (const file of this.#files) rmSync(file);
  }

  async #file(violatingShare: number, encoding: Encoding): Promise<string> {
    const { prefix, system, size } = this.#options;
    const file = `${prefix}${violatingShare === 0 ? '' : '-violations'}${ENDINGS[encoding]}`;
    if (!this.#files.has(file)) await writeWorkload(file, planWorkload(system, size, violatingShare), encoding);
    this.#files.add(file);
    return file;
  }
}
