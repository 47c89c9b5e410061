import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { assemble } from '../../core/checker/summary/assemble.ts';
import { withRelayHops } from '../../core/checker/summary/relay-hops.ts';
import { withUnmatchedEvents } from '../../core/checker/in-memory/unmatched-events.ts';
import { findingsOf } from './check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { prepareTrace } from './prepare-trace.ts';
import { reviewVerdict } from './review-verdict.ts';

interface BesideOptions extends CheckOptions {
  /** These events are not listed as unmatched. */
  readonly isListedElsewhere: (sourced: SourcedEvent) => boolean;
  /** Attributes whose absence the caller reports. They get no warning. */
  readonly knownMissing: readonly string[];
}

/** Like `checkRuns`, for a verdict that stands beside others in one report, and does not repeat what those say. */
export function checkBeside(
  contract: Contract,
  given: Trace,
  { isListedElsewhere, knownMissing, ...options }: BesideOptions,
): SpecVerdict {
  const prepared = prepareTrace(contract, given, options);
  const findings = findingsOf(contract, prepared, options);
  const own = { ...findings, unmatched: findings.unmatched.filter((sourced) => !isListedElsewhere(sourced)) };
  const listed = withUnmatchedEvents(assemble(own, { knownMissing }), own, options);
  return reviewVerdict(withRelayHops(contract, prepared.trace, listed), contract, prepared, options);
}
