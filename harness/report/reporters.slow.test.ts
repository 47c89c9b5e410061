import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { XMLParser } from 'fast-xml-parser';
import { sentence, showAsIs } from '../core/base/secrets/index.ts';
import type { Diagram, Message, Place } from '../core/diagram/index.ts';
import { exitCodeOf, judgeRun, asNotes, withJsonFields } from '../core/verdict/index.ts';
import type {
  Alignment,
  ArrowVerdict,
  InstanceVerdict,
  Outcome,
  QuotedEvent,
  RunVerdict,
  SpecVerdict,
} from '../core/verdict/index.ts';
import type { PageData } from './html/model.ts';
import { SCRIPT, SCRIPT_HASH } from './html/page-script.generated.ts';
import { reporters } from './index.ts';
import type { ReportInput } from './index.ts';

const SOURCE = `sequenceDiagram
    actor Dev
    participant API as API Server
    participant etcd
    Dev->>+API: create Pod
    API->>etcd: write
    etcd-->>API: OK
    API-->>-Dev: 201
    alt room left
      API->>etcd: bind
    else no room
      loop until there is
        API-)Dev: wait
        API->>API: retry
      end
    end
    note over API,etcd: all state lives here
`;
const FILE = 'docs/pod.mmd';

/** The position of the first non-blank character in a line of SOURCE. */
const at = (line: number): Place => ({ line, column: (SOURCE.split('\n')[line - 1] ?? '').search(/\S/) + 1 });
const message = (line: number, from: string, to: string, text: string, change: Partial<Message> = {}): Message => ({
  from,
  to,
  text,
  line: 'solid',
  head: 'arrow',
  at: at(line),
  ...change,
});

/** The diagram that SOURCE describes. */
const DIAGRAM: Diagram = {
  name: 'pod',
  file: FILE,
  dialect: 'mermaid',
  participants: [
    { id: 'Dev', label: 'Dev', kind: 'actor', at: at(2) },
    { id: 'API', label: 'API Server', kind: 'participant', at: at(3) },
    { id: 'etcd', label: 'etcd', kind: 'participant', at: at(4) },
  ],
  messages: [
    message(5, 'Dev', 'API', 'create Pod'),
    message(6, 'API', 'etcd', 'write'),
    message(7, 'etcd', 'API', 'OK', { line: 'dashed' }),
    message(8, 'API', 'Dev', '201', { line: 'dashed' }),
    message(10, 'API', 'etcd', 'bind'),
    message(13, 'API', 'Dev', 'wait', { head: 'open' }),
    message(14, 'API', 'API', 'retry'),
  ],
  fragments: [
    {
      kind: 'alt',
      at: at(9),
      operands: [
        { guard: 'room left', at: at(9), items: [{ message: 4 }] },
        { guard: 'no room', at: at(11), items: [{ fragment: 1 }] },
      ],
    },
    {
      kind: 'loop',
      at: at(12),
      operands: [{ guard: 'until there is', at: at(12), items: [{ message: 5 }, { message: 6 }] }],
    },
  ],
  items: [{ message: 0 }, { message: 1 }, { message: 2 }, { message: 3 }, { fragment: 0 }],
  notes: [{ text: 'all state lives here', placement: 'over', participants: ['API', 'etcd'], at: at(17), before: 7 }],
  activations: [
    { participant: 'API', on: true, before: 1 },
    { participant: 'API', on: false, before: 4 },
  ],
  steps: [],
};

const arrow = (index: number, change: Partial<ArrowVerdict> = {}): ArrowVerdict => {
  const drawn = DIAGRAM.messages[index]!;
  return {
    index,
    file: FILE,
    line: drawn.at.line,
    column: drawn.at.column,
    from: drawn.from ?? '',
    to: drawn.to ?? '',
    text: drawn.text,
    style: drawn.line,
    events: 2,
    instances: 2,
    violations: 0,
    status: 'conforms',
    erratum: false,
    ...change,
  };
};

const quoted = (seq: number, change: Partial<QuotedEvent> = {}): QuotedEvent => ({
  seq,
  source: 'run.ndjson',
  line: seq + 1,
  from: 'api-server',
  to: 'etcd',
  kind: 'call',
  label: 'PUT /pods/web-2',
  ...change,
});

const instance = (pod: string, change: Partial<InstanceVerdict> = {}): InstanceVerdict => ({
  key: { pod },
  run: 1,
  outcome: 'conforms',
  events: 4,
  violations: [],
  expected: [],
  excerpt: [],
  taken: { 0: 1, 1: 1 },
  ...change,
});

const VIOLATING = instance('web-2', {
  outcome: 'violates',
  violations: [
    {
      kind: 'out-of-order',
      arrow: 3,
      event: quoted(41, { status: 201, attributes: { 'k8s.pod.name': 'web-2', authorization: 'Bearer abc' } }),
      mustFollow: 2,
      expected: [2],
      text: sentence`"201" (docs/pod.mmd:8) happened before "OK" (docs/pod.mmd:7), which must come first`,
    },
    {
      kind: 'missing',
      arrow: 2,
      event: null,
      mustFollow: 3,
      expected: [],
      text: sentence`"OK" (docs/pod.mmd:7) never happened`,
    },
  ],
  alignment: { kind: 'found', cost: 1, edits: [{ kind: 'missing', arrow: 2, before: quoted(41) }] },
  excerpt: [
    { event: quoted(40), arrow: 1, violating: false },
    { event: quoted(41, { from: 'api-server', to: 'dev', label: '', status: 201 }), arrow: 3, violating: true },
    { event: quoted(42, { label: 'GET /other' }), arrow: null, violating: false },
  ],
});

/** The coverage of SOURCE: complete, or with three items not covered. */
const coverage = (text: string, isWhole: boolean): SpecVerdict['coverage'] => {
  const place = { file: FILE, line: 9, column: 5, text };
  const maybe = isWhole ? ({ instances: 1, status: 'seen' } as const) : ({ instances: 0, status: 'unseen' } as const);
  return {
    seen: isWhole ? 11 : 8,
    possible: 11,
    percent: isWhole ? 100 : 72,
    arrows: { seen: 6, possible: 7 },
    fragments: [
      {
        ...place,
        fragment: 0,
        kind: 'alt',
        choices: [
          { kind: 'operand', operand: 0, text, line: 9, instances: 2, status: 'seen' },
          { kind: 'operand', operand: 1, text, line: 11, ...maybe },
          { kind: 'none', instances: 0, status: 'left-out' },
        ],
      },
      {
        ...place,
        fragment: 1,
        kind: 'loop',
        choices: [
          { kind: 'zero', ...maybe },
          { kind: 'one', instances: 2, status: 'seen' },
          { kind: 'many', ...maybe },
        ],
      },
    ],
  };
};

const spec = (change: Partial<SpecVerdict> = {}): SpecVerdict => ({
  v: 1,
  spec: { name: 'pod', file: FILE, dialect: 'mermaid' },
  binding: 'docs/pod.bindings.yaml',
  order: 'lifeline',
  outcome: 'conforms',
  arrows: DIAGRAM.messages.map((_message, index) => arrow(index)),
  coverage: coverage('room', true),
  instances: [instance('web-1'), instance('web-2')],
  key: ['pod'],
  counts: { events: 120, taken: 14, outside: 106 },
  unmatched: [],
  notes: [],
  ...change,
});

