import {
  hasErrors,
  printable,
  printableLines,
  withoutWorkflowCommands,
  type Diagnostic,
} from '../../../core/base/diagnostics/index.ts';
import type { Refusal } from '../../update/index.ts';
import { problem } from '../../../cli/files/files.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import { refuse, type Io } from '../../../cli/io.ts';
import { changesBetween, diffOf, withoutLock, type FileChange } from '../remedies/changes.ts';
import { REMEDY_NAMES } from '../remedies/find.ts';
import { outlinesFor } from '../remedies/outlines.ts';
import { checkProject, projectOf, type CheckedProject } from '../remedies/project.ts';
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import { loadDiagrams, type Diagrams, type DiagramSettings } from '../../../cli/steps/diagrams.ts';
import type { Flags } from '../../../cli/steps/flags.ts';
import { readRecording, withRecording, type Recorded, type Recording } from '../../../cli/steps/recording.ts';
import { readSettings } from '../../../cli/steps/settings.ts';
import { stopOnErrors, stopOnProblem } from '../../../cli/lifecycle/stop.ts';
import { refusalOfLines } from '../log-lines.ts';
import { planUpdates, type PlannedUpdate } from './plan.ts';
import { withByteOrderMark, writeChanges } from './write-changes.ts';

/** The options of `asdrawn update`. */
export interface UpdateFlags extends Flags {
  readonly write?: boolean;
  readonly remedy?: string;
  readonly undrawnWrites?: boolean;
  readonly maxCandidates?: number;
}

interface Output {
  readonly io: Io;
  /** The diff quotes the user's own document, and must apply to it. */
  readonly unmaskedOut: Io['out'];
  readonly write: boolean;
}

interface Selection {
  readonly diagrams: Diagrams;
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
  const settings = await readSettings(io, named, flags);
  if (settings.diagrams.paths.length === 0)
    return refuse(io, "asdrawn update: missing required argument 'diagram'\nhint: name a file or folder with diagrams");
  const { diagrams, selects } = await loadSelection(settings.diagrams);
  stopOnErrors(io, diagrams.diagnostics, diagrams.sources);
  return withRecording(io, diagrams, settings.recording, async (recording) => {
    const { maxPartitionEvents = recording.kind.eventsMax.update } = flags;
    const recorded = await readRecording(recording, maxPartitionEvents);
    stopOnErrors(io, recorded.diagnostics, recording.sources);
    stopOnProblem(io, refusalOfLines(recorded.trace));
    const refusal = refuseLarge(recorded, maxPartitionEvents) ?? refuseIncomplete(recording, recorded.diagnostics);
    if (refusal !== null) {
      printDiagnostics(io, [errorOf(refusal, diagrams.specs[0]?.diagram.file ?? '', 'nothing was updated')], new Map());
      return REFUSALS[refusal.kind][1];
    }
    const verdict = { ...settings.verdict, diagram: diagrams.settings.diagram };
    const start = await checkProject(projectOf(recorded, { ...settings, diagrams: diagrams.settings, verdict }));
    const planned = await planUpdates(start, {
      selects,
      remedy: flags.remedy,
      writes: flags.undrawnWrites,
      candidatesMax: flags.maxCandidates,
      outlines: await outlinesFor(start),
    });
    return conclude({ io, unmaskedOut, write: flags.write === true }, start, planned);
  });
}

/** With `--diagram`, the other diagrams are loaded too, because they may describe some of the runs. */
async function loadSelection(settings: DiagramSettings): Promise<Selection> {
  const { diagram: wanted, ...unselected } = settings;
  const selects = ({ diagram: { file, name } }: LoadedSpec): boolean =>
    wanted === undefined || [name, `${file}#${name}`].some((one) => `${one} > `.startsWith(`${wanted} > `));
  const all = await loadDiagrams(unselected);
  if (wanted === undefined || (!hasErrors(all.diagnostics) && all.specs.some(selects)))
    return { diagrams: all, selects };
  return { diagrams: await loadDiagrams(settings), selects: () => true };
}

function refuseLarge({ trace }: Recorded, eventsMax: number): Refusal | null {
  if (trace.events.length <= eventsMax) return null;
  const hint = 'use a shorter trace, or raise --max-partition-events';
  return { kind: 'limit', reason: `the trace has more than ${eventsMax} events`, hint };
}

/**
 * Refuses to update from an incomplete trace, since the edit would remove arrows that are correct.
 */
function refuseIncomplete({ errors }: Recording, diagnostics: readonly Diagnostic[]): Refusal | null {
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

async function conclude(output: Output, start: CheckedProject, planned: readonly PlannedUpdate[]): Promise<number> {
  const { io, unmaskedOut } = output;
  const changes = await changesBetween(start, planned.at(-1)?.project ?? start);
  const edits = withoutLock(changes, start);
  for (const change of edits) unmaskedOut(await printableDiff(change));
  for (const one of planned) io.err(summaryOf(one));
  const errors = planned.flatMap(({ spec: { diagram }, refusal, lines }) => {
    const line = diagram.messages.find(({ at }) => at.file === undefined)?.at.line;
    const subject = `"${diagram.name}" ${lines.length === 0 ? 'was not updated' : 'still fails the check'}`;
    return refusal === undefined ? [] : errorOf({ line, ...refusal }, diagram.file, subject);
  });
  printDiagnostics(io, errors, start.loaded.sources);
  if (planned.length === 0) io.err('Nothing to update: every diagram is unexercised or expected to fail.\n');
  if (changes.length > 0) await apply(output, changes, edits);
  const codes = planned.flatMap(({ refusal }) => (refusal === undefined ? [] : REFUSALS[refusal.kind][1]));
  return codes.length === 0 ? 0 : Math.min(...codes);
}

/** `edits` are the changes to files that the user writes. */
async function apply(
  { io, write }: Output,
  changes: readonly FileChange[],
  edits: readonly FileChange[],
): Promise<void> {
  if (write) stopOnProblem(io, await writeChanges(changes, { of: edits, err: io.err }));
  const files = changes.map(({ file }) => printable(file)).join(', ');
  io.err(write ? `Wrote ${files}.\n` : `To change ${files}, run the command again with --write.\n`);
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
