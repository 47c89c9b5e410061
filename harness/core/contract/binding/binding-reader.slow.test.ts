import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { readBinding } from './binding-reader.ts';
import { BINDING_SCHEMA } from './binding-schema.ts';

const told = (text: string) =>
  readBinding(text, 'b.yaml').diagnostics.map(
    ({ line, column, code, message }) => `${line}:${column} ${code} ${message}`,
  );

test('the published schema is the schema in code', () => {
  const url = new URL('../../../../specs/binding.schema.json', import.meta.url);
  const text = `${JSON.stringify(BINDING_SCHEMA, null, 2)}\n`;
  if (process.env['REWRITE'] !== undefined) writeFileSync(url, text);
  expect(readFileSync(url, 'utf8')).toBe(text);
});

test('a step with a missing part gets a specific diagnostic', () => {
  const [told] = readBinding('steps:\n  1:\n    - A --> B\n', 'b.yaml').diagnostics;
  expect(told?.hint).toContain('add a colon and a pattern, for replies too');
});

describe('a mistake is reported at its location', () => {
  test.each([
    ['ordr: causal', '1:1 BND103 unknown key "ordr"'],
    ['messages:\n  a: { mach: x }', '2:8 BND103 unknown key "mach"'],
    ['hidden: [x]', '1:1 BND103 unknown key "hidden"'],
    ['order: causl', '1:8 BND105 "order" is "causl"'],
    ['order: { a: 1 }', '1:8 BND105 "order" is a map'],
    ['runs: [{ a: 1 }]', '1:7 BND105 "runs" is a list'],
    ['errors: {}', '1:9 BND105 "errors" is a map'],
    ['messages:\n  write:\n', '2:9 BND105 "write" is empty, not a string or a map or a list'],
    ['messages:\n  a: 3', '2:6 BND105 "a" is 3, not a string or a map or a list'],
    ['messages:\n  a/b~c: []', '2:10 BND105 "a/b~c" needs 1 or more entries'],
    ['ordered: [[a]]', '1:11 BND105 "ordered", entry 1 needs 2 or more entries'],
    ['messages:\n  201: [5]', '2:9 BND105 "201", entry 1 is 5, not a string or a map'],
    ['steps:\n  1: 5', '2:6 BND105 "1" is 5, not a list or a map'],
    ['messages:\n  a: {absent: ""}', '2:15 BND105 "absent" is too short'],
    ['messages: {a: {times: 3}}', '1:23 BND105 "times" is "3"'],
    ['exclusive: yes', '1:12 BND105 "exclusive" is "yes", not true or false'],
    ['loops:\n  a: often', '2:6 BND105 "a" is "often"'],
    ['parameters:\n  9a: x', '2:3 BND105 "9a" is not a valid parameter name'],
    ['participants:\n  A: {is: B}', '2:6 BND105 "A" has no "when"'],
    ['just text', '1:1 BND105 the binding is "just text", not a map'],
    ['steps:\n  1:\n    - A --> B', '3:7 BND105 "1", entry 1 is "A --> B", not a map'],
    ['steps:\n  x: {absent: why}', '2:3 BND105 "x" is not a step number'],
    ['steps:\n  1: {while: 1}', '2:6 BND105 the step needs "show"'],
    ['steps:\n  1: {show: [A -> B: x]}', '2:6 BND105 "show" needs "drawn", "while" or "standing"'],
    ['steps:\n  1:\n    - A to B: x', '3:7 BND105 "A to B" is not an arrow'],
    ['steps:\n  1:\n    - A -> B: x\n      B -> C: y', '3:7 BND105 "1", entry 1 has more than 1 keys'],
    [
      'steps:\n  1: {while: 2, standing: why, show: [A -> B: x]}',
      '2:17 BND106 "while" and "standing" cannot be used together',
    ],
    ['messages:\n  a: {fold: [b, c], match: d}', '2:21 BND106 "fold" and "match" cannot be used together'],
    ['messages:\n  a: {absent: why, times: 1+}', '2:20 BND106 "absent" and "times" cannot be used together'],
    ['messages:\n  a: "status == "', '2:17 BND110 invalid pattern or expression: Unexpected token: EOF'],
    ['messages:\n  a: status == ', '2:15 BND110 invalid pattern or expression: Unexpected token: EOF'],
    ['messages:\n  a: "\\u0061 =="', '2:6 BND110 invalid pattern or expression: Unexpected token: EOF'],
    [
      'messages:\n  a: [b, "GET /a/{b"]',
      '2:18 BND110 invalid pattern or expression: "{b" has a malformed placeholder: write {name} or *',
    ],
    [
      'messages:\n  a: GET /pod-{id',
      '2:11 BND110 invalid pattern or expression: "pod-{id" has a malformed placeholder: write {name} or *',
    ],
    ['messages:\n  a: {when: label}', '2:13 BND110 invalid pattern or expression: this is a value, not a condition'],
    [
      'messages:\n  a: {fold: [b, {when: c d}]}',
      "2:26 BND110 invalid pattern or expression: Unexpected character: 'd'",
    ],
    [
      'participants:\n  A: [B, {is: C, when: d e}]',
      "2:26 BND110 invalid pattern or expression: Unexpected character: 'e'",
    ],
    ['parameters:\n  p: {from: d e}', "2:15 BND110 invalid pattern or expression: Unexpected character: 'e'"],
    ['only: d e', "1:9 BND110 invalid pattern or expression: Unexpected character: 'e'"],
    ['steps:\n  1:\n    - A -> B: d ==', '3:19 BND110 invalid pattern or expression: Unexpected token: EOF'],
    [
      'steps:\n  1: {standing: why, show: [A -> B: {when: d e}]}',
      "2:46 BND110 invalid pattern or expression: Unexpected character: 'e'",
    ],
  ])('%j', (text, diagnostic) => {
    expect(told(text)).toEqual([diagnostic]);
  });
});

