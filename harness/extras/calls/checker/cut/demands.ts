/** Decides which arrows a run must show, and which it cannot because of a mock, another run or an unknown participant. */
import { lockedName, testId } from '../../lock-entries/index.ts';
import { hasBody, isFunctionCall, startOf } from '../call-tree.ts';
import { layersOf } from '../diagram/layers.ts';
import type { Evidence } from '../evidence.ts';
import type { CallArrow } from '../resolve/arrows.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { callsFor, recursionsOf, type DrawnCall, type Run } from './run.ts';
import { isMocked } from './senders.ts';

/** Why a run need not show an arrow. `separate`: it is left to another run. */
type Hidden = 'mocked' | 'separate' | 'unobservable';

/** What a run asks of a message. One that is neither required nor optional is left out. */
export type Demand = 'required' | 'optional' | Hidden;

/** By message. */
export type Demands = ReadonlyMap<number | undefined, Demand>;

/** An arrow whose sender ran. */
interface Situation {
  readonly resolution: Resolution;
  readonly evidence: Evidence;
  readonly run: Run;
  readonly arrow: CallArrow;
}

/** The rules for an arrow that no call of the run is certain to be. The first that applies decides. */
const RULES: readonly (readonly [Hidden | 'required', (situation: Situation) => boolean])[] = [
  ['unobservable', ({ arrow }) => arrow.unsettled !== undefined || ['stale', 'unrecorded'].includes(arrow.kind)],
  ['unobservable', ({ resolution, arrow }) => resolution.gapOf(arrow) !== undefined],
  ['unobservable', ({ arrow }) => arrow.collection !== undefined],
  ['unobservable', isOnlyGuessed],
  ['unobservable', isSenderNotEntered],
  ['mocked', isReceiverMockedUnseen],
  ['mocked', isBehindMockedHelper],
  ['separate', isOutsideHelper],
  ['separate', isAfterTailCall],
  ['separate', isLeftToJob],
  ['required', ({ arrow }) => arrow.kind === 'named'],
  ['mocked', (situation) => isProseToCode(situation) && mayBeAnyMock(situation)],
  ['required', isProseToCode],
  ['required', isReceiverRecorded],
];

/** The demand on each message of a run. An arrow that the run may be unable to show is still checked if a call fits it. */
export function demandsOf(resolution: Resolution, run: Run, evidence: Evidence): Demands {
  const { scope, within } = run.entry;
  const demands = new Map<number | undefined, Demand>();
  for (const [message, { parent }] of layersOf(resolution.contract)) {
    if (!scope.has(message)) continue;
    const arrow = resolution.arrows.get(message);
    const outer = parent === within || message === within ? 'required' : (demands.get(parent) ?? 'unobservable');
    const isInnerCall = arrow !== undefined && message !== within;
    demands.set(message, isInnerCall ? withinLimit({ resolution, evidence, run, arrow }, outer) : outer);
  }
  return demands;
}

function withinLimit(situation: Situation, outer: Demand): Demand {
  const demand = demandOn(situation, outer);
  return demand === 'required' && mayBeCut(situation.resolution, situation.run, situation.arrow) ? 'optional' : demand;
}

/** Whether the limit on repeats may have left out a call of an arrow that the recording was not made for. */
export function mayBeCut({ limitedArrows }: Resolution, run: Run, arrow: CallArrow): boolean {
  if (!limitedArrows.has(arrow)) return false;
  const senders = new Set<DrawnCall | undefined>(
    arrow.parent === run.entry.within ? [run.first] : callsFor(run, arrow.parent),
  );
  const helpers = [...run.undrawn, ...run.calls].filter(
    ({ sender, resolved }) => senders.has(sender) && resolved.callee.owner === arrow.message.from,
  );
  return [...senders, ...helpers].some((call) => call?.resolved.node.call.isCut === true);
}

function demandOn(situation: Situation, outer: Demand): Demand {
  const { run, arrow } = situation;
  const own = callsFor(run, arrow.message.index);
  const senders = callsFor(run, arrow.parent);
  const covered = senders.flatMap((call) => whyCovered(run, call) ?? []).at(0);
  const hidden = covered ?? (outer === 'required' ? undefined : inherited(outer));
  // In a loop, the same call may be a mock in one iteration and real in the next.
  const mayVary = outer === 'optional' || (covered !== undefined && senders.length > 1);
  if (!mayVary && own.some(({ isOptional }) => !isOptional || arrow.mayRepeat)) return 'required';
  const demand = hidden ?? RULES.find(([, applies]) => applies(situation))?.[0] ?? 'unobservable';
  return demand !== 'required' && own.length > 0 ? 'optional' : demand;
}

const inherited = (outer: Hidden | 'optional'): Hidden => (outer === 'optional' ? 'unobservable' : outer);

/** Why the run does not show the inside of a call. The receiver's code may not have run behind a bus. */
function whyCovered(run: Run, call: DrawnCall): Hidden | undefined {
  if (!hasBody(call.node)) return 'mocked';
  if (call.separate !== undefined) return 'separate';
  const isUnreached = call.matches.some(({ isRelay, arrow }) => isRelay && !hasEntered(run, arrow.message.to));
  return isUnreached && run.calls.every(({ sender }) => sender !== call) ? 'mocked' : undefined;
}

/** Whether the participant's own code ran. */
export const hasEntered = ({ calls, undrawn }: Run, lifeline: number | null): boolean =>
  [...calls, ...undrawn].some(({ resolved }) => resolved.callee.owner === lifeline);

const isCalled = ({ run, arrow }: Situation): boolean => callsFor(run, arrow.message.index).length > 0;

