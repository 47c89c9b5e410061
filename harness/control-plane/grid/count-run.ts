/** A wrong number of pods is no fault of one pod's run. So the report gets a run of its own, with the events that count. */
import { showAsIs } from '../../core/base/secrets/index.ts';
import { compare } from '../../core/checker/index.ts';
import { quote } from '../../core/checker/violations/excerpt.ts';
import type { Contract } from '../../core/contract/index.ts';
import { RECORDED_TEXT, type SourcedEvent } from '../../core/trace/index.ts';
import {
  EMPTY_RUN,
  withFinding,
  type Excerpt,
  type InstanceVerdict,
  type Violation,
} from '../../core/verdict/index.ts';
import type { Objection } from '../../grid/index.ts';
import { collectionOf } from './operations.ts';
import type { PodChanges, PodCount } from './types.ts';

const REQUESTS = { creates: ['POST', ''], deletes: ['DELETE', '/web-1'] } as const;

type Verb = keyof typeof REQUESTS;

/** The arrow with which a controller creates or deletes a pod, if it is drawn. */
function arrowThat(verb: Verb, contract: Contract): Contract['drawn'][number] | undefined {
  const [method, name] = REQUESTS[verb];
  const label = `${method} ${collectionOf('pod', 'default')}${name}`;
  const event = { seq: 1, from: 'ReplicaSetController', to: 'ApiServer', kind: 'call', label } as const;
  const message = contract.messages.find((one) => compare(contract, one, event).length === 0);
  return contract.drawn.find(({ index }) => index === message?.drawn);
}

/** Fails each diagram that the scenario starts. */
export const countObjection =
  (count: PodCount, text: string): Objection =>
  (verdict, contract) => {
    if (verdict.outcome === 'vacuous') return verdict;
    const failed = withFinding(verdict, { kind: 'violation', text: [text, ...placesOfCount(contract)].join('; ') });
    return failed === verdict ? verdict : { ...failed, countRun: countRun(contract, count, text) };
  };

/** Leaves each diagram that the scenario starts undecided. */
export const doubtObjection =
  (text: string): Objection =>
  (verdict) =>
    verdict.outcome === 'vacuous' ? verdict : withFinding(verdict, { kind: 'missing-evidence', text });

/** Names those arrows. */
const placesOfCount = (contract: Contract): readonly string[] =>
  (['creates', 'deletes'] as const).flatMap((verb) => {
    const arrow = arrowThat(verb, contract);
    return arrow === undefined ? [] : `line ${arrow.line} ${verb} pods`;
  });

/** Blames the arrow that creates or deletes the pods. A diagram without it has only the user's request. */
function countRun(contract: Contract, count: PodCount, text: string): InstanceVerdict {
  const { asked, requests, creates, deletes } = count;
  const verb = creates.pods.length === creates.needed ? 'deletes' : 'creates';
  const { pods, needed } = count[verb];
  const arrow = arrowThat(verb, contract) ?? contract.drawn[contract.messages[0]?.drawn ?? 0];
  const timeline = [
    ...requests.map((request) => rowOf(request, [], false)),
    ...rowsOf(creates, verb === 'creates'),
    ...rowsOf(deletes, verb === 'deletes'),
  ].sort((one, other) => one.event.seq - other.event.seq);
  const violation: Violation = {
    kind: pods.length > needed ? 'repeated' : 'unexpected',
    topic: 'pod-count',
    arrow: arrow?.index ?? null,
    event: null,
    mustFollow: null,
    expected: [],
    change: `asked for ${asked.join(' → ')} ${asked.at(-1) === 1 ? 'pod' : 'pods'}, created ${creates.pods.length}, deleted ${deletes.pods.length}`,
    text: showAsIs(text),
  };
  return { ...EMPTY_RUN, outcome: 'violates', events: timeline.length, violations: [violation], timeline };
}

const rowsOf = ({ pods, needed }: PodChanges, isWrong: boolean): readonly Excerpt[] =>
  pods.map(([pod, first], at) => rowOf(first, [pod], isWrong && at >= needed));

/** A server's own words, such as `create`, seldom name the pod. */
function rowOf(sourced: SourcedEvent, names: readonly string[], violating: boolean): Excerpt {
  const event = quote(sourced);
  const recorded = String(event.attributes?.[RECORDED_TEXT] ?? event.label);
  const text = [recorded, ...names.filter((name) => !recorded.includes(name))].join(' ');
  return { event: { ...event, attributes: { ...event.attributes, [RECORDED_TEXT]: text } }, arrow: null, violating };
}
