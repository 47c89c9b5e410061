/** A loop such as `for each chunk` handles each item once, so two of its iterations may not have the same ID. */
import { enclosingOperands, isForEach, type Contract, type DrawnOperand } from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import { subjectOf } from '../../verdict/index.ts';
import { instanceOf } from '../matching/follow-ups.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';
import { drawnFieldsOf } from '../matching/value-marks.ts';
import { sendKeyOf } from '../retries/same-call.ts';
import { messageText } from '../summary/arrow-names.ts';
import { isId } from '../../base/words/index.ts';

/** A loop over items. */
interface ItemLoop {
  readonly label: DrawnOperand;
  /** The arrows inside it, at any depth. */
  readonly arrows: ReadonlySet<number>;
}

/** Warns about each loop in which the first arrow with an ID of its own has the same values twice. */
export function warnOfRepeatedItems(
  { plan: { contract }, warnings }: FoundRuns,
  events: readonly MatchedEvent[],
): void {
  for (const loop of itemLoopsOf(contract)) {
    const repeat = firstRepeatIn(contract, loop, events);
    if (repeat === undefined) continue;
    const key = `${messageText(contract, repeat.messages[0])} has the same ID in two iterations of "${loop.label.text}"`;
    warnings.add({ kind: 'repeated-item', key, subjects: [subjectOf(loop.label)] }, repeat.sourced);
  }
}

/** Any event outside the loop ends it, so the next run, or the next iteration of an outer loop, may have the same items. */
function firstRepeatIn(contract: Contract, loop: ItemLoop, events: readonly MatchedEvent[]): MatchedEvent | undefined {
  const seen = new Map<string | undefined, Set<string>>();
  const outerFields = new Set<string>();
  let itemArrow: number | undefined;
  for (const matched of events.filter(({ messages }) => messages.length > 0)) {
    const { event } = matched.sourced;
    const run = instanceOf(contract.key, matched);
    const [arrow = -1, ...others] = new Set(matched.messages.map((one) => contract.messages[one]?.drawn));
    const fields = drawnFieldsOf(event);
    if (!loop.arrows.has(arrow)) {
      seen.delete(run);
      for (const [field] of fields) outerFields.add(field);
    }
    const hasOwnId = fields.some(([field, value]) => isId(field, value) && !outerFields.has(field));
    if (run === undefined || others.length > 0 || !hasOwnId || !loop.label.arrows.includes(arrow)) continue;
    if (arrow !== (itemArrow ??= arrow)) continue;
    const items = seen.getOrInsertComputed(run, () => new Set<string>());
    if (items.has(sendKeyOf(event))) return matched;
    items.add(sendKeyOf(event));
  }
  return undefined;
}

/**
 * The loops whose items are compared. A fan-out has its own check of its members, and an outer loop without an arrow of
 * its own shows no end of the inner one.
 */
export const itemLoopsOf = perContract(({ fragments = [], fanOuts = [], drawn, values }): ItemLoop[] => {
  if (values === undefined) return [];
  const around = enclosingOperands(fragments);
  const loops = fragments.flatMap(({ kind, operands: [label] }, fragment) => {
    if (kind !== 'loop' || label === undefined) return [];
    const inside = drawn.filter(({ index }) => around(index).some(({ operand }) => operand === label));
    return { fragment, label, arrows: new Set(inside.map(({ index }) => index)) };
  });
  const hasSameArrows = (one: ItemLoop, other: ItemLoop): boolean =>
    [...one.arrows].join() === [...other.arrows].join();
  return loops
    .filter(({ label, fragment }) => isForEach(label.text) && fanOuts.every((one) => one.fragment !== fragment))
    .filter((loop) => loops.every((other) => other === loop || !hasSameArrows(loop, other)));
});
