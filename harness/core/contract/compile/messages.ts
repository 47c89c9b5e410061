import { selectorsNamed } from '../arrows/addresses.ts';
import type { MessageDetails, PartBinding, Path } from '../binding/binding.ts';
import { namesDemanded, namesRead } from '../expressions/expression-names.ts';
import { mistypedFrom, quoted, suggest } from '../patterns/names.ts';
import { readFrame } from '../patterns/frames.ts';
import { printWords } from '../patterns/label-words.ts';
import { readPattern } from '../patterns/pattern.ts';
import { capturesOf, matchDrawnText, Parameters, showsExample } from '../patterns/placeholders.ts';
import { readHttpOnlyStatus, readStatusRule } from '../patterns/status-rule.ts';
import type { ContractMessage, Matcher, Replaced } from '../types.ts';
import { boundDrawn, type ArrowPlan } from './arrow-plans.ts';
import { withBoundStatus } from './bound-statuses.ts';
import { preferSpecific, withRivals } from './overlaps.ts';
import { withSharedLines } from './shared-lines.ts';
import type { Sources } from './sources.ts';

type Draft = Omit<ContractMessage, 'keyed'>;
type Match = Omit<Matcher, 'inside'>;

/** The default `link`: the attribute that has the same value on every hop of a relayed message. */
const LINK = 'etcd.revision';

/** The value of `or` that keeps the arrow of the diagram valid beside the binding's. */
const AS_DRAWN = 'as drawn';

/** Compiles the messages except for `keyed`. The key is chosen later, because this step discovers the placeholders. */
export function draftMessages(sources: Sources): readonly Draft[] {
  const drafts = sources.plans.flatMap((plan) => (plan.omitted === null ? draftsOf(plan, sources) : []));
  const replaced = sources.plans.filter(
    ({ bound: entry }) => (entry?.details.match ?? entry?.details.fold) !== undefined,
  );
  return withRivals(
    withSharedLines(preferSpecific(drafts, new Set(boundDrawn(sources.plans)))),
    new Set(replaced.map(({ arrow }) => arrow.drawn)),
  );
}

function draftsOf(plan: ArrowPlan, sources: Sources): Draft[] {
  const { arrow, bound, kind, messages } = plan;
  const inside = insideOf(plan, sources);
  return messages.map((index, position) => ({
    index,
    drawn: arrow.drawn,
    from: arrow.from,
    to: arrow.to,
    kind,
    ...answeredCalls(plan, sources),
    ...(arrow.isOneWay && kind === 'send' ? { oneWay: true as const } : {}),
    ...patternOf(bound?.details.fold?.[position] ?? bound?.details),
    ...phrasesOf(plan),
    ...receiptOf(plan),
    ...(plan.retry === null ? {} : plan.retry.max === 0 ? { isNeverRetried: true as const } : { retry: plan.retry }),
    ...(bound?.details.idempotent === true ? { idempotent: true as const } : {}),
    ...(bound?.details.mayFail === undefined ? {} : { mayFail: bound.details.mayFail }),
    match: withBoundStatus(
      { ...withReply(matchOf(plan, position, sources), plan, sources), ...secondForm(plan, position, sources), inside },
      plan,
      sources,
    ),
  }));
}

function answeredCalls({ arrow }: ArrowPlan, { pairing, plans }: Sources): Pick<Draft, 'replyOf' | 'otherCalls'> {
  const otherCalls = (pairing.callsOf.get(arrow.index) ?? []).flatMap((call) => lastMessage(plans[call]) ?? []);
  const replyOf = otherCalls.pop();
  if (replyOf === undefined) return {};
  return otherCalls.length === 0 ? { replyOf } : { replyOf, otherCalls };
}

/**
 * Lets a solid arrow back to a caller also match the reply to that call. This applies only if the matcher tests the
 * label, `kind` or `status`. A matcher that tests only attributes was written for a request, and would wrongly match
 * replies, which often have the same attributes.
 */
