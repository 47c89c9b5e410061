/** Draws requests from the API's schema. */
import * as fc from 'fast-check';
import { endless, sampleOne } from '../../core/base/sampling/index.ts';
import {
  choicesOf,
  FIELDS,
  fieldsOf,
  keysOf,
  OPERATIONS,
  OPTIONS,
  TOPICS,
  validChoices,
  type FieldName,
  type RequestStep,
  type Resource,
  type Values,
  type Verb,
} from '../scenario-runner/index.ts';

/** What a request is for. */
export type Addressee = Pick<RequestStep, 'resource' | 'object' | 'member' | 'elsewhere'>;

/** The fields that only a fault could change on a real node. */
const NODE_HEALTH: readonly FieldName[] = fieldsOf('report', 'node');

/**
 * The random choices of one scenario. It varies only a few fields, mostly of one topic, so that they meet each other and
 * return to earlier values (swarm testing).
 */
export class Draws {
  readonly topic: (typeof TOPICS)[number];
  readonly #numbers: Iterator<number, undefined>;
  readonly #fields: readonly FieldName[];
  readonly #focus: FieldName | undefined;
  readonly #replicasMax: number;

  /** `focus` is set in every creation, and is the most likely field to be changed. */
  constructor(seed: number, replicasMax: number, focus?: FieldName) {
    this.#numbers = sampleOne(endless(fc.nat()), seed);
    this.#replicasMax = replicasMax;
    this.#focus = focus;
    this.topic = focus === undefined ? this.pick(TOPICS) : FIELDS[focus].topic;
    this.#fields = keysOf(FIELDS).filter((name) => this.chance(FIELDS[name].topic === this.topic ? 60 : 8));
  }

  below(limit: number): number {
    return (this.#numbers.next().value ?? 0) % limit;
  }

  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)];
    if (item === undefined) throw new Error('the schema gives every choice at least one value');
    return item;
  }

  sample<T>(arbitrary: fc.Arbitrary<T>): T {
    // `pick` uses up a number, which stored seeds count on.
    return this.pick([sampleOne(arbitrary, this.below(2 ** 30))]);
  }

  /** Valid values for some of the scenario's fields. */
  valuesToCreate(resource: Resource): Values {
    const names = fieldsOf('create', resource).filter(
      (name) => name === this.#focus || (this.#fields.includes(name) && this.chance(50)),
    );
    return Object.fromEntries(names.map((name) => [name, this.pick(validChoices(FIELDS[name]))]));
  }

  /** A request with any options, and any values apart from those given. */
  request(verb: Verb, addressee: Addressee, given?: Values): RequestStep {
    const values = given ?? this.#values(verb, addressee.resource);
    const options = OPERATIONS[verb].options.flatMap((name) => {
      const choice = this.pick<string | number>(OPTIONS[name]);
      const isRefused = choice === 'old' || choice === 'other';
      // A request that prepares a state must succeed.
      return choice === OPTIONS[name][0] || (isRefused && (given !== undefined || this.chance(80)))
        ? []
        : [[name, choice]];
    });
    const { replicas } = values;
    const bounded = typeof replicas === 'number' &&
      replicas > this.#replicasMax && { replicas: Math.min(1, this.#replicasMax) };
    return { do: 'request', verb, ...addressee, ...values, ...bounded, ...(Object.fromEntries(options) as object) };
  }

  #values(verb: Verb, resource: Resource): Values {
    const all = fieldsOf(verb, resource);
    if (all.length === 0) return {};
    const isAccepted = (name: FieldName): boolean =>
      verb === 'create' || FIELDS[name].fixedOn?.includes(resource) !== true;
    const isLikely = (name: FieldName): boolean =>
      name === this.#focus || (this.#fields.includes(name) && this.chance(this.#focus ? 30 : 100));
    const likely = all.filter((name) => isLikely(name) && isAccepted(name));
    const names = Array.from({ length: this.pick([1, 1, 1, 2, 3]) }, () =>
      this.pick(likely.length > 0 && this.chance(85) ? likely : all),
    );
    const choiceOf = (name: FieldName): unknown =>
      this.pick(this.chance(25) ? choicesOf(FIELDS[name]) : [...validChoices(FIELDS[name]), ...removalOf(name)]);
    return {
      ...(verb === 'create' && this.valuesToCreate(resource)),
      ...Object.fromEntries(names.map((name) => [name, choiceOf(name)])),
    };
  }
}

const removalOf = (name: FieldName): readonly null[] => (FIELDS[name].isRequired ? [] : [null]);

export const changesNodeHealth = (step: RequestStep): boolean => NODE_HEALTH.some((name) => name in step);
