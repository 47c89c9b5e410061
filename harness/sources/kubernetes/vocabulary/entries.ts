/** Turns the vocabulary's reading of a diagram into the binding entries that the diagram's own binding lacks. */
import { describesError } from '../../../core/base/words/index.ts';
import { omissionOf, type Bound } from '../../../core/contract/arrows/bound-arrows.ts';
import type { Arrow } from '../../../core/contract/arrows/drawing.ts';
import { NEEDS_REVIEW } from '../../../core/contract/arrows/unsettled.ts';
import type { BindingContent, MessageDetails } from '../../../core/contract/binding/binding.ts';
import type { Interpreted } from '../../../core/contract/compile/sources.ts';
import { readStatusRule } from '../../../core/contract/patterns/status-rule.ts';
import { foldName } from '../../../core/contract/patterns/names.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import type { Lifeline } from '../../../core/contract/types.ts';
import type { DrawnSituation } from '../../../core/contract/flow-types.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { ACTIONS, kindOf } from './actions.ts';
import { readLabels } from './labels.ts';
import { meaningsOf, type Meaning } from './meanings.ts';
import { asWorkload, componentOf, OTHER, type Component } from './names.ts';
import { withScopes } from './scopes.ts';

/** Adds the vocabulary's participants and entries. A binding with `instance` keeps the requests and names as drawn. */
export function withVocabulary(
  own: Interpreted,
  content: BindingContent,
  diagram: Diagram,
): Interpreted & { readonly meanings: readonly Meaning[]; readonly situations: readonly DrawnSituation[] } {
  const isKeyed = content.instance !== undefined;
  const components = componentsOf(own.lifelines);
  const plain = readLabels(own.drawing.arrows, components, own.bound);
  const { labels, situations } = isKeyed ? { labels: plain, situations: [] } : withScopes(plain, diagram);
  const meanings = meaningsOf(labels).map((one) =>
    isKeyed && findRequest(one.arrow.text) !== null ? { ...one, isBound: true } : one,
  );
  const bound = new Map(own.bound);
  for (const meaning of meanings.filter(({ isBound }) => !isBound)) {
    const details = meaning.call === undefined ? entryOf(meaning, content) : replyEntry(meaning, bound);
    const nesting = isOutsideCalls(meaning, meanings) && { inside: false };
    if (details !== undefined)
      bound.set(meaning.arrow.index, { details: { ...details, ...nesting }, path: ['vocabulary'] });
  }
  return {
    bound,
    meanings,
    situations,
    drawing: { ...own.drawing, arrows: meanings.map((one) => (one.isBound ? one.arrow : arrowOf(one, meanings))) },
    lifelines: own.lifelines.map((lifeline, at) => traced(lifeline, components[at] ?? OTHER, isKeyed)),
  };
}

/** A write belongs to its own request, and not to an earlier one whose reply is drawn further down. */
function isOutsideCalls(meaning: Meaning, all: readonly Meaning[]): boolean {
  const request = meaning.cause ?? all.slice(0, meaning.arrow.index).findLast((one) => kindOf(one) === 'write');
  return kindOf(meaning) === 'store' && request !== undefined && !all.some(({ call }) => call?.arrow === request.arrow);
}

/** In a diagram without the API server, an arrow to a controller is a request about its objects. */
function componentsOf(lifelines: readonly Lifeline[]): readonly Component[] {
  const components = lifelines.map(componentOf);
  if (components.some(({ role }) => role === 'api')) return components;
  return components.map((one) => (one.role === 'controller' ? asWorkload(one) : one));
}

function traced(lifeline: Lifeline, { traced: names }: Component, isKeyed: boolean): Lifeline {
  const isAsDrawn = isKeyed && names.some(({ name }) => foldName(name) === foldName(lifeline.label));
  if (lifeline.isMapped === true || names.length === 0 || isAsDrawn) return lifeline;
  return { ...lifeline, traced: names, isMapped: true };
}

/** The arrow as it is sent. A self-arrow with an action goes to a participant that is not drawn. */
function arrowOf(meaning: Meaning, all: readonly Meaning[]): Arrow {
  const { arrow, call, action, isReversed } = meaning;
  const isAnswered = all.some((one) => one.call?.arrow === arrow);
  return {
    ...arrow,
    ...(isReversed === true && { from: arrow.to, to: arrow.from }),
    ...(action !== undefined && arrow.from === arrow.to && { to: null }),
    // An eviction is answered with 201, but may be made as a deletion.
    ...(call?.action === 'evict' && { text: arrow.text.replace(/\b201\b.*/, '2xx') }),
    line: call === undefined ? 'solid' : 'dashed',
    isOneWay: arrow.isOneWay && kindOf(meaning) === 'event' && !isAnswered,
    mayBeLost: arrow.mayBeLost && call === undefined,
  };
}

/** A reply without a label stands for a success, and one such as `rejected` for any error. */
function replyEntry(
  { words, text, call }: Meaning,
  bound: ReadonlyMap<number | undefined, Bound>,
): MessageDetails | undefined {
  if (omissionOf(bound.get(call?.arrow.index)?.details ?? {}) !== null) return undefined;
  if (words === '') return { status: 'OK' };
  return words.split(' or ').every(describesError) && readStatusRule(text) === undefined
    ? { status: 'error' }
    : undefined;
}

/** A pod has no API group, and its status is always patched. Only a scheduler's patch can be a binding. */
const NO_SECOND_FORM = /apps\/pods| PUT .*pods.*status$|^(?!scheduler)\w+ PATCH /;

const PREFIXES: Readonly<Partial<Record<string, string>>> = {
  pods: '/api/v1/namespaces/*',
  nodes: '/...',
  other: '/...',
};

function entryOf(meaning: Meaning, { parameters = {}, instance }: BindingContent): MessageDetails {
  const { action, parts = [], noun = 'pods', reason = NEEDS_REVIEW } = meaning;
  if (action === undefined) return { unobservable: reason };
  if (parts.length > 1)
    return { fold: [...new Set(parts.flatMap((part) => ACTIONS[part].entry.fold ?? ACTIONS[part].entry.match ?? []))] };
  const kind = noun.slice(0, -1);
  const fill = (pattern: string): string =>
    pattern
      .replace('OBJECTS', `${PREFIXES[noun] ?? '/apis/apps/v1/namespaces/*'}/RESOURCE`)
      .replace('RESOURCE', meaning.foreignKind ?? noun)
      .replace('NAME', Object.hasOwn(parameters, kind) ? `{${kind}}` : '*');
  const { match, or, ...rest } = ACTIONS[action].entry;
  const when = fill([rest.when, ...conditionsOf(meaning)].filter(Boolean).join(' && '));
  // A watch event may come after the reply to its request. For a run of objects, their revision links the two.
  if (action === 'watch') return { match: when, ...(instance === undefined && { inside: false }) };
  const hasSecondForm = or !== undefined && !NO_SECOND_FORM.test(`${meaning.from.role} ${fill(or)}`);
  return {
    ...rest,
    ...(match && { match: fill(match) }),
    ...(hasSecondForm && { or: fill(or) }),
    ...(when && { when }),
  };
}

const conditionsOf = ({ action, watchType, phase, isTerminating }: Meaning): string[] =>
  [
    watchType && `k8s.watch.type == "${watchType}"`,
    // A write need not record the phase.
    phase &&
      (action === 'persist' ? `(!has(k8s.pod.phase) || k8s.pod.phase == "${phase}")` : `k8s.pod.phase == "${phase}"`),
    isTerminating && 'has(k8s.deletion.started)',
  ].filter((condition) => condition !== undefined);
