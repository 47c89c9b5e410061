/** Polls a trace that may not fit in memory, for the file reader. */
import { type PageSink, withoutCredentials } from './body.ts';
import { withOwnHeaders } from './http.ts';
import { Poller } from './poller.ts';
import { badEndpoint, holdsEvents, tryTargets } from './targets.ts';
import type { PolledRecords, PollTraceOptions, RecordKeeper, Target } from './types.ts';
import { portIsClosed, waitWhile } from './wait.ts';

/** A poll of one URL. Its text is `held` until an event shows that this is the trace. */
interface Attempt extends PolledRecords {
  readonly hasTrace: boolean;
  readonly held: string;
}

/**
 * Like `pollTrace`, but passes each new record to `keeper` as one line, and has no default limit on events. It waits for
 * the port to open, and for the first event.
 */
export async function pollRecords(
  endpoint: string,
  keeper: RecordKeeper,
  options: PollTraceOptions = {},
): Promise<PolledRecords> {
  const attemptAll = (deadline: number) =>
    tryTargets(
      endpoint,
      (target) => attemptAt(target, keeper, options, deadline),
      ({ hasTrace }) => hasTrace,
    );
  const last = await waitWhile(attemptAll, reasonToWait, options);
  const unusable = badEndpoint(endpoint);
  if (last === undefined) return { source: unusable.file, ended: false, spanPages: [], diagnostics: [unusable] };
  const { source, ended, spanPages, diagnostics, held } = last;
  if (held !== '') await keeper.keep(held);
  return { source, ended, spanPages, diagnostics };
}

async function attemptAt(
  target: Target,
  keeper: RecordKeeper,
  options: PollTraceOptions,
  deadline: number,
): Promise<Attempt> {
  const held: string[] = [];
  const keep: PageSink = (lines) => {
    if (poller.format !== 'spans') held.push(lines);
    return poller.format === undefined ? Promise.resolve(true) : keeper.keep(held.splice(0).join(''));
  };
  const poller = new Poller(target, { keep }, options);
  const polled = await poller.run(deadline);
  const text = held.join('');
  const hasTrace = poller.format !== undefined || polled.ended || holdsEvents(text, options);
  // Any other text is quoted in the error.
  return { ...polled, hasTrace, held: hasTrace ? text : withoutCredentials(text, withOwnHeaders(target, options)) };
}

function reasonToWait(attempt: Attempt | undefined): string | undefined {
  if (attempt === undefined || attempt.hasTrace) return undefined;
  const [failure] = attempt.diagnostics;
  return failure === undefined ? 'the trace has no events yet' : portIsClosed(failure.message);
}
