import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import { check, type Contract, type SpecVerdict, type Trace } from '../../../harness/index.ts';
import { caseCount } from '../../../harness/testing/jest/case-count.ts';
import { externalData } from '../../../harness/testing/jest/external-data.ts';
import { loadContract } from '../../specs/testing/load-specs.ts';
import { randomEdits, type Edit, type EditableLog } from './testing/others-edits.ts';
import { lockRecordOf, readLockServerLog, type LockRecord } from './testing/others-lock-server.ts';
import { identityOf, isSending, raftRecordOf, readRaftTrace, type RaftRecord } from './testing/others-raft.ts';

const SEED = 20240405;
/** The number of edits per log, not counting harmless ones. */
const EDITS = caseCount(20, 100);

/** The number of logs of each kind. A log with a single lock is one long instance, which is slow to check. */
const LOGS = caseCount(1, 2);

/** The lines of a log that another project publishes for its own checker. */
const linesOf = (name: string): readonly string[] =>
  gunzipSync(readFileSync(externalData(`oracles/${name}.gz`)))
    .toString()
    .split('\n');

const contractsOf = (folder: string): readonly Contract[] =>
  loadContract(
    `../harness/core/checker/others/${folder}/${folder}.md`,
    `../harness/core/checker/others/${folder}/${folder}.bindings.yaml`,
  );

const lockContracts = contractsOf('lock-server');
const raftContracts = contractsOf('raft');

function judge(contracts: readonly Contract[], trace: Trace): readonly SpecVerdict[] {
  return contracts.map((contract) => check(contract, trace));
}

const conforms = (contracts: readonly Contract[], trace: Trace): boolean =>
  contracts.every((contract) => check(contract, trace).outcome === 'conforms');

/** Summarizes a verdict: diagram name, outcome, and the number of instances, matched events and all events. */
const summaryOf = ({ spec, outcome, instances, counts }: SpecVerdict): readonly unknown[] => [
  spec.name,
  outcome,
  instances.length,
  counts.taken,
  counts.events,
];

interface Planted {
  readonly caught: number;
  /** Faults after which the log still conforms. */
  readonly missed: readonly string[];
  /** The number of harmless edits by reason, and those that were wrongly reported as violations. */
  readonly noFaults: ReadonlyMap<string, number>;
  readonly falseAlarms: readonly string[];
}

/** Applies random edits until `EDITS` of them are faults, and checks each edited log. */
function plantEdits(
  log: EditableLog,
  contracts: readonly Contract[],
  read: (lines: readonly string[], source: string) => Trace,
  whyNoFault: (edit: Edit) => string | null,
): Planted {
  const noFaults = new Map<string, number>();
  const [missed, falseAlarms]: [string[], string[]] = [[], []];
  let [faults, caught] = [0, 0];
  for (const edit of randomEdits(log, 3 * EDITS, SEED)) {
    if (faults === EDITS) break;
    const reason = whyNoFault(edit);
    const isCaught = !conforms(contracts, read(edit.lines, 'edited'));
    const told = `${edit.kind} in line ${edit.line}: ${edit.touched.join(' / ')}`;
    if (reason !== null) {
      noFaults.set(reason, (noFaults.get(reason) ?? 0) + 1);
      if (isCaught) falseAlarms.push(told);
      continue;
    }
    faults++;
    if (isCaught) caught++;
    else missed.push(told);
  }
  expect(faults).toBe(EDITS);
  return { caught, missed, noFaults, falseAlarms };
}

/** Prints a summary line for a log, followed by each missed fault. */
function tell(name: string, { caught, missed, noFaults }: Planted): void {
  const allowed = [...noFaults].map(([reason, count]) => `${count}: ${reason}`).join('; ') || 'none';
  console.info(
    [`${name}: ${caught} of ${EDITS} faults caught. Harmless edits: ${allowed}.`, ...missed].join('\n  missed: '),
  );
}

