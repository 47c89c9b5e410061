import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulatedSpans } from '../../../testing/index.ts';
import { firstBinding } from '../index.ts';

const { chat, http, internal, publish, redis, sql, tool, traceOf } = simulatedSpans;
type Action = ReturnType<typeof simulatedSpans.seq>;

const runs = (request: (n: number) => Action) => traceOf([0, 1, 2].map(request));
const post = (...steps: Action[]) => runs(() => http('notes POST /notes 201', ...steps));
/** The caller continues 10 ms into the action. */
const unawaited =
  (action: Action): Action =>
  (context, startMs) =>
    action(context, startMs) && startMs + 10;

function bind(source: string, sample: ReturnType<typeof runs>) {
  const diagram = readDocument(`sequenceDiagram\n${source}\n`, 'flow.mmd').value[0]!;
  const binding = firstBinding(diagram, sample);
  const contract = compileContract(diagram, readBinding(binding.text, 'flow.bindings.yaml').value).value;
  /** The label of the first violation's arrow, or else the outcome. */
  const result = (trace: typeof sample) => {
    const { outcome, instances } = check(contract, trace);
    const arrow = instances.flatMap(({ violations }) => violations)[0]?.arrow;
    return contract.drawn[arrow ?? -1]?.text ?? outcome;
  };
  return { ...binding, yaml: parse(binding.text), outcome: binding.sample?.outcome, result };
}

const insert = sql('INSERT INTO notes');
const index = http('search PUT /documents', internal('a'), internal('b'), internal('c'));

describe('layers of one process', () => {
  const LAYERED = `actor User
    User->>NotesController: Save a note
    NotesController->>NotesService: create(note)
    NotesService->>Validator: check(note)
    NotesService->>NotesRepository: save(note)
    NotesRepository->>Database: Store the note
    NotesService->>Search: Index it
    NotesController-->>User: Created (201)`;

  test('get one traced name, and their calls are checked without return arrows', () => {
    const { yaml, outcome, unobservable, result } = bind(LAYERED, post(insert, index));
    expect(yaml.participants).toMatchObject({ NotesService: 'notes', NotesRepository: 'notes', Validator: 'notes' });
    expect([outcome, unobservable, yaml.messages['Save a note']]).toEqual(['conforms', [4, 5, 6], 'POST /notes']);
    expect(result(post(index))).toBe('Store the note');
    expect(result(post(insert, index, index))).toBe('Index it');
    expect(result(post(index, insert))).toMatch(/Store the note|Index it/);
    expect(result(post(insert, unawaited(index)))).toMatch(/Index it|Created/);
  });

  test('do not excuse a database or a service that the sample skips', () => {
    expect(bind(LAYERED, post(index))).toMatchObject({ open: [7], outcome: 'violates' });
    expect(bind(LAYERED, post(insert))).toMatchObject({ open: [8], outcome: 'violates' });
  });

  test('are found by their calls if their names give no clue', () => {
    const { yaml, outcome } = bind(
      'actor Ann\nAnn->>Front: Write a note\nFront->>Core: Handle it\nCore->>DB: Keep the note\nCore->>Front: Fine\nFront->>Ann: Done',
      post(insert),
    );
    expect(yaml.messages).toMatchObject({
      'Write a note': 'POST /notes',
      'Keep the note': 'INSERT notes',
      Done: { reply: true },
    });
    expect(outcome).toBe('conforms');
  });

  test('a repository stands for the database if that is not drawn', () => {
    const source = 'User->>Controller: Write a note\nController->>Service: create()\nService->>Repository: save(note)';
    expect(bind(source, post(insert)).yaml.participants).toMatchObject({ Service: 'notes', Repository: 'postgresql' });
  });
});

describe('arrows that spans cannot show', () => {
  test('are excused in front of the entry, behind a peer, and for transactions and mail', () => {
    const { outcome, unobservable, yaml } = bind(
      `actor User
       User->>Browser: Click save
       Browser->>Load Balancer: POST /notes
       Load Balancer->>API: Forward
       API->>DB: Begin transaction
       API->>DB: Save it
       DB->>Replica: Replicate
       API->>DB: Commit
       API->>SMTP: Send a copy
       API-->>Load Balancer: 201
       Load Balancer-->>Browser: 201`,
      post(sql('SELECT 1 FROM users'), insert),
    );
    expect([outcome, unobservable]).toEqual(['conforms', [3, 4, 6, 8, 9, 10, 12]]);
    expect(yaml.messages['Save it']).toBe('INSERT notes');
  });

  test('are excused at a broker, but a second publish is not', () => {
    const source =
      'User->>API: Write\nAPI->>Queue: Enqueue job\nQueue-->>API: Ticket\nWorker->>Queue: Poll\nQueue-->>Worker: Job\nWorker->>DB: Save';
    const sample = post(publish('jobs', { worker: insert }));
    expect(bind(`${source}\nWorker->>Queue: Mark as done`, sample)).toMatchObject({ outcome: 'conforms', open: [] });
    expect(bind(`${source}\nWorker->>Queue: Publish job done`, sample)).toMatchObject({ open: [8] });
  });
});

