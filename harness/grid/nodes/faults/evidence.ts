/** The trace of a scenario with faults, while it grows. */
import type { FaultEvent, Trace } from '../../../core/trace/index.ts';
import type { Schedule } from '../../schedules.ts';
import type { LogText } from '../../types.ts';
import type { ClientsRun } from '../clients.ts';
import { sourceOf } from '../cluster.ts';
import { Stretch } from '../history.ts';
import { observationOf, type Served } from '../observe.ts';
import type { Observation } from '../recording.ts';
import type { Sighting } from './sightings.ts';

/** A line of a kept file. */
export type Line = Pick<FaultEvent, 'log' | 'line'>;

/** The logs, or the wire. */
export interface Evidence {
  /** Whether the messages of two clients can be told apart. */
  readonly mayOverlap: boolean;
  /** It grows with everything that is read. */
  readonly size: number;
  /** A client is about to start, and no other is running. */
  begin(schedule: Schedule): Promise<void>;
  /** Lets the next client ask the member that has the drawn role by now. False if none has taken it in time. */
  followRole(): Promise<boolean>;
  /** Returns whether anything is new. */
  read(): Promise<boolean>;
  /** What has come since `begin`, after the first client's run, which shows how it is read. */
  latest(): Trace;
  /** Where the kept files have an event of `latest`. Undefined if it is of an earlier client. */
  lineOf(sighting: Sighting): Line | undefined;
  /** The last line so far that concerns this node. */
  endOf(node: string): Line;
  /** All of the scenario, with the record of its faults. */
  observe(run: ClientsRun, record: LogText): Promise<Observation>;
}

export class LogEvidence implements Evidence {
  readonly mayOverlap = true;
  readonly #served: Served;
  readonly #first: Stretch;
  /** By log: how many lines have been read, how many the first client has, and how many had been read at `begin`. */
  readonly #lines = new Map<string, number>();
  readonly #firstLines: ReadonlyMap<string, number>;
  #earlierLines = new Map<string, number>();
  #all: Stretch;
  #latest: Stretch;

  /** `first` has the client before the faults. */
  constructor(served: Served, first: Stretch) {
    [this.#served, this.#first, this.#all, this.#latest] = [served, first, first, first];
    this.#count(first.read().logs);
    this.#firstLines = new Map(this.#lines);
  }

  get size(): number {
    return this.#lines.values().reduce((sum, count) => sum + count, 0);
  }

  async begin(timing: Schedule): Promise<void> {
    await this.read();
    [this.#latest, this.#earlierLines] = [this.#first, new Map(this.#lines)];
    await this.#served.cluster.tell({ kind: 'begin', timing });
  }

  followRole(): Promise<boolean> {
    return Promise.resolve(true);
  }

  async read(): Promise<boolean> {
    const logs = await this.#served.cluster.readNew();
    const later = this.#stretchOf(logs);
    this.#count(logs);
    [this.#all, this.#latest] = [this.#all.followedBy(later), this.#latest.followedBy(later)];
    return !later.isEmpty;
  }

  latest(): Trace {
    return this.#latest.read().trace;
  }

  lineOf({ source, line }: Sighting): Line | undefined {
    const own = line - (this.#firstLines.get(source) ?? 0);
    return own > 0 ? { log: source, line: own + (this.#earlierLines.get(source) ?? 0) } : undefined;
  }

  endOf(node: string): Line {
    return { log: sourceOf(node), line: this.#lines.get(sourceOf(node)) ?? 0 };
  }

  async observe(run: ClientsRun, record: LogText): Promise<Observation> {
    const own = this.#all.followedBy(this.#stretchOf([record]));
    const { routes } = await this.#served.cluster.tell({ kind: 'look' });
    return observationOf(this.#served, run, { startUp: undefined, whole: own, own }, routes);
  }

  #stretchOf(logs: readonly LogText[]): Stretch {
    return Stretch.of(logs, this.#served.cluster.setting.trace);
  }

  #count(logs: readonly LogText[]): void {
    for (const { source, text } of logs)
      this.#lines.set(source, (this.#lines.get(source) ?? 0) + text.split('\n').length - 1);
  }
}
