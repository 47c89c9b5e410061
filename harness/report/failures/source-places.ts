/** The lines of code that a failing run points to. */
import type { InstanceVerdict } from '../../core/verdict/index.ts';
import type { CodeSite } from '../../core/trace/index.ts';
import type { Step } from '../html/model.ts';
import type { SourcePlace } from '../types.ts';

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

/** Adds the attributes of the event that the run has at this place, if any. */
export function withAttributes(place: SourcePlace, { excerpt, timeline = excerpt }: InstanceVerdict): SourcePlace {
  const row = timeline.find(({ event }) => event.source === place.file && event.line === place.line);
  return { ...place, attributes: row?.event.attributes };
}
