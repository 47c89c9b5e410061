/** The changes that say how requests form a run. */
import { callsInOtherTraces, joiningNamesOf, OWN_TRACE, sampleOf } from '../../bind/index.ts';
import { chain, replaceFields, setInBinding, withReplies } from '../../update/index.ts';
import { deleting, labelsOf, unlisting, type Change, type Move } from './change.ts';

/** Each value is tried alone too, up to this many. */
const NAMES_MAX = 6;

/** A run is several requests that share values, in place of the binding's own rule. */
export const joinRequests: Move = ({ draft, trace }) => {
  const { instance, join } = draft.binding?.content ?? {};
  if (instance !== undefined && instance !== 'traceId') return [];
  if (trace.events[0]?.event.span === undefined) return [];
  const losses = [
    ...(instance === undefined ? [] : ['that a run is one trace']),
    ...(join === undefined ? [] : [`that the requests of a run share ${[join].flat().join(' or ')}`]),
  ];
  const withoutKey = deleting(draft, 'instance');
  const names = joiningNamesOf(sampleOf(trace).tree());
  const byValues = [names, ...names.slice(0, NAMES_MAX).map((name) => [name])]
    .filter(({ length }) => length > 0)
    .map((list) => ({
      summary: `join the requests of a run by ${list.join(', ')}`,
      rebind: chain([(text) => setInBinding(draft, text, ['join'], list), withoutKey]),
    }));
  const byDefault = {
    summary: 'join the requests of a run by any value that they share, or else by time',
    rebind: chain([deleting(draft, 'join'), withoutKey]),
  };
  return [byDefault, ...byValues].map((one) => ({ ...one, arrows: [], stopsChecking: losses }));
};

/** A run is one trace. */
export const separateTraces: Move = ({ draft }) => {
  const { instance, join } = draft.binding?.content ?? {};
  if (instance !== undefined || join !== undefined) return [];
  const rebind = (text: string): string => setInBinding(draft, text, ['instance'], 'traceId');
  return [{ summary: 'check each trace as a run of its own', arrows: [], rebind, stopsChecking: [] }];
};

/** A service makes some calls in traces of their own, as a consumer does that drops the trace context. */
export const dropOtherTraces: Move = (situation) => {
  const { draft } = situation;
  const calls = callsInOtherTraces(draft.contract, situation.trace);
  if (calls.length === 0) return [];
  const labels = labelsOf(situation, calls);
  const unobservable = calls.map((arrow) => replaceFields(draft, arrow, { unobservable: OWN_TRACE }));
  const change: Change = {
    summary: `declare ${labels} unobservable: no trace context links them to a run`,
    arrows: withReplies(situation, calls),
    rebind: chain([...unobservable, unlisting(draft, calls)]),
    stopsChecking: calls.map((arrow) => `anything about ${labelsOf(situation, [arrow])}`),
  };
  return [
    change,
    ...separateTraces(situation).map(({ rebind }) => ({ ...change, rebind: chain([change.rebind, rebind]) })),
  ];
};
