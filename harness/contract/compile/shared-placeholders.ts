/** Finds the placeholders that must have the same value on several arrows. */
import type { Diagram } from '../../diagram/index.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { Parameters } from '../patterns/placeholders.ts';
import { parametersIn } from '../patterns/segments.ts';
import type { Contract, ContractMessage, Node, PlaceholderUse, SharedPlaceholder } from '../types.ts';
import { childrenOf } from './entries.ts';

/** Names that say what kind of value this is, but not whose. `record` numbers them within a label: `{id}`, `{id2}`. */
const GENERIC =
  /^(?:[a-z]|id|uuid|guid|pk|key|name|slug|path|type|value|param|token|hash|version|timestamp|page|cursor|offset|limit)\d*$/iu;

/** Whether a placeholder with this name matches any value each time. */
export const isGenericName = (name: string): boolean => GENERIC.test(name);

interface Sources {
  readonly diagram: Diagram;
  readonly content: BindingContent;
  readonly messages: readonly ContractMessage[];
  readonly term: Node;
  readonly parameters: Parameters;
  readonly findings: Findings;
}

/** The placeholders whose values are compared, each with the arrows that share one value. */
export function sharedPlaceholders(sources: Sources): Pick<Contract, 'placeholders'> {
  const { diagram, content, parameters, findings } = sources;
  const settings = new Map(
    Object.entries(content.parameters ?? {}).flatMap(([name, one]) =>
      typeof one === 'string' || one.same === undefined ? [] : [[name, one.same] as const],
    ),
  );
  const names = parameters.list.map(({ name }) => name);
  for (const name of settings.keys())
    if (!names.includes(name))
      findings.atKey(['parameters', name], {
        code: 'BND123',
        message: `the diagram has no placeholder ${quoted(name)}`,
        hint: suggest(name, names, 'placeholders'),
      });
  const isRecorded = hasRecordedNames(diagram);
  // A parameter with `from` has its value in an attribute, and a label may hold another name for the same thing.
  const compared = parameters.list.filter(
    ({ name, example, from }) =>
      settings.get(name) ?? (!(isRecorded && example !== undefined) && from === undefined && !isGenericName(name)),
  );
  if (compared.length === 0) return {};
  const uses = usesOf(sources);
  const placeholders = compared.flatMap(({ name }) =>
    groupByScope(
      name,
      uses.filter((use) => use.name === name),
    ),
  );
  return placeholders.length === 0 ? {} : { placeholders };
}

/**
 * Whether `record` may have taken the names from the routes of different services, where one `{userId}` need not be another.
 * It declares every participant, and uses the first arrow's label as the title.
 */
function hasRecordedNames({ title, messages: [first], participants }: Diagram): boolean {
  const unnumbered = (text: string): string => text.replace(/\d+\}/gu, '}');
  if (title === undefined || first === undefined || unnumbered(title) !== unnumbered(first.text)) return false;
  return participants.every(({ at }) => at.line < first.at.line);
}

/** An enclosing node, and the position of the child that leads to the message. */
type Ancestor = readonly [Node, number];

interface LocatedUse {
  readonly name: string;
  readonly use: PlaceholderUse;
  readonly ancestors: readonly Ancestor[];
}

/** Every occurrence of a placeholder, from top to bottom. */
function usesOf({ term, messages }: Sources): readonly LocatedUse[] {
  const uses: LocatedUse[] = [];
  const pending: { readonly node: Node; readonly ancestors: readonly Ancestor[] }[] = [{ node: term, ancestors: [] }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, ancestors } = next;
    for (const [at, child] of [...childrenOf(node).entries()].reverse())
      pending.push({ node: child, ancestors: isScope(node) ? [...ancestors, [node, at]] : ancestors });
    const message = node.kind === 'message' ? messages[node.message] : undefined;
    if (message === undefined) continue;
    const { index, match } = message;
    for (const name of new Set((match.template?.segments ?? match.words ?? []).flatMap(parametersIn)))
      uses.push({ name, use: { message: index }, ancestors });
    for (const query of match.template?.query ?? [])
      for (const name of query.pattern === undefined ? [] : parametersIn(query.pattern))
        uses.push({ name, use: { message: index, query }, ancestors });
  }
  return uses;
}

const isScope = ({ kind }: Node): boolean => kind === 'loop' || kind === 'alt';

/** A use shares the value of an earlier one, unless that is in a loop that has ended or in another branch of an `alt`. */
function groupByScope(name: string, uses: readonly LocatedUse[]): readonly SharedPlaceholder[] {
  const groups: { readonly loop: Node | undefined; readonly members: LocatedUse[] }[] = [];
  for (const located of uses) {
    const { ancestors } = located;
    const group = groups.find(
      ({ loop, members }) =>
        (loop === undefined || ancestors.some(([node]) => node === loop)) &&
        members.some((member) => !areAlternatives(member.ancestors, ancestors)),
    );
    if (group !== undefined) group.members.push(located);
    else groups.push({ loop: ancestors.findLast(([{ kind }]) => kind === 'loop')?.[0], members: [located] });
  }
  return groups.flatMap(({ loop, members }) => {
    const fragment = loop?.kind === 'loop' ? loop.fragment : null;
    const isShared = members.length > 1 && (loop === undefined || fragment !== null);
    return isShared ? [{ name, loop: fragment, uses: members.map(({ use }) => use) }] : [];
  });
}

const areAlternatives = (one: readonly Ancestor[], other: readonly Ancestor[]): boolean =>
  one.some(([node, at], depth) => node.kind === 'alt' && other[depth]?.[0] === node && other[depth][1] !== at);
