/** Fits a binding of the package to an edited copy of its diagram, so that an edit changes only the edited arrows. */
import { detailsOf } from '../../../core/contract/arrows/bound-arrows.ts';
import { isList, type MessageBinding, type StepBinding } from '../../../core/contract/binding/binding.ts';
import {
  addressesOf,
  chooseBinding,
  foldLabel,
  foldName,
  NEEDS_REVIEW,
  type Binding,
  type BindingContent,
} from '../../../core/contract/index.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import type { Diagram, Message } from '../../../core/diagram/index.ts';

/** Undefined if no binding of the originals is meant for the copy. One that names a removed loop does not compile. */
export function fittedBinding(
  copy: Diagram,
  originals: readonly Diagram[],
  bindings: readonly Binding[],
): Binding | undefined {
  const original = originals.find((one) => hasRequestsOf(copy, one));
  const binding = original && chooseBinding(original, bindings).binding;
  if (!original || !binding) return undefined;
  const { content } = binding;
  // A binding without entries has nothing to keep, and without it the vocabulary reads more kinds of edits.
  if ((content.messages ?? content.steps) === undefined && shapeOf(copy) !== shapeOf(original)) return undefined;
  const entries = copy.dialect === 'steps' ? forSteps(content, copy, original) : forArrows(content, copy);
  return { ...binding, content: { ...content, ...entries, diagram: copy.name } };
}

const labelOf = ({ text }: Pick<Message, 'text'>): string => foldLabel(text);

const shapeOf = ({ messages, fragments }: Diagram): string =>
  JSON.stringify([fragments.length, messages.map((one) => [one.from, one.to, labelOf(one)])]);

/** A binding selects the runs that the user's requests start, and knows the other spellings of the drawn paths only. */
function hasRequestsOf(copy: Diagram, original: Diagram): boolean {
  // A step has no sender, and `forSteps` leaves a new text to review.
  if ([copy, original].some(({ dialect }) => dialect === 'steps')) return copy.dialect === original.dialect;
  const ofUser = ({ messages }: Diagram): string[] =>
    messages.filter(({ from }) => from === messages[0]?.from).map(labelOf);
  const known = new Set(original.messages.map(labelOf));
  const added = copy.messages.filter((one) => !known.has(labelOf(one)));
  return ofUser(copy).join() === ofUser(original).join() && added.every(({ text }) => findRequest(text) === null);
}

/**
 * An entry follows the text of its step. The vocabulary reads no steps, so one with a new text needs review. A step that
 * was reworded in its place keeps its entry, which others may refer to, and whose `drawn` then demands that review.
 */
function forSteps({ steps = {} }: BindingContent, copy: Diagram, original: Diagram): BindingContent {
  const byText = new Map(original.steps.map((step) => [labelOf(step), steps[step.number]]));
  const kept = new Set(copy.steps.map(labelOf));
  const replaced =
    copy.steps.length === original.steps.length ? original.steps.filter((step) => !kept.has(labelOf(step))) : [];
  const byNumber = new Map(replaced.map(({ number }) => [number, steps[number]]));
  const entryOf = (step: Diagram['steps'][number]): StepBinding =>
    byText.get(labelOf(step)) ?? byNumber.get(step.number) ?? { unobservable: NEEDS_REVIEW };
  return { steps: Object.fromEntries(copy.steps.map((step) => [step.number, entryOf(step)])) };
}

/** Leaves out whatever is about an arrow that is gone or reworded. */
function forArrows({ messages = {}, unordered = [], exceptions = {} }: BindingContent, copy: Diagram): BindingContent {
  const addresses = addressesOf(copy);
  const arrowsAt = (address: string): readonly Message[] =>
    (addresses.find(address)?.arrows ?? []).flatMap((index) => copy.messages[index] ?? []);
  const isDrawn = (address: string): boolean => arrowsAt(address).length > 0;
  const entries = Object.entries(messages).flatMap(([address, entry]) =>
    arrowsAt(address).flatMap((arrow, at) => entriesFor(arrow, isOccurrences(entry) ? entry[at] : entry, isDrawn)),
  );
  const rules = Object.entries(exceptions).flatMap(([reason, { omit = [], repeat = [], ignore = [], ...rest }]) => {
    const arrows = { omit: omit.filter(isDrawn), repeat: repeat.filter(isDrawn), ignore: ignore.filter(isDrawn) };
    const allowsSome = (rest.stop ?? rest.fail ?? Object.values(arrows).flat()[0]) !== undefined;
    return allowsSome ? [[reason, { ...rest, ...arrows }] as const] : [];
  });
  return {
    messages: Object.fromEntries(entries),
    unordered: unordered.filter((group) => group.every(isDrawn)),
    exceptions: Object.fromEntries(rules),
  };
}

const isOccurrences = (entry: MessageBinding | readonly MessageBinding[]): entry is readonly MessageBinding[] =>
  isList(entry);

/** The entry under the arrow's line, unless it was written for another text. */
function entriesFor(
  arrow: Message,
  entry: MessageBinding | undefined,
  isDrawn: (address: string) => boolean,
): readonly (readonly [string, MessageBinding])[] {
  if (entry === undefined) return [];
  const details = { ...detailsOf(entry) };
  if (foldLabel(details.drawn ?? arrow.text) !== labelOf(arrow)) return [];
  if (typeof details.inside === 'string' && !isDrawn(details.inside)) details.inside = false;
  // The arrow is now the relay's own message.
  if (foldName(String(details.via)) === foldName(String(arrow.from))) {
    delete details.via;
    delete details.or;
    details.inside = false;
  }
  return [[`line ${arrow.at.line}`, details]];
}
