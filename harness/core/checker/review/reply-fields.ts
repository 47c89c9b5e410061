/** Warns if the reply of a span or an exchange has a status of success and reports a failure in a field. */
import type { Contract, ContractMessage } from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { alarmsOf, claimsField, type Alarm } from '../matching/failure-fields.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { perContract } from '../matching/per-contract.ts';
import { undrawnAlarm } from '../matching/refusals.ts';
import { messageSubjects, messageText } from '../summary/arrow-names.ts';
import type { Findings } from '../summary/findings.ts';
import { isInRetryLoop, mayBeFailure, showsFailure } from './drawn-failures.ts';

/** Such a reply matches by its status alone, so only the rest of its run shows whether the failure is drawn. */
export function warnOfFailureFields(
  { events, warnings }: FoundRuns,
  { contract, instances }: Findings,
  eventsOf: (instance: InstanceVerdict) => readonly MatchedEvent[],
): void {
  const suspects = events.filter(({ event }) => isSuspectReply(contract, event));
  if (suspects.length === 0) return;
  const replies = new Map(suspects.map((reply) => [reply.event.replyTo, reply]));
  for (const instance of instances.filter(({ outcome }) => outcome === 'conforms')) {
    const run = { contract, instance, events: eventsOf(instance) };
    for (const call of run.events) {
      const reply = replies.get(call.sourced.event.id);
      const field = reply && undrawnField(run, call, reply);
      if (field === undefined) continue;
      const [message] = call.messages;
      const key = `${messageText(contract, message)} got a reply whose field "${field}" reports a failure, and the diagram shows none`;
      warnings.add({ key, kind: 'undrawn-error', subjects: messageSubjects(contract, message) }, reply);
    }
  }
}

/** Whether the successful reply of a span has a field that may speak against the diagram. */
export function isSuspectReply({ drawn }: Contract, event: TraceEvent): boolean {
  if (event.span === undefined || event.kind !== 'reply') return false;
  const matters = ({ field, word }: Alarm): boolean =>
    word !== undefined || drawn.some(({ text }) => claimsField(text, field));
  return alarmsOf(event).some(matters) && !isUnsuccessful(event);
}

interface Run {
  readonly contract: Contract;
  readonly instance: InstanceVerdict;
  readonly events: readonly MatchedEvent[];
}

function undrawnField(run: Run, call: MatchedEvent, reply: SourcedEvent): string | undefined {
  const { contract, instance, events } = run;
  const isTaken = ({ drawn }: ContractMessage): boolean => (instance.taken[drawn] ?? 0) > 0;
  const takenAs = (event: MatchedEvent | undefined): ContractMessage[] =>
    (event?.messages ?? []).flatMap((one) => contract.messages[one] ?? []).filter(isTaken);
  const [asked] = takenAs(call);
  if (asked === undefined || isRetried(run, call, asked)) return undefined;
  const own = takenAs(events.find(({ sourced }) => sourced.event.replyTo === reply.event.replyTo));
  const isDrawn =
    own.some((one) => mayBeFailure(contract, one)) ||
    failurePaths(contract).some((one) => one.drawn > asked.drawn && isTaken(one));
  return isDrawn ? undefined : undrawnAlarm(contract, reply.event, { calls: call.messages, reply: own[0] })?.field;
}

const isRetried = ({ contract, events }: Run, call: MatchedEvent, asked: ContractMessage): boolean =>
  isInRetryLoop(contract, asked) &&
  events.some((later) => later.index > call.index && later.messages.includes(asked.index));

const failurePaths = perContract((contract) => contract.messages.filter((message) => showsFailure(contract, message)));
