/** The logs of a parking garage, in which 16 visits overlap and every second line is an arrow. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** The files of one workload, the arguments of the CLI, and its exit code. Without `args`, it is a check. */
export interface Workload {
  readonly files: Readonly<Record<string, string | Buffer>>;
  readonly args?: readonly string[];
  readonly code: number;
}

interface Line {
  readonly time: string;
  readonly text: string;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
}

const OVERLAP = 16;
const STEPS = ['admit car', 'assign bay', 'take payment', 'free bay', 'raise barrier'] as const;
const OWN_WORDS = ['vehicle at entrance', 'spot chosen', 'card debited', 'spot vacant', 'exit opened'];

function linesOf(count: number, words: readonly string[] = STEPS.map((step) => `calling ${step}`)): Line[] {
  const perBatch = 2 * OVERLAP * STEPS.length;
  return Array.from({ length: count - (count % perBatch) }, (_, index): Line => {
    const time = new Date(1.79e12 + index * 7).toISOString();
    if (index % 2 === 1) return { time, text: 'sensor sweep done', fields: { level_no: index % 9, ms: index % 431 } };
    const step = Math.floor((index % perBatch) / 2 / OVERLAP);
    const visitId = Math.floor(index / perBatch) * OVERLAP + (((index / 2) * (2 * step + 1)) % OVERLAP);
    const fields = { visitId, bay: visitId % OVERLAP, ticket: `T${visitId}`, serial: visitId, paying: true };
    return { time, text: words[step] ?? '', fields };
  });
}

const asText = ({ time, text, fields }: Line): string =>
  [time, 'INFO [gate]', text, ...Object.entries(fields).map((pair) => pair.join('='))].join(' ');
const asJson = ({ time, text, fields }: Line): string => JSON.stringify({ level: 30, time, msg: text, ...fields });
const asDocker = (line: Line): string =>
  JSON.stringify({ log: `${asText(line)}\n`, stream: 'stdout', time: line.time });
const logOf = (lines: readonly Line[], format = asText): string => `${lines.map(format).join('\n')}\n`;

const ADMIT = 'Lane-)Garage: admit car (visitId, bay, ticket, paying)';
const [ASSIGN, PAY, FREE, RAISE] = [
  'Garage-)Bays: assign bay (visitId)',
  'Garage-)Till: take payment (visitId, serial)',
  'Garage-)Bays: free bay (visitId)',
  'Garage-)Lane: raise barrier (visitId)',
];
const diagramOf = (...lines: readonly string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const PLAIN = diagramOf(ADMIT, ASSIGN, PAY, FREE, RAISE);

function checked(diagram: string, log: string, code = 0): Workload {
  return { files: { 'visit.mmd': diagram, 'logs/garage.log': log }, code };
}

const withNote = (note: string, count: number, code = 0): Workload =>
  checked(diagramOf(ADMIT, ASSIGN, PAY, `Note over Garage: ${note}`, FREE, RAISE), logOf(linesOf(count)), code);

function rotated(count: number): Workload {
  const lines = linesOf(count);
  const half = lines.length >> 1;
  const { files } = checked(PLAIN, logOf(lines.slice(half)));
  return { files: { ...files, 'logs/garage.log.1.gz': gzipSync(logOf(lines.slice(0, half))) }, code: 0 };
}

function withLineRules(count: number): Workload {
  const { files } = checked(PLAIN, `barrier forced\ngarage opens\n${logOf(linesOf(count))}`);
  const binding = 'since: { line: garage opens }\nforbid: { force: { line: barrier forced } }\n';
  return { files: { ...files, 'visit.bindings.yaml': binding }, code: 0 };
}

/** A word without a digit is no slot, so no two of these lines have one shape. */
function withNewShapes(count: number): Workload {
  const wordOf = (index: number): string => String(index).replace(/\d/g, (digit) => 'ghjkmpqwyz'.charAt(Number(digit)));
  const lines = linesOf(count).map((line, index) => ({ ...line, fields: { ...line.fields, tag: wordOf(index) } }));
  return checked(PLAIN, logOf(lines));
}

const ON_LOGS = ['visit.mmd', '--trace', 'logs'];
const inOwnWords = (count: number): Workload => checked(PLAIN, logOf(linesOf(count, OWN_WORDS)));
const swapped = (count: number): Workload =>
  checked(diagramOf(ADMIT, ASSIGN, FREE, PAY, RAISE), logOf(linesOf(count)), 1);

/** Each takes the number of lines. */
export const WORKLOADS: Readonly<Record<string, (count: number) => Workload>> = {
  text: (count) => checked(PLAIN, logOf(linesOf(count))),
  json: (count) => checked(PLAIN, logOf(linesOf(count), asJson)),
  docker: (count) => checked(PLAIN, logOf(linesOf(count), asDocker)),
  rotated,
  'new-shapes': withNewShapes,
  'line-rules': withLineRules,
  condition: (count) => checked(diagramOf(ADMIT, ASSIGN, 'opt paying', PAY, 'end', FREE, RAISE), logOf(linesOf(count))),
  once: (count) => withNote('once per ticket', count),
  'once-broken': (count) => withNote('once per bay', count, 1),
  increases: (count) => withNote('serial increases per bay', count),
  within: (count) => withNote('within 2 s of assign bay', count),
  'no-more': (count) => withNote('no assign bay after this per ticket', count),
  'one-at-a-time': (count) =>
    checked(diagramOf(ADMIT, 'critical one at a time per bay', ASSIGN, PAY, FREE, 'end', RAISE), logOf(linesOf(count))),
  blocked: (count) => withNote('a ticket must never be reused', count, 3),
  'all-failing': swapped,
  html: (count) => ({ ...swapped(count), args: ['check', ...ON_LOGS, '--html', 'report.html'] }),
  bind: (count) => ({ ...inOwnWords(count), args: ['bind', ...ON_LOGS, '--out', '-'] }),
  review: (count) => ({ ...inOwnWords(count), args: ['review', ...ON_LOGS] }),
};

/** Writes the files of a workload. */
export function writeWorkload({ files }: Workload, folder: string): void {
  mkdirSync(join(folder, 'logs'), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
}