const GREEN = spec();
const RED = spec({
  outcome: 'violates',
  coverage: coverage('no room', false),
  instances: [instance('web-1'), VIOLATING],
  arrows: [
    arrow(0),
    arrow(1, { erratum: true, sent: 'TXN', reason: 'a transaction, not a write' }),
    arrow(2, { events: 1, instances: 1, violations: 1, status: 'violates' }),
    arrow(3, { violations: 1, status: 'violates', latencyMs: { p50: 1.25, p95: 8, max: 90 } }),
    arrow(4, { events: 0, instances: 0, status: 'absent', reason: 'binding is done elsewhere' }),
    arrow(5, { events: 0, instances: 0, status: 'unobservable', reason: 'not instrumented' }),
    arrow(6, { events: 0, instances: 0, status: 'unseen' }),
  ],
  unmatched: [{ from: 'api-server', to: 'etcd', label: 'GET /other', events: 12 }],
  notes: asNotes('advice', ['the entry "bind" of the binding is stale']),
});

const inputOf = (specs: readonly SpecVerdict[], change: Partial<ReportInput> = {}): ReportInput => ({
  run: judgeRun(specs, 'asdrawn check docs/pod.mmd --trace run.ndjson'),
  diagrams: specs.map(({ spec: { dialect } }) => (dialect === 'mermaid' ? DIAGRAM : null)),
  sources: new Map([[FILE, SOURCE]]),
  ...change,
});

const render = (name: string, input: ReportInput): string => {
  const reporter = reporters.find((row) => row.name === name);
  if (reporter === undefined) throw new Error(`no reporter ${name}`);
  return reporter.render(input);
};

const OUTCOMES: readonly Outcome[] = ['conforms', 'violates', 'incomplete', 'inconclusive', 'vacuous'];

/** Strings that try to break out of markup or to control the terminal. */
const hostile = fc.oneof(
  fc.constantFrom(
    '</script><img src=x onerror=alert(1)>',
    '"><svg/onload=alert(1)>',
    "' onmouseover='x",
    '<!--',
    ']]>',
    '&amp;&lt;',
    '\u0000\u001b[31m\ud800',
    '__proto__',
    'javascript:alert(1)',
    '--></style><script>',
  ),
  fc.string({ unit: 'binary', maxLength: 12 }),
);
const anyInstance = fc
  .record({
    outcome: fc.constantFrom(...OUTCOMES.filter((outcome) => outcome !== 'vacuous')),
    text: hostile,
    run: fc.integer({ min: 1, max: 9 }),
  })
  .map(({ outcome, text, run }): InstanceVerdict => {
    const event = quoted(1, {
      source: text,
      label: text,
      from: text,
      to: text,
      kind: text,
      attributes: { [text]: text },
    });
    const violation = {
      kind: 'unexpected',
      arrow: 3,
      event,
      mustFollow: null,
      expected: [0, 1],
      text: showAsIs(text),
    } as const;
    return instance(text, {
      outcome,
      run,
      violations: outcome === 'violates' ? [violation] : [],
      ...(outcome === 'violates' ? { alignment: anyAlignment(event, text)[run % 3] } : {}),
      expected: outcome === 'incomplete' ? [2] : [],
      reason: text,
      codeSites: [{ service: text, span: text, location: `${text}:1` }],
      excerpt: [{ event, arrow: 1, violating: outcome === 'violates' }],
    });
  });
const anyAlignment = (event: QuotedEvent, text: string): readonly [Alignment, Alignment, Alignment] => [
  { kind: 'not-computed', reason: text },
  {
    kind: 'found',
    cost: 25,
    edits: [
      { kind: 'skip', event, arrow: 3 },
      { kind: 'missing', arrow: 2, before: event },
      { kind: 'missing', arrow: 3, before: null },
    ],
  },
  {
    kind: 'found',
    cost: 3,
    edits: (['status', 'guard', 'received'] as const).map((kind) => ({ kind, event, arrow: 1 })),
  },
];
const anySpec = fc
  .record({ instances: fc.array(anyInstance, { maxLength: 4 }), text: hostile })
  .map(({ instances, text }) =>
    spec({
      spec: { name: text, file: text, dialect: 'mermaid' },
      binding: text,
      outcome: judgeRun(instances.map(({ outcome }) => spec({ outcome }))).outcome,
      reason: text,
      instances,
      arrows: RED.arrows.map((verdict) => ({ ...verdict, file: text, text, from: text, to: text, reason: text })),
      coverage: coverage(text, false),
      key: [text],
      unmatched: [{ from: text, to: text, label: text, events: 1 }],
      notes: asNotes('advice', [text]),
    }),
  );
const anyInput = fc
  .record({ specs: fc.array(anySpec, { maxLength: 3 }), text: hostile, percent: fc.integer({ min: 0, max: 100 }) })
  .map(({ specs, text, percent }) => ({
    run: judgeRun(specs, text, percent),
    diagrams: specs.map(() => hostileDiagram(text)),
    sources: new Map([[specs[0]?.spec.file ?? '', text]]),
    origin: { project: text, commit: text, date: text },
    excerptsAt: () => [{ file: text, first: 1, lines: [text], marked: [1], note: text }],
  }));
const hostileDiagram = (text: string): Diagram => ({
  ...DIAGRAM,
  name: text,
  file: text,
  title: text,
  participants: DIAGRAM.participants.map((participant) => ({ ...participant, label: text })),
  messages: DIAGRAM.messages.map((drawn) => ({ ...drawn, text })),
  notes: DIAGRAM.notes.map((note) => ({ ...note, text })),
  fragments: DIAGRAM.fragments.map((fragment) => ({
    ...fragment,
    operands: fragment.operands.map((operand) => ({ ...operand, guard: text })),
  })),
});

interface Element {
  readonly name: string;
  readonly attributes: readonly string[];
}

