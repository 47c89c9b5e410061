import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { matchEvents } from './event-arrows.ts';
import { assemble } from '../../core/checker/summary/assemble.ts';
import { withRelayHops } from '../../core/checker/summary/relay-hops.ts';
import { isUndrawnWrite } from '../../core/checker/summary/undrawn-writes.ts';
import { withUnmatchedEvents } from '../../core/checker/in-memory/unmatched-events.ts';
import { findingsOf } from './check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { prepareTrace } from './prepare-trace.ts';
import { reviewVerdict } from './review-verdict.ts';

interface TogetherOptions extends CheckOptions {
  /** These contracts see no events. */
  readonly skipped?: ReadonlySet<Contract>;
  /** Attributes whose absence the caller reports. They get no warning. */
  readonly knownMissing?: readonly string[];
}

/**
 * Checks one trace against diagrams that describe it together. A write that any of them draws is not listed as undrawn.
 */
export function checkTogether(
  contracts: readonly Contract[],
  given: Trace,
  { skipped, knownMissing = [], ...options }: TogetherOptions,
): readonly SpecVerdict[] {
  const all = contracts.map((contract) => {
    const trace = skipped?.has(contract) === true ? { ...given, events: [] } : given;
    return { contract, prepared: prepareTrace(contract, trace, options) };
  });
  const drawn = new Set(all.flatMap(({ contract, prepared }) => drawnWrites(contract, prepared.trace).map(placeOf)));
  return all.map(({ contract, prepared }) => {
    const findings = findingsOf(contract, prepared, options);
    const own = { ...findings, unmatched: findings.unmatched.filter((sourced) => !drawn.has(placeOf(sourced))) };
    const listed = withUnmatchedEvents(assemble(own, { knownMissing }), own, options);
    return reviewVerdict(withRelayHops(contract, prepared.trace, listed), contract, prepared, options);
  });
}

const placeOf = ({ source, line, event }: SourcedEvent): string => `${event.seq} ${line} ${source}`;

function drawnWrites(contract: Contract, trace: Trace): readonly SourcedEvent[] {
  const matches = matchEvents(contract, trace);
  return trace.events.filter(({ event }, at) => isUndrawnWrite(event) && (matches[at]?.messages.length ?? 0) > 0);
}