function withReply(match: Match, { kind, arrow, bound }: ArrowPlan, sources: Sources): Match {
  const { match: pattern, when, fold, via, lost, erratum } = bound?.details ?? {};
  if (kind !== 'send' || sources.drawing.drawn[arrow.drawn]?.style !== 'solid') return match;
  if (fold !== undefined || via !== undefined || lost === true) return match;
  const read = new Set(match.when === undefined ? [] : namesRead(match.when).map(({ name }) => name));
  if (read.has('kind')) return { ...match, orReply: { calls: null } };
  if (match.label === undefined && match.words === undefined && !read.has('status')) return match;
  const calls = (sources.answerable.get(arrow.index) ?? []).flatMap((call) => lastMessage(sources.plans[call]) ?? []);
  if (calls.length === 0) return match;
  const isAsDrawn = pattern === undefined && when === undefined && erratum === undefined;
  const status = isAsDrawn ? readStatusRule(arrow.text) : undefined;
  return { ...match, orReply: { calls, ...(status === undefined ? {} : { status }) } };
}

function patternOf(entry: PartBinding | MessageDetails | undefined): Pick<ContractMessage, 'pattern'> {
  const pattern = typeof entry === 'string' ? entry : entry?.match;
  return pattern === undefined ? {} : { pattern };
}

function phrasesOf({ bound }: ArrowPlan): Pick<ContractMessage, 'phrases'> {
  const line = bound?.details.line;
  return line === undefined ? {} : { phrases: [line].flat() };
}

const receiptOf = ({ arrow, bound }: ArrowPlan): Pick<ContractMessage, 'receipt'> => {
  if (bound?.details.lost === true) return { receipt: 'never' };
  return arrow.mayBeLost ? { receipt: 'free' } : {};
};

/** The message that represents an arrow. For a fold it is the last part, to which the drawn reply belongs. */
const lastMessage = (plan: ArrowPlan | undefined): number | undefined => plan?.messages.at(-1);

function matchOf(plan: ArrowPlan, position: number, sources: Sources): Match {
  const { bound } = plan;
  if (bound === null) return drawnMatch(plan, sources);
  const part = bound.details.fold?.[position];
  if (part === undefined) return boundMatch(plan, bound.details, bound.path, sources);
  const details = typeof part === 'string' ? { match: part } : part;
  const path = [...bound.path, 'fold', position, ...(typeof part === 'string' ? [] : ['match'])];
  return arrowMatch(details.match, [details.when, bound.details.when], path, sources);
}

/** The binding's `or`. In a fold it stands for the last call, to which the reply belongs. */
function secondForm({ arrow, bound, messages }: ArrowPlan, position: number, sources: Sources): Pick<Matcher, 'or'> {
  if (bound?.details.or === undefined || position < messages.length - 1) return {};
  const {
    details: { or },
    path,
  } = bound;
  return {
    or: or === AS_DRAWN ? matchDrawnText(arrow.text, sources.parameters) : arrowMatch(or, [], [...path, 'or'], sources),
  };
}

function drawnMatch({ kind, arrow }: ArrowPlan, { parameters }: Pick<Sources, 'parameters'>): Match {
  const drawn = matchDrawnText(arrow.text, parameters);
  const frame = drawn.template === undefined ? readFrame(arrow.text) : undefined;
  if (kind !== 'reply') return { ...drawn, ...(frame && { frame }) };
  const status = readStatusRule(arrow.text);
  const httpStatus = readHttpOnlyStatus(arrow.text);
  return {
    ...(httpStatus === undefined ? {} : { httpStatus }),
    ...(status === undefined ? {} : { status }),
    ...(drawn.label === undefined ? {} : { orMessage: drawn.label }),
    ...(frame ? { frame, orMessage: arrow.text.trim() } : replyWordsOf(drawn)),
  };
}

/** A reply needs a word of its own to be recognized: `201 {orderId}` would take `Created` for the order's ID. */
function replyWordsOf({ words = [] }: Pick<Matcher, 'words'>): Pick<Matcher, 'replyWords'> {
  const hasOwnWord = /\p{L}/u.test(printWords(words).replace(/\{[^}]*\}/gu, ''));
  return hasOwnWord ? { replyWords: words } : {};
}

/**
 * Builds a matcher from a binding entry. `match` or `erratum` replaces the drawn label. `when` alone is added to a
 * drawn request or status, but replaces a prose label.
 */
