import { explainContract } from '../../checking/explain/index.ts';
import { printableLines } from '../../core/base/diagnostics/index.ts';
import { shortenedLines } from '../../report/index.ts';
import { findConfig, loadConfig } from '../gate/load-config.ts';
import { withProjectSettings } from '../gate/project-settings.ts';
import type { SampleOptions } from '../steps/sample.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../io.ts';
import { loadSpecs, type SpecOptions } from '../input/specs.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import { hasTraceSource } from '../trace-sources/trace-input.ts';

export interface ExplainOptions extends SpecOptions, SampleOptions {
  readonly json?: boolean;
}

/** `asdrawn explain SPEC`: describes the contract in words, and what the diagram does not enforce. */
export async function explainCommand(io: Io, paths: readonly string[], flags: ExplainOptions): Promise<number> {
  const settings = await withProjectSettings(io, flags);
  if (settings === null) return EXIT_AUTHOR_ERROR;
  const needsSource = flags.json === true && !hasTraceSource(flags);
  const options = needsSource ? { ...(await configuredSource(io, flags)), ...settings } : settings;
  const loaded = await loadSpecs(paths, { ...options, vocabulary: !hasTraceSource(options) });
  const { specs, diagnostics, sources } = loaded;
  if (hasTraceSource(options)) {
    if (printDiagnostics(io, diagnostics, sources)) return EXIT_AUTHOR_ERROR;
    return (await import('../../authoring/cli/explain-sample.ts')).explainWithSample(io, loaded, options);
  }
  if (options.json === true)
    return refuse(io, 'asdrawn explain: --json needs a trace\nhint: add --trace FILE, or a test command after --');
  io.out(
    printableLines(shortenedLines(specs.map(({ contract, diagram }) => explainContract(contract, diagram)).join('\n'))),
  );
  return printDiagnostics(io, diagnostics, sources) ? EXIT_AUTHOR_ERROR : 0;
}

async function configuredSource(io: Io, flags: ExplainOptions): Promise<SampleOptions> {
  const file = findConfig(flags.config);
  const { loaded } = file === undefined ? { loaded: null } : await loadConfig(io, file);
  return loaded === null ? {} : (await import('../gate/merge-config.ts')).sourceOptionsOf(loaded, flags);
}
