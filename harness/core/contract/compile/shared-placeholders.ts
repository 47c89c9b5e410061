/** Finds the placeholders that must have the same value on several arrows. */
import { type Diagram } from '../../diagram/index.ts';
import { isGenericName } from '../patterns/generic-names.ts';
import { quoted, suggest } from '../patterns/names.ts';
import type { Parameters } from '../patterns/placeholders.ts';
import { parametersIn } from '../patterns/segments.ts';
import type { Contract, ContractMessage, Node, Parameter, PlaceholderUse, SharedPlaceholder } from '../types.ts';
import { namesAmongArguments } from '../values/grammar.ts';
import { scopedMessages } from '../walk-term.ts';
import type { Sources } from './sources.ts';

/**
 * Further names that are generic in drawn JSON, where they may describe a type (`string`) or any content (`payload`).
 */
const GENERIC_IN_FRAME =
  /^(?:string|str|number|int|integer|float|bool|boolean|any|data|payload|params|body|content|text|message|msg|event|result|error|reason|status|code|time|ts|seq|count)$/iu;

type Compiled = Sources & Pick<Contract, 'messages' | 'term'>;

/** The placeholders whose values are compared, each with the arrows that share one value. */
export function sharedPlaceholders(sources: Compiled): Pick<Contract, 'placeholders' | 'uncompared'> {
  const { diagram, content, parameters, findings } = sources;
  const settings = new Map(
    Object.entries(content.parameters ?? {}).flatMap(([name, one]) =>
      typeof one === 'string' || one.same === undefined ? [] : [[name, one.same] as const],
    ),
  );
  const inFrames = sources.messages.flatMap((message) => namesInFrame(message, parameters).map(({ name }) => name));
  const names = [...new Set([...parameters.names, ...inFrames])];
  const inArguments = sources.drawing.drawn.flatMap(({ text }) => namesAmongArguments(text));
  for (const name of settings.keys())
    if (![...names, ...inArguments].includes(name))
      findings.atKey(['parameters', name], {
        code: 'BND123',
        message: `the diagram has no placeholder ${quoted(name)}`,
        hint: suggest(name, names, 'placeholders'),
      });
  const isRecorded = hasRecordedNames(diagram);
  // Unless the binding sets `same`, skip generic names and parameters with `from`. The
  // value of those is in an attribute, and the label may identify the same object differently.
  const compared = names.filter((name) => {
    const from = parameters.get(name)?.from;
    const isGeneric = isGenericName(name) || (inFrames.includes(name) && GENERIC_IN_FRAME.test(name));
    return settings.get(name) ?? (from === undefined && !isGeneric);
  });
  if (compared.length === 0) return {};
  const required = parameters.list.filter(({ name }) => settings.get(name) === true);
  const uses = Map.groupBy(usesOf(sources, required), ({ name }) => name);
  const placeholders = compared.flatMap((name) => {
    const groups = groupByScope(name, uses.get(name) ?? []);
    if (!settings.has(name)) return groups;
    if (groups.length === 0)
      findings.atKey(['parameters', name, 'same'], {
        severity: 'warning',
        code: 'BND241',
        message: `\`same\` has no effect, because no two arrows of one run or iteration have ${quoted(name)}`,
        hint: 'write the name on each arrow that has the value, or set `example` to the text that stands for it there',
      });
    return groups.map((group) => ({ ...group, isRequired: true as const }));
  });
  const isChosenByRecord = ({ name }: SharedPlaceholder): boolean =>
    isRecorded && !settings.has(name) && parameters.get(name)?.example !== undefined;
  const uncompared = placeholders.filter(isChosenByRecord);
  const kept = placeholders.filter((one) => !isChosenByRecord(one));
  return { ...(kept.length > 0 && { placeholders: kept }), ...(uncompared.length > 0 && { uncompared }) };
}

const namesInFrame = ({ match }: ContractMessage, parameters: Parameters): { name: string; field: string }[] =>
  (match.frame?.fields ?? []).flatMap(({ name, path }) =>
    name === undefined ? [] : { name: parameters.withExample(name)?.name ?? name, field: path },
  );

/** Whether the text of an arrow has the parameter's example, or else its name, as a word. */
function isShown(text: string, { name, example = name }: Parameter): boolean {
  const pieces = text.split(example);
  return pieces.slice(1).some((after, at) => !/\w$/u.test(pieces[at] ?? '') && !/^\w/u.test(after));
}

/**
 * Whether the diagram looks like the output of `record`, which declares every participant and uses the first arrow's
 * label as the title. Its placeholder names may come from the routes of different services, so two `{userId}` need not
 * have the same value.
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

/** Every occurrence of a placeholder, from top to bottom. A `required` one also occurs where no pattern captures it. */
function usesOf(
  { term, messages, drawing, parameters }: Compiled,
  required: readonly Parameter[],
): readonly LocatedUse[] {
  const uses: LocatedUse[] = [];
  for (const [index, ancestors] of scopedMessages(term, ancestorOf)) {
    const message = messages[index];
    if (message === undefined) continue;
    const { match } = message;
    const start = uses.length;
    for (const name of new Set(
      (match.template?.segments ?? match.words ?? match.replyWords ?? []).flatMap(parametersIn),
    ))
      uses.push({ name, use: { message: index }, ancestors });
    for (const query of match.template?.query ?? [])
      for (const name of query.pattern === undefined ? [] : parametersIn(query.pattern))
        uses.push({ name, use: { message: index, query }, ancestors });
    const add = (name: string, field?: string): void => {
      if (field === undefined && uses.slice(start).some((use) => use.name === name)) return;
      const expression = parameters.get(name)?.from;
      uses.push({
        name,
        use: { message: index, ...(field && { field }), ...(expression && { expression }) },
        ancestors,
      });
    };
    for (const { name, field } of namesInFrame(message, parameters)) add(name, field);
    for (const parameter of required)
      if (isShown(drawing.drawn[message.drawn]?.text ?? '', parameter)) add(parameter.name);
  }
  return uses;
}

const ancestorOf = (node: Node, position: number): Ancestor | null =>
  node.kind === 'loop' || node.kind === 'alt' ? [node, position] : null;

/**
 * Groups the uses that must have the same value. A use joins an earlier use, unless the earlier use is in a loop that
 * has ended or in another branch of an `alt`.
 */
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
