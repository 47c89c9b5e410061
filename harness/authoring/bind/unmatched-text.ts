import { counted } from '../../core/base/text/index.ts';
import { arrowsSeen } from '../../checking/driver/index.ts';
import { nearMisses, type NearMiss } from './near-misses.ts';
import { withMembers } from '../../core/checker/index.ts';
import { isFannedOut, shownBy, shownLabel, type Contract, type DrawnArrow } from '../../core/contract/index.ts';
import { printable } from '../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { EXTERNAL_CALLER } from '../../extras/spans/events/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { endsOf } from './entry-lines.ts';
import type { Pools } from './pools.ts';
import { sampleOf } from './sample.ts';
import { asChecked, SIMILARITY_MIN } from './near-matches.ts';
import { proposedLines, proposeFor, sureNodes, type Proposals } from './proposals.ts';
import type { Candidate } from './similar-events.ts';
import { hidesFinding, suggestBinding } from './suggestion.ts';
import { showText } from '../../core/base/secrets/index.ts';
import { groupsOf } from '../../core/base/collections/index.ts';

export interface UnmatchedOptions {
  /** The arrows that consumed no event, by index. */
  readonly unseen: ReadonlySet<number>;
  /** The name to print. Default: the diagram's name. */
  readonly name?: string;
  /** The file that the lines are for. */
  readonly bindingFile: string;
  /** The command that writes such a file. */
  readonly command: string;
}

/** The lines to print about a diagram's unmatched arrows, in this order. They may have control characters. */
export interface Unmatched {
  /** The arrows, and the events that are similar to them. */
  readonly findings: readonly string[];
  /** One line that says what to do, or none. */
  readonly advice: readonly string[];
  /** The YAML to add to the binding. */
  readonly entries: readonly string[];
}

type Advice = Omit<Unmatched, 'findings'>;

const NOTHING: Unmatched = { findings: [], advice: [], entries: [] };

/** All lines, ready to print. */
export const unmatchedLines = ({ findings, advice, entries }: Unmatched): string[] =>
  [...findings, ...advice, ...entries.map((line) => `  ${line}`)].map((line) => printable(line).trimEnd());

const ARROWS_MAX = 20;
const CANDIDATES_MAX = 3;

/** Entries with a word that is not shown could not be pasted, so `bind` has to write them. */
export function withShownEntries(
  found: Unmatched,
  contract: Contract,
  trace: Trace,
  options: UnmatchedOptions,
): Unmatched {
  const isShown = found.entries.length === 0 || !quotesHiddenWord(found.entries.join('\n'), contract, trace);
  return isShown ? found : { ...found, ...newBinding([], options) };
}

const wordsIn = (text: string): readonly string[] => text.match(/[\p{L}\p{N}]{4,}/gu) ?? [];

function quotesHiddenWord(text: string, contract: Contract, { events }: Trace): boolean {
  const words = new Set(wordsIn(text));
  return groupsOf(events, ({ event }) => event.label).some(([{ event }]) => {
    const quoted = wordsIn(event.label).filter((word) => words.has(word));
    return quoted.some((word) => !shownLabel(contract, event).includes(word));
  });
}

