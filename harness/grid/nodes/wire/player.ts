/** Plays scenarios on one cluster whose trace is the wire. */
import { wireRecordOf, type WireRecord } from '../../../core/trace/index.ts';
import { arrowWithoutId, awaitsArrow } from '../../../sources/wire/index.ts';
import { PLAIN } from '../../schedules.ts';
import { isProven, quickVerdict } from '../../verdicts.ts';
import { runClients, type AfterClient, type ClientsRun } from '../clients.ts';
import type { Cluster } from '../cluster.ts';
import { Stretch } from '../history.ts';
import { observationOf, outcomeOf, type Outcome, type Served } from '../observe.ts';
import { readerOf } from '../reads/reader.ts';
import { recordingOf, violatesWhateverFollows, type Observation } from '../recording.ts';
import { isPlain, plainSquare, withHold, type NodeSquare } from '../scenarios.ts';
import { holdText, SHORT_HOLD_MS, type Hold } from './hold.ts';
import { Holding } from './holding.ts';
import { MemberSearch } from './member-search.ts';
import { holdPlacesOf, holdsAt } from './plan.ts';
import { WireRecorder } from './recorder.ts';

const LOOK_AGAIN_MS = 100;
/** Most heartbeats come at least once a second. */
const IDLE_MS = 1100;
const TRIES = 3;

/** On a busy machine, some of many clients may time out before they send anything. They have promised nothing. */
function askingClients(clients: ClientsRun['clients'], { messages }: WireRecord): ClientsRun['clients'] {
  const sent = new Set(messages.flatMap(({ runs = [] }) => runs));
  const asking = clients.filter(({ run, exit = 0 }) => exit === 0 || sent.has(run));
  return asking.length > 0 ? asking : clients;
}

export class WirePlayer {
  readonly recorder: WireRecorder;
  readonly members: MemberSearch;
  readonly #cluster: Cluster;
  #served: Served;
  #isCalibrated = false;
  /** A hold or a delay may have moved a role. */
  #wasDisturbed = false;

  constructor(served: Served) {
    [this.#served, this.#cluster] = [served, served.cluster];
    this.recorder = new WireRecorder(served.cluster);
    this.members = new MemberSearch(served.cluster, this.recorder, () => this.#hasDrawnShape());
  }

  /** `first` is the client that has run while the trace was still open. */
  async play(served: Served, square: NodeSquare, first?: ClientsRun): Promise<Outcome> {
    this.#served = served;
    if (this.#isCalibrated) return this.#playWithRoles(square);
    this.#isCalibrated = true;
    const usual = await this.#calibrate(plainSquare(square.counts), first);
    const isBroken = usual.clients.some(({ exit }) => exit !== 0) || usual.failures.some((one) => one !== 'violates');
    if (isPlain(square) && !isBroken) return (await this.#proofOf(usual)) ?? usual;
    const goesOn = !isBroken && (usual.failures.length === 0 || square.hold !== undefined);
    return goesOn ? this.#playWithRoles(square) : usual;
  }

  /** The last scenario with what has come after it, if anything with an ID has. */
  async afterLast(last: Observation): Promise<Observation | undefined> {
    const { messages } = await this.recorder.readAll();
    const isLate = messages.some(({ runs }) => runs !== undefined) && last.square.hold === undefined;
    return isLate ? { ...last, history: this.#historyOf(this.recorder.record()) } : undefined;
  }

  /** Two clients in a row show the usual kinds of message. Between them, the links show their heartbeats if that is needed. */
  async #calibrate(square: NodeSquare, first: ClientsRun | undefined): Promise<Outcome> {
    const { contracts } = this.#cluster.setting;
    const hasRoles = this.members.candidates.length > 0;
    if (hasRoles) this.recorder.dropLast();
    await this.members.findFirst();
    const earlier = first !== undefined && !hasRoles ? first : await this.#run(square);
    const outcome = await this.#watch(earlier, 0);
    if (earlier.clients.some(({ exit }) => exit !== 0)) return outcome;
    const facts = this.recorder.facts();
    if (contracts.some((contract) => arrowWithoutId(contract, facts, { ofNodes: true }) !== undefined)) {
      await this.recorder.begin(PLAIN, { isDisturbed: false });
      await this.#cluster.wait(IDLE_MS);
    }
    const second = await this.#run(square);
    return this.#watch({ ...second, clients: [...earlier.clients, ...second.clients] }, 0);
  }

  /** An order that is wrong without any hold may be luck. A hold shows it at each replay. */
  async #proofOf({ observation }: Outcome): Promise<Outcome | undefined> {
    const { points, contracts, system } = this.#cluster.setting;
    const places = this.#violates(observation) ? holdPlacesOf(points, this.recorder.facts()) : [];
    for (const hold of places.filter(({ isAwaited }) => isAwaited).flatMap((place) => holdsAt(place, SHORT_HOLD_MS))) {
      const held = await this.#playWithRoles(withHold(observation.square.counts, hold));
      if (contracts.some((one) => isProven(quickVerdict(one, recordingOf(held.observation, one, system))))) return held;
    }
    return undefined;
  }

  /** A hold that does not take is tried again, and so is a failure during which a role has moved. */
  async #playWithRoles(square: NodeSquare): Promise<Outcome> {
    for (let tries = 1; ; tries++) {
      const isFound = !this.#wasDisturbed || (await this.members.findAgain());
      const outcome = await this.#playOnce(square);
      const kept = isFound ? await this.#unlessRoleMoved(outcome) : undefined;
      if (kept !== undefined && (kept.observation.unplayed === undefined || tries === TRIES)) return kept;
      if (tries === TRIES) return this.#withoutRole(outcome);
    }
  }

  async #playOnce(square: NodeSquare): Promise<Outcome> {
    const { hold, schedule } = square;
    this.#wasDisturbed = schedule !== PLAIN;
    return hold === undefined
      ? this.#watch(await this.#run(square, readerOf(this.#cluster)?.readAtOnce))
      : this.#playHold(square, hold);
  }

  /** After an election, the run has another shape than the drawn one. What came during the hold is still checked. */
  async #unlessRoleMoved(outcome: Outcome): Promise<Outcome | undefined> {
    const record = this.recorder.record();
    if (outcome.failures.length === 0 || (await this.members.hasStayed())) return outcome;
    this.#wasDisturbed = true;
    const { startMs = Infinity, hold } = record.scenarios.at(-1) ?? {};
    // A member that catches up gets its messages again, which would bring its runs into a later check.
    this.recorder.dropSince(startMs);
    const endMs = hold?.endMs ?? Infinity;
    const history = this.#historyOf({ ...record, messages: record.messages.filter(({ readMs }) => readMs < endMs) });
    const cut = outcomeOf(
      { ...outcome.observation, history, outputs: undefined },
      outcome.clients,
      this.#cluster.setting,
    );
    return cut.failures.length === 0 ? cut : undefined;
  }

