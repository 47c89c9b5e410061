// Grows one dimension of an input tenfold, for each reader, and prints how much longer the built CLI takes.
// Usage: node bench/tenfold.ts [DIMENSION | READER]...
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { measure, type Run } from './checker/measure.ts';

interface Step {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly fields?: Readonly<Record<string, string>>;
}

/** The diagrams of an input, each with the steps of one run. */
type Flows = readonly { readonly lines: readonly string[]; readonly steps: readonly Step[] }[];
type Row = Step & { readonly run: number; readonly ms: number };

const RUNS = 3;
const range = (count: number): number[] => [...Array.from({ length: count }).keys()];
const wordOf = (number: number): string =>
  `n${number.toString(20).replace(/\d/g, (digit) => 'klmpqrstuv'.charAt(+digit))}o`;
const stepOf = (number: number): Step => ({ from: 'Shop', to: 'Store', label: `put ${wordOf(number)}` });
const arrowOf = ({ from, to, label }: Step): string => `${from}-)${to}: ${label}`;
const flowOf = (steps: readonly Step[]): Flows[number] => ({ lines: steps.map(arrowOf), steps });
const withFields = (fields: Step['fields'] = {}): Flows => [flowOf(range(3).map((at) => ({ ...stepOf(at), fields })))];

function callsOf(count: number): Flows {
  const pairs = range(count).map(
    (at) => [stepOf(at), { from: 'Store', to: 'Shop', label: `has ${wordOf(at)}` }] as const,
  );
  const lines = pairs.flatMap(([call, reply]) => [`Shop->>Store: ${call.label}`, `Store-->>Shop: ${reply.label}`]);
  return [{ lines, steps: pairs.flat() }];
}

function membersOf(count: number): Flows {
  const copies = range(count).map((at) => ({ from: 'Store', to: `replica-${at + 1}`, label: 'copy' }));
  const lines = [arrowOf(stepOf(0)), 'loop for each replica', 'Store-)Replica: copy', 'end'];
  return [{ lines, steps: [stepOf(0), ...copies] }];
}

function nestingOf(depth: number): Flows {
  const steps = range(depth).map(stepOf);
  const opened = steps.flatMap((step, at) => [arrowOf(step), at % 2 === 0 ? 'opt' : 'loop']);
  return [{ lines: [...opened, ...steps.map(() => 'end')], steps }];
}

/** The smaller size, and the input of a size. */
const DIMENSIONS: Readonly<Record<string, readonly [number, (size: number) => Flows]>> = {
  arrows: [100, (size) => [flowOf(range(size).map(stepOf))]],
  replies: [50, callsOf],
  missing: [
    50,
    (size) => [
      {
        ...flowOf(range(size).map(stepOf)),
        steps: range(size)
          .map(stepOf)
          .toSpliced(size / 2, 1),
      },
    ],
  ],
  diagrams: [10, (size) => range(size).map((at) => flowOf(range(5).map((step) => stepOf(5 * at + step))))],
  participants: [
    30,
    (size) => [flowOf(range(size).map((at) => ({ ...stepOf(at), from: wordOf(at), to: wordOf(at + 1) })))],
  ],
  members: [100, membersOf],
  fields: [300, (size) => withFields(Object.fromEntries(range(size).map((at) => [wordOf(at), String(at)])))],
  length: [50_000, (size) => withFields({ body: 'a=[b{c: '.repeat(size / 8) })],
  nesting: [4, nestingOf],
};

const timeOf = ({ ms }: Row): string => new Date(ms).toISOString();
const recordOf = (row: Row): Record<string, string> => ({
  ...{ time: timeOf(row), from: row.from, to: row.to, label: row.label, traceId: `run-${row.run}` },
  ...row.fields,
});
const pairsOf = ({ fields = {} }: Row): string =>
  Object.entries(fields).reduce((all, pair) => `${all} ${pair.join('=')}`, '');

function spanOf(row: Row, at: number): object {
  const attributes = Object.entries({ 'peer.service': row.to, ...row.fields });
  const span = {
    ...{ traceId: (row.run + 1).toString(16).padStart(32, '0'), spanId: (at + 1).toString(16).padStart(16, '0') },
    ...{ name: row.label, kind: 4, startTimeUnixNano: `${row.ms}000000`, endTimeUnixNano: `${row.ms}500000` },
    attributes: attributes.map(([key, stringValue]) => ({ key, value: { stringValue } })),
  };
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: row.from } }] };
  return { resourceSpans: [{ resource, scopeSpans: [{ spans: [span] }] }] };
}

/** By file name: the lines of a trace. */
const READERS: Readonly<Record<string, (rows: readonly Row[]) => readonly string[]>> = {
  'text.log': (rows) =>
    rows.map((row) => `${timeOf(row)} INFO ${row.label} to ${row.to} jobId=${row.run}${pairsOf(row)}`),
  'plain.ndjson': (rows) => rows.map((row) => JSON.stringify(recordOf(row))),
  'table.csv': (rows) => [
    ...rows.slice(0, 1).map((row) => Object.keys(recordOf(row)).join()),
    ...rows.map((row) => Object.values(recordOf(row)).join()),
  ],
  'spans.json': (rows) => rows.map((row, at) => JSON.stringify(spanOf(row, at))),
};

function check(flows: Flows, reader: string): Run {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
  const runs = range(RUNS).flatMap(() => flows);
  const steps = runs.flatMap((flow, run) => flow.steps.map((step) => ({ ...step, run })));
  const rows = steps.map((step, at) => ({ ...step, ms: 18e11 + 10 * at }));
  try {
    for (const [at, { lines }] of flows.entries())
      writeFileSync(join(folder, `${at}.mmd`), ['sequenceDiagram', ...lines, ''].join('\n'));
    writeFileSync(join(folder, reader), `${READERS[reader]?.(rows).join('\n')}\n`);
    return measure(
      [resolve('dist/asdrawn.js'), 'check', ...flows.map((_, at) => `${at}.mmd`), '--trace', reader],
      folder,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function chosen(names: readonly string[]): readonly string[] {
  const named = names.filter((name) => process.argv.includes(name));
  return named.length > 0 ? named : names;
}

for (const [dimension, [size, flowsOf]] of Object.entries(DIMENSIONS))
  for (const reader of chosen(Object.keys(DIMENSIONS)).includes(dimension) ? chosen(Object.keys(READERS)) : []) {
    const [small, large] = [check(flowsOf(size), reader), check(flowsOf(10 * size), reader)];
    const figures = `${(large.seconds / small.seconds).toFixed(1)} (${large.seconds.toFixed(1)} s)`;
    console.log([dimension, reader, figures, `exit codes ${small.code} and ${large.code}`].join(' | '));
  }
