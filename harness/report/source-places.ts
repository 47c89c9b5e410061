/** The lines of code that a failing run points to. */
import type { InstanceVerdict } from '../checking/verdict/index.ts';
import { readCall } from '../traces/conventions/index.ts';
import type { CodeSite } from '../traces/trace/index.ts';
import type { Step } from './html/model.ts';
import type { SourcePlace } from './types.ts';

/** `src/shop.js:12`, or `checkout (src/shop.js:12)`. A path may contain spaces and parentheses. */
const LOCATIONS = [/^(?<name>.*?) \((?<file>.+):(?<line>\d+)\)$/u, /^(?<file>.+):(?<line>\d+)$/u];

/** Where an error was thrown, or else the location of the site. Empty if it has no line. */
export function placeOfSite({ frame, location }: CodeSite): SourcePlace[] {
  const text = frame ?? location ?? '';
  const { name, file, line } = LOCATIONS.find((pattern) => pattern.test(text))?.exec(text)?.groups ?? {};
  return file === undefined ? [] : [{ file, line: Number(line), function: name?.match(/[\w$]+/gu)?.at(-1) }];
}

/** A missing call has no code, so it gets that of the calls before and after it. Those of its sender are preferred. */
export function placesAround(steps: readonly Step[], at: number): SourcePlace[] {
  const isMade = ({ source, kind }: Step): boolean => source !== null && kind !== 'reply';
  const isOfSender = (step: Step): boolean => isMade(step) && step.from === steps[at]?.from;
  const isNeighbour = steps.some(isOfSender) ? isOfSender : isMade;
  return [steps.slice(0, at).findLast(isNeighbour), steps.slice(at).find(isNeighbour)].flatMap(placeOfStep);
}

export const placeOfStep = (step: Step | undefined): SourcePlace[] =>
  step?.source ? [{ file: step.source, line: step.line }] : [];

/** Adds the words of the call that the run made at this place, by which a reader can tell that the line has moved. */
export function withRecordedWords(place: SourcePlace, { excerpt, timeline = excerpt }: InstanceVerdict): SourcePlace {
  const words = timeline
    .flatMap(({ event }) => readCall(event.attributes ?? {}) ?? [])
    .filter(
      ({ role, callerFile, callerLine }) =>
        role === 'function' && callerFile === place.file && callerLine === place.line,
    )
    .flatMap(({ name = '', written = '' }) => `${name} ${written.split('(', 1).join()}`.match(/[\p{L}\d_$]+/gu) ?? []);
  return words.length === 0 ? place : { ...place, words };
}
