import { explainContract } from '../contract/index.ts';
import { printableLines } from '../diagnostics/index.ts';
import { shortenedLines } from '../report/index.ts';
import { withProjectSettings } from './gate/project-settings.ts';
import { EXIT_AUTHOR_ERROR, type Io } from './io.ts';
import { loadSpecs, type SpecOptions } from './specs.ts';
import { printDiagnostics } from './print-diagnostics.ts';

/** `asdrawn explain SPEC`: describes the contract in words, and what the diagram does not enforce. */
export async function explainCommand(io: Io, paths: readonly string[], flags: SpecOptions): Promise<number> {
  const options = await withProjectSettings(io, flags);
  if (options === null) return EXIT_AUTHOR_ERROR;
  const { specs, diagnostics, sources } = await loadSpecs(paths, options);
  io.out(printableLines(shortenedLines(specs.map(({ contract }) => explainContract(contract)).join('\n'))));
  return printDiagnostics(io, diagnostics, sources) ? EXIT_AUTHOR_ERROR : 0;
}
