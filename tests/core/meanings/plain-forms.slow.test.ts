/** A native trace and its plain form get the same verdict, however they are delivered. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, checkStream, compileContract, readDocument, readTraceText } from '../../../harness/index.ts';
import type { Contract, SpecVerdict, TraceEvent } from '../../../harness/index.ts';
import { traceText } from '../../../harness/matcher/trace-text.ts';
import { pollTrace } from '../../../harness/sources/endpoint/index.ts';

type Message = Pick<TraceEvent, 'from' | 'to' | 'label' | 'kind' | 'traceId'>;

/** A message with the times of its two ends. Without a receipt it is lost. */
interface Timed extends Message {
  readonly sent: number;
  readonly received: number | undefined;
}

/** Each diagram with a correct run. `AB save?` is a call, `BA saved!` its reply, and any other message is one-way. */
const PROTOCOLS = [
  ['A->>B: write; B-->>A: stored; A-)C: commit', 'AB write?, BA stored!, AC commit'],
  [
    'A->>B: post; par; B->>C: load; C-->>B: row; and; B->>D: count; D-->>B: total; end; B-->>A: 201 Created',
    'AB post?, BC load?, BD count?, DB total!, CB row!, BA 201 Created!',
  ],
  [
    'A->>B: prepare; alt; B-->>A: vote yes; A-)B: commit; else; B-->>A: vote no; A-)B: abort; end',
    'AB prepare?, BA vote yes!, AB commit',
  ],
  ['A-)B: open; loop; B-)C: item; end; B-)A: closed', 'AB open, BC item, BC item, BA closed'],
] as const;

const FAULTS = ['none', 'none', 'drop', 'swap', 'repeat', 'other text', 'late', 'lost', 'noise'] as const;
type Fault = readonly [(typeof FAULTS)[number], number];

const contractOf = (arrows: string): Contract =>
  compileContract(readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value[0]!, []).value;

const messageOf = (text: string): Message => ({
  from: text[0]!,
  to: text[1]!,
  label: text.slice(3).replace(/[?!]$/, ''),
  kind: text.endsWith('?') ? 'call' : text.endsWith('!') ? 'reply' : 'async',
});

function withFault(run: readonly Message[], [fault, at]: Fault): readonly Message[] {
  const [own, next] = [run[at]!, run[at + 1]];
  if (fault === 'drop') return run.toSpliced(at, 1);
  if (fault === 'swap' && next !== undefined) return run.toSpliced(at, 2, next, own);
  if (fault === 'repeat') return run.toSpliced(at, 0, own);
  if (fault === 'noise') return run.toSpliced(at, 0, { ...own, kind: 'async', label: 'heartbeat' });
  return fault === 'other text' ? run.with(at, { ...own, label: 'something else' }) : run;
}

/** The runs overlap. The first is correct, so the trace uses each of its texts. */
function timedOf(correct: string, faults: readonly Fault[], hasReceipts: boolean): readonly Timed[] {
  const run = correct.split(', ').map(messageOf);
  return [['none', 0] as const, ...faults].flatMap(([fault, place], number) => {
    const at = place % run.length;
    return withFault(run, [fault, at]).map((message, step) => {
      const sent = 100 * step + number;
      const delay = fault === 'late' && step === at && hasReceipts ? 120 : 10;
      const isLost = fault === 'lost' && step === at && hasReceipts;
      return { ...message, traceId: `t${number}`, sent, received: isLost ? undefined : sent + delay };
    });
  });
}

const withMarkers = (records: readonly object[]): readonly object[] => [{ kind: 'begin' }, ...records, { kind: 'end' }];

function nativeOf(timed: readonly Timed[], hasReceipts: boolean): readonly object[] {
  return timed
    .toSorted((a, b) => a.sent - b.sent)
    .map(({ sent, received, ...message }) => ({
      ...message,
      seq: sent,
      ...(received === undefined ? { kind: 'lost' } : hasReceipts && { receivedSeq: received }),
    }));
}

function plainOf(timed: readonly Timed[], hasReceipts: boolean): readonly object[] {
  const ends = timed.flatMap(
    ({ from, to, label: message, traceId, sent, received }): { at: number; event: object }[] => {
      if (!hasReceipts) return [{ at: sent, event: { from, to, message, traceId } }];
      // Without an ID, nothing would show that a message has overtaken an equal one.
      const event = { from, to, message, traceId, messageId: sent };
      const receipts = received === undefined ? [] : [{ at: received, event: { ...event, kind: 'receive' } }];
      return [{ at: sent, event: { ...event, kind: 'send' } }, ...receipts];
    },
  );
  return ends.toSorted((a, b) => a.at - b.at).map(({ event }) => event);
}

const PAGE_SIZE = 7;
let served: readonly object[] = [];
const server = createServer(({ url = '' }, response) => {
  const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
  const from = Number(searchParams.get('after') ?? searchParams.get('from'));
  const page = served.slice(from, from + PAGE_SIZE);
  const isLinked = pathname === '/link/trace';
  if (isLinked && from + PAGE_SIZE < served.length) response.setHeader('link', `<?from=${from + PAGE_SIZE}>; rel=next`);
  response.end(JSON.stringify({ events: isLinked ? page : page.map((one, at) => ({ seq: from + at + 1, ...one })) }));
});
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => void server.close());

const outcomesOf = (verdict: SpecVerdict | undefined): readonly string[] =>
  (verdict?.instances ?? []).map(({ key, outcome }) => `${Object.values(key).join()} ${outcome}`).sort();

async function plainVerdicts(
  contract: Contract,
  records: readonly object[],
): Promise<Record<string, SpecVerdict | undefined>> {
  const text = JSON.stringify(records);
  const source = { name: 't', bytes: () => Readable.from([Buffer.from(text)]) };
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const poll = async (path: string): Promise<SpecVerdict> =>
    check(contract, (await pollTrace(url + path, { intervalMs: 0 })).value);
  served = records;
  return {
    file: check(contract, readTraceText(text, 't').value),
    'large file': (await checkStream([contract], source, { listAll: true })).verdicts[0],
    'linked pages': await poll('/link'),
    'pages after a seq': await poll('/after'),
    matcher: check(contract, readTraceText(traceText(records), 't').value),
  };
}

test.each([false, true])(
  'a native trace and its plain form get the same verdict (receipts: %s)',
  async (hasReceipts) => {
    const seen = new Set<string>();
    const faults = fc.array(fc.tuple(fc.constantFrom(...FAULTS), fc.nat(11)), { minLength: 1, maxLength: 4 });
    const contracts = PROTOCOLS.map(([arrows, run]) => [contractOf(arrows), run] as const);
    const property = fc.property(fc.nat(PROTOCOLS.length - 1), faults, async (protocol, chosen) => {
      const [contract, run] = contracts[protocol]!;
      const timed = timedOf(run, chosen, hasReceipts);
      const native = check(
        contract,
        readTraceText(JSON.stringify(withMarkers(nativeOf(timed, hasReceipts))), 't').value,
      );
      seen.add(native.outcome);
      for (const [form, verdict] of Object.entries(
        await plainVerdicts(contract, withMarkers(plainOf(timed, hasReceipts))),
      ))
        expect([form, verdict?.outcome, outcomesOf(verdict)]).toEqual([form, native.outcome, outcomesOf(native)]);
    });
    await fc.assert(property, { seed: 1, numRuns: process.env['ASDRAWN_DEEP'] === undefined ? 40 : 1_000 });
    expect([...seen].sort()).toEqual(['conforms', 'violates']);
  },
  300_000,
);