function boundMatch(plan: ArrowPlan, details: MessageDetails, path: Path, sources: Sources): Match {
  const { match, when, via, erratum } = details;
  const relayed = viaOf(details, sources);
  if (match !== undefined || erratum !== undefined) {
    const patternPath = sources.findings.isText(path) ? path : [...path, 'match'];
    const frame = erratum === undefined ? readFrame(plan.arrow.text) : undefined;
    // If the pattern is only the type of a drawn JSON message, as `OK` is for `["OK", id, true]`, the other drawn
    // fields are still required.
    const isType = frame?.fields.some(({ values }) => values?.includes(match ?? '')) === true;
    return { ...arrowMatch(match, [when], patternPath, sources), ...relayed, ...(frame && isType && { frame }) };
  }
  const drawn = drawnMatch(plan, sources);
  const isProse = when !== undefined || via !== undefined;
  return { ...(isProse ? withoutProse(drawn) : drawn), ...conjunction([when]), ...relayed };
}

const PROSE_FIELDS: readonly string[] = ['label', 'words', 'also', 'orMessage', 'replyWords'] satisfies (keyof Match)[];

const withoutProse = (match: Match): Match =>
  Object.fromEntries(Object.entries(match).filter(([field]) => !PROSE_FIELDS.includes(field)));

/**
 * Like `patternMatch`, but the pattern may introduce new placeholders, as a label may. A new name that resembles a
 * declared parameter is reported as a typo.
 */
const arrowMatch: typeof patternMatch = (match, conditions, path, sources) => {
  const { parameters } = sources;
  const declared = parameters.list.flatMap(({ name, guessed }) => (guessed ? [] : [name]));
  const pattern = match === undefined ? null : readPattern(match);
  for (const name of pattern?.kind === 'template' || pattern?.kind === 'words' ? capturesOf(pattern) : [])
    if (mistypedFrom(name, declared) === undefined) parameters.add(name);
  return patternMatch(match, conditions, path, sources);
};

/** Compiles a pattern and additional conditions into a matcher. */
export function patternMatch(
  match: string | undefined,
  conditions: readonly (string | undefined)[],
  path: Path,
  { parameters, findings }: Sources,
): Match {
  const pattern = match === undefined ? null : readPattern(match);
  if (pattern?.kind === 'template' || pattern?.kind === 'words')
    for (const name of capturesOf(pattern)) {
      if (parameters.get(name) !== undefined) continue;
      const hint =
        suggest(name, parameters.names, 'parameters') + (pattern.kind === 'template' ? '; * is any one segment' : '');
      findings.atValue(path, { code: 'BND123', message: `${quoted(name)} is not a declared parameter`, hint });
    }
  return {
    ...(pattern?.kind === 'template' ? { template: pattern.template } : {}),
    ...(pattern?.kind === 'words' ? { words: pattern.words } : {}),
    ...(pattern?.kind === 'label' ? { label: pattern.label } : {}),
    ...conjunction([...(pattern?.kind === 'when' ? [pattern.when] : []), ...conditions]),
  };
}

function conjunction(conditions: readonly (string | undefined)[]): { readonly when?: string } {
  const given = conditions.filter((condition) => condition !== undefined);
  const [only] = given;
  if (only === undefined) return {};
  return { when: given.length === 1 ? only : given.map((condition) => `(${condition})`).join(' && ') };
}

function viaOf({ via, link, or }: MessageDetails, { lifelines }: Sources): Pick<Matcher, 'via'> {
  if (via === undefined) return {};
  const relays = [via].flat().map((name) => selectorsNamed(lifelines, name));
  return { via: { relays, link: link ?? LINK, ...(or === AS_DRAWN && { isOptional: true }) } };
}

function insideOf(plan: ArrowPlan, sources: Sources): Matcher['inside'] {
  const { inside, via } = plan.bound?.details ?? {};
  if (typeof inside === 'string') return insideMessage(plan, inside, sources);
  // Require no nesting of a reply, which is already linked to its call, or of a relayed message, which is linked to its
  // hops.
  if (inside === false || plan.kind === 'reply' || via !== undefined) return { kind: 'free' };
  const served = sources.pairing.servedCallOf.get(plan.arrow.index);
  return { kind: 'caller', call: served === undefined ? null : (lastMessage(sources.plans[served]) ?? null) };
}

