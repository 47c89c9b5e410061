/** Applies `participants` and `forbid` to span events whose ends have no known name, or says why that is not possible. */
import { foldName, type Contract, type Selector } from '../../../../core/contract/index.ts';
import { effectOf } from '../../../../core/operations/index.ts';
import { contentOf } from '../../../../core/checker/matching/content.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import {
  arrowIndexOf,
  hasContent,
  tracedName,
  type ArrowIndex,
} from '../../../../core/checker/planning/arrow-index.ts';
import type { Batch, Draft } from '../batch.ts';
import { isBareAddress, type Presence } from '../fitting/participants.ts';
import { addGap } from './reach.ts';

const forbiddenOf = perContract(({ forbidden = [] }) =>
  forbidden.flatMap(({ name, from, to, isReply, match }) =>
    from === null || to === null || isReply === true ? [] : [{ name, from, to, content: contentOf(match) }],
  ),
);

/** Call this with the events of one trace, after `draftsOf` has renamed them and `scopeSpans` has scoped them. */
export function applyExplicitEntries(batch: Batch, drafts: readonly Draft[], presence: Presence): void {
  const index = arrowIndexOf(batch.plan.contract);
  const assumed = new Map(
    drafts.filter((draft) => draft.assumed?.[0] !== undefined).map((draft) => [peerKeyOf(draft), draft.event.to]),
  );
  for (const draft of drafts) {
    const { event, messages, entry } = draft;
    if (event.kind === 'reply' || event.kind === 'self') continue;
    if (messages.length > 0) {
      noteUnusedCaller(batch, presence, draft);
      continue;
    }
    const isUnnamed = event.span.receiver.aliases !== undefined && index.lifelinesNamed(event.to).length === 0;
    const peer = isUnnamed ? assumed.get(peerKeyOf(draft)) : undefined;
    // If the drawn calls to this unnamed peer identified its lifeline, its undrawn writes and forbidden calls get that
    // name too.
    if (peer !== undefined && (effectOf(event) === 'write' || isForbiddenAt(index, draft, peer))) event.to = peer;
    else if (isUnnamed && entry !== undefined) noteOtherPeer(batch, presence, draft);
    applyForbidden(batch, presence, draft);
  }
}

const peerKeyOf = ({ event: { to, recorded, span } }: Draft): string =>
  JSON.stringify([recorded?.to ?? to, span.receiver.aliases]);

const isNamedBy = (selectors: readonly Selector[], names: readonly string[]): boolean =>
  selectors.some((selector) => names.some((name) => foldName(name) === foldName(selector.name)));

const isForbiddenAt = ({ contract }: ArrowIndex, { event }: Draft, peer: string): boolean =>
  forbiddenOf(contract).some(({ to, content }) => isNamedBy(to, [peer]) && content(event) !== null);

/** The lifeline that these selectors stand for, if no span was recorded by it or names it. */
function unseenLifeline(contract: Contract, presence: Presence, selectors: readonly Selector[]): number | undefined {
  const [lifeline] = arrowIndexOf(contract).lifelinesNamed(selectors[0]?.name ?? '');
  return lifeline === undefined || presence.instrumented.has(lifeline) || presence.named.has(lifeline)
    ? undefined
    : lifeline;
}

/**
 * Applies `forbid` rules that name a participant without spans. A request from outside is assumed to come from that
 * participant. An unnamed receiver is never assumed to be it.
 */
function applyForbidden({ plan: { contract }, warnings }: Batch, presence: Presence, draft: Draft): void {
  const { event } = draft;
  const { sender, receiver, gap } = event.span;
  const index = arrowIndexOf(contract);
  for (const { name, from, to, content } of forbiddenOf(contract)) {
    const [isFrom, isTo] = [isNamedBy(from, [event.from]), isNamedBy(to, [event.to, ...(receiver.aliases ?? [])])];
    if (isFrom === isTo || content(event) === null) continue;
    const lifeline = unseenLifeline(contract, presence, isFrom ? to : from);
    const { label, isMapped = false } = contract.lifelines[lifeline ?? -1] ?? {};
    if (label === undefined) continue;
    const unapplied = `\`forbid: ${name}\` was not applied to`;
    if (isFrom && !isMapped && receiver.aliases !== undefined && index.lifelinesNamed(event.to).length === 0) {
      const fix = `name ${label} under \`participants\` in the binding`;
      warnings.add(
        {
          key: `${unapplied} a call to ${event.to}, which may be ${label}`,
          fix,
          kind: 'unread-rule',
          subjects: [name],
        },
        draft,
      );
    }
    if (isFrom || event.parent !== undefined || (isMapped && sender.aliases === undefined)) continue;
    if (gap !== 'missing-parent') event.from = tracedName(index, lifeline) ?? event.from;
    else
      warnings.add(
        { key: `${unapplied} a request whose caller's span is missing`, kind: 'unread-rule', subjects: [name] },
        draft,
      );
  }
}

const mappingText = ({ lifelines }: Contract, lifeline: number): string =>
  `\`participants\` maps ${lifelines[lifeline]?.label ?? ''} to ${lifelines[lifeline]?.traced.map(({ name }) => name).join(' or ') ?? ''}`;

/** Explains a call that would match an arrow, if the binding did not give its receiver another name. */
function noteOtherPeer({ plan: { contract }, warnings, gaps }: Batch, presence: Presence, draft: Draft): void {
  const { event } = draft;
  const mapped = arrowIndexOf(contract)
    .matching(event, event.from, null)
    .filter(hasContent)
    .flatMap(({ to }) => to ?? [])
    .find((to) => contract.lifelines[to]?.isMapped && !presence.instrumented.has(to) && !presence.named.has(to));
  if (mapped === undefined) return;
  const key = `${mappingText(contract, mapped)}, but a call like its arrow went to ${event.to}`;
  warnings.add({ key, fix: 'if that is the same participant, list both names', kind: 'advice' }, draft);
  // A bare address, such as `10.0.0.7:80`, may still be the drawn participant, so a violation in this trace is
  // unreliable.
  if (isBareAddress(event)) addGap(gaps, event.traceId, { reason: key });
}

/**
 * Warns that the binding's name for a caller was not checked. That caller sent no spans, so a request from anyone was
 * counted as coming from it.
 */
function noteUnusedCaller({ plan: { contract }, warnings }: Batch, presence: Presence, draft: Draft): void {
  const { event, messages } = draft;
  const caller = messages[0]?.from ?? -1;
  if (event.parent !== undefined || (event.recorded?.from ?? event.from) === event.from) return;
  if (contract.lifelines[caller]?.isMapped !== true || presence.named.has(caller) || presence.instrumented.has(caller))
    return;
  const key = `${mappingText(contract, caller)}, which sent no spans, so requests from any caller were counted as its own`;
  warnings.add({ key, kind: 'advice' });
}
