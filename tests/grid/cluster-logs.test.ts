// What the logs of real servers need. Each true log has a false neighbor.
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readBinding, readDocument, readTraceTexts } from '../../harness/index.ts';
import { faultRecordOf, type FaultClient } from '../../harness/core/trace/index.ts';

interface Flow {
  readonly arrows: string;
  /** By label. */
  readonly phrases: Readonly<Record<string, string>>;
  readonly binding?: object;
}

/** The outcome and its reason. Each line is `WRITER TEXT`, and comes two seconds after the one before it. */
function resultOf({ arrows, phrases, binding }: Flow, lines: string, others: { source: string; text: string }[] = []) {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'flow.mmd').value;
  const messages = Object.fromEntries(Object.entries(phrases).map(([label, line]) => [label, { line }]));
  const entries = readBinding(JSON.stringify({ messages, ...binding }), 'flow.bindings.yaml').value;
  const { value: contract, diagnostics } = compileContract(diagram!, entries);
  expect(diagnostics).toEqual([]);
  const logs = new Map<string, string>();
  for (const [at, [writer = '', ...words]] of lines
    .split('; ')
    .map((line) => line.split(' '))
    .entries())
    logs.set(writer, `${logs.get(writer) ?? ''}${new Date(1.8e12 + 2000 * at).toISOString()} ${words.join(' ')}\n`);
  const texts = [...logs].map(([writer, text]) => ({ source: `${writer}.log`, text }));
  const { outcome, reason, instances } = check(
    contract,
    readTraceTexts([...texts, ...others], { contracts: [contract] }).value,
    { complete: true },
  );
  return `${outcome}: ${instances.flatMap(({ violations }) => violations)[0]?.text ?? reason ?? instances.map((run) => run.reason).join()}`;
}

describe('positions', () => {
  const arrows = 'Client-)Db: commit(txId, lsn); Standby-)Db: ack(flush >= lsn); Db-)Client: done(txId)';
  const flow = (form: string): Flow => ({
    arrows,
    phrases: { commit: `commit {txId} at {lsn${form}}`, ack: `flushed {flush${form}}`, done: 'done {txId}' },
  });

  test.each([
    [':hex', '0/FFFFF8', '0/1000A00', /^conforms/],
    [':hex', '0/1000A00', '0/FFFFF8', /^violates/],
    [':hex', '0/FFFFFFF8', '1/28', /^conforms/],
    [':hex', '1/28', '0/FFFFFFF8', /^violates/],
    [':hex', '3000278', '0x30002a0', /^conforms/],
    [':hex', '1e5', '1e4', /^violates/],
    [':hex', 'FFFFFFFF/2', 'FFFFFFFF/1', /^violates/],
    [':hex', '0/10', 'unknown', /^inconclusive: "flush"/],
    ['', '0/FFFFF8', '0x10', /^inconclusive: "lsn".*\{lsn:hex\}/],
    ['', 'b', 'a', /^inconclusive/],
    ['', 'a', 'b', /^inconclusive/],
    ['', '2027-01-02', '2027-01-01', /^violates/],
  ])('with {lsn%s}, %s and a flush at %s give %s', (form, lsn, flush, result) => {
    expect(resultOf(flow(form), `db commit t1 at ${lsn}; db flushed ${flush}; db done t1`)).toMatch(result);
  });

  test.each([
    [':hex', 'FF', '100', /^conforms/],
    [':hex', '100', 'FF', /^violates/],
    ['', 'FF', 'A00', /^inconclusive/],
    ['', 'A00', 'FF', /^inconclusive/],
  ])('a rule with {lsn%s}, for %s and then %s, gives %s', (form, first, second, result) => {
    const rising = {
      arrows: 'Client-)Db: write(txId, lsn); Note over Db: lsn increases',
      phrases: { write: `write {txId} at {lsn${form}}` },
    };
    expect(resultOf(rising, `db write t1 at ${first}; db write t2 at ${second}`)).toMatch(result);
  });

  test('a condition on words decides no branch', () => {
    const branching = {
      arrows: 'A-)B: put(id, old, new); alt new > old; B-)A: kept; else; B-)A: dropped; end',
      phrases: { put: 'put {id} {old} {new}', kept: 'kept {id}', dropped: 'dropped {id}' },
    };
    const results = ['kept', 'dropped'].map((end) => resultOf(branching, `a put k1 FF A00; a ${end} k1`));
    expect(results).toEqual([expect.stringMatching(/^inconclusive/), expect.stringMatching(/^inconclusive/)]);
  });
});

