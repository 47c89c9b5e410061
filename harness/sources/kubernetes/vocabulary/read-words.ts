/** Lists the words that the vocabulary for pods reads in a label. The others are reported as not checked. */
import type { FlowStep } from '../../../core/contract/flow-types.ts';
import type { Contract } from '../../../core/contract/types.ts';
import { kindOf } from './actions.ts';
import type { Meaning } from './meanings.ts';
import { anyOf, DELETION_WORDS, EVENT_WORDS, PHASES } from './phrases.ts';
import { qualifierOf } from './qualifiers.ts';
import { unreadWordsIn, wordsPattern } from './unread-words.ts';
import { VERB_PATTERNS } from './verbs.ts';

/** The verbs, objects and components, which say what message it is. */
const OF_MESSAGE = [
  ...VERB_PATTERNS,
  EVENT_WORDS,
  DELETION_WORDS,
  anyOf('pod|podspec|deployment|replicaset|replica|container|node|binding|eviction|status|state|phase|count|desired|n'),
  anyOf('etcd|scheduler|kubelet|controller|runtime|docker|cri|user|deliver|push|forward|receive|ask|tell|trigger'),
  anyOf('old|replacement|unscheduled|unassigned|unbound'),
];

const COUNTS = /\b(?:\d+|x|one|two|three|four|five|six|seven|eight|nine|ten|at least|up to|more|all|each|every|per)\b/;

/** The further words that are read, each with the meanings that have read them. */
const OF_DETAILS: readonly (readonly [RegExp, (meaning: Meaning, step: FlowStep) => boolean])[] = [
  [COUNTS, (_, step) => [step.count, step.replicas, step.desired, step.running, step.difference].some(isSet)],
  [anyOf('up|down|out'), ({ change }) => change === 'scale-up' || change === 'scale-down'],
  [anyOf('image|template|version'), (one) => one.change === 'image' || kindOf(one) === 'runtime'],
  [anyOf('deletion timestamp|terminating'), ({ isTerminating, action }) => isTerminating ?? action === 'delete'],
  [anyOf('not ready|no longer|ready false|unready'), ({ isUnready }) => isUnready === true],
  [anyOf('ready|running|available'), (_, { running }) => isSet(running)],
];

const isSet = (claim: unknown): boolean => claim !== undefined;

/** The contract with the unread words of each arrow that is checked. */
export function withUnreadWords(contract: Contract, meanings: readonly Meaning[]): Contract {
  const { readings, messages, flow } = contract;
  if (readings === undefined) return contract;
  const unreadOf = (drawn: number): string[] => {
    const meaning = meanings.find(({ arrow }) => arrow.drawn === drawn);
    if (meaning?.action === undefined || meaning.action === 'message') return [];
    const step = flow?.steps[messages.findIndex((one) => one.drawn === drawn)] ?? { objects: 'old' };
    return unreadWordsIn(meaning.arrow.text, readWordsOf(meaning, step));
  };
  return { ...contract, readings: readings.map((one) => ({ ...one, unread: unreadOf(one.drawn) })) };
}

const readWordsOf = (meaning: Meaning, step: FlowStep): RegExp[] => [
  ...OF_DETAILS.filter(([, isRead]) => isRead(meaning, step)).map(([words]) => words),
  ...PHASES.filter(([, phase]) => isSet(phase) && phase === meaning.phase).map(([words]) => words),
  wordsPattern([qualifierOf(meaning)?.words ?? '']),
  ...OF_MESSAGE,
];
