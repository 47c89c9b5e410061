/** Lists the arrows that an event may be by its type and route, and reads its fields. */
import {
  drawnValuesOf,
  foldLabel,
  foldValueName,
  isFieldOrConstant,
  isWord,
  splitCall,
  unquoted,
  type Contract,
  type DrawnArgument,
  type DrawnCall,
} from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { stemOf } from '../matching/content.ts';
import { TraceMatcher } from '../matching/matcher.ts';
import { commonNameOf, lifelinesNamed } from '../matching/named-lifelines.ts';
import { perContract } from '../matching/per-contract.ts';
import { testOf } from '../matching/selectors.ts';
import { COMPARISONS, Fields, isConstant, type FieldValues } from '../matching/field-values.ts';
import { evaluate } from '../matching/value-expressions.ts';
import { addByPlace } from '../matching/positional-values.ts';

/** The events of a trace, in memory or in an index. */
export interface EventList {
  readonly size: number;
  readonly eventAt: (at: number) => SourcedEvent;
  /** Only an index has them. */
  readonly shapes?: EventShapes | undefined;
}

/** Events of one shape differ only in their places, their IDs and the values of some attributes. */
export interface EventShapes {
  readonly count: number;
  readonly numberAt: (at: number) => number;
  /** Those attributes, for the shape of an event. */
  readonly varyingAt: (at: number) => readonly string[];
  /** Gives the number of each event's value for such an attribute. Equal texts have equal numbers. */
  readonly valueNumbersOf: (attribute: string) => (at: number) => number;
  readonly valueCount: number;
  readonly textOf: (valueNumber: number) => string;
  /** No value has more characters. */
  readonly charsMax: number;
}

/** An event as the labels of a diagram see it. */
export interface EventValues {
  /** The messages with arguments whose type and route it has. */
  readonly typed: readonly number[];
  /** Those of them whose constants it has, and the messages without arguments that it matches. */
  readonly messages: readonly number[];
  readonly values: FieldValues;
}

/** How the labels see an operation, whose source has already said which arrows it may be. */
export type OperationValues = (event: TraceEvent) => Pick<EventValues, 'typed' | 'values'> & Pick<Route, 'others'>;

interface Route {
  readonly typed: readonly number[];
  readonly others: readonly number[];
  readonly all: readonly number[];
  readonly hasConstants: boolean;
}

const ROUTES_CACHED_MAX = 10_000;
const OUTSIDE: EventValues = { typed: [], messages: [], values: [] };
const NO_OPERATION: OperationValues = () => ({ ...OUTSIDE, others: [] });

/** If both `PutItem(n)` and `PUT_ITEM(n)` are drawn, an event with one of those names is not the other. */
function withoutOtherSpellings(calls: readonly [number, DrawnCall][], type: string): readonly [number, DrawnCall][] {
  const isSame = ([, call]: [number, DrawnCall]): boolean => foldLabel(call.type) === foldLabel(type);
  return calls.some(isSame)
    ? calls.filter((one) => isSame(one) || foldValueName(one[1].type) !== foldValueName(type))
    : calls;
}

/** The drawn calls by each folded name that their events may have. */
function callsByType(
  calls: ReadonlyMap<number, DrawnCall>,
  { messages }: Contract,
): Map<string, [number, DrawnCall][]> {
  const byType = new Map<string, [number, DrawnCall][]>();
  for (const [message, call] of calls) {
    const { type, label = type, isOperation } = call;
    const types = isOperation === true ? [] : [type, label, stemOf({ ...messages[message]?.match }) ?? type];
    for (const name of new Set(types.map(foldValueName))) byType.getOrInsert(name, []).push([message, call]);
  }
  return byType;
}

/** The fields that a contract names. */
export const fieldsOf = perContract((contract) => new Fields(drawnValuesOf(contract).fields));

/** Reads the events of one trace. */
export class ValueReader {
  readonly fields: Fields;
  readonly #contract: Contract;
  readonly #calls: ReadonlyMap<number, DrawnCall>;
  readonly #byType: ReturnType<typeof callsByType>;
  readonly #hasField: (message: number, field: string) => boolean;
  readonly #matcher: TraceMatcher;
  readonly #only: ReturnType<typeof testOf>;
  readonly #routes = new BoundedMap<Route>(ROUTES_CACHED_MAX);
  readonly #isCacheable: boolean;
  readonly #operationOf: OperationValues;

  /** `contract` has the members of the trace. A constant is tested only if `hasField`. */
  constructor(
    drawn: Contract,
    contract: Contract,
    hasField: (message: number, field: string) => boolean,
    operationOf = NO_OPERATION,
  ) {
    this.#operationOf = operationOf;
    this.fields = fieldsOf(drawn);
    this.#contract = contract;
    this.#calls = drawnValuesOf(drawn).calls;
    this.#byType = callsByType(this.#calls, contract);
    this.#hasField = hasField;
    this.#matcher = new TraceMatcher(contract, { hasParents: false });
    this.#only = testOf(contract.only);
    this.#isCacheable = contract.messages.every(({ match }) => (match.when ?? match.template) === undefined);
  }

