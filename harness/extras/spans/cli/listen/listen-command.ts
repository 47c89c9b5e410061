import { countsText } from '../../../../checking/shards/index.ts';
import { outputProblem } from '../../../../cli/files/files.ts';
import { removeStaleReports } from '../../../../cli/gate/report-files.ts';
import { interruptible } from '../../../../cli/lifecycle/interrupt.ts';
import { refuse, type Io } from '../../../../cli/io.ts';
import { loadDiagrams } from '../../../../cli/steps/diagrams.ts';
import type { Flags } from '../../../../cli/steps/flags.ts';
import { outputFiles, writeReports } from '../../../../cli/steps/output.ts';
import { readSettings } from '../../../../cli/steps/settings.ts';
import { stopOnErrors, stopOnProblem } from '../../../../cli/lifecycle/stop.ts';
import { Listener, type ListenOptions } from './listener.ts';

/** `asdrawn listen`: checks OTLP traffic until a signal arrives, then writes the reports and returns the exit code. */
export async function listenCommand(io: Io, named: readonly string[], flags: Flags & ListenOptions): Promise<number> {
  const settings = await readSettings(io, named, flags, removeStaleReports);
  const options = { ...settings.verdict, ...settings.output, ...flags };
  if (settings.diagrams.paths.length === 0)
    return refuse(
      io,
      'asdrawn listen: no diagrams were given\nhint: name a file or folder, or list "specs" in asdrawn.config.yaml',
    );
  const loaded = await loadDiagrams(settings.diagrams);
  const { sources } = loaded;
  // A listener runs for a long time, so every error that can be found now stops it from starting.
  stopOnErrors(io, loaded.diagnostics, sources);
  const listener = new Listener(io, loaded, options);
  stopOnErrors(io, options.policy?.(listener.verdicts(), false).diagnostics ?? [], sources);
  const inputs = [...sources.keys(), options.tokenFile, options.tlsCert, options.tlsKey].filter(
    (file) => file !== undefined,
  );
  stopOnProblem(io, await outputProblem(outputFiles(settings.output), inputs), sources);
  stopOnProblem(io, await interruptible(({ signal }) => listener.run(signal)), sources);

  io.err(`${countsText(listener.live.counts)}\n`);
  const errors = await listener.result.finish();
  return writeReports(io, listener.judged(), { errors }, settings);
}
