/** The result of a log's sample with all proposals, and what to do about it. */
import { stringify } from 'yaml';
import { maskText } from '../../../core/base/secrets/index.ts';
import { describeSample, isOpen, printEntry, type Diagnosis, type LogProposal, type Offer } from '../../bind/index.ts';
import type { LogOffer, LogReview } from '../types.ts';
import { gateLines } from './gate.ts';
import { diagnosisOf } from './proposals.ts';

/** The result, its likeliest cause, and the changes that were tried and help. */
export function outlookOf(proposal: LogProposal): Pick<LogReview, 'outlook' | 'offers' | 'passes' | 'gate'> {
  const { plans } = proposal;
  const diagnosis = diagnosisOf(proposal);
  const { sample, offers, passes } = diagnosis;
  const rest = plans.some((plan) => isOpen(plan) && plan.suggestion === 'none')
    ? ', and the other arrows as not logged'
    : '';
  const isSettled = !plans.some(isOpen);
  const outlook = [
    isSettled ? describeSample(sample) : `with the proposals${rest}, ${describeSample(sample)}`,
    ...(passes
      ? []
      : [problemLines(diagnosis), placeLines(diagnosis), causeLines(diagnosis, proposal), guessLines(proposal)].flat()),
  ];
  return { outlook, passes, offers: offers.map(offerOf), gate: passes && isSettled ? gateLines(proposal) : [] };
}

const problemLines = ({ sample: { problem, outcome } }: Diagnosis): readonly string[] =>
  problem === undefined || outcome === 'vacuous' ? [] : [`first problem: ${problem}`];

function placeLines({ instances }: Diagnosis): readonly string[] {
  const [row] = instances.find(({ outcome }) => outcome !== 'conforms')?.excerpt ?? [];
  return row === undefined ? [] : [`the first such run is at ${row.event.source}:${row.event.line}`];
}

/** Only a person can say that an arrow is not logged, so that is a question, and no offer. */
function causeLines({ cause, isOnlyCause }: Diagnosis, { study, plans }: LogProposal): readonly string[] {
  if (cause === undefined) return [];
  const line = study.drawnLineOf(cause);
  const entry = `likeliest cause: the entry for line ${line}, "${cause.text}"`;
  const isGuess = plans.some((plan) => plan.step === cause && plan.isGuess);
  return isGuess && isOnlyCause === true
    ? [`${entry}, which is only a guess; if no line of the log is that arrow, withdraw it with the answer ${line}=0`]
    : [`${entry}; if that is right, the log may show a bug`];
}

/** The answers are not printed, since pasting them would confirm nothing. */
function guessLines({ study, plans }: LogProposal): readonly string[] {
  const lines = plans.filter((plan) => plan.isGuess && !isOpen(plan)).map(({ step }) => study.drawnLineOf(step));
  const text = `still guesses: the arrows on lines ${lines.join(', ')}. No order or finding is relaxed for a guess: read its line of the log, and answer ARROW=LINE`;
  return lines.length === 0 ? [] : [text];
}

function offerOf({ name, edit, effect, sample }: Offer): LogOffer {
  const inline = (value: unknown): string =>
    stringify(value, { collectionStyle: 'flow', flowCollectionPadding: !Array.isArray(value), lineWidth: 0 }).trim();
  const settings = edit.settings.map(([[key, inner], value]) => {
    const whole = typeof inner === 'number' ? [value] : inner === undefined ? value : { [inner]: value };
    return `${key}: ${inline(whole)}`;
  });
  const entries = [...edit.entries].slice(0, 1).map(([{ text }, entry]) => `${text}: ${printEntry(entry)}`);
  return {
    name,
    lines: [...settings, ...entries].map((line) => maskText(line)),
    effect: maskText(effect),
    result: describeSample(sample),
  };
}
