/** Reads the runs of one cluster back. */
import { RECOVERY_MS, type ReadBack, type ReadFacts } from '../../../core/trace/index.ts';
import type { ClientEnd } from '../clients.ts';
import type { Cluster } from '../cluster.ts';
import { wireNowMs } from '../wire/clock.ts';
import { Answers, countOf, type Target } from './answers.ts';
import { runRead } from './command.ts';
import { calibrate, RETRY_MS } from './calibration.ts';
import type { Calibration } from './types.ts';

/** A member that gives no answer is asked for so long, if another has given one. */
const SILENT_MS = 1000;

/** Many commands at once would starve the nodes, which may then miss each other's heartbeats. */
const RUNS_AT_ONCE = 3;

type Client = Pick<ClientEnd, 'run' | 'exit' | 'endedAt'>;

/** One member lacks a run that another has. It may need several elections to catch up, which a hold or a fault can cause. */
function isMemberBehind(reads: readonly ReadBack[]): boolean {
  const answers = reads.filter(({ copies }) => copies !== undefined);
  const hasRun = new Map(answers.map(({ member, copies }) => [member, Number(copies) >= 1]));
  return new Set(hasRun.values()).size > 1;
}

const readers = new WeakMap<Cluster, Reader>();

/** The one reader of a cluster that is laid out. Undefined without `read`. */
export const readerOf = (cluster: Cluster): Reader | undefined =>
  cluster.setting.system.read && readers.getOrInsertComputed(cluster, () => new Reader(cluster));

export class Reader {
  readonly #cluster: Cluster;
  readonly #answers: Answers;
  readonly #isEventual: boolean;
  /** Their times are those of `performance.now`. */
  readonly #reads: ReadBack[] = [];

  constructor(cluster: Cluster, run = runRead) {
    [this.#cluster, this.#answers] = [cluster, new Answers(cluster, run)];
    this.#isEventual = cluster.setting.system.read?.eventually === true;
  }

  /** All clusters of one size share it. */
  get calibration(): Calibration | undefined {
    return this.#cluster.setting.calibrations.get(this.#size);
  }

  get #size(): string {
    return this.#cluster.nodes.map(({ name }) => name).join();
  }

  async calibrate(run: string, usualArrows: readonly string[]): Promise<void> {
    const calibration = { ...(await calibrate(this.#cluster, this.#answers, run)), usualArrows };
    this.#cluster.setting.calibrations.set(this.#size, calibration);
  }

  /** Asks each member as soon as a client has ended well, unless they may lag. */
  readonly readAtOnce = async ({ run, exit }: Client): Promise<void> => {
    const { calibration } = this;
    if (calibration === undefined || this.#isEventual || exit !== 0) return;
    for (const client of this.#cluster.clients) if (client.id === run) client.readMs = wireNowMs();
    await Promise.all(this.#answers.targets.map((target) => this.#read(target, run, calibration)));
  };

  /** Asks each member once the system is quiet, and again while it lacks a run. */
  async readQuietly(clients: readonly Client[]): Promise<void> {
    const { calibration } = this;
    if (calibration === undefined) return;
    const [waiting, startedAt] = [clients.values(), performance.now()];
    const readInTurn = async (): Promise<void> => {
      for (const client of waiting) await this.#settle(client, calibration, startedAt);
    };
    await Promise.all(Array.from({ length: RUNS_AT_ONCE }, readInTurn));
  }

  /** The times count from `originMs`. */
  factsOf(clients: readonly Client[], originMs: number): ReadFacts {
    const msOf = (at: number): number => Math.max(0, Math.round(at - originMs));
    return {
      nodes: this.#cluster.nodesByParticipant(),
      usualArrows: this.calibration?.usualArrows ?? [],
      isEventual: this.#isEventual,
      clients: clients.map(({ run, exit = 'no answer', endedAt }) => ({ run, exit: String(exit), ms: msOf(endedAt) })),
      reads: this.#reads
        .filter((read) => clients.some(({ run }) => run === read.run))
        .map((read) => ({ ...read, ms: msOf(read.ms) })),
    };
  }

  async #settle(client: Client, calibration: Calibration, startedAt: number): Promise<void> {
    const reads: ReadBack[] = [];
    for (let open = this.#answers.targets; open.length > 0;) {
      reads.push(...(await Promise.all(open.map((target) => this.#read(target, client.run, calibration)))));
      const isOver = performance.now() - startedAt > this.#patienceMs(reads);
      open = isOver ? [] : this.#openTargets(client, reads, calibration);
      if (open.length > 0) await this.#cluster.wait(RETRY_MS + (performance.now() - startedAt) / 4);
    }
  }

  /** Asking again tells a stale answer from a loss. If no member answers, the system gets as long as for its start. */
  #patienceMs(reads: readonly ReadBack[]): number {
    const { system, quietMs } = this.#cluster.setting;
    const recoveryMs = RECOVERY_MS + (this.#isEventual ? quietMs : 0);
    if (isMemberBehind(reads)) return Math.max(recoveryMs, system.waitMs);
    if (reads.some(({ copies }) => Number(copies) < 1)) return recoveryMs;
    return reads.some(({ copies }) => copies !== undefined) ? SILENT_MS : system.waitMs;
  }

  /** The run of a client that has failed may be absent. What is consumed is read once more, which shows a second copy. */
  #openTargets({ exit }: Client, reads: readonly ReadBack[], { consumes }: Calibration): readonly Target[] {
    const { targets } = this.#answers;
    const done = reads.filter(({ copies }) => Number(copies) >= (exit === 0 ? 1 : 0));
    if (consumes) return done.length > targets.length ? [] : targets;
    return targets.filter(({ member }) => !done.some((read) => read.member === member));
  }

  /** What one member has given away, the others no longer have. So those reads count together. */
  async #read(target: Target, run: string, { unwritten, written, consumes }: Calibration): Promise<ReadBack> {
    const answer = await this.#answers.ask(target, run);
    const [first = target] = this.#answers.targets;
    const copiesIn = (text: string): number => {
      const { count, asked } = consumes ? this.#answers.totalOf(run) : { count: countOf(run, text), asked: 1 };
      return (count - asked * unwritten) / (written - unwritten);
    };
    const copies = 'text' in answer ? copiesIn(answer.text) : undefined;
    const read = { run, member: (consumes ? first : target).member, ms: performance.now(), copies };
    this.#reads.push(read);
    return read;
  }
}
