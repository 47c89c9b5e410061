/** The findings of a run that the order of its arrows cannot show: missing `await`s, ignored errors and gaps. */
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { ResultBuilder } from '../results/result-builder.ts';
import { quote } from '../violations/excerpt.ts';
import { nameArrow } from '../violations/messages.ts';
import { nodesOf, messagesIn } from '../../../diagrams/contract/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { inconclusive, type CheckedRun } from './check-run.ts';
import { siteOf } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { addWarning } from './facts.ts';
import type { DrawnCall } from './steps.ts';

interface Finding {
  readonly call: DrawnCall;
  readonly kind: Violation['kind'];
  readonly text: string;
  /** The binding rule that makes it a violation, and whether the binding has that rule. */
  readonly rule: string;
  readonly isViolation: boolean;
}

/** The groups of messages that the diagram or the binding allows to overlap. */
export const overlapping = perContract(({ term, unordered }): readonly (readonly number[])[] => {
  const parallel = nodesOf(term).filter((node) => node.kind === 'par' || (node.kind === 'loop' && node.parallel));
  return [...parallel.map(messagesIn), ...unordered];
});

/** The verdict of a run. Findings that the binding does not make violations become warnings in `builder`. */
export function reviewRun(
  diagram: CallDiagram,
  checked: CheckedRun,
  { gap, builder }: { readonly gap: string | undefined; readonly builder: ResultBuilder },
): InstanceVerdict {
  if (checked.instance === undefined || gap !== undefined) return inconclusive(gap ?? '');
  const instance = withoutInnerEntry(diagram, checked, checked.instance);
  if (instance.outcome !== 'conforms') return instance;
  const findings = [...unawaitedCalls(diagram, checked), ...ignoredErrors(diagram, checked)];
  for (const { text, rule, isViolation } of findings)
    if (!isViolation) addWarning(builder, `${text}; to make this a violation, set ${rule} in the binding`, true);
  const finding = findings.find(({ isViolation }) => isViolation);
  if (finding === undefined) return instance;
  const { call, kind, text } = finding;
  const arrow = diagram.contract.messages[checked.taken.get(call) ?? -1]?.drawn ?? null;
  const event = quote(call.node.start);
  const site = siteOf(call.node, 'call');
  return {
    ...instance,
    outcome: 'violates',
    violations: [{ kind, arrow, event, mustFollow: null, expected: [], text }],
    excerpt: [{ event, arrow, violating: true }],
    ...(site && { codeSites: [site] }),
  };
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

/** The solid calls without a reply arrow that were still open when their sender made its next drawn call, or returned. */
function unawaitedCalls({ contract, returns }: CallDiagram, { taken }: CheckedRun): Finding[] {
  if (contract.unawaited === 'allow') return [];
  const findings: Finding[] = [];
  const nextCalls = new Map<DrawnCall | undefined, number>();
  for (const [call, index] of [...taken].sort(
    ([one], [other]) => other.node.start.event.seq - one.node.start.event.seq,
  )) {
    const { node, sender } = call;
    const message = contract.messages[index];
    // The calls of a callback, as in `transaction(callback)`, are made while the call is open.
    const mayOverlap = overlapping(contract).some((group) => group.includes(index));
    const next = mayOverlap || node.call.ranCallback === true ? undefined : nextCalls.get(sender);
    nextCalls.set(sender, node.start.event.seq);
    if (message === undefined || message.oneWay === true || message.from === message.to || returns.has(index)) continue;
    if (contract.drawn[message.drawn]?.style !== 'solid' || node.call.callerFile === undefined) continue;
    const goesOn = Math.min(next ?? Infinity, sender?.node.end?.event.seq ?? Infinity);
    if ((node.end?.event.seq ?? Infinity) <= goesOn) continue;
    const text = `${nameArrow(contract.drawn, message.drawn)} had not returned when its caller went on, as if an await were missing`;
    findings.push({
      call,
      kind: 'out-of-order',
      text,
      rule: 'unawaited: violate',
      isViolation: contract.unawaited === 'violate',
    });
  }
  return findings;
}

function ignoredErrors({ contract }: CallDiagram, { undrawnFailures, taken }: CheckedRun): Finding[] {
  return undrawnFailures.flatMap((call): Finding[] => {
    const message = contract.messages[taken.get(call) ?? -1];
    if (message === undefined || message.mayFail !== undefined) return [];
    const text = `${nameArrow(contract.drawn, message.drawn)} failed and the run went on, but the diagram draws no error for it`;
    return [{ call, kind: 'wrong-status', text, rule: 'errors: violate', isViolation: contract.errors === 'violate' }];
  });
}