/** The elements of a document. Throws unless it is well formed, so that unescaped text is noticed. */
function elementsOf(markup: string): readonly Element[] {
  const elements: Element[] = [];
  const open: string[] = [];
  const token = /<(\/?)([A-Za-z][\w-]*)((?:\s+[\w:-]+="[^"<]*")*)\s*(\/?)>|[^<&]+|&(?:amp|lt|gt|quot|apos|#\d+);/y;
  while (token.lastIndex < markup.length) {
    const at = token.lastIndex;
    const match = token.exec(markup);
    if (match === null) throw new Error(`not well formed here: ${markup.slice(at, at + 80)}`);
    const [, close, name, attributes = '', empty] = match;
    if (name === undefined) continue;
    if (close === '/') {
      if (open.pop() !== name) throw new Error(`</${name}> closes something else`);
      continue;
    }
    elements.push({
      name,
      attributes: [...attributes.matchAll(/([\w:-]+)="/g)].map(([, attribute = '']) => attribute),
    });
    if (empty === '') open.push(name);
  }
  if (open.length > 0) throw new Error(`never closed: ${open.join(' ')}`);
  return elements;
}

describe('the origin', () => {
  const commit = '0123456789abcdef0123456789abcdef01234567';
  const origin = { project: 'shop', commit, hasUncommittedChanges: true, date: '2026-03-01T09:30:05Z' };
  const input = inputOf([RED], { origin });

  test('is the first line of the HTML report, and its project is in the title', () => {
    const page = render('html', input);
    expect(page).toContain('>shop · commit 01234567 with uncommitted changes · 2026-03-01 09:30 UTC<');
    expect(page).toContain('<title>✗ violates - pod - shop</title>');
  });

  test('without a commit has only the project and the date', () => {
    const uncommitted = inputOf([RED], { origin: { project: 'shop', date: origin.date } });
    expect(render('html', uncommitted)).toContain('>shop · 2026-03-01 09:30 UTC<');
    expect(render('junit', uncommitted)).not.toContain('commit');
  });

  test('is in the timestamp and the properties of a JUnit suite', () => {
    const junit = render('junit', input);
    expect(junit).toMatch(/<testsuite [^>]* timestamp="2026-03-01T09:30:05">/);
    expect(junit).toContain('<property name="project" value="shop"/>');
    expect(junit).toContain(`<property name="commit" value="${commit}"/>`);
  });

  test('is in the invocation and the properties of a SARIF run', () => {
    const { date, ...properties } = origin;
    expect(JSON.parse(render('sarif', input))).toMatchObject({
      runs: [{ invocations: [{ endTimeUtc: date }], properties }],
    });
  });

  test.each(['text', 'json'])('does not change the %s report', (name) => {
    expect(render(name, input)).toBe(render(name, inputOf([RED])));
  });
});

describe('the source lines of a violation', () => {
  const site = { service: 'Payments', span: 'charge', location: 'pay (src/my (new) shop.js:7)' };
  const ofCalls = (change: Partial<InstanceVerdict> = {}): SpecVerdict => ({
    ...RED,
    isOfCalls: true,
    instances: [{ ...VIOLATING, codeSites: [site], ...change }],
  });
  const echo: ReportInput['excerptsAt'] = (places) =>
    places.map(({ file, line, function: name, attributes }) => ({
      file,
      first: line,
      marked: [line],
      lines: [String(name ?? attributes?.['code.function.name'])],
    }));
  const linesOf = (input: ReportInput): string =>
    /data-slot="source">([^]*?)<figure/
      .exec(render('html', input))![1]!
      .replace(/<[^>]*>/g, ' ')
      .replace(/\s+/g, ' ')
      .trim();

  test('are those of the diagram, and the code at the place that the verdict names', () => {
    expect(linesOf(inputOf([ofCalls()], { excerptsAt: echo }))).toMatch(
      /^docs\/pod.mmd:8 6 API.* 8 API--&gt;&gt;-Dev: 201 .* 10 API.*bind src\/my \(new\) shop.js:7 7 pay$/,
    );
  });

  test('of a missing call are the calls of its sender before and after it', () => {
    const call = (seq: number, index: number, name: string) => {
      const caller = { 'asdrawn.call.caller.file': 'api.js', 'asdrawn.call.caller.line': seq + 1 };
      const attributes = { 'asdrawn.call': 'function', 'code.function.name': name, ...caller };
      return { event: quoted(seq, { source: 'api.js', attributes }), arrow: index, violating: false };
    };
    const missing = { kind: 'missing', arrow: 4, event: null, mustFollow: 6, expected: [], text: '' } as const;
    const run = instance('web-2', { outcome: 'violates' });
    const excerpt = [call(1, 1, 'write'), call(2, 0, 'other'), call(3, 6, 'retry')];
    const specs = [{ ...ofCalls(), instances: [{ ...run, violations: [missing], excerpt, codeSites: [site] }] }];
    expect(linesOf(inputOf(specs, { excerptsAt: echo }))).toMatch(
      /api.js:2 next to the missing call 2 write api.js:4 .* retry$/,
    );
  });

  test('name the place whose code cannot be read', () => {
    expect(linesOf(inputOf([ofCalls()], { excerptsAt: () => [] }))).toMatch(
      /^docs\/pod.mmd:8 8 API--&gt;&gt;-Dev: 201 Cannot show src\/my \(new\) shop.js:7/,
    );
  });

  test('stand above the index too, for the first cause', () => {
    const page = render('html', inputOf([GREEN, ofCalls()], { excerptsAt: echo }));
    expect(page.slice(page.indexOf('<main'), page.indexOf('class="index"'))).toContain('shop.js:7');
  });

  test.each(['text', 'html', 'junit', 'sarif', 'markdown'])('in %s, a function call is not called a span', (name) => {
    const text = render(name, inputOf([ofCalls()], { traceUrl: 'http://localhost/{traceId}' }))
      .replace(/<(style|script)>[^]*?<\/\1>/g, '')
      .replace(/<\/?t?span\b/g, '');
    expect(text).toContain('in call ');
    expect(text).not.toMatch(/\bspans?\b|\brequests?\b|trace ID/i);
  });
});

describe('every report', () => {
  test.each(reporters.map(({ name }) => name))('%s gives the same bytes for the same verdict, and no date', (name) => {
    const [first, second] = [render(name, inputOf([GREEN, RED])), render(name, inputOf([GREEN, RED]))];
    expect(second).toBe(first);
    expect(first).not.toMatch(/\b20[2-9]\d-\d\d/);
    expect(first.endsWith('\n')).toBe(true);
  });

  test.each(reporters.map(({ name }) => name))('%s shows no secret unless that is requested', (name) => {
    const secretive = spec({
      ...RED,
      unmatched: [{ from: 'a', to: 'b', label: 'GET http://me:hunter2@host/x?api_key=hunter2&page=3', events: 1 }],
      notes: asNotes('advice', ['called with Authorization: Bearer hunter2hunter2hunter2']),
      instances: [
        instance('p', {
          ...VIOLATING,
          key: { 'session.token': 'hunter2' },
          violations: [
            {
              ...VIOLATING.violations[0]!,
              event: quoted(1, {
                attributes: { 'http.request.header.cookie': 'hunter2', Password: 'hunter2', page: 3 },
              }),
            },
          ],
          excerpt: [
            {
              event: quoted(1, { attributes: { 'set-cookie': 'hunter2' }, label: 'ftp://u:hunter2@h' }),
              arrow: 1,
              violating: false,
            },
          ],
        }),
      ],
    });
    const report = render(name, { ...inputOf([secretive]), sources: new Map([[FILE, '%% https://u:hunter2@host\n']]) });
    expect(report).not.toContain('hunter2');
    expect(render(name, { ...inputOf([secretive]), showSecrets: true })).toContain('hunter2');
  });

  test.each(reporters.map(({ name }) => name))('%s can render any verdict', async (name) => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        expect(render(name, input)).not.toBe('');
      }),
      { numRuns: 50 },
    );
  });
});

test.each(['text', 'markdown', 'html', 'json'])('%s lists the undrawn writes of a pass, without secrets', (name) => {
  const first = { source: 'run.ndjson', line: 3 };
  const write = { from: 'a', to: 'b', kind: 'call', label: 'POST /refunds?api_key=hunter2', events: 2, first } as const;
  const report = render(name, inputOf([{ ...GREEN, undrawnWrites: [write], undrawnWritesOmitted: 4321 }]));
  expect(report).toMatch(/POST \/refunds/u);
  expect(report).toContain('4321');
  expect(report).not.toContain('hunter2');
});

