import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { exchangesToSpans, type Exchange } from '../exchanges/index.ts';
import { spansToEvents } from '../../../sources/span-files/index.ts';
import { caseCount } from '../../../testing/index.ts';
import { check } from '../../../checking/driver/index.ts';

/** How a request shows its run: not at all, by a placeholder in its path, or by a token that the run's first one issued. */
type Evidence = 'none' | 'placeholder' | 'token';

interface Block {
  readonly kind: 'request' | 'challenge' | 'opt' | 'alt' | 'loop' | 'items';
  readonly evidence: readonly [Evidence, Evidence];
}

interface Request {
  readonly path: string;
  readonly status: number;
  readonly usesToken: boolean;
  readonly item?: string | undefined;
  /** It is drawn outside all fragments. */
  readonly isRequired: boolean;
}

const pathOf = (name: string, evidence: Evidence, album: string): string =>
  evidence === 'placeholder' ? `/albums/${album}/${name}` : `/${name}`;

function linesOf({ kind, evidence }: Block, name: string): string[] {
  const [a = '', b = ''] = evidence.map(
    (one, at) => `App->>Api: POST ${pathOf(`${name}${'ab'[at]!}`, one, '{album}')}`,
  );
  return {
    request: [a],
    challenge: [a, 'Api-->>App: 401', b, a, 'Api-->>App: 200'],
    opt: ['opt sometimes', a, b, 'end'],
    alt: ['alt this', a, 'else that', b, 'end'],
    loop: ['loop each', a, b, 'end'],
    items: ['loop each', a, `${b}/{uuid}`, 'end'],
  }[kind];
}

const hexOf = (number: number): string => `9f3c${String(number).padStart(6, '0')}a7e1b5`;

/** The requests of one pass through a block. `choice` selects the branch or the number of iterations. */
function requestsOf({ kind, evidence }: Block, name: string, run: number, choice: number): Request[] {
  const [a, b] = evidence.map((one, at): Request => ({
    path: pathOf(`${name}${'ab'[at]!}`, one, ['red', 'green', 'blue', 'pink', 'grey'][run]!),
    status: 200,
    usesToken: one === 'token',
    isRequired: kind === 'request' || kind === 'challenge',
  })) as [Request, Request];
  const items = Array.from({ length: choice }, (_, at) => hexOf(1000 * name.charCodeAt(0) + 10 * run + at));
  return {
    request: [a],
    challenge: [{ ...a, status: 401, usesToken: false }, b, a],
    opt: choice % 2 === 0 ? [] : [a, b],
    alt: [choice % 2 === 0 ? a : b],
    loop: items.flatMap(() => [a, b]),
    items: items.flatMap((item) => [
      { ...a, item },
      { ...b, path: `${b.path}/${item}` },
    ]),
  }[kind];
}

function exchangeOf(
  { path, status, usesToken, item }: Request,
  token: string,
  isIssuer: boolean,
  ms: number,
): Exchange {
  const body = { text: JSON.stringify({ id: item, ticket: isIssuer ? token : undefined }) };
  return {
    request: {
      method: 'POST',
      url: `http://api${path}${usesToken && !isIssuer ? `?ticket=${token}` : ''}`,
      headers: [],
    },
    response: { status, headers: [['content-type', 'application/json']], body },
    startMs: 1.7e12 + 100 * ms,
    endMs: 1.7e12 + 100 * ms + 20,
  };
}

const evidence = fc.constantFrom<Evidence>('none', 'placeholder', 'token');
const block = (...kinds: Block['kind'][]): fc.Arbitrary<Block> =>
  fc.record({ kind: fc.constantFrom(...kinds), evidence: fc.tuple(evidence, evidence) });
const anyBlocks = fc.array(block('request', 'challenge', 'opt', 'alt', 'loop', 'items'), { maxLength: 2 });

const recordings = fc
  .record({
    // Two required requests, so that a run without one of them is still visible.
    parts: fc.tuple(anyBlocks, block('request'), anyBlocks, block('request'), anyBlocks),
    choices: fc.array(fc.array(fc.nat(3), { minLength: 8, maxLength: 8 }), { minLength: 2, maxLength: 5 }),
    // Which of the first unfinished runs makes the next request. With `width` 1, the runs follow each other.
    turns: fc.array(fc.nat(59), { minLength: 60, maxLength: 60 }),
    width: fc.integer({ min: 1, max: 4 }),
    victim: fc.nat(),
  })
  .map(({ parts, choices, turns, width, victim }) => {
    const blocks = parts.flat();
    const names = blocks.map((_, at) => String.fromCharCode(103 + at));
    const runs = choices.map((own, run) => ({
      token: hexOf(run),
      hasIssued: false,
      pending: blocks.flatMap((one, at) => requestsOf(one, names[at]!, run, own[at]!)),
    }));
    const [exchanges, required]: [Exchange[], Exchange[]] = [[], []];
    for (let active = runs; active.length > 0; active = active.filter(({ pending }) => pending.length > 0)) {
      const run = active[turns[exchanges.length % turns.length]! % Math.min(width, active.length)]!;
      const request = run.pending.shift()!;
      const exchange = exchangeOf(request, run.token, request.usesToken && !run.hasIssued, exchanges.length);
      run.hasIssued ||= request.usesToken;
      exchanges.push(exchange);
      if (request.isRequired) required.push(exchange);
    }
    const text = ['sequenceDiagram', ...blocks.flatMap((one, at) => linesOf(one, names[at]!))].join('\n');
    return { text, exchanges, width, victim: required[victim % required.length] };
  });

function outcomeOf(text: string, exchanges: readonly Exchange[]): string {
  const contract = compileContract(readDocument(text, 'flow.mmd').value[0]!, []).value;
  const events = spansToEvents(exchangesToSpans(exchanges, 'flow.har'));
  return check(contract, { events, begun: true, ended: true }).outcome;
}

test('correct runs never violate in any interleaving, and a recording without a required request never passes', async () => {
  await fc.assert(
    fc.property(recordings, ({ text, exchanges, width, victim }) => {
      // Overlapping runs with little evidence may be inconclusive. Correct consecutive runs never are.
      const undecided = width === 1 ? [] : ['inconclusive'];
      expect(['conforms', ...undecided]).toContain(outcomeOf(text, exchanges));
      expect(['violates', 'inconclusive']).toContain(
        outcomeOf(
          text,
          exchanges.filter((one) => one !== victim),
        ),
      );
    }),
    { numRuns: caseCount(60, 2000), seed: 1 },
  );
});
