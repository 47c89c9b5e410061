import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { checkStream, withCheckedArrows } from '../../../checking/driver/index.ts';
import type { PartitionResult } from '../../../core/checker/index.ts';
import { verdictsOfShards } from '../../../checking/shards/index.ts';
import { judgeRun, type SpecVerdict } from '../../../core/verdict/index.ts';
import type { LockState } from '../../../core/contract/index.ts';
import { statusesOfTests } from '../recorders/index.ts';
import { allCalls, picks, type Pick } from '../testing/call-programs.ts';
import { project, type Project, type Test } from '../testing/call-suites.ts';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { readTestId } from '../lock-entries/index.ts';
import { sourceOfTrace } from '../../../core/trace/index.ts';
import { lockEntryOf } from './lock-entry.ts';

const RUNS = caseCount(40, 1_000);

const holds = (property: (pick: Pick) => Promise<void>): Promise<void> =>
  fc.assert(fc.property(fc.noBias(picks), property), { numRuns: RUNS });

/** The tests are spread over three files, and some in different files share a title. */
function projectInFiles(pick: Pick): Project {
  const ids = new Set<string>();
  return project(pick, (title) => {
    const file = `test/${pick(3)}.test.js`;
    const id = pick(3) === 0 && !ids.has(`${file}#works`) ? `${file}#works` : `${file}#${title}`;
    ids.add(id);
    return id;
  });
}

/** Records the tests that `ran`, in a project whose files have the tests that are `written`. */
async function resultOf(gate: Project, written: readonly Test[], ran: readonly Test[]): Promise<PartitionResult> {
  const files = Map.groupBy(
    written.map(({ name }) => readTestId(name)),
    ({ file = '' }) => file,
  );
  const statuses = statusesOfTests(
    gate.entry.paths.flatMap(({ tests }) => tests),
    new Set(ran.map(({ name }) => name)),
    {
      list: () => [...files.keys()],
      read: (file) =>
        files
          .get(file)
          ?.map(({ title }) => `test('${title}', () => {});`)
          .join('\n'),
    },
  );
  const source = sourceOfTrace(gate.traceOf(ran, statuses), 'calls');
  const { results } = await checkStream([gate.contractOf({ entry: gate.entry })], source, {});
  return JSON.parse(JSON.stringify(results[0])) as PartitionResult;
}

/** The verdict on some shards of the written tests. One shard is a plain check. */
async function verdictOf(
  gate: Project,
  written: readonly Test[],
  shards: readonly (readonly Test[])[],
  options: LockState = {},
): Promise<SpecVerdict> {
  const contract = gate.contractOf({ entry: gate.entry, ...options });
  const partitions = await Promise.all(shards.map((ran) => resultOf(gate, written, ran)));
  const results = partitions.map((partition) => ({ results: [{ partition, skipped: [] }] }));
  return withCheckedArrows(verdictsOfShards([contract], results)[0]!, contract, false);
}

/** One test no longer makes one of its calls. */
function withLostCall({ tests }: Project, pick: Pick) {
  const old = tests[pick(tests.length)]!;
  fc.pre(old.calls.length > 1);
  const { call } = old.calls[1 + pick(old.calls.length - 1)]!;
  const calls =
    pick(2) === 0
      ? old.calls.slice(
          0,
          old.calls.findIndex((made) => made.call === call),
        )
      : old.calls.filter((made) => !allCalls(call).includes(made.call));
  const victim = { ...old, calls };
  return { victim, label: `${call.name}()`, written: tests.map((one) => (one === old ? victim : one)) };
}

const summaryOf = (verdict: SpecVerdict) => ({
  outcome: verdict.outcome,
  partialRun: verdict.partialRun,
  arrows: verdict.arrows.map(({ status, callStatus, events }) => [status, callStatus, events]),
  coverage: verdict.coverage.percent,
  entry: lockEntryOf(verdict),
});

test('no subset of a passing suite fails the gate or changes the lock, and the verdict names the other tests', () =>
  holds(async (pick) => {
    const gate = projectInFiles(pick);
    const { tests, entry } = gate;
    const ran = tests.filter(() => pick(2) === 0);
    const locked = new Set(entry.paths.flatMap((path) => path.tests));
    const others = tests.filter((one) => !ran.includes(one) && locked.has(one.name)).map(({ name }) => name);
    const verdict = await verdictOf(gate, tests, [ran]);
    expect(judgeRun([verdict], undefined, others.length > 0 ? 100 : undefined).exitCode).toBe(0);
    expect(verdict.partialRun?.testsNotRun ?? []).toEqual(others.sort());
    expect(lockEntryOf(await verdictOf(gate, tests, [ran], { acceptsChanges: true }))?.paths).toEqual(entry.paths);
    const demanding = await verdictOf(gate, tests, [ran], { needsAllTests: true });
    expect(judgeRun([demanding]).exitCode === 0).toBe(others.length === 0);
  }));

test('a call that a running test has lost is reported at its arrow, whichever other tests run', () =>
  holds(async (pick) => {
    const gate = projectInFiles(pick);
    const { victim, label, written } = withLostCall(gate, pick);
    const ran = written.filter((one) => one === victim || pick(2) === 0);
    const { outcome, instances, arrows } = await verdictOf(gate, written, [ran]);
    const blamed = instances.flatMap(({ violations }) => violations.map(({ arrow }) => arrows[arrow!]!.text));
    expect([outcome, blamed]).toEqual(['violates', expect.arrayContaining([label])]);
  }));

test('merged shards give the verdict and the lock of the whole run, also after a lost call or a deleted test', () =>
  holds(async (pick) => {
    const gate = projectInFiles(pick);
    const changed = pick(2) === 0 ? gate.tests : withLostCall(gate, pick).written;
    const written = changed.filter(() => pick(5) > 0);
    const shards: Test[][] = [[], [], []];
    for (const one of written) shards[pick(3)]!.push(one);
    const whole = await verdictOf(gate, written, [written]);
    expect(whole.partialRun).toBeUndefined();
    expect(summaryOf(await verdictOf(gate, written, shards))).toEqual(summaryOf(whole));
    const updated = await verdictOf(gate, written, shards, { acceptsChanges: true });
    expect(summaryOf(updated)).toEqual(summaryOf(gate.gate(written, true)));
  }));
