/** The clocks of a trace: which one timed each end of an event, and how far it can be trusted. */
import {
  DEFAULT_SKEW_MS,
  domainsOf,
  elapsedBetween,
  hasSeveralLogs,
  rotatedFileOf,
  type Elapsed,
  type SourcedEvent,
  type SpanFacts,
  type Stamp,
  type Trace,
  type TraceEvent,
} from '../../trace/index.ts';

/** The events of a trace, in memory or in an index. */
export interface RuleTrace {
  readonly size: number;
  readonly eventAt: (at: number) => SourcedEvent;
  readonly merge?: Trace['merge'] | undefined;
  readonly hasWholeSeconds?: Trace['hasWholeSeconds'] | undefined;
  readonly timesLack?: Trace['timesLack'];
  /** Its events have several clock domains of their own. */
  readonly hasDomains: boolean;
  /** How far two clocks may differ, if the user or the caller has said so. */
  readonly skewMs: number | undefined;
  /** For one batch of a trace: the latest time of each clock in all batches. */
  readonly latestMs?: Pick<ReadonlyMap<string, number>, 'get'> | undefined;
}

export type End = 'send' | 'receipt';

const [SECOND_MS, HOUR_MS] = [1_000, 3_600_000];

/** What only a pass over all events shows. */
interface Survey {
  readonly latestMs: ReadonlyMap<string, number>;
  /** The clocks that have a time with a fraction of a second. */
  readonly fine: ReadonlySet<string>;
  /** A message arrives so long before it was sent that the clocks are further apart than they are trusted to be. */
  readonly areApart: boolean;
}

export const isReceived = ({ receivedSeq }: TraceEvent, end: End): boolean =>
  end === 'receipt' && receivedSeq !== undefined;

/** Gives the ends of events their stamps, and asks what two of them prove. */
export class Clocks {
  readonly #trace: RuleTrace;
  readonly #logs = new Map<string, string>();
  /** Files that only their times have joined are still several logs. */
  readonly areJoined: boolean;
  #surveyed: Survey | undefined;

  constructor(trace: RuleTrace) {
    this.#trace = trace;
    const hasJoinedFiles = (trace.merge?.orderedByTime.length ?? 0) > 0;
    this.areJoined = hasJoinedFiles && !trace.hasDomains && !hasSeveralLogs(trace.merge);
  }

  /** If that end was not recorded, the other stands for it. */
  stampOf(sourced: SourcedEvent, end: End): Stamp {
    const stamp = this.#recorded(sourced, end);
    const isCoarse = this.#trace.hasWholeSeconds === true && !this.#survey.fine.has(stamp.clock);
    return isCoarse ? { ...stamp, slackMs: SECOND_MS - 1 } : stamp;
  }

  elapsed(one: Stamp, other: Stamp): Elapsed {
    return elapsedBetween(one, other, one.clock === other.clock ? 0 : this.#skewMs);
  }

  /** Like `elapsed`, for a limit, which also needs the unit of the times and a clock that has not jumped. */
  duration(one: Stamp, other: Stamp): Elapsed {
    const { minMs, maxMs } = this.elapsed(one, other);
    if (this.lack === 'unit') return { minMs: -Infinity, maxMs: Infinity };
    // Local times go from 01:59:59 to 03:00:00 in one second.
    const mayHaveJumped = this.lack === 'zone' && other.timeMs - one.timeMs >= HOUR_MS;
    return { minMs: mayHaveJumped ? minMs - HOUR_MS : minMs, maxMs };
  }

  /** What the times do not say. With `skew: 0`, the user has said that no clock jumps. */
  get lack(): Trace['timesLack'] {
    const { timesLack, skewMs } = this.#trace;
    return timesLack === 'zone' && skewMs === 0 ? undefined : timesLack;
  }

  /** Whether `skew: 0` would let these two prove more. */
  isSkewed(one: Stamp, other: Stamp): boolean {
    return elapsedBetween(one, other, 0).minMs > this.elapsed(one, other).minMs;
  }

  /** Where the log of a stamp ends. Of files that have only sends, any may be the one that lacks a message. */
  endOfLog(stamp: Stamp): Stamp {
    const own = this.#trace.latestMs ?? this.#survey.latestMs;
    const clocks = this.areJoined ? [...this.#survey.latestMs.keys()] : [stamp.clock];
    const ends = clocks.map((clock) => ({ ...stamp, clock, timeMs: own.get(clock) ?? NaN }));
    return ends.sort((one, other) => one.timeMs - other.timeMs)[0] ?? stamp;
  }

  /** The latest time of each clock. */
  get latestMs(): ReadonlyMap<string, number> {
    return this.#survey.latestMs;
  }

  /** The clock domains of an event's two ends. */
  domainsOf({ event, source }: SourcedEvent): Pick<TraceEvent, 'domain' | 'receivedDomain'> {
    const { merge, hasDomains } = this.#trace;
    if (!hasDomains && hasSeveralLogs(merge)) return domainsOf(event, merge);
    if (!this.areJoined) return event;
    return {
      domain: merge?.clockAt?.(event.seq) ?? this.#logs.getOrInsertComputed(source, () => rotatedFileOf(source).log),
    };
  }

  get #skewMs(): number {
    return this.#trace.skewMs ?? (this.#survey.areApart ? Infinity : DEFAULT_SKEW_MS);
  }

  #recorded(sourced: SourcedEvent, end: End): Stamp {
    const { event } = sourced;
    if (event.span !== undefined) return stampOfSpan(event.span, end);
    const { domain = '', receivedDomain = domain } = this.domainsOf(sourced);
    return isReceived(event, end)
      ? { clock: receivedDomain, timeMs: this.#timeOfReceipt(event), slackMs: 0 }
      : { clock: domain, timeMs: Number(event.time), slackMs: 0 };
  }

  #timeOfReceipt({ receivedTime, receivedSeq }: TraceEvent): number {
    return Number(receivedTime ?? this.#trace.merge?.timeAt?.(Number(receivedSeq)));
  }

  get #survey(): Survey {
    if (this.#surveyed !== undefined) return this.#surveyed;
    const survey = { latestMs: new Map<string, number>(), fine: new Set<string>(), areApart: false };
    const add = ({ clock, timeMs }: Stamp): void => {
      if (timeMs > (survey.latestMs.get(clock) ?? -Infinity)) survey.latestMs.set(clock, timeMs);
      if (timeMs % SECOND_MS > 0) survey.fine.add(clock);
    };
    for (let at = 0; at < this.#trace.size; at++) {
      const sourced = this.#trace.eventAt(at);
      const [send, receipt] = [this.#recorded(sourced, 'send'), this.#recorded(sourced, 'receipt')];
      [send, receipt].forEach(add);
      // The span of a long poll starts before its message exists.
      survey.areApart ||= sourced.event.point !== 'receive' && elapsedBetween(send, receipt, DEFAULT_SKEW_MS).maxMs < 0;
    }
    return (this.#surveyed = survey);
  }
}

function stampOfSpan({ sender, receiver, latestMs }: SpanFacts, end: End): Stamp {
  const { clock, host, tickMs, latestTickMs = latestMs ?? tickMs } = end === 'send' ? sender : receiver;
  return { clock, host, timeMs: tickMs, slackMs: Math.max(0, latestTickMs - tickMs) };
}