describe('text', () => {
  const verbose = (input: ReportInput): string => render('text', { ...input, text: { verbose: true } });

  test('a passing run prints one line per spec and a summary line', () => {
    expect(render('text', inputOf([GREEN]))).toBe(
      [
        '✓ conforms     pod   2 instances   drawn 7 · checked 7',
        '  text not checked: note "all state lives here" (line 17)',
        '',
        'replay: asdrawn check docs/pod.mmd --trace run.ndjson',
        '✓ conforms: 1 diagram: 1 conforms (exit code 0)',
        '',
      ].join('\n'),
    );
  });

  test('a violation shows the marked arrow, one example and the next step, and counts the rest', () => {
    const text = { commandsFor: () => ({ update: 'asdrawn update docs/pod.mmd --trace run.ndjson' }) };
    expect(render('text', { ...inputOf([RED]), text })).toBe(
      `✗ violates     pod   2 instances (1 violate, 1 conform)   drawn 7 · checked 4 · absent 1 · errata 1 · unobservable 1 · never seen 1 (line 14)
  note: the entry "bind" of the binding is stale
  text not checked: note "all state lives here" (line 17)

  1 of 2 instances: "201" sent before "write" completed (line 8)
    --> docs/pod.mmd:8:5
       6 | API->>etcd: write
       7 | etcd-->>API: OK   ← must come first
    >  8 | API-->>-Dev: 201  ← out of order
       9 | alt room left
      10 |   API->>etcd: bind

    example   pod=web-2 (run.ndjson:42)
    | api-server → etcd  PUT /pods/web-2  line 6
    ✗ api-server → dev   (201)            line 8
    | api-server → etcd  GET /other
    because   "201" (line 8) happened before "OK" (line 7), which must come first

  next: fix the code or, if the change is intended, update the diagram:
    asdrawn update docs/pod.mmd --trace run.ndjson

not shown: 3 notes, 3 paths never taken, 1 later violation, 12 unmatched events (use --verbose)
replay: asdrawn check docs/pod.mmd --trace run.ndjson
✗ violates: 1 diagram: 1 violates (exit code 1)
`,
    );
  });

  test('without the source text, the frame lists the arrows', () => {
    expect(render('text', { ...inputOf([RED]), sources: new Map() })).toMatch(/> +8 \| API ⇢ Dev: 201 +← out of order/);
  });

  test('the last line of a pass counts its warnings and notes, and says whether something was not checked', () => {
    const lastLine = (change: Partial<SpecVerdict>, warnings = 0) =>
      render('text', { ...inputOf([{ ...GREEN, ...change }]), text: { warnings } }).split('(exit code 0)')[1];
    expect(lastLine({ notes: asNotes('advice', ['a', 'b']) }, 1)).toBe(', with 1 warning and 2 notes\n');
    expect(lastLine({ notes: asNotes('assumed', ['a']) })).toBe(
      ', with 1 note; not everything was checked or certain\n',
    );
  });

  test.each(['text', 'html'])('%s does not list successful replies as unmatched events', (name) => {
    const unmatched = ['OK', '201 Created', '503', 'GET /ok'].map((label) => ({
      from: 'x',
      to: 'y',
      label,
      events: 1,
    }));
    const report = render(name, { ...inputOf([{ ...RED, unmatched }]), text: { verbose: true } });
    expect(report).toContain('GET /ok');
    expect(report).not.toContain('201 Created');
    if (name === 'text') expect(report.match(/x → y: .*/g)).toEqual(['x → y: 503', 'x → y: GET /ok']);
  });

  test('--verbose adds every note, and the attributes, later violations and smallest fix of the example', () => {
    expect(verbose(inputOf([RED]))).toBe(
      `✗ violates     pod   2 instances (1 violate, 1 conform)   drawn 7 · checked 4 · absent 1 · errata 1 · unobservable 1 · never seen 1 (line 14)
  erratum      line 6    write   sent "TXN": a transaction, not a write
  absent       line 10   bind    binding is done elsewhere
  unobservable line 13   wait    not instrumented
  note: the entry "bind" of the binding is stale
  text not checked: note "all state lives here" (line 17)
  coverage: 72 % (8 of 11), never seen: line 11 alt: [no room], line 9 loop: no iteration, line 9 loop: several iterations

  1 of 2 instances: "201" sent before "write" completed (line 8)
    --> docs/pod.mmd:8:5
       5 | Dev->>+API: create Pod
       6 | API->>etcd: write
       7 | etcd-->>API: OK   ← must come first
    >  8 | API-->>-Dev: 201  ← out of order
       9 | alt room left
      10 |   API->>etcd: bind
      11 | else no room

  ✗ violates (out of order)  pod=web-2  4 events matched
    arrow     docs/pod.mmd:8:5  API ⇢ Dev: 201
    event     run.ndjson:42  seq 41  api-server → etcd  call  PUT /pods/web-2
              status 201   k8s.pod.name=web-2   authorization=•••
    expected  docs/pod.mmd:7:5  etcd ⇢ API: OK
    because   "201" (docs/pod.mmd:8) happened before "OK" (docs/pod.mmd:7), which must come first
    later violations (may follow from the first):
      "OK" (docs/pod.mmd:7) never happened
    smallest fix: 1 edit: "OK" (docs/pod.mmd:7) is missing before run.ndjson:42
    | run.ndjson:41  api-server → etcd  PUT /pods/web-2  line 6 write
    ✗ run.ndjson:42  api-server → dev   (201)            line 8 201
    | run.ndjson:43  api-server → etcd  GET /other

  unmatched events between participants of the diagram:
        12 × api-server → etcd: GET /other

  next: fix the code or, if the change is intended, update the diagram

replay: asdrawn check docs/pod.mmd --trace run.ndjson
✗ violates: 1 diagram: 1 violates (exit code 1)
`,
    );
  });

  test.each<[string, Alignment, readonly string[]]>([
    [
      'two edits of one arrow are shown as one move, at its destination',
      {
        kind: 'found',
        cost: 6,
        edits: [
          { kind: 'skip', event: quoted(39), arrow: 4 },
          { kind: 'missing', arrow: 3, before: quoted(40) },
          { kind: 'skip', event: quoted(41), arrow: 3 },
          { kind: 'missing', arrow: 2, before: quoted(42) },
          { kind: 'missing', arrow: 4, before: quoted(42) },
          { kind: 'missing', arrow: 3, before: null },
        ],
      },
      [
        'smallest fix: 6 edits',
        '  "201" (docs/pod.mmd:8) belongs before run.ndjson:41, not at run.ndjson:42 (2 edits)',
        '  "OK" (docs/pod.mmd:7) is missing before run.ndjson:43',
        '  "bind" (docs/pod.mmd:10) belongs before run.ndjson:43, not at run.ndjson:40 (2 edits)',
        '  "201" (docs/pod.mmd:8) is missing at the end',
      ],
    ],
    [
      'a single move is shown in one line',
      {
        kind: 'found',
        cost: 2,
        edits: [
          { kind: 'skip', event: quoted(39), arrow: 3 },
          { kind: 'missing', arrow: 3, before: null },
        ],
      },
      ['smallest fix: 2 edits: "201" (docs/pod.mmd:8) belongs at the end, not at run.ndjson:40'],
    ],
    [
      'each kind of edit has a sentence, and what is not listed is counted',
      {
        kind: 'found',
        cost: 24,
        edits: [
          { kind: 'skip', event: quoted(41), arrow: 3 },
          { kind: 'status', event: quoted(42, { status: 500 }), arrow: 2 },
          { kind: 'guard', event: quoted(43), arrow: 4 },
          { kind: 'received', event: quoted(44), arrow: 5 },
        ],
      },
      [
        'smallest fix: 24 edits',
        '  run.ndjson:42, "201" (docs/pod.mmd:8), is extra',
        '  run.ndjson:43, "OK" (docs/pod.mmd:7), has status 500 that the diagram does not allow',
        '  run.ndjson:44, "bind" (docs/pod.mmd:10), enters a branch whose guard is false',
        '  run.ndjson:45, "wait" (docs/pod.mmd:13), was received, though it must be lost',
        '  and 20 more edits',
      ],
    ],
    [
      'a limit that was reached is named',
      { kind: 'not-computed', reason: 'limit exceeded: 20000 states of the search' },
      ['smallest fix: not computed (limit exceeded: 20000 states of the search)'],
    ],
  ])('of the cheapest alignment, %s', (_name, alignment, lines) => {
    const report = verbose(inputOf([spec({ ...RED, instances: [{ ...VIOLATING, alignment }] })]));
    const told = report.split('\n').map((line) => line.replace(/^ {4}/, ''));
    const at = told.indexOf(lines[0] ?? '');
    expect(told.slice(at, at + lines.length)).toEqual(lines);
    expect(report).not.toContain('smallest fix: 1 edit');
  });

  test('three of many failing instances are shown in full, and the others are named', () => {
    const instances = Array.from({ length: 20 }, (_, index) =>
      instance(`p${index}`, { outcome: 'violates', violations: VIOLATING.violations }),
    );
    const report = verbose(inputOf([spec({ outcome: 'violates', instances })]));
    expect(report.match(/because/g)).toHaveLength(3);
    expect(report).toContain('and 17 more instances did not conform: pod=p3, pod=p4,');
    expect(report).toContain('pod=p12, and 7 more\n');
  });

  test.each<[Outcome, string]>([
    ['incomplete', '7 | etcd-->>API: OK  ← expected next'],
    ['inconclusive', 'begun before the trace'],
  ])('%s says what it waits for or why', (outcome, says) => {
    const unfinished = instance('p', { outcome, reason: 'begun before the trace', expected: [2] });
    expect(render('text', inputOf([spec({ outcome, instances: [unfinished] })]))).toContain(says);
  });

  test('a vacuous spec says that nothing was checked', () => {
    expect(render('text', inputOf([spec({ outcome: 'vacuous', instances: [] })]))).toContain(
      'vacuous: no event matched the diagram, so nothing was checked',
    );
  });

  test('a run with too little coverage fails in every report, although it conforms', () => {
    const input = (percent: number): ReportInput => ({
      ...inputOf([GREEN]),
      run: judgeRun([spec({ coverage: RED.coverage })], undefined, percent),
    });
    expect(input(72).run.exitCode).toBe(0);
    expect(input(73).run).toMatchObject({ outcome: 'conforms', exitCode: 1 });
    expect(render('text', input(73))).toContain(
      '1 conforms, but coverage 72 % is below --min-coverage 73 % (exit code 1)',
    );
    for (const name of ['text', 'html', 'junit', 'sarif', 'markdown']) {
      expect(render(name, input(73))).toContain('coverage 72 % is below --min-coverage 73 %');
      expect(render(name, input(72))).not.toContain('is below');
    }
    expect(render('text', input(73))).toContain('\n✗ coverage too low: 1 diagram');
    expect(render('text', input(72))).toContain('\n✓ conforms: 1 diagram');
    expect(render('html', input(73))).toContain('<title>✗ coverage too low');
  });

  test('specs with the same file name are distinguished by their paths, in text and in JUnit', () => {
    const named = (file: string): SpecVerdict => spec({ spec: { name: 'shop.mmd', file, dialect: 'mermaid' } });
    const both = inputOf([named('a/shop.mmd'), named('b/shop.mmd')]);
    expect(render('text', both)).toMatch(/conforms +a\/shop\.mmd [^]*conforms +b\/shop\.mmd /);
    expect(render('junit', both)).toMatch(/<testsuite name="a\/shop\.mmd"[^]*<testsuite name="b\/shop\.mmd"/);
    expect(render('text', inputOf([named('a/shop.mmd')]))).toMatch(/conforms +shop\.mmd /);
  });

  test('undrawn messages outside any instance are not reported as a run', () => {
    const stray = instance('', {
      key: {},
      outcome: 'violates',
      events: 0,
      violations: [
        {
          kind: 'not-drawn',
          arrow: null,
          event: quoted(3),
          mustFollow: null,
          expected: [],
          text: sentence`it is not drawn`,
        },
      ],
    });
    const input = inputOf([spec({ outcome: 'violates', instances: [stray] })]);
    expect(verbose(input)).toContain('messages that are not in the diagram  1 event\n');
    expect(render('junit', input)).toContain('&#10;messages that are not in the diagram&#10;');
  });

  test('a verdict that already fails keeps its exit code', () => {
    expect(judgeRun([spec({ outcome: 'vacuous', coverage: RED.coverage })], undefined, 100).exitCode).toBe(4);
  });

  test('colour does not change the text', () => {
    const input = inputOf([GREEN, RED]);
    const painted = render('text', { ...input, colour: true });
    expect(painted).not.toBe(render('text', input));
    expect(painted.replaceAll(new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g'), '')).toBe(render('text', input));
  });

  test('no control character of a trace reaches the terminal', async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        expect(render('text', input).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
      }),
    );
  });
});

