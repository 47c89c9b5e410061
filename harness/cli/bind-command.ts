import { compileContract, inlineReferences } from '../contract/index.ts';
import { printable, type Diagnostic, type Read } from '../diagnostics/index.ts';
import type { Diagram } from '../diagram/index.ts';
import { bindingFor, mergeBindings, sampleOf, type BindingText } from '../scaffold/index.ts';
import { bindingFileOf, findBindingFile } from './binding-file.ts';
import { exists, outputProblem, problem, readText, type Problem } from './files.ts';
import { writeWithBackup } from './generate/backup.ts';
import { bindingSummary } from './generate/binding-summary.ts';
import { emptySample, fail, withSample, type SampleOptions } from './generate/sample-input.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { shellWord } from './shell-word.ts';
import { readDiagrams } from './specs.ts';
import { printDiagnostics } from './print-diagnostics.ts';
import { traceArguments } from './trace-input.ts';

export interface BindOptions extends SampleOptions {
  /** `-` prints the binding. Default: next to the spec, where the other commands find it. */
  readonly out?: string;
  readonly diagram?: string;
  /** Replace an existing binding, keeping a backup. */
  readonly force?: boolean;
  readonly searchWidth?: number;
}

interface Bound {
  readonly diagram: Diagram;
  readonly binding: BindingText;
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
  const [file = spec, ...others] = new Set(all.map((diagram) => diagram.file));
  if (others.length > 0)
    return fail(io, problem('CLI122', spec, 'a binding belongs to one file, and this is a folder', 'name the file'));
  if (printDiagnostics(io, inlined.flatMap(compileErrors), sources)) return EXIT_AUTHOR_ERROR;
  const usual = (await findBindingFile(file)) ?? bindingFileOf(file);
  const out = options.out ?? usual;
  const refused = await refusalOf(out, options, [...sources.keys(), ...[options.trace ?? []].flat()]);
  if (refused !== null) return fail(io, refused);
  const contracts = inlined.map(({ value }) => compileContract(value, []).value);
  return withSample(io, { ...options, callsRequest: { contracts } }, sources.keys(), async (trace, files) => {
    if (trace.events.length === 0 && options.trace === undefined) return fail(io, emptySample(out));
    const sample = sampleOf(trace, options.sampleEvents);
    const settings = { ...options, isOneOfSeveral: all.length > 1 };
    const bound = inlined.map(({ value: diagram }) => ({ diagram, binding: bindingFor(diagram, sample, settings) }));
    if (out === '-') {
      print(joined(bound));
      return 0;
    }
    // Checked again, since a trace folder or the traced command may have produced this file.
    const text =
      (await refusalOf(out, options, files)) ?? (bound.length < all.length ? await merged(out, bound) : joined(bound));
    if (typeof text !== 'string') return fail(io, text);
    for (const { diagram, binding } of bound) io.out(bindingSummary(diagram.name, binding));
    const failed = await writeWithBackup(io, out, text);
    if (failed !== null) return fail(io, failed);
    const flags = [
      ...(out === usual ? [] : ['--binding', out]),
      ...(options.diagram === undefined ? [] : ['--diagram', options.diagram]),
    ];
    io.out(
      `written: ${printable(out)}\nnext: ${io.command} check ${[spec, ...flags].map(shellWord).join(' ')} ${traceArguments(options)}\n`,
    );
    return 0;
  });
}

/** The diagram's compile errors, except CON106 (a step without an entry), which the generated binding will resolve. */
const compileErrors = ({ value }: Read<Diagram>): readonly Diagnostic[] =>
  compileContract(value, []).diagnostics.filter(({ severity, code }) => severity === 'error' && code !== 'CON106');

/**
 * Leaves out numbered lists if there are real diagrams too, because a binding would turn a list into a contract.
 * `--diagram` can still select a list.
 */
function withoutProse(diagrams: readonly Diagram[]): readonly Diagram[] {
  const drawn = diagrams.filter(({ dialect }) => dialect !== 'steps');
  return drawn.length > 0 ? drawn : diagrams;
}

async function refusalOf(out: string, { force }: BindOptions, inputs: readonly string[]): Promise<Problem | null> {
  if (out === '-') return null;
  if (force === true || !(await exists(out))) return outputProblem([out], inputs, { replaces: 'binding' });
  const hint = 'add --force to replace a binding and keep a backup, or use --out FILE, or --out - to print';
  return problem('CLI123', out, 'this file already exists', hint);
}

const joined = (bound: readonly Bound[]): string => bound.map(({ binding }) => binding.text).join('---\n');

/** The existing file with only these diagrams' bindings replaced. */
async function merged(file: string, bound: readonly Bound[]): Promise<string | Problem> {
  const existing = (await exists(file)) ? await readText(file) : '';
  if (typeof existing !== 'string') return existing;
  const text = bound.reduce<string | null>(
    (before, { diagram, binding }) => (before === null ? null : mergeBindings(before, diagram, binding.text)),
    existing,
  );
  const message = "this file is not valid YAML, so the other diagrams' bindings cannot be kept";
  return text ?? problem('CLI503', file, message, 'fix the file first, or use --out - to print the new binding');
}