function insideMessage(plan: ArrowPlan, address: string, sources: Sources): Matcher['inside'] {
  const { addresses, plans, findings } = sources;
  const path = [...(plan.bound?.path ?? []), 'inside'];
  const arrows = addresses.require(address, path, findings);
  const [arrow] = arrows;
  if (arrow === undefined) return { kind: 'free' };
  const message = lastMessage(plans[arrow]);
  if (arrows.length > 1) {
    const hint = 'select one arrow with From -> To: text';
    findings.atValue(path, {
      code: 'BND125',
      message: `${quoted(address)} occurs ${arrows.length} times in the diagram`,
      hint,
    });
  } else if (message === undefined || arrow === plan.arrow.index) {
    const why = message === undefined ? `is ${plans[arrow]?.omitted?.kind ?? 'absent'}` : 'is this arrow itself';
    const hint = 'name the message that really causes it, or write inside: false';
    findings.atValue(path, { code: 'BND125', message: `${quoted(address)} ${why}`, hint });
  }
  if (message === undefined) return { kind: 'free' };
  return isServedBy(plan, plans[arrow], sources)
    ? { kind: 'caller', call: message, isBound: true }
    : { kind: 'message', message };
}

/**
 * Whether the arrow is sent while its sender handles the call `cause`. If so, the event must be nested directly in that
 * call, not just somewhere below it. A list of steps has no reply arrows, so there every solid arrow that is not
 * one-way counts as a call.
 */
const isServedBy = (plan: ArrowPlan, cause: ArrowPlan | undefined, { drawing }: Sources): boolean =>
  cause !== undefined &&
  cause.arrow.to !== null &&
  cause.arrow.to === plan.arrow.from &&
  (cause.kind === 'call' ||
    (drawing.drawn[cause.arrow.drawn]?.style === 'step' && cause.arrow.line === 'solid' && !cause.arrow.isOneWay));

/**
 * The original matchers of arrows marked `absent` or `erratum`. Empty matchers are left out, as they match too much.
 */
export function replacedArrows({ plans, parameters }: Sources): readonly Replaced[] {
  // Use a copy, so that placeholders in these labels do not become parameters of the contract.
  const own = { parameters: new Parameters(parameters.list) };
  return plans.flatMap((plan): Replaced[] => {
    const { absent, erratum, or } = plan.bound?.details ?? {};
    // The binding accepts the drawn form too, so an event in that form does not make the entry stale.
    if (or === AS_DRAWN) return [];
    if ((absent === undefined && erratum === undefined) || plan.kind === 'reply') return [];
    const match = drawnMatch(plan, own);
    if (Object.keys(match).length === 0) return [];
    const { drawn, from, to } = plan.arrow;
    const kind = absent === undefined ? 'erratum' : 'absent';
    return [{ drawn, kind, from, to, match: { ...match, inside: { kind: 'free' } } }];
  });
}

/** Whether the condition can be true only for events that have the attribute `from`. */
function asksFor(when: string | undefined, from: string | undefined): boolean {
  return when !== undefined && from !== undefined && namesDemanded(when).includes(from);
}

/**
 * Marks the messages that carry the last parameter of the instance key (`Contract.key`): through a pattern, `when`, the
 * drawn label, or their call.
 */
export function withKeys(drafts: readonly Draft[], key: string | undefined, sources: Sources): ContractMessage[] {
  const parameter = key === undefined ? undefined : sources.parameters.get(key);
  const carries = ({ match, drawn }: Draft): boolean =>
    parameter !== undefined &&
    (capturesOf(match).includes(parameter.name) ||
      asksFor(match.when, parameter.from) ||
      showsExample(sources.drawing.drawn[drawn]?.text ?? '', parameter));
  const keyed: boolean[] = [];
  for (const draft of drafts)
    keyed.push(carries(draft) || (draft.replyOf !== undefined && keyed[draft.replyOf] === true));
  return drafts.map((draft, index) => ({ ...draft, keyed: keyed[index] === true }));
}
