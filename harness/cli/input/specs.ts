import {
  checkBindings,
  chooseBinding,
  inlineReferences,
  scenariosOf,
  type Binding,
  type CompileOptions,
  type Contract,
} from '../../core/contract/index.ts';
import { compileContract, type SavedInventory } from '../../sources/index.ts';
import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import { withFormerName } from '../../core/base/text/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { fileError, problem, warning } from '../files/files.ts';
import { entriesFor, loadLock, withSearched, type Lock, type LockOptions } from '../gate/load-lock.ts';
import { BindingFiles, type BindingOptions, type BindingsRead, NO_BINDINGS } from './binding-files.ts';
import { findSpecs, type FoundDiagram, type SearchOptions } from './find-specs.ts';
import { withoutPrivateText } from './project.ts';
import { shippedOriginals } from './shipped-copies.ts';
import { isShippedBinding } from './shipped-specs.ts';
import { bindingFileOf } from '../../core/verdict/index.ts';

/** Options that select diagrams and say how to compile them. */
export interface SpecOptions extends BindingOptions, SearchOptions, CompileOptions, LockOptions {
  /** Use only the diagram with this name. */
  readonly diagram?: string;
  /** The config file, or false to ignore the default one. */
  readonly config?: string | false;
}

/** A diagram that compiled without errors. */
export interface LoadedSpec {
  readonly diagram: Diagram;
  readonly contract: Contract;
  /** Those that it was compiled with. */
  readonly bindings?: readonly Binding[];
  /** What gives this contract again. Absent if a result file had only the contract. */
  readonly compiledWith?: {
    readonly bindings: readonly Binding[];
    readonly options: CompileOptions & { readonly inventory?: SavedInventory };
  };
  /** If it matches no event, it is listed without changing the exit code. */
  readonly isOptional?: boolean;
}

/** The specs that can be checked, and the diagnostics of all diagrams, including those that cannot. */
export interface LoadedSpecs {
  readonly specs: readonly LoadedSpec[];
  readonly diagrams: readonly Diagram[];
  readonly diagnostics: readonly Diagnostic[];
  /** The diagnostics of each diagram that has no spec. */
  readonly refused?: ReadonlyMap<Diagram, readonly Diagnostic[]>;
  /** Files with a numbered list but no binding, which are treated as prose. */
  readonly passedOver: readonly string[];
  /** For each copy of a document in the package that has no binding of its own: the package's binding that it uses. */
  readonly borrowed?: ReadonlyMap<string, string>;
  /** For each diagram of such a copy that was edited too much for it: the binding that it does not use. */
  readonly unfitted?: ReadonlyMap<Diagram, string>;
  /** The text of each file that a diagnostic or report may quote. */
  readonly sources: ReadonlyMap<string, string>;
  readonly lock?: Lock | undefined;
  /** All diagrams of the documents that were read, whether or not they were selected. */
  readonly documented?: readonly Diagram[];
  /** One diagram was asked for by its name, so others that were skipped do not count. */
  readonly isSelection?: boolean;
}

/** Diagrams as they were parsed, before compilation. */
export interface ReadDiagrams {
  readonly diagrams: readonly Diagram[];
  /** Includes the diagrams that `only` leaves out. */
  readonly all: readonly Diagram[];
  /** The diagrams that have errors. */
  readonly refused: ReadonlySet<Diagram>;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: Map<string, string>;
}

