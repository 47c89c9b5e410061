import type { Command } from 'commander';
import { existsSync } from 'node:fs';
import { withNativeTraceFlags } from '../input/trace-flags.ts';
import { addCaptureOptions } from './capture-options.ts';
import { takeCommandAfter } from './trailing-command.ts';
import { hasTraceExtension } from '../trace-sources/file-names.ts';
import { addReceiverOptions } from './receiver-options.ts';
import { append, duration, once, positiveCount } from './option-values.ts';

/** Adds the options that say where the trace comes from, and `-- COMMAND`. Call it after declaring the arguments. */
export function addTraceOptions(command: Command): Command {
  const group = command.optionsGroup();
  command
    .usage(`${command.usage()} [-- command...]`)
    .optionsGroup('Trace input:')
    .option(
      '--trace <path>',
      'log or trace file, or a folder (text, JSON, CSV, Kubernetes audit log, OTLP, Jaeger, Zipkin or HAR; may be gzip or zstd), or - for standard input; repeatable',
      append,
    )
    .option('--endpoint <url>', 'trace endpoint of a running system', once);
  withNativeTraceFlags(command)
    .option('--max-spans <n>', 'most spans in one trace and its linked traces (default: 1000000)', positiveCount)
    .option('--max-body-kb <n>', 'KiB to read of each HTTP body or stream message (default: 1024)', positiveCount)
    .optionsGroup('Recording function calls, with -- command:')
    .option('--calls', 'record the calls between the participants in Node.js, Python or Java')
    .option('--max-nested-calls <n>', 'most calls inside one outermost call (default: 100000)', positiveCount)
    .optionsGroup('Recording HTTP requests, with -- command:');
  addCaptureOptions(command)
    .optionsGroup('Receiving OpenTelemetry spans, with -- command or --listen:')
    .option('--save-trace <file>', 'save the spans as OTLP JSON lines (gzipped for .gz)', once)
    .option(
      '--quiet-period <duration>',
      'wait until no span has arrived for this long (default: 1s; 6s with --listen)',
      duration,
    )
    .option('--max-wait <duration>', 'longest wait for late spans and processes (default: 30s)', duration);
  addReceiverOptions(command, 'a free port on loopback').optionsGroup(group);
  rewriteArguments(command);
  return command;
}

/** Accepts `-- COMMAND`, and several files after `--trace`. */
export function rewriteArguments(command: Command): void {
  takeCommandAfter(command, commandSeparator, repeatTraceFlag);
}

/** In `check --trace FILE -- SPEC`, the `--` only ends the options. */
function commandSeparator(args: readonly string[]): number {
  const at = args.indexOf('--');
  const hasSource = args
    .slice(0, at)
    .some((arg) => /^--(?:trace|endpoint|logs|system|target|kubeconfig)(?:=|$)/.test(arg));
  return at < 0 || (hasSource && args.slice(at + 1).every((arg) => existsSync(arg))) ? args.length : at;
}

/** Supports `--trace spans/*.json`. A variadic option would also take the spec in `--trace FILE SPEC`. */
function repeatTraceFlag(args: readonly string[]): string[] {
  const result: string[] = [];
  for (const arg of args) {
    if (result.at(-2) === '--trace' && !arg.startsWith('-') && (hasTraceExtension(arg) || arg.endsWith('.log')))
      result.push('--trace');
    result.push(arg);
  }
  return result;
}
