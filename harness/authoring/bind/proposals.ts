/** Turns the events that are most similar to unmatched arrows into the entries of a binding. */
import { compileContract } from '../../sources/index.ts';
import { foldLabel, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { keyLines } from './align/binding-lines.ts';
import type { CallNode } from './align/call-tree.ts';
import { patternOf } from './align/entries.ts';
import { qualifiedNameOf } from './align/name-similarity.ts';
import { expressionFor, nameFor } from './attributes.ts';
import { messageLines, participantLine, uniqueName, unmappedLines } from './entry-lines.ts';
import { keyAttributeOf } from './key-attribute.ts';
import { poolsOf, withPools, type Pools } from './pools.ts';
import { GUESSED } from './rules/rule.ts';
import type { Sample } from './sample.ts';
import { SimilarEvents, type Proposal } from './similar-events.ts';
import { compileLines, verify, type Inferred } from './verify.ts';
import { comment, scalar, section } from './yaml-text.ts';

/** Traced names by lifeline. A pool of replicas goes by its first name. */
export type Names = ReadonlyMap<number, string>;

/** What a trace suggests for a contract. An arrow that matches once `names` are applied has no proposal. */
export interface Proposals {
  readonly proposals: readonly Proposal[];
  /** The probable names of the lifelines that the trace lacks, and the lifelines that are still without one. */
  readonly names: Names;
  readonly absent: readonly number[];
  readonly pools: Pools;
}

/** A choice is accepted at this similarity and lead over the next. With a large lead, a lower similarity is enough. */
const SURE = [
  { likeness: 0.5, lead: 0.06 },
  { likeness: 0.4, lead: 0.2 },
];
/** Guesses are made in rounds, because a name helps to identify its partners, and a call the arrows nested in it. */
const ROUNDS_MAX = 6;
const OFFERS_MAX = 3;

/** Proposes names for the lifelines that the trace lacks, trying `likely` first, and candidates for unmatched arrows. */
export function proposeFor(contract: Contract, sample: Trace, likely: Names = new Map()): Proposals {
  const pools = poolsOf(contract, sample);
  const trace = withPools(sample, pools);
  const names = new Map<number, string>();
  for (let round = 1; ; round += 1) {
    const similar = new SimilarEvents(withNames(contract, names), trace);
    const [proposals, { absent, freeNames }, known] = [similar.proposals(), similar, names.size];
    const qualified = new Map(contract.lifelines.map((one, at) => [at, qualifiedNameOf(one, freeNames)]));
    for (const lifeline of round < ROUNDS_MAX ? absent : []) {
      const name = likely.get(lifeline) ?? qualified.get(lifeline) ?? sureName(lifeline, proposals);
      if (name !== undefined && freeNames.has(name) && ![...names.values()].includes(name)) names.set(lifeline, name);
    }
    if (names.size === known) return { proposals, names, absent, pools };
  }
}

const withNames = (contract: Contract, names: Names): Contract => ({
  ...contract,
  lifelines: contract.lifelines.map((lifeline, index) => {
    const name = names.get(index);
    return name === undefined ? lifeline : { ...lifeline, traced: [{ name }] };
  }),
});

function sureOf<Choice extends { readonly likeness: number }>([first, second]: readonly Choice[]): Choice | undefined {
  const { likeness = 0 } = first ?? {};
  const lead = likeness - (second?.likeness ?? 0);
  return SURE.some((bar) => likeness >= bar.likeness && lead >= bar.lead) ? first : undefined;
}

/** The name that the best candidate of a lifeline's arrows has in its place, unless another is nearly as likely. */
function sureName(lifeline: number, proposals: readonly Proposal[]): string | undefined {
  const choices = proposals
    .filter(({ message }) => message.from === lifeline || message.to === lifeline)
    .flatMap(({ message, candidates }) =>
      candidates.map(({ node, likeness }) => ({ name: message.from === lifeline ? node.from : node.to, likeness })),
    )
    .sort((one, other) => other.likeness - one.likeness);
  return sureOf(choices.filter(({ name }, at) => at === 0 || name !== choices[0]?.name))?.name;
}

/** By arrow, each sure candidate whose participants have names, and that no other label fits as well. */
export function sureNodes({ proposals, absent }: Proposals): ReadonlyMap<number, CallNode> {
  const chosen = proposals.flatMap(({ arrow, message: { from, to }, candidates }) => {
    const best = sureOf(candidates);
    if (best === undefined || absent.some((lifeline) => lifeline === from || lifeline === to)) return [];
    const isContested = proposals.some(
      ({ arrow: other, candidates: [first] }) =>
        first?.node === best.node && first.likeness >= best.likeness && foldLabel(other.text) !== foldLabel(arrow.text),
    );
    return isContested ? [] : [[arrow.index, best.node] as const];
  });
  return new Map(chosen);
}

/** What to say in the comments of a binding: the events of each arrow, and further lines for each section. */
interface Comments {
  readonly events?: readonly number[];
  readonly participants?: readonly string[];
  readonly messages?: readonly string[];
}

/** The lines of a binding with these names, and with a pattern for the node of each arrow. */
export function proposedLines(
  contract: Contract,
  { names, pools }: Proposals,
  nodes: ReadonlyMap<number, CallNode>,
  comments: Comments = {},
): readonly string[] {
  const participants = contract.lifelines.flatMap((lifeline, index) => {
    const name = names.get(index);
    return name === undefined ? [] : participantLine(contract, lifeline, pools.get(name) ?? [name], 'similar messages');
  });
  const entries = contract.drawn.map((drawn) => {
    const node = nodes.get(drawn.index);
    return { arrow: { drawn }, details: node === undefined ? {} : { match: patternOf(node) } };
  });
  const messages = messageLines(contract, entries, comments.events ?? [], () => [GUESSED]);
  return [
    ...section('participants', participants, comments.participants ?? []),
    ...section('messages', messages, comments.messages ?? []),
  ];
}

/** Infers a binding by taking the sure proposals, for a sample that the search for its structure does not explain. */
export function inferFromProposals(diagram: Diagram, { trace, masked }: Sample, likely?: Names): Inferred {
  const plain = compileContract(diagram, []).value;
  const [head, first] = [guessedKeyLines(masked), proposeFor(plain, masked, likely)];
  let [nodes, made, contract] = [new Map<number, CallNode>(), first, plain];
  for (let round = 0, more = nodes; round < ROUNDS_MAX && (round === 0 || more.size > nodes.size); round += 1) {
    const bound = compileLines(diagram, [...head, ...proposedLines(plain, first, more)]);
    if (bound === null) break;
    if (head.length + more.size > 0) made = proposeFor(bound, masked);
    [nodes, contract] = [more, bound];
    more = new Map([...sureNodes({ ...made, absent: first.absent }), ...nodes]);
  }
  const verified = verify(contract, trace);
  const open = made.proposals.filter(({ arrow }) => !verified.matched.has(arrow.index));
  const participants = plain.lifelines
    .filter((_, index) => first.absent.includes(index))
    .map((lifeline) => comment(`${scalar(uniqueName(plain, lifeline))}: not found in the trace`, 2));
  const messages = open.flatMap(({ arrow, candidates }) => {
    const patterns = candidates.slice(0, OFFERS_MAX).map(({ node }) => patternOf(node));
    return unmappedLines(plain, arrow, patterns);
  });
  const comments = { events: verified.events, participants, messages };
  const lines = contract === plain ? [] : [...head, ...proposedLines(plain, first, nodes, comments)];
  return { ...verified, lines, open: open.map(({ arrow }) => arrow.line), orderOnly: [] };
}

function guessedKeyLines(trace: Trace): readonly string[] {
  const found = keyAttributeOf(trace);
  const events = trace.events.map(({ event }) => event);
  const from = found && expressionFor(found.key, events);
  if (found === undefined || typeof from !== 'string') return [];
  return keyLines({ kind: 'parameter', name: nameFor(found.key), from, values: found.values, positions: new Map() });
}
