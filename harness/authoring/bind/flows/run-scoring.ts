/** Weighs the evidence that only a flow has: the content, the client and the redirects of one request in a run. */
import { suggestsError } from '../../../core/base/words/index.ts';
import { isUnsuccessful } from '../../../core/checker/index.ts';
import { isRetryLabel } from '../../../core/contract/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { isInLoop } from '../align/arrows.ts';
import type { CallNode, Item } from '../align/call-tree.ts';
import type { Occurrences } from '../align/occurrences.ts';
import type { MappingProblem } from '../align/problem.ts';
import { WEIGHTS, type Step } from '../align/scoring.ts';
import { wordsOf } from '../words.ts';
import { contentWords } from './features.ts';
import { isPage } from './run-tree.ts';
import { clientOf } from './sample-runs.ts';

const CONTENT_WORDS_MAX = 4;

/** The first of these requests. Undefined unless the sample was divided into the runs of a flow. */
export const itemOf = ({ tree }: MappingProblem, { events: [first = -1] }: Occurrences): Item | undefined =>
  tree.flow?.[first]?.item;

/** The score for reading this occurrence of a request as the arrow. `-Infinity` if it cannot be read so. */
export function requestScore({ problem, arrow }: Step, node: CallNode, seen: Occurrences): number {
  const item = itemOf(problem, seen);
  if (item === undefined) return 0;
  const { event, reply, redirectedBy, during } = item;
  const as = node.reading?.as;
  if ((as === 'redirect' && redirectedBy !== node.from) || (as === 'page' && !isPage(item))) return -Infinity;
  const content = contentWords(event);
  const shared = wordsOf(arrow.drawn.text).filter((word) => content.has(word));
  const next = problem.arrows[problem.arrows.indexOf(arrow) + 1]?.drawn.text ?? '';
  const expectsFailure = isInLoop(arrow) || suggestsError(next) || isRetryLabel(next);
  const isAutomatic = redirectedBy !== undefined && (as === undefined || as === 'server');
  return (
    WEIGHTS.contentWord * Math.min(shared.length, CONTENT_WORDS_MAX) +
    WEIGHTS.page * Number(as === 'page') +
    (as === 'server' ? (during === node.from ? WEIGHTS.enclosingServer : WEIGHTS.guessedServer) : 0) +
    WEIGHTS.followsRedirect * Number(isAutomatic && !problem.labelSimilarity(arrow, node).sharesWord) +
    WEIGHTS.unexpectedFailure * Number(reply !== undefined && isUnsuccessful(reply) && !expectsFailure)
  );
}

/** The penalty if the arrows above show another participant as the client of this request, by its user agent. */
export function clientScore({ problem, mapping, arrow }: Step, node: CallNode, seen: Occurrences): number {
  const item = itemOf(problem, seen);
  const isClient = (one: CallNode): boolean =>
    one.kind === 'call' && (one.reading?.request ?? one).from === EXTERNAL_CALLER;
  if (item?.event.span?.isExchange !== true || !isClient(node) || item.during === node.from) return 0;
  const first = mapping.choices.findIndex((choice) => {
    const other = choice.kind === 'message' && isClient(choice.node) ? itemOf(problem, choice.seen) : undefined;
    return other !== undefined && clientOf(other.event) === clientOf(item.event);
  });
  return first >= 0 && problem.arrows[first]?.from !== arrow.from ? WEIGHTS.sharedClient : 0;
}
