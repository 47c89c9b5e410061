/** Keeps a request with a wrong ID from being assigned by time, which would hide the fault. */
import type { ValueTest } from './by-time.ts';
import type { Group, Link } from './by-value.ts';
import type { RequestSummary, Step } from './types.ts';

/** A parameter, header or body field of one step, and the fields that repeat its value within a run. */
interface Field {
  readonly step: Step;
  readonly partners: Set<Field>;
}

/** Tests on the values that a group has in the fields that join runs. */
export interface JoiningFields {
  /** The group has a value of its own where it should repeat that of a required step, so it is part of no other run. */
  readonly isStray: (group: Group) => boolean;
  /** False if the run and the part have different values in two fields that are equal in other runs. */
  readonly accepts: ValueTest;
}

/** Learns from the values that joined groups which fields must be equal. The items of a loop differ, and are left out. */
export function joiningFieldsOf(groups: readonly Group[], shared: readonly Link[]): JoiningFields {
  const fields = new Map<Step, Map<string, Field>>();
  const fieldOf = (step: Step, name: string): Field =>
    fields
      .getOrInsertComputed(step, () => new Map<string, Field>())
      .getOrInsertComputed(name, () => ({ step, partners: new Set() }));
  // A shared value still ties fields together if it is a placeholder, or is issued above all of its uses.
  const sharedKeys = shared.filter(({ value, issuer, isListed, requests }) => {
    const last = isListed ? Infinity : (issuer?.steps[0]?.last ?? Infinity);
    return (
      value.key !== undefined ||
      (last < Infinity && requests.slice(1).every(({ steps }) => steps.every(({ first }) => first > last)))
    );
  });
  for (const { requests, value } of [...groups.flatMap(({ links }) => links), ...sharedKeys]) {
    const own = new Set(
      requests.flatMap(({ steps, values }) =>
        values.flatMap(({ text, name }) => (text === value.text ? steps.map((step) => fieldOf(step, name)) : [])),
      ),
    );
    if ([...own].some(({ step }) => step.max < Infinity))
      for (const field of own) for (const other of own) if (other.step !== field.step) field.partners.add(other);
  }
  const textsIn = (requests: readonly RequestSummary[]): Map<Field, Set<string>> => {
    const texts = new Map<Field, Set<string>>();
    for (const { steps, values } of requests)
      for (const { name, text } of values)
        for (const field of steps.flatMap((step) => fields.get(step)?.get(name) ?? []))
          if (field.partners.size > 0) texts.getOrInsertComputed(field, () => new Set()).add(text);
    return texts;
  };
  const common = new Set(shared.map(({ value }) => value.text));
  return {
    isStray: ({ requests, counts }) =>
      [...textsIn(requests)].some(
        ([{ partners }, texts]) =>
          [...partners].some(({ step }) => step.min > 0 && !counts.has(step)) &&
          ![...texts].some((text) => common.has(text)),
      ),
    accepts(run, part) {
      const ofPart = [...textsIn(part.requests)];
      const ofRun = textsIn(ofPart.length === 0 ? [] : run.requests);
      return ofPart.every(([{ partners }, texts]) =>
        [...partners].every((other) => [...texts].some((text) => ofRun.get(other)?.has(text) !== false)),
      );
    },
  };
}
