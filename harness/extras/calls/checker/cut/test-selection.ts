/** Applies the `tests` key of a binding. */
import type { Contract } from '../../../../core/contract/index.ts';
import { counted } from '../../../../core/base/text/index.ts';

/** Selects tests by name, and remembers which patterns matched. */
export class TestSelection {
  readonly #only: readonly string[] | undefined;
  readonly #except: readonly string[];
  readonly #used = new Set<string>();
  readonly #leftOut = new Set<string>();

  constructor(tests: Contract['tests']) {
    this.#only = tests?.only;
    this.#except = tests?.except ?? [];
  }

  selects(test = ''): boolean {
    const hasMatch = (patterns: readonly string[]): boolean => {
      // A report calls the second run in a test `NAME run 2`, and users paste that.
      const matching = patterns.filter((one) => matches(one, test) || matches(one.replace(/ run \d+$/u, ''), test));
      for (const pattern of matching) this.#used.add(pattern);
      return matching.length > 0;
    };
    if (this.#only !== undefined && !hasMatch(this.#only)) return false;
    if (!hasMatch(this.#except)) return true;
    this.#leftOut.add(test);
    return false;
  }

  /** A note on the tests that were left out, if there are any. */
  get leftOutNotes(): string[] {
    return this.#leftOut.size === 0 ? [] : [`the binding leaves out ${counted(this.#leftOut.size, 'test')}`];
  }

  /** A warning for each pattern that no test has matched. */
  get unusedWarnings(): string[] {
    return [...(this.#only ?? []), ...this.#except]
      .filter((pattern) => !this.#used.has(pattern))
      .map((pattern) => `no recorded test is named "${pattern}"; correct or remove it under "tests" in the binding`);
  }
}

/** `*` matches any text. */
function matches(pattern: string, name: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined || !name.startsWith(first)) return name === pattern;
  let at = first.length;
  for (const part of parts) {
    const found = name.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return name.slice(at).endsWith(last);
}
