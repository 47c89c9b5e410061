import { printable, printableLines, withoutWorkflowCommands, type Diagnostic } from '../../base/diagnostics/index.ts';
import { collectTrace, type Trace } from '../../traces/trace/index.ts';
import { editLines, type Refusal } from '../../authoring/update/index.ts';
import { limitOptions } from '../commands/limit-options.ts';
import { outputProblem, problem } from '../files.ts';
import type { CheckFlags } from '../gate/check-flags.ts';
import { projectOf } from '../gate/run-check.ts';
import { hasLostEvents } from '../input/conclude.ts';
import { traceReadOptions } from '../input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../io.ts';
import { loadSpecs, type LoadedSpecs } from '../specs.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { withTrace, type OpenedTrace } from '../trace-input.ts';
import { diffOf, mergeChanges, planUpdates, type FileChange, type PlannedUpdate } from './plan.ts';
import { withByteOrderMark, writeChanges } from './write-changes.ts';

/** The options of `asdrawn update`. */
export interface UpdateFlags extends Omit<CheckFlags, 'logs'> {
  readonly write?: boolean;
  readonly undrawnWrites?: boolean;
  readonly maxCandidates?: number;
}

interface Run {
  readonly io: Io;
  /** The diff quotes the user's own document, and must apply to it. */
  readonly unmaskedOut: Io['out'];
  readonly loaded: LoadedSpecs;
  readonly options: UpdateFlags;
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
  const project = await projectOf(io, named, { ...flags, logs: [] });
  if (project === null) return EXIT_AUTHOR_ERROR;
  const { paths, options } = project;
  if (paths.length === 0)
    return refuse(io, "asdrawn update: missing required argument 'diagram'\nhint: name a file or folder with diagrams");
  const loaded = await loadSpecs(paths, options);
  if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  const blocked = await outputProblem([options.saveTrace], loaded.sources.keys(), { replaces: 'trace' });
  if (blocked !== null && printDiagnostics(io, [blocked.problem], loaded.sources)) return EXIT_AUTHOR_ERROR;
  const contracts = loaded.specs.map(({ contract }) => contract);
  const readOptions = { ...traceReadOptions(options, contracts), ...limitOptions(options) };
  const run = { io, unmaskedOut, loaded, options: { ...flags, ...options } };
  return withTrace(io, { ...options, readOptions, callsRequest: { contracts } }, (opened) => updateFrom(run, opened));
}

async function updateFrom(run: Run, opened: OpenedTrace): Promise<number> {
  const { io, options, loaded } = run;
  const { maxPartitionEvents = EVENTS_MAX } = options;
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
  return conclude(run, await plan(run, trace, opened.isOver));
}

/**
 * Refuses to update from a failed command or an incomplete trace, since the edit would remove arrows that are correct.
 */
function refuseIncomplete({ errors }: OpenedTrace, diagnostics: readonly Diagnostic[]): Refusal | null {
  if (errors.length > 0)
    return {
      kind: 'incomplete',
      reason: 'the command failed, so its trace may be incomplete',
      hint: 'make the command succeed, or keep its trace with --save-trace and pass that to --trace',
    };
  const loss = diagnostics.find((one) => hasLostEvents([one]));
  return loss === undefined
    ? null
    : { kind: 'incomplete', reason: `the trace is incomplete: ${loss.message}`, hint: 'record the trace again' };
}

function plan({ loaded, options }: Run, trace: Trace, isOver: boolean): Promise<PlannedUpdate[]> {
  const check = { ...limitOptions(options), complete: isOver && options.partial !== true };
  const update = { check, writes: options.undrawnWrites, candidatesMax: options.maxCandidates };
  return planUpdates(loaded, trace, { ...options, update });
}

async function conclude(run: Run, planned: readonly PlannedUpdate[]): Promise<number> {
  const { io, options, loaded } = run;
  const changes = mergeChanges(planned);
  for (const change of changes) run.unmaskedOut(await printableDiff(change));
  for (const one of planned) io.err(summaryOf(one));
  const refusals = planned.flatMap(({ spec, update }) =>
    update.kind === 'refused' ? [{ ...update.refusal, spec }] : [],
  );
  const errors = refusals.map(({ spec: { diagram }, ...refusal }) =>
    errorOf(
      { line: diagram.messages.find(({ at }) => at.file === undefined)?.at.line, ...refusal },
      diagram.file,
      `"${diagram.name}" was not updated`,
    ),
  );
  printDiagnostics(io, errors, loaded.sources);
  if (planned.length === 0) io.err('Nothing to update: every diagram is unexercised or expected to fail.\n');
  if (changes.length > 0) {
    const failed = options.write === true ? await writeChanges(changes) : null;
    if (failed !== null && printDiagnostics(io, [failed.problem], new Map())) return EXIT_AUTHOR_ERROR;
    const files = changes.map(({ file }) => printable(file)).join(', ');
    io.err(options.write === true ? `Wrote ${files}.\n` : 'To apply this diff, run the command again with --write.\n');
  }
  return refusals.length === 0 ? 0 : Math.min(...refusals.map(({ kind }) => REFUSALS[kind][1]));
}

async function printableDiff(change: FileChange): Promise<string> {
  const diff = diffOf(await withByteOrderMark(change));
  // Tabs, line ends and the byte order mark must stay for the diff to apply. Other control characters are escaped.
  return withoutWorkflowCommands(diff.replace(/[^\t\r\n\ufeff]+/gu, printableLines));
}

function summaryOf({ spec: { diagram }, update }: PlannedUpdate): string {
  if (update.kind === 'refused') return '';
  const result =
    update.kind === 'edited' && update.remaining !== undefined
      ? `this remains: ${update.remaining}`
      : 'the trace conforms';
  const head = update.kind === 'current' ? 'up to date' : printable(`with this edit, ${result}`);
  const left = update.writesLeft.map((write) => `not added, because it has no single place in the diagram: ${write}`);
  const lines = [...(update.kind === 'edited' ? editLines(update.edits) : []), ...left].map(
    (line) => `  ${printable(line)}\n`,
  );
  return `${printable(diagram.name)} (${printable(diagram.file)}): ${head}\n${lines.join('')}`;
}

const errorOf = ({ kind, reason, hint, line = 1 }: Refusal, file: string, subject: string): Diagnostic => ({
  ...problem(REFUSALS[kind][0], file, `${subject}: ${reason}`, hint).problem,
  line,
});
