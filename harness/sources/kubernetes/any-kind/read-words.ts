/** Says which words of a label its requests account for. The others are reported as not checked. */
import { argumentsIn, type TextReading } from '../../../core/contract/index.ts';
import { anyOf, unreadWordsIn, wordsOf, wordsPattern } from '../vocabulary/index.ts';
import { requestsOf, type ReadArrow } from './arrows.ts';
import type { Inventory } from './inventory.ts';
import { replicasIn, VERB_WORDS, type Request } from './labels.ts';
import { mentionsIn, tokensOf } from './nouns.ts';

const OF_REQUEST = anyOf(
  'status|phase|state|condition|subresource|finalizer|cr|custom|or|set|drop|clear|side|merge|owned|child|children|dependent',
);
const NUMBERS = /\b(?:\d+|x|one|two|three|four|five|six|seven|eight|nine|ten)\b/;

/** The stretches of an arrow's label that nothing is compared with. */
export function unreadWordsOf(one: ReadArrow, inventory: Inventory): string[] {
  const requests = requestsOf(one);
  if (requests.length === 0) return [];
  const kinds = mentionsIn(tokensOf(one.text), inventory).filter(({ kind }) =>
    requests.some((own) => own.kind === kind),
  );
  const spellings = kinds.flatMap(({ start, end }) => tokensOf(one.text).slice(start, end));
  return unreadWordsIn(one.arrow.text, [
    wordsPattern(spellings),
    ...requests.flatMap(wordsRead),
    VERB_WORDS,
    OF_REQUEST,
  ]);
}

function wordsRead(request: Request): RegExp[] {
  const { verb, name = '', qualifiers = [], states = [], changes = [], count } = request;
  return [
    wordsPattern([name, ...qualifiers, ...changes]),
    anyOf(['(?!)', ...states.flat().flatMap(wordsOfState)].join('|')),
    ...(verb === 'wait' ? [anyOf('until|all|replica|ready|available|complete|succeed|finish|done|event')] : []),
    ...(hasComparedReplicas(request) ? [NUMBERS, anyOf('replica')] : []),
    ...(count === undefined ? [] : [NUMBERS]),
  ];
}

/** A state is in lower case, so `ScalingUp` in a label is `scalingup`. */
const wordsOfState = (state: string): string[] =>
  wordsOf(state.replace('=false', ' false not'))
    .split(' ')
    .map((word) => Array.from(word).join(' ?'));

const hasComparedReplicas = ({ replicas, kind }: Request): boolean =>
  replicas !== undefined && kind?.hasReplicas === true;

/** The checker would list the count in `create Deployment (replicas=3)` as not checked. */
export const replicaReadingsOf = (one: ReadArrow): TextReading[] =>
  argumentsIn(one.arrow.text)
    .filter((text) =>
      requestsOf(one).some((own) => hasComparedReplicas(own) && own.replicas === replicasIn(`(${text})`)),
    )
    .map((text) => ({ kind: 'argument', drawn: one.arrow.drawn, text, isChecked: true, how: REPLICAS_READING }));

const REPLICAS_READING = 'the body must have this number of replicas';
