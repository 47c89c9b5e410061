import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { simulatedSpans } from '../../testing/index.ts';
import { neverSeen } from '../../core/verdict/index.ts';
import { describeUnmatched, firstBinding, unmatchedLines } from './index.ts';

const unmatchedText = (...given: Parameters<typeof describeUnmatched>): string =>
  unmatchedLines(describeUnmatched(...given))
    .map((line) => `${line}\n`)
    .join('');

const { http, publish, redis, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof sql>;

const diagramOf = (source: string) => readDocument(`sequenceDiagram\n${source}\n`, 'flow.mmd').value[0]!;
const blog = (action: Action) => traceOf([0, 1].map(() => http('blog POST /posts 201', action)));

describe('bind', () => {
  test.each([
    ['nothing', 'Reader->>Desk: Ask for a loan\nDesk->>Storage: Note it', true],
    ['only a database', 'Reader->>Desk: Ask for a loan\nDesk->>Database: Note it', true],
    ['only one word', 'Reader->>Desk: Ask by post\nDesk->>Storage: Note the posts\nDesk->>Desk: Wait', true],
    ['only a verb and a database', 'Reader->>Desk: Write\nDesk->>Database: Insert a loan', true],
    ['a service and a database', 'Reader->>Blog: Write\nBlog->>Database: Note it', false],
    ['a word and a database', 'Reader->>Desk: Write\nDesk->>Database: Save the entry', false],
    ['the first request', 'Reader->>Desk: POST /posts\nDesk->>Storage: Note it', false],
  ])('given a diagram that has %s in common with the sample', (_, source, isRefused) => {
    const binding = firstBinding(diagramOf(source), blog(sql('INSERT INTO entry')));
    expect([binding.isRefused, binding.sample?.outcome]).toEqual([isRefused, isRefused ? 'vacuous' : 'conforms']);
    expect(parse(binding.text) === null).toBe(isRefused);
  });

  test.each([
    ['GET /drafts/{id}', sql('SELECT 1 FROM drafts'), false],
    ['POST /drafts', publish('drafts'), false],
    ['INSERT drafts', http('store POST /drafts'), false],
    ['INSERT drafts', sql('INSERT INTO notes'), false],
    ['INSERT drafts', sql('INSERT INTO drafts_archive'), false],
    ['INSERT drafts', sql('INSERT INTO blog_draft'), true],
    ['GET draft:{id}', redis('DEL draft:1'), false],
    ['GET draft:{id}', redis('GET user:1'), false],
    ['SET draft:{id}', redis('SETEX draft:1'), true],
    ['Save the draft', sql('SELECT 1 FROM drafts'), false],
    ['Load the draft', sql('DELETE FROM drafts'), false],
    ['Load the draft', sql('SELECT 1 FROM drafts'), true],
  ])('maps "%s" only to the same operation (%#)', (label, action, isMapped) => {
    const { open, text } = firstBinding(diagramOf(`User->>Blog: POST /posts\nBlog->>Store: ${label}`), blog(action));
    expect(open).toEqual(isMapped ? [] : [3]);
    if (!isMapped) expect(text).not.toMatch(/^ +(?:# )?"?(?:GET|POST|INSERT|Save|Load)[^#{\n]*: "?[A-Za-z]/mu);
  });
});

describe.each([null, 'instance: traceId'])('check with the binding %s', (yaml) => {
  function advice(arrow: string, action: Action): string {
    const [diagram, trace] = [diagramOf(`User->>Blog: POST /posts\nBlog->>${arrow}`), blog(action)];
    const contract = compileContract(diagram, yaml === null ? [] : readBinding(yaml, 'flow.yaml').value).value;
    const unseen = new Set(neverSeen(check(contract, trace)).map(({ index }) => index));
    return unmatchedText(diagram, contract, trace, { unseen, bindingFile: 'flow.yaml', command: 'bind' });
  }

  test.each([
    ['Postgres: INSERT posts', sql('INSERT INTO draft_posts')],
    ['Postgres: Load the post', sql('UPDATE posts')],
    ['Search: PUT /documents', http('search PUT /trash/documents')],
    ['Search: PUT /documents', http('search DELETE /documents')],
    ['Search: Get the documents', http('search DELETE /documents')],
    ['Kafka: publish post.created', publish('post.deleted')],
    ['Redis: DEL post:{id}', redis('GET post:1')],
  ])('suggests no entry that hides the violation of "%s" (%#)', (arrow, action) => {
    expect(advice(arrow, action)).not.toContain('messages:');
  });

  test.each([
    ['Postgres: Save the post', sql('INSERT INTO posts'), 'Save the post: INSERT posts'],
    ['Search: PUT /documents', http('search PUT /api/v1/documents'), 'PUT /documents: PUT /api/v1/documents'],
  ])('suggests an entry for "%s"', (arrow, action, entry) => {
    expect(advice(arrow, action)).toContain(entry);
  });
});
