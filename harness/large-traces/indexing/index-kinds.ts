/** Gives plain events in an index their kinds, by the same rules as events in memory. */
import {
  cluesOf,
  decideKinds,
  inferredId,
  noSuchEvent,
  NOT_DRAWN,
  type Clues,
  type DrawnAs,
  type InferredKinds,
} from '../../core/trace/plain/index.ts';
import type { TraceEvent } from '../../core/trace/types.ts';
import { IntColumn } from './columns.ts';
import { EVENT_KINDS } from './event-fields.ts';
import { HAS, KIND_BITS, SHAPE, type TraceIndex } from './trace-index.ts';

/** What a diagram says about events. `columns` has, for each of `DrawnAs.values`, the index's column of it, if any. */
interface Drawing {
  readonly drawnAs: (event: TraceEvent, at: number) => DrawnAs;
  readonly columns: readonly (IntColumn | undefined)[];
}

const NO_DRAWING: Drawing = { drawnAs: () => NOT_DRAWN, columns: [] };

/** The flags of each shape. */
export const shapeFlagsOf = ({ shapes }: TraceIndex): Int32Array =>
  new Int32Array(shapes.size).map((_, shape) => shapes.at(shape, SHAPE.flags));

/** Whether some events do not record their kind. */
export const lacksKinds = (index: TraceIndex): boolean => shapeFlagsOf(index).some((flags) => flags & HAS.inferredKind);

/** The index with the kinds that its events have in a diagram. The given index stays as it is, for other diagrams. */
export function withKinds(index: TraceIndex, drawing = NO_DRAWING): TraceIndex {
  if (!lacksKinds(index)) return index;
  const { kinds, links } = kindsIn(index, drawing);
  const copy = index.copyWithoutShapes();
  for (const [reply, call] of links) {
    if (copy.id.get(call) === 0) copy.setId(call, index.ids.numberOf(inferredId(index.seq.get(call))));
    if (copy.replyTo.get(reply) === 0) copy.replyTo.set(reply, copy.id.get(call));
  }
  // By shape of `index`: the flags that its latest event got, and its shape in the copy.
  const latestFlags = new Int32Array(index.shapes.size).fill(-1);
  const latestShapes = new Int32Array(index.shapes.size);
  for (let event = 0; event < index.size; event++) {
    const shape = index.shape.get(event);
    const isInferred = copy.replyTo.get(event) !== index.replyTo.get(event);
    const linkFlags = (copy.id.get(event) && HAS.id) | (isInferred ? HAS.likelyReplyTo : 0);
    const flags = (index.flagsOf(event) & ~KIND_BITS) | EVENT_KINDS.indexOf(kinds[event] ?? 'call') | linkFlags;
    if (latestFlags[shape] !== flags)
      latestShapes[shape] = addShape(copy, event, index.shapes.itemsOf(shape).with(SHAPE.flags, flags));
    latestFlags[shape] = flags;
    copy.shape.set(event, latestShapes[shape] ?? 0);
  }
  return copy;
}

function addShape({ shapes, firstOfShape }: TraceIndex, event: number, items: Int32Array): number {
  const known = shapes.size;
  const shape = shapes.find(items, items.length);
  if (shape === known) firstOfShape.set(shape, event);
  return shape;
}

/** Events of one shape have the same clues. Their values are kept apart, because labels may all differ in those. */
function kindsIn(index: TraceIndex, { drawnAs, columns }: Drawing): InferredKinds {
  const channels = new Map<string, number>();
  const distinct = new Map<string, Clues>();
  const slots = columns.map((ofEvent) => ({ ofEvent, ofShape: new IntColumn() }));
  const clues = Array.from({ length: index.shapes.size }, (_, shape) => {
    const first = index.firstOfShape.get(shape);
    const event = index.flagsOf(first) & HAS.replyTo ? index.eventAt(first).event : index.contentAt(first);
    const own = cluesOf(event, drawnAs(event, first), channels);
    own.drawn.values.forEach((value = '', slot) => slots[slot]?.ofShape.set(shape, index.values.numberOf(value)));
    return distinct.getOrInsertComputed(keyOf(own), () => own);
  });
  const valueAt = (event: number, { ofEvent, ofShape }: (typeof slots)[number]): number =>
    (ofEvent?.get(event) ?? 0) || ofShape.get(index.shape.get(event));
  const labelAt = (event: number): number => index.shapes.at(index.shape.get(event), SHAPE.label);
  return decideKinds({
    size: index.size,
    channelCount: channels.size,
    cluesAt: (event) => clues[index.shape.get(event)] ?? noSuchEvent(),
    traceAt: (event) => index.traceId.get(event),
    agree: (one, other) => slots.every((slot) => mayBeEqual(valueAt(one, slot), valueAt(other, slot))),
    repeats: (event, earlier) => labelAt(event) === labelAt(earlier),
    crosses: (event, earlier) =>
      (index.flagsOf(earlier) & HAS.receivedSeq) !== 0 &&
      index.seq.get(event) < index.receivedSeq.get(earlier) &&
      index.domain.get(event) === index.receivedDomain.get(earlier),
  });
}

const mayBeEqual = (one: number, other: number): boolean => one === other || one === 0 || other === 0;

const keyOf = ({
  drawn,
  kind,
  otherwise,
  isInferred,
  hasStatus,
  isHeartbeat,
  answersHeartbeat,
  channel,
}: Clues): string =>
  `${channel} ${kind} ${otherwise} ${isInferred} ${hasStatus} ${isHeartbeat} ${answersHeartbeat} ${drawn.awaitsText} ${drawn.calls.join()} ${drawn.repliesTo.join()}`;
