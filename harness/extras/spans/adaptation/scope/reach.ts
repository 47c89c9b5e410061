/** Decides which arrows a gap in the recording could affect. */
import {
  childrenOf,
  messagesIn,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../../../core/contract/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';

/** Why a violation may be an artifact of the recording, and the arrows for which that holds. Default: all. */
export interface Gap {
  readonly reason: string;
  readonly arrows?: ReadonlySet<number> | undefined;
  /** It explains only violations of order. */
  readonly isOrderOnly?: boolean | undefined;
  /** A run that conforms is inconclusive too. */
  readonly preventsPass?: boolean | undefined;
  /** The run may have another run's requests, which can make any of its own seem `unexpected`. */
  readonly isMixed?: true;
}

/** Records a gap of a trace or run. Gaps with one reason are merged. */
export function addGap(gaps: Map<string | undefined, readonly Gap[]>, traceId: string | undefined, gap: Gap): void {
  const known = gaps.get(traceId) ?? [];
  const earlier = known.find(({ reason }) => reason === gap.reason);
  if (earlier === gap) return;
  const arrows = earlier?.arrows && gap.arrows && new Set([...earlier.arrows, ...gap.arrows]);
  const merged = { ...gap, arrows };
  gaps.set(traceId, earlier ? known.map((one) => (one === earlier ? merged : one)) : [...known, gap]);
}

/** The arrows to and from these lifelines, and those of everyone whom they call, directly or not. */
export function arrowsAround(contract: Contract, lifelines: Iterable<number | null>): ContractMessage[] {
  const seeds = new Set(lifelines);
  const senders = new Set(seeds);
  for (const sender of senders)
    for (const { kind, from, to } of contract.messages) if (kind !== 'reply' && from === sender) senders.add(to);
  const isReached = ({ from, to }: ContractMessage): boolean => senders.has(from) || seeds.has(to);
  return contract.messages.filter((one) => isReached(contract.messages[one.replyOf ?? -1] ?? one));
}

/** Adds the other arrows of each fragment, because a lost event can make a run seem to take another path through it. */
export function withFragments({ term, messages }: Contract, affected: readonly ContractMessage[]): Set<number> {
  const own = new Set(affected.map(({ index }) => index));
  const blocks = (node: Node): Node[] =>
    node.kind === 'seq' || node.kind === 'par' ? childrenOf(node).flatMap(blocks) : [node];
  const all = blocks(term).map((block) => ({ isBreak: block.kind === 'break', inside: messagesIn(block) }));
  const isHit = ({ inside }: (typeof all)[number]): boolean => inside.some((message) => own.has(message));
  const firstBreak = all.findIndex((block) => block.isBreak && isHit(block));
  const hit = all.filter((block, at) => isHit(block) || (firstBreak >= 0 && at > firstBreak));
  return new Set(hit.flatMap(({ inside }) => inside.flatMap((message) => messages[message]?.drawn ?? [])));
}

/** Whether a gap in these arrows could explain the instance's first violation. */
export function mayExplain({ arrows, isMixed }: Omit<Gap, 'reason'>, { violations }: InstanceVerdict): boolean {
  const [first] = violations;
  if (isMixed === true && violations.some(({ kind }) => kind === 'unexpected')) return true;
  if (isMixed === true && first?.kind === 'missing' && first.expected.some((arrow) => arrows?.has(arrow))) return true;
  if (arrows === undefined || first?.arrow == null) return true;
  return arrows.has(first.arrow) || (first.kind !== 'missing' && arrows.has(first.mustFollow ?? -1));
}
