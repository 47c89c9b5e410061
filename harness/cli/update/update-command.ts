import {
  hasErrors,
  printable,
  printableLines,
  withoutWorkflowCommands,
  type Diagnostic,
} from '../../base/diagnostics/index.ts';
import { collectTrace } from '../../traces/trace/index.ts';
import type { Refusal } from '../../authoring/update/index.ts';
import { limitOptions } from '../commands/limit-options.ts';
import { outputProblem, problem } from '../files.ts';
import type { CheckFlags } from '../gate/check-flags.ts';
import { projectOf } from '../gate/run-check.ts';
import { CALL_EVENTS_MAX } from '../generate/sample-input.ts';
import { hasLostEvents } from '../input/conclude.ts';
import { traceReadOptions } from '../input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../io.ts';
import { changesBetween, diffOf, withoutLock, type FileChange } from '../remedies/changes.ts';
import { REMEDY_NAMES } from '../remedies/find.ts';
import { outlinesFor } from '../remedies/outlines.ts';
import { checkProject, type CheckedProject } from '../remedies/project.ts';
import { loadSpecs, type LoadedSpec, type LoadedSpecs } from '../specs.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { withTrace, type OpenedTrace } from '../trace-input.ts';
import { planUpdates, type PlannedUpdate } from './plan.ts';
import { withByteOrderMark, writeChanges } from './write-changes.ts';

/** The options of `asdrawn update`. */
export interface UpdateFlags extends Omit<CheckFlags, 'logs'> {
  readonly write?: boolean;
  readonly remedy?: string;
  readonly undrawnWrites?: boolean;
  readonly maxCandidates?: number;
}

interface Run {
  readonly io: Io;
  /** The diff quotes the user's own document, and must apply to it. */
  readonly unmaskedOut: Io['out'];
  readonly paths: readonly string[];
  readonly loaded: LoadedSpecs;
  readonly options: UpdateFlags;
  /** The diagrams to edit. */
  readonly selects: (spec: LoadedSpec) => boolean;
}

/** The diagnostic code and the exit code of each refusal. The exit codes are those of `check`. */
const REFUSALS: Readonly<Record<Refusal['kind'], readonly [string, number]>> = {
  'no-edit': ['CLI601', 1],
  limit: ['CLI602', 1],
  incomplete: ['CLI603', 3],
  'no-match': ['CLI604', 4],
  'other-flow': ['CLI604', 4],
};

const EVENTS_MAX = 1_000_000;

/** `asdrawn update`: prints or writes the edits that make the diagrams describe a trace. Returns the exit code. */
export async function updateCommand(
  io: Io,
  named: readonly string[],
  flags: UpdateFlags,
  unmaskedOut: Io['out'],
): Promise<number> {
  if (flags.remedy !== undefined && !REMEDY_NAMES.includes(flags.remedy))
    return refuse(
      io,
      `asdrawn update: there is no remedy "${printable(flags.remedy)}"\nhint: choose one of: ${REMEDY_NAMES.join(', ')}`,
    );
  const project = await projectOf(io, named, { ...flags, logs: [] });
  if (project === null) return EXIT_AUTHOR_ERROR;
  const { paths } = project;
  if (paths.length === 0)
    return refuse(io, "asdrawn update: missing required argument 'diagram'\nhint: name a file or folder with diagrams");
  const { loaded, options, selects } = await loadSelection(paths, project.options);
  if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  const blocked = await outputProblem([options.saveTrace], loaded.sources.keys(), { replaces: 'trace' });
  if (blocked !== null && printDiagnostics(io, [blocked.problem], loaded.sources)) return EXIT_AUTHOR_ERROR;
  const contracts = loaded.specs.map(({ contract }) => contract);
  const readOptions = { ...traceReadOptions(options, contracts), ...limitOptions(options) };
  const run = { io, unmaskedOut, paths, loaded, selects, options };
  return withTrace(io, { ...options, readOptions, callsRequest: { contracts } }, (opened) => updateFrom(run, opened));
}

/** With `--diagram`, the other diagrams are loaded too, because they may describe some of the runs. */
async function loadSelection(
  paths: readonly string[],
  options: UpdateFlags,
): Promise<Pick<Run, 'loaded' | 'options' | 'selects'>> {
  const { diagram: wanted, ...unselected } = options;
  const selects = ({ diagram: { file, name } }: LoadedSpec): boolean =>
    wanted === undefined || [name, `${file}#${name}`].some((one) => `${one} > `.startsWith(`${wanted} > `));
  const all = await loadSpecs(paths, unselected);
  if (wanted === undefined || (!hasErrors(all.diagnostics) && all.specs.some(selects)))
    return { loaded: all, options: unselected, selects };
  return { loaded: await loadSpecs(paths, options), options, selects: () => true };
}

