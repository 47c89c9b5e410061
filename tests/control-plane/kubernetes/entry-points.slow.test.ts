/** Every way to start a check prepares the trace alike, so no caller has to, and all get the same outcomes. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { check, checkStream, checkWithoutHints } from '../../../harness/checking/driver/index.ts';
import { checkProject, checkTogether, judge } from '../../../harness/checking/gate/index.ts';
import { failsWhateverFollows } from '../../../harness/grid/index.ts';
import { contractsOf, diagramsFor, loadDiagrams } from '../../../harness/cli/steps/diagrams.ts';
import { quickCheck } from '../../../harness/control-plane/grid/index.ts';
import type { Contract } from '../../../harness/core/contract/index.ts';
import { readTraceText, sourceOfTrace, type Trace } from '../../../harness/core/trace/index.ts';
import { judgeRun, type SpecVerdict } from '../../../harness/core/verdict/index.ts';
import { createMatcher } from '../../../harness/matcher/to-conform-to.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { isDeepRun } from '../../../harness/testing/jest/case-count.ts';
import { byteSourceOf } from '../../../harness/testing/generators/stream-cases.ts';
import { traceOf } from '../../operators/audit-logs.ts';
import { verdictOfResult } from '../../../harness/index.ts';

interface Case {
  readonly log: string;
  readonly spec: string;
  readonly binding?: string;
  readonly edit?: (text: string) => string;
}

const filesIn = (folder: string, pattern: RegExp): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => join(folder, file));

const POD = 'specs/create-pod/diagram.txt';
const WORKLOADS = 'specs/k8s-diagram-collection/diagrams.md';
const specFor = (log: string): string => (/deployment|replicaset/.test(log) ? WORKLOADS : POD);
const bound = (log: string, variant: string): Case => ({
  log,
  spec: specFor(log),
  binding: specFor(log).replace(/\w+$/, `${variant}.bindings.yaml`),
});

/** The files `repeat-*` are further runs of the same actions, so only a deep run has all of them. */
const NATIVE = isDeepRun ? /\.ndjson\.gz$/ : /^(?!repeat-(?:a2|d[2-5])).*\.ndjson\.gz$/;
const OPERATORS = 'tests/operators';
/** A kubelet whose request to the runtime is in no known words. It seems to be missing. */
const UNREAD: Case = {
  log: 'tests/control-plane/wordings/own-words/go/correct.jsonl',
  spec: POD,
  edit: (text) => text.replace(/"msg":"[^"]*"(?=.*"to":"docker)/g, '"msg":"frobnicate"'),
};
const CASES: readonly Case[] = [
  ...filesIn('tests/control-plane/kubernetes/recordings', NATIVE).map((log) => bound(log, 'kubernetes')),
  ...filesIn('tests/control-plane/kubernetes/recordings', /\.audit\.jsonl\.gz$/).map((log) => bound(log, 'audit')),
  ...filesIn('tests/control-plane/wordings', /\.json(?:l|\.gz)$/).flatMap((log) =>
    [POD, WORKLOADS].map((spec) => ({ log, spec })),
  ),
  ...filesIn(`${OPERATORS}/cases`, /(?<!route.)trace\.jsonl$|\.log\.gz$/).map((log) => ({
    log,
    spec: join(log, '../flow.mmd'),
  })),
  ...filesIn(`${OPERATORS}/planted-bugs/logs`, /\.log\.gz$/).map((log) => ({
    log,
    spec: `${OPERATORS}/planted-bugs/diagrams/${basename(log).startsWith('go') ? 'cache-create' : 'runnerpool'}.mmd`,
  })),
  UNREAD,
];

/** An alignment only explains a violation. */
const COMPLETE = { complete: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };
const isAudit = (text: string): boolean => text.includes('"auditID"');

const judged = (contracts: Contract[], checked: readonly SpecVerdict[]): unknown =>
  outcomesOf(judge({ contracts }, checked).run.specs);

