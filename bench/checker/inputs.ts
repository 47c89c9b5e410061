/** Writes the diagrams and the trace of each workload, or finds them from an earlier run. */
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { WORKLOADS, writeCheckouts } from './checkouts.ts';
import { writeReferenceTrace } from './reference.ts';
import { writeQuorumWrites } from './replicas.ts';
import { VALUES_DIAGRAM, writeLogWithValues } from './values.ts';
import { TEXT_LOG_DIAGRAM, writeAsEvents, writeTextLog } from './text-log.ts';
import { AUDIT_DIAGRAM, writeAuditLog } from './audit.ts';

export interface Input {
  readonly specs: readonly string[];
  readonly trace: string;
  /** The arguments with which Node only parses the same events. */
  readonly baseline: readonly string[];
  /** The exit code of a correct check, and a part of its output. */
  readonly code: number;
  readonly text: string;
}

type Writer = (folder: string, events: number) => Input | Promise<Input>;

const traceIn = (folder: string): string => join(folder, 'trace.ndjson');
const parsing = (folder: string): string[] => ['bench/checker/baseline.mjs', traceIn(folder)];

function checkouts(workload: Parameters<typeof writeCheckouts>[0], folder: string, events: number): Input {
  const { checkouts: count, violating } = writeCheckouts(workload, events, folder);
  return {
    specs: [join(folder, 'spec.mmd')],
    trace: traceIn(folder),
    baseline: parsing(folder),
    code: violating > 0 ? 1 : 0,
    text: ` ${count} instances${violating > 0 && violating < count ? ` (${violating} violate` : ''}`,
  };
}

/** The baseline parses the same events as JSON lines. */
function plainArray(folder: string, events: number): Input {
  const lines = join(folder, 'lines');
  mkdirSync(lines);
  const { baseline } = checkouts({ ...WORKLOADS['plain'] }, lines, events);
  return { ...checkouts({ ...WORKLOADS['plain-array'] }, folder, events), baseline };
}

function members(count: number, folder: string, events: number): Input {
  const text = ` ${writeQuorumWrites(count, events, folder)} instances`;
  return { specs: [join(folder, 'spec.mmd')], trace: traceIn(folder), baseline: parsing(folder), code: 0, text };
}

function values(folder: string, events: number): Input {
  const text = ` ${writeLogWithValues(traceIn(folder), events)} instances`;
  return { specs: [VALUES_DIAGRAM], trace: traceIn(folder), baseline: parsing(folder), code: 0, text };
}

function shopEvents(folder: string, events: number): Input {
  const text = ` ${writeAsEvents(traceIn(folder), events)} instances`;
  return { specs: [TEXT_LOG_DIAGRAM], trace: traceIn(folder), baseline: parsing(folder), code: 0, text };
}

/** The baseline parses as many events as the log has lines. */
function textLog(folder: string, events: number): Input {
  const trace = join(folder, 'shop.log');
  return { ...shopEvents(folder, events), trace, text: ` ${writeTextLog(trace, events)} instances` };
}

/** An audit log is held in memory, so it has at most this many entries. */
const AUDIT_ENTRIES_MAX = 200_000;

function audit(folder: string, events: number): Input {
  const text = ` ${writeAuditLog(traceIn(folder), Math.min(events, AUDIT_ENTRIES_MAX))} instances`;
  return { specs: [AUDIT_DIAGRAM], trace: traceIn(folder), baseline: parsing(folder), code: 0, text };
}

/** The workload `keyed` with 19 more diagrams, which `edit` makes from its own. */
function twenty(folder: string, events: number, edit: (diagram: string, number: number) => string): Input {
  const input = checkouts({}, folder, events);
  const diagram = readFileSync(join(folder, 'spec.mmd'), 'utf8');
  const others = Array.from({ length: 19 }, (_, number) => {
    const name = join(folder, `other-${number}`);
    writeFileSync(`${name}.mmd`, edit(diagram, number));
    copyFileSync(join(folder, 'spec.bindings.yaml'), `${name}.bindings.yaml`);
    return `${name}.mmd`;
  });
  return { ...input, specs: [...input.specs, ...others] };
}

/** The labels of another flow between the same participants. */
const inFlow = (text: string, flow: number): string =>
  text.replaceAll('POST /', `POST /flow-${flow}/`).replaceAll(/send receipt|release items/g, `$& ${flow}`);

/** Twenty different flows, each with a twentieth of the checkouts. The first keeps its labels. */
function twentyFlows(folder: string, events: number): Input {
  const input = twenty(folder, events, (diagram, number) => inFlow(diagram, number + 1));
  const lines = readFileSync(input.trace, 'utf8').split('\n');
  const flowOf = (line: string): number => Number(/"ord-(\d+)"/.exec(line)?.[1] ?? 0) % 20;
  writeFileSync(input.trace, lines.map((line) => (flowOf(line) === 0 ? line : inFlow(line, flowOf(line)))).join('\n'));
  return { ...input, text: '20 diagrams: 20 conform' };
}

async function controlPlane(folder: string, events: number): Promise<Input> {
  await writeReferenceTrace(traceIn(folder), events);
  const text = ' invariants, in the trace';
  return { specs: ['specs'], trace: traceIn(folder), baseline: parsing(folder), code: 0, text };
}

const WRITERS: Readonly<Record<string, Writer>> = {
  ...Object.fromEntries(
    Object.entries(WORKLOADS).map(([name, workload]): [string, Writer] => [
      name,
      (folder, events) => checkouts(workload, folder, events),
    ]),
  ),
  'plain-array': plainArray,
  'members-3': (folder, events) => members(3, folder, events),
  'members-5': (folder, events) => members(5, folder, events),
  'members-1000': (folder, events) => members(1_000, folder, events),
  values,
  'text-log': textLog,
  'text-log-as-events': shopEvents,
  'twenty-specs': (folder, events) => twenty(folder, events, (diagram) => diagram),
  'twenty-flows': twentyFlows,
  audit,
  'control-plane': controlPlane,
  small: (folder) => ({ ...checkouts({ inFlight: 10 }, folder, 1), baseline: ['-e', '0'] }),
};

export const WORKLOAD_NAMES = Object.keys(WRITERS);

/** The input of a workload. It is written to a subfolder of `cache`, unless it is already there. */
export async function inputOf(name: string, events: number, cache: string): Promise<Input> {
  const write = WRITERS[name];
  if (write === undefined) throw new Error(`unknown workload "${name}"; choose from ${WORKLOAD_NAMES.join(', ')}`);
  const folder = join(cache, `${name}-${events}`);
  // This file is written last, so an interrupted run leaves no input that looks complete.
  const description = join(folder, 'input.json');
  if (existsSync(description)) return JSON.parse(readFileSync(description, 'utf8')) as Input;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const input = await write(folder, events);
  writeFileSync(description, JSON.stringify(input));
  return input;
}
