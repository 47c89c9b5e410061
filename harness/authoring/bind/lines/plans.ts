/** What `bind` has found for each message of a diagram. */
import { callsOfReply, enclosingOperands, type Contract, type DrawnArrow } from '../../../core/contract/index.ts';
import type { LineFacts, MessageLines } from '../../../core/trace/index.ts';
import { hasInnerLines } from '../../../checking/driver/index.ts';
import { hasWord, wordsOf } from '../words.ts';
import { choicesByLabel } from './by-label.ts';
import { Wordings } from './by-words.ts';
import type { Choice, LogSample } from './choices.ts';

/**
 * - `found`: its label is in the log, and one of `choices` is written.
 * - `open`: it needs review. `choices` are the likeliest ones, and `shown` are listed.
 * - `unseen`: it is in a branch that the sample does not seem to take.
 * - `answered`: it is a request that has a line only when it is answered.
 */
export interface Plan {
  readonly kind: 'found' | 'open' | 'unseen' | 'answered';
  readonly message: MessageLines;
  /** To be tried on the sample, in this order. */
  readonly choices: readonly Choice[];
  readonly shown: readonly Choice[];
}

/** A line is worth a try if it has this share of the label's words. */
const LIKENESS_MIN = 0.3;
/** With this share, it is in doubt even if it has another, shorter label. */
const LIKENESS_OF_RIVAL = 0.6;

/** One plan for each message. */
export function plansFor(facts: LineFacts, contract: Contract, sample: LogSample): readonly Plan[] {
  const labelled = facts.messages.map((message) => planByLabel(message, facts, sample, contract));
  const firsts = labelled.flatMap((plan) => (plan?.kind === 'found' ? plan.choices.slice(0, 1) : []));
  const counts = firsts.map(({ lines }) => lines.length).sort((one, other) => one - other);
  const wordings = new Wordings(sample, new Set(firsts.flatMap(({ lines }) => lines)), counts[counts.length >> 1]);
  const own = facts.messages.map((message, at) => labelled[at] ?? planByWords(message, wordings, contract));
  const plans = own.map((plan): Plan =>
    own.some((other) => isBetterFor(other, plan)) ? { ...plan, kind: 'open', choices: [] } : plan,
  );
  const logged = new Set(plans.flatMap(({ message, choices }) => (choices.length > 0 ? message.arrows : [])));
  const asAnswered = (plan: Plan): Plan => {
    const shown = wordings
      .candidatesFor(plan.message)
      .filter(({ example }) => !plan.choices[0]?.lines.includes(example));
    return { ...plan, kind: 'answered', choices: [], shown };
  };
  return plans.map((plan) => (isLate(plan, logged, contract) ? asAnswered(plan) : plan));
}

/** The reply `balance` is found in the line of `SELECT balance FOR UPDATE`, which has more words of that label. */
function isBetterFor({ message, choices: [rival] }: Plan, { kind, message: own, choices: [choice] }: Plan): boolean {
  const isAlike =
    (rival?.likeness ?? 0) >= LIKENESS_OF_RIVAL && wordsOf(message.text).length > wordsOf(own.text).length;
  const isByWords = kind === 'found' && !String(choice?.phrase).includes('{status}');
  return isByWords && isAlike && choice?.lines.some((line) => line === rival?.example) === true;
}

/** Undefined if no line has the label. */
function planByLabel(
  message: MessageLines,
  { doubts }: LineFacts,
  sample: LogSample,
  { drawn }: Contract,
): Plan | undefined {
  const shown = choicesByLabel(message, sample);
  if (shown.length === 0) return undefined;
  const isAmbiguous = doubts.some(
    ({ kind, text, other }) => kind === 'ambiguous' && (text === message.text || other.endsWith(`: ${message.text}`)),
  );
  if (isAmbiguous)
    return { kind: 'open', message, choices: [], shown: byParticipants(shown, drawn[Number(message.arrows[0])]) };
  const choices = shown.filter(({ alarmed }) => alarmed.length === 0);
  return { kind: choices.length > 0 ? 'found' : 'open', message, choices, shown };
}

/** Of two arrows with one label, `Broker->>Dashboard` is the line that says `dashboard`. */
function byParticipants(choices: readonly Choice[], arrow: DrawnArrow | undefined): readonly Choice[] {
  const names = wordsOf(`${arrow?.from} ${arrow?.to}`);
  const countIn = ({ example }: Choice): number => names.filter((name) => hasWord(wordsOf(example.text), name)).length;
  return choices.toSorted((one, other) => countIn(other) - countIn(one));
}

function planByWords(message: MessageLines, wordings: Wordings, { fragments = [] }: Contract): Plan {
  const shown = wordings.candidatesFor(message);
  const choices = shown.filter(({ likeness }) => likeness >= LIKENESS_MIN);
  const operandsOf = enclosingOperands(fragments);
  const isOptional = (arrow: number): boolean =>
    operandsOf(arrow).some(({ fragment }) => ['opt', 'break'].includes(fragment.kind));
  return {
    kind: choices.length === 0 && message.arrows.every(isOptional) ? 'unseen' : 'open',
    message,
    choices,
    shown,
  };
}

/** The line of an access log comes after the arrows inside its request. */
function isLate({ message: { arrows }, choices }: Plan, logged: ReadonlySet<number>, contract: Contract): boolean {
  const isCall = contract.messages.some((one) => arrows.includes(one.drawn) && callsOfReply(one).length === 0);
  const hasStatus = choices.length > 0 && choices.every(({ phrase }) => phrase.includes('{status}'));
  return isCall && hasStatus && hasInnerLines(arrows, logged, contract);
}