/** Finds the diagrams in the given files and folders, and compiles each with its binding. */
export async function loadSpecs(paths: readonly string[], given: SpecOptions): Promise<LoadedSpecs> {
  const { all, wanted, excluded, passedOver, texts, sources, bindingFiles, diagnostics, options } = await select(
    paths,
    given,
    refuseUnboundList,
  );
  for (const bindings of new Set(wanted.map((entry) => entry.bindings))) {
    const users = all.filter((entry) => entry.bindings === bindings).map(({ value }) => value);
    const siblings = excluded.filter(({ file }) => users.some((user) => user.file === file));
    diagnostics.push(...bindings.diagnostics, ...checkBindings([...users, ...siblings], bindings.value));
  }
  diagnostics.push(...(await bindingFiles.findMistakes(paths)));
  const compiled = wanted.map((entry) => compile(entry, all, options));
  const refused = wanted.flatMap((entry, index) => {
    const { value = [], diagnostics: own = [] } = compiled[index] ?? {};
    return value.length > 0 ? [] : [[entry.value, [...entry.diagnostics, ...own]] as const];
  });
  const isWhole = options.diagram === undefined && refused.length === 0;
  const documents = [...texts.keys()].filter((file) => isWhole && !excluded.some((one) => one.file === file));
  const lock = withSearched(await loadLock(options), documents);
  if (lock.text !== undefined) sources.set(lock.file, lock.text);
  diagnostics.push(...lock.diagnostics);
  return {
    refused: new Map(refused),
    isSelection: options.diagram !== undefined,
    specs:
      lock.diagnostics.length > 0
        ? []
        : withLock(
            compiled.flatMap(({ value }) => value),
            lock,
            options,
          ),
    lock,
    documented: [...all.map(({ value }) => value), ...excluded],
    diagrams: wanted.map(({ value }) => value),
    diagnostics: unique(withoutPrivateText([...diagnostics, ...compiled.flatMap((read) => read.diagnostics)])),
    passedOver,
    borrowed: bindingFiles.borrowed,
    unfitted: bindingFiles.unfitted,
    sources,
  };
}

function withLock(
  specs: readonly LoadedSpec[],
  lock: Lock,
  { updateLock = false, allTests }: LockOptions,
): LoadedSpec[] {
  const entries = entriesFor(
    lock,
    specs.map(({ contract }) => contract),
  );
  return specs.map((spec, at) => {
    const state = { entry: entries[at], acceptsChanges: updateLock, ...(allTests === true && { needsAllTests: true }) };
    return state.entry === undefined && !updateLock ? spec : { ...spec, contract: { ...spec.contract, lock: state } };
  });
}

/** Finds and parses the diagrams in the given files and folders. */
export async function readDiagrams(paths: readonly string[], only?: string): Promise<ReadDiagrams> {
  const { all, wanted, diagnostics, texts } = await select(paths, only === undefined ? {} : { diagram: only });
  return {
    diagrams: wanted.map(({ value }) => value),
    all: all.map(({ value }) => value),
    refused: new Set(all.filter((one) => hasErrors(one.diagnostics)).map(({ value }) => value)),
    diagnostics,
    sources: texts,
  };
}

interface Entry extends FoundDiagram {
  readonly bindings: BindingsRead;
}

interface Selection {
  /** The options, in which `diagram` is a name even if a caption was given. */
  readonly options: SpecOptions;
  readonly all: readonly Entry[];
  readonly wanted: readonly Entry[];
  readonly excluded: readonly Diagram[];
  readonly passedOver: readonly string[];
  readonly diagnostics: Diagnostic[];
  /** The texts of the documents. `sources` also has those of their bindings. */
  readonly texts: Map<string, string>;
  readonly sources: Map<string, string>;
  readonly bindingFiles: BindingFiles;
}

async function select(
  paths: readonly string[],
  given: SpecOptions,
  review = (entry: Entry): Entry => entry,
): Promise<Selection> {
  const found = await findSpecs(paths, given);
  const options = withCaptionAsName(given, found.diagrams);
  const sources = new Map(found.sources);
  const bindingFiles = new BindingFiles(options, sources);
  const entries: Entry[] = [];
  const originals = options.bindsShippedCopies === true ? await shippedOriginals(found.sources) : undefined;
  for (const diagram of found.diagrams)
    entries.push({
      ...diagram,
      bindings: await bindingFiles.of(diagram.value, originals?.get(diagram.value.file)),
    });
  const prose = new Set(entries.filter((entry) => isProse(entry, entries, options)));
  const all = entries
    .filter((entry) => !prose.has(entry))
    .map(review)
    .map((entry, _, others) => withOwnBindings(entry, others, options));
  const wanted = all.filter(({ value }) => isSelected(value, options) || namesScenario(value, options));
  const diagnostics = [...found.diagnostics, ...all.flatMap((entry) => excuseUnsupported(entry, entry.diagnostics))];
  const diagrams = all.map(({ value }) => value);
  if (wanted.length === 0 && all.length > 0) diagnostics.push(noSuchDiagram(diagrams, options));
  const passedOver = [...prose].map(({ value }) => value.file);
  diagnostics.push(...[...prose].flatMap(({ value }) => unfittedList(value, bindingFiles)));
  const { excluded = [] } = found;
  return { options, all, wanted, excluded, passedOver, diagnostics, texts: found.sources, sources, bindingFiles };
}