/** Lists the unmatched arrows with candidate events and suggested binding entries. Empty if there is nothing to suggest. */
export function describeUnmatched(
  diagram: Diagram,
  contract: Contract,
  trace: Trace,
  options: UnmatchedOptions,
): Unmatched {
  const { unseen } = options;
  if (diagram.dialect === 'steps' || trace.events.length === 0) return NOTHING;
  if (!contract.messages.some(({ kind, drawn }) => kind !== 'reply' && unseen.has(drawn))) return NOTHING;
  const isBound = contract.binding !== null;
  if (!isBound && trace.events[0]?.event.span !== undefined) return spanSuggestion(diagram, contract, trace, options);
  const begun = sampleOf(trace).masked;
  const asDrawn = arrowsSeen(contract, begun);
  // If a binding matches nothing, the trace may have other names throughout, which only its structure shows.
  const suggestion = !isBound || asDrawn.size === 0 ? suggestBinding(diagram, { contract, unseen }, trace) : undefined;
  const made = proposeFor(
    withMembers(contract, begun.events),
    isBound ? asChecked(contract, begun) : begun,
    suggestion?.names,
  );
  const nearly = nearMisses(contract, begun, unseen);
  const nearTo = ({ index }: DrawnArrow): readonly NearMiss[] => nearly.filter(({ arrow }) => arrow === index);
  // The unmatched calls that keep the arrows nested in them from matching. These are listed first, even without a
  // similar event.
  const awaited = new Set(nearly.flatMap(({ serves }) => (serves !== undefined && unseen.has(serves) ? [serves] : [])));
  const proposals = made.proposals
    .filter(
      ({ arrow, candidates: [first] }) =>
        unseen.has(arrow.index) &&
        (!isBound || awaited.has(arrow.index) || nearTo(arrow).length > 0 || (first?.likeness ?? 0) >= SIMILARITY_MIN),
    )
    .sort((a, b) => Number(awaited.has(b.arrow.index)) - Number(awaited.has(a.arrow.index)));
  const solved = solvedArrows(contract, made, unseen).filter(({ index }) => !asDrawn.has(index));
  // If other arrows matched and there are no candidates, the rest just did not occur.
  const isUseful = asDrawn.size === 0 || proposals.some(({ candidates }) => candidates.length > 0) || nearly.length > 0;
  if (proposals.length + solved.length === 0 || (!isUseful && solved.length === 0)) return NOTHING;
  const rest = proposals.length > ARROWS_MAX ? [`  and ${proposals.length - ARROWS_MAX} more`] : [];
  const alreadyBound = new Set(contract.bound);
  const near = (arrow: DrawnArrow): readonly string[] =>
    nearTo(arrow).map((miss) =>
      miss.differs === 'serves' ? servesLine(contract, miss, unseen) : nearLine(contract, miss),
    );
  const findings = [
    `${options.name ?? contract.spec.name}: arrows that no event matched, and the most similar unmatched events:`,
    ...proposals.slice(0, ARROWS_MAX).flatMap((proposal) => {
      const { arrow, candidates } = proposal;
      const isMatchedBut = nearTo(arrow).some(({ differs }) => differs === 'serves');
      const isWrong = alreadyBound.has(arrow.index) && !isMatchedBut;
      const head = `  line ${arrow.line}  ${nameOf(arrow)}${isWrong ? '  (its binding entry matches no event)' : ''}`;
      const likely = isMatchedBut ? [] : candidates.slice(0, CANDIDATES_MAX);
      const lines = likely.map((candidate) => candidateLine(contract, candidate, made.pools));
      const none =
        candidates.length + near(arrow).length === 0 ? ['    no unmatched event between these participants'] : [];
      return [head, ...near(arrow), ...lines, ...none];
    }),
    ...rest,
    ...solved
      .slice(0, ARROWS_MAX)
      .flatMap((arrow) => [
        `  line ${arrow.line}  ${nameOf(arrow)}: matches with the participant names below`,
        ...near(arrow),
      ]),
  ];
  if (isBound) return { findings, ...entriesToAdd(contract, { ...made, proposals }, options) };
  return { findings, ...newBinding(suggestion?.lines ?? [], options) };
}

/** Spans have enough structure to suggest a complete binding. It is shown only if it matches further arrows. */
function spanSuggestion(diagram: Diagram, contract: Contract, trace: Trace, options: UnmatchedOptions): Unmatched {
  const { lines, solved, errata } = suggestBinding(diagram, { contract, unseen: options.unseen }, trace);
  const count = solved.filter((arrow) => isRequest(contract, arrow)).length;
  if (count === 0) return NOTHING;
  const name = options.name ?? contract.spec.name;
  const findings =
    errata.length > 0 && lines.length === 0
      ? [
          `${name}: ${counted(errata.length, 'arrow')} that no event matched, with a similar request in the trace`,
          ...errata.map(
            ({ drawn, reason }) => `  line ${contract.drawn[drawn]?.line ?? 0}: ${showText(reason, shownBy(contract))}`,
          ),
        ]
      : [`${name}: ${counted(count, 'arrow')} that no event matched can be matched with a binding`];
  return { findings, ...newBinding(lines, options) };
}

