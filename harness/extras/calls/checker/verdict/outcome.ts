/** Decides whether the runs of all tests together have checked enough of the diagram for a pass. */
import { childrenOf, messagesIn, NEEDS_REVIEW, type Contract, type Node } from '../../../../core/contract/index.ts';
import { lockedCalls } from '../../lock-entries/index.ts';
import {
  decide,
  lostArrows,
  unsettledArrows,
  type ArrowVerdict,
  type Decision,
  type Finding,
  type PartialRun,
  type PlainKind,
} from '../../../../core/verdict/index.ts';
import { layersOf } from '../diagram/layers.ts';
import type { Comparison } from '../lock/compare.ts';
import { policyOf } from '../policy.ts';
import { notRunText } from './partial-run.ts';
import { isPlainlyUnreached, staleRouteText, type Facts } from './statuses.ts';

/** What is known after the last test. */
export interface Suite {
  readonly contract: Contract;
  readonly facts: Facts;
  readonly arrows: readonly ArrowVerdict[];
  readonly comparison: Comparison;
  readonly partialRun: PartialRun | undefined;
}

/** A suite without violations. `unreached` are the fewest arrows that its tests would still have to reach. */
interface Open extends Suite {
  readonly isVacuous: boolean;
  readonly unreached: readonly ArrowVerdict[];
}

/** The reason of a diagram of which a partial run has checked nothing. */
const LEFT_TO_OTHER_TESTS = 'the tests that follow this diagram did not run';

/** Each rule gives the text of its finding, if it applies. The most important comes first. */
const RULES: readonly (readonly [PlainKind, (suite: Open) => string | undefined])[] = [
  ['unreached', missingTests],
  ['unreached', unclearEdits],
  ['unreached', unlistedSteps],
  ['unused-evidence', unappliedRules],
  ['missing-evidence', unrecordedArrow],
  [
    'missing-evidence',
    ({ facts, arrows }) => facts.of('lost').find(() => arrows.some(({ status }) => status === 'unseen'))?.reason,
  ],
  ['tests-not-run', leftToOtherTests],
  ['needs-review', waitingForReview],
  ['unreached', unfinishedRuns],
  ['nothing-matched', nothingChecked],
  ['unreached', unreachedArrows],
  [
    'missing-evidence',
    (suite) =>
      isOnlyEntered(suite) ? 'the tests enter the diagram, but no call that is drawn inside was recognized' : undefined,
  ],
];

/** `ofRuns` is the worst outcome of the runs. */
export function outcomeOf(suite: Suite, ofRuns: Decision): Decision {
  const { outcome, finding } = ofRuns;
  if (outcome === 'violates' || outcome === 'inconclusive')
    return { outcome, ...(finding && { reason: finding.text, finding }) };
  const open = {
    ...suite,
    isVacuous: outcome === 'vacuous',
    unreached: unreachedIn(suite, neededArrows(suite), suite.contract.term),
  };
  const findings = RULES.flatMap(([kind, textOf]): Finding[] => {
    const text = textOf(open);
    return text === undefined ? [] : [{ kind, text }];
  });
  return decide(findings, outcome);
}

/** `line 3`, or `lines 3, 5`. */
export function linesOf(arrows: readonly Pick<ArrowVerdict, 'line'>[]): string {
  const lines = [...new Set(arrows.map(({ line }) => line))];
  return `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`;
}

function missingTests({ contract, comparison: { tests } }: Open): string | undefined {
  const { needsAllTests, acceptsChanges } = policyOf(contract);
  return needsAllTests && !acceptsChanges && tests.isPartial ? notRunText(tests) : undefined;
}

function unclearEdits({ contract }: Open): string | undefined {
  const { unclear = [], acceptsChanges } = policyOf(contract);
  if (acceptsChanges || unclear.length === 0) return undefined;
  return `the lock has "${unclear.join('", "')}", which the diagram has renamed or removed; "check --update-lock" accepts the edit`;
}

function unlistedSteps({ contract, comparison: { unlisted } }: Open): string | undefined {
  const { locked, acceptsChanges } = policyOf(contract);
  const [first, ...others] = unlisted;
  if (acceptsChanges || first === undefined) return undefined;
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  return `the lock has version ${locked?.version}, which lacks ${first}${more}; run "check --update-lock" to complete it`;
}

function leftToOtherTests(suite: Open): string | undefined {
  const { partialRun, isVacuous, unreached } = suite;
  const isEmpty = (isVacuous || isOnlyEntered(suite)) && unreached.length === 0;
  return partialRun !== undefined && isEmpty ? LEFT_TO_OTHER_TESTS : undefined;
}

function unappliedRules({ facts, isVacuous }: Open): string | undefined {
  const reasons = facts.of('unapplied').map(({ reason }) => reason);
  return isVacuous || reasons.length === 0 ? undefined : reasons.join('; ');
}