function isOnlyGuessed(situation: Situation): boolean {
  const { run, arrow } = situation;
  const hasGuess = !isCalled(situation) && run.undrawn.some(({ resolved }) => resolved.guesses.includes(arrow));
  return hasGuess && (!arrow.isLocked || wasLockedWithout(situation));
}

/** Whether the lock has this test without the arrow. A new test is compared with the paths that have its calls. */
function wasLockedWithout({ resolution, evidence, run, arrow }: Situation): boolean {
  const paths = resolution.policy.locked?.paths ?? [];
  const alike = paths.filter(({ calls }) => hasCallsOf(run, calls));
  const isWithout = evidence.group.decide(({ title = '', file }) => {
    const own = paths.filter(({ tests }) => tests.includes(testId({ title, file })));
    return (own.length > 0 ? own : alike).some(
      (path) => path.run === 'follows' && !path.calls.includes(lockedName(arrow.drawn)),
    );
  });
  return isWithout === true;
}

/** Whether these locked names include every drawn call that the run certainly made. */
function hasCallsOf(run: Run, names: readonly string[]): boolean {
  return run.calls
    .filter(({ isOptional, matches }) => !isOptional && matches.length > 0)
    .every(({ matches }) => matches.some(({ arrow }) => names.includes(lockedName(arrow.drawn))));
}

/** The arrow that leads to the sender is `not a call`, and the sender's code did not run. */
function isSenderNotEntered({ resolution, run, arrow: { parent, message } }: Situation): boolean {
  const handler = resolution.arrows.get(parent)?.message.to ?? run.entry.lifeline;
  return handler !== message.from && !hasEntered(run, message.from);
}

/** A framework has no recorded call sites, so its call to a mock leaves no trace. */
function isReceiverMockedUnseen(situation: Situation): boolean {
  const { resolution, run, arrow } = situation;
  const { participants, arrows, facts } = resolution;
  const isByFramework = !participants.isCertain(arrow.message.from) || arrows.get(arrow.parent)?.kind === 'request';
  return (
    (isByFramework || facts.unseenMocks === true) &&
    isMocked(resolution, arrow.message.to, run.root) &&
    !isCalled(situation)
  );
}

/** The sender called a mock of one of its own functions, or of undrawn code that makes this call. */
function isBehindMockedHelper(situation: Situation): boolean {
  const { run, arrow } = situation;
  const own = run.undrawn.filter(({ from }) => from === arrow.message.from).map(({ resolved }) => resolved);
  const isHelper = own.some(
    ({ callee, hides }) => hides.includes(arrow) || callee.replaces.some((one) => one === arrow.message.from),
  );
  return isHelper && !isCalled(situation);
}

/** The arrows that a sender has certainly sent while it handled one call. */
const sentIn = ({ calls }: Run, sender: DrawnCall | undefined): number[] =>
  calls.flatMap((call) => (call.sender === sender && !call.isOptional ? call.messages : []));

/** A helper makes only a stretch of its participant's calls. */
function isOutsideHelper({ run, arrow: { parent, message } }: Situation): boolean {
  if (run.rule !== 'helper' || parent !== run.entry.within) return false;
  const sent = sentIn(run, run.first);
  return sent.every((one) => one > message.index) || sent.every((one) => one < message.index);
}

/** A function that ends by calling itself leaves the rest of its work to that call. */
function isAfterTailCall({ run, arrow }: Situation): boolean {
  return recursionsOf(run).some(({ sender, resolved }) => {
    const isLast = run.calls.every((call) => call.sender !== sender || startOf(call.node) <= startOf(resolved.node));
    const isOwn =
      resolved.callee.owner === arrow.message.from && callsFor(run, arrow.parent).some((one) => one === sender);
    const earlier = run.calls.filter((call) => call.sender === sender && call.resolved !== resolved);
    return isLast && isOwn && earlier.every(({ messages }) => messages.some((one) => one < arrow.message.index));
  });
}

function isLeftToJob({ evidence, run, arrow: { parent } }: Situation): boolean {
  const senders = run.rule === 'job' ? [] : callsFor(run, parent);
  return senders.length > 0 && senders.every((call) => isIdle(run, call)) && evidence.hasInTest('resumed', parent);
}

/** Whether a call made none of the calls that are drawn inside it. */
export const isIdle = (run: Run, call: DrawnCall): boolean => sentIn(run, call).length === 0;

function isProseToCode({ resolution, arrow: { kind, message } }: Situation): boolean {
  return kind === 'prose' && message.from !== message.to && resolution.participants.isCertain(message.to);
}

/** Prose cannot tell a mock of its receiver from a mock of anything else. */
function mayBeAnyMock(situation: Situation): boolean {
  const { resolution, run, arrow } = situation;
  const own = run.undrawn.filter(({ from }) => from === arrow.message.from).map(({ resolved }) => resolved.callee);
  const hasUnknownMock = own.some(({ call, standsFor }) => call.isMock === true && standsFor.length === 0);
  return !isCalled(situation) && (hasUnknownMock || isMocked(resolution, arrow.message.to, run.root));
}

/** If one drawn request or statement to this receiver was recorded, the others would have been too. */
function isReceiverRecorded({ run, arrow: { kind, message } }: Situation): boolean {
  const isTechnical = kind === 'request' || /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u.test(message.match.label ?? '');
  const sent = run.calls.slice(1).filter(({ node, isOptional }) => !isOptional && !isFunctionCall(node));
  const isSeen = sent.some(({ matches }) => matches.some(({ arrow }) => arrow.message.to === message.to));
  return isTechnical && isSeen && message.from !== message.to;
}
