/** Writes the runs of `table.ts` in each kind of trace that has fields and times. */
import { Readable } from 'node:stream';
import {
  check,
  checkStream,
  mergeResults,
  openSpanSource,
  readTraceText,
  verdictOfResult,
  type Contract,
  type SpecVerdict,
  type StreamOptions,
} from '../../../../harness/index.ts';
import { valueOf } from '../diagram.ts';
import { onlyVerdictOf } from '../forms/result.ts';
import type { Call, RuleCase } from './table.ts';

type Runs = RuleCase['runs'];
type Check = (contract: Contract, runs: Runs, options: { complete: boolean }) => SpecVerdict | Promise<SpecVerdict>;

const START_MS = Date.UTC(2026, 0);
const isoOf = (ms: number): string => new Date(START_MS + ms).toISOString();

export const RULE_FORMS: Readonly<Record<string, Check>> = {
  'plain events': (contract, runs, options) => checkText(contract, 'run.jsonl', plainEvents(runs), options),
  'native events': (contract, runs, options) => checkText(contract, 'run.jsonl', nativeEvents(runs), options),
  'log lines': (contract, runs, options) => checkText(contract, 'run.log', logLines(runs), options),
  async 'a large trace of plain events'(contract, runs, options) {
    const source = { name: 'run.jsonl', bytes: () => Readable.from([Buffer.from(plainEvents(runs))]) };
    return onlyVerdictOf(await checkStream([contract], source, { ...options, batchEvents: 2 }));
  },
  spans: async (contract, runs, options) => onlyVerdictOf(await checkSpans(contract, zipkinSpans(runs), options)),
  'a large trace of spans': async (contract, runs, options) =>
    onlyVerdictOf(await checkSpans(contract, zipkinSpans(runs), { ...options, batchEvents: 2 })),
  'HTTP exchanges': async (contract, runs, options) => onlyVerdictOf(await checkSpans(contract, harOf(runs), options)),
  async 'a saved result of HTTP exchanges'(contract, runs, options) {
    const { results } = await checkSpans(contract, harOf(runs), options);
    const merged = results.reduce((one, other) => mergeResults(one, other));
    return verdictOfResult(contract, merged);
  },
};

const checkText = (contract: Contract, name: string, text: string, options: StreamOptions & { complete: boolean }) =>
  check(contract, valueOf(readTraceText(text, name, { contracts: [contract] })), options);

async function checkSpans(contract: Contract, json: unknown, options: StreamOptions): ReturnType<typeof checkStream> {
  const source = await openSpanSource([{ name: 'run.json', read: () => [Buffer.from(JSON.stringify(json))] }]);
  return checkStream([contract], source, options).finally(source.dispose);
}

/** The calls of all runs, each with the ID of its run and one of its own. */
const callsOf = (runs: Runs): (Call & { readonly run: number; readonly id: string })[] =>
  runs.flatMap((calls, run) =>
    calls.map((call, at) => ({
      ...call,
      run,
      id: `${run}f${at}`,
      fields: { ...call.fields, jobId: `job-${run}-7f3a` },
    })),
  );

/** One line for each call and each reply, in the order of their times. */
function linesOf(
  runs: Runs,
  write: (call: ReturnType<typeof callsOf>[number], ms: number, isReply: boolean) => string,
): string {
  return callsOf(runs)
    .flatMap((call) =>
      [call.atMs, call.atMs + call.takesMs].map((ms, end) => ({ ms, text: write(call, ms, end === 1) })),
    )
    .sort((one, other) => one.ms - other.ms)
    .map(({ text }) => `${text}\n`)
    .join('');
}

const plainEvents = (runs: Runs): string =>
  linesOf(runs, ({ path, fields, id }, ms, isReply) =>
    JSON.stringify(
      isReply
        ? {
            from: 'Depot',
            to: 'Shop',
            message: '200',
            status: 200,
            time: isoOf(ms),
            replyTo: id,
            jobId: fields['jobId'],
          }
        : { from: 'Shop', to: 'Depot', message: `POST /${path}`, time: isoOf(ms), id, ...fields },
    ),
  );

const nativeEvents = (runs: Runs): string =>
  linesOf(runs, ({ path, fields: attributes, id }, time, isReply) =>
    JSON.stringify(
      isReply
        ? { from: 'Depot', to: 'Shop', kind: 'reply', label: '200', status: 200, time, replyTo: id }
        : { from: 'Shop', to: 'Depot', kind: 'call', label: `POST /${path}`, time, id, attributes },
    ),
  );

const logLines = (runs: Runs): string =>
  linesOf(runs, ({ path, fields }, ms, isReply) => {
    const pairs = Object.entries(isReply ? { jobId: fields['jobId'] } : fields).map((pair) => pair.join('='));
    return [isoOf(ms), 'INFO', isReply ? `${path} answered 200` : `POST /${path}`, ...pairs].join(' ');
  });

function zipkinSpans(runs: Runs): object[] {
  const spanOf = (run: number, id: string, atMs: number, takesMs: number): object => ({
    traceId: String(run + 1).padStart(16, 'a'),
    id: id.padStart(16, 'b'),
    timestamp: (START_MS + atMs) * 1000,
    duration: takesMs * 1000,
    localEndpoint: { serviceName: 'shop' },
  });
  const jobs = runs.map((calls, run) => {
    const [startMs, endMs] = [Number(calls[0]?.atMs), Math.max(...calls.map(({ atMs, takesMs }) => atMs + takesMs))];
    return { ...spanOf(run, `${run}e`, startMs, endMs - startMs + 10), name: 'job' };
  });
  const calls = callsOf(runs).map(({ run, id, path, atMs, takesMs, fields }) => ({
    ...spanOf(run, id, atMs, takesMs),
    parentId: `${run}e`.padStart(16, 'b'),
    kind: 'CLIENT',
    name: 'POST',
    remoteEndpoint: { serviceName: 'depot' },
    tags: { 'http.method': 'POST', 'http.target': `/${path}`, 'http.status_code': '200', ...fields },
  }));
  return [...jobs, ...calls];
}

function harOf(runs: Runs): object {
  const json = (body: unknown): object => ({ mimeType: 'application/json', text: JSON.stringify(body) });
  const entries = callsOf(runs)
    .sort((one, other) => one.atMs - other.atMs)
    .map(({ path, atMs, takesMs, fields }) => ({
      startedDateTime: isoOf(atMs),
      time: takesMs,
      request: { method: 'POST', url: `http://depot/${path}`, headers: [], postData: json(fields) },
      response: { status: 200, headers: [], content: json(path === 'open' ? { jobId: fields['jobId'] } : {}) },
    }));
  return { log: { version: '1.2', entries } };
}
