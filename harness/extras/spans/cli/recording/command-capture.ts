/** Adds the exchanges of `--capture` and `--proxy` to the spans of a command. */
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { counted } from '../../../../core/base/text/index.ts';
import { isHttpTarget, startCapture, type Capture, type CaptureResult } from '../../capture/index.ts';
import type { Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import { proxyExemption, type Environment } from '../../receiver/index.ts';
import { encodeOtlpJson, lossDocument, otlpJsonEditor } from '../../../../sources/span-files/index.ts';
import type { ByteInput } from '../../../../sources/files/index.ts';
import { fileError, problem, reasonOf, warning, type Problem } from '../../../../cli/files/files.ts';
import { wordsOf } from './sdk-hints.ts';
import { taskRunnerAmong } from '../../../calls/cli/task-runners.ts';
import { COMMAND_SOURCE, MEBIBYTE, type OpenContext, type TraceOptions } from '../../../../cli/trace-sources/types.ts';

/** A long stream is split into documents of about this size, which is far below what readers accept. */
const DOCUMENT_CHARS_MAX = 4 * MEBIBYTE;

/** Starts the capture that the options ask for, if any. `ownUrls` are the addresses of the OTLP receiver. */
export async function openCapture(
  { io: { temporaryFolder }, options, own }: OpenContext,
  ownUrls: readonly string[],
): Promise<Capture | Problem | undefined> {
  const { capture: usesPreload = false, proxy: targets = [], maxBodyKb, maxCaptureMb, trial } = options;
  if (!usesPreload && targets.length === 0) return undefined;
  const other = targets.find((target) =>
    isHttpTarget(target) ? !URL.canParse(target.url) : trial?.startProxy === undefined,
  );
  if (other !== undefined)
    return problem(
      'CLI441',
      COMMAND_SOURCE,
      `--proxy ${other.variable} is not an HTTP URL, so its requests cannot be recorded`,
      'use a URL that starts with http, https, ws or wss; calls to databases and brokers need OpenTelemetry spans',
    );
  try {
    return own(
      await startCapture({
        ...{ usesPreload, targets, ownUrls, temporaryFolder },
        startProxy: trial?.startProxy,
        bodyBytesMax: maxBodyKb === undefined ? undefined : maxBodyKb * 1024,
        captureBytesMax: maxCaptureMb === undefined ? undefined : maxCaptureMb * MEBIBYTE,
      }),
    );
  } catch (error) {
    const hint = 'set TMPDIR to a writable local folder; on Linux and macOS, --capture also needs the mkfifo program';
    return problem('CLI441', COMMAND_SOURCE, `cannot start to record requests: ${reasonOf(error)}`, hint);
  }
}

/** The command's environment. Its requests to our proxies must not go through a proxy of the user's. */
export function captureEnvironment(
  capture: Capture,
  inherited: Environment,
  { proxy = [] }: TraceOptions,
): Environment {
  return proxy
    .filter(isHttpTarget)
    .reduce(
      (env, { variable }) => ({ ...env, ...proxyExemption(env[variable] ?? '', env) }),
      capture.environment(inherited),
    );
}

/** The OTLP documents of the whole run: the command's own, with the changes that join them, and then the exchanges. */
export async function* joinedDocuments(
  received: ByteInput,
  { editOf, replaceSecrets, spans, losses }: CaptureResult,
): AsyncGenerator {
  const editor = otlpJsonEditor(editOf, replaceSecrets);
  for await (const line of createInterface(Readable.from(received.read()))) yield JSON.parse(line, editor);
  let start = 0;
  let chars = 0;
  for (const [at, { attributes, line }] of spans.entries()) {
    for (const [name, value] of Object.entries(attributes)) chars += name.length + String(value).length;
    // Each exchange gets its own line, which reports can then point to.
    if (chars < DOCUMENT_CHARS_MAX && spans[at + 1]?.line === line) continue;
    yield encodeOtlpJson(spans.slice(start, at + 1));
    [start, chars] = [at + 1, 0];
  }
  yield* losses.map((loss) => lossDocument(loss));
}

/**
 * One warning for each option that recorded nothing. They are errors if the command sent no spans either. A recording
 * that is too large to check is an error.
 */
export function captureProblems(
  result: CaptureResult,
  options: TraceOptions,
  hasTrace: boolean,
): readonly Diagnostic[] {
  if (result.messagesMax !== undefined) {
    const message = `the recorded streams have more than ${result.messagesMax.toLocaleString('en-US')} messages, which is too many to check`;
    const hint = 'run fewer tests or shorter streams, or raise --max-capture-mb: each MiB allows 128 messages';
    return [fileError('CLI442', COMMAND_SOURCE, message, hint)];
  }
  const reasons = result.idleTargets.map(({ variable }): Reason => [
    `no request reached the proxy in ${variable}`,
    `make the client read its base URL from ${variable}; a .env file or a test's configuration must not override it, a task runner such as Turborepo must pass it on, and a container cannot reach the proxy`,
  ]);
  // Do not warn about failing proxies during a fault search (`trial`), whose requests fail on purpose.
  for (const [{ variable }, error] of options.trial === undefined ? result.failingTargets : [])
    reasons.push([
      `no request through the proxy in ${variable} was answered (${error})`,
      'check that the service runs at that URL; for a private certificate, set NODE_EXTRA_CA_CERTS',
    ]);
  if (options.capture === true && result.exchanges.length === 0) reasons.unshift(preloadReason(result, options));
  return reasons.map((reason) => (hasTrace ? warning : fileError)('CLI440', COMMAND_SOURCE, ...reason));
}

type Reason = readonly [message: string, hint: string];

function preloadReason({ scripts }: CaptureResult, { command = [] }: TraceOptions): Reason {
  const runner = taskRunnerAmong([...wordsOf(command), ...scripts]);
  if (runner !== undefined && runner.language === undefined)
    return [
      `--capture recorded no HTTP request; ${runner.name} ${runner.cause}`,
      `the tasks must run, and get NODE_OPTIONS and ASDRAWN_CAPTURE: ${runner.fix}`,
    ];
  if (scripts.length > 0)
    return [
      `--capture recorded no HTTP request in ${counted(scripts.length, 'Node.js process', 'Node.js processes')}`,
      'check that the tests ran and use real connections: mocks and app.inject() need --calls, and gRPC needs OpenTelemetry; a service that the command does not start, or one in another language, needs --proxy VARIABLE=URL',
    ];
  const isContainer = wordsOf(command).some((word) => /(?:^|[\\/])(?:docker|podman|kubectl)/.test(word));
  return [
    '--capture recorded nothing, because no Node.js process of the application loaded it',
    isContainer
      ? 'containers are not captured: run the tests outside them, with --proxy VARIABLE=URL for the published port'
      : 'for other languages, Bun and Deno, use --proxy VARIABLE=URL; a script that sets NODE_OPTIONS must keep its value, as in NODE_OPTIONS="$NODE_OPTIONS --flag", and a task runner must pass on NODE_OPTIONS and ASDRAWN_CAPTURE',
  ];
}