test.each([
  ['until at least one', 'db ask peer-1; db ask peer-2; db yes peer-1; db yes peer-2; db go', /^conforms/],
  ['until at least one', 'db ask peer-1; db ask peer-2; db go; db yes peer-1', /^violates/],
])('"%s" with %s gives %s', (count, lines, result) => {
  const arrows = `loop for each peer, ${count}; Db->>Peer: ask; Peer-->>Db: yes; end; Db-)Log: go`;
  const phrases = { ask: 'ask {receiver}', yes: 'yes {sender}', go: 'go' };
  expect(resultOf({ arrows, phrases }, lines)).toMatch(result);
});

test.each([
  ['a open; a page; a page; a close', /^conforms/],
  ['a open; a close', /^violates/],
])('"at least one page" with %s gives %s', (lines, result) => {
  const arrows = 'A-)B: open; loop at least one page; A-)B: page; end; A-)B: close';
  expect(resultOf({ arrows, phrases: { open: 'open', page: 'page', close: 'close' } }, lines)).toMatch(result);
});

describe('a line that fits arrows of two participants', () => {
  const flow = {
    arrows: 'Backend-)Proxy: served(orderId); Proxy-)Client: answered(orderId)',
    phrases: { served: 'POST {orderId}', answered: 'POST {orderId}' },
  };

  test.each([
    ['backend POST o1; proxy POST o1', /^conforms/],
    ['backend POST o1; proxy POST o1; backend POST o2; proxy idle', /^violates: "answered/],
    ['backend POST o1; backend POST o1; proxy POST o1', /^violates: "served/],
    ['backend idle; proxy POST o1', /^inconclusive: a line fits both/],
  ])('%s gives %s', (lines, result) => {
    expect(resultOf(flow, lines)).toMatch(result);
  });
});

describe('a second start with the same ID', () => {
  const flow = {
    arrows: 'Proxy-)Backend: serve(orderId); Backend-)Db: save(orderId); Proxy-)Client: answer(orderId)',
    phrases: { serve: 'serve {orderId}', save: 'save {orderId}', answer: 'answer {orderId}' },
    binding: { parameters: { orderId: 'orderId' }, instance: 'orderId' },
  };
  const FIRST = 'a serve o1; a save o1; a answer o1';

  test.each([
    [`${FIRST}; a serve o1`, /^violates: "serve.* happened again/],
    [`${FIRST}; a serve o2`, /^violates: .* never happened/],
    [`${FIRST}; a serve o1; a save o1`, /^violates: "answer.* never happened/],
  ])('%s gives %s', (lines, result) => {
    expect(resultOf(flow, lines)).toMatch(result);
  });
});

test('a replica that skips its last step has a run for each request, and may skip no other', () => {
  const flow = {
    arrows: 'Monitor-)Alerter: alert; Alerter-)Alerter: flush; opt; Alerter-)Pager: page; end',
    phrases: { alert: 'alert', flush: 'flush', page: 'page' },
  };
  const first = 'one alert; one flush; one page; two alert; two flush; two alert';
  expect(resultOf(flow, `${first}; two flush`)).toMatch(/^conforms/);
  expect(resultOf(flow, first)).toMatch(/^violates: "flush/);
});

test('the advice for a peer is the placeholder that its phrase lacks', () => {
  const flow = (vote: string): Flow => ({
    arrows: 'Candidate-)Candidate: stand; loop for each voter; Voter-)Candidate: vote; end',
    phrases: { stand: 'stand', vote },
    binding: { participants: { Candidate: 'node-*', Voter: 'node-*' } },
  });
  const lines = 'node-1 stand; node-1 vote from node-2; node-2 idle';
  expect(resultOf(flow('vote from {sender}'), lines)).toMatch(/^conforms/);
  expect(resultOf(flow('vote from {sender}'), 'node-1 stand; node-2 vote from node-2')).toMatch(
    /put \{receiver\} into/,
  );
});

describe('a failover', () => {
  const flow = {
    arrows: 'Sentinel-)Primary: ping(master); Sentinel-)Replica: promote(master); Sentinel-)Primary: demote(master)',
    phrases: { ping: 'down {master}', promote: 'promote {master}', demote: 'demote {master}' },
  };
  const after = (lines: string, turns: readonly FaultClient['turn'][]): string => {
    const strike = { kind: 'crash', node: 'primary', detail: 'no arrow', ms: 1, log: 'primary.log', line: 0 } as const;
    const record = faultRecordOf({
      ...{ nodes: { Primary: ['primary'], Replica: ['replica'], Sentinel: ['sentinel'] }, groups: {} },
      events: [strike, { ...strike, kind: 'restart', ms: 400 }],
      clients: turns.map((turn, at) => ({ run: `r${101 + at}`, turn, exit: '0', ms: 500 * at })),
    });
    return resultOf(flow, `primary up; ${lines}`, [record]);
  };

  test.each([
    ['sentinel down m; sentinel promote m; sentinel demote m', /^conforms/],
    ['sentinel down m', /^violates: "promote.*although the fault lasted/],
    ['sentinel down m; sentinel promote m', /^inconclusive/],
  ])('between clients, %s gives %s', (lines, result) => {
    expect(after(lines, ['before', 'after'])).toMatch(result);
  });
});

describe('a proxy that tries two backends', () => {
  const access = 'GET /{id} {status}';
  const contractOf = (first: string, second: string) => {
    const arrows = [first, second].map(
      (name) => `Proxy->>${name}: GET\n${name}-->>Proxy: ${name === 'Void' ? 404 : 200}`,
    );
    const [diagram] = readDocument(`sequenceDiagram\n${arrows.join('\n')}\n`, 'flow.mmd').value;
    const routes = ['Proxy -> Void', 'Void --> Proxy', 'Proxy -> Full', 'Full --> Proxy'];
    const messages = Object.fromEntries(routes.map((route) => [route, { line: access }]));
    const binding = { parameters: { id: 'id' }, instance: 'id', skew: 0, messages };
    return compileContract(diagram!, readBinding(JSON.stringify(binding), 'flow.bindings.yaml').value).value;
  };
  const outcomeOf = (contract: ReturnType<typeof contractOf>, empty: string, full: string) => {
    const texts = [
      { source: 'void.log', text: `${empty}\n` },
      { source: 'full.log', text: `${full}\n` },
    ];
    return check(contract, readTraceTexts(texts, { contracts: [contract] }).value, { complete: true }).outcome;
  };

  test("the status in a line that is a request and its reply is the reply's", () => {
    const outcomes = [404, 500].map((status) =>
      outcomeOf(contractOf('Void', 'Full'), `10:00:01.100 GET /r1 ${status}`, '10:00:01.200 GET /r1 200'),
    );
    expect(outcomes).toEqual(['conforms', 'violates']);
  });

  test.each([
    ['Void', 'Full'],
    ['Full', 'Void'],
  ])('equal whole seconds do not show that %s comes before %s, although the clocks agree', (first, second) => {
    expect(outcomeOf(contractOf(first, second), '10:00:01 GET /r1 404', '10:00:01 GET /r1 200')).toBe('inconclusive');
  });

  test('beside fractions, whole seconds leave an order open, but hide no wrong status', () => {
    const outcomes = ['10:00:01 GET /r1 200', '10:00:02 GET /r1 500'].map((line) =>
      outcomeOf(contractOf('Void', 'Full'), '10:00:01.100 GET /r1 404', line),
    );
    expect(outcomes).toEqual(['inconclusive', 'violates']);
  });
});

test.each([
  ['switched to configuration voters=()', /^violates/],
  ['sending MsgVote to peers', /^inconclusive: no line has the phrase/],
])('beside "%s" in a JSON log, a phrase that never occurs gives %s', (text, result) => {
  const flow = {
    arrows: 'A-)B: start; A-)B: MsgVote; A-)B: end',
    phrases: { start: 'start', MsgVote: 'asked for a ballot', end: 'end' },
  };
  const lines = ['start', text, text, 'end'].map((msg) => `a ${JSON.stringify({ msg })}`);
  expect(resultOf(flow, lines.join('; '))).toMatch(result);
});

describe('a line that names no member', () => {
  const arrows = 'Client->>Shop: place(id); Shop->>Shard: put(id); Shop-->>Client: done(id)';
  const phrases = { place: 'place {id}', put: 'put {id}', done: 'done {id}' };
  const forbid = { 'no drop': { line: 'dropped {id}' } };
  const flow = { arrows, phrases, binding: { forbid, groups: { Shard: ['shard-1', 'shard-2'] } } };
  const [twice, dropped] = [
    'shop place a; shop put a; shop put a; shop done a',
    'shop place b; shop put b; shop dropped b',
  ];

  test('does not withdraw a forbidden line, but still withdraws a count', () => {
    expect(resultOf(flow, twice)).toMatch(/^inconclusive: .*put \{receiver\}/);
    expect(resultOf(flow, `${twice}; ${dropped}; shop done b`)).toBe('violates: "no drop" must never occur');
  });

  test('is not taken for the first of a list, and neither is a line that names that one doubted', () => {
    const binding = { participants: { Shard: ['east', 'west'] }, groups: { Shard: ['east', 'west'] } };
    const named = { arrows, phrases: { ...phrases, put: 'put {id} on {receiver}' }, binding };
    expect(resultOf(named, 'shop place a; shop put a on east; shop done a')).toMatch(/^conforms/);
    expect(resultOf(named, 'shop place a; shop done a; shop put a on east')).toMatch(/^violates/);
    expect(resultOf({ arrows, phrases, binding }, twice)).toMatch(/^inconclusive: .*put \{receiver\}/);
  });
});
