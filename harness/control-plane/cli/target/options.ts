import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Level } from '../../scenario-runner/index.ts';
import { append, chosenOnce, duration, once, positiveCount } from '../../../cli/commands/option-values.ts';
import { type NativeTraceFlags, withNativeTraceFlags } from '../../../cli/input/trace-flags.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';

/** The options that select a running control plane and its trace. Durations are in milliseconds. */
export interface TargetOptions extends NativeTraceFlags {
  readonly level?: Level;
  readonly target?: string;
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly rolloutImage?: string;
  readonly endpoint?: string;
  readonly trace?: readonly string[];
  readonly quietPeriod?: number;
  readonly maxWait?: number;
  readonly maxSpans?: number;
}

export const DEFAULT_IMAGE = 'registry.k8s.io/pause:3.10';
export const DEFAULT_ROLLOUT_IMAGE = 'registry.k8s.io/pause:3.9';

/** The levels are repeated here, so that start-up does not load the scenario runner. */
export const levelOption = (): Option =>
  chosenOnce(
    new Option(
      '--level <name>',
      'conformance level; nothing above it is played or checked (default: kubernetes; with --grid, none)',
    ).choices(['pod', 'replicaset', 'deployment', 'kubernetes'] satisfies Level[]),
  );

/** Adds `--target`, `--kubeconfig` and the options that go with them. They are alternatives to `--system`. */
export function addTargetOptions(command: Command): Command {
  const group = command.optionsGroup();
  const options = [
    new Option('--target <url>', 'URL of a Kubernetes-compatible API that needs no credentials').argParser(once),
    new Option('--kubeconfig <file>', 'kubeconfig of the cluster; $KUBECONFIG and ~/.kube/config are never used')
      .argParser(once)
      .conflicts('target'),
    new Option('--context <name>', 'context in that file (default: its current-context)')
      .argParser(once)
      .conflicts('target'),
    new Option('--namespace <name>', 'use this empty namespace instead of creating one').argParser(namespaceName),
    new Option('--image <name>', `image of the pods (default: ${DEFAULT_IMAGE})`).argParser(once),
    new Option('--rollout-image <name>', `image that rollouts switch to (default: ${DEFAULT_ROLLOUT_IMAGE})`).argParser(
      once,
    ),
    new Option('--trace <path>', 'file or folder that the target writes, such as its audit log; repeatable').argParser(
      append,
    ),
    new Option('--endpoint <url>', "the target's trace endpoint").argParser(once).conflicts('trace'),
    new Option(
      '--quiet-period <duration>',
      'a run is over after this long without a new event (default: 1s; --grid by URL: 200ms to 3s)',
    ).argParser(duration),
    new Option('--max-wait <duration>', 'how long to wait for the trace of a run (default: 60s)').argParser(duration),
    new Option('--max-spans <n>', 'most spans and audit entries to hold in memory (default: 1000000)').argParser(
      positiveCount,
    ),
  ];
  command.optionsGroup('A running control plane, instead of --system:');
  for (const option of options) command.addOption(option.conflicts('system'));
  return withNativeTraceFlags(command).optionsGroup(group);
}

/** The flags that select the same target again, each after a space. Headers are left out, because they hold secrets. */
export function targetFlags(options: TargetOptions): string {
  const { target, kubeconfig, context, namespace, image, endpoint, trace } = options;
  const inMs = (ms: number | undefined): string | undefined => (ms === undefined ? undefined : `${ms}ms`);
  const flags = {
    target,
    kubeconfig,
    context,
    namespace,
    image,
    'rollout-image': options.rolloutImage,
    endpoint,
    trace,
    header: Object.values({ ...options.shownHeaders }),
    timeout: inMs(options.timeout),
    'quiet-period': inMs(options.quietPeriod),
    'max-wait': inMs(options.maxWait),
    'max-spans': options.maxSpans?.toString(),
    'time-unit': options.timeUnit,
    field: Object.entries(options.field ?? {}).map((entry) => entry.join('=')),
  };
  return Object.entries(flags)
    .flatMap(([flag, values]) => [values ?? []].flat().map((value) => ` --${flag} ${shellWord(value)}`))
    .join('');
}

/** The files that are read for the target, which no report may overwrite. */
export const targetFiles = ({ kubeconfig, trace = [] }: TargetOptions): readonly string[] =>
  kubeconfig === undefined ? trace : [kubeconfig, ...trace];

function namespaceName(text: string, before: string | undefined): string {
  if (!/^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(text))
    throw new InvalidArgumentError('Use up to 63 lowercase letters, digits and hyphens.');
  return once(text, before);
}
