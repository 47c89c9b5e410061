/** Restates the first violation of a run with what the call tree shows, and points it at a line of code. */
import { joined, sentence, showAsIs, showCodeName, type ShownText } from '../../../../core/base/secrets/index.ts';
import { messagesIn, type Contract } from '../../../../core/contract/index.ts';
import type { InstanceVerdict, Violation } from '../../../../core/verdict/index.ts';
import { describeViolation, nameArrow } from '../../../../core/checker/violations/messages.ts';
import { callSiteOf, definitionOf, endOf, hasFailed, isSameSite, startOf } from '../call-tree.ts';
import { callsFor, type DrawnCall, type Step } from '../cut/run.ts';
import { fragmentsAround } from '../diagram/fragments.ts';
import { ancestorsOf, layersOf, type Layer } from '../diagram/layers.ts';
import { receiversOf } from '../resolve/callees.ts';
import { namesOf } from '../resolve/names.ts';
import { awaitFaultOf, overtakenCalls } from './awaits.ts';
import { violatedAt, type CheckedRun } from './checked-run.ts';

type Checked = Pick<CheckedRun, 'run' | 'taken'>;

/** A violation, with the step at which the engine noticed it and the layer of its arrow. */
interface Noticed extends Checked {
  readonly contract: Contract;
  readonly violation: Violation;
  readonly step: Step | undefined;
  readonly layer: Layer | undefined;
}

/** The first of these that returns a violation replaces the engine's. */
const RESTATEMENTS: readonly ((noticed: Noticed) => Violation | undefined)[] = [
  asDoubledCall,
  asUnfinishedIteration,
  asWrongEnd,
  withReplacements,
];

const NAMED_MAX = 3;

/** The line to look at is where the wrong call was made, or else the function that left out a call. */
export function explained(contract: Contract, checked: Checked, instance: InstanceVerdict): InstanceVerdict {
  const [first, ...later] = instance.violations;
  if (first === undefined) return instance;
  const unawaited = unawaitedCause(contract, checked, first);
  if (unawaited !== undefined) {
    const fault = awaitFaultOf(contract, checked, unawaited);
    return violatedAt(
      unawaited.node,
      { ...fault, topic: first.topic, text: sentence`${fault.text}: ${first.text}` },
      instance,
    );
  }
  const noticed = noticedOf(contract, checked, first);
  const restatement = RESTATEMENTS.reduce<Violation | undefined>(
    (found, restate) => found ?? restate(noticed),
    undefined,
  );
  const violation = restatement === undefined ? first : { ...restatement, topic: undefined };
  const site = siteOf(noticedOf(contract, checked, violation));
  return { ...instance, violations: [violation, ...later], ...(site && { codeSites: [site] }) };
}

function noticedOf(contract: Contract, checked: Checked, violation: Violation): Noticed {
  const { seq, kind } = violation.event ?? {};
  const step = checked.run.steps.find(({ position, isEnd }) => position === seq && isEnd === (kind === 'reply'));
  return { ...checked, contract, violation, step, layer: layerOfArrow(contract, violation.arrow) };
}

const layerOfArrow = (contract: Contract, arrow: number | null): Layer | undefined =>
  [...layersOf(contract).values()].find(({ drawn }) => drawn.index === arrow);

function siteOf({ run, violation, step, layer }: Noticed): ReturnType<typeof callSiteOf> {
  const blamed = violation.kind === 'missing' ? undefined : step;
  if (blamed?.isEnd === false) return callSiteOf(blamed.call.node);
  const { node } = blamed?.call ?? callsFor(run, layer?.parent).at(-1) ?? run.first;
  return definitionOf(node) ?? callSiteOf(node);
}

/** The call that its caller did not wait for, if what came too late is its reply or a call inside it. */
function unawaitedCause(contract: Contract, checked: Checked, { kind, mustFollow }: Violation): DrawnCall | undefined {
  if (kind !== 'out-of-order') return undefined;
  const around = ancestorsOf(contract, layerOfArrow(contract, mustFollow)?.message.index);
  return overtakenCalls(contract, checked).find((call) => around.some((one) => one === checked.taken.get(call)));
}

/** The latest earlier call of the same arrow that the same call made, if it had ended. */
function previousOf({ run, step }: Noticed): DrawnCall | undefined {
  if (step?.isEnd !== false || step.call.isOptional) return undefined;
  const { node, sender, messages } = step.call;
  const earlier = run.calls.filter((one) => one.sender === sender && startOf(one.node) < startOf(node));
  const previous = earlier.findLast((one) => one.messages.join() === messages.join());
  return previous && endOf(previous.node) < startOf(node) ? previous : undefined;
}

function restated({ contract }: Noticed, violation: Violation): Violation {
  return { ...violation, text: describeViolation({ ...violation, text: '' }, contract.drawn) };
}

/**
 * In a loop, the engine may take a doubled call for the start of another iteration, with the arrows in between missing.
 * The call tree shows that both calls were made inside one enclosing call.
 */
function asDoubledCall(noticed: Noticed): Violation | undefined {
  const { contract, violation } = noticed;
  const [only, another] = previousOf(noticed)?.matches ?? [];
  if (violation.kind !== 'missing' || only === undefined || another !== undefined) return undefined;
  const { message, parent } = only.arrow;
  const mayRepeat = fragmentsAround(contract, message.index, parent).some(({ node }) => node.kind === 'loop');
  return mayRepeat
    ? undefined
    : restated(noticed, { ...violation, kind: 'repeated', arrow: message.drawn, mustFollow: null });
}

