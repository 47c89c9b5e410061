/** The wire as the trace of a scenario with faults. */
import { wireRecordOf, type Trace, type WireRecord } from '../../../core/trace/index.ts';
import { arrowWithoutId } from '../../../sources/wire/index.ts';
import type { Schedule } from '../../schedules.ts';
import type { LogText } from '../../types.ts';
import type { ClientsRun } from '../clients.ts';
import type { Evidence, Line } from '../faults/evidence.ts';
import type { Sighting } from '../faults/sightings.ts';
import { Stretch } from '../history.ts';
import { observationOf, type Served } from '../observe.ts';
import type { Observation } from '../recording.ts';
import type { MemberSearch } from './member-search.ts';
import type { WirePlayer } from './player.ts';
import type { WireRecorder } from './recorder.ts';

const LOG = 'wire.json';

/** An answer counts only if its client ends well, but a fault must strike before the client gets it. */
const asIfServed = (record: WireRecord): WireRecord => ({
  ...record,
  scenarios: record.scenarios.map((scenario) => ({
    ...scenario,
    clients: scenario.clients.map((client) => ({ ...client, exit: client.exit ?? '0' })),
  })),
});

export class WireEvidence implements Evidence {
  readonly mayOverlap: boolean;
  readonly #served: Served;
  readonly #recorder: WireRecorder;
  readonly #members: MemberSearch;
  /** The scenario of the client before the faults. */
  readonly #first: number;
  #earlierLines = 0;
  #latest: Trace | undefined;

  constructor(served: Served, { recorder, members }: WirePlayer) {
    [this.#served, this.#recorder, this.#members, this.#first] = [served, recorder, members, recorder.length - 1];
    const facts = recorder.facts();
    this.mayOverlap = facts.contracts.every((contract) => arrowWithoutId(contract, facts) === undefined);
  }

  get size(): number {
    return JSON.stringify(this.#recorder.record(this.#first)).length;
  }

  async begin(schedule: Schedule): Promise<void> {
    await this.#recorder.begin(schedule, { isDisturbed: true });
    [this.#earlierLines, this.#latest] = [this.endOf().line, undefined];
  }

  followRole(): Promise<boolean> {
    return this.#members.findAgain();
  }

  async read(): Promise<boolean> {
    const { messages } = await this.#recorder.readAll();
    if (messages.length > 0) this.#latest = undefined;
    return messages.length > 0;
  }

  latest(): Trace {
    return (this.#latest ??= this.#stretchOf(asIfServed(this.#recorder.record()), []).read().trace);
  }

  lineOf({ line }: Sighting): Line | undefined {
    return line > this.#earlierLines ? { log: LOG, line } : undefined;
  }

  endOf(): Line {
    return { log: LOG, line: this.#recorder.record().messages.length + 1 };
  }

  observe(run: ClientsRun, record: LogText): Promise<Observation> {
    const own = this.#stretchOf(this.#recorder.record(this.#first), [record]);
    const seen = observationOf(this.#served, run, { startUp: undefined, whole: own, own }, []);
    return Promise.resolve({ ...seen, nodes: [], opening: undefined });
  }

  #stretchOf(record: WireRecord, others: readonly LogText[]): Stretch {
    return Stretch.of([wireRecordOf(record), ...others], this.#served.cluster.setting.trace);
  }
}