test('every SARIF rule has the texts that GitHub requires', () => {
  const text = { text: expect.stringMatching(/\w/) };
  const errors = [
    { code: 'MER104', severity: 'error', message: 'm', hint: 'h', file: 'a', line: 1, column: 1 },
  ] as const;
  const input = { ...inputOf([RED, spec({ outcome: 'vacuous', instances: [] })]), errors };
  const { runs } = JSON.parse(render('sarif', input)) as { runs: unknown };
  const rule = { id: expect.any(String), shortDescription: text, fullDescription: text, help: text };
  expect(runs).toMatchObject([{ tool: { driver: { rules: [rule, rule, rule] } } }]);
});

test.each(['<command>', '<otlp>', '<stdin>'])('an error of %s is reported, but not at a file of that name', (file) => {
  const errors = [
    { code: 'CLI415', severity: 'error', message: 'it failed', hint: 'h', file, line: 1, column: 1 },
  ] as const;
  const input = { ...inputOf([]), errors };
  expect(render('github', input)).toMatch(/^::error title=CLI415::it failed/);
  const toolExecutionNotifications = [
    { descriptor: { id: 'CLI415' }, level: 'error', message: { text: 'it failed\nh' } },
  ];
  expect(JSON.parse(render('sarif', input))).toMatchObject({
    runs: [{ results: [], invocations: [{ executionSuccessful: false, toolExecutionNotifications }] }],
  });
});

