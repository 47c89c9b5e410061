/** Infers the binding of a diagram that spans several requests. */
import { planCheck } from '../../checker/index.ts';
import { compileContract, type Contract } from '../../contract/index.ts';
import type { Diagram } from '../../diagram/index.ts';
import { EXTERNAL_CALLER } from '../../trace/index.ts';
import type { Sample } from '../sample.ts';
import { addressOf } from '../scaffold.ts';
import { arrowsOf, relationsOf } from '../structure/arrows.ts';
import { callTreeOf } from '../structure/call-tree.ts';
import { fittingsOf } from '../structure/fittings.ts';
import { hasName } from '../structure/name-similarity.ts';
import { cached } from '../structure/occurrences.ts';
import { compileLines, qualityOf, verify, type Inferred } from '../verify.ts';
import { comment, plural, scalar, section } from '../yaml-text.ts';
import { align, type Drawn } from './align.ts';
import { flowEntries, type FlowEntry } from './entries.ts';
import { divisionsOf, type Division } from './sample-runs.ts';

const ARROWS_MAX = 100;
const ITEMS_MAX = 300;
const VARIANTS_MAX = 3;

/** Aligns the diagram with the runs of the sample. Returns null unless that takes several requests or a stream. */
export function inferFlow(diagram: Diagram, sample: Sample): Inferred | null {
  if (!sample.hasSpans || diagram.messages.length > ARROWS_MAX) return null;
  const contract = compileContract(diagram, []).value;
  const arrows = arrowsOf(diagram, contract);
  const drawn = { contract, arrows, relations: relationsOf(arrows) };
  let best: Inferred | null = null;
  for (const division of divisionsOf(callTreeOf(fittingsOf(contract, sample.masked.events)[0] ?? []))) {
    const draft = draftOf(drawn, division);
    if (draft === null) continue;
    const excused = excusedArrows(compileLines(diagram, linesOf(drawn, draft, [])), sample);
    const entries = draft.entries.filter((entry) => !isOpen(entry) || !excused.has(entry.arrow.drawn.index));
    const open = entries.filter(isOpen).map(({ arrow }) => arrow.drawn.line);
    // Naming the joining values must not lose a run that conforms without them.
    for (const joinedBy of new Set([division.joinedBy, []])) {
      const lines = linesOf(drawn, { ...draft, excused }, joinedBy);
      const bound = compileLines(diagram, lines);
      if (bound === null) continue;
      const found = { ...verify(bound, sample.trace), lines, open, orderOnly: [] };
      if (best === null || qualityOf(found) > qualityOf(best)) best = found;
      if (found.sample.outcome === 'conforms' && open.length === 0) return found;
    }
  }
  return best;
}

/** The arrows that this recording cannot show. They get no entry, so that a fuller recording checks them. */
function excusedArrows(bound: Contract | null, { trace }: Sample): ReadonlySet<number> {
  if (bound === null) return new Set();
  const { unobservable } = planCheck(bound, trace);
  return new Set(
    [...unobservable].flatMap(([message, { silent }]) =>
      silent === undefined ? (bound.messages[message]?.drawn ?? []) : [],
    ),
  );
}

interface Draft {
  readonly excused?: ReadonlySet<number>;
  readonly entries: readonly FlowEntry[];
  readonly names: ReadonlyMap<number, string>;
}

const isOpen = ({ choice, details }: FlowEntry): boolean =>
  choice.kind === 'none' && details.unobservable === undefined;

/** Rarer variants supply the branches that the commonest one does not take. */
function draftOf(drawn: Drawn, { variants }: Division): Draft | null {
  let draft: Draft | null = null;
  for (const variant of variants.slice(0, VARIANTS_MAX)) {
    const alignment = align(drawn, variant[0]?.slice(0, ITEMS_MAX) ?? [], draft?.names);
    const known: readonly FlowEntry[] = draft?.entries ?? [];
    const taken = new Set(known.map(({ items }) => items[0]?.node).filter(Boolean));
    const entries = flowEntries(drawn, variant, alignment).map((entry, at) => {
      const before = known[at];
      return before === undefined || (isOpen(before) && !taken.has(entry.items[0]?.node)) ? entry : before;
    });
    draft = { entries, names: alignment.names };
    if (!entries.some(isOpen)) break;
  }
  const items = draft?.entries.flatMap((entry) => entry.items.slice(0, 1)) ?? [];
  const isFlow =
    items.some(({ event }) => event.span?.isExchange === true) ||
    new Set(items.map(({ node }) => node).filter(({ parent }) => parent === null)).size > 1;
  return isFlow ? draft : null;
}

