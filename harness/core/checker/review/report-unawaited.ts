/** Reports each reply that was sent while a nested call was still open. */
import { sentence, type ShownText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict, type Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { FoundRuns } from '../../source.ts';
import { messageText, messageSubjects } from '../summary/arrow-names.ts';
import type { Findings } from '../summary/findings.ts';
import { excerptAround, quote } from '../violations/excerpt.ts';
import { findUnawaited, type Unawaited } from './unawaited.ts';

type EventsOf = (instance: InstanceVerdict) => readonly MatchedEvent[];

/** The instances, with a violation for each such reply if the binding asks for that. Otherwise each gets a warning. */
export function reportUnawaited(found: FoundRuns, findings: Findings, eventsOf: EventsOf): readonly InstanceVerdict[] {
  const { contract } = found.plan;
  const unawaited = findUnawaited(contract, found.events, findings.inside);
  if (contract.unawaited === 'violate') return withUnawaited(findings, unawaited, eventsOf);
  for (const one of unawaited) warnOfUnawaited(found, one);
  return findings.instances;
}

const unawaitedText = (contract: Contract, { callMessage, replyMessage }: Unawaited): ShownText =>
  sentence`the reply ${messageText(contract, replyMessage)} was sent while the call ${messageText(contract, callMessage)} was still open`;

function warnOfUnawaited({ plan, warnings }: FoundRuns, unawaited: Unawaited): void {
  const fix = 'if the call must finish first, await it; if not, draw it as an async arrow';
  warnings.add(
    {
      key: unawaitedText(plan.contract, unawaited),
      fix,
      kind: 'unawaited-call',
      subjects: messageSubjects(plan.contract, unawaited.callMessage),
    },
    unawaited.reply.sourced,
  );
}

/** Adds a violation for each unawaited call to the call's instance, or to a new instance if no key identifies one. */
function withUnawaited(
  { contract, instances }: Findings,
  unawaited: readonly Unawaited[],
  eventsOf: EventsOf,
): readonly InstanceVerdict[] {
  const pending = new Map(unawaited.map((one) => [one.call, one]));
  const arrowOf = (message: number | undefined): number | null => contract.messages[message ?? -1]?.drawn ?? null;
  const fail = (instance: InstanceVerdict, events: readonly MatchedEvent[]): InstanceVerdict => {
    const violations = events
      .flatMap((event) => pending.get(event) ?? [])
      .map((one): Violation => {
        pending.delete(one.call);
        return {
          kind: 'out-of-order',
          arrow: arrowOf(one.replyMessage),
          event: quote(one.reply.sourced),
          mustFollow: arrowOf(one.callMessage),
          expected: [],
          text: unawaitedText(contract, one),
        };
      });
    if (violations[0] === undefined) return instance;
    const excerpt =
      instance.outcome === 'violates' || instance === ANONYMOUS
        ? instance.excerpt
        : excerptAround(events, violations[0].event, ({ messages }) => arrowOf(messages[0]));
    return { ...withViolations(instance, violations), excerpt };
  };
  const failed = instances.map((instance) => (pending.size === 0 ? instance : fail(instance, eventsOf(instance))));
  return [...failed, ...[...pending.values()].map(({ call, reply }) => fail(ANONYMOUS, [call, reply]))];
}

const ANONYMOUS: InstanceVerdict = { ...EMPTY_RUN, isUnnamed: true };
