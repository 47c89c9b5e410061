import { counted } from '../../core/base/text/index.ts';
import { compileContract } from '../../sources/index.ts';
import { inlineReferences, NEEDS_REVIEW } from '../../core/contract/index.ts';
import { printable, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { isAuditLog, type Trace } from '../../core/trace/index.ts';
import {
  bindingFor,
  bindScenarios,
  completeBinding,
  judgeTogether,
  mergeBindings,
  type Bound,
  type Completed,
  type Judged,
} from '../bind/index.ts';
import { usualFileOf } from '../../cli/files/binding-file.ts';
import { exists, outputProblem, problem, readText, type Problem } from '../../cli/files/files.ts';
import { lockEntryOf } from '../../extras/calls/cli/lock-entry.ts';
import { addToLock, type NewEntry } from '../../extras/calls/cli/write-lock.ts';
import { writeOutput } from '../../cli/gate/write-output.ts';
import { stopOnProblem } from '../../cli/lifecycle/stop.ts';
import { bindToLog, type Job } from './bind-log.ts';
import { bindingSummary, strengthLine, type Measured } from './generate/binding-summary.ts';
import { checkableSampleOf, emptySample, fail, type CheckableSample } from './generate/sample-input.ts';
import { withSample, type SampleOptions } from '../../cli/steps/sample.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../cli/io.ts';
import { flagsText, shellWord } from '../../cli/hints/shell-word.ts';
import { readDiagrams } from '../../cli/input/specs.ts';
import { printDiagnostics } from '../../cli/output/print-diagnostics.ts';
import { withProgress } from '../../cli/streaming/progress-line.ts';
import { traceArguments } from '../../cli/trace-sources/trace-input.ts';

export interface BindOptions extends SampleOptions {
  /** `-` prints the binding. Default: next to the spec, where the other commands find it. */
  readonly out?: string;
  readonly diagram?: string;
  /** Replace an existing binding, keeping a backup. */
  readonly force?: boolean;
  readonly searchWidth?: number;
}

/**
 * `asdrawn bind`: writes a binding inferred from a sample trace. `print` receives the YAML for `--out -`. Its values are
 * already masked, and masking it again as text would corrupt an entry such as `Get token: ...`.
 */
export async function bindCommand(io: Io, spec: string, options: BindOptions, print: Io['out']): Promise<number> {
  const { diagrams, all, diagnostics, sources } = await readDiagrams([spec], options.diagram);
  const inlined = withoutProse(diagrams).map((diagram) => inlineReferences(diagram, all));
  if (printDiagnostics(io, [...diagnostics, ...inlined.flatMap((one) => one.diagnostics)], sources))
    return EXIT_AUTHOR_ERROR;
  const wanted = inlined.map(({ value }) => value);
  const files = [...new Set(wanted.map(({ file }) => file))];
  if (files.length > 1 && options.out !== undefined)
    return fail(
      io,
      problem(
        'CLI122',
        spec,
        'a binding belongs to one file, and this is a folder',
        'name the file, or leave out --out',
      ),
    );
  const compiled = wanted.map((diagram) => compileContract(diagram, []));
  if (printDiagnostics(io, compiled.flatMap(compileErrors), sources)) return EXIT_AUTHOR_ERROR;
  const outputs = new Map<string, string>();
  for (const file of files) outputs.set(file, options.out ?? (await usualFileOf(file)));
  // A log continues the binding that exists. Only a command is slow, and it never gives a log.
  const early = options.command === undefined ? { force: true } : options;
  await stopOnRefusal(io, outputs, early, [...sources.keys(), ...[options.trace ?? []].flat()]);
  const contracts = compiled.map(({ value }) => value);
  return withSample(
    io,
    { ...options, callsRequest: { contracts }, keepsRecording: true },
    sources.keys(),
    async (trace, { files: traceFiles }) => {
      const args = await argumentsOf(spec, files[0] ?? spec, options);
      const job = { wanted, all, outputs, args, isForced: options.force === true };
      await stopOnRefusal(io, outputs, trace.lines === undefined ? options : { force: true }, traceFiles);
      if (trace.lines !== undefined) return bindToLog({ io, print }, job, trace, trace.lines.log);
      return bindToEvents({ io, print }, { ...job, options }, trace);
    },
  );
}

async function bindToEvents(
  { io, print }: { readonly io: Io; readonly print: Io['out'] },
  { wanted, all, outputs, args, options }: Job & { readonly options: BindOptions },
  trace: Trace,
): Promise<number> {
  if (trace.events.length === 0 && options.trace === undefined)
    return fail(io, emptySample([...outputs.values()].join(', ')));
  const sample = checkableSampleOf(trace, options.sampleEvents);
  const written: Completed[] = [];
  const entries: NewEntry[] = [];
  const drafts = await draftBindings(io, wanted, sample, options);
  const judged = judgeTogether(drafts, sample.checked);
  for (const [file, out] of outputs) {
    const own = wanted.filter((diagram) => diagram.file === file);
    const count = all.filter((diagram) => diagram.file === file).length;
    const bound = drafts.flatMap((draft, at) =>
      draft.diagram.file === file
        ? completeBinding(draft, sample.checked, {
            isOneOfSeveral: count > 1,
            ofCalls: judged[at]?.verdict,
            writesLock: out !== '-',
          })
        : [],
    );
    const summary = bound.map(({ diagram, binding }) => bindingSummary(diagram.name, binding)).join('');
    if (out === '-') {
      print(joined(bound));
      io.err(summary + strengthLine(bound.map(measured)));
      return 0;
    }
    io.out(summary);
    // In a folder, a diagram without a binding may match nothing, but one with a binding may not.
    if (outputs.size > 1 && bound.every(({ binding }) => binding.matched === 0)) continue;
    await writeBinding(io, out, own.length < count ? await merged(out, own, bound) : joined(bound));
    io.out(`written: ${printable(out)}\n`);
    written.push(...bound);
    entries.push(...judged.filter(({ contract }) => contract.spec.file === file).flatMap(newEntryOf));
  }
  const unlocked = await addToLock(io, entries);
  if (unlocked !== null) return fail(io, unlocked);
  io.out(`next: ${stepBeforeCheck(written)}${io.command} check ${args}\n`);
  if (mayNeedUpdate(written, trace))
    io.out(`if the code is right, see the edit that the diagram needs: ${io.command} update ${args}\n`);
  io.out(strengthLine(written.map(measured)));
  return 0;
}

async function writeBinding(io: Io, out: string, text: string | Problem): Promise<void> {
  stopOnProblem(
    io,
    typeof text === 'string' ? await writeOutput({ err: io.out }, out, { kind: 'draft', content: text }) : text,
  );
}

/** The arguments with which other commands find the same diagram, binding and trace. */
async function argumentsOf(spec: string, file: string, options: BindOptions): Promise<string> {
  const binding = [await usualFileOf(file), '-'].includes(String(options.out)) ? undefined : options.out;
  return `${shellWord(spec)}${flagsText({ binding, diagram: options.diagram })} ${traceArguments(options)}`;
}

/** An entry that is not commented out. */
const OPEN_ENTRY = new RegExp(String.raw`^[^#\n]*: ${NEEDS_REVIEW}\b`, 'm');

const stepBeforeCheck = (written: readonly Completed[]): string =>
  OPEN_ENTRY.test(joined(written)) ? `replace each "${NEEDS_REVIEW}" in the binding, and run: ` : '';

function newEntryOf({ contract, verdict }: Judged): NewEntry[] {
  const entry = verdict && lockEntryOf(verdict);
  return entry === undefined ? [] : [{ contract, entry }];
}

const measured = ({ diagram, measure }: Completed): Measured => ({ diagram, strength: measure?.() });

function draftBindings(
  io: Io,
  diagrams: readonly Diagram[],
  sample: CheckableSample,
  options: BindOptions,
): Promise<Bound[]> {
  return withProgress(io, (show) =>
    Promise.resolve(
      diagrams.flatMap((diagram) => {
        let checks = 0;
        const onCheck = (): void => {
          show(`binding ${diagram.name.slice(-50)}: ${counted(++checks, 'candidate')} checked`);
        };
        return bindScenarios(diagram, sample.checked, (part) =>
          bindingFor(part, sample, { ...options, onCheck, isOneOfSeveral: false }),
        );
      }),
    ),
  );
}

/** The diagram's compile errors, except CON106 (a step without an entry), which the generated binding will resolve. */
const compileErrors = ({ diagnostics }: Read<unknown>): readonly Diagnostic[] =>
  diagnostics.filter(({ severity, code }) => severity === 'error' && code !== 'CON106');

/**
 * Leaves out numbered lists if there are real diagrams too, because a binding would turn a list into a contract.
 * `--diagram` can still select a list.
 */
function withoutProse(diagrams: readonly Diagram[]): readonly Diagram[] {
  const drawn = diagrams.filter(({ dialect }) => dialect !== 'steps');
  return drawn.length > 0 ? drawn : diagrams;
}

async function stopOnRefusal(
  io: Io,
  outputs: ReadonlyMap<string, string>,
  options: BindOptions,
  inputs: readonly string[],
): Promise<void> {
  for (const out of outputs.values()) stopOnProblem(io, await refusalOf(out, options, inputs));
}

async function refusalOf(out: string, { force }: BindOptions, inputs: readonly string[]): Promise<Problem | null> {
  if (out === '-') return null;
  if (force === true || !(await exists(out))) return outputProblem([out], inputs, { replaces: 'binding' });
  const hint =
    'edit it, or compare it with a new one from --out FILE or --out -; with --force, its hand edits stay only in a backup';
  return problem('CLI123', out, 'this file already exists', hint);
}

const joined = (bound: readonly Completed[]): string => bound.map(({ binding }) => binding.text).join('---\n');

/** The existing file with only these diagrams' bindings replaced. */
async function merged(
  file: string,
  diagrams: readonly Diagram[],
  bound: readonly Completed[],
): Promise<string | Problem> {
  const existing = (await exists(file)) ? await readText(file) : '';
  if (typeof existing !== 'string') return existing;
  const textOf = (whole: Diagram): string =>
    joined(bound.filter(({ diagram }) => (diagram.scenario?.whole ?? diagram) === whole));
  const text = diagrams.reduce<string | null>(
    (before, diagram) => (before === null ? null : mergeBindings(before, diagram, textOf(diagram))),
    existing,
  );
  const message = "this file is not valid YAML, so the other diagrams' bindings cannot be kept";
  return text ?? problem('CLI503', file, message, 'fix the file first, or use --out - to print the new binding');
}

/** `update` cannot redraw a diagram from an audit log. */
const mayNeedUpdate = (written: readonly Completed[], trace: Trace): boolean =>
  !isAuditLog(trace) && written.some(({ binding }) => binding.sample?.outcome === 'violates');
