/** Decides which arrows are replies, and to which call. */
import { describesError } from '../../../core/base/words/index.ts';
import { kindOf } from './actions.ts';
import type { Label } from './label-types.ts';
import { EVENT_WORDS } from './phrases.ts';

/** The call that an arrow replies to: the latest arrow between the two, however far above it is. */
export function callOf(label: Label, above: readonly Label[]): Label | undefined {
  const { from, to, within } = label.arrow;
  const isRivalReply = ({ call, arrow }: Label): boolean => call !== undefined && arrow.within !== within;
  const isBetween = ({ arrow }: Label): boolean => [from, to].every((end) => [arrow.from, arrow.to].includes(end));
  const call = above.findLast((one) => isBetween(one) && !isRivalReply(one));
  if (from === to || call?.arrow.from !== to || !canReply(label, call)) return undefined;
  // `Pod created` may be a reply or a watch event. It is the event if others have acted since the call.
  const since = label.action === undefined ? [] : above.slice(call.arrow.index + 1);
  return since.every(({ action, arrow }) => [undefined, 'report change'].includes(action) || arrow.from === from)
    ? call
    : undefined;
}

function canReply(label: Label, call: Label): boolean {
  if (call.call !== undefined || kindOf(call) === 'event' || isLaterResult(label, call)) return false;
  if (isOfOtherResource(label, call)) return false;
  if (label.arrow.isOneWay && label.arrow.line === 'solid') return false;
  if (label.action === 'container exits') return call.action === 'stop container';
  if (kindOf(label) === 'event') return !isNews(label, call) && looksLikeReply(label);
  return label.action === undefined && looksLikeReply(label);
}

/** An arrow back to a watcher is an event if it says so, or is about another resource than the request. */
const isNews = ({ words, noun }: Label, call: Label): boolean =>
  EVENT_WORDS.test(words) || new Set([noun, call.noun].filter(Boolean)).size > 1;

/** `Deployment created` does not answer `create Pod`. */
const isOfOtherResource = ({ noun }: Label, call: Label): boolean =>
  kindOf(call) === 'write' &&
  noun !== call.noun &&
  [noun, call.noun].every((one) => ['deployments', 'replicasets', 'pods'].includes(String(one)));

/** The reply to a request comes long before its pods run. Only a reply has a status code. */
const isLaterResult = ({ words }: Label, call: Label): boolean =>
  kindOf(call) === 'write' &&
  call.action !== 'update status' &&
  /^(?!.*\b[2-5]0\d\b).*\b(ready|running|healthy|completed?)\b/.test(words);

const looksLikeReply = ({ arrow, words }: Label): boolean =>
  arrow.line === 'dashed' ||
  describesError(words) ||
  /^$|\b(ok|ack\w*|confirm\w*|success\w*|done|returns?|response|[2-5]\d\d|id|running|list|\w{3,}ed)\b/.test(words);
