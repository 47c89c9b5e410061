/** The search of `fuzz --calls`: one run of the tests for each drawn asynchronous call, in which it returns late. */
import { timedRunsOf, type TimedCall, type TimedRun } from '../../calls/checker/index.ts';
import type { ContractMessage } from '../../../core/contract/index.ts';
import type { CallDelay } from '../conventions/index.ts';
import type { RequestPlan } from '../inject/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { failsAgain } from '../../../core/verdict/index.ts';
import type { Baseline } from './baseline.ts';
import { arrowOf, severityOf } from './board.ts';
import { judgeDelay, slackMs, type DelayResult } from './delayed-call.ts';
import { aroundFault } from './finding.ts';
import type { SearchOptions } from './search.ts';
import { ShrinkBudget } from './shrink-budget.ts';
import type { CallArrow, FaultCell, FaultFinding, FaultResult, FaultRun, FaultStep } from './types.ts';

export interface DelayOptions extends Pick<
  SearchOptions,
  'baselines' | 'saved' | 'mayRun' | 'shrinkRunsMax' | 'shrinkMs' | 'onFound' | 'onProgress'
> {
  /** The run without delays. */
  readonly trace: Trace;
  /** Runs the command once. `count` is the number of calls to expect delays for. Undefined ends the search. */
  readonly play: (delay: CallDelay, count: number) => Promise<FaultRun | undefined>;
}

/** A drawn call. `calls` are its asynchronous occurrences in `usual`, the runs without delays. */
interface Target {
  readonly baseline: Baseline;
  readonly message: ContractMessage;
  readonly arrow: CallArrow;
  readonly usual: readonly TimedRun[];
  readonly calls: readonly TimedCall[];
  cell: FaultCell;
}

type Judged = DelayResult & { readonly run: TimedRun; readonly call: TimedCall };

/** Together they keep a test within Mocha's default timeout of 2 s. */
const [DELAY_MAX_MS, DELAYS_PER_TEST] = [500, 3];
const DELAY_MARGIN_MS = 25;

/** Searches for a function call whose caller does not wait for it. */
export async function searchDelays(options: DelayOptions): Promise<FaultResult> {
  const { baselines, mayRun = () => true, shrinkRunsMax = Infinity } = options;
  const budget = new ShrinkBudget(shrinkRunsMax, options.shrinkMs);
  const saved = options.saved?.flat() ?? [];
  const targets = baselines.flatMap((baseline) => targetsOf(baseline, options.trace));
  const open = targets.filter(({ calls }) => calls.length > 0);
  open.sort((one, other) => savedDelayMs(other, saved) - savedDelayMs(one, saved));
  for (const target of open) target.cell = { ...target.cell, options: [`--runs ${open.length}`] };
  const runs = { saved: 0, single: 0, combined: 0, shrinking: 0 };
  const findings: FaultFinding[] = [];
  let [injected, isInterrupted] = [0, false];
  for (const [done, target] of open.entries()) {
    const savedMs = savedDelayMs(target, saved);
    if (savedMs === 0 && !mayRun(runs.single)) break;
    const delay = delayOf(target, savedMs);
    const play = async (phase: keyof typeof runs): Promise<Judged[] | undefined> => {
      options.onProgress?.({ phase, done, total: open.length, violations: findings.length });
      const played = await options.play(delay, target.calls.length);
      runs[phase] += 1;
      return played && judgeAll(target, played.trace);
    };
    const results = await play(savedMs === 0 ? 'single' : 'saved');
    isInterrupted = results === undefined;
    if (results === undefined) break;
    const [worst] = results;
    const { status = 'inconclusive', reason = 'no delayed call was recorded; the tests may have crashed' } =
      worst ?? {};
    injected += results.length;
    target.cell = {
      fault: 'delay',
      status,
      reason,
      requests: results.filter((one) => one.status !== 'inconclusive').length,
    };
    if (worst?.status !== 'violated') continue;
    await options.onFound?.(findingOf(target, worst, false));
    const repeats = await failsAgain(
      async () => (await budget.spend(() => play('shrinking')))?.[0]?.status === 'violated',
    );
    findings.push(findingOf(target, worst, repeats === true));
  }
  const tables = baselines.map((baseline) => ({
    name: baseline.verdict.spec.name,
    file: baseline.verdict.spec.file,
    participants: baseline.drawing.contract.lifelines.map(({ label }) => label),
    instances: baseline.verdict.instances.length + (baseline.verdict.unlisted ?? 0),
    rows: targets.filter((one) => one.baseline === baseline).map(({ arrow, cell }) => ({ arrow, cells: [cell] })),
  }));
  const doubts = baselines.flatMap(({ verdict: { spec, outcome, reason = 'see "check --calls"' } }) =>
    outcome === 'inconclusive' ? `${spec.name} is inconclusive without delays: ${reason}` : [],
  );
  const isUnclear = doubts.length > 0 || targets.some(({ cell }) => cell.status === 'inconclusive');
  const unviolated = isInterrupted ? 'incomplete' : isUnclear ? 'inconclusive' : injected > 0 ? 'conforms' : 'vacuous';
  return { outcome: findings.length > 0 ? 'violates' : unviolated, runs, injected, tables, findings, warnings: doubts };
}

