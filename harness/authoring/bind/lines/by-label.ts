/** The choices for an arrow whose label is in the log. */
import { rangesFor, statusRangeIn, type MessageLines, type Wording } from '../../../core/trace/index.ts';
import { distinctChoices, withCapture, type Choice, type LogSample } from './choices.ts';

/** Each wording, then each side of the label alone, and then the label. A name next to the label makes many wordings. */
export function choicesByLabel({ wordings, meaning }: MessageLines, sample: LogSample): readonly Choice[] {
  const exact = wordings.map((wording) => {
    const others = wordings.filter((other) => other !== wording).map(({ example }) => example);
    return { wording, ranges: rangesFor(wording, others) };
  });
  const wider = exact.flatMap(({ wording, ranges }) =>
    [
      ranges.filter(({ start }) => start < wording.at.end),
      ranges.filter(({ end }) => end > wording.at.start),
      wording.parts,
    ].map((kept) => ({ wording, ranges: kept })),
  );
  const choices = [...exact, ...wider].map(({ wording, ranges }) =>
    sample.choiceOf(wording.example, withStatus(wording, ranges), meaning),
  );
  return distinctChoices(choices.toSorted((one, other) => placeOf(one, sample) - placeOf(other, sample)));
}

/** Of a send and its receipt, the send comes first. */
const placeOf = ({ lines: [first] }: Choice, { records }: LogSample): number => (first ? records.indexOf(first) : 0);

/** The line of a request may have the status of its reply. */
function withStatus({ example: { text }, parts }: Wording, ranges: Choice['ranges']): Choice['ranges'] {
  const status = parts.some(({ start }) => text[start] === '/') ? statusRangeIn(text) : undefined;
  return status === undefined ? ranges : withCapture(text, ranges, { ...status, name: 'status' });
}