describe('GitHub annotations', () => {
  const copies = (verdict: SpecVerdict, count: number): SpecVerdict[] =>
    Array.from({ length: count }, (_, index) => ({
      ...verdict,
      spec: { ...verdict.spec, file: `${index}.mmd` },
      arrows: verdict.arrows.map((arrow) => ({ ...arrow, file: `${index}.mmd` })),
    }));
  const errorsOf = (specs: SpecVerdict[]) => render('github', inputOf(specs)).match(/^::error.*/gm);

  test('diagrams with one cause share an annotation, which follows the violations', () => {
    expect(
      errorsOf([...copies(spec({ outcome: 'vacuous', instances: [] }), 30), { ...RED, omitted: { violates: 5 } }]),
    ).toEqual([expect.stringContaining('::at least 1 of'), expect.stringMatching(/file=0.mmd.*Also at 1.mmd.*29.mmd/)]);
  });

  test('beyond ten causes, the last annotation counts the rest', () => {
    expect(errorsOf(copies(RED, 10))?.at(-1)).toContain('file=9.mmd');
    expect(errorsOf(copies(RED, 12))?.slice(9)).toEqual([expect.stringContaining('::3 more causes')]);
  });
});

describe('junit', () => {
  const parse = (xml: string): JunitReport =>
    new XMLParser({
      ignoreAttributes: false,
      attributeNamePrefix: '',
      isArray: (name) => /^test(suite|case)$/.test(name),
    }).parse(xml) as JunitReport;
  interface JunitReport {
    testsuites: { tests: string; failures: string; testsuite: { testcase: object[]; 'system-out'?: string }[] };
  }

  test('CI is red exactly when the exit code is not 0, and the counts are those of the cases', async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        const xml = render('junit', input);
        elementsOf(xml.replace(/^<\?xml [^>]*\?>/, ''));
        const { testsuites } = parse(xml);
        const cases = testsuites.testsuite.flatMap((suite) => suite.testcase);
        const failures = cases.filter((testCase) => 'failure' in testCase);
        expect(failures.length > 0).toBe(input.run.exitCode !== 0);
        expect([Number(testsuites.tests), Number(testsuites.failures)]).toEqual([cases.length, failures.length]);
        expect(xml).not.toMatch(
          /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])/,
        );
      }),
    );
  });

  test('the type of a failure names the outcome', () => {
    for (const outcome of OUTCOMES.filter((name) => name !== 'conforms')) {
      const xml = render('junit', inputOf([spec({ outcome, instances: [] })]));
      expect(xml).toContain(`<failure type="${outcome}"`);
    }
    expect(render('junit', inputOf([GREEN]))).not.toContain('<failure');
    expect(render('junit', inputOf([]))).toContain('<failure type="vacuous" message="no diagram was checked">');
  });

  test('a failure describes each cause, with a few of its instances', () => {
    const many = Array.from({ length: 50 }, (_, index) => ({ ...VIOLATING, key: { pod: `web-${index}` } }));
    const { testsuites } = parse(render('junit', inputOf([spec({ ...RED, instances: [instance('p'), ...many] })])));
    const cases = testsuites.testsuite[0]!.testcase;
    expect(cases).toMatchObject([{ failure: { type: 'violates', message: expect.stringMatching(/^50 of 51 /) } }]);
    expect(JSON.stringify(cases).match(/;pod=web-\d+&|smallest fix: 1 edit/g)).toHaveLength(6);
  });

  test('test names are the same in a passing and a failing run, so each has a history', () => {
    const namesOf = (verdict: SpecVerdict) => render('junit', inputOf([verdict])).match(/classname=".*?" name=".*?"/g);
    expect([namesOf(RED), namesOf({ ...GREEN, spec: RED.spec })]).toEqual(
      Array(2).fill([expect.stringMatching(/^classname="asdrawn\.[^".]+" name="pod"$/)]),
    );
  });

  test('an incomplete instance shows what is expected and, on request, the remaining messages', () => {
    const alignment: Alignment = {
      kind: 'found',
      cost: 2,
      edits: [2, 3].map((arrow) => ({ kind: 'missing', arrow, before: null })),
    };
    const bodyOf = (more: Partial<InstanceVerdict>): string => {
      const unfinished = instance('p', { outcome: 'incomplete', expected: [2], ...more });
      const { testsuites } = parse(
        render('junit', inputOf([spec({ outcome: 'incomplete', instances: [unfinished] })])),
      );
      return (testsuites.testsuite[0]!.testcase[0] as { failure: { '#text': string } }).failure['#text']
        .replaceAll('&#10;', '\n')
        .replace(/^[^]*\npod=p\n/, '');
    };
    const expected = 'expected: docs/pod.mmd:7 OK';
    expect(bodyOf({})).toBe(expected);
    expect(bodyOf({ alignment })).toBe(
      [
        expected,
        '',
        'smallest fix: 2 edits',
        '  "OK" (docs/pod.mmd:7) is missing at the end',
        '  "201" (docs/pod.mmd:8) is missing at the end',
      ].join('\n'),
    );
  });
});

describe('json', () => {
  test('is the verdict itself without the notes of diagrams, whatever the order of its keys', async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        expect(JSON.parse(render('json', { ...input, diagrams: [], showSecrets: true }))).toEqual(
          JSON.parse(JSON.stringify(input.run, withJsonFields)),
        );
      }),
    );
    const { run } = inputOf([RED]);
    const shuffled = Object.fromEntries(Object.entries(run).reverse()) as unknown as typeof run;
    expect(render('json', { ...inputOf([RED]), run: shuffled })).toBe(render('json', inputOf([RED])));
    expect(render('json', inputOf([RED])).startsWith('{\n  "v": 1,\n  "outcome": "violates",\n  "exitCode": 1,')).toBe(
      true,
    );
  });
});

describe('the published schema of verdicts', () => {
  const compile = (reviver?: (name: string, value: object | null) => unknown) =>
    new Ajv({ allowUnionTypes: true, strictRequired: false }).compile(
      JSON.parse(readFileSync(new URL('../../specs/verdict.schema.json', import.meta.url), 'utf8'), reviver) as object,
    );
  // Closed here, so that a field that the schema does not describe fails the tests.
  const validate = compile((name, value) =>
    value !== null && Object.hasOwn(value, 'properties') && Object.hasOwn(value, 'type') && name !== 'properties'
      ? { additionalProperties: false, ...value }
      : value,
  );
  const accepts = (run: object): boolean => validate(JSON.parse(JSON.stringify(run)));

  test('accepts every verdict', async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        expect([accepts(JSON.parse(render('json', input)) as object), validate.errors]).toEqual([true, null]);
      }),
    );
    expect([accepts(JSON.parse(render('json', inputOf([GREEN, RED]))) as object), validate.errors]).toEqual([
      true,
      null,
    ]);
  });

  test('accepts fields that a later release adds to any object', () => {
    const later: unknown = JSON.parse(render('json', inputOf([GREEN, RED])), (name, value: unknown) =>
      typeof value === 'object' && value !== null && !Array.isArray(value) && !/^(?:key|taken|attributes)$/.test(name)
        ? { ...value, added: {} }
        : value,
    );
    expect([compile()(later), validate(later)]).toEqual([true, false]);
  });

  test.each<[string, (run: ReportInput['run']) => object]>([
    ['an exit code that no verdict has', (run) => ({ ...run, exitCode: 2 })],
    ['an outcome that does not exist', (run) => ({ ...run, outcome: 'passed' })],
    [
      'a spec without its arrows',
      (run) => ({ ...run, specs: run.specs.map((own) => ({ ...own, arrows: undefined })) }),
    ],
  ])('refuses %s', (_name, change) => {
    expect(accepts(change(inputOf([RED]).run))).toBe(false);
  });
});

