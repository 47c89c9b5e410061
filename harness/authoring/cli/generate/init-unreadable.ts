/** Finds the diagrams that `init` could not read, so that one of them does not block the gate for the others. */
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { configPath } from './init-config.ts';

export interface Unreadable {
  /** `FILE`, or `FILE#NAME` if the file has other diagrams. */
  readonly address: string;
  /** The first of its errors. */
  readonly error: Diagnostic;
}

/** `others` has the diagnostics that `exclude` cannot silence, such as an error in a binding, and all warnings. */
export function findUnreadable({ specs, diagrams, diagnostics, refused = new Map(), sources }: LoadedSpecs): {
  readonly unreadable: readonly Unreadable[];
  readonly others: readonly Diagnostic[];
} {
  const addressOf = (error: Diagnostic): string | undefined => {
    const { file, line, code } = error;
    if (error.severity !== 'error' || !sources.has(file) || /\.ya?ml$/u.test(file)) return undefined;
    if (specs.every(({ diagram }) => diagram.file !== file)) return configPath(file);
    const isOwn = (one: Diagnostic): boolean => one.file === file && one.line === line && one.code === code;
    const diagram = diagrams.find((one) => refused.get(one)?.some(isOwn));
    return diagram && `${configPath(file)}#${diagram.name}`;
  };
  const firstErrors = new Map<string, Diagnostic>();
  const others = diagnostics.filter((error) => {
    const address = addressOf(error);
    if (address !== undefined && !firstErrors.has(address)) firstErrors.set(address, error);
    return address === undefined;
  });
  return { unreadable: [...firstErrors].map(([address, error]) => ({ address, error })), others };
}
