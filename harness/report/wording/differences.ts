/** Describes where a trace differs from a diagram with its binding's permission. */
import type { ArrowVerdict, SpecVerdict } from '../../core/verdict/index.ts';

/** A declared difference that the trace needed. */
export interface UsedDifference {
  readonly arrow: ArrowVerdict;
  readonly drawn: string;
  readonly sent: string;
  readonly why: string;
}

/** Whether an event differed from the arrow in a way that the binding declares. */
export const usesDifference = ({ sent, mismatch }: ArrowVerdict): boolean =>
  sent !== undefined && mismatch === undefined;

/** In diagram order. An entry that the trace did not need, because it has the arrow as drawn, is left out. */
export const usedDifferences = ({ arrows }: SpecVerdict): readonly UsedDifference[] =>
  arrows.filter((arrow) => usesDifference(arrow) || arrow.status === 'absent').map(differenceOf);

function differenceOf(arrow: ArrowVerdict): UsedDifference {
  const { from, via, sent, erratum, reason = '' } = arrow;
  const drawn = `"${arrow.text.trim().replace(/\s+/gu, ' ')}"`;
  if (sent === undefined) return { arrow, drawn, sent: 'nothing', why: reason };
  if (erratum || via === undefined) return { arrow, drawn, sent: `"${sent}"`, why: reason };
  const why = `the diagram leaves out the hop through ${via.join(', then ')}`;
  return { arrow, drawn: `${drawn} from ${from}`, sent: `"${sent}" from ${via.at(-1)}`, why };
}

/** For a pass, the differences that need no declaration. For a violation, what the trace lacks and how to record it. */
export const differenceNotes = ({ notes }: SpecVerdict): readonly string[] =>
  notes.filter(({ kind }) => kind === 'difference').map(({ text }) => text);

/** Two lines for each difference: what is drawn, then what was sent and why that is allowed. */
export const differenceLines = (spec: SpecVerdict): readonly string[] =>
  usedDifferences(spec).flatMap(({ arrow, drawn, sent, why }) => [
    `≠ line ${arrow.line} draws ${drawn}`,
    `    sent ${sent}: ${why}`,
  ]);