describe('html', () => {
  const body = (page: string): string => page.replace(/^<!doctype html>\n/, '').trimEnd();
  /** The style sheet and script are our own text, and the data may contain no "<". The rest must be well formed. */
  const withoutStyle = (page: string): string =>
    body(page)
      .replace(/<style>[^]*?<\/style>/, '')
      .replace(`<script>${SCRIPT}</script>`, '')
      .replace(/<script type="application\/json" id="data">[^<]*<\/script>/, '');

  test('no text from a trace, a diagram or a source becomes markup, wherever it appears', async () => {
    const good = elementsOf(withoutStyle(render('html', inputOf([GREEN, RED]))));
    const names = new Set(['details', ...good.map(({ name }) => name)]);
    const attributes = new Set(['open', ...good.flatMap((element) => element.attributes)]);
    await fc.assert(
      fc.property(anyInput, (input) => {
        const page = render('html', input);
        expect(page.match(/<style>/g)).toHaveLength(1);
        const elements = elementsOf(withoutStyle(page));
        expect(elements.filter(({ name }) => !names.has(name))).toEqual([]);
        expect(elements.flatMap((element) => element.attributes).filter((name) => !attributes.has(name))).toEqual([]);
        for (const [, href = ''] of withoutStyle(page).matchAll(/href="([^"]*)"/g))
          expect(href).toMatch(/^#(spec=[\w%+*./:-]*)?$/);
      }),
      { numRuns: 60 },
    );
  });

  test('the page loads nothing external and runs only its own script, enforced by its security policy', () => {
    const page = render('html', inputOf([GREEN, RED]));
    expect(withoutStyle(page)).not.toContain('<script');
    expect(page).not.toMatch(/<(link|img|iframe|object|embed|form|base)\b|@import|url\(/i);
    expect(page).not.toMatch(/https?:/);
    expect(page).toContain(
      `content="default-src 'none'; style-src 'unsafe-inline'; script-src '${SCRIPT_HASH}'; base-uri 'none'; form-action 'none'"`,
    );
  });

  test.each<[string, readonly (Diagram | null)[]]>([
    ['a drawing', [DIAGRAM, DIAGRAM]],
    ['no drawing', [null, null]],
    [
      'a diagram with more messages than the contract has arrows',
      [
        DIAGRAM,
        {
          ...DIAGRAM,
          messages: [...DIAGRAM.messages, message(8, 'API', 'Dev', 'x', { at: at(1) })],
          items: [{ message: 7 }, ...DIAGRAM.items],
        },
      ],
    ],
  ])('with %s every link leads to something in the page, and no id is used twice', (_name, diagrams) => {
    const page = render('html', { ...inputOf([GREEN, RED]), diagrams });
    const ids = [...page.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
    expect(new Set(ids).size).toBe(ids.length);
    const targets = [...page.matchAll(/href="#([^"]+)"/g)].map(([, target]) => target);
    expect(targets.length).toBeGreaterThan(2);
    expect(targets.filter((target) => !ids.includes(target))).toEqual([]);
  });

  test('every arrow has its glyph and its count, and says why it has none', () => {
    const page = withoutStyle(render('html', inputOf([RED])));
    const badges = [...page.matchAll(/class="badge"\s*>.*?<text[^>]*>([^<]*)</g)].map(([, text]) => text);
    expect(badges).toEqual(['✓ 2', '✓ 2 ≠', '✗ 1', '✗ 1', '⊘', '?', '○ 0']);
    expect(page).toContain('binding is done elsewhere');
  });

  test('an operand that was never entered is marked in the diagram, and every branch has a row', () => {
    const page = withoutStyle(render('html', inputOf([RED])));
    expect(page).toContain('>○ [no room]<');
    expect(page).not.toContain('○ [room left]');
    expect(page).toMatch(/several iterations.*never seen/s);
    expect(render('html', inputOf([GREEN]))).not.toContain('○ [');
  });

  test('the cause precedes the diagram, and is marked in it, in the events and in the source', () => {
    const page = withoutStyle(render('html', inputOf([RED])));
    const cause = page.search(/1 of 2 instances:.*?&quot;201&quot; sent before &quot;write&quot; completed/);
    expect(cause).toBeGreaterThan(0);
    expect(cause).toBeLessThan(page.indexOf('<svg'));
    const drawn = (index: number): string =>
      page.slice(page.indexOf(`id="spec-1-arrow-${index}"`), page.indexOf(`id="spec-1-arrow-${index + 1}"`));
    expect(drawn(3)).toContain('out of order');
    expect(drawn(2)).toContain('must come first');
    expect(page).toMatch(
      /run\.ndjson:41.*?<tr class="marked bad".*?etcd ⇢ API Server: OK.*?missing.*?<tr class="marked bad".*?run\.ndjson:42/,
    );
    expect(page).toMatch(/data-mark="bad"\s*><i>8<\/i> {4}API--&gt;&gt;-Dev: 201</);
    expect(render('html', inputOf([GREEN]))).not.toContain('data-mark="bad"');
  });

  test('an earlier message is marked only if it had not arrived at the time of the violation', () => {
    const event = quoted(41, { time: 5 });
    const violations = [{ ...VIOLATING.violations[0]!, event }];
    const isMarked = (receivedTime: number): boolean => {
      const timeline = [
        { event: quoted(40, { time: 1, receivedTime }), arrow: 2, violating: false },
        { event, arrow: 3, violating: true },
      ];
      const instances = [instance('p', { outcome: 'violates', violations, timeline })];
      return render('html', inputOf([spec({ ...RED, instances })])).includes('arrived too late');
    };
    expect([isMarked(9), isMarked(2)]).toEqual([true, false]);
  });

  test('two hundred of many instances are listed, failing ones first, with the number of the rest', () => {
    const instances = [...Array.from({ length: 300 }, (_, index) => instance(`p${index}`)), VIOLATING];
    const page = render('html', inputOf([spec({ ...RED, instances })]));
    expect(page).toContain('Enable JavaScript to see 101 more instances');
    expect(page.match(/>pod=p\d+</g)).toHaveLength(199);
  });

  test('10,000 failing instances take at most 10 MB, and a rare cause keeps its events', () => {
    const failing = (label: string, violations = VIOLATING.violations.slice(0, 1)): InstanceVerdict =>
      instance(label.trim(), {
        outcome: 'violates',
        violations,
        timeline: [{ event: quoted(1, { label }), arrow: 1, violating: true }],
      });
    const instances = Array.from({ length: 9_999 }, (_, index) => failing(String(index).padEnd(1_200)));
    const specs = [spec({ ...RED, instances: [...instances, failing(' rare ', VIOLATING.violations.slice(1))] })];
    const page = render('html', inputOf(specs, { showSecrets: true }));
    expect(Buffer.byteLength(page)).toBeLessThanOrEqual(10_000_000);
    expect(page.match(/"name":"pod=/g)).toHaveLength(10_000);
    expect(page.includes('" rare "')).toBe(true);
    const { specs: listed, tables } = JSON.parse(/id="data">([^<]*)/.exec(page)![1]!) as PageData;
    const labels = listed[0]!.instances.map(({ detail }) => tables.labels[detail![1][0]![1]]);
    expect(labels.filter((label) => label !== RED.arrows[1]!.text)).toHaveLength(1_001);
  });

  test('JSON lists the worst of many instances in order, and counts the others', () => {
    const many = (count: number, name: string): InstanceVerdict[] =>
      Array.from({ length: count }, (_, index) => instance(`${name}${index}`));
    const instances = [...many(700, 'p'), VIOLATING, ...many(700, 'q'), VIOLATING];
    const specs = Array.from({ length: 12 }, () => spec({ ...RED, instances }));
    const { specs: told } = JSON.parse(render('json', inputOf(specs))) as Pick<RunVerdict, 'specs'>;
    expect(told.map((one) => one.instances.length)).toEqual([...Array<number>(10).fill(1_000), 0, 0]);
    expect(told[0]?.instances.map(({ outcome }) => outcome).filter((outcome) => outcome === 'violates')).toHaveLength(
      2,
    );
    expect(told[0]?.instances.at(-1)?.outcome).toBe('violates');
    expect(told.map(({ omitted }) => omitted).at(0)).toEqual({ conforms: 402 });
    expect(told.at(-1)?.omitted).toEqual({ violates: 2, conforms: 1_400 });
  });

  test('JSON stays within the maximum string length, however large the instances are', () => {
    const [first] = VIOLATING.violations;
    const violations =
      first === undefined ? [] : Array.from({ length: 50 }, () => ({ ...first, text: showAsIs('x'.repeat(9_999)) }));
    const wordy = { ...VIOLATING, violations };
    const specs = [0, 1].map(() =>
      spec({ ...RED, instances: [instance('p'), ...Array<InstanceVerdict>(80).fill(wordy)] }),
    );
    const report = render('json', inputOf(specs));
    const { specs: told } = JSON.parse(report) as Pick<RunVerdict, 'specs'>;
    const listed = told.map(({ instances }) => instances.length);
    expect(listed[0]).toBe(81);
    expect(listed[1]).toBeLessThan(30);
    expect(told[1]?.omitted).toEqual({ violates: 80 - (listed[1] ?? 0), conforms: 1 });
    expect(report.length).toBeLessThan(60_000_000);
  });

  test('JUnit names twenty of the arrows that may come next', () => {
    const [arrow] = RED.arrows;
    const arrows = arrow === undefined ? [] : Array.from({ length: 500 }, (_, index) => ({ ...arrow, index }));
    const expected = arrows.map(({ index }) => index);
    const instances = [{ ...VIOLATING, outcome: 'incomplete' as const, violations: [], expected }];
    const report = render('junit', inputOf([spec({ ...RED, arrows, instances })]));
    expect(report).toContain('and 480 more');
    expect(report.split(`${arrow?.file ?? ''}:${arrow?.line ?? 0} `)).toHaveLength(21);
  });

  test.each(reporters.map(({ name }) => name))('no label is too long for the %s report', (name) => {
    const label = 'x'.repeat(1_000_000);
    const [first] = VIOLATING.violations;
    const violations = first === undefined ? [] : [{ ...first, text: sentence`"${showAsIs(label)}" never happened` }];
    const long = { ...VIOLATING, violations, key: { pod: label } };
    const arrows = RED.arrows.map((arrow) => ({ ...arrow, text: label }));
    const report = render(
      name,
      inputOf([
        spec({ ...RED, arrows, notes: asNotes('advice', [label]), instances: Array<InstanceVerdict>(3).fill(long) }),
      ]),
    );
    expect(report).toContain('characters)');
    expect(report.length).toBeLessThan(500_000);
  });

  test('steps are a list with a verdict on each', () => {
    const steps = RED.arrows.map((verdict) => ({ ...verdict, style: 'step' as const }));
    const page = render('html', { ...inputOf([spec({ ...RED, arrows: steps })]), diagrams: [null] });
    expect(page).toMatch(/data-slot="expected"[^>]*>\s*<ol class="steps"/);
    expect(page.match(/class="ordinal"/g)).toHaveLength(7);
    expect(page).toContain('class="mark">out of order');
  });

  test('a verdict without a diagram to draw still lists every arrow', () => {
    const page = render('html', { ...inputOf([RED]), diagrams: [null] });
    expect(page.match(/ id="spec-1-arrow-/g)).toHaveLength(7);
    expect(page).toMatch(/<details open="open"\s*><summary>Every arrow/);
  });

  test('deep nesting is drawn, not a stack overflow', () => {
    const depth = 3000;
    const fragments = Array.from({ length: depth }, (_, index) => ({
      kind: 'opt' as const,
      at: at(1),
      operands: [{ guard: '', at: at(1), items: [index + 1 < depth ? { fragment: index + 1 } : { message: 0 }] }],
    }));
    const nested = { ...DIAGRAM, fragments, items: [{ fragment: 0 }] };
    expect(render('html', { ...inputOf([GREEN]), diagrams: [nested] })).toContain('<svg');
  });

  test('text has a contrast of at least 4.5 and lines one of at least 3, in light and in dark', () => {
    const page = render('html', inputOf([GREEN]));
    const themes = [...page.matchAll(/:root \{([^}]*--ground[^}]*)\}/g)].map(
      ([, block = '']) =>
        new Map([...block.matchAll(/--([\w-]+): (#[0-9a-f]{6})/g)].map(([, name, colour]) => [name, colour])),
    );
    expect(themes).toHaveLength(2);
    for (const colours of themes) {
      const contrast = (a: string, b: string): number => contrastOf(colours.get(a)!, colours.get(b)!);
      for (const ground of ['card', 'inset', 'ground']) {
        for (const text of ['text', 'muted', 'info'])
          expect([text, ground, contrast(text, ground) >= 4.5]).toEqual([text, ground, true]);
      }
      for (const tone of ['ok', 'bad', 'warn', 'void', 'info']) {
        for (const ground of ['card', `${tone}-soft`])
          expect([tone, ground, contrast(tone, ground) >= 4.5]).toEqual([tone, ground, true]);
        expect([tone, contrast('text', `${tone}-soft`) >= 4.5, contrast('muted', `${tone}-soft`) >= 4.5]).toEqual([
          tone,
          true,
          true,
        ]);
      }
      for (const ground of ['bad-soft', 'warn-soft', 'void-soft'])
        expect(contrast('info', ground)).toBeGreaterThanOrEqual(4.5);
      expect(contrast('on-strong', 'bad')).toBeGreaterThanOrEqual(4.5);
      expect(contrast('on-strong', 'warn')).toBeGreaterThanOrEqual(4.5);
      expect(contrast('text', 'note')).toBeGreaterThanOrEqual(4.5);
      for (const line of ['line', 'frame']) expect(contrast(line, 'card')).toBeGreaterThanOrEqual(3);
    }
  });
});

/** WCAG 2.2, contrast ratio of two sRGB colours `#rrggbb`. */
function contrastOf(a: string, b: string): number {
  const luminance = (colour: string): number => {
    const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((start) => {
      const channel = parseInt(colour.slice(start, start + 2), 16) / 255;
      return channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  };
  const [dark = 0, light = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light + 0.05) / (dark + 0.05);
}

test('the outcome in the reports agrees with the exit code', () => {
  for (const outcome of OUTCOMES) {
    const input = inputOf([spec({ outcome, instances: [] })]);
    expect(render('text', input)).toContain(`(exit code ${exitCodeOf(outcome)})`);
    expect(render('html', input)).toMatch(new RegExp(`<h1>${outcome}</h1>[^]*exit code <b>${exitCodeOf(outcome)}</b>`));
    expect(JSON.parse(render('json', input))).toMatchObject({ outcome, exitCode: exitCodeOf(outcome) });
  }
});
