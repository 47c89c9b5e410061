import type { Place } from '../../diagram/index.ts';
import type { Order } from '../types.ts';

/** One YAML document that passed the schema. Read maps with user-chosen keys only through `Object.entries`. */
export interface BindingContent {
  readonly diagram?: string;
  readonly scenario?: string;
  readonly vocabulary?: 'kubernetes';
  readonly checked?: readonly string[];
  readonly order?: Order;
  readonly only?: string;
  readonly unordered?: readonly (readonly string[])[];
  readonly ordered?: readonly (readonly string[])[];
  readonly instance?: string | readonly string[];
  readonly parameters?: Readonly<Record<string, string | ParameterBinding>>;
  readonly participants?: Readonly<Record<string, SelectorBinding | readonly SelectorBinding[]>>;
  readonly groups?: Readonly<Record<string, GroupBinding | NonNullable<GroupBinding['members']>>>;
  readonly messages?: Readonly<Record<string, MessageBinding | readonly MessageBinding[]>>;
  readonly steps?: Readonly<Record<string, StepBinding>>;
  readonly concurrent?: readonly string[];
  readonly loops?: Readonly<Record<string, number | string | LoopBinding>>;
  readonly optional?: readonly string[];
  readonly guards?: Readonly<Record<string, string | { readonly reply: string; readonly of?: string }>>;
  readonly ends?: EventBinding;
  readonly exceptions?: Readonly<Record<string, ExceptionBinding>>;
  readonly within?: Readonly<Record<string, string>>;
  readonly forbid?: Readonly<Record<string, string | ForbidBinding>>;
  readonly since?: { readonly line: string };
  readonly runs?: 'sequential' | 'once';
  readonly join?: string | readonly string[];
  readonly entryStatus?: StatusBinding;
  readonly tests?: { readonly only?: readonly string[]; readonly except?: readonly string[] };
  readonly unawaited?: 'warn' | 'violate' | 'allow';
  readonly duplicates?: 'violate' | 'allow';
  readonly errors?: 'note' | 'violate';
  readonly retry?: number;
  readonly retryOn?: readonly number[];
  readonly exclusive?: boolean;
  readonly skew?: 0 | string;
  readonly closed?: boolean | 'writes';
  readonly accept?: Readonly<Record<string, string | readonly string[]>>;
}

interface ExceptionBinding {
  readonly after: readonly EventBinding[];
  readonly before?: readonly EventBinding[];
  readonly stop?: boolean;
  readonly omit?: readonly string[];
  readonly repeat?: readonly string[];
  readonly ignore?: readonly string[];
  readonly fail?: readonly number[];
}

export interface GroupBinding {
  readonly members?: readonly (string | number)[];
  readonly examples?: readonly string[];
  readonly until?: string | number;
  readonly by?: string;
  readonly size?: number;
  readonly per?: 'trace' | 'run';
}

export interface LoopBinding {
  readonly required?: boolean;
  readonly times?: number | string;
  readonly each?: string;
  readonly parallel?: boolean;
}

/** `From -> To: pattern`, or a pattern alone. */
export type EventBinding = string | { readonly match?: string; readonly when?: string };

/** The map form of an entry of `forbid`. */
export interface ForbidBinding extends Exclude<EventBinding, string> {
  readonly line?: string | readonly string[];
  readonly unlessDrawn?: boolean;
}

interface ParameterBinding {
  readonly example?: string;
  readonly from?: string;
  readonly same?: boolean;
}

export type SelectorBinding = string | { readonly is: string; readonly when: string };

export type PartBinding = string | { readonly match?: string; readonly when?: string };

/** A code, a class, a gRPC name, `OK` or `error`, or a list of them. */
export type StatusBinding = number | string | readonly (number | string)[];

export type MessageBinding = string | MessageDetails;

export interface MessageDetails {
  readonly drawn?: string;
  readonly match?: string;
  readonly line?: string | readonly string[];
  readonly or?: string;
  readonly when?: string;
  readonly fold?: readonly PartBinding[];
  readonly via?: string | readonly string[];
  readonly link?: string;
  readonly inside?: string | boolean;
  readonly times?: 1 | '0..1' | '1+' | '0+';
  readonly erratum?: string;
  readonly absent?: string;
  readonly unobservable?: string;
  readonly untested?: string;
  readonly call?: true;
  readonly reply?: boolean;
  readonly status?: StatusBinding;
  readonly lost?: boolean;
  readonly idempotent?: boolean;
  readonly mayFail?: string;
  readonly retry?: number;
  readonly retryOn?: readonly number[];
}

export type StepBinding = readonly ShownMessage[] | StepDetails;

/** One message of a step: a map with a single entry, from `From -> To` to the pattern. */
export type ShownMessage = Readonly<Record<string, MessageBinding>>;

export interface StepDetails {
  readonly drawn?: string;
  readonly absent?: string;
  readonly unobservable?: string;
  readonly while?: number;
  readonly standing?: string;
  readonly show?: readonly ShownMessage[];
}

/** The source locations of a YAML value and its key. */
export interface Spot {
  readonly key: Place | null;
  readonly value: Place;
  /**
   * If the string is written verbatim on one line, the columns between `value` and its first character: 1 after a
   * quote, else 0.
   */
  readonly lead: number | null;
}

/** A parsed binding with its source locations. */
export interface Binding {
  readonly file: string;
  readonly at: Place;
  readonly content: BindingContent;
  /** By JSON pointer (`/messages/create Pod/when`). */
  readonly spots: ReadonlyMap<string, Spot>;
}

export type Path = readonly (string | number)[];

export const pointerOf = (path: Path): string =>
  path.map((part) => `/${String(part).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

/** Like `Array.isArray`, but also narrows readonly arrays. */
export const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