  #withoutRole({ observation, clients }: Outcome): Outcome {
    const stuck = `the roles of the members changed in each of ${TRIES} tries; the client must ask one member, as with {Node.url}`;
    const history = this.#historyOf({ ...this.recorder.record(), messages: [] });
    return outcomeOf({ ...observation, history, stuck }, clients, this.#cluster.setting);
  }

  async #playHold(square: NodeSquare, hold: Hold): Promise<Outcome> {
    const [cluster, { recorder }] = [this.#cluster, this];
    const [place] = holdPlacesOf([hold.point], recorder.facts());
    await recorder.begin(square.schedule, { isDisturbed: true });
    const asked = cluster.askedMember?.name;
    const peers = hold.members === 'one' ? [] : this.members.candidates;
    const peerLinks = peers.map(({ name }) => `${name}:${asked}`);
    const violates = (): boolean => this.#violates(this.#observe({ square, clients: [], hasReached: true }, []));
    const holding = place && new Holding(hold, place, { cluster, recorder, peerLinks, violates });
    const runAll = (): Promise<ClientsRun> => runClients(cluster, square, readerOf(cluster)?.readAtOnce);
    const run = await (holding?.during(runAll) ?? runAll());
    const outcome = await this.#watch(run);
    const held = holding?.held ?? [];
    const missed = { text: `${holdText(hold)} (that arrow did not come)`, subject: `hold of ${hold.point.id}` };
    return {
      ...outcome,
      observation: { ...outcome.observation, held, unplayed: held.length > 0 ? undefined : missed },
    };
  }

  async #run(square: NodeSquare, afterEach?: AfterClient): Promise<ClientsRun> {
    await this.recorder.begin(square.schedule, { isDisturbed: square.schedule !== PLAIN });
    return runClients(this.#cluster, square, afterEach);
  }

  /** A missing message may still come, so it is waited for. `first` is the index of the first scenario to check. */
  async #watch(run: ClientsRun, first?: number): Promise<Outcome> {
    const cluster = this.#cluster;
    const { contracts, quietMs } = cluster.setting;
    await cluster.tell({ kind: 'end-delays' });
    const { routes } = await cluster.rest();
    const deadline = performance.now() + quietMs;
    for (;;) {
      await this.recorder.readAll();
      const observation = this.#observe(run, routes, first);
      const outcome = outcomeOf(observation, run.clients, cluster.setting);
      const isOpen = first === 0 && contracts.some((contract) => awaitsArrow(contract, this.recorder.facts()));
      const isSettled = outcome.failures.length === 0 ? !isOpen : this.#violates(observation);
      if (isSettled || performance.now() > deadline) return this.#withOutputs(outcome, first);
      await cluster.wait(LOOK_AGAIN_MS);
    }
  }

  /** The nodes' own output is kept beside the record, where it may explain a result. */
  #withOutputs(outcome: Outcome, first: number | undefined): Outcome {
    const { observation, failures } = outcome;
    if (failures.length === 0 && first !== 0) return outcome;
    const outputs = [...observation.history.own.read().logs, ...this.#cluster.outputs()];
    return { ...outcome, observation: { ...observation, outputs } };
  }

  #observe(run: ClientsRun, routes: readonly string[], first?: number): Observation {
    const record = this.recorder.record(first);
    const clients = askingClients(run.clients, record);
    const observation = observationOf(this.#served, { ...run, clients }, this.#historyOf(record), routes);
    return { ...observation, nodes: [], opening: undefined };
  }

  #historyOf(record: WireRecord): Observation['history'] {
    const own = Stretch.of([wireRecordOf(record)], this.#cluster.setting.trace);
    return { startUp: undefined, whole: own, own };
  }

  #violates(observation: Observation): boolean {
    const { contracts, system } = this.#cluster.setting;
    return contracts.some((one) => violatesWhateverFollows(one, recordingOf(observation, one, system)));
  }

  #hasDrawnShape(): boolean {
    const { setting } = this.#cluster;
    const observation = this.#observe({ square: plainSquare({}), clients: [], hasReached: true }, []);
    const isOpen = setting.contracts.some((contract) => awaitsArrow(contract, this.recorder.facts()));
    return !isOpen && outcomeOf(observation, [], setting).failures.length === 0;
  }
}