/** The operating system picks a port in this range anew each time. */
const EPHEMERAL_ADDRESS = /:(?:3[2-9]|[4-6]\d)\d{3}$/u;

function linesOf({ contract }: Drawn, { entries, names, excused }: Draft, joinedBy: readonly string[]): string[] {
  const participants = contract.lifelines.flatMap((lifeline, index) => {
    const name = names.get(index) ?? EXTERNAL_CALLER;
    if (name === EXTERNAL_CALLER || hasName(lifeline, name) || EPHEMERAL_ADDRESS.test(name)) return [];
    const isUnique = contract.lifelines.every((other) => other === lifeline || !hasName(other, lifeline.label));
    return [`  ${scalar(isUnique ? lifeline.label : lifeline.id)}: ${scalar(name)}`];
  });
  const groups = new Map<string, readonly FlowEntry[]>();
  const addressFor = ({ arrow: { drawn } }: FlowEntry): string =>
    scalar(
      addressOf(contract, drawn).address ?? `${drawn.from} ${drawn.style === 'dashed' ? '-->' : '->'} ${drawn.to}`,
    );
  for (const entry of entries.filter(({ details }) => Object.keys(details).length > 0)) {
    const { arrows } = addressOf(contract, entry.arrow.drawn);
    cached(groups, addressFor(entry), () => entries.filter(({ arrow }) => arrows.includes(arrow.drawn.index)));
  }
  const messages = [...groups].flatMap(([address, group]) => {
    const [value = '', ...others] = new Set(group.map(valueOf));
    if (others.length === 0) return [`  ${address}: ${value} ${noteOn(group)}`];
    return [`  ${address}:`, ...group.map((entry) => `    - ${valueOf(entry)} ${noteOn([entry])}`)];
  });
  const open = entries.filter(isOpen).flatMap((entry) => {
    const { index, line, from, to } = entry.arrow.drawn;
    if (excused?.has(index) === true)
      return [comment(`line ${line}, ${from} -> ${to}: this recording cannot show it`, 2)];
    return [
      comment(`line ${line}, ${from} -> ${to}: no matching event. Record a sample that reaches this arrow, or use:`, 2),
      comment(`${addressFor(entry)}: { unobservable: why }`, 2),
    ];
  });
  const join = `join: [${joinedBy.map(scalar).join(', ')}] ${comment('the values that connect the requests of one run')}`;
  return [
    ...(joinedBy.length === 0 ? [] : [join]),
    ...section('participants', participants, []),
    ...section('messages', messages, open),
  ];
}

function valueOf({ details }: FlowEntry): string {
  const pairs = Object.entries(details).map(([key, value]: [string, unknown]) => {
    if (Array.isArray(value)) return `${key}: [${value.map(String).map(scalar).join(', ')}]`;
    return `${key}: ${typeof value === 'string' ? scalar(value) : String(value)}`;
  });
  if (pairs.length === 1 && details.match !== undefined) return scalar(details.match);
  // A list item cannot be empty, so it states a default.
  return pairs.length === 0 ? '{ times: 1 }' : `{ ${pairs.join(', ')} }`;
}

const NOTES: Partial<Record<FlowEntry['choice']['kind'], string>> = {
  redirect: '; a redirect through the browser',
  page: '; the response to this request',
};

function noteOn(group: readonly FlowEntry[]): string {
  const count = group.reduce((sum, { items }) => sum + items.length, 0);
  const lines = group.map(({ arrow }) => arrow.drawn.line).join(', ');
  const differs = group.some(({ details }) => details.erratum !== undefined) ? '; DIFFERS from the diagram' : '';
  return comment(
    `line ${lines}${count === 0 ? '' : `: ${plural(count, 'event')}`}${NOTES[group[0]?.choice.kind ?? 'none'] ?? ''}${differs}`,
  );
}
