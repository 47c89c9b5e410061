/** Decides whether a diagram is reviewed with function calls or with spans. One recording may have both. */
import type { Sample } from '../../bind/index.ts';
import { participantsOfAnswer, recordedCalls, recordedSpans } from '../../review/index.ts';
import { suggestForCalls, suggestForSpans } from '../../review/index.ts';
import type { Answer, Reviewed, ReviewedArrow, Suggestions, TestedOperation } from '../../review/index.ts';

/** The part of a recording that a diagram describes. */
interface Evidence {
  /** Every operation that an arrow may mean. */
  readonly operations: () => readonly TestedOperation[];
  readonly suggest: (spec: Reviewed) => Suggestions;
  /** The answers to write for the one that the user gave. `calls` are the arrows that the review lists. */
  readonly complete: (spec: Reviewed, answer: Answer, calls: readonly ReviewedArrow[]) => readonly Answer[];
}

/** The evidence of one recording. */
export interface EvidenceTable {
  /** Function calls come first. */
  readonly all: readonly Evidence[];
  readonly of: (spec: Reviewed) => Evidence;
}

/** Divides a sample into its kinds of evidence. */
export function evidenceIn(sample: Sample): EvidenceTable {
  const spans: Evidence = {
    operations: () => recordedSpans(sample),
    suggest: ({ diagram, contract }) => suggestForSpans(diagram, contract, sample),
    complete: (spec, answer, calls) => [...forItsReply(spec, answer, calls), withParticipants(spec, answer, sample)],
  };
  const { withCalls } = sample;
  if (withCalls?.calls === undefined) return { all: [spans], of: () => spans };
  const trace = { ...withCalls, calls: withCalls.calls };
  const calls: Evidence = {
    operations: () => recordedCalls(trace),
    suggest: (spec) => suggestForCalls(spec, trace),
    complete: (_, answer) => [answer],
  };
  return { all: [calls, spans], of: ({ verdict }) => (verdict.isOfCalls === true ? calls : spans) };
}

/** An answer that was searched for or typed may need entries under `participants`, as a candidate does. */
function withParticipants(spec: Reviewed, answer: Answer, sample: Sample): Answer {
  const needsNames = spec.diagram.dialect !== 'steps' && answer.participants === undefined;
  return needsNames ? { ...answer, participants: participantsOfAnswer(spec, sample, answer) } : answer;
}

/** The reply to a call that is unobservable or absent must be declared so too. */
function forItsReply({ diagram }: Reviewed, answer: Answer, calls: readonly ReviewedArrow[]): Answer[] {
  if (!/^\{\s*(?:unobservable|absent): /u.test(answer.value)) return [];
  const { from, to } = diagram.messages[answer.arrow] ?? {};
  const arrow = diagram.messages.findIndex((one, at) => at > answer.arrow && one.from === to && one.to === from);
  return arrow < 0 || calls.some(({ index }) => index === arrow) ? [] : [{ ...answer, arrow }];
}
