/** A `forbid` with a typo forbids nothing, and looks like a rule that holds. */
import { foldName, shownLabel, type Contract, type Forbidden } from '../../contract/index.ts';
import { eventPlace, type TraceEvent } from '../../trace/index.ts';
import type { Note } from '../../verdict/index.ts';
import { isMistyped, patternOf } from '../matching/compare.ts';
import { contentOf } from '../matching/content.ts';
import type { Findings } from './findings.ts';

/** One note for each rule that an event misses by a typo, in its label, its arrow or the name of a participant. */
export function mistypedRuleNotes({ contract, trace, unmatched, inside }: Findings): Note[] {
  const { forbidden = [] } = contract;
  if (forbidden.length === 0) return [];
  // A drawn message is allowed, however similar.
  const drawn = new Set(inside.filter(({ messages }) => messages.length > 0).map(({ sourced }) => sourced.event.label));
  const events = [...unmatched, ...trace.events].filter(({ event }) => !drawn.has(event.label));
  return forbidden.flatMap((rule): Note[] => {
    const isNear = nearMissTest(rule);
    const similar = events.find(({ event }) => isNear(event));
    if (similar === undefined) return [];
    const { from, to, kind } = similar.event;
    const arrow = kind === 'reply' ? '-->' : '->';
    const text = `\`forbid: ${rule.name}\` matches no event, but ${from} ${arrow} ${to} "${shownLabel(contract, similar.event)}" (${eventPlace(similar)}) is similar; if they are the same message, correct the rule`;
    return [{ kind: 'mistyped-rule', text, subjects: [rule.name] }];
  });
}

/** Tests whether an event could get such a note. A large trace keeps those events as examples. */
export function mistypedRuleTest({ forbidden = [] }: Contract): (event: TraceEvent) => boolean {
  const tests = forbidden.map(nearMissTest);
  return (event) => tests.some((test) => test(event));
}

type Fit = 'same' | 'typo' | 'other';

function nearMissTest(rule: Forbidden): (event: TraceEvent) => boolean {
  const pattern = patternOf(rule);
  if (pattern === undefined) return () => false;
  const { label, words, template, inside } = rule.match;
  const content = contentOf({
    ...(label && { label }),
    ...(words && { words }),
    ...(template && { template }),
    inside,
  });
  const labels = new Map<string, boolean>();
  const isNear = (text: string): boolean => labels.getOrInsertComputed(text, () => isMistyped(pattern, text));
  const [senders, receivers] = [new Map<string, Fit>(), new Map<string, Fit>()];
  return (event) => {
    const ends = [
      senders.getOrInsertComputed(event.from, () => fitOfName(rule.from, event.from)),
      receivers.getOrInsertComputed(event.to, () => fitOfName(rule.to, event.to)),
    ];
    if (ends.includes('other')) return false;
    return content(event) === null ? isNear(event.label) : ends.includes('typo') || hasOtherArrowhead(rule, event);
  };
}

/** `->` forbids no reply, and a plain event does not say that it is one. */
const hasOtherArrowhead = ({ isReply }: Forbidden, { kind, isKindInferred }: TraceEvent): boolean =>
  isKindInferred === true && isReply === (kind !== 'reply');

/** `node-1` and `node-2` are two nodes. */
function fitOfName(selectors: Forbidden['from'], name: string): Fit {
  const names = selectors?.map((one) => foldName(one.name));
  if (names === undefined || names.includes(foldName(name))) return 'same';
  return names.some((one) => isMistyped(one, foldName(name))) ? 'typo' : 'other';
}