function unrecordedArrow({ facts, isVacuous, unreached }: Open): string | undefined {
  return facts.of('doubtful').find(({ arrow }) => !isVacuous || unreached.some(({ index }) => index === arrow))?.reason;
}

const isOnlyEntered = ({ facts }: Open): boolean => facts.has('inner') && !facts.has('nested');

/** A diagram that has checked nothing is untested only if none of its code ran. */
function waitingForReview(suite: Open): string | undefined {
  const { facts, isVacuous, unreached } = suite;
  const unsettled = unsettledArrows(suite);
  const isEmpty = isVacuous ? facts.has('ran') || !facts.has('found') : isOnlyEntered(suite) && unreached.length === 0;
  return isEmpty && unsettled.length > 0 ? `${NEEDS_REVIEW}: ${linesOf(unsettled)}` : undefined;
}

/** A diagram that no test ran when the lock was written is still untested if a new test only begins it. */
function unfinishedRuns({ contract, facts, isVacuous, comparison }: Open): string | undefined {
  if (!isVacuous || policyOf(contract).locked?.paths.length === 0) return undefined;
  if (comparison.otherPaths.some(({ violation }) => violation !== undefined))
    return 'no run follows the diagram to its end';
  return facts.has('stopped') ? 'every run stopped with an error that the diagram does not draw' : undefined;
}

function nothingChecked({ facts, arrows, isVacuous }: Open): string | undefined {
  if (!isVacuous) return undefined;
  const stale = arrows.find((arrow) => staleRouteText(facts, arrow) !== undefined);
  if (stale !== undefined) return `line ${stale.line} is ${staleRouteText(facts, stale)}`;
  const made = arrows.filter(({ index }) => facts.isMade(index) || facts.has('entered', index));
  if (made.length > 0) return `tests reach ${linesOf(made)}, but no run follows this diagram to its end`;
  const called = arrows.filter(({ index }) => facts.has('called', index));
  if (called.length > 0) return `tests call the code of ${linesOf(called)}, but not from where this diagram draws it`;
  return 'no test made a call that this diagram draws';
}

function unreachedArrows({ unreached }: Open): string | undefined {
  if (unreached.length === 0) return undefined;
  const other = unreached.find(({ callStatus, reason }) => callStatus !== 'mocked' && !isPlainlyUnreached(reason));
  const why = unreached.every(({ callStatus }) => callStatus === 'mocked')
    ? ', because of mocks'
    : other && `; ${other.reason}`;
  return `no test reaches ${linesOf(unreached)}${why ?? ''}`;
}

/** A binding or a lock that lists the checked arrows accepts that no test reaches the others. */
function neededArrows({ contract, facts, arrows, comparison, partialRun }: Suite): ArrowVerdict[] {
  const listed = { checked: [...(contract.checked ?? []), ...lockedCalls(contract, comparison.entry)] };
  const required = (contract.checked ?? policyOf(contract).locked) === undefined ? arrows : lostArrows(listed, arrows);
  const due = required.filter(({ index }) => partialRun?.arrows.includes(index) !== true);
  const isNeeded = (arrow: ArrowVerdict): boolean =>
    facts.has('doubtful', arrow.index) || (due.includes(arrow) && facts.has('expected', arrow.index));
  return arrows.filter((arrow) => arrow.status === 'unseen' && isNeeded(arrow));
}

/** The fewest of the needed arrows with which the tests together would go through this part of the diagram. */
function unreachedIn(suite: Suite, needed: readonly ArrowVerdict[], node: Node): readonly ArrowVerdict[] {
  const arrowOf = (message: number): number | undefined => layersOf(suite.contract).get(message)?.drawn.index;
  if (node.kind === 'message') return needed.filter(({ index }) => index === arrowOf(node.message));
  if (isSkippable(node)) return [];
  const inside = (children: readonly Node[]): (readonly ArrowVerdict[])[] =>
    children.map((one) => unreachedIn(suite, needed, one));
  if (node.kind !== 'alt') return inside(node.kind === 'critical' ? [node.body] : childrenOf(node)).flat();
  // A branch with nothing to check does not stand in for one that the tests begin.
  const seen = suite.arrows.filter(({ events, style }) => events > 0 && style !== 'dashed');
  const begun = node.operands.filter((one) =>
    messagesIn(one).some((message) => seen.some(({ index }) => index === arrowOf(message))),
  );
  return inside(begun.length > 0 ? begun : node.operands).sort((one, other) => one.length - other.length)[0] ?? [];
}

const isSkippable = (node: Node): boolean =>
  ['opt', 'break'].includes(node.kind) ||
  (node.kind === 'loop' && node.min === 0) ||
  (node.kind === 'alt' && node.optional);
