/** Points a violation at the code that caused it. */
import { messagesIn, nodesOf } from '../../../diagrams/contract/index.ts';
import type { CodeSite } from '../../../traces/trace/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import { quote } from '../violations/excerpt.ts';
import { describeViolation, nameArrow } from '../violations/messages.ts';
import { hasFailed, type CallNode } from './call-tree.ts';
import type { CallDiagram } from './diagram.ts';
import type { DrawnCall, Run } from './steps.ts';

const NAMED_MAX = 3;

/**
 * Adds the line to look at: where the wrong call was made, or else the function that left out a call. A missing call
 * also gets the names of the calls that may have replaced it.
 */
export function withCodeSite(instance: InstanceVerdict, run: Run, diagram: CallDiagram): InstanceVerdict {
  const [first, ...later] = instance.violations;
  if (first === undefined) return instance;
  const violation = asRepeated(first, run, diagram) ?? first;
  const isMissing = violation.kind === 'missing';
  const blamed = isMissing ? undefined : run.steps.find(({ position }) => position === violation.event?.seq);
  const { index = -1, from, to } = diagram.contract.messages.find(({ drawn }) => drawn === violation.arrow) ?? {};
  const parent = diagram.layers.get(index)?.parent ?? -1;
  const sender = run.calls.findLast(({ messages }) => messages.includes(parent)) ?? run.calls[0];
  const node = (blamed?.call ?? sender)?.node;
  const places = blamed?.isEnd === false ? (['call', 'definition'] as const) : (['definition', 'call'] as const);
  const site = places.map((place) => siteOf(node, place)).find((one) => one !== undefined);
  const undrawn = isMissing && diagram.arrows.get(index)?.kind === 'named' ? run.undrawn : [];
  const others = [
    ...new Set(undrawn.flatMap((one) => (one.from === from && one.to === to ? one.node.start.event.label : []))),
  ];
  const hint =
    others.length === 0 ? '' : `; undrawn calls between these participants: ${others.slice(0, NAMED_MAX).join(', ')}`;
  // In a loop, another iteration may have the call.
  const isElsewhere =
    isMissing && run.calls.some(({ messages, isOptional }) => !isOptional && messages.includes(index));
  const text =
    violation.kind === 'wrong-status' && node?.call.role === 'function'
      ? endText(node, nameArrow(diagram.contract.drawn, violation.arrow))
      : (isElsewhere ? violation.text.replace(' never happened', ' did not happen here') : violation.text) + hint;
  return { ...instance, violations: [{ ...violation, text }, ...later], ...(site && { codeSites: [site] }) };
}

/**
 * In a loop, the monitor may take a doubled call for the start of another iteration, with the arrows in between missing.
 * The recording shows that both calls were made inside one enclosing call.
 */
function asRepeated(violation: Violation, run: Run, { contract, layers }: CallDiagram): Violation | undefined {
  const step = run.steps.find(({ position }) => position === violation.event?.seq);
  if (violation.kind !== 'missing' || step === undefined || step.isEnd || step.call.isOptional) return undefined;
  const { sender, messages } = step.call;
  const [message = -1, another] = messages;
  const first = run.calls.find((one) => one.sender === sender && one.messages.includes(message));
  const parent = layers.get(message)?.parent ?? -1;
  const mayRepeat = nodesOf(contract.term).some((node) => {
    const inside = node.kind === 'loop' ? messagesIn(node) : [];
    return inside.includes(message) && !inside.includes(parent);
  });
  if (first === step.call || another !== undefined || mayRepeat) return undefined;
  const arrow = contract.messages[message]?.drawn ?? null;
  const repeated = { ...violation, kind: 'repeated', arrow, mustFollow: null, text: '' } as const;
  return { ...repeated, text: describeViolation(repeated, contract.drawn) };
}

/** A call that breaks a rule, although the order of the arrows allows it. */
export interface Fault extends Pick<Violation, 'kind' | 'text'> {
  readonly call: DrawnCall;
}

/** The verdict of a run whose only violation is this call. */
export function violatedAt(
  node: CallNode,
  violation: Pick<Violation, 'kind' | 'arrow' | 'text'>,
  instance = emptyRun('violates'),
): InstanceVerdict {
  const event = quote(node.start);
  const site = siteOf(node, 'call') ?? siteOf(node, 'definition');
  return {
    ...instance,
    outcome: 'violates',
    violations: [{ ...violation, event, mustFollow: null, expected: [] }],
    excerpt: [{ event, arrow: violation.arrow, violating: true }],
    ...(site && { codeSites: [site] }),
  };
}

/** A run without events. */
export const emptyRun = (outcome: InstanceVerdict['outcome']): InstanceVerdict => ({
  ...{ key: {}, run: 1, outcome, events: 0 },
  ...{ violations: [], expected: [], excerpt: [], taken: {} },
});

/** A function has no status. It returns or throws. */
function endText(node: CallNode, arrow: string): string {
  const end = hasFailed(node) ? `threw ${node.end?.event.label}` : 'returned without an error';
  return `${node.start.event.label} ${end}, where the diagram has ${arrow}`;
}

/** Where a call was made, or where its function is defined. For a request, that is the first function inside it. */
export function siteOf(node: CallNode | undefined, place: 'call' | 'definition'): CodeSite | undefined {
  if (node === undefined) return undefined;
  const { call, start, children } = node;
  const [file, line] = place === 'call' ? [call.callerFile, call.callerLine] : [call.file, call.line];
  if (file === undefined) return call.role === 'request' ? siteOf(children[0], 'definition') : undefined;
  return { service: start.event.to, span: start.event.label, location: [file, line ?? []].flat().join(':') };
}
