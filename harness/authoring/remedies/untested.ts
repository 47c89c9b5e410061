/** The remedy for calls that no test reaches, as after their only test was deleted. */
import { checkRuns } from '../../checking/driver/index.ts';
import type { ArrowVerdict } from '../../core/verdict/index.ts';
import { lockedCounts, lockedName } from '../../extras/calls/lock-entries/index.ts';
import { chain, deleteEntry, documentAt, draftOf, nameLabels, replaceFields } from '../update/index.ts';
import type { Failure, Proposal, RemedyRule } from './types.ts';

export const UNTESTED: RemedyRule = {
  name: 'untested',
  sentence: 'Keeps the arrows that no test reaches, and no longer requires a test for them.',
  propose(failure) {
    const { outcome, isOfCalls, partialRun, arrows } = failure.verdict;
    const unreached = arrows.filter(({ status, callStatus }) => status === 'unseen' && callStatus !== undefined);
    if (outcome !== 'incomplete' || isOfCalls !== true || partialRun !== undefined) return undefined;
    // A call in a branch only has to leave the lock, and is checked again as soon as a test reaches it.
    return [[], unreached]
      .map((declared) => proposalOf(failure, unreached, declared))
      .find((one) => passes(failure, one));
  },
};

function proposalOf(
  { draft, verdict }: Failure,
  unreached: readonly ArrowVerdict[],
  declared: readonly ArrowVerdict[],
): Proposal {
  const { texts, binding } = draft;
  const declare = chain(
    declared.map(({ index }) => replaceFields(draft, index, { unobservable: 'no test reaches it' })),
  );
  const edited = declare(texts.binding ?? '');
  // The lock replaces this list.
  const text = binding === null ? edited : deleteEntry(edited, [documentAt(edited, binding.at.line), 'checked']);
  // A locked statement counts as unobservable once the recording has no statement at all.
  const locked = lockedCounts(draft.contract.lock?.entry);
  const unobserved = verdict.arrows.filter((arrow) => arrow.status === 'unobservable' && locked.has(lockedName(arrow)));
  const lost = [...unreached, ...unobserved];
  const names = nameLabels(lost.map((arrow) => arrow.text));
  return {
    texts: { ...texts, binding: text === '' ? texts.binding : text },
    steps: [declared.length === 0 ? `no longer require a test for ${names}` : `declare ${names} unobservable`],
    arrows: lost.map(({ index }) => index),
    stopsChecking: [names],
    lock: 'replace',
  };
}

function passes({ subject, trace, options }: Failure, { texts }: Proposal): boolean {
  const contract = draftOf(subject, texts)?.contract;
  return contract !== undefined && checkRuns({ ...contract, lock: {} }, trace, options.check).outcome === 'conforms';
}
