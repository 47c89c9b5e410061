import { countsText } from '../../checking/live/index.ts';
import { outputProblem } from '../files.ts';
import { removeStaleReports } from '../gate/report-files.ts';
import { projectOf } from '../gate/run-check.ts';
import { interruptible } from '../interrupt.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../io.ts';
import { loadSpecs } from '../specs.ts';
import { printDiagnostics } from '../print-diagnostics.ts';
import { conclude, reportFiles } from '../write-reports.ts';
import { Listener, type ListenOptions } from './listener.ts';

/** `asdrawn listen`: checks OTLP traffic until a signal arrives, then writes the reports and returns the exit code. */
export async function listenCommand(io: Io, named: readonly string[], flags: ListenOptions): Promise<number> {
  const project = await projectOf(io, named, { ...flags, logs: [] }, removeStaleReports);
  if (project === null) return EXIT_AUTHOR_ERROR;
  const { paths } = project;
  const options = { ...project.options, ...flags };
  if (paths.length === 0)
    return refuse(
      io,
      'asdrawn listen: no diagrams were given\nhint: name a file or folder, or list "specs" in asdrawn.config.yaml',
    );
  const loaded = await loadSpecs(paths, options);
  const { sources } = loaded;
  // A listener runs for a long time, so every error that can be found now stops it from starting.
  if (printDiagnostics(io, loaded.diagnostics, sources)) return EXIT_AUTHOR_ERROR;
  const listener = new Listener(io, loaded, options);
  if (printDiagnostics(io, options.policy?.(listener.verdicts(), false).diagnostics ?? [], sources))
    return EXIT_AUTHOR_ERROR;
  const inputs = [...sources.keys(), options.tokenFile, options.tlsCert, options.tlsKey].filter(
    (file) => file !== undefined,
  );
  const failed =
    (await outputProblem([...reportFiles(options), options.saveResult], inputs)) ??
    (await interruptible(({ signal }) => listener.run(signal)));
  if (failed !== null && printDiagnostics(io, [failed.problem], sources)) return EXIT_AUTHOR_ERROR;

  io.err(`${countsText(listener.live.counts)}\n`);
  const errors = await listener.result.finish();
  return conclude(io, loaded, { verdicts: listener.verdicts(), sources, errors }, { ...options, partial: true });
}
