/** An outcome is read wherever it stands: a field may report a failure, another status, or another branch. */
import { countWhile } from '../../base/collections/index.ts';
import { partsOfName } from '../../base/words/index.ts';
import {
  callsOfReply,
  enclosingOperands,
  placeName,
  type Contract,
  type ContractMessage,
} from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { alarmsOf } from '../matching/failure-fields.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import {
  branchLabelsOf,
  isBranching,
  namesOfBranch,
  outcomesOf,
  type OutcomeField,
} from '../matching/outcome-fields.ts';
import { perContract } from '../matching/per-contract.ts';
import { testedFields } from '../matching/refusals.ts';
import { hasDrawnFields, undrawnFailureField } from '../matching/reply-texts.ts';
import { readStatus, statusFits } from '../matching/status.ts';
import { messageSubjects, messageText } from '../summary/arrow-names.ts';
import type { Counted } from '../summary/counted.ts';
import { drawsFailure, isInRetryLoop, showsFailure } from './drawn-failures.ts';
import { isSuspectReply } from './reply-fields.ts';

/** An event that has an outcome, one of the arrows that it matches, and the later events of its run. */
interface Step {
  readonly contract: Contract;
  readonly event: TraceEvent;
  readonly message: ContractMessage;
  readonly later: () => Later;
}

/** The messages that each event matches. */
type Later = IteratorObject<readonly number[], void>;

type Objection = Pick<Counted, 'kind' | 'key'>;

/** Warns of each field that speaks against every arrow which its event matches. */
export function warnOfOutcomes({ plan: { contract }, warnings }: FoundRuns, inside: readonly MatchedEvent[]): void {
  let laterOf: ReturnType<typeof laterEvents> | undefined;
  for (const matched of inside) {
    const { messages, sourced } = matched;
    const later = (): Later => (laterOf ??= laterEvents(contract, inside))(matched);
    for (const outcome of allOutcomesOf(contract, sourced.event, messages)) {
      const objections = messagesOf(contract, messages).map((message) =>
        objectionTo(outcome, { contract, event: sourced.event, message, later }),
      );
      const [first] = objections;
      if (first !== undefined && !objections.includes(undefined))
        warnings.add({ ...first, subjects: messageSubjects(contract, messages[0]) }, sourced);
    }
  }
}

/** Whether an event has an outcome that only the rest of its run may explain, or that speaks against an arrow. */
export const hasSuspectOutcome = (contract: Contract, event: TraceEvent, messages: readonly number[]): boolean =>
  isSuspectReply(contract, event) ||
  allOutcomesOf(contract, event, messages).some(
    (outcome) =>
      branchLabelsOf(contract).has(outcome.says) ||
      messagesOf(contract, messages).some((message) =>
        objectionTo(outcome, { contract, event, message, later: () => [].values() }),
      ),
  );

/** The rules for statuses and errors read only replies, and leave out an arrow with fields, such as `charged(orderId)`. */
const isReadAsReply = (event: TraceEvent, arrows: readonly ContractMessage[]): boolean =>
  event.span !== undefined || (event.kind === 'reply' && !arrows.some(hasDrawnFields));

/** The fields `error` and `success`, if the arrow is a reply with fields. */
const alarmsOn = (event: TraceEvent, arrows: readonly ContractMessage[]): readonly OutcomeField[] =>
  (arrows.some(hasDrawnFields) ? alarmsOf(event) : [])
    .filter(({ word }) => word === 'error' || word === 'false')
    .map(({ field }) => ({ field, says: '', isFailure: true }));

/** The status of a message that is not read as a reply is an outcome, unless it is its text. */
function allOutcomesOf(contract: Contract, event: TraceEvent, messages: readonly number[]): readonly OutcomeField[] {
  const arrows = messagesOf(contract, messages);
  const own = outcomesOf(event, branchLabelsOf(contract));
  if (isReadAsReply(event, arrows)) return own;
  const fields = [...own, ...alarmsOn(event, arrows).filter(({ field }) => !own.some((one) => one.field === field))];
  const status = readStatus(event)?.http ?? 0;
  const says = String(status);
  return status < 400 || event.label.includes(says) ? fields : [...fields, { field: 'status', says, isFailure: true }];
}

const messagesOf = ({ messages }: Contract, indexes: readonly number[]): ContractMessage[] =>
  indexes.flatMap((index) => messages[index] ?? []);

function objectionTo(outcome: OutcomeField, step: Step): Objection | undefined {
  const { contract, message } = step;
  if (testedFields(contract, { calls: callsOfReply(message), reply: message }).isRead(outcome.field)) return undefined;
  const objection = otherStatus(outcome, step) ?? undrawnFailure(outcome, step) ?? otherBranch(outcome, step);
  return (
    objection && {
      ...objection,
      key: `the field "${outcome.field}" of ${messageText(contract, message.index)} ${objection.key}`,
    }
  );
}