  read(event: TraceEvent): EventValues {
    if (event.span !== undefined) return this.#readOperation(event);
    if (this.#only?.(event) === false) return OUTSIDE;
    const call = event.label.endsWith(')') ? splitCall(event.label) : undefined;
    const { typed, others, all, hasConstants } = this.#routeOf(event, call?.type ?? event.label);
    const values = this.fields.read(event);
    if (call !== undefined) this.#readText(typed, call.texts, values);
    if (!hasConstants) return { typed, messages: all, values };
    const fitting = typed.filter((message) => this.#hasConstants(message, values, call?.texts ?? []));
    return { typed, messages: [...fitting, ...others], values };
  }

  /** The fields whose values decide which of these messages an event is. */
  testedFieldsOf(typed: readonly number[]): readonly number[] {
    const drawn = typed.flatMap((message) => this.#calls.get(message)?.arguments ?? []);
    return drawn.filter(isTestedAlone).map(({ field, text }) => this.fields.numberOf(field ?? text));
  }

  #readOperation(event: TraceEvent): EventValues {
    const { typed, others, values } = this.#operationOf(event);
    const fitting = typed.filter((message) => this.#hasConstants(message, values, []));
    return { typed, messages: [...fitting, ...others], values };
  }

  #readText(typed: readonly number[], texts: readonly string[], values: FieldValues): void {
    for (const message of typed) this.#forgetDrawn(message, texts, values);
    // If the trace has the drawn `Vote(granted)` itself, its `Vote(denied)` is another message.
    if (typed.some((message) => this.#contract.messages[message]?.match.usedAs === 'verbatim')) return;
    addByPlace(
      values,
      this.fields,
      typed.flatMap((message) => this.#calls.get(message) ?? []),
      texts,
    );
  }

  /** An event that repeats the drawn `ack=seq+1` has no value for it. */
  #forgetDrawn(message: number, texts: readonly string[], values: FieldValues): void {
    for (const { kind, field, text } of this.#calls.get(message)?.arguments ?? [])
      if (kind !== 'constant' && field !== undefined && texts.includes(text))
        values[this.fields.numberOf(field)] = undefined;
  }

  #hasConstants(message: number, values: FieldValues, texts: readonly string[]): boolean {
    const fits = (argument: DrawnArgument, at: number): boolean => {
      if (argument.kind === 'relation') return this.#fitsRelation(message, argument, values);
      if (argument.kind !== 'constant' || (isWord(argument) && !this.#hasField(message, argument.text))) return true;
      const { field, value, text } = argument;
      const byPlace = texts[at]?.includes('=') === false ? unquoted(texts[at]) : undefined;
      if (field === undefined || !this.#hasField(message, field)) return isConstant(byPlace ?? value, value, text);
      return isConstant(values[this.fields.numberOf(field)] ?? byPlace, value, text);
    };
    return this.#calls.get(message)?.arguments.every((one, at) => fits(this.#meaningOf(message, one), at)) === true;
  }

  #meaningOf(message: number, argument: DrawnArgument): DrawnArgument {
    const { text } = argument;
    const isValue = isFieldOrConstant(text) && !this.#hasField(message, text);
    return isValue ? { kind: 'constant', text, field: undefined, value: text } : argument;
  }

  /** A relation to a variable depends on the run, and is tested later. */
  #fitsRelation(
    message: number,
    { field, is, to }: Extract<DrawnArgument, { kind: 'relation' }>,
    values: FieldValues,
  ): boolean {
    if (to.names.length > 0 || !this.#hasField(message, field)) return true;
    const [own, constant] = [values[this.fields.numberOf(field)], evaluate(to, [])];
    return constant === undefined || (own !== undefined && COMPARISONS[is](own, constant));
  }

  #routeOf(event: TraceEvent, type: string): Route {
    if (!this.#isCacheable) return this.#findRoute(event, type);
    const key = `${commonNameOf(this.#contract, event.from)}\n${commonNameOf(this.#contract, event.to)}\n${type}`;
    return this.#routes.getOrInsertComputed(key, () => this.#findRoute(event, type));
  }

  /** A reply in prose takes any text, so it is a candidate only for an event that names no arrow. */
  #findRoute(event: TraceEvent, type: string): Route {
    const alike = (this.#byType.get(foldValueName(type)) ?? []).filter(([message]) => this.#isOnRoute(message, event));
    const byType = withoutOtherSpellings(alike, type).map(([message]) => message);
    const matching = (kind: TraceEvent['kind']): number[] =>
      this.#matcher
        .candidates({ ...event, kind })
        .map(({ message }) => message.index)
        .filter((message) => !byType.includes(message) && this.#mayBeProse(message));
    const named = matching('call');
    const matched = byType.length + named.length > 0 ? named : matching('reply');
    const typed = [...byType, ...matched.filter((message) => this.#calls.get(message)?.isOperation)];
    const others = matched.filter((message) => !typed.includes(message));
    const hasConstants = typed.some((one) => this.#calls.get(one)?.arguments.some(mayBeConstant));
    return { typed, others, all: [...typed, ...others], hasConstants };
  }

  /** Whether the label of a message ends in what may be a remark. */
  mayHaveRemark(message: number): boolean {
    return this.#calls.get(message)?.label !== undefined;
  }

  #mayBeProse(message: number): boolean {
    return !this.#calls.has(message) || this.mayHaveRemark(message);
  }

  #isOnRoute(message: number, event: TraceEvent): boolean {
    return (['from', 'to'] as const).every((end) => {
      const lifeline = this.#contract.messages[message]?.[end] ?? null;
      return lifeline === null || lifelinesNamed(this.#contract, event[end]).includes(lifeline);
    });
  }
}

const isTestedAlone = (argument: DrawnArgument): boolean =>
  argument.kind === 'constant' || (argument.kind === 'relation' && argument.to.names.length === 0);

const mayBeConstant = ({ kind, text }: DrawnArgument): boolean => kind !== 'name' || isFieldOrConstant(text);
