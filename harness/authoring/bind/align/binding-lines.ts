import { counted } from '../../../core/base/text/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { isTechnical } from '../contradictions.ts';
import { commentOn, isOpen, messageLines, participantLine, uniqueName, unmappedLines } from '../entry-lines.ts';
import { GUESSED, REVIEW } from '../rules/rule.ts';
import { comment, scalar, section } from '../yaml-text.ts';
import type { ArrowEntry } from './entries.ts';
import type { InstanceKey } from './instance-key.ts';
import { shareProcess } from './layers.ts';
import { hasName, qualifiedNameOf } from './name-similarity.ts';
import type { Mapping, MappingProblem } from './problem.ts';

/** Everything that a binding inferred from structure says. */
export interface Draft {
  readonly mapping: Mapping;
  readonly key: InstanceKey;
  readonly entries: readonly ArrowEntry[];
  /** The items of `unordered`, as lines of YAML. */
  readonly unordered: readonly string[];
}

/** The draft as lines of YAML, with the number of `events` of each arrow if that is known. */
export const draftLines = (
  problem: MappingProblem,
  { mapping, key, entries, unordered }: Draft,
  events: readonly number[] = [],
): readonly string[] => [
  ...keyLines(key),
  ...(unordered.length === 0 ? [] : ['unordered:', ...unordered]),
  ...participantLines(problem, mapping),
  ...section(
    'messages',
    messageLines(problem.contract, entries, events, (group) => remarksOn(problem, group)),
    entries
      .filter((entry) => isOpen(entry) && !events[entry.arrow.drawn.index])
      .flatMap((entry) => openLines(problem, entry)),
  ),
];

/**
 * Whether other events fit the arrow's label as well as the chosen ones, so that only order or branch decided the
 * entry.
 */
export const isOrderOnly = ({ choice, alternatives }: ArrowEntry): boolean =>
  choice.kind === 'message' && alternatives.length > 0;

/** The lines that say what an instance is. */
export function keyLines(key: InstanceKey): readonly string[] {
  if (key.kind === 'join' && key.names.length > 0)
    return [
      `join: [${key.names.map(scalar).join(', ')}] ${comment('the values that connect the requests of one run')}`,
    ];
  if (key.kind !== 'parameter') return key.kind === 'traceId' ? ['instance: traceId'] : [];
  const source = key.from === null ? `{ example: ${scalar(`{${key.name}}`)} }` : scalar(key.from);
  const name = scalar(key.name);
  return [
    'parameters:',
    `  ${name}: ${source} ${comment(`${counted(key.values, 'value')} in the trace`)}`,
    `instance: ${name}`,
  ];
}

function participantLines(problem: MappingProblem, mapping: Mapping): readonly string[] {
  const { contract, arrows, pools, tree } = problem;
  const { names } = mapping;
  // A participant whose arrows were not mapped may still be known by its name.
  const freeNames = problem.names.filter((name) => ![...names.values()].includes(name));
  const [mapped, missing]: [string[], string[]] = [[], []];
  for (const [index, lifeline] of contract.lifelines.entries()) {
    const name = names.get(index) ?? qualifiedNameOf(lifeline, freeNames);
    if (name === undefined) {
      const isExpected = !problem.people.has(index) && arrows.some(({ from, to }) => from === index || to === index);
      if (isExpected) missing.push(comment(`${scalar(uniqueName(contract, lifeline))}: not found in the trace`, 2));
    } else if (!hasName(lifeline, name) && (tree.flow === undefined || isLasting(name))) {
      const reason = reasonForName(problem, mapping, index, name);
      mapped.push(participantLine(contract, lifeline, pools.get(name) ?? [name], reason));
    }
  }
  return section('participants', mapped, missing);
}

/** Whether a flow's binding may use this name. An ephemeral port changes on every start. */
export const isLasting = (name: string): boolean =>
  name !== EXTERNAL_CALLER && !/:(?:3[2-9]|[4-6]\d)\d{3}$/u.test(name);

function reasonForName(problem: MappingProblem, mapping: Mapping, lifeline: number, name: string): string {
  if (name === EXTERNAL_CALLER) return 'any caller that records no spans';
  const first = problem.arrows.find(({ from, to }) => from === lifeline || to === lifeline);
  if (first?.to === lifeline && first.from !== lifeline && shareProcess(problem, mapping, first.from, lifeline))
    return `same process as ${problem.labelOf(first.from)}`;
  return problem.nameSimilarity(lifeline, name) >= 0.5 ? 'similar name' : 'same position in the call tree';
}

function remarksOn(problem: MappingProblem, group: readonly ArrowEntry[]): readonly string[] {
  const isGuess = ({ arrow, choice }: ArrowEntry): boolean =>
    choice.kind === 'message' && !problem.labelSimilarity(arrow, choice.node).isExact;
  const others = [...new Set(group.flatMap(({ alternatives }) => alternatives))].join(' or ');
  const as = group[0]?.choice.kind === 'message' ? group[0].choice.node.reading?.as : undefined;
  return [
    ...(group.some(isGuess) ? [GUESSED] : []),
    ...(as === 'redirect' ? ['a redirect through the browser'] : as === 'page' ? ['the response to this request'] : []),
    ...(group.some(({ details }) => details.erratum !== undefined) ? ['DIFFERS from the diagram'] : []),
    ...group.flatMap(({ doubt }) => (doubt === undefined ? [] : [`${REVIEW}: ${doubt}`])).slice(0, 1),
    ...(group.some(({ details }) => details.times?.endsWith('+'))
      ? ['REPEATS in the sample, so a doubled call is not caught']
      : []),
    ...(others === ''
      ? []
      : [
          `${group.some(isOrderOnly) ? 'ORDER ONLY, could also be' : `${REVIEW}: not checked, but could be`} ${others}`,
        ]),
  ];
}

function openLines(
  { contract }: MappingProblem,
  { arrow: { drawn, template }, alternatives, isExcused }: ArrowEntry,
): readonly string[] {
  if (isExcused === true) return [commentOn(drawn, 'this recording cannot show it')];
  if (!isTechnical(drawn.text, template) || alternatives.length > 0)
    return unmappedLines(contract, drawn, alternatives);
  const advice = 'Fix the system or the diagram, or record a sample that reaches it.';
  return [commentOn(drawn, `the sample has no "${drawn.text}". ${advice}`)];
}
