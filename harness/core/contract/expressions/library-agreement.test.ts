import { expect, test } from '@jest/globals';
import { Environment } from '@marcbachmann/cel-js';
import * as fc from 'fast-check';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { ExpressionErrors } from './expression-errors.ts';
import { compileExpression } from './expression.ts';

/** For each CEL type, its leaves and its operations. `$name` is an operand of that type. */
const GRAMMAR: Record<string, { leaves: string[]; forms: string[] }> = {
  int: {
    leaves: ['0', '3', '-7', 'a.int', 'status', '9007199254740991', '9223372036854775807'],
    forms: [
      ...['+', '-', '*', '/', '%'].map((operator) => `$int ${operator} $int`),
      ...['-$int', 'int($double)', 'int($string)', 'size($string)', 'size($bytes)', 'size($list)', 'size($map)'],
      ...[
        '$timestamp.getFullYear()',
        '$duration.getSeconds()',
        '$bool ? $int : $int',
        'cel.bind(v, $int, v - (v - 1))',
      ],
    ],
  },
  uint: {
    leaves: ['0u', '3u', '18446744073709551615u'],
    forms: ['uint($int)', '$uint + $uint', '$uint - $uint', '$uint / $uint'],
  },
  double: {
    leaves: ['0.0', '2.0', '0.5', '1e3', 'a.real'],
    forms: [...['+', '-', '*', '/'].map((operator) => `$double ${operator} $double`), '-$double', 'double($int)'],
  },
  string: {
    leaves: ['""', '"12"', `'a"b'`, 'r"\\d"', '"é😀"', '"""x"""', 'label', 'a.text', 'a["text"]'],
    forms: [
      '$string + $string',
      'string($int)',
      'string($double)',
      'string($uint)',
      '$string.lowerAscii()',
      '$bytes.hex()',
    ],
  },
  bytes: { leaves: ['b""', 'b"12"', 'b"\\xff"'], forms: ['bytes($string)', '$bytes + $bytes'] },
  timestamp: {
    leaves: ['timestamp(a.when)', 'timestamp("2025-01-01T00:00:00Z")'],
    forms: ['$timestamp + $duration', '$timestamp - $duration'],
  },
  duration: {
    leaves: ['duration("90s")', 'duration("1m30s")', 'duration("24h")'],
    forms: ['$timestamp - $timestamp', '$duration + $duration'],
  },
  list: {
    leaves: ['[3]', '[0, 3]'],
    forms: ['[$int, $int]', '$list + $list', '$list.map(x, x * 2)', 'a.list.filter(x, x > $int)'],
  },
  map: { leaves: ['{"12": 3}'], forms: ['{$string: $int}', '{"12": $int, "": $int}'] },
  null: { leaves: ['null'], forms: ['$bool ? null : null'] },
  type: {
    leaves: ['type(a.int)', 'type(a.list)'],
    forms: ['type($int)', 'type($double)', 'type($string)', 'type($null)'],
  },
};
const ORDERED = ['int', 'uint', 'double', 'string', 'timestamp', 'duration'];
GRAMMAR['bool'] = {
  leaves: ['true', 'false', 'a.flag', 'has(a.none)', 'a.text > 1', 'a.text == 1', 'a.int == null', 'a.list == [3]'],
  forms: [
    ...Object.keys(GRAMMAR).flatMap((type) => [`$${type} == $${type}`, `$${type} != $${type}`]),
    ...ORDERED.flatMap((type) => [`$${type} < $${type}`, `$${type} >= $${type}`]),
    ...[
      '$bool && $bool',
      '$bool || $bool',
      '!$bool',
      '$int <= $double',
      '$int in $list',
      '$int in a.list',
      '$string in $map',
    ],
    ...['$list.exists(x, x == $int)', '$string.contains($string)', '$string.matches("^[0-9]+")', 'type($int) == int'],
  ],
};

function fromForm(form: string, depth: number): fc.Arbitrary<string> {
  const parts = form
    .split(/\$(\w+)/)
    .map((part, index) => (index % 2 === 0 ? fc.constant(part) : operand(part, depth)));
  return fc.tuple(...parts).map((texts) => texts.join(''));
}

function operand(type: string, depth: number): fc.Arbitrary<string> {
  const { leaves, forms } = GRAMMAR[type]!;
  const choices =
    depth === 0 ? fc.constantFrom(...leaves) : fc.oneof(fc.constantFrom(...leaves), fc.constantFrom(...forms));
  return choices.chain((form) => fromForm(form, depth - 1)).map((text) => `(${text})`);
}

const values = fc.record({
  int: fc.integer({ min: -3, max: 9 }),
  real: fc.constantFrom(0.25, -2.5),
  text: fc.constantFrom('12', 'Web', ''),
  flag: fc.boolean(),
  when: fc.constantFrom('2025-01-01T00:00:00Z', '2025-01-02T01:00:00+01:00'),
  list: fc.subarray([0, 3, 5]),
});

const library = new Environment({ unlistedVariablesAreDyn: true, homogeneousAggregateLiterals: false });

function expected(cel: string, context: Record<string, unknown>): string {
  try {
    return String(library.evaluate(cel, context));
  } catch {
    return 'error';
  }
}

const FORMS = ['bool', 'int', 'uint', 'double', 'string'].flatMap((type) => GRAMMAR[type]!.forms);

test.each(FORMS.map((form, seed) => ({ form, seed })))(
  '$form gives the value or error that the library gives',
  async ({ form, seed }) => {
    const results = new Set<string>();
    await fc.assert(
      fc.property(fromForm(form, 2), values, (cel, a) => {
        const flat = Object.entries({ ...a, list: JSON.stringify(a.list) }).map(
          ([name, value]) => [`a.${name}`, value] as const,
        );
        const event = {
          seq: 1,
          from: 'A',
          to: 'B',
          kind: 'call',
          label: 'GET',
          status: 200,
          attributes: Object.fromEntries(flat),
        };
        const context = { label: 'GET', status: 200n, a: { ...a, int: BigInt(a.int), list: a.list.map(BigInt) } };
        const compiled = compileExpression(cel);
        const errors = new ExpressionErrors();
        const value = 'error' in compiled ? 'error' : String(errors.collect(() => compiled.value(event)));
        const actual = errors.remarks().length > 0 ? 'error' : value;
        expect(actual).toBe(expected(cel, context));
        results.add(actual);
      }),
      { seed, numRuns: caseCount(20, 1_000) },
    );
    expect([...results]).not.toEqual(['error']);
  },
);
