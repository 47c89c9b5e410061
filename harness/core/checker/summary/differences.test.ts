import { describe, expect, test } from '@jest/globals';
import {
  check,
  compileContract,
  readBinding,
  readDocument,
  type SpecVerdict,
  type TraceEvent,
} from '../../../index.ts';
import { remarksOf, onlyIfSure } from '../../verdict/index.ts';

function verdictOf(text: string, binding: object, ...events: Partial<TraceEvent>[]): SpecVerdict {
  const bindings = readBinding(JSON.stringify(binding), 'flow.bindings.yaml');
  const compiled = compileContract(readDocument(text, 'flow.md').value[0]!, bindings.value);
  expect([...bindings.diagnostics, ...compiled.diagnostics]).toEqual([]);
  const sourced = events.map((event, seq) => ({
    source: 'trace',
    line: seq + 1,
    event: { seq, from: 'A', to: 'B', kind: 'call' as const, label: '', ...event },
  }));
  return check(compiled.value, { events: sourced, begun: true, ended: true });
}

const ofCall = (drawn: string, entry: unknown, ...labels: string[]): SpecVerdict =>
  verdictOf(
    `sequenceDiagram\nA->>B: Mark (${drawn})`,
    { messages: { Mark: entry } },
    ...labels.map((label) => ({ label })),
  );

const ofReply = (drawn: string, entry: unknown, status: number): SpecVerdict =>
  verdictOf(
    `sequenceDiagram\nA->>B: get\nB-->>A: Result (${drawn})`,
    { messages: { Result: entry } },
    { label: 'get' },
    { from: 'B', to: 'A', kind: 'reply', label: 'done', status },
  );

describe('a binding that declares no difference', () => {
  test.each([
    ['DELETE /copies/{id}', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['PATCH /holds/{id}', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['PATCH /copies/{id}/due', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['GET /copies?state=lost', 'GET /copies?state=free', 'GET /copies?state=free'],
    ['DELETE', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['/holds/7', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['SET hold:{id}', 'SET copy:*', 'SET copy:7'],
    ['DEL copy:{id}', 'SET copy:*', 'SET copy:7'],
    ['PATCH /holds/{id}', 'label.contains("copies")', 'PATCH /copies/7'],
    ['PATCH /holds/{id}', { match: 'PATCH /copies/*', or: 'as drawn' }, 'PATCH /copies/7'],
  ])('contradicts %s with %j', (drawn, entry, sent) => {
    const verdict = ofCall(drawn, entry, sent);
    // The value in a key is shown only if the diagram draws it.
    const shown = drawn.includes('copy:') ? sent : sent.replace(':7', ':•••');
    expect(verdict).toMatchObject({ outcome: 'inconclusive', arrows: [{ sent: shown, mismatch: 'contradicted' }] });
    expect(remarksOf(verdict)).toContainEqual(expect.stringMatching(/^line 2 .* was not checked as drawn/));
  });

  test.each([
    ['PATCH /copies/dune', 'PATCH /copies/*', 'PATCH /copies/7'],
    ['PATCH /copies/dune/{field}', 'PATCH /copies/*/due', 'PATCH /copies/7/due'],
    ['PATCH .../copies/dune', 'PATCH /api/v1/copies/*', 'PATCH /api/v1/copies/7'],
    ['GET /files/a/b.txt', 'GET /files/...', 'GET /files/c.txt'],
    ['GET /copies?page=2', 'GET /copies', 'GET /copies'],
    ['PUT or PATCH /copies/{id}', 'PUT /copies/*', 'PUT /copies/7'],
    ['PATCH /copies/42', 'label.contains("copies")', 'PATCH /copies/7'],
    ['SET copy:dune', 'SET copy:*', 'SET copy:7'],
    ['PATCH /copies/{id}', 'markCopy', 'markCopy'],
    ['from the /desk page', 'PATCH /copies/*', 'PATCH /copies/7'],
  ])('agrees with %s by %s', (drawn, entry, sent) => {
    expect(onlyIfSure(ofCall(drawn, entry, sent)).outcome).toBe('conforms');
  });

  test('may fold other calls around the drawn one, but not in its place', () => {
    const fold = ['GET /token', 'POST /loans'];
    expect(onlyIfSure(ofCall('POST /loans', { fold }, ...fold)).outcome).toBe('conforms');
    expect(onlyIfSure(ofCall('POST /holds', { fold }, ...fold)).outcome).toBe('inconclusive');
  });

  test.each([
    ['404', { status: 'OK' }, 'inconclusive'],
    ['201', { status: '2xx' }, 'inconclusive'],
    ['error', 'status == 200', 'inconclusive'],
    ['200', { status: [200, 201] }, 'conforms'],
    ['list of errors', { status: 200 }, 'conforms'],
  ])('with a reply of 200 that is drawn as %s and bound by %j: %s', (drawn, entry, outcome) => {
    expect(onlyIfSure(ofReply(drawn, entry, 200)).outcome).toBe(outcome);
  });
});

describe('a declared difference', () => {
  const entry = { drawn: 'mark  (PUT /copies)', match: 'PATCH /copies', or: 'as drawn', erratum: 'it is a patch' };

  test('is reported only if the trace used it', () => {
    const sentOf = (...labels: string[]): string | undefined => {
      const verdict = onlyIfSure(ofCall('PUT /copies', { ...entry, times: '1+' }, ...labels));
      expect(verdict.outcome).toBe('conforms');
      return verdict.arrows[0]!.sent;
    };
    expect(sentOf('PUT /copies')).toBeUndefined();
    expect(sentOf('PUT /copies', 'PATCH /copies')).toBe('PATCH /copies');
  });

  test('holds only for the text that it was written for', () => {
    expect(ofCall('PUT /holds', entry, 'PATCH /copies')).toMatchObject({
      outcome: 'inconclusive',
      reason: expect.stringContaining('line 2 now says "Mark (PUT /holds)"'),
      arrows: [{ mismatch: 'outdated' }],
    });
  });
});

test('a bound step holds only for the text that it was written for', () => {
  const step = (label: string): object => ({ drawn: `A ${label} it.`, show: [{ 'A -> B': label }] });
  const steps = { 1: step('opens'), 2: step('reads'), 3: step('closes') };
  const outcomeOf = (text: string): string =>
    verdictOf(text, { steps }, { label: 'opens' }, { label: 'reads' }, { label: 'closes' }).outcome;
  expect(outcomeOf('1. A opens it.\n2. A reads it.\n3. A closes it.\n')).toBe('conforms');
  expect(outcomeOf('1. A opens it.\n2. A closes it.\n3. A reads it.\n')).toBe('inconclusive');
});

test('a step with only its text is refused', () => {
  const { diagnostics } = readBinding('steps:\n  1: { drawn: A opens it. }', 'flow.bindings.yaml');
  expect(diagnostics.map(({ message }) => message)).toEqual(['the step needs "show"']);
});