describe("a lock server's logs, written for another checker", () => {
  const HAPPY = [
    ['5_happy', 5, 25],
    ['1_happy', 1, 5],
  ] as const;

  test.each(HAPPY.slice(0, LOGS))(
    '%s conforms, and every request, grant, release and refusal matches an arrow',
    (name, locks, pairs) => {
      const trace = readLockServerLog(linesOf(`pobserve_lockserver/${name}.txt`), name);
      expect(judge(lockContracts, trace).map(summaryOf)).toEqual([
        ['The life of a lock', 'conforms', locks, 20_000, 20_000],
        ['A client and a lock', 'conforms', pairs, 20_000, 20_000],
        ['A request and its answer', 'conforms', 10_000, 20_000, 20_000],
      ]);
    },
  );

  /**
   * The lines where the error logs differ from the happy ones, apart from timestamps. 1_error has three inserted
   * replies: a second reply to a release that grants the now free lock; a refusal of a free lock before it is
   * requested; and a second reply to a release that says both done and held. 5_error has two changed replies: a held
   * lock is granted again, and a free one is released.
   */
  const FAULTS = [
    ['1_error', '1_happy', [1876, 11_066, 16_954], ['not-drawn', 'not-drawn', 'not-drawn']],
    ['5_error', '5_happy', [52, 502], ['repeated', 'repeated']],
  ] as const;

  test.each(FAULTS.slice(-LOGS))('%s violates at exactly the lines that are not in %s', (name, happy, ...rest) => {
    const [lines, kinds] = rest;
    const log = linesOf(`pobserve_lockserver/${name}.txt`);
    expect(newLines(log, linesOf(`pobserve_lockserver/${happy}.txt`))).toEqual(lines);
    const [life, client] = judge(lockContracts, readLockServerLog(log, name));
    expect([life?.outcome, client?.outcome]).toEqual(['violates', 'violates']);
    const blamed = normativeViolations(life);
    expect(blamed.map(({ event }) => event?.line)).toEqual(lines);
    expect(blamed.map(({ kind }) => kind)).toEqual(kinds);
    // Each client has its own first violation, at a fault that concerns it.
    for (const { event } of normativeViolations(client)) expect(lines).toContain(event?.line);
  });

  test.each(['5_happy', '1_happy'].slice(0, LOGS))(
    `of ${EDITS} single edits of %s, at least 95 % are caught`,
    (name) => {
      // Edit only the first 150 transactions, and check each edited log against all three diagrams.
      const lines = linesOf(`pobserve_lockserver/${name}.txt`).slice(0, 301);
      expect(conforms(lockContracts, readLockServerLog(lines, name))).toBe(true);
      const planted = plantEdits(
        { lines, isRecord: (line) => lockRecordOf(line) !== null, withWrongKey: withWrongLockKey },
        lockContracts,
        readLockServerLog,
        whyNoLockFault,
      );
      tell(name, planted);
      expect(planted.caught).toBeGreaterThanOrEqual(0.95 * EDITS);
      expect(planted.falseAlarms).toEqual([]);
    },
  );
});

const withoutTime = (line: string): string => line.slice(line.indexOf('MessageType='));

/** The line numbers of the records in `log` that are not in `other`, ignoring timestamps. */
function newLines(log: readonly string[], other: readonly string[]): readonly number[] {
  const known = new Set(other.map(withoutTime));
  return log.flatMap((line, index) =>
    lockRecordOf(line) !== null && !known.has(withoutTime(line)) ? [index + 1] : [],
  );
}

/**
 * The first violation of each instance, in log order. For a closed diagram it keeps all, since each is a separate
 * event.
 */
const normativeViolations = (verdict: SpecVerdict | undefined): SpecVerdict['instances'][number]['violations'] =>
  (verdict?.instances ?? [])
    .flatMap(({ reason, violations }) => (reason === 'closed diagram' ? violations : violations.slice(0, 1)))
    .sort((a, b) => (a.event?.line ?? 0) - (b.event?.line ?? 0));

const LOCK_KEYS = ['LockID', 'ClientID', 'TransactionID'] as const;

/** Changes a record's lock, client (there are five of each) or transaction. */
function withWrongLockKey(line: string, choice: number): string {
  const key = LOCK_KEYS[choice % 3] ?? 'LockID';
  return line.replace(new RegExp(`${key}=(\\d+)`), (_, value: string) => {
    const shift = 1 + (choice % 4);
    return `${key}=${key === 'TransactionID' ? Number(value) + shift : (Number(value) + shift) % 5}`;
  });
}

/**
 * Why an edit is harmless, or null. The diagrams order the events of one lock, so records of different locks may be
 * swapped.
 */
function whyNoLockFault({ kind, touched }: Edit): string | null {
  if (kind !== 'swap') return null;
  const [one, other] = touched.map((line): LockRecord | null => lockRecordOf(line));
  return one?.LockID === other?.LockID ? null : 'neighbours that are about different locks were exchanged';
}

