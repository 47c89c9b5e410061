/** Keys under which plans and verdicts are cached. Add a field of `SpanFacts` here when planning or matching starts to read it. */
import { effectOf } from '../../../core/operations/index.ts';
import { CAPTURE_SOURCE, type SpanFacts, type TraceEvent } from '../../../core/trace/index.ts';
import type { ScopedEvent } from '../../../core/checker/matching/matcher.ts';
import type { ArrowIndex } from '../../../core/checker/planning/arrow-index.ts';
import { planningKeyWith } from '../../../core/checker/planning/planning-key.ts';
import { rankOf } from './fitting/best-fits.ts';
import { doubtOf } from './scope/omitted-parts.ts';
import { gapsOfRecording } from './scope/hidden-arrows.ts';
import { isBareAddress, isUnreachable } from './fitting/participants.ts';
import { isFromBrowser, isRedirect } from './fitting/http-clients.ts';
import { isServiceRequest } from './fitting/unnamed-servers.ts';

/** Equal for two span events that `planSpans` cannot tell apart, after `fitEvents`. */
export function spanPlanningKeyOf(arrows: ArrowIndex, event: TraceEvent, span: SpanFacts): string {
  if (event.kind !== 'reply') return keyOfRequest(arrows, event, span);
  return isRedirect(event) ? `redirect ${event.from}` : 'false';
}

function keyOfRequest(arrows: ArrowIndex, event: TraceEvent, span: SpanFacts): string {
  const { from, to, point, parent } = event;
  const nameOf = (name: string): string => (arrows.lifelinesNamed(name).length > 0 ? name : '?');
  const known = (name: string): string | null => (nameOf(name) === name ? name : null);
  const messages = arrows
    .matching(event, point === 'receive' ? null : known(from), span.receiver.aliases === undefined ? known(to) : null)
    .map((message) => `${message.index}:${rankOf(arrows.contract, message, event)}`);
  const key = planningKeyWith(arrows, event, messages);
  const aliases = [span.sender, span.receiver].map((end) => end.aliases?.map(nameOf).join() ?? '-');
  const address = span.receiver.aliases !== undefined && [isBareAddress(event), isUnreachable(event)].join();
  const server = messages.length > 0 || isServiceRequest(event) ? to : '';
  const exchange =
    span.isExchange === true ? `exchange ${isFromBrowser(event)} ${server} ${span.isServerUnrecorded ?? ''}` : '';
  // A request that follows a redirect may match an arrow from another sender.
  const others =
    parent === undefined && known(from) !== null
      ? arrows
          .matching(event, null, known(to))
          .map(({ index }) => index)
          .join()
      : '';
  const recorded =
    span.isExchange === true
      ? JSON.stringify([
          [span.stream, span.omitted, doubtOf(arrows, event), span.guessedNames, span.sender.clock === CAPTURE_SOURCE],
          arrows.matching(event, null, null).map(({ index }) => index),
        ])
      : '';
  const gaps = gapsOfRecording(arrows, event).map(({ reason, arrows: hidden = [] }) => [reason, ...hidden].join());
  return `${gaps.join()} ${recorded}${key} ${address} ${exchange} ${others} ${span.convention ?? span.protocol} ${span.gap ?? ''} ${span.startsTrace ?? ''} ${aliases.join('>')}`;
}

/** What matching reads of a span event besides the fields of the trace format. */
export function matchingKeyOf(event: ScopedEvent): string {
  const { span, isOutOfScope, write, recorded } = event;
  if (span === undefined) return '';
  return JSON.stringify([
    span.convention ?? span.protocol,
    span.failed,
    span.noResponse,
    span.isMiss,
    span.failures !== undefined,
    span.isHousekeeping,
    span.isExchange,
    span.doubt,
    span.gap,
    effectOf(event),
    isOutOfScope,
    write,
    recorded,
    span.proxies,
    span.standsForRepeats,
    span.labels,
    span.sender.aliases,
    span.receiver.aliases,
  ]);
}
