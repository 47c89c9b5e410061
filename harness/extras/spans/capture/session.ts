/** Records the HTTP exchanges of one run of a command. */
import { tmpdir } from 'node:os';
import { BODY_BYTES_MAX, ExchangeConverter, type Exchange } from '../exchanges/index.ts';
import { withEditedTexts, type Span } from '../../../sources/span-files/index.ts';
import { assemble } from './assemble/assemble.ts';
import { Collector } from './assemble/collector.ts';
import { joinSpans, OwnSpans, type Joined } from './join/join.ts';
import { withPreload } from './node-options.ts';
import { openPipe } from './pipe.ts';
import { preloadPath } from './preload-path.ts';
import { startProxy, type RunningProxy } from './proxy/proxy.ts';
import { isHttpTarget, type ProxyTarget } from './proxy/target.ts';
import { SETTINGS_VARIABLE, type PipeSettings } from './record/packets.ts';
import { nowMs } from './record/recording.ts';

const CAPTURE_BYTES_MAX = 512 * 1024 * 1024;
/** The memory that a stream message takes while it is checked, however short it is. */
const MESSAGE_BYTES = 8 * 1024;

type Environment = Readonly<Record<string, string | undefined>>;

export interface CaptureOptions {
  /** Whether to record the command's Node processes. */
  readonly usesPreload: boolean;
  readonly targets: readonly ProxyTarget[];
  /** Replaces `startProxy`. It should pass its options on, or nothing is recorded. */
  readonly startProxy?: typeof startProxy | undefined;
  /** The addresses of our OTLP receiver, whose requests are not recorded. */
  readonly ownUrls: readonly string[];
  readonly bodyBytesMax?: number | undefined;
  /** The memory for all exchanges. */
  readonly captureBytesMax?: number | undefined;
  readonly temporaryFolder?: string | undefined;
}

export interface CaptureResult extends Joined {
  /** These still hold credentials, so they must not be shown or saved. */
  readonly exchanges: readonly Exchange[];
  /** The script of each Node process that loaded the preload. */
  readonly scripts: readonly string[];
  /** Set if the streams had more messages than this limit. No exchange is then returned. */
  readonly messagesMax?: number | undefined;
  /** The proxies that no request reached. */
  readonly idleTargets: readonly ProxyTarget[];
  /** The proxies whose requests all failed, each with its last error. */
  readonly failingTargets: ReadonlyMap<ProxyTarget, string>;
  /** Why exchanges or messages are missing, as clauses. */
  readonly losses: readonly string[];
}

export interface Capture {
  /** Adds what the command needs to its whole environment. */
  readonly environment: (env: Environment) => Environment;
  /** Takes the command's own spans as they arrive, and returns their OTLP document with its credentials hashed. */
  readonly addSpans: (spans: readonly Span[], document: unknown) => unknown;
  /** Stops recording, and converts the exchanges. The spans have their credentials hashed. */
  readonly finish: () => Promise<CaptureResult>;
  /** Stops recording. Calling it again has no effect. */
  readonly dispose: () => Promise<void>;
}

/** Throws if the pipe or a proxy cannot be opened. */
export async function startCapture(options: CaptureOptions): Promise<Capture> {
  const { ownUrls, bodyBytesMax = BODY_BYTES_MAX, temporaryFolder = tmpdir() } = options;
  const { captureBytesMax = CAPTURE_BYTES_MAX } = options;
  const collector = new Collector(captureBytesMax);
  const own = new OwnSpans();
  const converter = new ExchangeConverter(bodyBytesMax);
  const { losses } = collector;
  const epochMs = performance.timeOrigin + performance.now() - nowMs();
  const preload = options.usesPreload ? preloadPath('capture') : undefined;
  const onDamage = (): unknown => losses.add('a program wrote other data to the pipe of --capture');
  const pipe = preload === undefined ? undefined : await openPipe(temporaryFolder, collector.add, onDamage);
  const proxies = new Map<ProxyTarget, RunningProxy>();
  const [reached, answered] = [new Set<ProxyTarget>(), new Set<ProxyTarget>()];
  const errors = new Map<ProxyTarget, string>();
  const close = async (): Promise<unknown> =>
    Promise.all([pipe, ...proxies.values()].map(async (open) => open?.close()));
  let closing: Promise<unknown> | undefined;
  const dispose = async (): Promise<void> => {
    await (closing ??= close());
  };
  try {
    for (const target of options.targets) {
      const sink: typeof collector.add = (part, bytes) => {
        reached.add(target);
        if (part.kind === 'response') answered.add(target);
        else if (part.kind === 'end' && part.error !== undefined) errors.set(target, part.error);
        collector.add(part, bytes);
      };
      proxies.set(target, await (options.startProxy ?? startProxy)(target, { output: { sink, bodyBytesMax } }));
    }
  } catch (error) {
    await dispose();
    throw error;
  }
  return {
    environment: (env) => ({
      ...env,
      ...Object.fromEntries([...proxies].map(([{ variable }, { url }]) => [variable, url])),
      ...(pipe && {
        NODE_OPTIONS: withPreload(env['NODE_OPTIONS'], preload ?? ''),
        [SETTINGS_VARIABLE]: JSON.stringify({ pipe: pipe.path, bodyBytesMax } satisfies PipeSettings),
      }),
    }),
    addSpans: (spans, document) => {
      own.add(spans);
      return withEditedTexts(document, (text, attribute) => converter.withoutSecrets(text, attribute));
    },
    async finish() {
      await dispose();
      const messagesMax = Math.floor(captureBytesMax / MESSAGE_BYTES);
      const [messageRoom, proxiedUrls] = [{ count: messagesMax }, options.targets.map(({ url }) => url)];
      const assembled = await assemble(collector, { ownUrls, proxiedUrls, bodyBytesMax, epochMs, messageRoom });
      const captured = messageRoom.count < 0 ? [] : assembled;
      if (collector.isFull)
        losses.add('the capture ran out of memory (raise --max-capture-mb, or lower --max-body-kb)');
      if (captured.some(({ hasLostMessages }) => hasLostMessages))
        losses.add('messages of a stream were not recorded, because it is damaged or too long (raise --max-body-kb)');
      const idleTargets = options.targets.filter((target) => isHttpTarget(target) && !reached.has(target));
      return {
        ...joinSpans(captured, own, { converter, hasIdleProxy: idleTargets.length > 0 }),
        exchanges: captured.map(({ exchange }) => exchange),
        scripts: [...collector.processes.values()].map(({ argv }) => argv[0] ?? ''),
        messagesMax: messageRoom.count < 0 ? messagesMax : undefined,
        idleTargets,
        failingTargets: new Map([...errors].filter(([target]) => !answered.has(target))),
        losses: [...losses],
      };
    },
    dispose,
  };
}
