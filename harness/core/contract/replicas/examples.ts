/** Reads lifelines such as `Cohort1` and `Cohort2` as examples of one group, or adds fan-outs to one lifeline, if the binding says so. */
import { walkDiagram, type Diagram, type Fragment, type Item, type Message } from '../../diagram/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { drawingOf } from '../arrows/drawing.ts';
import { lifelineNamed } from '../arrows/addresses.ts';
import { isList, type BindingContent, type GroupBinding } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { foldLabel, quoted, suggest } from '../patterns/names.ts';
import type { Contract, Lifeline } from '../types.ts';
import { nameBeforeNumber } from './member-names.ts';

interface Bound {
  readonly diagram: Diagram;
  readonly content: BindingContent;
}

/** The first example becomes the group, with a fan-out around each stretch of its arrows. The arrows of the others are left out. */
export const withExamples = (given: Bound, findings: Findings): Bound =>
  Object.entries(given.content.groups ?? {}).reduce((bound, [name, entry]) => {
    const { until, examples = until === undefined ? [] : [name] }: GroupBinding = isList(entry) ? {} : entry;
    const ids = idsOf(bound.diagram, name, examples, findings);
    const wait = (until ?? 'all') === 'all' ? '' : `, until ${until}`;
    return ids.length === 0 ? bound : asGroup(bound, { name, wait }, ids);
  }, given);

/** Empty if the examples are no lifelines with the same arrows. */
function idsOf(diagram: Diagram, name: string, examples: readonly string[], findings: Findings): string[] {
  const { lifelines } = drawingOf(diagram);
  const ids = examples.flatMap((example) => lifelines[lifelineNamed(lifelines, example)]?.id ?? []);
  const unknown = examples.find((example) => lifelineNamed(lifelines, example) < 0);
  const path = ['groups', name, 'examples'];
  if (unknown !== undefined) {
    const hint = suggest(
      unknown,
      lifelines.map(({ label }) => label),
      'participants',
    );
    findings.atValue(path, { code: 'BND120', message: `the diagram has no participant ${quoted(unknown)}`, hint });
    return [];
  }
  if (areAlike(diagram, ids)) return ids;
  findings.atValue(path, {
    code: 'BND148',
    message: `${examples.join(', ')} do not have the same arrows, or have arrows between them`,
    hint: `draw one participant ${quoted(name)} in a loop "for each ${name.toLowerCase()}", with an alt for what differs`,
  });
  return [];
}

/** `Prepare(T1)` and `Prepare(T2)` are the same arrow. */
function areAlike({ messages }: Diagram, ids: readonly string[]): boolean {
  const arrowsOf = (id: string): string =>
    JSON.stringify(
      messages
        .filter((one) => touches(one, [id]))
        .map(({ from, to, text, line }) => [from === id || from, to === id || to, withoutNumbers(text), line]),
    );
  return new Set(ids.map(arrowsOf)).size < 2;
}

const touches = ({ from, to }: Message, ids: readonly string[]): boolean => ids.some((id) => id === from || id === to);

function asGroup(
  { diagram, content }: Bound,
  { name, wait }: Record<'name' | 'wait', string>,
  [first = '', ...others]: readonly string[],
): Bound {
  // The other examples get names that no node has.
  const idOf = <Id extends string | null>(id: Id): Id | string =>
    others.some((other) => other === id) ? `${id} (example)` : id;
  const participants = diagram.participants.map((one) => {
    if (one.id === first) return { ...one, label: name };
    return others.includes(one.id) ? { ...one, id: idOf(one.id), label: `${one.label} (example)` } : one;
  });
  const messages = diagram.messages.map((one) => ({ ...one, from: idOf(one.from), to: idOf(one.to) }));
  const absent = diagram.messages
    .filter((one) => touches(one, others))
    .map(({ at }) => [`line ${at.line}`, { absent: `${name} stands for every member` }] as const);
  return {
    diagram: { ...withFanOuts(diagram, [first, ...others], `for each ${name}${wait}`), participants, messages },
    content: { ...content, messages: { ...content.messages, ...Object.fromEntries(absent) } },
  };
}

/** A fragment whose arrows all concern the examples goes into the fan-out. Any other gets fan-outs inside it. */
function withFanOuts(diagram: Diagram, ids: readonly string[], guard: string): Diagram {
  const fragments: Fragment[] = [...diagram.fragments];
  const messagesOf = (item: Item): Message[] =>
    [...walkDiagram({ ...diagram, items: [item] })].flatMap((event) => (event.kind === 'message' ? event.message : []));
  // All members take the same branch of an `alt` in which each has arrows.
  const isOwn = (item: Item): boolean => ids.some((id) => messagesOf(item).every((one) => touches(one, [id])));
  const enter = (item: Item): Item => {
    const fragment = 'fragment' in item ? diagram.fragments[item.fragment] : undefined;
    if (fragment !== undefined && 'fragment' in item)
      fragments[item.fragment] = {
        ...fragment,
        operands: fragment.operands.map((operand) => ({ ...operand, items: wrap(operand.items) })),
      };
    return item;
  };
  const wrap = (items: readonly Item[]): Item[] => {
    let stretch = 0;
    return groupsOf(items, (item) => (isOwn(item) ? stretch : -++stretch)).flatMap((some) => {
      const [{ at } = { at: undefined }] = some.flatMap(messagesOf);
      if (at === undefined || !isOwn(some[0])) return some.map(enter);
      return { fragment: fragments.push({ kind: 'loop', at, operands: [{ guard, at, items: some }] }) - 1 };
    });
  };
  return { ...diagram, items: wrap(diagram.items), fragments };
}

/** `Replica` for `Replica 2` and `Replica B`. */
const groupNameOf = (label: string): string => nameBeforeNumber(label.replace(/ [A-Z]$/u, ' 1'));

/** The labels of lifelines that may be examples of one group: they are numbered, and have the same arrows. */
export function exampleCandidates({ lifelines, drawn }: Pick<Contract, 'lifelines' | 'drawn'>): string[][] {
  const arrowsOf = ({ id, label }: Lifeline): readonly unknown[] => {
    const isOwn = (name: string): boolean => name === id || name === label;
    return drawn
      .filter(({ from, to }) => isOwn(from) || isOwn(to))
      .map(({ from, to, text, style }) => [isOwn(from) || from, isOwn(to) || to, withoutNumbers(text), style]);
  };
  const numbered = lifelines.filter(({ label }) => groupNameOf(label));
  return groupsOf(numbered, (one) => JSON.stringify([groupNameOf(one.label), arrowsOf(one)]))
    .filter(({ length }) => length > 1)
    .map((alike) => alike.map(({ label }) => label));
}

const withoutNumbers = (text: string): string => foldLabel(text).replace(/\d+/gu, '');

/** The line of a binding that reads these lifelines as examples. */
export const examplesEntry = (labels: readonly string[]): string =>
  `groups: { ${groupNameOf(labels[0] ?? '')}: { examples: ${JSON.stringify(labels).replaceAll('","', '", "')} } }`;
