/** Lets the call checker use the engine that checks every trace, for one run at a time. */
import type { Contract } from '../../../core/contract/index.ts';
import type { AlignmentEdit, Excerpt, InstanceVerdict, QuotedEvent } from '../../../core/verdict/index.ts';
import { ALIGNMENT_BOUNDS } from '../../../core/checker/alignment/align.ts';
import { BoundedMap } from '../../../core/checker/base/bounded-map.ts';
import type { Engine } from './monitor/order.ts';
import { checkRun } from '../../../core/checker/in-memory/check-run.ts';
import type { PartitionOptions } from '../../../core/checker/in-memory/options.ts';
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import { quote } from '../../../core/checker/violations/excerpt.ts';

/** The result for a sequence of arrows, and the index of each event that it may quote. */
interface Known {
  readonly instance: InstanceVerdict | undefined;
  readonly indexes: ReadonlyMap<string, number>;
}

const KNOWN_MAX = 2_000;

/** Runs with equal steps are checked once. */
export class RunEngine {
  readonly #options: PartitionOptions;
  readonly #known = new Map<Contract, BoundedMap<Known>>();

  constructor(options: PartitionOptions) {
    this.#options = options;
  }

  readonly check: Engine = (contract, run, explains) => {
    const { events: matched, excuses, isComplete } = run;
    const surroundings = { eventAt: (index: number) => matched[index]?.sourced };
    const { alignment = ALIGNMENT_BOUNDS } = this.#options;
    const results = this.#known.getOrInsertComputed(contract, () => new BoundedMap<Known>(KNOWN_MAX));
    const steps = matched.map(stepOf).join('\n');
    const checkWith = (instancesMax: number): Known =>
      results.getOrInsertComputed(`${instancesMax} ${isComplete} ${[...excuses.keys()].join()}\n${steps}`, () => ({
        instance: checkRun(contract, run, surroundings, { ...this.#options, alignment: { ...alignment, instancesMax } })
          .verdict,
        indexes: new Map(matched.map(({ sourced }, at) => [keyOf(sourced.event), at])),
      }));
    const plain = checkWith(0);
    const { instance, indexes } =
      explains && plain.instance?.outcome === 'violates' ? checkWith(alignment.instancesMax) : plain;
    return (
      instance &&
      withEvents(instance, (event) => {
        const own = matched[indexes.get(keyOf(event)) ?? matched.length];
        return own === undefined ? event : quote(own.sourced);
      })
    );
  };
}

/** A step that was moved to its hand-off may share its position with the one before. */
function stepOf(
  { messages, wrongStatus, sourced: { event } }: MatchedEvent,
  at: number,
  all: readonly MatchedEvent[],
): string {
  const order = Math.sign(event.seq - (all[at - 1]?.sourced.event.seq ?? 0));
  // A message may quote the label of a reply. That of a call may have an ID.
  const end = event.kind === 'reply' ? event.label : '';
  return `${messages.join()} ${wrongStatus.join()} ${order} ${event.kind} ${event.status} ${event.from} ${event.to} ${end}`;
}

const keyOf = ({ seq, time }: Pick<QuotedEvent, 'seq' | 'time'>): string => `${seq} ${time}`;

function withEvents(instance: InstanceVerdict, replace: (event: QuotedEvent) => QuotedEvent): InstanceVerdict {
  const rowOf = (row: Excerpt): Excerpt => ({ ...row, event: replace(row.event) });
  const { alignment } = instance;
  const editOf = (edit: AlignmentEdit): AlignmentEdit =>
    edit.kind === 'missing'
      ? { ...edit, before: edit.before && replace(edit.before) }
      : { ...edit, event: replace(edit.event) };
  return {
    ...instance,
    ...(alignment?.kind === 'found' && { alignment: { ...alignment, edits: alignment.edits.map(editOf) } }),
    violations: instance.violations.map((one) => ({ ...one, event: one.event && replace(one.event) })),
    excerpt: instance.excerpt.map(rowOf),
    ...(instance.timeline && { timeline: instance.timeline.map(rowOf) }),
  };
}
