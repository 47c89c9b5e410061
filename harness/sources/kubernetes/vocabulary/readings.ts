/** Says how each arrow was read, for `explain` and for the notes of a verdict. */
import { editDistance } from '../../../core/base/diagnostics/index.ts';
import type { ArrowReading } from '../../../core/contract/flow-types.ts';
import { quoted } from '../../../core/contract/patterns/names.ts';
import type { DrawnArrow } from '../../../core/contract/types.ts';
import type { Meaning } from './meanings.ts';
import { wordsOf } from './names.ts';
import { routeOf } from './routes.ts';

/** The readings of the calls that the diagram's own binding leaves to the vocabulary. */
export const readingsOf = (meanings: readonly Meaning[], drawn: readonly DrawnArrow[]): ArrowReading[] =>
  meanings
    .filter(({ isBound, call }) => !isBound && call === undefined)
    .map((meaning) => ({ drawn: meaning.arrow.drawn, text: readingText(meaning, drawn[meaning.arrow.drawn]) }));

function readingText(meaning: Meaning, drawn: DrawnArrow | undefined): string {
  const { action, parts, noun, foreignKind = noun, change, phase, watchType, cause, reason } = meaning;
  if (reason !== undefined) return `not checked: ${reason}`;
  if (action === undefined) return `not in the vocabulary; ${adviceFor(meaning, drawn)}; ${declaration(meaning)}`;
  if (action === 'message') return 'any message, although the topology does not connect these two';
  const state = meaning.isUnready ? 'not ready' : phase;
  const details = [foreignKind, change, state, watchType, cause && `the change of line ${cause.arrow.at.line}`];
  return parts?.join(', ') ?? `${action} (${details.filter(Boolean).join(', ')})`;
}

const NEAREST_COUNT = 3;

function adviceFor({ route, from, to, words, unfollowed }: Meaning, drawn: DrawnArrow | undefined): string {
  if (unfollowed !== undefined) return `no run follows ${quoted(unfollowed)}`;
  const unknown = from.role === 'unknown' ? drawn?.from : drawn?.to;
  if (route.includes('unknown')) return `${quoted(String(unknown))} is no known component`;
  const distanceOf = (example: string): number => editDistance(words, wordsOf(example));
  const nearest = routeOf(route, from, to)
    .examples.toSorted((one, other) => distanceOf(one) - distanceOf(other))
    .slice(0, NEAREST_COUNT);
  return nearest.length === 0
    ? 'it has no phrase between these participants'
    : `nearest phrases: ${nearest.map(quoted).join(', ')}`;
}

const declaration = ({ arrow }: Meaning): string =>
  `if no trace can show it, bind it with { vocabulary: kubernetes, messages: { ${JSON.stringify(arrow.text)}: { unobservable: REASON } } }`;
