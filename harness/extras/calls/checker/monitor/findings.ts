/** Adds what the order of a run's arrows cannot show: missing `await`s, ignored errors and gaps in the recording. */
import { sentence, showAsIs, type ShownText } from '../../../../core/base/secrets/index.ts';
import type { PathKind } from '../../../../core/contract/index.ts';
import { type InstanceVerdict, type Violation, type Note } from '../../../../core/verdict/index.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import { callsFor, type DrawnCall } from '../cut/run.ts';
import { ancestorsOf } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { CallArrow } from '../resolve/arrows.ts';
import { foldIdentifier } from '../resolve/names.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { unawaitedCalls } from './awaits.ts';
import { inconclusive, violatedAt, type CheckedRun, type Fault } from './checked-run.ts';
import { arrowSubjects } from '../../../../core/checker/summary/arrow-names.ts';

/** A run with the findings applied. */
export interface FinishedRun extends CheckedRun {
  /** The findings that the binding does not make violations. */
  readonly warnings: readonly Note[];
}

interface Finding {
  readonly call: DrawnCall;
  readonly fault: Fault;
  /** The kind of its note. Undefined if it is a violation. */
  readonly rule: 'unawaited-call' | 'undrawn-error' | undefined;
  /** The kind of a run that has it. Going on after an error is a path that the lock can accept. */
  readonly path: PathKind;
}

/** A missing `await` is a violation on any path. The calls that were open when an error ended the run are no findings. */
export function withFindings(resolution: Resolution, checked: CheckedRun): FinishedRun {
  const { gap } = checked.run.root.call;
  if (gap !== undefined)
    return {
      ...checked,
      kind: 'differs',
      instance: inconclusive({ kind: 'missing-evidence', text: gap }),
      prefix: undefined,
      warnings: [],
    };
  const own = (one: InstanceVerdict): InstanceVerdict => withoutInnerEntry(resolution, checked, one);
  const prefix =
    checked.prefix && own({ ...checked.prefix, outcome: 'conforms', violations: [], expected: [], excerpt: [] });
  if (checked.instance === undefined) return { ...checked, prefix, warnings: [] };
  const instance = withoutUnfollowed(resolution, checked, own(checked.instance));
  if (checked.kind === 'differs' || instance.outcome === 'inconclusive')
    return { ...checked, kind: 'differs', instance, prefix: undefined, warnings: [] };
  return applied(resolution, { ...checked, prefix }, instance);
}

function applied(resolution: Resolution, checked: CheckedRun, instance: InstanceVerdict): FinishedRun {
  const follows = checked.kind === 'follows';
  const findings = follows || resolution.policy.allowsOtherPaths ? findingsOf(resolution, checked) : [];
  const warnings = (follows ? findings : []).flatMap(({ fault: { text, arrow }, rule }): Note[] =>
    rule === undefined
      ? []
      : [{ kind: rule, text, subjects: arrowSubjects(resolution.contract, [arrow ?? []].flat()) }],
  );
  const finding = findings.find(({ rule }) => rule === undefined);
  if (finding === undefined) return { ...checked, instance, warnings };
  const keepsViolation = !follows && finding.path === 'skips';
  const violated = keepsViolation ? instance : violatedAt(finding.call.node, finding.fault, checked.prefix ?? instance);
  return { ...checked, kind: finding.path, instance: violated, prefix: undefined, warnings };
}

