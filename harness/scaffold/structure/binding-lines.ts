import { EXTERNAL_CALLER } from '../../trace/index.ts';
import { isTechnical } from '../contradictions.ts';
import { addressOf } from '../scaffold.ts';
import { comment, plural, scalar, section } from '../yaml-text.ts';
import type { ArrowEntry, EntryDetails } from './entries.ts';
import type { InstanceKey } from './instance-key.ts';
import { shareProcess } from './layers.ts';
import { hasName } from './name-similarity.ts';
import { cached } from './occurrences.ts';
import type { Mapping, MappingProblem } from './problem.ts';

/** Everything that a binding inferred from structure says. */
export interface Draft {
  readonly mapping: Mapping;
  readonly key: InstanceKey;
  readonly entries: readonly ArrowEntry[];
  /** Top-level keys, such as `unordered`, as lines of YAML. */
  readonly rules: readonly string[];
}

/** The draft as lines of YAML. */
export const draftLines = (problem: MappingProblem, { mapping, key, entries, rules }: Draft): readonly string[] => [
  ...keyLines(key),
  ...rules,
  ...participantLines(problem, mapping),
  ...section(
    'messages',
    messageLines(problem, entries),
    entries.filter(isOpen).flatMap((entry) => openLines(problem, entry)),
  ),
];

/** The arrow has no events and no entry. */
export const isOpen = ({ choice, details }: ArrowEntry): boolean =>
  choice.kind === 'none' && details.unobservable === undefined;

/** Only its order or branch chose this entry over its alternatives. */
export const isOrderOnly = ({ choice, alternatives }: ArrowEntry): boolean =>
  choice.kind === 'message' && alternatives.length > 0;

function keyLines(key: InstanceKey): readonly string[] {
  if (key.kind !== 'parameter') return key.kind === 'traceId' ? ['instance: traceId'] : [];
  const source = key.from === null ? `{ example: ${scalar(`{${key.name}}`)} }` : scalar(key.from);
  const name = scalar(key.name);
  return [
    'parameters:',
    `  ${name}: ${source} ${comment(`${plural(key.values, 'value')} in the trace`)}`,
    `instance: ${name}`,
  ];
}

function participantLines(problem: MappingProblem, mapping: Mapping): readonly string[] {
  const { contract, arrows, pools } = problem;
  const { names } = mapping;
  const [mapped, missing]: [string[], string[]] = [[], []];
  for (const [index, lifeline] of contract.lifelines.entries()) {
    const name = names.get(index);
    const isUnique = contract.lifelines.every((other) => other === lifeline || !hasName(other, lifeline.label));
    const key = scalar(isUnique ? lifeline.label : lifeline.id);
    if (name === undefined) {
      const isExpected = !problem.people.has(index) && arrows.some(({ from, to }) => from === index || to === index);
      if (isExpected) missing.push(comment(`${key}: not found in the trace`, 2));
    } else if (!hasName(lifeline, name)) {
      const pool = pools.get(name);
      const reason = reasonForName(problem, mapping, index, name);
      mapped.push(
        `  ${key}: ${pool === undefined ? scalar(name) : `[${pool.map(scalar).join(', ')}]`} ${comment(reason)}`,
      );
    }
  }
  return section('participants', mapped, missing);
}

function reasonForName(problem: MappingProblem, mapping: Mapping, lifeline: number, name: string): string {
  if (name === EXTERNAL_CALLER) return 'any caller that records no spans';
  const first = problem.arrows.find(({ from, to }) => from === lifeline || to === lifeline);
  if (first?.to === lifeline && first.from !== lifeline && shareProcess(problem, mapping, first.from, lifeline))
    return `same process as ${problem.labelOf(first.from)}`;
  return problem.nameSimilarity(lifeline, name) >= 0.5 ? 'similar name' : 'same position in the call tree';
}

/** The key under `messages` for an arrow, and all arrows that this key addresses. */
function addressFor(
  { contract }: MappingProblem,
  { arrow: { drawn } }: ArrowEntry,
): readonly [string, readonly number[]] {
  const { address, arrows } = addressOf(contract, drawn);
  return [scalar(address ?? `${drawn.from} ${drawn.style === 'dashed' ? '-->' : '->'} ${drawn.to}`), arrows];
}

/** Arrows with the same address share an entry, or get a list with one item each. */
function messageLines(problem: MappingProblem, entries: readonly ArrowEntry[]): readonly string[] {
  const groups = new Map<string, readonly ArrowEntry[]>();
  for (const entry of entries.filter(({ details }) => Object.keys(details).length > 0)) {
    const [address, arrows] = addressFor(problem, entry);
    cached(groups, address, () => entries.filter(({ arrow }) => arrows.includes(arrow.drawn.index)));
  }
  return [...groups].flatMap(([address, group]) => {
    const [value, ...others] = new Set(group.map(({ details }) => valueOf(details)));
    if (others.length === 0) return [`  ${address}: ${value ?? ''} ${noteOn(group)}`];
    return [`  ${address}:`, ...group.map((entry) => `    - ${valueOf(entry.details)} ${noteOn([entry])}`)];
  });
}

function valueOf(details: EntryDetails): string {
  if (details.fold !== undefined) return `{ fold: [${details.fold.map(scalar).join(', ')}] }`;
  const pairs = Object.entries(details).map(
    ([key, value]) => `${key}: ${typeof value === 'string' ? scalar(value) : String(value)}`,
  );
  if (pairs.length === 1 && details.match !== undefined) return scalar(details.match);
  // A list item cannot be empty, so it states a default.
  return pairs.length === 0 ? '{ times: 1 }' : `{ ${pairs.join(', ')} }`;
}

function noteOn(group: readonly ArrowEntry[]): string {
  const lines = `line ${group.map(({ arrow }) => arrow.drawn.line).join(', ')}`;
  const events = new Set(group.flatMap(({ choice }) => (choice.kind === 'message' ? choice.node.events : []))).size;
  const others = [...new Set(group.flatMap(({ alternatives }) => alternatives))].join(' or ');
  const doubt = others === '' ? '' : `; ${group.some(isOrderOnly) ? 'ORDER ONLY, ' : ''}could also be ${others}`;
  const repeats = group.some(({ details }) => details.times?.endsWith('+')) ? '; REPEATS in the sample' : '';
  return comment(`${lines}${events === 0 ? '' : `: ${plural(events, 'event')}`}${repeats}${doubt}`);
}

function openLines(problem: MappingProblem, entry: ArrowEntry): readonly string[] {
  const [address] = addressFor(problem, entry);
  const { line, from, to, text } = entry.arrow.drawn;
  if (isTechnical(text, entry.arrow.template) && entry.alternatives.length === 0)
    return [
      comment(
        `line ${line}, ${from} -> ${to}: the sample has no "${text}". Fix the system or the diagram, or record a sample that reaches it.`,
        2,
      ),
    ];
  return [
    comment(`line ${line}, ${from} -> ${to}: no matching event. Record a sample that reaches this arrow, or use:`, 2),
    ...entry.alternatives.map((pattern) => comment(`${address}: ${scalar(pattern)}`, 2)),
    comment(`${address}: { unobservable: why }`, 2),
  ];
}