describe('a trace of etcd raft, written for a model checker', () => {
  test('conforms, and 97 % of its messages match an arrow, with both ends where both are recorded', () => {
    const trace = readRaftTrace(linesOf('etcd_raft/example.ndjson'), 'example.ndjson');
    const verdicts = judge(raftContracts, trace);
    expect(verdicts.map(summaryOf)).toEqual([
      ['A follower', 'conforms', 8, 1614, 1787],
      ['A vote', 'conforms', 4, 8, 1787],
      ['A node and itself', 'conforms', 125, 125, 1787],
    ]);
    // The only unmatched events are the 40 requests that the network lost. 126 messages are recorded at one end only.
    const unanswerable = trace.events.filter(
      ({ event: { label, point } }) => point === 'send' && !label.endsWith('Resp'),
    );
    expect(unanswerable).toHaveLength(1787 - (1614 + 8 + 125));
    expect(trace.events.filter(({ event }) => event.receivedSeq !== undefined)).toHaveLength(1787 - 126);
  });

  test(`of ${EDITS} single edits, at least 95 % are caught`, () => {
    // In its first 1245 lines a leader is elected, nodes fail, and every request that arrived was answered.
    const lines = linesOf('etcd_raft/example.ndjson').slice(0, 1245);
    expect(conforms(raftContracts, readRaftTrace(lines, 'example.ndjson'))).toBe(true);
    // One fault is undetectable: attributing the receipt of a heartbeat reply to a node whose own reply was lost. All
    // heartbeat replies are equal, so the result is a valid log of another run.
    const unreceived = unreceivedIn(lines);
    const planted = plantEdits(
      { lines, isRecord: (line) => raftRecordOf(line) !== null, withWrongKey: withWrongRaftKey },
      raftContracts,
      readRaftTrace,
      (edit) => whyNoRaftFault(edit, unreceived),
    );
    tell('example.ndjson', planted);
    expect(planted.caught).toBeGreaterThanOrEqual(0.95 * EDITS);
    expect(planted.falseAlarms).toEqual([]);
  });
});

const RAFT_KEYS = ['from', 'to', 'term', 'index'] as const;

/** Changes the sender, receiver, term or index in one of a message's two records. */
function withWrongRaftKey(line: string, choice: number): string {
  const key = RAFT_KEYS[choice % 4] ?? 'from';
  const shift = 1 + (choice % 3);
  const message = line.indexOf('"msg":{');
  const wrong = line
    .slice(message)
    .replace(
      new RegExp(`("${key}":"?)(\\d+)`),
      (_, before: string, value: string) => `${before}${Number(value) + shift}`,
    );
  return line.slice(0, message) + wrong;
}

function unreceivedIn(lines: readonly string[]): ReadonlySet<string> {
  const unreceived = new Map<string, number>();
  for (const line of lines) {
    const record = raftRecordOf(line);
    if (record === null) continue;
    const identity = identityOf(record);
    unreceived.set(identity, (unreceived.get(identity) ?? 0) + (isSending(record) ? 1 : -1));
  }
  return new Set([...unreceived].flatMap(([identity, count]) => (count > 0 ? [identity] : [])));
}

/** The node that wrote a record. */
const writerOf = (record: RaftRecord): string => (isSending(record) ? record.msg.from : record.msg.to);

const isAnswer = ({ msg }: RaftRecord): boolean => msg.type.endsWith('Resp');

/**
 * Whether the follower wrote this record. Only its two records are ordered: the receipt of a request, and the reply.
 */
const isFollowersOwn = (record: RaftRecord): boolean => isAnswer(record) === isSending(record);

/** Why an edit is harmless, or null. Raft allows the network to lose and reorder messages. */
function whyNoRaftFault({ kind, touched }: Edit, unreceived: ReadonlySet<string>): string | null {
  const [one, other] = touched.map(raftRecordOf);
  if (one === null || one === undefined) return null;
  if (kind === 'swap' && other !== null && other !== undefined) {
    if (identityOf(one) === identityOf(other) && isSending(one) !== isSending(other)) return null;
    if (writerOf(one) !== writerOf(other)) return 'neighbours at different nodes were exchanged';
    return isFollowersOwn(one) && isFollowersOwn(other) ? null : 'the leader sent or received in another order';
  }
  const { from, to, type } = one.msg;
  if (from === to || type.startsWith('MsgVote')) return null;
  if (kind === 'drop' && isAnswer(one) && !isSending(one)) return 'an answer got lost on its way';
  if (!isSending(one) || !unreceived.has(identityOf(one))) return null;
  if (!isAnswer(one)) return 'an undelivered request was dropped or changed';
  const isToAnother = other?.msg.from !== from || other.msg.to !== to;
  return kind === 'drop' || isToAnother ? null : 'an undelivered reply was changed';
}
