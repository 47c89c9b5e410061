import type { Contract } from '../../../core/contract/index.ts';
import { hasErrors, printable, printableLines, type Read } from '../../../core/base/diagnostics/index.ts';
import { auditLogFormatFor } from '../../../sources/kubernetes/audit/index.ts';
import { translateControlPlane } from '../../../sources/kubernetes/own-words/index.ts';
import { loadTarget, TargetError } from '../../kubernetes/index.ts';
import { spanFormats } from '../../../sources/span-files/index.ts';
import type { SystemUnderTest } from '../../scenario-runner/index.ts';
import { pollTrace, portIsClosed, waitWhile } from '../../../sources/endpoint/index.ts';
import type { Trace, TraceReadOptions } from '../../../core/trace/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { hasLostEvents } from '../../../cli/input/conclude.ts';
import { endpointOptions, traceReadOptions } from '../../../cli/input/trace-flags.ts';
import type { Io } from '../../../cli/io.ts';
import { openContent } from '../../../cli/trace-sources/content.ts';
import { findTraceFiles } from '../../../cli/trace-sources/trace-files.ts';
import type { OpenContext } from '../../../cli/trace-sources/types.ts';
import { DEFAULT_IMAGE, DEFAULT_ROLLOUT_IMAGE, type TargetOptions } from './options.ts';

type SnapshotOptions = TargetOptions & { readonly readOptions: TraceReadOptions };

const EMPTY_TRACE: Trace = { events: [], begun: false, ended: false };
/** "No events" and "no spans". A running target may simply not have written any yet. */
const EMPTY_CODES = ['TRC111', 'SPN406'];

type Found = SystemUnderTest | Problem | undefined;

/**
 * The system that `--target` or `--kubeconfig` selects, or undefined without them. The connection and the trace source are
 * tested here, before anything is created. A `--target` may still be starting.
 */
export function targetSystem(io: Io, flags: TargetOptions, contracts: readonly Contract[] = []): Promise<Found> {
  const reasonToWait = (found: Found): string | undefined =>
    flags.kubeconfig === undefined && found !== undefined && 'problem' in found
      ? portIsClosed(found.problem.message)
      : undefined;
  return waitWhile(() => connectOnce(io, flags, contracts), reasonToWait, endpointOptions(flags, io));
}

async function connectOnce(io: Io, flags: TargetOptions, contracts: readonly Contract[]): Promise<Found> {
  // The target may be in the middle of writing a line.
  const options = {
    ...flags,
    readOptions: traceReadOptions({ ...flags, partial: flags.trace !== undefined }, contracts),
  };
  const { target, kubeconfig, context, namespace, endpoint, trace = [] } = options;
  if ((target ?? kubeconfig) === undefined) return undefined;
  const source = kubeconfig ?? '--target';
  if (endpoint === undefined && (trace.length === 0 || trace.includes('-'))) {
    return problem(
      'KUB209',
      source,
      "the target's trace is needed too",
      'add --endpoint URL, or --trace with a file that the target writes, such as its audit log',
    );
  }
  const { checkConnection, createTargetSystem, parseServerUrl, readKubeconfig } = await loadTarget();
  const onMessage = (text: string): void => {
    io.err(printableLines(text.replaceAll('\r', '')));
  };
  try {
    const connection =
      kubeconfig === undefined
        ? { server: parseServerUrl(target ?? '') }
        : readKubeconfig(kubeconfig, context, onMessage);
    await checkConnection(connection);
    const unreadable = (await readSnapshot(io, options, '')).diagnostics.find(({ severity }) => severity === 'error');
    if (unreadable !== undefined) return { problem: unreadable };
    return createTargetSystem({
      connection,
      namespace,
      level: options.level,
      images: [options.image ?? DEFAULT_IMAGE, options.rolloutImage ?? DEFAULT_ROLLOUT_IMAGE],
      quietMs: options.quietPeriod,
      waitMaxMs: options.maxWait,
      onWait: (message) => {
        io.err(`${printable(message)}\n`);
      },
      readTrace: (scope, signal) => readSnapshot(io, options, scope, signal),
    });
  } catch (error) {
    if (error instanceof TargetError) return problem(error.code, source, error.message, error.hint);
    throw error;
  }
}

/** Reads what the target has recorded so far. */
async function readSnapshot(
  io: Io,
  options: SnapshotOptions,
  namespace: string,
  signal?: AbortSignal,
): Promise<Read<Trace>> {
  const { value, diagnostics } = await (options.endpoint === undefined
    ? readFiles(io, options, namespace)
    : pollTrace(options.endpoint, {
        ...options.readOptions,
        ...endpointOptions(options, io),
        formats: formatsFor(namespace),
        quietMs: 0,
        ...(signal && { signal }),
      }));
  const lost = diagnostics.filter((one) => hasLostEvents([one])).map(({ message }) => message);
  return {
    value: translateControlPlane({ ...value, losses: [...new Set([...(value.losses ?? []), ...lost])] }),
    diagnostics: diagnostics.filter(({ code }) => !EMPTY_CODES.includes(code)),
  };
}

const formatsFor = (namespace: string) => [...spanFormats, auditLogFormatFor(namespace)];

async function readFiles(io: Io, options: SnapshotOptions, namespace: string): Promise<Read<Trace>> {
  const resources: { readonly dispose: () => Promise<void> }[] = [];
  const context: OpenContext = {
    io,
    options: { ...options, partial: true, formats: formatsFor(namespace) },
    own: (resource) => {
      resources.push(resource);
      return resource;
    },
  };
  try {
    const raw = await findTraceFiles(options.trace ?? [], context);
    if (hasErrors(raw.diagnostics)) return { value: EMPTY_TRACE, diagnostics: raw.diagnostics };
    const content = await openContent(raw, context);
    return 'problem' in content ? { value: EMPTY_TRACE, diagnostics: [content.problem] } : await content.load();
  } finally {
    for (const resource of resources) await resource.dispose();
  }
}
