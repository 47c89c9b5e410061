import { readdir } from 'node:fs/promises';
import { basename, dirname, join, parse } from 'node:path';
import { type Binding, readBinding } from '../../core/contract/index.ts';
import { type Diagnostic, editDistance, hasErrors, type Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { fittedBinding } from '../../sources/kubernetes/vocabulary/index.ts';
import { findBindingFile } from '../files/binding-file.ts';
import { fileError, readText, warning } from '../files/files.ts';
import type { Original } from './shipped-copies.ts';
import { bindingFileOf } from '../../core/verdict/index.ts';

/** Options that choose binding files. */
export interface BindingOptions {
  /** Use this file for every spec. */
  readonly binding?: string;
  /** Prefer `SPEC.<name>.bindings.yaml` to `SPEC.bindings.yaml`. */
  readonly bindings?: string;
  /** A copy of the package's Kubernetes documents gets their bindings. Not for a command that writes bindings. */
  readonly bindsShippedCopies?: boolean;
  /** Texts to use in place of these binding files, which need not exist. */
  readonly editedTexts?: ReadonlyMap<string, string> | undefined;
}

/** The bindings in one file. Specs that share a file get the same object. */
export interface BindingsRead extends Read<readonly Binding[]> {
  readonly file: string | null;
}

/** The bindings of a spec that has none. */
export const NO_BINDINGS: BindingsRead = { file: null, value: [], diagnostics: [] };

/** Finds and reads the binding file of each spec, and adds its text to `sources`. */
export class BindingFiles {
  /** The binding of its original, for each copy that has none of its own. */
  readonly borrowed = new Map<string, string>();
  /** The same for each diagram that was edited so that this binding no longer fits. */
  readonly unfitted = new Map<Diagram, string>();
  readonly #options: BindingOptions;
  readonly #sources: Map<string, string>;
  readonly #byFile = new Map<string, BindingsRead>();
  readonly #specs = new Set<string>();
  #hasVariant = false;

  constructor(options: BindingOptions, sources: Map<string, string>) {
    this.#options = options;
    this.#sources = sources;
  }

  /** The bindings that apply to a diagram: those of its file, or else those of the document that it is a copy of. */
  async of(diagram: Diagram, original?: Original): Promise<BindingsRead> {
    this.#specs.add(diagram.file);
    const own = await this.#beside(diagram.file);
    if (own.file !== null || original === undefined) return own;
    const lent = await this.#beside(original.file);
    if (lent.file === null) return lent;
    const read = original.isEdited ? fitted(lent, diagram, original) : lent;
    if (read.file === null) this.unfitted.set(diagram, lent.file);
    else this.borrowed.set(diagram.file, lent.file);
    return read;
  }

  async #beside(spec: string): Promise<BindingsRead> {
    const { binding, bindings: name } = this.#options;
    const variant = name === undefined ? null : await findBindingFile(spec, name);
    this.#hasVariant ||= variant !== null;
    const unsaved = this.#options.editedTexts?.has(bindingFileOf(spec)) === true ? bindingFileOf(spec) : null;
    const file = binding ?? variant ?? (await findBindingFile(spec)) ?? unsaved;
    if (file === null) return NO_BINDINGS;
    const read = this.#byFile.get(file) ?? (await this.#read(file));
    this.#byFile.set(file, read);
    return read;
  }

  /** Reports files that look like a binding of one of the specs but are not read, and a `--bindings` name that no spec has. */
  async findMistakes(paths: readonly string[]): Promise<readonly Diagnostic[]> {
    const { binding, bindings: name } = this.#options;
    if (binding !== undefined) return [];
    const diagnostics: Diagnostic[] = [];
    if (name !== undefined && !this.#hasVariant)
      diagnostics.push(
        fileError(
          'CLI302',
          paths[0] ?? '',
          `no diagram has a binding named DIAGRAM.${name}.bindings.yaml`,
          'check the name given to --bindings',
        ),
      );
    const listings = new Map<string, readonly string[]>();
    for (const spec of this.#specs) {
      const folder = dirname(spec);
      const names = listings.get(folder) ?? (await readdir(folder).catch(() => []));
      listings.set(folder, names);
      const used = basename((await findBindingFile(spec)) ?? '');
      for (const other of names.filter((candidate) => isNearMiss(candidate, spec, used, names))) {
        const hint =
          used === '' ? `rename it to ${basename(bindingFileOf(spec))}` : `merge it into ${used}, which is read`;
        diagnostics.push(
          warning(
            'CLI301',
            join(folder, other),
            `this file looks like a binding for ${basename(spec)}, but it was not read`,
            hint,
          ),
        );
      }
    }
    return diagnostics;
  }

  async #read(file: string): Promise<BindingsRead> {
    const text = this.#options.editedTexts?.get(file) ?? (await readText(file));
    if (typeof text !== 'string') return { file, value: [], diagnostics: [text.problem] };
    this.#sources.set(file, text);
    return { file, ...readBinding(text, file) };
  }
}

function fitted(lent: BindingsRead, copy: Diagram, { text, file }: Original): BindingsRead {
  const binding = fittedBinding(copy, readDocument(text, file).value, lent.value);
  if (binding === undefined || hasErrors(compileContract(copy, [binding]).diagnostics)) return NO_BINDINGS;
  return { ...lent, value: [binding] };
}

function isNearMiss(candidate: string, spec: string, used: string, siblings: readonly string[]): boolean {
  const [, stem = '', word] =
    /^(?:(.*)[._-])?(b[a-z]{3,9})(?:\.(?:ya?ml|json)(?:\.txt)?)?$/.exec(candidate.toLowerCase()) ?? [];
  if (word === undefined || (word !== 'bind' && editDistance(word, 'bindings') > 2) || !candidate.includes('.'))
    return false;
  if (candidate.toLowerCase() === used.toLowerCase()) return false;
  const { name, base } = parse(spec.toLowerCase());
  if (stem === name || stem === base) return true;
  if (used !== '' || stem.startsWith(`${name}.`)) return false;
  const belongsToSibling = siblings.some((other) => other !== candidate && parse(other.toLowerCase()).name === stem);
  return !belongsToSibling && (stem === '' || editDistance(stem, name) <= Math.min(2, name.length / 4));
}
