import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { matchEvents } from './event-arrows.ts';
import { assemble } from '../../core/checker/summary/assemble.ts';
import { withRelayHops } from '../../core/checker/summary/relay-hops.ts';
import { isUndrawnWrite } from '../../core/checker/summary/undrawn-writes.ts';
import { withUnmatchedEvents } from '../../core/checker/in-memory/unmatched-events.ts';
import { findingsOf } from './check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { unlessUnread } from './own-words.ts';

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
  trace: Trace,
  { skipped, knownMissing = [], ...options }: TogetherOptions,
): readonly SpecVerdict[] {
  const traceOf = (contract: Contract): Trace => (skipped?.has(contract) === true ? { ...trace, events: [] } : trace);
  const matches = contracts.map((contract) => matchEvents(contract, traceOf(contract)));
  const placeOf = ({ source, line, event }: Trace['events'][number]): string => `${event.seq} ${line} ${source}`;
  const drawn = new Set(
    trace.events
      .filter(({ event }, at) => isUndrawnWrite(event) && matches.some((all) => (all[at]?.messages.length ?? 0) > 0))
      .map(placeOf),
  );
  return contracts.map((contract) => {
    const findings = findingsOf(contract, traceOf(contract), options);
    const unmatched = findings.unmatched.filter((sourced) => !drawn.has(placeOf(sourced)));
    const own = { ...findings, unmatched };
    const verdict = withRelayHops(contract, trace, withUnmatchedEvents(assemble(own, { knownMissing }), own, options));
    return unlessUnread(verdict, contract, trace);
  });
}