function targetsOf(baseline: Baseline, trace: Trace): Target[] {
  const { drawing, verdict } = baseline;
  const { messages, runs } = timedRunsOf(drawing.contract, trace);
  const usual = runs.filter(({ instance }) => instance?.outcome === 'conforms');
  return messages.map((message) => {
    const made = usual.flatMap(({ calls }) => calls.filter((call) => call.message === message.index));
    const calls = made.filter(({ node: { call } }) => call.delayMs !== undefined && call.callerFile !== undefined);
    const reason =
      made.length === 0
        ? (verdict.arrows[message.drawn]?.reason ?? 'no conforming test makes this call')
        : calls.length > 0
          ? 'the search ended first'
          : made.some(({ node }) => node.call.callerFile !== undefined)
            ? 'it is synchronous in these tests: it returns no plain promise or coroutine'
            : 'a request or a call by a framework cannot be delayed; if it is neither, name its function in the binding';
    // A synchronous mock may stand for an asynchronous function.
    const isImpossible =
      made.length > 0 && made.every(({ node: { call } }) => call.file !== undefined && call.delayMs === undefined);
    const cell = { fault: 'delay', status: 'not-reached', reason, requests: 0, isImpossible } as const;
    return { baseline, message, arrow: arrowOf(drawing, message), usual, calls, cell };
  });
}

function delayOf({ calls }: Target, savedMs: number): CallDelay {
  const sites = calls
    .map(({ node }) => node.call)
    .map(({ callerFile, callerLine, name }) => ({ callerFile, callerLine, name }));
  const neededMs = calls.reduce((most, call) => Math.max(most, slackMs(call) * 1.25 + DELAY_MARGIN_MS), savedMs);
  return {
    sites: [...new Map(sites.map((site) => [JSON.stringify(site), site])).values()],
    delayMs: Math.min(Math.ceil(neededMs), DELAY_MAX_MS),
    callsMax: DELAYS_PER_TEST,
  };
}

/** The result of each delayed call, the worst first. */
function judgeAll({ baseline: { drawing }, message, usual }: Target, trace: Trace): Judged[] {
  const results = timedRunsOf(drawing.contract, trace).runs.flatMap((run) => {
    const sameTest = usual.filter(({ test }) => test === run.test);
    return run.calls
      .filter((call) => sameTest.length > 0 && call.message === message.index && (call.node.call.delayMs ?? 0) > 0)
      .map((call) => ({ run, call, ...judgeDelay(drawing, run, call, sameTest) }));
  });
  return results.sort((one, other) => severityOf(other.status) - severityOf(one.status));
}

/** A saved delay names its arrow by text, so that it survives edits of the code and of the diagram. */
function planOf({ baseline: { drawing }, arrow: { index, from, text } }: Target, delayMs: number): RequestPlan {
  const occurrence = drawing.contract.drawn.slice(0, index + 1).filter((one) => one.text === text).length;
  const call = { service: from, protocol: 'function', label: text, occurrence } as const;
  return { request: { entry: drawing.contract.spec.name, ordinal: 1 }, faults: [{ kind: 'delay', delayMs, call }] };
}

/** The delay of a saved finding on this arrow, or 0. */
function savedDelayMs(target: Target, saved: readonly RequestPlan[]): number {
  const delays = saved.flatMap(({ faults }) =>
    faults.flatMap((fault) => (fault.kind === 'delay' ? fault.delayMs : [])),
  );
  const texts = saved.map((plan) => JSON.stringify(plan));
  return delays.find((delayMs) => texts.includes(JSON.stringify(planOf(target, delayMs)))) ?? 0;
}

function findingOf(target: Target, judged: Judged, isConfirmed: boolean): FaultFinding {
  const { drawing } = target.baseline;
  const { delayMs = 0, callerFile, callerLine } = judged.call.node.call;
  const test = judged.run.test === undefined ? '' : `, in the test "${judged.run.test}"`;
  const text = `${drawing.quote(target.message)}: delayed by ${delayMs} ms at ${callerFile}:${callerLine}${test}`;
  return {
    spec: drawing.contract.spec.name,
    kind: 'violation',
    message: judged.reason,
    hint: 'await the call before going on; if nothing needs to wait for it, draw it with -) or in a par',
    faults: [{ kind: 'delay', arrow: target.arrow, text }],
    otherFaults: [],
    plans: [planOf(target, delayMs)],
    isConfirmed,
    participants: drawing.contract.lifelines.map(({ label }) => label),
    steps: stepsOf(target, judged),
  };
}

function stepsOf({ baseline: { drawing } }: Target, { run, call, culprit }: Judged): FaultStep[] {
  const startMs = run.calls[0]?.node.start.event.time ?? 0;
  const steps = run.calls.flatMap(({ message, node }) => {
    const { from = null, to = null } = drawing.contract.messages[message] ?? {};
    return [node.start, node.end ?? []].flat().map(({ event: { seq, kind, label, time = 0 } }) => {
      const isReply = kind === 'reply';
      const step: FaultStep = {
        from: drawing.nameOf(isReply ? to : from),
        to: drawing.nameOf(isReply ? from : to),
        kind: isReply ? 'reply' : 'call',
        label,
        timeMs: Math.round(time - startMs),
        ...(node === call.node && !isReply && { fault: `returns ${node.call.delayMs} ms late` }),
        ...(seq === culprit && { problem: 'out of order' }),
      };
      return { seq, step };
    });
  });
  return aroundFault(steps.sort((one, other) => one.seq - other.seq).map(({ step }) => step));
}