/** A dashed arrow is a request too, if it replies to nothing. */
const isRequest = ({ messages }: Contract, arrow: number): boolean =>
  messages.filter(({ drawn }) => drawn === arrow).some(({ kind }) => kind !== 'reply');

/** `bind` assumes that its trace is correct, so a binding from a run with a bug would hide that bug. */
export const bindAdvice = (command: string): string => `only if this run is correct, create a binding: ${command}`;

const newBinding = (entries: readonly string[], { bindingFile, command }: UnmatchedOptions): Advice => ({
  advice: [entries.length === 0 ? bindAdvice(command) : `add to ${bindingFile}, or run: ${command}`],
  entries,
});

/** The arrows that need no entry, because they match as drawn once their participants are named. */
function solvedArrows({ messages, drawn }: Contract, made: Proposals, unseen: ReadonlySet<number>): DrawnArrow[] {
  if (made.names.size === 0) return [];
  const calls = new Set(messages.flatMap((message) => (message.kind === 'reply' ? [] : [message.drawn])));
  const proposed = new Set(made.proposals.map(({ arrow }) => arrow.index));
  return drawn.filter(({ index }) => calls.has(index) && unseen.has(index) && !proposed.has(index));
}

const nameOf = (arrow: DrawnArrow): string => `${endsOf(arrow)}${arrow.text.trim() === '' ? '' : `: ${arrow.text}`}`;

function candidateLine(contract: Contract, { node, likeness }: Candidate, pools: Pools): string {
  const [from, to] = [node.from, node.to].map((name) => pools.get(name)?.join(', ') ?? name);
  return `    ${String(node.events.length).padStart(5)} × ${from} → ${to}  ${node.kind}  ${shownLabel(contract, { from: node.from, to: node.to, label: node.text })}  similarity ${likeness.toFixed(2)}`;
}

const nearLine = (contract: Contract, { sourced: { event, source, line }, differs }: NearMiss): string =>
  `    ${source}:${line}  ${event.from} → ${event.to}  ${shownLabel(contract, event)}  is similar (its ${differs} differs${differs === 'kind' ? `: ${event.kind}` : ''})`;

function servesLine(contract: Contract, miss: NearMiss, unseen: ReadonlySet<number>): string {
  const { event, source, line } = miss.sourced;
  const served = contract.drawn[miss.serves ?? -1];
  const text = served === undefined ? 'the enclosing call' : `line ${served.line} ${JSON.stringify(served.text)}`;
  const why = unseen.has(miss.serves ?? -1) ? ', which no event matched' : ', according to its `parent`';
  return `    ${source}:${line}  ${event.from} → ${event.to}  ${shownLabel(contract, event)}  matches, but is not nested in ${text}${why}`;
}

/** The entries to add to a binding. None replaces the entry of an arrow, or would hide a violation. */
function entriesToAdd(contract: Contract, made: Proposals, options: UnmatchedOptions): Advice {
  const proposals = made.proposals.filter(
    ({ arrow: { index }, candidates: [first] }) =>
      contract.bound?.includes(index) !== true &&
      !hidesFinding({ contract, unseen: options.unseen }, index, first?.example),
  );
  // The verdict has the line for a group.
  const names = new Map([...made.names].filter(([at, name]) => name !== EXTERNAL_CALLER && !isFannedOut(contract, at)));
  const entries = proposedLines(contract, { ...made, names }, sureNodes({ ...made, proposals }));
  const rest = names.size > 0 ? ', replacing its entries for these participants' : '';
  return { advice: entries.length === 0 ? [] : [`add to ${options.bindingFile}${rest}`], entries };
}
