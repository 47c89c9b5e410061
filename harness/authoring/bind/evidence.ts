/** Decides whether a sample shows the flow of a diagram. Many flows have the same shape, so only names and labels count. */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { labelTestOf } from '../../core/checker/index.ts';
import { compileContract } from '../../sources/index.ts';
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { EXTERNAL_CALLER } from '../../extras/spans/events/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { contentWords } from './flows/features.ts';
import { sharedWords } from './align/label-similarity.ts';
import { nameSimilarity, roleOf } from './align/name-similarity.ts';
import { wordsOf } from './words.ts';

/** The minimum score, at about one point per similar label or name. A single similarity is often a coincidence. */
const POINTS_MIN = 1.5;
/** The minimum sum of two shares: of the calls with similar labels, and of the participants with similar names. */
const SHARES_MIN = 0.55;
/** If a flow has this many calls and all of them occur, one resemblance is enough. */
const LARGE_FLOW_CALLS = 9;
const SIMILAR_NAME = 0.5;
/** A similar name scores only this much for a database, a cache or a broker, because most systems have one. */
const INFRASTRUCTURE_POINTS = 0.5;

/** Verbs that occur in the operations of almost any system, and so are no evidence of a particular flow. */
const COMMON_WORDS: ReadonlySet<string> = new Set(
  wordsOf(
    'create insert add save update one delete remove find select query list check validate execute process resolve',
  ),
);

/**
 * A message of the diagram as compiled without a binding, and the first event that its arrow matches once the binding
 * is applied.
 */
type Example = readonly [ContractMessage, TraceEvent];

/** Whether enough labels and participants of the diagram resemble the events that the binding maps them to. */
export function hasEvidence(diagram: Diagram, bound: Contract, trace: Trace): boolean {
  const unbound = compileContract(diagram, []).value;
  const examples = examplesOf(unbound, bound, trace);
  if (startsAsDrawn(unbound, examples)) return true;
  const labels = new Set(examples.filter((one) => hasSimilarLabel(unbound, one)).map(([, { label }]) => label)).size;
  const names = namePoints(unbound, bound, examples);
  const calls = unbound.messages.filter(({ kind, from, to }) => kind !== 'reply' && from !== to).length;
  const checked = bound.messages.filter(({ kind, from, to }) => kind !== 'reply' && from !== to).length;
  if (checked >= LARGE_FLOW_CALLS && examples.length >= checked && labels + names >= 1) return true;
  // The first participant usually records no spans and has no traced name to compare, so it is not counted.
  const shares = labels / Math.max(1, calls) + names / Math.max(1, unbound.lifelines.length - 1);
  return labels + names >= POINTS_MIN && shares >= SHARES_MIN;
}

function examplesOf({ messages }: Contract, bound: Contract, trace: Trace): readonly Example[] {
  const firsts = new Map<number, TraceEvent>();
  for (const [at, arrows] of arrowsOfEvents(bound, trace).entries()) {
    const event = trace.events[at]?.event;
    if (event === undefined || event.kind === 'reply') continue;
    for (const arrow of arrows) if (!firsts.has(arrow)) firsts.set(arrow, event);
  }
  return messages.flatMap((message) => {
    const event = firsts.get(message.drawn);
    return event === undefined ? [] : [[message, event] as const];
  });
}

/**
 * Whether the first drawn request matches its event without a binding. That is enough to identify a flow, unless the
 * request is as general as `GET /` or `GET /{id}`.
 */
function startsAsDrawn({ messages }: Contract, [first]: readonly Example[]): boolean {
  const match = messages.find((message) => message.match.template !== undefined)?.match;
  const hasName = match?.template?.segments.some((segment) => segment.kind === 'text' && segment.text !== '');
  return match !== undefined && first !== undefined && hasName === true && labelTestOf(match)(first[1]);
}

/** Whether the event matches the message's label, or shares a specific word with its arrow. */
export function hasSimilarLabel({ drawn }: Contract, [message, event]: Example): boolean {
  const text = drawn[message.drawn]?.text.trim() ?? '';
  if (text === '') return false;
  return (
    labelTestOf(message.match)(event) ||
    sharedWords(text, [event.label, ...contentWords(event)].join(' ')).some(isSpecific)
  );
}

const isSpecific = (word: string): boolean => /\p{L}{3}/u.test(word) && !COMMON_WORDS.has(word);

function namePoints(unbound: Contract, bound: Contract, examples: readonly Example[]): number {
  const active = new Set(
    examples.flatMap(([{ from, to }, event]) => (event.from === EXTERNAL_CALLER ? [to] : [from, to])),
  );
  return unbound.lifelines.reduce((sum, lifeline, index) => {
    const name = bound.lifelines[index]?.traced[0]?.name ?? EXTERNAL_CALLER;
    const role = roleOf(lifeline.label) ?? roleOf(name);
    if (!active.has(index) || name === EXTERNAL_CALLER || nameSimilarity(lifeline, name) < SIMILAR_NAME) return sum;
    return sum + (role === undefined || role === 'model' || role === 'tool' ? 1 : INFRASTRUCTURE_POINTS);
  }, 0);
}