describe('common YAML mistakes get a hint', () => {
  test.each([
    ['only: !has(x.y)', '1:7 BND107 Unresolved tag: !has(x.y)', /begins with !/],
    ['messages:\n  a: *x', '2:6 BND107 there is no anchor &x', /begins with \*/],
    ['messages:\n  a: {pod}', '2:7 BND103 unknown key "pod"', /begins with \{/],
    ['messages:\n  a: { match: PATCH /a/{pod} }', '2:24 BND107 Unexpected flow-map-start at node end', /inside \{ \}/],
    ['messages:\n  a: b ? c : d', '2:6 BND107 Nested mappings are not allowed in compact mappings', /": "/],
    ['messages:\n  a: b: c', '2:6 BND107 Nested mappings are not allowed in compact mappings', /": "/],
    ['\tx: 1', '1:1 BND107 Tabs are not allowed as indentation', /spaces/],
    ['messages:\n  a: x\n  a: y', '3:3 BND108 Map keys must be unique', /list/],
  ])('%j', (text, diagnostic, hint) => {
    expect(told(text)).toEqual([diagnostic]);
    expect(readBinding(text, 'b.yaml').diagnostics[0]?.hint).toMatch(hint);
  });
});

test.each([
  ['guards: { a: "1 +" }', '1:18 BND110 invalid pattern or expression'],
  ['ends: "A -> B: x ==="', '1:20 BND110 invalid pattern or expression'],
  ['forbid:\n  never: { match: x, when: "1" }', '2:29 BND110 invalid pattern or expression'],
  ['within: { "a .. b": soon }', '1:21 BND105 "a .. b" is "soon"'],
  ['within: { a: 30s }', '1:11 BND105 "a" does not name two messages'],
  ['runs: twice', '1:7 BND105 "runs" is "twice"'],
  ['retry: -1', '1:8 BND105'],
  ['loops: { l: { each: 3 } }', '1:21 BND105'],
  ['messages: { a: { lost: true, retry: 1 } }', '1:30 BND106 "lost" and "retry" cannot be used together'],
])('a malformed rule is reported at its location: %j', (text, expected) => {
  expect(told(text)).toEqual([expect.stringContaining(expected)]);
});

test('a YAML syntax error is reported once', () => {
  expect(told('a: "b\nc: d')).toEqual(expect.arrayContaining([expect.stringMatching(/BND10[17]/)]));
  expect(told('%YAML x\n---\na: 1')).toEqual([expect.stringMatching(/BND101/)]);
});

describe('a hostile file is rejected by the size limits', () => {
  test.each([
    ['long', `a: ${'x'.repeat(200_000)}`, 'longer than'],
    ['nested by brackets', '['.repeat(50_000), 'nested too deeply'],
    ['nested by dashes', '- '.repeat(50_000), 'nested too deeply'],
    ['cyclic', '&a [*a]', 'nested more than'],
    ['many aliases', `a: &x [1]\nb: [${'*x,'.repeat(200)}]`, 'more than 100 aliases'],
    [
      'aliases that multiply',
      `a: &a [${'1,'.repeat(60)}]\nb: &b [${'*a,'.repeat(40)}]\nc: [${'*b,'.repeat(40)}]`,
      'more than 5000 values',
    ],
    ['many documents', '---\na: 1\n'.repeat(200), 'more than 100 documents'],
  ])('%s', (_, text, message) => {
    expect(told(text)).toEqual([expect.stringContaining(message)]);
    expect(told(text)[0]).toContain('BND102');
  });

  test('with a bounded number of diagnostics', () => {
    expect(told(Array.from({ length: 500 }, (_, index) => `key${index}: 1`).join('\n'))).toHaveLength(50);
  });
});

test('a user-chosen key never affects the prototype', () => {
  const { value } = readBinding('messages:\n  __proto__: x\n  constructor: y', 'b.yaml');
  expect(Object.entries(value[0]?.content.messages ?? {})).toEqual([
    ['__proto__', 'x'],
    ['constructor', 'y'],
  ]);
  expect(Object.getPrototypeOf({})).toBe(Object.prototype);
});

test('each document is a binding, and an invalid one does not affect the others', () => {
  const { value, diagnostics } = readBinding('diagram: one\n---\n---\noops: 1\n---\ndiagram: two\n', 'b.yaml');
  expect(value.map(({ content, at }) => [content.diagram, at.line])).toEqual([
    ['one', 1],
    ['two', 6],
  ]);
  expect(diagnostics.map(({ code, line }) => [code, line])).toEqual([['BND103', 4]]);
});

test('keys keep the order of the file', () => {
  const { value } = readBinding('parameters:\n  b: x\n  a: y\n  c: z', 'b.yaml');
  expect(Object.keys(value[0]?.content.parameters ?? {})).toEqual(['b', 'a', 'c']);
});

test('the schema is valid JSON Schema for editors too', () => {
  expect(new Ajv({ allowUnionTypes: true }).validateSchema(BINDING_SCHEMA)).toBe(true);
});

describe('the guide', () => {
  const guide = readFileSync(new URL('../../../../docs/reference/bindings.md', import.meta.url), 'utf8');

  test('its examples are bindings', () => {
    const examples = [...guide.matchAll(/```yaml\n([^]*?)```/gu)].map(([, text]) => text ?? '');
    expect(examples.length).toBeGreaterThanOrEqual(2);
    for (const example of examples) expect(told(example)).toEqual([]);
  });

  test('it has a row for every key', () => {
    const { properties, definitions } = BINDING_SCHEMA;
    const keys = [...Object.keys(properties), ...Object.keys(definitions.message.properties)];
    // `link` is documented in the row of `via`.
    for (const key of keys.filter((one) => one !== 'link'))
      expect(guide).toMatch(new RegExp(`^\\| \`${key}[:\`]`, 'mu'));
  });
});
