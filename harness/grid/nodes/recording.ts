/** Turns what happened in a scenario into the recording that one diagram is checked against. */
import type { Contract, StatedGroups } from '../../core/contract/index.ts';
import { readRecordOf, type FaultFacts, type ReadFacts, type Trace, type WireMessage } from '../../core/trace/index.ts';
import { hasNote, isSettled, settlementOf, withFinding, withNotes, type Note } from '../../core/verdict/index.ts';
import { delayCount } from '../schedules.ts';
import type { LogText, Objection, Played, Recording } from '../types.ts';
import { contractFor, isFailure, quickCheck, quickVerdict } from '../verdicts.ts';
import { adviceOf } from './advice.ts';
import { clientsLine, faultLines } from './faults/account.ts';
import { faultText, type Fault } from './faults/fault.ts';
import { decidingLogs, type History, type Stretch } from './history.ts';
import { scenarioOf, type NodeScenario, type NodeSquare } from './scenarios.ts';
import { missingLogs, type LoggingNode } from './silence.ts';
import { drawnRoutes, mayFollowFault, type System } from './system.ts';

export interface NodeRecording extends Recording {
  readonly scenario: NodeScenario;
  readonly played: Played & { readonly broken: readonly never[] };
  readonly logs: readonly LogText[];
}

/** What happened in one scenario. */
export interface Observation {
  readonly square: NodeSquare;
  readonly history: History;
  /** With `fresh`: the part of its lines that came before its first client. */
  readonly opening?: Stretch | undefined;
  /** With faults and `roles`: whether another member led the last run than the first. */
  readonly hasRoleMoved?: boolean | undefined;
  /** With `read`, once its runs have been read back. */
  readonly reads?: ReadFacts | undefined;
  readonly groups: StatedGroups;
  readonly nodes: readonly LoggingNode[];
  /** The routes that its messages took. */
  readonly routes: readonly string[];
  /** The IDs of its clients, and how many of those started no run. */
  readonly runs: readonly string[];
  readonly idleCount: number;
  /** Whether the nodes logged those IDs in the cluster's first scenario. */
  readonly logsIds: boolean;
  /** The diagrams that the cluster's clients have started so far. */
  readonly started: readonly Contract[];
  /** Whether a message took its slow route, or it has none. */
  readonly hasReached: boolean;
  /** Why a client or a node did not get to its end. */
  readonly stuck: string | null;
  readonly crash?: string | undefined;
  readonly lateMs?: number;
  /** A fault whose arrow did not come. */
  readonly unstruck?: Fault | undefined;
  /** On the wire: a part of the plan that could not be played, and the messages that were held. */
  readonly unplayed?: { readonly text: string; readonly subject: string } | undefined;
  readonly held?: readonly WireMessage[];
  /** The files to keep in place of the checked logs, such as the output of nodes that did not get ready. */
  readonly outputs?: readonly LogText[] | undefined;
}

export function recordingOf(observation: Observation, drawn: Contract, system: System): NodeRecording {
  const { square, history, groups, nodes, started, stuck, crash, lateMs } = observation;
  const contract = contractFor(drawn, groups);
  const { logs, trace } = decidingLogs(history, contract);
  // The nodes have nothing to log of a failover before it has begun.
  const isAwaited = !started.includes(drawn) && mayFollowFault(drawn, system);
  const missing = isAwaited ? [] : missingLogs(nodes, history.own.read().trace, contract, system);
  // As a loss, a missing log withdraws each violation that it could explain.
  const isDoubted = missing.length > 0 && quickCheck(contract, { trace, stuck }).outcome === 'violates';
  const marked = isDoubted ? { ...trace, losses: [...(trace.losses ?? []), ...missing] } : trace;
  const played = { trace: withReads(marked, observation.reads), stuck, broken: [] };
  const recording = {
    scenario: { ...withAccount(scenarioOf(square, system), trace.faults), ...heldLinksOf(observation, drawn) },
    played,
    groups,
    logs: [...keptLogs(observation, logs), ...[observation.reads ?? []].flat().map(readRecordOf)],
    crash,
    lateMs,
  };
  const doubt = stuck ?? crash ?? missing[0];
  if (doubt !== undefined) return { ...recording, objection: undecidedBy(doubt) };
  return {
    ...recording,
    ...adviceOf(square, system),
    ...shortfallOf(observation, drawn, system),
    ...unstruckOf(observation, drawn),
    ...unplayedOf(observation),
  };
}

const readTraces = new WeakMap<ReadFacts, WeakMap<Trace, Trace>>();

/** The verdicts of a trace are cached, so this is always the same object. */
const withReads = (trace: Trace, reads: ReadFacts | undefined): Trace =>
  reads === undefined
    ? trace
    : readTraces.getOrInsert(reads, new WeakMap()).getOrInsertComputed(trace, () => ({ ...trace, reads }));

