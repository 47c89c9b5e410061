/** The questions about times that do not give the order of some lines. */
import type { Contract } from '../../../core/contract/index.ts';
import type { LineFacts, LogRecord, SwappedLines } from '../../../core/trace/index.ts';
import { hasSelfEvidentViolation, type SpecVerdict } from '../../../core/verdict/index.ts';
import { breaksCount } from '../proven-violations.ts';
import { named, type Question } from './questions.ts';

const MIXED_CLOCKS: Question = {
  prevents: 'violation',
  text: 'some files have times in whole seconds and others have fractions, so the order between them is unknown; log fractions in all of them',
};

/** With `skew: 0`, the user has said that all clocks agree. */
export const timeQuestions = (verdict: SpecVerdict, facts: LineFacts, contract: Contract): readonly Question[] => [
  ...(facts.hasMixedClocks && mayRestOnOrder(verdict) ? [{ ...MIXED_CLOCKS, spares: breaksCount(contract) }] : []),
  ...facts.swapped.map(swapQuestion),
  ...(facts.shifted.length > 0 && contract.skewMs !== 0 ? [zoneQuestion(facts.shifted)] : []),
  ...(facts.undirected.length > 0 ? [directionQuestion(facts.undirected)] : []),
];

/** A wrong status or a forbidden line is wrong in any order. */
const mayRestOnOrder = ({ outcome, instances }: SpecVerdict): boolean =>
  outcome === 'violates' && !instances.some(hasSelfEvidentViolation);

const placesOf = (records: readonly LogRecord[]): string =>
  records.map(({ source, line }) => `${source}:${line}`).join(' and ');

const swapQuestion = ({ arrows, texts, records }: SwappedLines): Question => ({
  prevents: 'violation',
  arrows,
  kind: 'swapped-times',
  subjects: [texts.toSorted().join(', ')],
  text: `the times of ${texts.map(named).join(' and ')} contradict the order of their lines, ${placesOf(records)}; if the file has several writers, keep their names, as kubectl logs --prefix does, or sort it by time`,
});

const zoneQuestion = (records: readonly LogRecord[]): Question => ({
  prevents: 'any',
  text: `${placesOf(records)} lie as far apart as two time zones, and a time without an offset may be in any zone; log with offsets or in UTC, or add \`skew: 0\` to the binding if the files have one zone`,
});

const directionQuestion = (records: readonly LogRecord[]): Question => ({
  prevents: 'any',
  text: `${placesOf(records)} have the same time, and logcli may print the newest line first; run it with --forward --output raw`,
});