describe('a correct sample conforms', () => {
  const around = (arrows: string) => `User->>API: Write\n${arrows}\nAPI->>DB: Save the note\nAPI-->>User: Done`;

  test('if an internal step is cached or repeated', () => {
    const steps = (n: number) => Array.from({ length: n }, () => internal('plan'));
    const sample = runs((n) => http('api POST /notes', ...steps(n), insert));
    const { yaml, outcome } = bind(around('API->>API: Make a plan'), sample);
    expect([yaml.messages['Make a plan'], outcome]).toEqual([{ match: 'plan', times: '0+' }, 'conforms']);
  });

  test('if a similar internal span records another step', () => {
    const { outcome, unobservable } = bind(
      around('API->>API: Validate the note'),
      post(insert, internal('note.render')),
    );
    expect([outcome, unobservable]).toEqual(['conforms', [3]]);
  });

  test('if one lookup takes several reads, but not if a write is doubled', () => {
    const source = around('API->>Cache: Look up the limits');
    const reads = [redis('GET limit:1'), redis('GET limit:2')];
    const { outcome, text, result } = bind(source, post(...reads, insert));
    expect([outcome, result(post(insert))]).toEqual(['conforms', 'Look up the limits']);
    expect(text).toContain('REPEATS');
    expect(bind(source, post(...reads, insert, insert)).outcome).toBe('violates');
  });

  test.each([
    ['another statement', 'SELECT id FROM notes WHERE title = $1', 'Save the note'],
    ['the same statement', 'SELECT id FROM notes WHERE id = $1', 'conforms'],
  ])('if an ORM reloads a row with %s', (_, first, swapped) => {
    const [lookup, reload] = [sql(first), sql('SELECT id FROM notes WHERE id = $1')];
    const { outcome, result } = bind(around('API->>DB: Check for a duplicate'), post(lookup, insert, reload));
    expect([outcome, result(post(insert))]).toEqual(['conforms', 'Check for a duplicate']);
    expect(result(post(insert, lookup, reload))).toBe(swapped);
  });
});

describe('agents', () => {
  const model = chat('small-1');
  const [weather, hotel] = [tool('get_weather'), tool('book_hotel')];
  const turn = (...tools: Action[]) => post(model, ...tools.flatMap((one) => [one, model]));

  test.each(['Tool', 'Toolbox'])(
    'a generic arrow to %s stands for any tool, and the model is called after the loop',
    (name) => {
      const source = `User->>Agent: Ask\nloop\nAgent->>LLM: Think\nAgent->>${name}: Act\nend\nAgent->>LLM: Conclude\nAgent-->>User: Text`;
      const { yaml, matched, outcome, result } = bind(source, turn(weather, weather));
      expect([yaml.messages.Act, matched, outcome]).toEqual(['execute_tool', 5, 'conforms']);
      expect(result(turn(hotel, weather, hotel))).toBe('conforms');
      expect(result(post(model, hotel))).toBe('Conclude');
    },
  );

  test.each([
    ['labels', 'Tools: Check the weather', 'Tools: Book a hotel'],
    ['participants', 'Weather Tool: First', 'Hotel Tool: Second'],
    ['a self-message and a participant', 'Agent: Get the weather', 'Booking: Second'],
  ])('tools named by %s are checked in order', (_, first, second) => {
    const source = `User->>Agent: Ask\nAgent->>LLM: Think\nAgent->>${first}\nAgent->>LLM: Think\nAgent->>${second}\nAgent->>LLM: Think`;
    const { matched, outcome, result } = bind(source, turn(weather, hotel));
    expect([matched, outcome]).toEqual([6, 'conforms']);
    expect([first, second].map((one) => one.split(': ')[1])).toContain(result(turn(hotel, weather)));
  });
});

test('requests that repeat an ID in their path are all entries', () => {
  const request = (n: number) =>
    http(
      `traefik POST /books/${n % 2}`,
      http(
        `notes POST /books/${n % 2}`,
        ...['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].map((table) => sql(`UPDATE ${table}`)),
      ),
    );
  const steps = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H'].map((step) => `Backend->>DB: Step ${step}`).join('\n');
  const { matched, outcome } = bind(
    `Frontend->>Reverse Proxy: POST /books/{id}\nReverse Proxy->>Backend: Route\n${steps}`,
    traceOf(Array.from({ length: 10 }, (_, n) => request(n))),
  );
  expect([matched, outcome]).toEqual([10, 'conforms']);
});

test('a person is never mapped to a query outside any request', () => {
  const startUp: Action = (context, startMs) => sql('TRUNCATE notes')({ ...context, service: 'notes' }, startMs);
  const { yaml, outcome } = bind(
    'actor User\nUser->>Shop Window: Click\nShop Window->>Gateway: Submit\nGateway->>NotesController: Create\nNotesController->>DB: Save',
    traceOf([startUp, http('gateway POST /notes', http('notes POST /items', insert))]),
  );
  expect([yaml.messages.Click, outcome]).toEqual([{ unobservable: 'human action' }, 'conforms']);
});

test('a label that lists two writes needs both', () => {
  const tags = sql('INSERT INTO tags');
  const { yaml, result } = bind('User->>API: Write\nAPI->>DB: Save the note and its tag', post(insert, tags));
  expect(yaml.messages['Save the note and its tag']).toEqual({ fold: ['INSERT notes', 'INSERT tags'] });
  expect([post(insert), post(tags)].map(result)).toEqual(Array(2).fill('Save the note and its tag'));
});

test('labels that already match get no entry', () => {
  const { yaml, outcome } = bind(
    `User->>API: Write
     API->>DB: SELECT id FROM users FOR UPDATE
     loop
       API->>DB: INSERT
     end
     API-)Kafka: publish note.created`,
    post(sql('SELECT 1 FROM users'), insert, sql('INSERT INTO tags'), publish('note.created')),
  );
  expect([yaml.messages, outcome]).toEqual([{ Write: 'POST /notes' }, 'conforms']);
});