/** Calls that do not overlap are no parallel iterations. The same line runs again in the next one, and another line doubles the call. */
function asUnfinishedIteration(noticed: Noticed): Violation | undefined {
  const { contract, violation, step, layer } = noticed;
  const previous = previousOf(noticed);
  const [pending] = violation.expected;
  if (violation.kind !== 'repeated' || previous === undefined || step === undefined || layer === undefined)
    return undefined;
  const loop = fragmentsAround(contract, layer.message.index, layer.parent).findLast(
    ({ node }) => node.kind === 'loop',
  )?.node;
  if (loop?.kind !== 'loop' || loop.max !== null || pending === undefined) return undefined;
  // After a `break`, the pending arrow is below the loop, so no iteration has left it out.
  if (!messagesIn(loop).some((one) => contract.messages[one]?.drawn === pending)) return undefined;
  const [own, other] = [violation.arrow, pending].map((arrow) => nameArrow(contract.drawn, arrow));
  return isSameSite(previous.node, step.call.node)
    ? {
        ...violation,
        kind: 'missing',
        arrow: pending,
        text: sentence`${other} was left out of an iteration: ${own} happened again without it`,
      }
    : { ...violation, text: sentence`${own} happened again before ${other}, in the same iteration` };
}

/** A function has no status. It returns or throws. */
function asWrongEnd({ contract, violation, step }: Noticed): Violation | undefined {
  const node = step?.call.node;
  if (violation.kind !== 'wrong-status' || node?.call.role !== 'function') return undefined;
  const end = hasFailed(node)
    ? sentence`threw ${node.end && showCodeName(node.end.event)}`
    : sentence`returned without an error`;
  return {
    ...violation,
    text: sentence`${showCodeName(node.start.event)} ${end}, where the diagram has ${nameArrow(contract.drawn, violation.arrow)}`,
  };
}

/** A missing call gets the participant that made it instead, or else the calls that may have replaced it. */
function withReplacements(noticed: Noticed): Violation | undefined {
  const { run, violation, layer } = noticed;
  if (violation.kind !== 'missing' || layer === undefined) return undefined;
  // In a loop, another iteration may have the call.
  const isElsewhere = run.calls.some(
    ({ messages, isOptional }) => !isOptional && messages.includes(layer.message.index),
  );
  const text = isElsewhere
    ? showAsIs(violation.text.replace(' never happened', ' did not happen here'))
    : violation.text;
  return {
    ...violation,
    text: sentence`${text}${equalArrowsText(noticed, layer)}${otherSenderText(noticed, layer) ?? replacementsText(noticed, layer)}`,
  };
}

/** If one line of code makes the calls of several equal arrows, only another call between them shows which is missing. */
function equalArrowsText({ contract, taken }: Noticed, { message, parent }: Layer): ShownText {
  const layers = layersOf(contract);
  const above = [...taken]
    .filter(([, one]) => one < message.index && layers.get(one)?.parent === parent)
    .sort(([, one], [, other]) => one - other);
  const equal = above
    .slice(above.findLastIndex(([call]) => call.messages.length === 1) + 1)
    .filter(([call]) => call.messages.includes(message.index) && !call.isOptional);
  const alike = equal.filter(([call]) => equal.some(([other]) => other !== call && isSameSite(call.node, other.node)));
  const lines = [...new Set(alike.map(([, one]) => layers.get(one)?.drawn.line))];
  return lines.length < 2
    ? ''
    : sentence`; the same code makes the calls of lines ${joined(
        lines.map((line) => sentence`${line}`),
        ', ',
      )}, so the missing call may be one of those`;
}

function otherSenderText({ contract, run }: Noticed, { message, drawn }: Layer): ShownText | undefined {
  const [sender] = otherSendersOf(run).filter(({ arrow }) => arrow === message.drawn);
  return (
    sender &&
    sentence`; it was made by ${showAsIs(contract.lifelines[sender.lifeline]?.label)}, not by ${showAsIs(drawn.from)}`
  );
}

/** The named calls of a run that another participant made than the one that is drawn. */
export function otherSendersOf({ undrawn, entry }: Checked['run']): { arrow: number; lifeline: number }[] {
  return undrawn.flatMap(({ resolved, from, isRecursion }) =>
    resolved.matches
      .filter(({ fit, arrow }) => fit === 'exact' && entry.scope.has(arrow.message.index) && !isRecursion)
      .flatMap(({ arrow: { message } }) =>
        from === null || [message.from, message.to].includes(from) ? [] : { arrow: message.drawn, lifeline: from },
      ),
  );
}

function replacementsText({ contract, run }: Noticed, { kind, message }: Layer): ShownText {
  const others = run.undrawn.filter(
    ({ resolved, from, sender }) =>
      sender !== undefined && from === message.from && receiversOf(resolved.callee).some((to) => to === message.to),
  );
  const names = [...new Set(others.map(({ resolved }) => showCodeName(resolved.node.start.event)))].slice(0, NAMED_MAX);
  const isNamed = kind === 'call' && namesOf(contract, message).certain.length > 0;
  return isNamed && names.length > 0
    ? sentence`; undrawn calls between these participants: ${joined(names, ', ')}`
    : '';
}
