/** Infers the binding of a diagram that spans several requests. */
import { planCheck } from '../../checker/index.ts';
import { compileContract, type Contract } from '../../contract/index.ts';
import type { Diagram } from '../../diagram/index.ts';
import { EXTERNAL_CALLER } from '../../trace/index.ts';
import { commentOn, isOpen, messageLines, participantKey, unmappedLines } from '../entry-lines.ts';
import type { Sample } from '../sample.ts';
import { arrowsOf, relationsOf } from '../structure/arrows.ts';
import { callTreeOf } from '../structure/call-tree.ts';
import { fittingsOf } from '../structure/fittings.ts';
import { hasName } from '../structure/name-similarity.ts';
import { compileLines, qualityOf, verify, type Inferred } from '../verify.ts';
import { comment, scalar, section } from '../yaml-text.ts';
import { align, type Drawn } from './align.ts';
import { flowEntries, type FlowEntry } from './entries.ts';
import { divisionsOf, type Division } from './sample-runs.ts';

const ARROWS_MAX = 100;
const ITEMS_MAX = 300;
const VARIANTS_MAX = 3;

/**
 * Aligns the diagram with the runs of the sample. Returns null unless the diagram spans several requests or a stream.
 */
export function inferFlow(diagram: Diagram, sample: Sample): Inferred | null {
  if (!sample.hasSpans || diagram.messages.length > ARROWS_MAX) return null;
  const contract = compileContract(diagram, []).value;
  const arrows = arrowsOf(diagram, contract);
  const drawn = { contract, arrows, relations: relationsOf(arrows) };
  let best: Inferred | null = null;
  for (const division of divisionsOf(callTreeOf(fittingsOf(contract, sample.masked.events)[0] ?? []))) {
    const draft = draftOf(drawn, division);
    if (draft === null) continue;
    const excused = excusedArrows(compileLines(diagram, linesOf(drawn, draft)), sample);
    const entries = draft.entries.filter((entry) => !isOpen(entry) || !excused.has(entry.arrow.drawn.index));
    const open = entries.filter(isOpen).map(({ arrow }) => arrow.drawn.line);
    // Try the binding with and without a `join` list, and keep the better result: restricting the values that join
    // requests may break a run that would otherwise conform.
    for (const joinedBy of new Set([division.joinedBy, []])) {
      const joined = { ...draft, excused, joinedBy };
      const bound = compileLines(diagram, linesOf(drawn, joined));
      if (bound === null) continue;
      const result = verify(bound, sample.trace);
      const found = { ...result, lines: linesOf(drawn, joined, result.events), open, orderOnly: [] };
      if (best === null || qualityOf(found) > qualityOf(best)) best = found;
      if (found.sample.outcome === 'conforms' && open.length === 0) return found;
    }
  }
  return best;
}

/**
 * The arrows that `check` itself skips because this recording cannot show them. They get no `unobservable` entry, so
 * that a more complete recording still checks them.
 */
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
  readonly joinedBy?: readonly string[];
  readonly entries: readonly FlowEntry[];
  readonly names: ReadonlyMap<number, string>;
}

/**
 * Builds the entries from the most frequent `Variant`. Rarer variants add entries for the branches that it does not
 * take.
 */
function draftOf(drawn: Drawn, { variants }: Division): Draft | null {
  let draft: Draft | null = null;
  for (const variant of variants.slice(0, VARIANTS_MAX)) {
    const alignment = align(drawn, variant[0]?.slice(0, ITEMS_MAX) ?? [], draft?.names);
    const known: readonly FlowEntry[] = draft?.entries ?? [];
    const taken = new Set(known.map(({ item }) => item?.node).filter(Boolean));
    const entries = flowEntries(drawn, variant, alignment).map((entry, at) => {
      const before = known[at];
      return before === undefined || (isOpen(before) && !taken.has(entry.item?.node)) ? entry : before;
    });
    draft = { entries, names: alignment.names };
    if (!entries.some(isOpen)) break;
  }
  const items = draft?.entries.flatMap((entry) => entry.item ?? []) ?? [];
  const isFlow =
    items.some(({ event }) => event.span?.isExchange === true) ||
    new Set(items.map(({ node }) => node).filter(({ parent }) => parent === null)).size > 1;
  return isFlow ? draft : null;
}

/**
 * Addresses with an ephemeral port. The port changes on every start, so a binding must not name a participant by it.
 */
const EPHEMERAL_ADDRESS = /:(?:3[2-9]|[4-6]\d)\d{3}$/u;

function linesOf({ contract }: Drawn, draft: Draft, events: readonly number[] = []): string[] {
  const { entries, names, excused, joinedBy = [] } = draft;
  const participants = contract.lifelines.flatMap((lifeline, index) => {
    const name = names.get(index) ?? EXTERNAL_CALLER;
    if (name === EXTERNAL_CALLER || hasName(lifeline, name) || EPHEMERAL_ADDRESS.test(name)) return [];
    return [`  ${participantKey(contract, lifeline)}: ${scalar(name)}`];
  });
  const open = entries
    .filter(isOpen)
    .flatMap(({ arrow: { drawn } }) =>
      excused?.has(drawn.index) === true
        ? [commentOn(drawn, 'this recording cannot show it')]
        : unmappedLines(contract, drawn),
    );
  const join = `join: [${joinedBy.map(scalar).join(', ')}] ${comment('the values that connect the requests of one run')}`;
  return [
    ...(joinedBy.length === 0 ? [] : [join]),
    ...section('participants', participants, []),
    ...section('messages', messageLines(contract, entries, events, remarksOn), open),
  ];
}

const remarksOn = (group: readonly FlowEntry[]): readonly string[] => [
  ...(group[0]?.choice.kind === 'redirect' ? ['a redirect through the browser'] : []),
  ...(group[0]?.choice.kind === 'page' ? ['the response to this request'] : []),
  ...(group.some(({ details }) => details.erratum !== undefined) ? ['DIFFERS from the diagram'] : []),
];
