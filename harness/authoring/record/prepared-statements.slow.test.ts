import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { simulatedSpans } from '../../testing/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { recordDiagrams } from './index.ts';

const verdictOf = (text: string, trace: Trace) =>
  check(compileContract(readDocument(text, 'flow.mmd').value[0]!, []).value, trace);

describe('prepared statements', () => {
  const { http, prepare, sql, traceOf } = simulatedSpans;
  const NOTE = 'INSERT INTO notes';
  const request = (...steps: ReturnType<typeof sql>[]) => traceOf([http('api POST /notes', ...steps)]);
  const [once, twice] = [
    request(prepare(NOTE), sql(NOTE)),
    request(prepare(NOTE), sql(NOTE), prepare(NOTE), sql(NOTE)),
  ];
  const drawing = (title: string, ...tables: string[]): string =>
    [
      `sequenceDiagram\ntitle ${title}\nactor Client\nparticipant api\nparticipant postgresql\nClient->>api: POST /notes`,
      ...tables.map((table) => `api->>postgresql: INSERT ${table}\npostgresql-->>api: OK`),
    ].join('\n');
  const outcomes = (text: string) => [once, twice].map((trace) => verdictOf(text, trace).outcome);

  test('have one arrow each, whatever the title of the diagram, and in a recording', () => {
    expect(outcomes(drawing('POST /notes', 'notes', 'notes'))).toEqual(['violates', 'conforms']);
    expect(outcomes(drawing('Save a note', 'notes', 'notes'))).toEqual(['violates', 'conforms']);
    expect(outcomes(recordDiagrams(twice).diagrams[0]!.text)).toEqual(['violates', 'conforms']);
  });
});
