/** Cuts a diagram that holds several independent scenarios into one diagram for each. */
import type { Read } from '../../base/diagnostics/index.ts';
import { walkDiagram, type Diagram, type Item } from '../../diagram/index.ts';
import type { Binding } from '../binding/binding.ts';
import { isCalled } from '../binding/choose-binding.ts';
import { Findings } from '../findings.ts';
import { foldLabel, onOneLine, quoted, suggest } from '../patterns/names.ts';
import { addressesOf, addressOf } from './addresses.ts';

/** A place where a scenario may begin: an arrow or block at the top level. */
interface ScenarioStart {
  /** Indexes into `Diagram.items` and `Diagram.messages`. */
  readonly item: number;
  readonly message: number;
  /** The label of its block, or the note over its first arrow. A note at the side is only a comment. */
  readonly title: string | undefined;
  /** It is a `rect` or a `group`. */
  readonly isBlock: boolean;
}

const knownStarts = new WeakMap<Diagram, readonly ScenarioStart[]>();

/** Every top-level arrow and block. */
const scenarioStarts = (diagram: Diagram): readonly ScenarioStart[] =>
  knownStarts.getOrInsertComputed(diagram, findStarts);

function findStarts(diagram: Diagram): ScenarioStart[] {
  return diagram.items.flatMap((one, item) => {
    const [message] = contentOf(diagram, [one]).messages;
    const fragment = 'fragment' in one ? diagram.fragments[one.fragment] : undefined;
    const isBlock = fragment?.kind === 'rect' || fragment?.kind === 'group';
    const label = fragment?.kind === 'group' ? fragment.operands[0]?.guard : undefined;
    const title = onOneLine(
      label ??
        diagram.notes.findLast(({ before, placement }) => before === message && placement === 'over')?.text ??
        '',
    ).trim();
    return message === undefined ? [] : { item, message, title: title === '' ? undefined : title, isBlock };
  });
}

/** The first start that has this title, or else this address. */
function findStart(diagram: Diagram, key: string): ScenarioStart | undefined {
  const starts = scenarioStarts(diagram);
  const arrows = addressesOf(diagram).find(key)?.arrows ?? [];
  return (
    starts.find(({ title }) => title !== undefined && foldLabel(title) === foldLabel(key)) ??
    starts.find(({ message }) => arrows.includes(message))
  );
}

/** The scenarios that bindings declare for a diagram, or else the diagram itself. */
export function scenariosOf(diagram: Diagram, bindings: readonly Binding[]): Read<readonly Diagram[]> {
  const own = bindings.filter(({ content }) => content.diagram === undefined || isCalled(diagram, content.diagram));
  const diagnostics = own.flatMap((binding) => {
    const { scenario } = binding.content;
    if (scenario === undefined || findStart(diagram, scenario) !== undefined) return [];
    const findings = new Findings(diagram.file, binding);
    const names = scenarioStarts(diagram).map(({ title, message }) => title ?? diagram.messages[message]?.text ?? '');
    findings.atValue(['scenario'], {
      code: 'BND145',
      message: `no block, note or arrow at the top level of ${quoted(diagram.name)} is called ${quoted(scenario)}`,
      hint: suggest(scenario, names, 'places where a section can begin'),
    });
    return findings.diagnostics;
  });
  const keys = own.flatMap(({ content }) => content.scenario ?? []);
  return { value: diagnostics.length > 0 ? [] : cutScenarios(diagram, keys), diagnostics };
}

/** Cuts a diagram where each key begins. Whatever lies above the first of them is a scenario too. */
export function cutScenarios(diagram: Diagram, keys: readonly string[]): Diagram[] {
  if (keys.length === 0) return [diagram];
  const found = keys.map((key) => findStart(diagram, key)?.item);
  const starts = scenarioStarts(diagram).filter(({ item }, at) => at === 0 || found.includes(item));
  const names = starts.map(({ title, message }) => title ?? onOneLine(diagram.messages[message]?.text ?? '').trim());
  return starts.map(({ item }, at) => {
    const name = names[at] ?? '';
    return {
      ...partOf(diagram, diagram.items.slice(at === 0 ? 0 : item, starts[at + 1]?.item)),
      name: `${diagram.name} > ${name}${names.indexOf(name) < at ? ` (${at + 1})` : ''}`,
      ...(diagram.title !== undefined && { title: `${diagram.title} > ${name}` }),
      scenario: { whole: diagram, keys, own: keys.filter((_, index) => found[index] === item) },
    };
  });
}