/** `--diagram` may give a figure's caption, as `Figure 3`, `Log in` or `Figure 3: Log in`. A name takes precedence. */
function withCaptionAsName(options: SpecOptions, diagrams: readonly FoundDiagram[]): SpecOptions {
  if (diagrams.some(({ value }) => isSelected(value, options))) return options;
  const figure = diagrams.find(({ caption }) =>
    [caption?.number, caption?.text, `${caption?.number}: ${caption?.text}`].includes(options.diagram),
  );
  return figure === undefined ? options : { ...options, diagram: figure.value.name };
}

/** A binding that another diagram uses was not written for a further figure, unless `--diagram` selects that figure. */
function withOwnBindings(entry: Entry, all: readonly Entry[], options: SpecOptions): Entry {
  const { value, bindings, isFurther = false } = entry;
  if (!isFurther || options.diagram === value.name) return entry;
  const { binding } = chooseBinding(value, bindings.value);
  const others = all.filter((other) => other.bindings === bindings && other.isFurther !== true);
  const isTaken =
    binding !== null && others.some((other) => chooseBinding(other.value, bindings.value).binding === binding);
  return isTaken ? { ...entry, bindings: NO_BINDINGS } : entry;
}

const isSelected = ({ name }: Diagram, { diagram }: SpecOptions): boolean =>
  diagram === undefined || withFormerName(name).includes(diagram);
const namesScenario = ({ name }: Diagram, { diagram = '' }: SpecOptions): boolean => diagram.startsWith(`${name} > `);

/** PlantUML that needs a URL or the full preprocessor, and a reply that belongs to different calls on different paths. */
const UNSUPPORTED: ReadonlySet<string> = new Set(['PUM103', 'PUM104']);

/** A valid diagram that we cannot check is no error if the user has not named or bound it. It is named as not checked. */
function excuseUnsupported(entry: Entry, diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const { isNamed, isFurther = false } = entry;
  const isPicture = entry.isPicture || isFurther;
  const isMeant = isFurther
    ? chooseBinding(entry.value, entry.bindings.value).binding !== null
    : isNamed || entry.bindings.file !== null;
  const unsupported = diagnostics.find(({ code, severity }) =>
    isPicture ? severity === 'error' : UNSUPPORTED.has(code),
  );
  if (unsupported === undefined || isMeant) return diagnostics;
  const code = isPicture ? 'DOC301' : unsupported.code;
  return [
    { ...unsupported, code, severity: 'warning', message: `this diagram was not checked: ${unsupported.message}` },
  ];
}

/** A numbered list is a spec only if a binding is meant for it, or if the user named it and there is nothing else to check. */
function isProse({ value, isNamed, bindings }: Entry, entries: readonly Entry[], options: SpecOptions): boolean {
  if (value.dialect !== 'steps') return false;
  if (chooseBinding(value, bindings.value).binding?.content.steps !== undefined) return false;
  const others = entries.filter((entry) => entry.value !== value);
  if (isNamed && others.every((entry) => entry.value.dialect === 'steps' && entry.bindings === bindings)) return false;
  const hasOwnBinding =
    bindings.file !== null && options.binding === undefined && others.every((entry) => entry.bindings !== bindings);
  return !hasOwnBinding && !hasErrors(bindings.diagnostics);
}

/** A copy of the package's list is no prose, even if the package's binding does not fit it any more. */
function unfittedList(list: Diagram, { unfitted }: BindingFiles): readonly Diagnostic[] {
  const binding = unfitted.get(list);
  if (binding === undefined) return [];
  const message = "this list is an edited copy of the package's steps, but it was not checked";
  return [warning('DOC301', list.file, message, `copy ${binding} to ${bindingFileOf(list.file)}, and edit it`)];
}

