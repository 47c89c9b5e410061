/** Translates an alignment into one binding entry per arrow. */
import { isUnsuccessful } from '../../checker/index.ts';
import { EXTERNAL_CALLER, type TraceEvent } from '../../trace/index.ts';
import { isConditional, isDrawnAsCall, isInLoop, type Arrow } from '../structure/arrows.ts';
import { patternOf, type EntryDetails } from '../structure/entries.ts';
import { roleOf } from '../structure/name-similarity.ts';
import type { Alignment, Choice, Drawn } from './align.ts';
import { conditionFor } from './features.ts';
import type { Item, Variant } from './sample-runs.ts';

/** What the binding says about one arrow of a flow. */
export interface FlowEntry {
  readonly arrow: Arrow;
  readonly choice: Choice;
  readonly details: EntryDetails;
  /** The request that the arrow stands for, taken from the first run of the `Variant`. */
  readonly item?: Item | undefined;
}

interface Context {
  readonly drawn: Drawn;
  readonly variant: Variant;
  readonly alignment: Alignment;
}

/** One entry per arrow. */
export function flowEntries(drawn: Drawn, variant: Variant, alignment: Alignment): FlowEntry[] {
  const context = { drawn, variant, alignment };
  return drawn.arrows.map((arrow, at) => {
    const choice = alignment.choices[at] ?? { kind: 'none' };
    if (choice.kind === 'none') {
      const unobservable = reasonFor(context, arrow, at);
      return { arrow, choice, details: unobservable === undefined ? {} : { unobservable } };
    }
    if (choice.kind === 'reply') return { arrow, choice, details: replyDetails(context, arrow, choice.call) };
    return {
      arrow,
      choice,
      details: { ...contentDetails(context, arrow, choice), ...role(context, arrow, at) },
      item: variant[0]?.[choice.item],
    };
  });
}

const itemsAt = (variant: Variant, at: number): Item[] => variant.flatMap((run) => run[at] ?? []);
const isSameKind = (one: Item, other: Item): boolean =>
  one.event.to === other.event.to && one.event.from === other.event.from && patternFor(one) === patternFor(other);

/**
 * The pattern that matches this request. A GraphQL request is matched by its method and path, because the operation's
 * name is specific to the test that was recorded.
 */
function patternFor({ event: { span, attributes = {} }, node }: Item): string {
  const [method, path] = [attributes['http.request.method'], attributes['url.path']];
  const isGraphql = span?.convention === 'graphql' && method !== undefined && path !== undefined;
  return isGraphql ? `${String(method)} ${String(path)}` : patternOf(node, { kind: 'none' });
}

function contentDetails(context: Context, arrow: Arrow, choice: Extract<Choice, { item: number }>): EntryDetails {
  const { variant, alignment, drawn } = context;
  const [run = []] = variant;
  const item = run[choice.item];
  if (item === undefined) return {};
  const pattern = patternFor(item);
  const arrowOf = (at: number): Arrow | undefined =>
    drawn.arrows[alignment.choices.findIndex((other) => 'item' in other && other.item === at)];
  const alike = [...run.keys()].filter((at) => at !== choice.item && isSameKind(item, run[at] ?? item));
  const previous = Math.max(
    ...alignment.choices.flatMap((one) => ('item' in one && one.item < choice.item ? one.item : [])),
  );
  const next = Math.min(
    ...alignment.choices.flatMap((one) => ('item' in one && one.item > choice.item ? one.item : [])),
  );
  const repeats = alike.filter((at) => at > previous && at < next);
  // One step of a person may be several requests, such as a form with two pages.
  if (
    choice.kind === 'request' &&
    repeats.length > 0 &&
    isPerson(drawn, arrow.from) &&
    !isInLoop(arrow) &&
    !arrow.template &&
    !isNamed(arrow, item)
  )
    return { fold: [pattern, ...repeats.map(() => pattern)] };
  const own = [choice.item, ...(isInLoop(arrow) ? repeats : [])];
  const rivals = alike.filter((at) => !own.includes(at) && arrowOf(at)?.drawn.text !== arrow.drawn.text);
  const eventsAt = (positions: readonly number[]): TraceEvent[] =>
    positions.flatMap((at) => itemsAt(variant, at)).map(({ event }) => event);
  const when = choice.kind === 'page' ? undefined : conditionFor(arrow.drawn.text, eventsAt(own), eventsAt(rivals));
  const condition = when === undefined ? {} : { when };
  if (arrow.matchesAsDrawn(item.event) && choice.kind !== 'page')
    return when === undefined || arrow.template !== undefined ? condition : { match: pattern, when };
  const erratum = arrow.template === undefined ? {} : { erratum: `the request is ${pattern}` };
  return { match: pattern, ...condition, ...erratum };
}

