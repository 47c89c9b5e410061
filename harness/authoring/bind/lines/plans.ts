/** What `bind` has found for each message of a diagram. */
import { callsOfReply, enclosingOperands, type Contract } from '../../../core/contract/index.ts';
import type { LineFacts, MessageLines } from '../../../core/trace/index.ts';
import { hasInnerLines } from '../../../checking/driver/index.ts';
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

/** One plan for each message. */
export function plansFor(facts: LineFacts, contract: Contract, sample: LogSample): readonly Plan[] {
  const labelled = facts.messages.map((message) => planByLabel(message, facts, sample));
  const firsts = labelled.flatMap((plan) => (plan?.kind === 'found' ? plan.choices.slice(0, 1) : []));
  const counts = firsts.map(({ lines }) => lines.length).sort((one, other) => one - other);
  const wordings = new Wordings(sample, new Set(firsts.flatMap(({ lines }) => lines)), counts[counts.length >> 1]);
  const plans = facts.messages.map((message, at) => labelled[at] ?? planByWords(message, wordings, contract));
  const logged = new Set(plans.flatMap(({ message, choices }) => (choices.length > 0 ? message.arrows : [])));
  return plans.map((plan) => (isLate(plan, logged, contract) ? { ...plan, kind: 'answered', choices: [] } : plan));
}

/** Undefined if no line has the label. */
function planByLabel(message: MessageLines, { doubts }: LineFacts, sample: LogSample): Plan | undefined {
  const shown = choicesByLabel(message, sample);
  if (shown.length === 0) return undefined;
  const isAmbiguous = doubts.some(
    ({ kind, text, other }) => kind === 'ambiguous' && (text === message.text || other.endsWith(`: ${message.text}`)),
  );
  const choices = isAmbiguous ? [] : shown.filter(({ alarmed }) => alarmed.length === 0);
  return { kind: choices.length > 0 ? 'found' : 'open', message, choices, shown };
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