/** A numbered list without a binding cannot be checked, and is probably not meant as a diagram. */
function refuseUnboundList(entry: Entry): Entry {
  const { dialect, file, steps } = entry.value;
  if (dialect !== 'steps' || entry.bindings.file !== null || hasErrors(entry.bindings.diagnostics)) return entry;
  const hint = `to check the numbered list on line ${steps[0]?.at.line ?? 1} as a sequence of steps, give it a binding with \`asdrawn bind ${file} --trace FILE\``;
  return {
    ...entry,
    diagnostics: [fileError('DOC101', file, 'there is no sequence diagram in this document', hint)],
  };
}

function compile(entry: Entry, all: readonly Entry[], options: SpecOptions): Read<readonly LoadedSpec[]> {
  const { value, bindings } = entry;
  if (hasErrors([...entry.diagnostics, ...bindings.diagnostics])) return { value: [], diagnostics: [] };
  const inlined = inlineReferences(
    value,
    all.map((other) => other.value),
  );
  const broken = brokenReferences(inlined.value, all);
  if (broken.length > 0) return { value: [], diagnostics: broken };
  const scenarios = scenariosOf(inlined.value, bindings.value);
  const selected = scenarios.value.filter((one) => isSelected(value, options) || isSelected(one, options));
  const compiled = selected
    .filter((one) => options.includesDiagram?.(one) !== false)
    .map((diagram) => compileOne(entry, { ...inlined, value: diagram }, options));
  const missing = scenarios.value.length > 0 && selected.length === 0 ? [noSuchDiagram(scenarios.value, options)] : [];
  return {
    value: compiled.flatMap((read) => read.value ?? []),
    diagnostics: [...scenarios.diagnostics, ...missing, ...compiled.flatMap((read) => read.diagnostics)],
  };
}

function noSuchDiagram(known: readonly Diagram[], { diagram = '' }: SpecOptions): Diagnostic {
  const hint = `choose one of: ${known.map(({ name }) => name).join(', ')}`;
  return fileError('CLI106', known[0]?.file ?? '', `no diagram is called "${diagram}"`, hint);
}

function compileOne(entry: Entry, inlined: Read<Diagram>, options: SpecOptions): Read<LoadedSpec | null> {
  const { bindings } = entry;
  const compiled = compileContract(inlined.value, bindings.value, options);
  const diagnostics = [...inlined.diagnostics, ...compiled.diagnostics];
  if (hasErrors(diagnostics)) return { value: null, diagnostics: excuseUnsupported(entry, diagnostics) };
  // A --binding that names no diagram applies to all of them, so it does not show that this one was meant to be checked.
  const { binding } = chooseBinding(inlined.value, bindings.value);
  const isBound = binding !== null && (options.binding === undefined || binding.content.diagram !== undefined);
  const isUntested = inlined.value.scenario !== undefined && compiled.value.checked?.length === 0;
  const isOptional = (isUntested || (entry.isOptional && !isBound)) && options.diagram !== inlined.value.name;
  const contract = withBindingOrigin(compiled.value);
  const compiledWith = { bindings: bindings.value, options };
  return {
    value: { diagram: inlined.value, contract, bindings: bindings.value, compiledWith, isOptional },
    diagnostics,
  };
}

const withBindingOrigin = (contract: Contract): Contract =>
  isShippedBinding(contract.binding) ? { ...contract, isBindingShipped: true } : contract;

function brokenReferences({ file, fragments }: Diagram, all: readonly Entry[]): readonly Diagnostic[] {
  return fragments.flatMap(({ inlined, at }) => {
    const target = inlined && all.find(({ value }) => value.file === inlined.file && value.name === inlined.name);
    if (target === undefined || !hasErrors(target.diagnostics)) return [];
    const message = `this diagram was not checked, because it refers to "${target.value.name}", which has errors`;
    return [{ ...problem('CLI303', file, message, `fix the errors in ${target.value.file}`).problem, ...at }];
  });
}

/** A binding that serves two diagrams can produce the same diagnostic twice. */
function unique(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const seen = new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic]));
  return [...seen.values()];
}
