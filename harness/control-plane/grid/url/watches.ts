/** A watch that was opened at start-up serves every scenario. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { readTraceText } from '../../../core/trace/index.ts';
import { translate } from '../../../sources/kubernetes/own-words/index.ts';
import type { ServerOptions } from './options.ts';

const OPENS_WATCH = /[?&]watch\b/;
/** A list of pods by a scheduler or a kubelet is read as a watch too. */
const MAY_OPEN_WATCH = /watch|list|\/pods["?]/i;
const WATCHES_MAX = 200;

/** The records that open a watch, as a request or in the server's own words. Its notifications are not among them. */
export function openedWatches<Line extends { readonly text: string }>(
  lines: readonly Line[],
  options: ServerOptions['trace'],
): Line[] {
  const worded = lines.filter(({ text }) => MAY_OPEN_WATCH.test(text) && !OPENS_WATCH.test(text)).slice(0, WATCHES_MAX);
  const { value } = readTraceText(worded.map(({ text }) => `${text}\n`).join(''), 'watches', options);
  const openings = translate(value.events).events.filter(({ event }) => OPENS_WATCH.test(event.label));
  // One record is enough for a component that polls.
  const distinct = groupsOf(openings, ({ event }) => [event.attributes?.['recorded.from'], event.label].join());
  const opening = new Set(distinct.map(([{ line }]) => worded[line - 1]));
  return lines.filter((line) => opening.has(line) || OPENS_WATCH.test(line.text)).slice(-WATCHES_MAX);
}