/** Each gets the trace as it was read. */
const ENTRY_POINTS: Record<string, (contracts: Contract[], trace: Trace, text: string) => unknown> = {
  checkTogether: (contracts, trace) => judged(contracts, checkTogether(contracts, trace, COMPLETE)),
  checkWithoutHints: (contracts, trace) =>
    judged(contracts, checkProject(contracts, trace, COMPLETE, checkWithoutHints)),
  'the grid': (contracts, trace) =>
    judged(
      contracts,
      contracts.map((one) => quickCheck(one, { trace, stuck: null })),
    ),
  'a stream of events': async (contracts, trace) =>
    outcomesOf((await checkStream(contracts, sourceOfTrace(trace, 'log'), COMPLETE)).verdicts),
  'a stream of bytes': async (contracts, trace, text) => {
    const source = isAudit(text) ? sourceOfTrace(trace, 'log') : byteSourceOf(text, 'log', 10_007);
    return outcomesOf((await checkStream(contracts, source, COMPLETE)).verdicts);
  },
  "a stream's saved results": async (contracts, trace) => {
    const { results } = await checkStream(contracts, sourceOfTrace(trace, 'log'), COMPLETE);
    return outcomesOf(contracts.map((one, at) => verdictOfResult(one, results[at]!)));
  },
};

const outcomesOf = (verdicts: readonly SpecVerdict[]): string[] => verdicts.map(({ outcome }) => outcome);

async function load({ log, spec, binding, edit = (text) => text }: Case) {
  const bytes = readFileSync(log);
  const text = edit((log.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString());
  const lines = text.trim().split('\n');
  const trace = isAudit(text)
    ? traceOf(lines.map((line): unknown => JSON.parse(line)))
    : readTraceText(text, log).value;
  const diagrams = await loadDiagrams({ paths: [spec], config: false, ...(binding !== undefined && { binding }) });
  const contracts = contractsOf(await diagramsFor(trace, diagrams));
  return { text, trace, contracts, verdicts: contracts.map((contract) => check(contract, trace, COMPLETE)) };
}

const ROWS = CASES.map((one) => [one.edit ? 'an unread message' : one.log, one.spec, one] as const);

test.each(ROWS)('%s gets the outcomes of check for %s from every entry point', async (_log, _spec, one) => {
  const { text, trace, contracts, verdicts } = await load(one);
  expect(verdicts).not.toEqual([]);
  for (const [name, outcomesFrom] of Object.entries(ENTRY_POINTS))
    expect([name, await outcomesFrom(contracts, trace, text)]).toEqual([name, outcomesOf(verdicts)]);
});

// The matcher runs the CLI, which explains each failure. That takes seconds, so only a deep run gives it every trace.
test.each(ROWS.filter((_, at) => isDeepRun || at % 8 === 0))(
  '%s gets the outcome of check for %s from the matcher',
  async (_log, _spec, one) => {
    const { text, verdicts } = await load(one);
    const { exitCode } = judgeRun(verdicts);
    const options = one.binding === undefined ? {} : { binding: one.binding };
    // With `.not`, `pass` is false only for a violation. Without it, `pass` is true only for a pass.
    const { pass } = createMatcher(BUILT_CLI).call({ isNot: exitCode === 1 }, text, one.spec, options);
    expect(pass).toBe(exitCode === 0);
  },
);

// Equal outcomes would prove nothing if all were vacuous.
test.each([
  ['tests/control-plane/wordings/planes/go/traces/good-all.json.gz', 'conforms'],
  ['tests/control-plane/wordings/planes/go/traces/bad-notify-before-commit.json.gz', 'violates'],
  [`${OPERATORS}/planted-bugs/logs/go-ok1.log.gz`, 'conforms'],
  [`${OPERATORS}/planted-bugs/logs/go-secret-late.log.gz`, 'violates'],
])('%s is among them, and %s', async (log, outcome) => {
  const { verdicts } = await load(CASES.find((one) => one.log === log)!);
  expect(outcomesOf(verdicts)).toEqual([outcome]);
});

test('an unread message leaves the diagram inconclusive, and the grid does not wait for more events', async () => {
  const { trace, contracts, verdicts } = await load(UNREAD);
  expect(verdicts).toMatchObject([{ outcome: 'inconclusive', reason: expect.stringContaining('was not understood') }]);
  expect(failsWhateverFollows(contracts[0]!, { ...trace, ended: false })).toBe(true);
});

test('the grid waits for a run that has only begun', async () => {
  const { trace, contracts } = await load({ log: UNREAD.log, spec: POD });
  expect(failsWhateverFollows(contracts[0]!, { ...trace, events: trace.events.slice(0, 5), ended: false })).toBe(false);
});
