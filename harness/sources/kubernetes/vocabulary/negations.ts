/** Reads the labels that deny a state, so that none is taken for its opposite. */
import type { Label, Meaning } from './label-types.ts';
import { isReportOfNoRoom } from './scopes.ts';

const STATES =
  'ready|healthy|running|started|available|progressing|complete|succeeded|failed|pending|scheduled|bound|assigned';
const NEGATED = new RegExp(
  String.raw`\b(?:(?:not|never|no longer|isn t)(?: yet| be| been)? |un)(${STATES})\b|\b(${STATES})(?: condition)?(?: to| is| status)? false\b`,
);
const OF_READINESS = ['ready', 'healthy'];
const OF_PLACEMENT = ['scheduled', 'bound', 'assigned'];
/** The actions whose label describes the state of its object. */
const REPORTS: readonly string[] = ['update status', 'update', 'bind', 'persist', 'watch'];

const negationIn = ({ words }: Label): { readonly words: string; readonly state: string } | undefined => {
  const [found, before, after] = NEGATED.exec(words) ?? [];
  return found === undefined ? undefined : { words: found, state: String(before ?? after) };
};

/** `not ready` is checked against the pod's readiness, and the scheduler's `not scheduled` is its report. Others are unread. */
export function withNegation(meaning: Meaning): Meaning {
  const { action, noun, cause } = meaning;
  if (!REPORTS.includes(String(action))) return meaning;
  const negation = negationIn(meaning);
  if (isSchedulersReport(meaning)) return { ...meaning, action: 'update status', noun: 'pods', phase: 'Pending' };
  if (negation === undefined || describesNewPod(meaning, negation.state)) return meaning;
  // It stores or delivers a report that says the same.
  if (cause !== undefined && negationIn(cause)?.state === negation.state) return { ...meaning, phase: undefined };
  if (`${action} ${noun}` === 'update status pods' && OF_READINESS.includes(negation.state))
    return { ...meaning, isUnready: true, phase: /\bpending\b/.test(meaning.words) ? 'Pending' : undefined };
  return { ...meaning, action: undefined, unfollowed: negation.words };
}

const isSchedulersReport = (meaning: Meaning): boolean =>
  meaning.route === 'scheduler>api' && meaning.action !== 'watch' && isReportOfNoRoom(meaning);

/** A new pod is `not yet scheduled`, and so is the one in `bind the unscheduled Pod`. */
const describesNewPod = ({ action, cause, words }: Meaning, state: string): boolean =>
  OF_PLACEMENT.includes(state) &&
  (action === 'bind'
    ? /\bun(scheduled|bound|assigned) pod/.test(words)
    : action !== 'update status' && cause?.action !== 'bind');