async function updateFrom(run: Run, opened: OpenedTrace): Promise<number> {
  const { io, options, loaded } = run;
  const { maxPartitionEvents = opened.source.summary().calls === undefined ? EVENTS_MAX : CALL_EVENTS_MAX } = options;
  const { value: trace, diagnostics } = await collectTrace(opened.source, maxPartitionEvents + 1);
  if (printDiagnostics(io, diagnostics, opened.sources)) return EXIT_AUTHOR_ERROR;
  const refusal =
    trace.events.length > maxPartitionEvents
      ? ({
          kind: 'limit',
          reason: `the trace has more than ${maxPartitionEvents} events`,
          hint: 'use a shorter trace, or raise --max-partition-events',
        } as const)
      : refuseIncomplete(opened, diagnostics);
  if (refusal !== null) {
    printDiagnostics(io, [errorOf(refusal, loaded.specs[0]?.diagram.file ?? '', 'nothing was updated')], new Map());
    return REFUSALS[refusal.kind][1];
  }
  const start = await checkProject({ io, paths: run.paths, options, trace, diagnostics, isOver: opened.isOver });
  const planned = await planUpdates(start, {
    selects: run.selects,
    remedy: options.remedy,
    writes: options.undrawnWrites,
    candidatesMax: options.maxCandidates,
    outlines: await outlinesFor(start),
  });
  return conclude(run, start, planned);
}

/**
 * Refuses to update from an incomplete trace, since the edit would remove arrows that are correct.
 */
function refuseIncomplete({ errors }: OpenedTrace, diagnostics: readonly Diagnostic[]): Refusal | null {
  const loss = diagnostics.find((one) => hasLostEvents([one]));
  if (loss === undefined) return null;
  if (errors.length > 0)
    return {
      kind: 'incomplete',
      reason: 'the command failed, so its trace may be incomplete',
      hint: 'make the command succeed, or keep its trace with --save-trace and pass that to --trace',
    };
  return { kind: 'incomplete', reason: `the trace is incomplete: ${loss.message}`, hint: 'record the trace again' };
}

async function conclude(run: Run, start: CheckedProject, planned: readonly PlannedUpdate[]): Promise<number> {
  const { io, options, loaded } = run;
  const changes = await changesBetween(start, planned.at(-1)?.project ?? start);
  for (const change of withoutLock(changes, start)) run.unmaskedOut(await printableDiff(change));
  for (const one of planned) io.err(summaryOf(one));
  const errors = planned.flatMap(({ spec: { diagram }, refusal, lines }) => {
    const line = diagram.messages.find(({ at }) => at.file === undefined)?.at.line;
    const subject = `"${diagram.name}" ${lines.length === 0 ? 'was not updated' : 'still does not pass'}`;
    return refusal === undefined ? [] : errorOf({ line, ...refusal }, diagram.file, subject);
  });
  printDiagnostics(io, errors, loaded.sources);
  if (planned.length === 0) io.err('Nothing to update: every diagram is unexercised or expected to fail.\n');
  if (changes.length > 0 && !(await apply(io, changes, options))) return EXIT_AUTHOR_ERROR;
  const codes = planned.flatMap(({ refusal }) => (refusal === undefined ? [] : REFUSALS[refusal.kind][1]));
  return codes.length === 0 ? 0 : Math.min(...codes);
}

/** False after printing why the files cannot be written. */
async function apply(io: Io, changes: readonly FileChange[], { write }: UpdateFlags): Promise<boolean> {
  const failed = write === true ? await writeChanges(changes) : null;
  if (failed !== null) return !printDiagnostics(io, [failed.problem], new Map());
  const files = changes.map(({ file }) => printable(file)).join(', ');
  io.err(write === true ? `Wrote ${files}.\n` : `To change ${files}, run the command again with --write.\n`);
  return true;
}

async function printableDiff(change: FileChange): Promise<string> {
  const diff = diffOf(await withByteOrderMark(change));
  // Tabs, line ends and the byte order mark must stay for the diff to apply. Other control characters are escaped.
  return withoutWorkflowCommands(diff.replace(/[^\t\r\n\ufeff]+/gu, printableLines));
}

function summaryOf({ spec: { diagram }, lines, writesLeft, refusal }: PlannedUpdate): string {
  if (refusal !== undefined && lines.length === 0) return '';
  const edited = refusal === undefined ? 'with this edit, it passes' : 'this edit is not enough';
  const left = writesLeft.map((write) => `not added, because it has no single place in the diagram: ${write}`);
  const head = `${diagram.name} (${diagram.file}): ${lines.length === 0 ? 'up to date' : edited}`;
  return [head, ...[...lines, ...left].map((line) => `  ${line}`)].map((line) => `${printable(line)}\n`).join('');
}

const errorOf = ({ kind, reason, hint, line = 1 }: Refusal, file: string, subject: string): Diagnostic => ({
  ...problem(REFUSALS[kind][0], file, `${subject}: ${reason}`, hint).problem,
  line,
});
