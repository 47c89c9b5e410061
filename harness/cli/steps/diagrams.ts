/** Step 2: finds the diagrams, and compiles each with its binding and its entry in the lock. */
import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { ScopeOptions } from '../gate/gone-diagrams.ts';
import { specsForAuditLog, specsForTrace } from '../input/control-plane-trace.ts';
import { loadSpecs, type LoadedSpecs, type SpecOptions } from '../input/specs.ts';

/** Which diagrams to load, and how to compile them. */
export interface DiagramSettings extends SpecOptions, ScopeOptions {
  readonly paths: readonly string[];
}

/** Compiled diagrams, with the settings that load them again after an edit. */
export interface Diagrams extends LoadedSpecs {
  readonly settings: DiagramSettings;
}

/** Prints nothing, since each command has its own rule for a diagram with errors. */
export async function loadDiagrams(settings: DiagramSettings): Promise<Diagrams> {
  return { ...(await loadSpecs(settings.paths, settings)), settings };
}

/** The diagrams as they are read for a trace in memory: with the vocabulary, if it is a control plane's. */
export const diagramsFor = async (trace: Trace, diagrams: Diagrams): Promise<LoadedSpecs> =>
  specsForAuditLog(
    await specsForTrace(diagrams, () => Promise.resolve(trace), diagrams.settings),
    trace,
    diagrams.settings,
  );

/** Whether only the trace gave a diagram the vocabulary. Its files alone compile to another contract. */
export const hasImpliedVocabulary = ({ binding, flow }: Contract): boolean => binding === null && flow !== undefined;

/** The contract of each diagram that compiled. */
export const contractsOf = ({ specs }: Pick<LoadedSpecs, 'specs'>): Contract[] => specs.map(({ contract }) => contract);
