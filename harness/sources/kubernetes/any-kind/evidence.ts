/** Takes out the arrows that this log cannot decide, each with its reason. */
import { quoted } from '../../../core/contract/patterns/names.ts';
import { outside, requestsOf, writesOf, type Meaning, type ReadArrow } from './arrows.ts';
import { effectsOf, isComponent, sends, type Casts } from './callers.ts';
import type { Caller, Inventory } from './inventory.ts';
import type { Request } from './labels.ts';
import { SEPARATION } from './operator.ts';

interface Subject {
  readonly one: ReadArrow;
  readonly request: Request;
  readonly callers: readonly Caller[];
  readonly all: readonly ReadArrow[];
  readonly inventory: Inventory;
}

/** The arrows, of which some are no longer requests. `untested` are the drawn arrows that the binding waives. */
export const withEvidence = (
  all: readonly ReadArrow[],
  casts: Casts,
  inventory: Inventory,
  untested: readonly number[],
): readonly ReadArrow[] =>
  all.map((one) => {
    const { callers = [] } = casts.get(one.from) ?? {};
    const subjects = requestsOf(one).map((request) => ({ one, request, callers, all, inventory }));
    const gaps = untested.includes(one.arrow.drawn) ? GAPS.filter((find) => find !== missingKind) : GAPS;
    const [gap] = gaps.flatMap((find) => subjects.flatMap((subject) => find(subject) ?? []));
    return gap === undefined ? one : { ...one, ...gap };
  });

/** The first that applies gives the meaning. */
const GAPS = [
  belowUnreadInput,
  preparation,
  olderState,
  otherCreator,
  cachedRead,
  missingCaller,
  missingKind,
  missingBodies,
  missingType,
];

/** Nothing says which runs such an arrow is about. */
function belowUnreadInput({ one, all }: Subject): Meaning | undefined {
  const input = all.slice(0, all.indexOf(one) + 1).findLast(({ from, is }) => from.role === 'user' && is !== 'outside');
  if (input?.is !== 'unread') return undefined;
  return outside(`it follows from line ${input.arrow.at.line}, which is unread`);
}

/** In `create Secret, create Database`, the run is that of the Database. */
function preparation({ one, request, all }: Subject): Meaning | undefined {
  const reaction = all.findIndex((other) => other.from.role !== 'user' && writesOf(other).length > 0);
  const inputs = all.filter((_, index) => index < reaction).flatMap(writesOf);
  const last = inputs.findLast(({ kind }) => kind?.isCustom) ?? inputs.at(-1);
  const isOfOther = inputs.includes(request) && writesOf(one).every(({ kind }) => kind !== last?.kind);
  return isOfOther ? outside('it prepares another object than the one that starts a run') : undefined;
}

/** An object that the flow does not create may have had its state for a long time. */
function olderState({ one, request, all }: Subject): Meaning | undefined {
  if (request.verb !== 'wait') return undefined;
  const writes = all.filter(({ from }) => from.role !== 'user').flatMap(writesOf);
  const isCreated = writes.some((other) => other.kind === request.kind && effectsOf(other).includes('create'));
  const isOpening = all.slice(0, all.indexOf(one)).flatMap(writesOf).length === 0;
  return isCreated && !isOpening
    ? undefined
    : outside('an audit log does not show when a controller learns of a state');
}

/** A further request of the user may be absent, and would excuse all arrows below it. */
function otherCreator({ one, request, callers, all, inventory }: Subject): Meaning | undefined {
  if (one.from.role !== 'user' || request.verb !== 'create' || all.flatMap(writesOf)[0] === request) return undefined;
  const senders = inventory.callers.filter((caller) => sends(caller, request));
  if (senders.length === 0 || senders.some((caller) => callers.includes(caller))) return undefined;
  const names = senders.map(({ name }) => quoted(name)).join(', ');
  return { is: 'unrecorded', reason: `no user sends ${quoted(one.arrow.text)} in this log; it is sent by ${names}` };
}

function cachedRead({ request, callers }: Subject): Meaning | undefined {
  if (request.verb !== 'get' || callers.some((caller) => sends(caller, request))) return undefined;
  return outside('the log has no such read, which a controller usually makes from its cache');
}

function missingCaller({ one: { from }, request, callers, inventory }: Subject): Meaning | undefined {
  if (callers.length > 0 || request.verb === 'wait' || from.role === 'user' || from.lifeline.isMapped) return undefined;
  const name = quoted(from.lifeline.label);
  if (from.role === 'component') {
    const reason = `${name} sent no request, and neither did another component of Kubernetes, as in envtest`;
    return inventory.callers.some(isComponent) ? undefined : { is: 'not running', reason };
  }
  const known = inventory.callers.filter(({ participant }) => participant === 'User').map((one) => quoted(one.name));
  const advice = `if it uses the test's client, ${SEPARATION}; otherwise rename it, or bind it with { vocabulary: kubernetes, participants: { ${JSON.stringify(from.lifeline.id)}: CALLER } }`;
  return { is: 'unrecorded', reason: `${name} is none of the callers in the log (${known.join(', ')}); ${advice}` };
}

/** Controllers watch what they write. So if a log has watches, a kind without any request may have been left out. */
function missingKind({ one, request: { kind }, inventory }: Subject): Meaning | undefined {
  const hasWatches = [...inventory.kinds.values()].some(({ effects }) => effects.has('watch'));
  if (kind?.effects.size !== 0 || one.from.role === 'user' || !hasWatches) return undefined;
  const place = `line ${one.arrow.at.line}`;
  const waiver = `you may waive it, but then a bug that skips it would pass: { vocabulary: kubernetes, messages: { ${place}: { untested: REASON } } }`;
  const reason = `the log has no request at all for ${kind.resource}: no test reaches ${place}, the operator has a bug, or the audit policy leaves them out; ${waiver}`;
  return { is: 'unrecorded', reason };
}

function missingBodies({ request: { kind, verb, states = [] } }: Subject): Meaning | undefined {
  const needsBody = states.length > 0 || verb.endsWith('finalizer');
  if (!needsBody || kind?.hasBodies !== false || !['update', 'status'].some((one) => kind.effects.has(one)))
    return undefined;
  const reason = `finalizers, phases and conditions are only in the bodies; set "level: RequestResponse" for ${kind.resource} and their status in the audit policy`;
  return { is: 'unrecorded', reason };
}

function missingType({ request: { kind, types = [] } }: Subject): Meaning | undefined {
  if (types.length === 0 || kind?.hasBodies !== false || !kind.effects.has('create')) return undefined;
  const reason = `the type of a Service is only in its body; set "level: RequestResponse" for ${kind.resource} in the audit policy`;
  return { is: 'unrecorded', reason };
}