function findingsOf(resolution: Resolution, checked: CheckedRun): Finding[] {
  const { contract, arrows } = resolution;
  const calls = [...checked.taken].reverse().flatMap(([call, message]) => {
    const arrow = arrows.get(message);
    return arrow === undefined ? [] : { call, arrow };
  });
  const each = (
    problemOf: (call: DrawnCall, arrow: CallArrow) => ShownText | undefined,
    kind: Fault['kind'],
  ): Pick<Finding, 'call' | 'fault'>[] =>
    calls.flatMap(({ call, arrow }) => {
      const problem = problemOf(call, arrow);
      const { index } = arrow.drawn;
      return problem === undefined
        ? []
        : { call, fault: { kind, arrow: index, text: sentence`${nameArrow(contract.drawn, index)} ${problem}` } };
    });
  const ignoredError = (call: DrawnCall, { message }: CallArrow): ShownText | undefined =>
    checked.undrawnFailures.includes(call) && message.mayFail === undefined ? IGNORED_ERROR : undefined;
  const certain = [...each((call, arrow) => missingPart(checked, call, arrow), 'missing'), ...each(unsent, 'missing')];
  return [
    ...certain.map((found): Finding => ({ ...found, rule: undefined, path: 'differs' })),
    ...unawaitedCalls(contract, checked).map(({ call, isCertain, ...fault }): Finding => ({
      call,
      fault,
      rule: isCertain || contract.unawaited === 'violate' ? undefined : 'unawaited-call',
      path: 'differs',
    })),
    ...each(ignoredError, 'wrong-status').map((found): Finding => ({
      call: found.call,
      fault: { ...found.fault, topic: 'ignored-error' },
      rule: contract.errors === 'violate' ? undefined : 'undrawn-error',
      path: 'skips',
    })),
  ];
}

const IGNORED_ERROR = sentence`failed and the run went on, but the diagram draws no error for it`;

const unsent = ({ node, sender }: DrawnCall): ShownText | undefined =>
  sender !== undefined && node.call.isUnsent === true
    ? sentence`was never sent: it is lazy, and nothing awaited it`
    : undefined;

/** A label that lists several calls needs each of them. */
function missingPart({ run }: CheckedRun, call: DrawnCall, { parts, message }: CallArrow): ShownText | undefined {
  if (parts.length < 2 || call === run.first || run.failures.length > 0) return undefined;
  const made = callsFor(run, message.index).map(({ resolved }) => resolved.callee.name);
  const part = parts.find((name) => !made.includes(foldIdentifier(name)));
  return part === undefined ? undefined : sentence`happened without ${showAsIs(part)}()`;
}

/** A test that calls an inner layer takes the place of its drawn caller, so it does not check that caller's arrow. */
function withoutInnerEntry({ contract }: Resolution, { run }: CheckedRun, instance: InstanceVerdict): InstanceVerdict {
  const { arrow, isFromOutside } = run.entry;
  if (arrow === undefined || isFromOutside) return instance;
  const own = [arrow, ...repliesOf(contract, arrow.message.index)].map(({ drawn }) => String(drawn.index));
  return {
    ...instance,
    taken: Object.fromEntries(Object.entries(instance.taken).filter(([one]) => !own.includes(one))),
  };
}

/** A call that the recorder could not follow is not known to be missing, and neither are the arrows inside it. */
function withoutUnfollowed({ contract }: Resolution, { run }: CheckedRun, instance: InstanceVerdict): InstanceVerdict {
  const reasonFor = ({ kind, arrow }: Violation): string | undefined => {
    const index = contract.messages.find(({ drawn }) => drawn === arrow)?.index;
    const unseen = [index, ...ancestorsOf(contract, index).filter((one) => callsFor(run, one).length === 0)];
    const gaps = kind === 'missing' ? [...run.calls, ...run.undrawn].map(({ resolved }) => resolved) : [];
    return gaps.find(({ unfollowed }) => unfollowed.some(({ message }) => unseen.includes(message.index)))?.node.call
      .unfollowedReason;
  };
  const [reason] = instance.violations.flatMap((violation) => reasonFor(violation) ?? []);
  if (reason === undefined) return instance;
  const violations = instance.violations.filter((violation) => reasonFor(violation) === undefined);
  return violations.length === 0
    ? inconclusive({ kind: 'missing-evidence', text: reason })
    : { ...instance, violations };
}
