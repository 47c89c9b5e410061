import { Command, CommanderError } from 'commander';
import { printableLines, withoutWorkflowCommands, type Diagnostic } from '../core/base/diagnostics/index.ts';
import { clearShortSecrets, maskOutput, setCustomSecrets } from '../core/base/secrets/index.ts';
import { shortenHelp } from './commands/short-help.ts';
import { COMMANDS, type CommandRow } from './commands/table.ts';
import { examples, type Run } from './commands/definition.ts';
import type { Invocation } from './gate/load-config.ts';
import { VERDICT_COMMANDS } from './gate/report-files.ts';
import { Interrupted } from './lifecycle/interrupt.ts';
import { CLEAR_LINE, EXIT_AUTHOR_ERROR, Stopped, type Io } from './io.ts';
import { expandPathArguments } from './files/path-patterns.ts';
import { WarningLog } from './output/warning-log.ts';

const USES = `Run the diagrams in specs/ as tests, in a checkout of asdrawn:
  npm test
Check another implementation by URL:
  asdrawn conformance docs --grid --target http://127.0.0.1:8001 \\
    --endpoint http://127.0.0.1:8001/trace -- ./server
Gate CI on the exit code, and keep the report:
  asdrawn check docs --trace app.log --html report.html --junit junit.xml
`;

/** Runs one command line; returns the exit code (docs/reference/verdicts.md). */
export async function runProgram(
  world: Omit<Io, 'annotate'>,
  args: readonly string[],
  version: string,
): Promise<number> {
  const run = { errors: new Array<Diagnostic>(), lastText: '', isReported: false, isErrorReported: false };
  // `listen` runs until it is stopped, so its warnings cannot wait for the verdict.
  const warnings = new WarningLog({ holds: VERDICT_COMMANDS.has(args[0] ?? '') && args[0] !== 'listen' });
  // Results and errors quote user text, which must not reach the terminal or a CI runner as commands.
  const out = (text: string): void => {
    world.out(withoutWorkflowCommands(text));
  };
  const io: Io = maskOutput({
    ...world,
    annotate: maskOutput(world).out,
    out,
    printReport: out,
    err: (text) => {
      const clear = world.isErrorTerminal === true && text.startsWith(CLEAR_LINE) ? CLEAR_LINE : '';
      if (clear === '') run.lastText = text;
      warnings.errorLines += text.split('\n').length - 1;
      world.err(clear + withoutWorkflowCommands(printableLines(text.slice(clear.length))));
    },
  });
  const observed: Io = {
    ...io,
    warnings,
    isVerbose: args.slice(0, [...args, '--'].indexOf('--')).includes('--verbose'),
    onErrors: (errors) => (run.errors = run.errors.concat(errors)),
    onReported: (exitCode) => {
      run.isReported = true;
      run.isErrorReported = exitCode === EXIT_AUTHOR_ERROR;
    },
  };
  try {
    const { code, invocation } = await parseAndRun(observed, world.out, args, version);
    // `lastText` may be the error that ended the run, which a late warning must not replace.
    const { lastText } = run;
    if (warnings.isHolding) (await import('./output/print-diagnostics.ts')).printHeldWarnings(observed);
    const isUsageError = code === 'usage-error';
    // An interrupted command is an error too, but has the exit code of its signal.
    const hasFailed = code === EXIT_AUTHOR_ERROR || (code !== 0 && !run.isReported && run.errors.length > 0);
    if (isUsageError || (hasFailed && !run.isErrorReported && VERDICT_COMMANDS.has(args[0] ?? '')))
      await (
        await import('./gate/failed-run.ts')
      ).reportFailedRun(io, args, { ...run, lastText, isUsageError, invocation });
    return isUsageError ? EXIT_AUTHOR_ERROR : code;
  } finally {
    setCustomSecrets();
    clearShortSecrets();
  }
}

type ExitCode = number | 'usage-error';

async function parseAndRun(
  io: Io,
  unmaskedOut: Io['out'],
  args: readonly string[],
  version: string,
): Promise<{ readonly code: ExitCode; readonly invocation: Invocation | undefined }> {
  let code = 0;
  let invocation: Invocation | undefined;
  const run: Run = (load) =>
    async function () {
      invocation = { named: this.args, flags: this.opts() };
      await expandPathArguments(this);
      // Commander has parsed these as the command declared them.
      const rest = [...(this.processedArgs as unknown[]), this.opts(), unmaskedOut] as never[];
      code = await (await load())(io, ...rest);
    };
  // Only commands have options that --help leaves out.
  const words = args[0] === '--help-all' ? ['--help'] : args;
  try {
    const program = await createProgram(io, run, version, args[0]);
    await program.parseAsync(words, { from: 'user' });
    return { code, invocation };
  } catch (error) {
    return { code: await exitCodeAfter(io, error), invocation };
  }
}

async function exitCodeAfter(io: Io, error: unknown): Promise<ExitCode> {
  if (error instanceof Stopped) return EXIT_AUTHOR_ERROR;
  if (error instanceof Interrupted) return reportInterruption(io, error);
  if (!(error instanceof CommanderError)) throw error;
  // Commander also throws after --help and --version, which are not errors.
  return error.exitCode === 0 ? 0 : 'usage-error';
}

async function reportInterruption(io: Io, { message, exitCode }: Interrupted): Promise<number> {
  const { fileError } = await import('./files/files.ts');
  io.onErrors?.([fileError('CLI415', '<command>', message, 'run it again; an interrupted run is not checked')]);
  io.err('asdrawn: interrupted; the command was stopped and its run was not checked\n');
  return exitCode;
}

async function createProgram(io: Io, run: Run, version: string, firstWord: string | undefined): Promise<Command> {
  const program = new Command('asdrawn')
    .description('Check a system against the sequence diagrams in your docs.')
    .version(version)
    .exitOverride()
    .configureOutput({
      writeOut: io.out,
      writeErr: io.err,
      outputError: (text, write) => {
        write(`${text.trim()}\nhint: asdrawn --help\n`);
      },
    })
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .addHelpText('before', USES)
    .addHelpText(
      'after',
      examples(
        'check docs --trace app.log',
        'check docs --trace node-1.jsonl --trace node-2.jsonl',
        'init -- npm test',
      ),
    );
  io.controlPlane.addCommands(program.commandsGroup('Test a control plane:'), run);
  for (const { heading, load } of commandsFor(firstWord, program)) {
    const addCommand = await load();
    addCommand(program.commandsGroup(heading), run, io.controlPlane);
  }
  program.commandsGroup('Help:').helpCommand('help [command]', 'display the options of a command');
  for (const command of program.commands) shortenHelp(command);
  return program;
}

/** Only the named command is loaded. The help, and the suggestion for a misspelt command, need all of them. */
function commandsFor(firstWord: string | undefined, program: Command): readonly CommandRow[] {
  const names = [...program.commands.map((command) => command.name()), ...COMMANDS.map(({ name }) => name)];
  return names.some((name) => name === firstWord) ? COMMANDS.filter(({ name }) => name === firstWord) : COMMANDS;
}
