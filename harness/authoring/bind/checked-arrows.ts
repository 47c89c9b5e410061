/** Completes an inferred binding: names its scenario, lists the arrows that the sample checked, and measures its strength. */
import { compileContract, contractForAuditLog } from '../../sources/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { checkCalls } from '../../checking/driver/index.ts';
import { checkRuns, strengthOf, type Strength } from '../strength/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { checkedCalls, checkedLines } from './checked-list.ts';
import type { Bound } from './scenarios.ts';
import { compileLines, describeSample, sampleCheckOf } from './verify.ts';
import { scalar } from './yaml-text.ts';
import { withSettlingComments } from './settling-comments.ts';

/** A binding that is ready to be written. It has no strength if the sample matches nothing. */
export interface Completed extends Bound {
  readonly measure?: () => Strength;
}

/** A contract, and its verdict on recorded calls. */
export interface Judged {
  readonly contract: Contract;
  readonly verdict: SpecVerdict | undefined;
}

/** Checks recorded calls against all diagrams at once, since a run may belong to another diagram of its entry point. */
export function judgeTogether(diagrams: readonly (Bound | Contract)[], trace: Trace): Judged[] {
  const contracts = diagrams.map((one) =>
    'diagram' in one
      ? (compileLines(one.diagram, [one.binding.text, 'checked: []']) ?? compileContract(one.diagram, []).value)
      : { lock: {}, ...one },
  );
  const verdicts = checkCalls(contracts, trace, { timelines: true });
  return contracts.map((contract, at) => ({ contract, verdict: verdicts?.[at] }));
}

/** Where a binding goes. */
export interface Completion {
  /** The file has other diagrams, so the binding must name its own. */
  readonly isOneOfSeveral: boolean;
  /** The verdict from `judgeTogether`. */
  readonly ofCalls?: SpecVerdict | undefined;
  /** A verdict on recorded calls gets an entry in the lock. */
  readonly writesLock: boolean;
}

/**
 * `binding` must not name its diagram yet. It gets the list `checked` unless the lock has those calls, so that a later
 * run that checks fewer does not pass.
 */
export const completeBinding = (bound: Bound, trace: Trace, completion: Completion): Completed => {
  const completed = withCheckedList(bound, trace, completion);
  return { ...completed, binding: withSettlingComments(completed, trace) };
};

function withCheckedList(
  { diagram, binding }: Bound,
  trace: Trace,
  { isOneOfSeveral, ofCalls, writesLock }: Completion,
): Completed {
  const text = withHead({ diagram, binding }, trace, isOneOfSeveral);
  const contract = contractToList(diagram, text, trace);
  const verdict = contract && (ofCalls ?? checkRuns(contract, trace));
  if (contract === null || verdict === null) return { diagram, binding: { ...binding, text } };
  const calls = checkedCalls(verdict);
  const sample = sampleCheckOf(verdict);
  const updated = text.replace(describeSample(binding.sample ?? sample), describeSample(sample));
  // An empty list lets a scenario stay untested, but says nothing about a whole diagram.
  if (calls.length === 0 && (diagram.scenario?.whole ?? diagram) === diagram)
    return {
      diagram,
      binding: ofCalls?.isOfCalls === true ? { ...binding, text: updated, sample } : { ...binding, text },
    };
  const lines = checkedLines(diagram, calls);
  const isInLock = writesLock && verdict.paths !== undefined && calls.length > 0;
  return {
    diagram,
    binding: { ...binding, text: isInLock ? updated : `${updated}${lines.join('\n')}\n`, sample },
    measure: () => strengthOf(diagram, compileLines(diagram, [text, ...lines]) ?? contract, trace, verdict),
  };
}

/** The text of a binding with the lines that name its diagram and scenario. */
function withHead({ diagram, binding }: Bound, trace: Trace, isOneOfSeveral: boolean): string {
  const { whole = diagram, own = [] } = diagram.scenario ?? {};
  const head = [
    ...(isOneOfSeveral ? [`diagram: ${scalar(whole.name)}`] : []),
    ...own.map((key) => `scenario: ${scalar(key)}`),
  ];
  // Without spans, `closed` applies to the whole trace, so it would forbid the writes of the other scenarios.
  const isOpen = whole !== diagram && trace.events[0]?.event.span === undefined;
  return (isOpen ? binding.text.replace(/^closed: .*\n/mu, '') : binding.text).replace(
    /^(?:#.*\n)?/u,
    (title) => title + head.map((line) => `${line}\n`).join(''),
  );
}

/** Null if the binding gets no list of checked arrows. Those of an operator's diagram depend on the audit log, and a `line` says it already. */
function contractToList(diagram: Bound['diagram'], text: string, trace: Trace): Contract | null {
  if (diagram.dialect === 'steps' || (trace.lines ?? contractForAuditLog(diagram, trace)) !== undefined) return null;
  return compileLines(diagram, [text, 'checked: []']);
}
