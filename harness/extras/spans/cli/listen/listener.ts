import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import type { Contract } from '../../../../core/contract/index.ts';
import { GroupChecker, LiveChecker } from '../../live/index.ts';
import { verdictsOfShards, type Shard } from '../../../../checking/shards/index.ts';
import { LOOPBACK, type Page, type Receiver } from '../../receiver/index.ts';
import type { SpecVerdict } from '../../../../core/verdict/index.ts';
import type { Origin } from '../../../../report/index.ts';
import { limitOptions } from '../../../../cli/commands/limit-options.ts';
import type { Problem } from '../../../../cli/files/files.ts';
import { adjustedVerdicts } from '../../../../cli/input/conclude.ts';
import type { Io } from '../../../../cli/io.ts';
import { findOrigin, reportDate } from '../../../../cli/origin/find-origin.ts';
import type { LoadedSpecs } from '../../../../cli/input/specs.ts';
import type { OutputSettings } from '../../../../cli/steps/output.ts';
import { applyGate, type Result, type VerdictSettings } from '../../../../cli/steps/verdict.ts';
import { withLimitedHeapGrowth } from '../../../../cli/streaming/heap-growth.ts';
import { openReceiver } from '../recording/open-receiver.ts';
import type { ReceiverFlags } from '../../../../cli/trace-sources/types.ts';
import { render, reportFiles } from '../../../../cli/output/write-reports.ts';
import { ListenerResult } from './listener-result.ts';
import { LiveLog } from './live-log.ts';
import { Metrics } from './metrics.ts';

/** The options of `asdrawn listen`. Durations are in milliseconds. */
export interface ListenOptions extends ReceiverFlags, VerdictSettings, OutputSettings {
  readonly quietPeriod: number;
  readonly latePeriod: number;
  readonly maxTraceAge: number;
  readonly maxSpans?: number;
  readonly sampled?: boolean;
}

const OTLP_HTTP_PORT = 4318;
const SPANS_MAX = 200_000;
/**
 * The heap budget per buffered span. A span of weight one takes up to 4 kB, and decoding and checking need the rest.
 */
const HEAP_BYTES_PER_SPAN = 10_000;
const TICK_MS = 250;
/** Spans that still arrive this long after the stop signal mean that the traffic was cut off. */
const STOP_GRACE_MS = 1000;

/** Connects a live checker to the network, the clock and the terminal. */
export class Listener {
  readonly live: LiveChecker;
  readonly result: ListenerResult;
  readonly #io: Io;
  readonly #loaded: LoadedSpecs;
  readonly #contracts: readonly Contract[];
  readonly #options: ListenOptions;
  readonly #log: LiveLog;
  readonly #metrics: Metrics;
  #receiver: Receiver | undefined;
  #begun: Promise<Problem | null> | undefined;
  #origin: Promise<Origin> | undefined;
  #lastSpanMs = -Infinity;

  constructor(io: Io, loaded: LoadedSpecs, options: ListenOptions) {
    const { policy, listAll: hasAlternatives } = options;
    this.#io = io;
    this.#loaded = loaded;
    this.#options = options;
    this.#contracts = loaded.specs.map(({ contract }) => contract);
    this.#log = new LiveLog(this.#contracts, options.json === true ? io.err : io.out);
    this.#metrics = new Metrics(this.#contracts);
    this.result = new ListenerResult(io, loaded, options.saveResult, () => this.#shard());
    const checker = new GroupChecker(this.#contracts, {
      ...limitOptions(options),
      resolveAlternatives:
        hasAlternatives === true ? (verdicts) => policy?.(verdicts, false).value ?? verdicts : undefined,
    });
    this.live = new LiveChecker(checker, {
      quietMs: options.quietPeriod,
      lateMs: options.latePeriod,
      ageMaxMs: options.maxTraceAge,
      spansMax:
        options.maxSpans ?? Math.min(SPANS_MAX, Math.floor(getHeapStatistics().heap_size_limit / HEAP_BYTES_PER_SPAN)),
      isSampled: options.sampled === true,
      now: () => performance.timeOrigin + performance.now(),
      onChecked: (announcement) => {
        this.#log.announce(announcement);
        this.#metrics.count(announcement);
        this.result.noteChange();
      },
    });
  }

