import { hasErrors, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { createFindings, type Finding, type Findings, toDiagnostic } from '../../core/trace/findings.ts';
import { BYTES_MAX, type Format } from './body.ts';
import { endlessPages, stillGrowing, tooBig, tooManyEmptyPages, unreliablePaging } from './failures.ts';
import { fetchPage, type Page, queryOf, urlAfter } from './http.ts';
import { EMPTY_PAGES_MAX, LinkedPages, type Step } from './linked-pages.ts';
import { PageMerger } from './page-merger.ts';
import { INTERVAL_MS, SYSTEM_CLOCK, withRetries } from './retry.ts';
import type { Clock, PolledRecords, PollTraceOptions, RecordKeeper, Target } from './types.ts';
import { POLL_MS } from './wait.ts';

const QUIET_MS = 2_000;
const CONFLICT = 'the endpoint returned different events at the same position';
/** The events before a lost connection or a failed page can still prove a violation, so they get a verdict. */
const CUTS_SHORT: ReadonlySet<string> = new Set(['TRC201', 'TRC203']);

/** Evidence of further events in the latest response, which no later request has explained. */
interface Unread {
  /** A field or header, such as `hasMore`. */
  readonly sign?: string | undefined;
  /** A link that was not followed. */
  readonly link?: Finding;
}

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
  #unread: Unread = {};
  /** How the server has answered requests with `after`. */
  #after: 'untried' | 'accepted' | 'refused' = 'untried';
  /** `catchUp` is called many times a second, and has no use for part of a page. */
  #buffersPages = false;
  /** The most events that one response has had. */
  #pageSize = 0;

  constructor(target: Target, keeper: RecordKeeper, options: PollTraceOptions) {
    this.#target = target;
    this.#keeper = keeper;
    this.#options = options;
    this.#findings = createFindings(target.source);
    this.#merger = new PageMerger(this.#findings, options);
    this.#clock = options.clock ?? SYSTEM_CLOCK;
    this.#lastGrowth = this.#clock.now();
    this.#deadline = this.#lastGrowth + (options.pollMs ?? POLL_MS);
  }

  /** Undefined until a page has had an event with a sender and a receiver, or a span. */
  get format(): Format | undefined {
    return this.#merger.format;
  }

  /** Polls until the end marker, a quiet period, the time limit or a failure. */
  async run(deadline = this.#deadline): Promise<PolledRecords> {
    const { source } = this.#target;
    const { spans } = this.#merger;
    this.#deadline = deadline;
    const failure = (await this.#follow()) ?? this.#unread.link;
    if (this.#unread.sign !== undefined) this.#merger.addLoss(this.#unread.sign);
    // The reader of the lines reports this limit too, unless it counts fewer of them as events.
    if (this.#isOverLimit) this.#merger.addLoss('polling stopped at the limit of events');
    if (spans.hasLostSpans) this.#merger.addLoss('no response had all of the spans');
    await this.#keep(this.#merger.drain());
    const { endMarker } = this.#merger;
    const ended = endMarker !== null && failure === undefined;
    if (ended) await this.#keep(endMarker);
    // The keeper reports its own limit.
    if (this.#isKeeperFull) return { source, ended: false, spanPages: [], diagnostics: [] };
    const first = failure === undefined ? [] : [this.#diagnosticOf(failure)];
    return { source, ended, spanPages: spans.pages, diagnostics: [...first, ...this.#findings.all()] };
  }

  #diagnosticOf(failure: Finding): Diagnostic {
    const { source } = this.#target;
    const { events } = this.#merger;
    if (!CUTS_SHORT.has(failure.code) || events === 0) return toDiagnostic(source, failure);
    return toDiagnostic(source, {
      ...failure,
      severity: 'warning',
      message: `${failure.message}, after event ${events}`,
    });
  }

  /** Reads the events that are there now, without waiting for more. Returns what may have hidden some. */
  async catchUp(): Promise<readonly Diagnostic[]> {
    this.#deadline = this.#clock.now() + (this.#options.pollMs ?? POLL_MS);
    this.#buffersPages = true;
    const failure = await this.#readWaitingPages();
    const errors = this.#findings.all().filter(({ severity }) => severity === 'error');
    return failure === null ? errors : [toDiagnostic(this.#target.source, failure), ...errors];
  }

  /** Like `catchUp`, and then without the cursor, which hides new events if their `seq` is not a position. */
  async catchUpWhole(): Promise<readonly Diagnostic[]> {
    const hadCursor = this.#cursor !== null;
    const diagnostics = await this.catchUp();
    if (diagnostics.length > 0 || !hadCursor) return diagnostics;
    const failure = await this.#reread();
    const found = this.#merger.hasConflict ? unreliablePaging(CONFLICT) : failure;
    return found === null ? [] : [toDiagnostic(this.#target.source, found)];
  }

  async #readWaitingPages(): Promise<Finding | null> {
    const merger = this.#merger;
    while (this.#clock.now() < this.#deadline) {
      const { activity } = merger;
      const { failure } = await this.#readAfter(merger.hasNamedDomain ? null : this.#cursor);
      if (failure !== null || this.#mustStop()) return failure;
      if (merger.hasConflict) return unreliablePaging(CONFLICT);
      const { sign, link = null } = this.#unread;
      if (!this.#isPaging(activity)) return sign === undefined ? link : unreliablePaging(sign);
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
    return this.#after === 'refused' ? null : this.#merger.cursor;
  }

  /**
   * A server of plain events may refuse `after`. It then has to serve all events at once. One refusal may be an accident,
   * so it is asked twice.
   */
  async #readAfter(cursor: number | null): Promise<Page> {
    const first = await this.#readResponse(cursor);
    if (!this.#isRefusal(first, cursor)) return first;
    const second = await this.#readResponse(cursor);
    if (!this.#isRefusal(second, cursor)) return second;
    this.#after = 'refused';
    return this.#readResponse(null);
  }

  #isRefusal({ failure }: Page, cursor: number | null): boolean {
    const mayRefuse = cursor !== null && this.#after === 'untried' && this.#merger.hasPlainCursor;
    return mayRefuse && failure?.cause === 'not-understood';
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

  get #isOverLimit(): boolean {
    return this.#merger.events > (this.#options.eventsMax ?? Infinity);
  }

  #mustStop(): boolean {
    return this.#isKeeperFull || this.#isOverLimit || hasErrors(this.#findings.all());
  }

  async #reread(): Promise<Finding | null> {
    const merger = this.#merger;
    // The first page of several says that there are more, and those have been read.
    const unread = this.#unread;
    const { failure } = await this.#readResponse(null);
    this.#unread = unread;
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
    const links = new LinkedPages();
    merger.startResponse(after);
    for (let url = urlAfter(this.#target, after); ;) {
      const { recordsOnPage } = merger;
      const { page, isLast } = await this.#readPage(url);
      if (page.url === undefined || page.failure !== null || this.#mustStop()) return page;
      if (after !== null) this.#after = 'accepted';
      const step = links.after({
        url: page.url,
        next: page.next,
        isEmpty: merger.recordsOnPage === recordsOnPage,
        isLast,
      });
      if (step.kind !== 'follow') return this.#endResponse(page, step);
      if (this.#clock.now() >= this.#deadline)
        return { ...page, failure: endlessPages(this.#options.pollMs ?? POLL_MS) };
      ({ url } = step);
    }
  }

  /** Polling goes on after too many empty pages, because a later response may have the end marker. */
  #endResponse(page: Page, step: Step): Page {
    if (step.kind === 'too-many-empty') this.#unread = { ...this.#unread, link: tooManyEmptyPages(EMPTY_PAGES_MAX) };
    return step.kind === 'fail' ? { ...page, failure: step.failure } : page;
  }

  async #readPage(url: URL): Promise<{ readonly page: Page; readonly isLast: boolean }> {
    const merger = this.#merger;
    const { bytesMax = BYTES_MAX } = this.#options;
    const { activity, eventsOnPage } = merger;
    const request = (): Promise<Page> => {
      merger.rewind(eventsOnPage);
      return this.#download(url);
    };
    const page = await withRetries(request, this.#deadline, this.#options);
    const { signOfMore, isLast } = merger.endPage(page.headers ?? {}, queryOf(url));
    // A failure is the better explanation of missing events.
    this.#unread = page.failure === null ? { sign: signOfMore } : {};
    await this.#keep(merger.drain());
    if (merger.activity > activity) this.#lastGrowth = this.#clock.now();
    return { page: this.#bytesKept > bytesMax ? { failure: tooBig(bytesMax), retryAfterMs: null } : page, isLast };
  }

  async #download(url: URL): Promise<Page> {
    const merger = this.#merger;
    const splitter = this.#buffersPages ? merger.startBufferedPage() : merger.startPage();
    const sink = async (text: string): Promise<boolean> => {
      splitter.push(text);
      await this.#keep(merger.drain());
      return !this.#mustStop();
    };
    const page = await fetchPage(url, { target: this.#target, options: this.#options, sink, format: merger.format });
    if (page.document !== undefined) return { ...page, failure: await merger.addDocument(page.document) };
    // If the download stopped early, the pending text is only part of a record.
    if (page.failure === null && !this.#mustStop()) splitter.end();
    return page;
  }

  async #keep(lines: string): Promise<void> {
    if (lines === '' || this.#isKeeperFull) return;
    this.#bytesKept += Buffer.byteLength(lines);
    this.#isKeeperFull = !(await this.#keeper.keep(lines));
  }
}
