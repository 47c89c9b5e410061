import { hasErrors, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { createFindings, type Finding, type Findings, toDiagnostic } from '../../core/trace/findings.ts';
import { endlessPages, stillGrowing, tooBig, unfollowedLink, unreliablePaging } from './failures.ts';
import { BYTES_MAX, fetchPage, type Page, type Target, urlAfter } from './http.ts';
import { PageMerger } from './page-merger.ts';
import { INTERVAL_MS, SYSTEM_CLOCK, withRetries } from './retry.ts';
import type { Clock, PolledRecords, PollTraceOptions, RecordKeeper } from './types.ts';

const QUIET_MS = 2_000;
const POLL_MS = 30_000;
const CONFLICT = 'the endpoint returned different events at the same position';

/**
 * Follows an endpoint page by page. The `after` cursor hides events with a lower `seq` that arrive later, such as those of
 * another clock domain. So before it stops, the poller rereads the trace without a cursor.
 */
export class Poller {
  readonly #target: Target;
  readonly #keeper: RecordKeeper;
  readonly #options: PollTraceOptions;
  readonly #findings: Findings;
  readonly #merger: PageMerger;
  readonly #clock: Clock;
  #deadline: number;
  #lastGrowth: number;
  #bytesKept = 0;
  #isKeeperFull = false;
  /** The sign of further events in the latest page, which no later request has explained. */
  #signOfMore: string | undefined;
  #takesAfter = true;
  /** `catchUp` is called many times a second, and has no use for part of a page. */
  #buffersPages = false;
  /** The most events that one response has had. */
  #pageSize = 0;

  constructor(target: Target, keeper: RecordKeeper, options: PollTraceOptions) {
    this.#target = target;
    this.#keeper = keeper;
    this.#options = options;
    this.#findings = createFindings(target.source);
    this.#merger = new PageMerger(this.#findings, new URL(target.source).pathname);
    this.#clock = options.clock ?? SYSTEM_CLOCK;
    this.#lastGrowth = this.#clock.now();
    this.#deadline = this.#lastGrowth + (options.pollMs ?? POLL_MS);
  }

  /** Polls until the end marker, a quiet period, the time limit or a failure. */
  async run(): Promise<PolledRecords> {
    const { source } = this.#target;
    const failure = await this.#follow();
    if (this.#signOfMore !== undefined) this.#merger.addLoss(this.#signOfMore);
    await this.#keep(this.#merger.drain());
    const { endMarker, events } = this.#merger;
    const ended = endMarker !== null && failure === null;
    if (ended) await this.#keep(endMarker);
    // The keeper reports its own limit.
    if (this.#isKeeperFull) return { source, ended: false, diagnostics: [] };
    // Events read before a connection was lost can still prove a violation, so they get a verdict.
    const isLostConnection = failure?.code === 'TRC201' && events > 0;
    const first =
      failure === null ? [] : [toDiagnostic(source, isLostConnection ? { ...failure, severity: 'warning' } : failure)];
    return { source, ended, diagnostics: [...first, ...this.#findings.all()] };
  }

  /** Reads the events that are there now, without waiting for more. Returns what may have hidden some. */
  async catchUp(): Promise<readonly Diagnostic[]> {
    this.#deadline = this.#clock.now() + (this.#options.pollMs ?? POLL_MS);
    this.#buffersPages = true;
    const failure = await this.#readWaitingPages();
    const errors = this.#findings.all().filter(({ severity }) => severity === 'error');
    return failure === null ? errors : [toDiagnostic(this.#target.source, failure), ...errors];
  }

  async #readWaitingPages(): Promise<Finding | null> {
    const merger = this.#merger;
    while (this.#clock.now() < this.#deadline) {
      const { activity } = merger;
      const { failure } = await this.#readAfter(merger.hasNamedDomain ? null : this.#cursor);
      if (failure !== null || this.#mustStop()) return failure;
      if (merger.hasConflict) return unreliablePaging(CONFLICT);
      if (!this.#isPaging(activity)) return this.#signOfMore === undefined ? null : unreliablePaging(this.#signOfMore);
    }
    return endlessPages(this.#options.pollMs ?? POLL_MS);
  }

  async #follow(): Promise<Finding | null> {
    const { intervalMs = INTERVAL_MS, pollMs = POLL_MS, signal } = this.#options;
    const merger = this.#merger;
    for (;;) {
      const { activity } = merger;
      const cursor = this.#cursor;
      const page = await this.#readAfter(cursor);
      if (page.failure !== null || this.#mustStop()) return page.failure;
      if (cursor !== null && this.#isSettled(activity)) {
        const failure = await this.#reread();
        if (failure !== null || this.#mustStop()) return failure;
      }
      if (merger.hasConflict) return unreliablePaging(CONFLICT);
      if (this.#isSettled(activity)) return null;
      const pauseMs = this.#isPaging(activity) ? 0 : Math.max(intervalMs, page.retryAfterMs ?? 0);
      if (this.#clock.now() + pauseMs >= this.#deadline) return stillGrowing(pollMs);
      if (pauseMs > 0) await this.#clock.wait(pauseMs, signal);
    }
  }

  get #cursor(): number | null {
    return this.#takesAfter ? this.#merger.cursor : null;
  }

  /** A server of plain events may refuse `after`. It then has to serve all events at once. */
  async #readAfter(cursor: number | null): Promise<Page> {
    const page = await this.#readResponse(cursor);
    const isRefused = page.failure?.code === 'TRC203' && cursor !== null && this.#merger.hasPlainCursor;
    if (!isRefused) return page;
    this.#takesAfter = false;
    return this.#readResponse(null);
  }

  /**
   * Whether the response was a full page of new events, so that the next one is probably waiting. A page may repeat
   * the event that `after` names.
   */
  #isPaging(activityBefore: number): boolean {
    const { activity, eventsOnPage } = this.#merger;
    this.#pageSize = Math.max(this.#pageSize, eventsOnPage);
    return this.#cursor !== null && activity - activityBefore >= Math.max(1, this.#pageSize - 1);
  }

  #isSettled(activityBefore: number): boolean {
    const isQuiet = this.#clock.now() - this.#lastGrowth >= (this.#options.quietMs ?? QUIET_MS);
    return this.#merger.endMarker !== null || (isQuiet && this.#merger.activity === activityBefore);
  }

  #mustStop(): boolean {
    const isOverLimit = this.#merger.events > (this.#options.eventsMax ?? Infinity);
    return this.#isKeeperFull || isOverLimit || hasErrors(this.#findings.all());
  }

  async #reread(): Promise<Finding | null> {
    const merger = this.#merger;
    // The first page of several says that there are more, and those have been read.
    const signOfMore = this.#signOfMore;
    const { failure } = await this.#readResponse(null);
    this.#signOfMore = signOfMore;
    // A system may exit, or drop its events, as soon as it has served them. That is no failure if it has a single `seq`
    // counter, since the cursor then skipped nothing.
    const isGone = failure?.code === 'TRC210' || (failure?.code === 'TRC201' && merger.endMarker !== null);
    if (failure !== null) return isGone && !merger.hasNamedDomain ? null : failure;
    if (!merger.hasSeveralCounters || merger.eventsOnPage >= merger.events) return null;
    return unreliablePaging('the trace has several seq counters, and no response contained all of its events');
  }

  /** Reads a page, and those that its links lead to. Returns the last. */
  async #readResponse(after: number | null): Promise<Page> {
    const merger = this.#merger;
    const visited = new Set<string>();
    let wasEmpty = false;
    merger.startResponse(after);
    for (let url = urlAfter(this.#target, after); ;) {
      const { eventsOnPage } = merger;
      const page = await this.#readPage(url);
      const { next } = page;
      // Some servers link every page to another, so two empty pages in a row are the end.
      const isEnd = merger.eventsOnPage === eventsOnPage && (wasEmpty || next?.href === url.href);
      if (next === undefined || isEnd || this.#mustStop()) return page;
      wasEmpty = merger.eventsOnPage === eventsOnPage;
      if (next === null || visited.add(url.href).has(next.href))
        return { ...page, failure: unfollowedLink(next === null) };
      if (this.#clock.now() >= this.#deadline)
        return { ...page, failure: endlessPages(this.#options.pollMs ?? POLL_MS) };
      url = next;
    }
  }

  async #readPage(url: URL): Promise<Page> {
    const merger = this.#merger;
    const { bytesMax = BYTES_MAX } = this.#options;
    const activityBefore = merger.activity;
    const splitter = this.#buffersPages ? merger.startBufferedPage() : merger.startPage();
    const sink = async (text: string): Promise<boolean> => {
      splitter.push(text);
      await this.#keep(merger.drain());
      return !this.#mustStop();
    };
    const request = (): Promise<Page> => fetchPage(this.#target, url, this.#options, sink);
    const page = await withRetries(request, this.#deadline, this.#options);
    // If the download stopped early, the pending text is only part of a record.
    if (page.failure === null && !this.#mustStop()) splitter.end();
    this.#signOfMore = merger.endPage(page.headers ?? {});
    await this.#keep(merger.drain());
    if (merger.activity > activityBefore) this.#lastGrowth = this.#clock.now();
    return this.#bytesKept > bytesMax ? { failure: tooBig(bytesMax), retryAfterMs: null } : page;
  }

  async #keep(lines: string): Promise<void> {
    if (lines === '' || this.#isKeeperFull) return;
    this.#bytesKept += Buffer.byteLength(lines);
    this.#isKeeperFull = !(await this.#keeper.keep(lines));
  }
}
