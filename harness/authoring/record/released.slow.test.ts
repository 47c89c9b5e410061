import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readSpans, traceOfSpans } from '../../sources/span-files/index.ts';
import { simulatedSpans } from '../../testing/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { recordDiagrams } from './index.ts';
import { withRemarks } from '../../testing/verdict-remarks.ts';

const pathOf = (file: string): string => join(import.meta.dirname, file);
const read = (file: string): string => readFileSync(pathOf(file), 'utf8');

function verdictOf(text: string, trace: Trace, binding = '') {
  const diagram = readDocument(text, text.startsWith('sequenceDiagram') ? 'flow.mmd' : 'flow.md').value[0]!;
  return check(
    compileContract(diagram, binding === '' ? [] : readBinding(binding, 'flow.bindings.yaml').value).value,
    trace,
  );
}

const system = (name: string, bug: string) =>
  ['good', bug].map((one) => `../../extras/spans/testdata/${name}/${one}.jsonl.gz`);
const stack = (name: string, file: string) =>
  ['', '-bad'].map((end) => `../../extras/spans/cli/testdata/stacks/${name}${end}/${file}`);

test.each([
  ['shop--post-checkout.mmd', system('shop', 'bug-double-charge')],
  ['shop--prose.bindings.yaml', system('shop', 'bug-skipped-call')],
  ['tickets--post-api-events-id-bookings.mmd', system('tickets', 'bug-wrong-table')],
  ['lending--post-graphql.mmd', system('lending', 'bug-wrong-collection')],
  ['lending--prose.bindings.yaml', system('lending', 'bug-skip-member')],
  ['sql-prepare-name--post-notes.mmd', stack('sql-prepare-name', 'trace.json')],
  ['sidecar-and-sdk--spec.bindings.yaml', stack('sidecar-and-sdk', 'trace.json')],
  // That release did not report the bugs of these two cases either.
  ['client-span-named-after-store--get-shelf.mmd', stack('client-span-named-after-store', 'spans.jsonl').slice(0, 1)],
  ['method-original--post-buy.mmd', stack('method-original', 'trace.json').slice(0, 1)],
])('%s from the earlier release passes its recording, and still catches a bug', async (name, traces) => {
  const generated = read(`testdata/released/${name}`);
  const [, spec] = /--(.*)\.bindings\.yaml$/u.exec(name) ?? [];
  const [text, binding] =
    spec === undefined
      ? [generated, '']
      : [read(join(traces[0]!, '..', `${spec}.${name.startsWith('shop') ? 'mmd' : 'md'}`)), generated];
  const outcomes = [];
  for (const file of traces) {
    const { value } = await readSpans({ name: file, read: () => createReadStream(pathOf(file)) });
    outcomes.push(verdictOf(text, traceOfSpans(value), binding).outcome);
  }
  expect(outcomes).toEqual(['conforms', 'violates'].slice(0, traces.length));
});

describe('prepared statements', () => {
  const { http, prepare, sql, traceOf } = simulatedSpans;
  const [NOTE, TAG] = ['INSERT INTO notes', 'INSERT INTO tags'];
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

  test('have two arrows each in a diagram of the earlier release', () => {
    expect(outcomes(drawing('POST /notes', 'notes', 'notes'))).toEqual(['conforms', 'violates']);
    expect(outcomes(drawing('POST /notes', 'notes', 'notes', 'notes', 'notes'))).toEqual(['violates', 'conforms']);
  });

  test('have one arrow each in any other diagram, and in a new recording', () => {
    expect(outcomes(drawing('Save a note', 'notes', 'notes'))).toEqual(['violates', 'conforms']);
    expect(outcomes(recordDiagrams(twice).diagrams[0]!.text)).toEqual(['violates', 'conforms']);
  });

  test('that run later than they are prepared get the advice to record again', () => {
    const trace = request(prepare(NOTE), prepare(TAG), sql(NOTE), sql(TAG));
    const { outcome, remarks } = withRemarks(
      verdictOf(drawing('POST /notes', 'notes', 'tags', 'notes', 'tags'), trace),
    );
    expect([outcome, remarks.join()]).toEqual(['violates', expect.stringContaining('run `record` again')]);
  });
});
