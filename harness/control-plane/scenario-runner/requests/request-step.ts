/** The step that sends one request of the schema. */
import { oneOfRule, optional, type FieldRules } from '../field-rules.ts';
import {
  choicesOf,
  FIELDS,
  fieldsOf,
  keysOf,
  OPERATIONS,
  OPTIONS,
  RESOURCES,
  type Choice,
  type FieldName,
  type OptionName,
  type Resource,
  type Verb,
} from './schema.ts';

export type Values = { readonly [Name in FieldName]?: Choice };
type Options = { readonly [Name in OptionName]?: (typeof OPTIONS)[Name][number] };

/** A request may be invalid, or be for an object that does not exist. The model says how the API must reply. */
export interface RequestStep extends Values, Options {
  readonly do: 'request';
  readonly verb: Verb;
  readonly resource: Resource;
  /** The object's name, or the index of a node. */
  readonly object: string | number;
  /** The request is for a pod or ReplicaSet of the workload `object`, if it has one. */
  readonly member?: true;
  /** The request goes to a second namespace. */
  readonly elsewhere?: true;
}

/** The rules for the keys of this step, which depend on its verb and its resource. */
export function requestRules(step: Readonly<Record<string, unknown>>, name: FieldRules[string]): FieldRules {
  const verb = keysOf(OPERATIONS).find((one) => one === step['verb']) ?? 'change';
  const resource = RESOURCES.find((one) => one === step['resource']) ?? 'pod';
  return {
    verb: oneOfRule(keysOf(OPERATIONS)),
    resource: oneOfRule(OPERATIONS[verb].resources),
    object: resource === 'node' ? oneOfRule([0, 1, 2]) : name,
    ...Object.fromEntries([
      ...fieldsOf(verb, resource).map((key) => [key, optional(oneOfRule(choicesOf(FIELDS[key])))] as const),
      ...OPERATIONS[verb].options.map((key) => [key, optional(oneOfRule(OPTIONS[key]))] as const),
    ]),
  };
}

/** The fields that the step sets. */
export const valuesIn = (step: RequestStep): readonly (readonly [FieldName, Choice])[] =>
  fieldsOf(step.verb, step.resource).flatMap((name) => (step[name] === undefined ? [] : [[name, step[name]] as const]));

export const hasRequests = (steps: readonly { readonly do: string }[]): boolean =>
  steps.some((step) => step.do === 'request');
