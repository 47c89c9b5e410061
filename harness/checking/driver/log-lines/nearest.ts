/** Finds the lines that a phrase was probably written for. They never count as its arrow. */
import { partsOfName } from '../../../core/base/words/index.ts';
import { editDistance } from '../../../core/base/diagnostics/index.ts';
import {
  alarmFinder,
  byShape,
  compilePhrase,
  literalsOf,
  type LineFacts,
  type SampledRecord,
} from '../../../core/trace/index.ts';

/** Some records with the same words. */
export interface Nearest {
  readonly example: SampledRecord;
  readonly count: number;
  /** They may well be the arrow: they have nearly all its words, and report no failure. */
  readonly isLikely: boolean;
}

interface Shape {
  readonly example: SampledRecord;
  readonly count: number;
  readonly words: readonly string[];
}

/** Of the words of a phrase, this share makes a wording its nearest, and more than the second makes it a likely one. */
const [SHARE_MIN, SHARE_LIKELY] = [1 / 3, 2 / 3];
const WORDS_MAX = 60;
/** Every line of a JSON log has this name, so it says nothing about a label such as `MsgVote`. */
const TEXT_KEY = /"(?:msg|message)"\s*:/;

const shapesOfSample = new WeakMap<readonly SampledRecord[], readonly Shape[]>();

/** Undefined if no line resembles the phrase or the label. */
export function nearestWording(
  phrase: string,
  label: string,
  { log: { sample }, isTaken }: LineFacts,
): Nearest | undefined {
  const find = compilePhrase(phrase);
  const taken = sample.filter((record) => isTaken(record) && find(record.text) !== undefined);
  const isClean = (record: SampledRecord): boolean => alarmFinder(`${label}\n${phrase}`)(record) === undefined;
  if (taken[0] !== undefined) return { example: taken[0], count: taken.length, isLikely: isClean(taken[0]) };
  const [ofPhrase, ofLabel] = [partsOfName(literalsOf(phrase).join(' ')), partsOfName(label.replace(/\(.*/s, ''))];
  const [best] = shapesOfSample
    .getOrInsertComputed(sample, () => shapesIn(sample))
    .filter(({ example }) => !isTaken(example))
    .map((shape) => ({
      ...shape,
      share: shareIn(ofPhrase, shape.words),
      hasLabel: shareIn(ofLabel, shape.words) === 1,
    }))
    .filter(({ share, hasLabel }) => share >= SHARE_MIN || hasLabel)
    .sort(
      (one, other) =>
        other.share + Number(other.hasLabel) - one.share - Number(one.hasLabel) || other.count - one.count,
    );
  if (best === undefined) return undefined;
  const isAlike = best.share > SHARE_LIKELY || (best.hasLabel && best.count > 1);
  return { example: best.example, count: best.count, isLikely: isAlike && isClean(best.example) };
}

const shapesIn = (sample: readonly SampledRecord[]): readonly Shape[] =>
  byShape(sample).map((records) => ({
    example: records[0],
    count: records.length,
    words: partsOfName(records[0].text.slice(0, 1000).replace(TEXT_KEY, '')).slice(0, WORDS_MAX),
  }));

const shareIn = (wanted: readonly string[], words: readonly string[]): number =>
  wanted.filter((one) => words.some((word) => isNearlySame(one, word))).length / Math.max(1, wanted.length);

/** `calling` is nearly `call` and `caling`. */
function isNearlySame(one: string, other: string): boolean {
  if (one[0] !== other[0] || Math.min(one.length, other.length) < 4) return one === other;
  return one.slice(0, 4) === other.slice(0, 4) || editDistance(one, other) <= Math.ceil(one.length / 4);
}