function heldLinksOf({ held = [], square: { hold } }: Observation, { spec }: Contract): Pick<NodeScenario, 'held'> {
  if (hold === undefined) return {};
  const heldArrows = hold.point.places.flatMap(({ contract, arrow }) => (contract.spec === spec ? arrow : []));
  return { held: held.map(({ from, to }) => ({ from: [from], to: [to], ms: hold.ms, heldArrows })) };
}

function unplayedOf({ unplayed }: Observation): Pick<Recording, 'objection'> {
  if (unplayed === undefined) return {};
  const note: Note = { kind: 'unplayed-scenario', text: `not played: ${unplayed.text}`, subjects: [unplayed.subject] };
  return { objection: (verdict) => withNotes(verdict, [note]) };
}

const withAccount = (scenario: NodeScenario, facts: FaultFacts | undefined): NodeScenario =>
  facts === undefined ? scenario : { ...scenario, struck: faultLines(facts), answers: clientsLine(facts) };

/** A fault that did not strike was not tried. One at a usual place blocks, but the other faults are still played. */
function unstruckOf({ unstruck, square }: Observation, contract: Contract): Pick<Recording, 'objection' | 'untried'> {
  if (unstruck === undefined) return {};
  const text = `${faultText(unstruck)} (that arrow did not come)`;
  const note: Note = {
    kind: 'unplayed-scenario',
    text: `not played: ${text}`,
    subjects: [`faults at ${unstruck.point.id}`],
  };
  const isPlanned = square.faults?.length === 1 && delayCount(square.schedule) === 0 && unstruck.isRare !== true;
  return isPlanned && !isSettled(note, contract)
    ? { objection: (verdict) => withNotes(verdict, [note]) }
    : { untried: text };
}

/** If a scenario has no line, as after a hang, the earlier ones may show why. */
const keptLogs = ({ outputs, history }: Observation, checked: readonly LogText[]): readonly LogText[] =>
  outputs ?? (history.own.isEmpty ? history.whole.read().logs : checked);

/** Whether what came after a scenario's end fails it. Nothing was waited for, so a message that is missing may be on its way. */
export function speaksAgainst(observation: Observation, drawn: Contract, system: System): boolean {
  const recording = recordingOf(observation, drawn, system);
  const isStray = hasNote(quickVerdict(drawn, recording), 'unknown-value');
  return observation.crash !== undefined || isStray || violatesWhateverFollows(drawn, recording);
}

/** Whether no later line can undo the scenario's violation. */
export const violatesWhateverFollows = (contract: Contract, recording: NodeRecording): boolean =>
  quickVerdict(contract, { ...recording, played: { ...recording.played, stuck: 'not over' } }).outcome === 'violates';

/** It also applies if the scenario has no run at all, as when a server hangs before its first line. */
const undecidedBy =
  (text: string): Objection =>
  (verdict) =>
    withFinding(verdict, { kind: 'missing-evidence', text });

/** A scenario that did less than it says blocks. It is only listed if its route is not drawn, or the binding accepts it. */
function shortfallOf(
  observation: Observation,
  contract: Contract,
  system: System,
): Pick<Recording, 'objection' | 'untried'> {
  const note = idleNote(observation, contract, system) ?? unreachedNote(observation, contract, system);
  if (note === undefined) return {};
  if (note.kind === 'untried' || isSettled(note, contract)) return { untried: note.text };
  // If the lines do not conform, the runs may not have been told apart.
  const objection: Objection = (verdict) =>
    isFailure(verdict)
      ? verdict
      : { ...undecidedBy(note.text)(verdict, contract), settlement: settlementOf([note], contract, verdict) };
  return { objection };
}

/** Whether the diagram draws no client, and the nodes have begun it before the first one came, as with an election. */
function needsNoClient({ opening, groups, logsIds }: Observation, contract: Contract, system: System): boolean {
  if (opening === undefined || logsIds || drawnRoutes(contract, system).some(({ from }) => from === undefined))
    return false;
  return quickCheck(contractFor(contract, groups), { trace: opening.read().trace, stuck: null }).instances.length > 0;
}

function idleNote(observation: Observation, contract: Contract, system: System): Note | undefined {
  const { runs, idleCount, started } = observation;
  if (idleCount === 0 || !started.includes(contract) || needsNoClient(observation, contract, system)) return undefined;
  const clients = runs.length === 1 ? 'the client' : `${idleCount} of ${runs.length} clients`;
  return {
    kind: 'unplayed-scenario',
    text: `${clients} started no run, although others did`,
    subjects: ['idle clients'],
  };
}

function unreachedNote(
  { square, hasReached, runs }: Observation,
  contract: Contract,
  system: System,
): Note | undefined {
  if (hasReached) return undefined;
  const text = `${square.schedule.name} (no message of ${runs.length} clients took that route)`;
  const isDrawn = drawnRoutes(contract, system).some(({ from, to }) => `${from}:${to}` === square.slowRoute);
  if (!isDrawn) return { kind: 'untried', text };
  return { kind: 'unplayed-scenario', text: `not played: ${text}`, subjects: [`slow ${square.slowRoute}`] };
}
