/** Runs several requests, plants one fault, adds heartbeats, and cuts the log. */
import { sendBatches } from './batches.ts';
import type { Block } from './block.ts';
import { Dice, itemAt } from './dice.ts';
import { entriesOf, MEMBERS, PEERS, type Entry, type Fault, type Flag, type Message } from './model.ts';
import { runProgram } from './programs.ts';
import type { Request, RequestSetup } from './request.ts';

/** Everything that determines an execution. */
export interface Scenario {
  readonly seed: string;
  readonly blocks: readonly Block[];
  readonly flags: readonly Flag[];
  /** The number of each request, which decides its values and delays. */
  readonly requests: readonly number[];
  /** `place` chooses among the places that the request has for the fault. */
  readonly fault?: { readonly name: Fault; readonly request: number; readonly place: number };
}

/** The largest share of a log that is cut off at each end. */
const CUT_MAX = 0.4;
const FIRST_APPENDED = 100;

/**
 * The log of a scenario, or undefined if it would not prove the fault. Correct requests with new IDs follow the
 * others, until they have sent `appendedMessages`.
 */
export function execute(scenario: Scenario, appendedMessages = 0): Entry[] | undefined {
  const requests = runRequests(scenario, appendedMessages);
  const all = entriesOf([
    ...requests.flatMap(({ messages }) => messages),
    ...sendBatches(requests.flatMap(({ queue }) => queue)),
    ...heartbeats(scenario, endOf(requests)),
  ]);
  const log = cut(scenario, all);
  if (!log.some(({ end }) => end === 'send')) return undefined;
  const { fault } = scenario;
  if (fault === undefined) return log;
  const faulty = requests.find(({ setup }) => setup.number === fault.request);
  if (faulty === undefined || !possibleFaults(scenario, fault.request).includes(fault.name)) return undefined;
  const isWhole = log.length === all.length || covers(log, faulty);
  return isWhole && isVisible(fault.name, scenario.flags, log) ? log : undefined;
}

/** Each fault that a request can have, once for each of its places. */
export function possibleFaults({ blocks, seed, flags }: Scenario, number: number): Fault[] {
  const faults: Fault[] = [];
  const hasFault = (fault: Fault): boolean => {
    faults.push(fault);
    return false;
  };
  runProgram(blocks, { seed, flags, number, jobId: '', start: 0, hasFault });
  return faults;
}

function runRequests(scenario: Scenario, appendedMessages: number): Request[] {
  const { blocks, seed, flags } = scenario;
  const requests: Request[] = [];
  const run = (number: number, reusable: readonly Request[]): Request => {
    const start = startOf(scenario, number, requests);
    const jobId = freeId(reusable, start) ?? `j${number}`;
    const request = runProgram(blocks, { seed, flags, number, jobId, start, hasFault: faultsOf(scenario, number) });
    requests.push(request);
    return request;
  };
  for (const number of scenario.requests) run(number, flags.includes('reused-ids') ? requests : []);
  let appended = 0;
  while (appended < appendedMessages) appended += run(FIRST_APPENDED + requests.length, []).messages.length;
  return requests;
}

const endOf = (requests: readonly Request[]): number => Math.max(0, ...requests.map(({ end }) => end));

/** Requests overlap in groups of the scenario's size, so an appended request overlaps none of the original ones. */
function startOf({ seed, flags, requests }: Scenario, number: number, earlier: readonly Request[]): number {
  const dice = new Dice(seed, 'start', number);
  const beginsGroup = earlier.length % requests.length === 0;
  const waitsForId = flags.includes('reused-ids') && dice.chance(0.4);
  if (beginsGroup || waitsForId || !flags.includes('overlap')) return endOf(earlier) + 1;
  return itemAt(earlier, -1).setup.start + dice.real(8);
}

function freeId(earlier: readonly Request[], time: number): string | undefined {
  const inUse = new Set(earlier.filter(({ end }) => end >= time).map(({ setup }) => setup.jobId));
  return earlier.map(({ setup }) => setup.jobId).find((jobId) => !inUse.has(jobId));
}

function faultsOf(scenario: Scenario, number: number): RequestSetup['hasFault'] {
  const { fault } = scenario;
  if (fault?.request !== number) return () => false;
  const places = possibleFaults(scenario, number).filter((name) => name === fault.name).length;
  let place = -1;
  return (name) => {
    if (name !== fault.name) return false;
    place++;
    return place === fault.place % places;
  };
}

function* heartbeats({ seed, flags }: Scenario, end: number): Generator<Message> {
  if (!flags.includes('heartbeats')) return;
  const dice = new Dice(seed, 'heartbeats');
  const text = flags.includes('equal-replies') ? 'Ack' : 'Pong';
  for (let sent = 2; sent < end; sent += 5 + dice.real(20)) {
    const peer = dice.pick(PEERS);
    const answered = sent + 1.1 + dice.real(5);
    yield { from: 'Hub', to: peer, text: 'Ping', fields: {}, sent, received: sent + 1 };
    yield { from: peer, to: 'Hub', text, fields: {}, sent: answered, received: answered + 1 };
  }
}

function cut({ seed, flags }: Scenario, log: readonly Entry[]): Entry[] {
  const dice = new Dice(seed, 'cut');
  const start = Math.ceil(dice.real(CUT_MAX) * log.length);
  const end = Math.ceil((1 - dice.real(CUT_MAX)) * log.length);
  return log.slice(flags.includes('cut-start') ? start : 0, flags.includes('cut-end') ? end : log.length);
}

const covers = (log: readonly Entry[], { setup, end }: Request): boolean =>
  itemAt(log, 0).time < setup.start && end < itemAt(log, -1).time;

function isVisible(fault: Fault, flags: readonly Flag[], log: readonly Entry[]): boolean {
  // No checker can miss a member that the log never mentions.
  if (fault === 'skip-member') return log.some(({ message }) => message.to === MEMBERS[0]);
  // A trace ID takes precedence over an ID that the arrow does not draw.
  if (fault === 'other-id') return !(flags.includes('trace-ids') && flags.includes('id-drawn-once'));
  return true;
}
