/** Describes the undrawn calls of a run as arrows that `update` could add. */
import { effectOfCall } from '../../../spans/conventions/index.ts';
import type { InstanceVerdict, NewStep } from '../../../../core/verdict/index.ts';
import { quote } from '../../../../core/checker/violations/excerpt.ts';
import { callSiteOf, hasBody, isFunctionCall, type CallNode } from '../call-tree.ts';
import type { Run } from '../cut/run.ts';
import type { ExtraCall } from '../monitor/binding-rules.ts';
import { receiversOf } from '../resolve/callees.ts';
import type { Resolution } from '../resolve/resolution.ts';
import type { FoundWrite } from './writes.ts';

/** An undrawn call under the name that the lock gives it, with the run that made it. */
export function stepOf(resolution: Resolution, { node, from, to }: ExtraCall, run: InstanceVerdict): NewStep {
  const { label } = node.start.event;
  const text = isFunctionCall(node) ? `${label}()` : label.replace(/(?<=\/)[^/]*\d[^/]*/gu, '{id}');
  const event = { ...quote(node.start), from: resolution.labelOf(from), to: resolution.labelOf(to) };
  return { text, event, location: callSiteOf(node)?.location, run };
}

/** The call with which the code of a participant sets off a write. */
export function stepToWrite(
  resolution: Resolution,
  { entry }: Run,
  { write, chain }: FoundWrite,
  run: InstanceVerdict,
): NewStep | undefined {
  const { to: from = entry.lifeline } = resolution.contract.messages.find(({ drawn }) => drawn === write.within) ?? {};
  const own = chain.findLastIndex(
    (node, at) => at === 0 || (hasBody(node) && resolution.calleeOf(node).owner === from),
  );
  const node = chain[own + 1];
  if (node === undefined) return undefined;
  const [to = -1] = receiversOf(resolution.calleeOf(node));
  const step = { ...stepOf(resolution, { node, from, to }, run), write: write.name };
  return to < 0 ? { ...step, event: { ...step.event, to: participantFor(node) } } : step;
}

/** Its class, its file, or else what its caller calls it. */
function participantFor({ call, start }: CallNode): string {
  const { file, owners = [], receiver = [] } = call;
  const names = file === undefined ? [receiver[0], effectOfCall(call, start.event)?.target] : [owners[0], stemOf(file)];
  return (names.find(Boolean) ?? 'outside').replace(/^[_#]+/u, '').replace(/\W+/gu, '_');
}

const stemOf = (file: string): string => file.replace(/^.*\/|\.\w+$/gu, '');