/** The indexes of the messages and fragments in these items, at any depth. */
export function contentOf(diagram: Diagram, items: readonly Item[]): { messages: number[]; fragments: number[] } {
  const events = [...walkDiagram({ ...diagram, items })];
  const indexesOf = (wanted: string): number[] => events.flatMap(({ kind, index }) => (kind === wanted ? index : []));
  return { messages: indexesOf('message'), fragments: indexesOf('enter') };
}

/** Some adjacent top-level items, with the participants that they use. Everything keeps its source location. */
function partOf(diagram: Diagram, items: readonly Item[]): Diagram {
  const { messages: own, fragments } = contentOf(diagram, items);
  const [first = 0] = own;
  const isOwn = (message = -1): boolean => message >= first && message < first + own.length;
  const renumbered = (item: Item): Item =>
    'message' in item ? { message: item.message - first } : { fragment: fragments.indexOf(item.fragment) };
  const messages = diagram.messages
    .slice(first, first + own.length)
    .map(({ received, ...message }) =>
      received === undefined
        ? message
        : { ...message, received: { ...received, after: Math.min(received.after - first, own.length - 1) } },
    );
  const ids = new Set(messages.flatMap(({ from, to }) => [from, to]));
  return {
    ...diagram,
    participants: diagram.participants
      .filter(({ id }) => ids.has(id))
      .map(({ createdBy = -1, destroyedBy = -1, ...participant }) => ({
        ...participant,
        ...(isOwn(createdBy) && { createdBy: createdBy - first }),
        ...(isOwn(destroyedBy) && { destroyedBy: destroyedBy - first }),
      })),
    messages,
    fragments: fragments
      .flatMap((index) => diagram.fragments[index] ?? [])
      .map((one) => ({
        ...one,
        operands: one.operands.map((part) => ({ ...part, items: part.items.map(renumbered) })),
      })),
    items: items.map(renumbered),
    notes: diagram.notes
      .filter(({ before, participants }) => isOwn(before) && participants.every((id) => ids.has(id)))
      .map(({ text, placement, participants, at, before }) => ({
        text,
        placement,
        participants,
        at,
        before: before - first,
      })),
    activations: [],
  };
}

/** A possible scenario. `key` is its value for `scenario` in a binding. */
export interface Story extends ScenarioStart {
  readonly key: string;
  readonly isMarked: boolean;
}

/**
 * The places where a new story may begin: each request that the first sender or an actor makes at the top level. If
 * blocks or notes mark several of them, the others do not count. Stories that begin alike are outcomes of one request.
 */
export function storiesOf(diagram: Diagram): readonly Story[] {
  const { messages, participants } = diagram;
  const outside = [messages[0]?.from, ...participants.flatMap(({ id, kind }) => (kind === 'actor' ? id : []))];
  // Self-arrows alone are no story.
  const first = messages.findIndex(({ from, to }) => from !== to);
  const all = scenarioStarts(diagram).flatMap((start, at): Story[] => {
    const { from, to, line } = messages[start.message] ?? {};
    const keys = [start.title ?? [], addressOf(diagram, start.message)].flat();
    const key = keys.find((one) => findStart(diagram, one)?.item === start.item);
    const isRequest = at === 0 || (start.message > first && line === 'solid' && from !== to && outside.includes(from));
    const isMarked = start.isBlock || start.title !== undefined;
    return isRequest && key !== undefined ? [{ ...start, key, isMarked }] : [];
  });
  const marked = all.filter(({ isMarked }, at) => at === 0 || isMarked);
  const stories = marked.length > 1 ? marked : all;
  const labels = new Set(stories.map(({ message }) => foldLabel(addressOf(diagram, message))));
  return stories.length > 1 && labels.size === stories.length ? stories : [];
}

/** The first arrow, and each top-level arrow whose sender appears there for the first time, as a queue's worker does. */
export function ownStartsOf(diagram: Diagram): readonly Story[] {
  const { messages } = diagram;
  return scenarioStarts(diagram).flatMap((start) => {
    const sender = messages[start.message]?.from;
    const isNew = messages.slice(0, start.message).every(({ from, to }) => from !== sender && to !== sender);
    const key = addressOf(diagram, start.message);
    return isNew && findStart(diagram, key)?.item === start.item ? { ...start, key, isMarked: false } : [];
  });
}
