/** Writes the stored plain logs as text lines, and compares the verdicts. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../../harness/checking/driver/index.ts';
import { hasErrors } from '../../../harness/core/base/diagnostics/index.ts';
import { foldValueName, readBinding, type Contract } from '../../../harness/core/contract/index.ts';
import type { Diagram } from '../../../harness/core/diagram/index.ts';
import { readTraceText, type Trace, type TraceEvent } from '../../../harness/core/trace/index.ts';
import { remarksOf, onlyIfSure } from '../../../harness/core/verdict/index.ts';
import { readDocument } from '../../../harness/notations/index.ts';
import { compileContract } from '../../../harness/sources/index.ts';
import { caseIn, namesIn, storedPath } from '../../../harness/testing/cli/case-folders.ts';

const FOLDERS = [
  'tests/core/values/cases',
  'tests/core/values/one-search',
  'tests/logs/events/cases',
  'harness/cli/testdata/own-traces',
];

interface Stored {
  readonly name: string;
  readonly diagram: Diagram;
  readonly contract: Contract;
  readonly trace: Trace;
}

const headOf = (label: string): string => label.replace(/\s?\(.*/, '');

/** A line has one end of a message, the type of an arrow, and fields. It has no links, and no arguments in its text. */
function fitsLine(event: TraceEvent, { drawn }: Contract): boolean {
  const { label, receivedSeq, replyTo, parent, status, kind } = event;
  const isDrawn = drawn.some(({ text }) => foldValueName(headOf(text)) === foldValueName(label));
  return (
    isDrawn && !label.includes('(') && kind !== 'lost' && (receivedSeq ?? replyTo ?? parent ?? status) === undefined
  );
}

function storedIn(name: string): Stored[] {
  const [command, spec = '', , log = '', ...rest] = caseIn(name).args;
  const isPlain =
    command === 'check' && rest.every((flag) => flag === '--sure') && /\.(?:json|ndjson|jsonl|log)$/.test(log);
  if (!isPlain || namesIn(name).some((file) => /\.ya?ml$/.test(file))) return [];
  const [diagram] = readDocument(readFileSync(storedPath(name, spec), 'utf8'), spec).value;
  const contract = compileContract(diagram!, []).value;
  const { value: trace, diagnostics } = readTraceText(readFileSync(storedPath(name, log), 'utf8'), log, {
    contracts: [contract],
  });
  const isUsable = !hasErrors(diagnostics) && trace.losses === undefined && trace.events.length < 500;
  // The lines get times of their own.
  const usesTimes = contract.rules?.some(({ kind }) => kind === 'within') === true;
  return isUsable && !usesTimes && trace.events.every(({ event }) => fitsLine(event, contract))
    ? [{ name, diagram: diagram!, contract, trace }]
    : [];
}

const STORED = FOLDERS.flatMap((folder) => readdirSync(folder).flatMap((name) => storedIn(join(folder, name))));

type Fields = Readonly<Record<string, unknown>>;
const clock = (at: number): string => new Date(Date.UTC(2026, 2, 4, 10, 0, at)).toISOString();
const pairs = (fields: Fields, sign: string): string =>
  Object.entries(fields)
    .map(
      ([name, value]) =>
        ` ${name}${sign}${/^\[[^[\]]*\]$|^[\w.-]+$/.test(String(value)) ? String(value) : `'${String(value)}'`}`,
    )
    .join('');

const FORMATS: Readonly<Record<string, (at: number, message: string, fields: Fields) => string>> = {
  python: (at, message, fields) =>
    `${clock(at).slice(0, 19).replace('T', ' ')},120 - app.core - INFO - ${message}${pairs(fields, '=')}`,
  spring: (at, message, fields) =>
    `${clock(at)}  INFO 31 --- [exec-${at % 3}] c.e.Handler : ${message}${pairs(fields, '=')}`,
  syslog: (at, message, fields) => `Mar  4 ${clock(at).slice(11, 19)} gw svc[812]: ${message},${pairs(fields, ': ')}`,
  logfmt: (at, message, fields) => `time=${clock(at)} level=info msg="${message}"${pairs(fields, '=')}`,
  pino: (at, message, fields) => JSON.stringify({ level: 30, ...fields, time: Date.parse(clock(at)), msg: message }),
  docker: (at, message, fields) =>
    JSON.stringify({ log: `${message}${pairs(fields, '=')}\n`, stream: 'stdout', time: clock(at) }),
  colors: (_, message, fields) => `\u001b[32mINFO\u001b[0m ${message}${pairs(fields, '=')}`,
};
const NOISE = ['cache sweep took 12 ms', 'pool size is 4', 'gc pause 3 ms', 'metrics flushed'];

/** With `isExact`, each line has its two nodes, which only a binding can read. */
function logOf({ trace }: Stored, format: string, noise: readonly number[], isExact: boolean): string {
  const write = FORMATS[format]!;
  const lines = trace.events.flatMap(({ event: { from, to, label, attributes, traceId } }, at) => [
    ...NOISE.slice(0, noise[at % noise.length]).map((message) => write(at, message, { shard: at })),
    write(at, `${isExact ? `[${from} > ${to}] ` : ''}doing ${foldValueName(label)};`, {
      ...attributes,
      ...(traceId && { traceId }),
    }),
  ]);
  return `${[...(trace.begun ? ['{"kind":"begin"}'] : []), write(0, 'booted', {}), ...lines].join('\n')}\n`;
}

/** Arrows with one type on several routes get one event from a line, since the line has its ends. */
function bound({ diagram, contract }: Stored): Contract {
  const entries = contract.drawn.map(
    ({ line, text }) =>
      [`line ${line}`, { line: `[{sender} > {receiver}] doing ${foldValueName(headOf(text))};` }] as const,
  );
  const binding = { messages: Object.fromEntries(entries) };
  return compileContract(diagram, readBinding(JSON.stringify(binding), 'b.yaml').value).value;
}

const verdictOf = (contract: Contract, text: string) =>
  check(contract, readTraceText(text, 'app.log', { contracts: [contract] }).value, { complete: true });
const plainOutcome = ({ contract, trace }: Stored) => check(contract, trace, { complete: true }).outcome;

const writings = fc.tuple(fc.constantFrom(...Object.keys(FORMATS)), fc.array(fc.nat(NOISE.length), { minLength: 1 }));

test('the stored logs have correct and faulty ones', () => {
  const outcomes = STORED.map(plainOutcome);
  expect(outcomes.filter((outcome) => outcome === 'conforms').length).toBeGreaterThan(15);
  expect(outcomes.filter((outcome) => outcome === 'violates').length).toBeGreaterThan(15);
});

test.each(STORED)('$name keeps its verdict with a binding, and is never sure without one', async (stored) => {
  const [expected, contract] = [plainOutcome(stored), bound(stored)];
  await fc.assert(
    fc.property(writings, ([format, noise]) => {
      const verdict = verdictOf(contract, logOf(stored, format, noise, true));
      expect([verdict.outcome, verdict.outcome === expected || [verdict.reason, remarksOf(verdict)]]).toEqual([
        expected,
        true,
      ]);
      expect(onlyIfSure(verdictOf(stored.contract, logOf(stored, format, noise, false))).outcome).not.toBe('conforms');
    }),
    { numRuns: 6 },
  );
});
