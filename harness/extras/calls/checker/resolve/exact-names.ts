/** Decides which code a participant's name means exactly. Such a name is never a guess, and wins over a similar one. */
import type { SourceUnit } from '../../../../core/trace/index.ts';
import type { CallNode } from '../call-tree.ts';
import { foldIdentifier, isClassName, stemOf, wordsOfName } from './names.ts';

/** The names that a diagram gives to what is outside the project. */
const OUTSIDE = /^(?:Database|Cache|File ?[Ss]ystem|HTTP server)$/u;

/** A participant's label, as it is spelled. */
export class ExactName {
  /** It stands for a store or a server, and means no file. */
  readonly isOutside: boolean;
  readonly #label: string;
  readonly #words: string;
  readonly #others: readonly string[];
  /** The files that have this name, or a class of this name. */
  readonly #homes: ReadonlySet<string>;

  /** `labels` are those of all participants of the diagram. */
  constructor(label: string, labels: readonly string[], units: readonly SourceUnit[]) {
    const homes = units.filter(({ file, owners }) => namesOfCode(file, owners).some((name) => spells(label, name)));
    this.isOutside = OUTSIDE.test(label);
    this.#label = label;
    this.#words = wordsOfName(label).join();
    this.#others = labels.filter((other) => other !== label);
    this.#homes = new Set(homes.map(({ file }) => file));
  }

  /** Whether it is spelled as some code of the project is, or stands for something outside. */
  get isKnown(): boolean {
    return this.isOutside || this.#homes.size > 0;
  }

  /** Whether this code is not the participant, however similar their names are. */
  excludes(file: string, owners: readonly string[]): boolean {
    if (this.isOutside) return !owners.includes(this.#label);
    if (this.#homes.has(file)) return false;
    const namesakes = namesOfCode(file, owners).filter((name) => wordsOfName(lastOf(name)).join() === this.#words);
    return namesakes.length > 0 && !namesakes.some((name) => this.#mayMean(name));
  }

  /** The module `users` is not the class `User`. The class `Mailer` may be implemented in `mailer.py`, unless that is drawn too. */
  #mayMean(name: string): boolean {
    const label = this.#label;
    if (spells(label, name)) return true;
    if (this.#others.some((other) => spells(other, name))) return false;
    return this.#homes.size === 0 || (isClassName(label) && foldIdentifier(lastOf(name)) === foldIdentifier(label));
  }
}

/** Whether a label is the name of the call's library, module, class, variable or host. */
export function isNameOfCallee(label: string, { call, start }: CallNode): boolean {
  const { library, module = '', owners = [], receiver = [] } = call;
  return [library, stemOf(module), ...owners, ...receiver, start.event.to.replace(/:\d+$/u, '')].includes(label);
}

/** The path by which a file is imported, and its classes. */
const namesOfCode = (file: string, owners: readonly string[]): string[] => [
  file.replace(/(?:\/(?:index|__init__))?\.\w+$/u, ''),
  ...owners,
];

const lastOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

const spells = (label: string, path: string): boolean => path === label || path.endsWith(`/${label}`);
