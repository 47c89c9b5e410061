/** The findings of a run that the order of its arrows cannot show: missing `await`s, ignored errors and gaps. */
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { ResultBuilder } from '../results/result-builder.ts';
import { nameArrow } from '../violations/messages.ts';
import { callsIn } from './call-tree.ts';
import { inconclusive, type CheckedRun } from './check-run.ts';
import { violatedAt, type Fault } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { addWarning } from './facts.ts';
import { ancestorsOf } from './layers.ts';
import { foldIdentifier } from './names.ts';
import { overlapping } from './overlapping.ts';

interface Finding extends Fault {
  /** The binding rule that makes it a violation, and whether the binding has that rule. */
  readonly rule: string;
  readonly isViolation: boolean;
}

/** The verdict of a run. Findings that the binding does not make violations become warnings in `builder`. */
export function reviewRun(
  diagram: CallDiagram,
  checked: CheckedRun,
  { gap, builder }: { readonly gap: string | undefined; readonly builder: ResultBuilder },
): InstanceVerdict {
  if (checked.instance === undefined || gap !== undefined) return inconclusive(gap ?? '');
  const instance = withoutInnerEntry(diagram, checked, checked.instance);
  if (instance.outcome !== 'conforms') return withoutUnfollowed(diagram, checked, instance);
  const findings = [
    ...missingParts(diagram, checked),
    ...unawaitedCalls(diagram, checked),
    ...ignoredErrors(diagram, checked),
  ];
  for (const { text, rule, isViolation } of findings)
    if (!isViolation) addWarning(builder, `${text}; to make this a violation, set ${rule} in the binding`, true);
  const finding = findings.find(({ isViolation }) => isViolation);
  if (finding === undefined) return instance;
  const { call, kind, text } = finding;
  const arrow = diagram.contract.messages[checked.taken.get(call) ?? -1]?.drawn ?? null;
  return violatedAt(call.node, { kind, arrow, text }, instance);
}

/** A test that calls an inner layer takes the place of its drawn caller, so it does not check that caller's arrow. */
function withoutInnerEntry(
  { contract, returns }: CallDiagram,
  { run }: CheckedRun,
  instance: InstanceVerdict,
): InstanceVerdict {
  const { arrow, isFromOutside } = run.entry;
  if (arrow === undefined || isFromOutside) return instance;
  const own = [arrow.message.index, ...(returns.get(arrow.message.index) ?? []).map(({ message }) => message)];
  const arrows = own.map((message) => String(contract.messages[message]?.drawn));
  return {
    ...instance,
    taken: Object.fromEntries(Object.entries(instance.taken).filter(([one]) => !arrows.includes(one))),
  };
}

/** A call that the recorder could not follow is not known to be missing, and neither are the arrows inside it. */
function withoutUnfollowed(diagram: CallDiagram, { run }: CheckedRun, instance: InstanceVerdict): InstanceVerdict {
  const gaps = run.calls.slice(0, 1).flatMap(({ node }) => callsIn(node).filter(({ call }) => call.unfollowed));
  const reasonFor = ({ kind, arrow }: Violation): string | undefined => {
    const { index = -1 } = diagram.contract.messages.find(({ drawn }) => drawn === arrow) ?? {};
    const names = [index, ...ancestorsOf(diagram.layers, index)].flatMap((one) => diagram.arrows.get(one)?.names ?? []);
    const seen = run.calls.flatMap(({ messages }) => (messages.includes(index) ? [] : messages));
    const unseen = names.filter((name) => !seen.some((one) => diagram.arrows.get(one)?.names.includes(name)));
    const gap = gaps.find(({ call }) => call.unfollowed?.some((name) => unseen.includes(foldIdentifier(name))));
    return kind === 'missing' ? gap?.call.unfollowedReason : undefined;
  };
  const [reason] = instance.violations.flatMap((violation) => reasonFor(violation) ?? []);
  if (reason === undefined) return instance;
  const violations = instance.violations.filter((violation) => reasonFor(violation) === undefined);
  return violations.length === 0 ? inconclusive(reason) : { ...instance, violations };
}

