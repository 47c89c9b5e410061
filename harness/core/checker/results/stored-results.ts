/**
 * Results that releases up to 0.7.0 stored have only the text of a finding. Those texts can no longer change, so this
 * file may read them.
 */
import type { Finding, InstanceVerdict, LimitOption } from '../../verdict/index.ts';
import type { Counted } from '../summary/counted.ts';

const LIMITS: readonly (readonly [LimitOption, RegExp])[] = [
  ['partitionEventsMax', /--max-partition-events/],
  ['instancesMax', /exceeded: \d+ instances/],
  ['runsMax', /exceeded: \d+ runs/],
  ['termsMax', /\d+ distinct states/],
  ['orderStatesMax', /search over unordered events/],
  ['messagesMax', /exceeded: \d+ messages/],
];

/** The finding behind the stored reason of an inconclusive result. */
export function storedDoubt(text: string): Finding {
  const limit = LIMITS.find(([, pattern]) => pattern.test(text));
  if (limit !== undefined) return { kind: 'limit', text, option: limit[0] };
  return { kind: text === 'begun before the trace' ? 'begun-before' : 'missing-evidence', text };
}

/** Gives a stored run the finding behind its reason. */
export function withStoredFinding(run: InstanceVerdict): InstanceVerdict {
  const { reason: text, finding, outcome } = run;
  if (text === undefined || finding !== undefined) return run;
  if (outcome === 'inconclusive') return { ...run, finding: storedDoubt(text) };
  const exceptions = /^exception "(.*)"$/s.exec(text)?.[1]?.split('", exception "');
  return exceptions === undefined ? run : { ...run, finding: { kind: 'excused', text, exceptions } };
}

/** Gives a stored warning its topic. */
export const withStoredTopic = (warning: Counted): Counted =>
  warning.key === 'a request returned an error that the diagram does not show'
    ? { ...warning, kind: 'entry-status' }
    : warning;
