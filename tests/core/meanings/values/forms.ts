/** Writes the runs of `table.ts` in each kind of trace that has fields. */
import { Readable } from 'node:stream';
import {
  check,
  checkStream,
  compileContract,
  mergeResults,
  openSpanSource,
  readBinding,
  readDocument,
  readTraceText,
  verdictOfResult,
  type Contract,
  type SpecVerdict,
} from '../../../../harness/index.ts';
import { valueOf } from '../diagram.ts';
import { checkOtlp, otlpLine, type SpanSketch } from '../forms/otlp.ts';
import { onlyVerdictOf } from '../forms/result.ts';
import type { Call, Fields, Spelling } from './table.ts';

type Run = readonly Call[];

export interface ValueForm {
  readonly name: string;
  readonly isLog?: true;
  /** The trace also has copies of the `correct` run. */
  readonly isLarge?: true;
  readonly check: (spelling: Spelling, run: Run, correct: Run) => SpecVerdict | Promise<SpecVerdict>;
}

const IN_BODIES = { request: 'http.request.body.', reply: 'http.response.body.' };

export const VALUE_FORMS: readonly ValueForm[] = [
  {
    name: 'plain events',
    isLog: true,
    check: (spelling, run) => checkText(contractOf(spelling), 'run.jsonl', plainEvents(run, 't')),
  },
  {
    name: 'a large trace of plain events',
    isLog: true,
    isLarge: true,
    async check(spelling, run, correct) {
      const bytes = Buffer.from(
        around(run, correct)
          .map((one, at) => plainEvents(one, `t${at}`))
          .join(''),
      );
      const source = { name: 'run.jsonl', bytes: () => Readable.from([bytes]) };
      return onlyVerdictOf(await checkStream([contractOf(spelling)], source, { batchEvents: 4, complete: true }));
    },
  },
  { name: 'spans', check: (spelling, run) => checkOtlp(contractOf(spelling), [otlpLine(spansOf(run), 0)]) },
  {
    name: 'a large trace of spans',
    isLarge: true,
    check(spelling, run, correct) {
      const lines = around(run, correct).map((one, position) => otlpLine(spansOf(one), position));
      return checkOtlp(contractOf(spelling), lines, { batchEvents: 4 });
    },
  },
  {
    name: 'HTTP exchanges',
    check: async (spelling, run) => onlyVerdictOf(await checkHar(contractOf(spelling, IN_BODIES), run)),
  },
  {
    name: 'a saved result of HTTP exchanges',
    async check(spelling, run) {
      const contract = contractOf(spelling, IN_BODIES);
      const { results } = await checkHar(contract, run);
      return verdictOfResult(
        contract,
        results.reduce((one, other) => mergeResults(one, other)),
      );
    },
  },
];

const around = (run: Run, correct: Run): Run[] => [correct, correct, correct, run, correct];

/** The contract of a spelling, whose expressions find fields behind these prefixes. */
export function contractOf({ diagram, binding }: Spelling, { request, reply } = { request: '', reply: '' }): Contract {
  const text = diagram.replace(/^ ?> /gmu, 'Shop->>Depot: ').replace(/^ ?< /gmu, 'Depot-->>Shop: ');
  const [first] = valueOf(readDocument(`sequenceDiagram\n${text}`, 'flow.mmd'));
  if (first === undefined) throw new Error(`${diagram} is no diagram`);
  const yaml = binding?.replace('{request}', request).replace('{reply}', reply);
  return valueOf(compileContract(first, yaml === undefined ? [] : valueOf(readBinding(yaml, 'flow.bindings.yaml'))));
}

const checkText = (contract: Contract, name: string, text: string): SpecVerdict =>
  check(contract, valueOf(readTraceText(text, name, { contracts: [contract] })), { complete: true });

const plainEvents = (run: Run, traceId: string): string =>
  run
    .flatMap(([path, request, reply]) => [
      { from: 'Shop', to: 'Depot', message: `POST /${path}`, traceId, ...request },
      { from: 'Depot', to: 'Shop', message: '200 OK', traceId, ...reply },
    ])
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');

function spansOf(run: Run): SpanSketch[] {
  const job = { service: 'Shop', name: 'job', kind: 'internal', isError: false, attributes: {} } as const;
  const calls = run.map(([path, request, reply], at): SpanSketch => {
    const http = { 'http.request.method': 'POST', 'url.path': `/${path}`, 'http.response.status_code': 200 };
    const attributes = { ...http, 'peer.service': 'depot', ...asAttributes({ ...request, ...reply }) };
    return {
      ...job,
      name: 'POST',
      kind: 'client',
      id: at + 2,
      parent: 1,
      start: 2 * at + 1,
      end: 2 * at + 2,
      attributes,
    };
  });
  return [{ ...job, id: 1, parent: undefined, start: 0, end: 100 }, ...calls];
}

const asAttributes = (fields: Fields): SpanSketch['attributes'] =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, typeof value === 'object' ? JSON.stringify(value) : value]),
  );

/** Checks a HAR file with these calls. */
export async function checkHar(
  contract: Contract,
  run: readonly (readonly [string, unknown?, unknown?])[],
): ReturnType<typeof checkStream> {
  const json = (body: unknown): object => ({ mimeType: 'application/json', text: JSON.stringify(body) });
  const entries = run.map(([path, body = {}, reply = {}], at) => ({
    startedDateTime: new Date(Date.UTC(2026, 0) + 100 * at + 1).toISOString(),
    time: 5,
    request: { method: 'POST', url: `http://depot/${path}`, headers: [], postData: json(body) },
    response: { status: 200, headers: [], content: json(reply) },
  }));
  const text = JSON.stringify({ log: { version: '1.2', entries } });
  const source = await openSpanSource([{ name: 'run.har', read: () => [Buffer.from(text)] }]);
  return checkStream([contract], source).finally(source.dispose);
}