/** A recorded status of the event itself has been compared already. */
function otherStatus({ says, isFailure }: OutcomeField, { event, message: { match } }: Step): Objection | undefined {
  if (!/^\d{3}$/u.test(says) || readStatus(event) !== undefined) return undefined;
  if (statusFits(match, { ...event, status: Number(says) })) return undefined;
  return {
    kind: isFailure ? 'undrawn-error' : 'contradicted-label',
    key: `has the status ${says}, which is not the drawn one`,
  };
}

/** A failure is drawn if the arrow names one or draws the field, or if the run retries or takes a branch for it. */
function undrawnFailure({ field, isFailure }: OutcomeField, step: Step): Objection | undefined {
  const { contract, event, message } = step;
  if (!isFailure || isReportedElsewhere(step) || drawsFailure(contract, message)) return undefined;
  const drawnFields = partsOfName(String(contract.drawn[message.drawn]?.text).replace(/^[^({]*/u, '')).join(' ');
  if (event.kind !== 'reply' && drawnFields.includes(partsOfName(field).join(' '))) return undefined;
  const handles = (next: ContractMessage): boolean =>
    next === message ? isInRetryLoop(contract, message) : showsFailure(contract, next);
  const isHandled = step.later().some((messages) => messagesOf(contract, messages).some(handles));
  return isHandled ? undefined : { kind: 'undrawn-error', key: 'reports a failure, and the diagram shows none' };
}

/** `reply-fields.ts` reads the failures of spans, whose replies need no arrow. In Kubernetes, a crash is a situation. */
const isReportedElsewhere = ({ contract, event, message }: Step): boolean =>
  event.span !== undefined ||
  contract.isOfControlPlane === true ||
  (isReadAsReply(event, [message]) && readStatus(event)?.failed === true) ||
  undrawnFailureField(contract, message.index, event) !== undefined;

/** A branch, with the arrows at any depth of it and of its whole fragment. */
interface Branch {
  readonly names: readonly string[];
  readonly place: string;
  readonly own: readonly number[];
  readonly all: readonly number[];
}

const branchesOf = perContract((contract): readonly Branch[] => {
  const { fragments = [], messages } = contract;
  const operandsAround = enclosingOperands(fragments);
  const messagesIn = (part: object): number[] =>
    messages.flatMap(({ index, drawn }) =>
      operandsAround(drawn).some(({ fragment, operand }) => part === fragment || part === operand) ? index : [],
    );
  return fragments.filter(isBranching).flatMap((fragment) =>
    fragment.operands.map((operand) => ({
      names: namesOfBranch(operand.text),
      place: `"${operand.text}" (${placeName(contract, { file: fragment.file, line: operand.line })})`,
      own: messagesIn(operand),
      all: messagesIn(fragment),
    })),
  );
});

/** Only the nearest fragment with that label counts. If it is an earlier one, the run has already chosen. */
function otherBranch({ says }: OutcomeField, step: Step): Objection | undefined {
  const { contract, message } = step;
  const { drawn } = message;
  const branch = branchesOf(contract).find(
    ({ names, all }) => names.includes(says) && messagesOf(contract, all).some((one) => one.drawn >= drawn),
  );
  if (branch === undefined || takes(branch, step)) return undefined;
  return {
    kind: 'contradicted-label',
    key: `has the label of the branch ${branch.place}, which its run does not take`,
  };
}

/** The next arrow of the fragment decides. A later event of the same arrow, as in a retry, has its own outcome. */
function takes({ own, all }: Branch, { message: { index }, later }: Step): boolean {
  if (all.includes(index)) return own.includes(index);
  const next = later().find((messages) => [index, ...all].some((one) => messages.includes(one)));
  return next?.some((one) => [index, ...own].includes(one)) ?? own.length === 0;
}

/** So many later events are searched. If none explains an outcome, it blocks. */
const LATER_MAX = 10_000;

/** Looks up the events that follow one with its key or trace ID, up to the first arrow of the next run. */
function laterEvents({ key, messages }: Contract, inside: readonly MatchedEvent[]): (event: MatchedEvent) => Later {
  const runOf = ({ sourced, values }: MatchedEvent): unknown => values.get(String(key.at(-1))) ?? sourced.event.traceId;
  const runs = Map.groupBy(inside, runOf);
  return function* after(event) {
    const run = runs.get(runOf(event)) ?? [];
    const start = countWhile(run, ({ index }) => index <= event.index);
    for (const next of run.slice(start, start + LATER_MAX)) {
      yield next.messages;
      if (next.messages.some((one) => messages[one]?.drawn === messages[0]?.drawn)) return;
    }
  };
}