/** A label that lists several calls needs each of them. */
function missingParts({ contract, arrows, calleeOf }: CallDiagram, { run, taken }: CheckedRun): Finding[] {
  return [...taken].flatMap(([call, index]): Finding[] => {
    const { parts = [], message } = arrows.get(index) ?? {};
    if (message === undefined || parts.length < 2 || call.sender === undefined || run.failures.length > 0) return [];
    const part = parts.find((name) => !run.calls.some(({ node }) => calleeOf(node).name === foldIdentifier(name)));
    const text = `${nameArrow(contract.drawn, message.drawn)} happened without ${part}()`;
    return part === undefined ? [] : [{ call, kind: 'missing', text, rule: '', isViolation: true }];
  });
}

/** The calls that their senders should have waited for, the earliest first. */
function unawaitedCalls({ contract, returns }: CallDiagram, { taken }: CheckedRun): Finding[] {
  const calls = [...taken].sort(([one], [other]) => one.node.start.event.seq - other.node.start.event.seq);
  return calls.flatMap(([call, index], position): Finding[] => {
    const { node, sender } = call;
    const message = contract.messages[index];
    if (message === undefined || sender === undefined || node.call.callerFile === undefined) return [];
    const finding = (problem: string, isCertain: boolean, kind: Finding['kind'] = 'out-of-order'): Finding[] => {
      const text = `${nameArrow(contract.drawn, message.drawn)} ${problem}`;
      const isViolation = isCertain || contract.unawaited === 'violate';
      return [{ call, kind, text, rule: 'unawaited: violate', isViolation }];
    };
    if (node.call.isUnsent === true)
      return finding('was never sent: it is lazy, and nothing awaited it', true, 'missing');
    if (contract.unawaited === 'allow' || message.oneWay === true) return [];
    if (contract.drawn[message.drawn]?.style !== 'solid') return [];
    const concurrent = overlapping(contract).flatMap((group) => (group.includes(index) ? group : []));
    const hasReply = returns.has(index);
    // The calls of a self-arrow or of a callback, as in `transaction(callback)`, are made while the call is open. So are
    // those that are drawn above its reply.
    const hasCallsInside = hasReply || message.from === message.to || node.call.ranCallback === true;
    const from = (hasCallsInside ? node.end : node.start)?.event.seq ?? Infinity;
    const next = firstAfter(
      calls,
      position,
      ([one, its]) => one.sender === sender && one.node.start.event.seq > from && !concurrent.includes(its),
    );
    const goesOn = [next?.[0].node.start, sender.node.end].flatMap((step) => step?.event ?? []);
    const { isUnawaited, awaitedAfterMs = -Infinity } = node.call;
    const awaitedMs = isUnawaited === true ? Infinity : (node.start.event.time ?? 0) + awaitedAfterMs;
    const waitsFor = concurrent.length > 0 ? [sender.node.end?.event ?? []].flat() : goesOn;
    if (!hasReply && waitsFor.some(({ seq }) => seq < (node.end?.event.seq ?? Infinity)))
      return finding('had not returned when its caller went on, as if an await were missing', false);
    return goesOn.some(({ time = 0 }) => time < awaitedMs)
      ? finding('had not been awaited when its caller went on', hasReply)
      : [];
  });
}

function firstAfter<T>(items: readonly T[], position: number, test: (item: T) => boolean): T | undefined {
  for (let at = position + 1, item = items[at]; item !== undefined; item = items[++at]) if (test(item)) return item;
  return undefined;
}

function ignoredErrors({ contract }: CallDiagram, { undrawnFailures, taken }: CheckedRun): Finding[] {
  return undrawnFailures.flatMap((call): Finding[] => {
    const message = contract.messages[taken.get(call) ?? -1];
    if (message === undefined || message.mayFail !== undefined) return [];
    const text = `${nameArrow(contract.drawn, message.drawn)} failed and the run went on, but the diagram draws no error for it`;
    return [{ call, kind: 'wrong-status', text, rule: 'errors: violate', isViolation: contract.errors === 'violate' }];
  });
}
