/** A run as the rules see it: its events, their arrows, and their values. */
import { foldValueName, namesOfRule, spellingsOf, type Contract } from '../../contract/index.ts';
import type { Attribute, SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { Fields, type FieldValues } from '../matching/field-values.ts';
import { perContract } from '../matching/per-contract.ts';
import { isEndOfPath } from '../matching/value-marks.ts';

/** The events that a run has consumed, in order, by their numbers in the trace. */
export interface RuleRun extends Pick<InstanceVerdict, 'key' | 'run' | 'outcome' | 'taken'> {
  readonly events: readonly number[];
  readonly arrows: readonly number[];
  /** Equal for the steps that have one item of a loop with `each`, and empty for a step without one. */
  readonly items?: readonly string[] | undefined;
  /** The steps whose events lack the run's key, and so may be those of another run. */
  readonly guessed?: readonly number[] | undefined;
}

/** The steps of a run. */
export type Steps = Pick<RuleRun, 'events' | 'arrows' | 'items' | 'guessed'>;

/** The steps of a run, as places among some events. Undefined if its reading is a guess. */
export function stepsAmong(
  { outcome, steps }: InstanceVerdict,
  places: ReadonlyMap<string, number>,
): Steps | undefined {
  if (steps === undefined || (outcome !== 'conforms' && outcome !== 'incomplete')) return undefined;
  const placed = steps
    .map(({ sourced, ...step }) => ({ at: places.get(placeOf(sourced)) ?? -1, ...step }))
    .filter(({ at }) => at >= 0)
    .sort((one, other) => one.at - other.at);
  const items = placed.some(({ item }) => item !== '') ? placed.map(({ item }) => item) : undefined;
  const guessed = [...placed.keys()].filter((step) => placed[step]?.hasKey === false);
  const [events, arrows] = [placed.map(({ at }) => at), placed.map(({ arrow }) => arrow)];
  return { events, arrows, items, guessed: guessed.length > 0 ? guessed : undefined };
}

/** The stages of a check copy events, so a step knows its event only by its place. */
export const placesOf = (events: readonly SourcedEvent[]): ReadonlyMap<string, number> =>
  new Map(events.map((sourced, at) => [placeOf(sourced), at]));

const placeOf = ({ source, line, event }: SourcedEvent): string => `${source} ${line} ${event.seq} ${event.traceId}`;

/** The run without its steps, which no verdict keeps. */
export function withoutSteps(instance: InstanceVerdict): InstanceVerdict {
  const { steps, ...rest } = instance;
  return steps === undefined ? instance : rest;
}

/** The fields that the rules of a contract read. */
export const ruleFieldsOf = perContract(
  ({ rules = [] }) => new Fields(rules.flatMap(namesOfRule).flatMap(spellingsOf)),
);

/** Reads the events of one run when a rule asks for them. */
export class RunReader {
  readonly run: RuleRun;
  readonly #contract: Contract;
  readonly eventAt: (at: number) => SourcedEvent;
  readonly #events: SourcedEvent[] = [];
  readonly #values: FieldValues[] = [];

  constructor(run: RuleRun, contract: Contract, eventAt: (at: number) => SourcedEvent) {
    this.run = run;
    this.#contract = contract;
    this.eventAt = eventAt;
  }

  eventOf(step: number): SourcedEvent {
    return (this.#events[step] ??= this.eventAt(Number(this.run.events[step])));
  }

  /** The value of a field in the event of one step. */
  fieldOf(name: string, step: number): Attribute | undefined {
    const fields = ruleFieldsOf(this.#contract);
    const values = (this.#values[step] ??= fields.read(this.eventOf(step).event));
    const [own = '', withId = ''] = spellingsOf(name);
    return values[fields.numberOf(own)] ?? values[fields.numberOf(withId)];
  }

  /** A field of the run, a part of its key, or the node that is a participant. The step itself comes first, then earlier ones. */
  valueOf(name: string, step: number): Attribute | undefined {
    return (
      this.#nearest(step, (one) => this.fieldOf(name, one)) ??
      Object.entries(this.run.key).find(([own]) => isSpelled(own, name))?.[1] ??
      this.#nearest(step, (one) => this.#nodeOf(name, one))
    );
  }

  /** Whether some event of the run has the field only as the end of a longer path, whose value is not shown. */
  isHidden(name: string): boolean {
    return this.run.events.some((_, step) =>
      spellingsOf(name).some((one) => isEndOfPath(this.eventOf(step).event, one)),
    );
  }

  #nearest(step: number, read: (step: number) => Attribute | undefined): Attribute | undefined {
    for (let count = 0; count < this.run.events.length; count++) {
      const value = read(count <= step ? step - count : count);
      if (value !== undefined) return value;
    }
    return undefined;
  }

  #nodeOf(name: string, step: number): string | undefined {
    const { drawn, lifelines } = this.#contract;
    const participant = lifelines.find(({ id, label }) => isSpelled(id, name) || isSpelled(label, name));
    const end = (['from', 'to'] as const).find(
      (one) => drawn[Number(this.run.arrows[step])]?.[one] === participant?.label,
    );
    return end && this.eventOf(step).event[end];
  }
}

const isSpelled = (own: string, name: string): boolean =>
  spellingsOf(name).map(foldValueName).includes(foldValueName(own));