/** Whether the label matches the request as drawn, so that a second request is a repetition. */
const isNamed = (arrow: Arrow, { event }: Item): boolean => arrow.matchesAsDrawn(event);

/** The entry's `call` or `reply` key, if the compiler needs one to pair calls and replies as the alignment does. */
function role({ alignment: { choices }, drawn: { contract } }: Context, arrow: Arrow, at: number): EntryDetails {
  const hasReply = choices.some((other) => other.kind === 'reply' && other.call === at);
  if (hasReply) return isDrawnAsCall(arrow) ? {} : { call: true };
  const kind = contract.messages.find(({ drawn }) => drawn === arrow.drawn.index)?.kind;
  return arrow.drawn.style === 'dashed' && (kind === 'reply' || !arrow.isOneWay) ? { reply: false } : {};
}

/**
 * The entry of a reply arrow. A reply that fails in every run, such as a 401 challenge or a cache miss, is treated as a
 * normal part of the flow.
 */
function replyDetails({ alignment, variant }: Context, arrow: Arrow, call: number): EntryDetails {
  const choice = alignment.choices[call];
  const replies =
    choice !== undefined && 'item' in choice ? itemsAt(variant, choice.item).flatMap((one) => one.reply ?? []) : [];
  const isRefused =
    arrow.status === undefined && replies.every(isUnsuccessful) && arrow.scopes.every(({ kind }) => kind !== 'alt');
  return {
    ...(arrow.drawn.style === 'solid' || arrow.isOneWay ? { reply: true } : {}),
    ...(isRefused && !isInLoop(arrow) ? { status: 'error' } : {}),
  };
}

function isPerson({ contract }: Drawn, index: number): boolean {
  const { isActor, label = '' } = contract.lifelines[index] ?? {};
  return isActor === true || roleOf(label) === 'person' || /browser|user.?agent/iu.test(label);
}

/**
 * Why an arrow that has no request in the run is unobservable. Undefined if no reason applies: the missing request may
 * then be a bug, so the arrow is still checked.
 */
function reasonFor(context: Context, arrow: Arrow, at: number): string | undefined {
  const { drawn, alignment, variant } = context;
  const { from, to, template } = arrow;
  if (from === to) return 'internal step that the sample does not record';
  if (template !== undefined) return undefined;
  const isRecorded = (lifeline: number): boolean =>
    (alignment.names.get(lifeline) ?? EXTERNAL_CALLER) !== EXTERNAL_CALLER;
  const isActive = (lifeline: number): boolean =>
    alignment.names.has(lifeline) || [...alignment.clients.values()].includes(lifeline);
  if ([from, to].some((end) => isPerson(drawn, end) && !isActive(end)))
    return 'spans do not record what a person does or sees';
  const opposite = drawn.arrows.slice(0, at).findLastIndex((other) => other.from === to && other.to === from);
  const call = drawn.arrows[opposite];
  if (call !== undefined && alignment.choices[opposite]?.kind === 'none' && arrow.drawn.style === 'dashed')
    return reasonFor(context, call, opposite) && 'reply to an unobservable call';
  if (!isRecorded(from) && !isRecorded(to) && !arrow.scopes.some(isConditional))
    return 'neither participant is recorded';
  const isHttpOnly = variant[0]?.every(({ event }) => event.span?.isExchange === true) === true;
  const isStore = (end: number): boolean =>
    /database|cache|broker/u.test(roleOf(drawn.contract.lifelines[end]?.label ?? '') ?? '');
  return isHttpOnly && (isStore(from) || isStore(to)) ? 'only HTTP exchanges were recorded' : undefined;
}
