/** Finds the runs of a diagram about any kind of object. A run is one change of an object, with all that it owns. */
import { groupBy } from '../../../core/base/collections/index.ts';
import type { Amounts, SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Flow } from '../../../core/contract/index.ts';
import type { RunInput } from '../../../core/source.ts';
import { claimsOf, objectsOf, type Claims, type Strays } from './claims.ts';
import { excusesOf, presentIn } from './excuses.ts';
import { familiesOf, type Candidate, type Families } from './families.ts';
import { withNamedObjects } from './names.ts';
import { insteadOf, notesOf } from './notes.ts';
import { did, hasTooManyOwners, lineageOf, objectRequestsOf, OWNERS_MAX, type ApiObject } from './objects.ts';
import { passesOf, startedPasses } from './periods.ts';
import { eventsOfRun } from './run-events.ts';
import { splitBySibling } from './siblings.ts';

/** The order of the requests plays no part here, except that each change of an object begins a new period. */
export function findOwnerRuns(flow: Flow, { contract, events, matched, isComplete }: RunInput): readonly SourceRun[] {
  const byIndex = objectRequestsOf(events);
  const requests = byIndex.filter((one) => one !== undefined);
  const nested = requests.find(({ object }) => hasTooManyOwners(object));
  if (nested !== undefined) return [runPastLimit(nested.object)];
  const candidates = matched.flatMap((one): Candidate[] => {
    const request = byIndex[one.index];
    return request === undefined ? [] : one.messages.map((message) => ({ matched: one, message, ...request }));
  });
  const objects = [...new Set(requests.flatMap(({ object }) => lineageOf(object)))];
  const families = withNamedObjects(familiesOf(candidates, flow, objects), flow);
  const strays = straysOf(families);
  const possible = [...families].flatMap(([root, own]) => (root === undefined ? [] : passesOf(root, own, flow)));
  const passes = startedPasses(possible, flow);
  const runs = passes.flatMap((pass) => {
    const all = claimsOf(pass, flow, strays);
    const amounts = amountsOf(all, flow, strays);
    return splitBySibling(all, flow).map((claims) => ({ claims, amounts, ...pass }));
  });
  const reached = new Set(runs.flatMap(presentIn));
  const replies = new Map(matched.map((one) => [one.sourced.event.replyTo, one]));
  const describe = insteadOf(requests, flow);
  return runs.map((run): SourceRun => {
    const absent = excusesOf(run, contract, flow, reached);
    return {
      key: keyOf(run.root),
      events: eventsOfRun(contract, run.claims, replies),
      excuses: absent.excuses,
      amounts: run.amounts,
      insteadOf: ({ index }) => describe(run.root, index),
      notes: notesOf(contract, run.claims, passes.length > 1 ? strays : new Map()),
      interruption: absent.isComplete ? undefined : UNREACHED,
      isComplete: isComplete && absent.isComplete,
    };
  });
}

const runPastLimit = (object: ApiObject): SourceRun => ({
  key: keyOf(object),
  events: [],
  excuses: new Map(),
  isComplete: false,
  limit: `${OWNERS_MAX} levels of owners above one object`,
});

const UNREACHED =
  'its object was changed or deleted first, and no other run has that request; make a test wait for it, or correct the diagram';

/** If some objects of an arrow show their owner, the others are not meant. */
function straysOf(families: Families): Strays {
  const strays = groupBy(
    (families.get(undefined) ?? []).filter((one) => !did(one, 'failed') || did(one, 'needless')),
    ({ message }) => message,
  );
  const owned = [...families].flatMap(([root, own]) => (root === undefined ? [] : own));
  for (const { message } of owned) strays.delete(message);
  return strays;
}

function amountsOf(claims: Claims, { steps }: Flow, strays: Strays): ReadonlyMap<number, Amounts> {
  const counted = [...claims.entries()].filter(([message]) => steps[message]?.count !== undefined);
  return new Map(
    counted.map(([message, own]) => [
      message,
      strays.has(message) ? {} : { objects: objectsOf(own).map(({ name }) => name) },
    ]),
  );
}

const keyOf = ({ resource, kind = resource, namespace, name }: ApiObject): SourceRun['key'] =>
  new Map([[kind.toLowerCase(), [namespace, name].filter(Boolean).join('/')]]);