  /** Receives and checks spans until `stop`, then drains. */
  async run(stop: AbortSignal): Promise<Problem | null> {
    const receiver = await this.#open();
    if ('problem' in receiver) return receiver;
    this.#receiver = receiver;
    const failed = await (this.#begun = this.result.begin());
    if (failed !== null) return receiver.close().then(() => failed);
    this.#io.err(`listening for OTLP on ${receiver.urls.join(', ')}\nreport: ${receiver.url}/report\n`);
    const { quietPeriod } = this.#options;
    const isQuiet = (): boolean => performance.now() - this.#lastSpanMs >= quietPeriod;
    await withLimitedHeapGrowth(async (onEvents) => {
      onEvents(Infinity);
      await this.#checkUntil(() => stop.aborted);
      this.#io.err('stopping: waiting for the remaining spans\n');
      const deadlineMs = performance.now() + quietPeriod + STOP_GRACE_MS;
      await this.#checkUntil(() => isQuiet() || performance.now() > deadlineMs);
    }).finally(receiver.close);
    this.live.drain({ isCutOff: !isQuiet() });
    if (receiver.counts.unauthorized > 0)
      this.#log.print(`warning  requests without a valid token: ${receiver.counts.unauthorized}`);
    return null;
  }

  verdicts(): readonly SpecVerdict[] {
    const verdicts = verdictsOfShards(this.#contracts, [this.#shard()]);
    return adjustedVerdicts(this.#loaded, verdicts, []);
  }

  #shard(): Shard {
    return { results: this.live.results(), counts: this.live.counts };
  }

  async #checkUntil(isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      await (this.live.step() ? nextTurn() : delay(TICK_MS));
      const failed = await this.result.checkpoint();
      if (failed !== null) this.#log.print(`warning  ${failed.problem.file} ${failed.problem.message}`);
    }
  }

  #open(): Promise<Receiver | Problem> {
    return openReceiver(
      { listen: [{ host: LOOPBACK, port: OTLP_HTTP_PORT }], ...this.#options },
      {
        pages: this.#pages(),
        shareAttributes: true,
        onSpans: async (spans) => {
          // Accept no span before the first checkpoint is written. If the listener is killed later, the result file
          // then shows that it is unfinished.
          if ((await this.#begun) !== null) return 'full';
          this.#lastSpanMs = performance.now();
          const isFirstRefusal = this.live.counts.refused === 0;
          const answer = this.live.accept(spans);
          if (answer === 'full' && isFirstRefusal)
            this.#log.print(
              'warning  the listener is full, and asks clients to retry; raise --max-spans, or add listeners',
            );
          return answer;
        },
        onRejected: (reason, spans) => {
          this.#log.print(`warning  ${reason}`);
          this.live.reject(spans);
        },
        onDamaged: (traceIds) => {
          this.live.noteDamage(traceIds);
        },
      },
    );
  }

  /** The verdict so far. A listener sees only a part of the traffic. */
  judged(): Result {
    return applyGate(this.#loaded, this.verdicts(), { ...this.#options, partial: true });
  }

  #pages(): ReadonlyMap<string, Page> {
    const html = { contentType: 'text/html; charset=utf-8', render: () => this.#htmlReport() };
    const metrics = (): Promise<string> =>
      this.#metrics.render({ ...this.live.counts, unauthorized: this.#receiver?.counts.unauthorized ?? 0 });
    return new Map<string, Page>([
      ['/', html],
      ['/report', html],
      ['/report.json', { contentType: 'application/json', render: () => this.#report('json') }],
      ['/result.json', { contentType: 'application/json', render: () => this.result.currentText() }],
      ['/metrics', { contentType: this.#metrics.contentType, render: metrics }],
      ['/healthz', { contentType: 'text/plain', isPublic: true, render: () => 'ok\n' }],
    ]);
  }

  /** Git runs for the first request only, because it holds up the spans. */
  async #htmlReport(): Promise<string> {
    const diagrams = this.#loaded.specs.map(({ diagram }) => diagram.file);
    this.#origin ??= findOrigin({ diagrams, outputs: reportFiles(this.#options) });
    return this.#report('html', { ...(await this.#origin), date: reportDate() });
  }

  #report(format: string, origin?: Origin): string {
    const { traceUrl } = this.#options;
    const { specs, sources } = this.#loaded;
    const { run, ruleDiagnostics: errors } = this.judged();
    const input = {
      run,
      diagrams: specs.map(({ diagram }) => diagram),
      sources,
      errors,
      origin,
      ...(traceUrl !== undefined && { traceUrl }),
    };
    return render(format, input);
  }
}
