/** Finds the runs of a diagram about any kind of object. A run is one change of an object, with all that it owns. */
import { isSecretName } from '../../../core/base/secrets/index.ts';
import type { Amounts, SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Flow } from '../../../core/contract/index.ts';
import type { RunInput } from '../../../core/source.ts';
import { allowForBodiless } from './bodiless.ts';
import { claimsOf, objectsOf, type Claims, type Strays } from './claims.ts';
import { excusesOf, presentIn } from './excuses.ts';
import { chooseRoots, familiesOf, type Candidate, type Families } from './families.ts';
import { leftoversOf, withSuccessors } from './leftovers.ts';
import { withNamedObjects } from './names.ts';
import { did, hasTooManyOwners, lineageOf, objectRequestsOf, OWNERS_MAX, type ApiObject } from './objects.ts';
import { passesOf, startedPasses } from './periods.ts';
import { isCalledByTests, withReconciles } from './reconciles.ts';
import { eventsOfRun } from './run-events.ts';
import { textsOf } from './run-texts.ts';
import { splitBySibling } from './siblings.ts';
import { activityOf } from './silence.ts';

/** The order of the requests plays no part here, except that each change of an object begins a new period. */
export function findOwnerRuns(flow: Flow, input: RunInput): readonly SourceRun[] {
  const { contract, events, matched, isComplete } = input;
  const byIndex = objectRequestsOf(events);
  const requests = byIndex.flat();
  const nested = requests.find(({ object }) => hasTooManyOwners(object));
  if (nested !== undefined) return [runPastLimit(nested.object)];
  const candidates = matched.flatMap((one) =>
    (byIndex[one.index] ?? []).flatMap((request) =>
      one.messages.map((message): Candidate => ({ matched: one, message, ...request })),
    ),
  );
  const objects = [...new Set(requests.flatMap(({ object }) => lineageOf(object)))];
  const byOwner = withSuccessors(chooseRoots(candidates, flow, objects));
  const isCalled = isCalledByTests(requests, byOwner, flow);
  const rootOf = isCalled ? withReconciles(byOwner, requests, flow) : byOwner;
  const families = withNamedObjects(familiesOf(candidates, rootOf), flow);
  const strays = straysOf(families);
  const possible = [...families].flatMap(([root, own]) => (root === undefined ? [] : passesOf(root, own, flow)));
  const started = startedPasses(possible, flow);
  const passes = started.map((pass) => ({ all: claimsOf(pass, flow, strays, started.length > 1), ...pass }));
  const bodiless = Map.groupBy(
    requests.filter((one) => did(one, 'bodiless')),
    rootOf,
  );
  const runs = passes.flatMap((pass) => {
    const { claims: all, ...gaps } = allowForBodiless(pass.all, bodiless.get(pass.root) ?? [], flow);
    const amounts = amountsOf(all, flow, strays);
    return splitBySibling(all, flow).map((claims) => ({ claims, amounts, ...gaps, ...pass }));
  });
  const surroundings = {
    reached: new Set(runs.flatMap(presentIn)),
    leftovers: leftoversOf(families),
    activity: activityOf(requests, candidates, isCalled, flow),
  };
  const replies = new Map(matched.map((one) => [one.sourced.event.replyTo, one]));
  const texts = textsOf({ input, flow, requests, rootOf, strays, passes });
  return runs.map((run): SourceRun => {
    const { excuses, interruption, unreached } = excusesOf(run, contract, flow, surroundings);
    return {
      key: keyOf(run.root),
      events: eventsOfRun(contract, run.claims, replies),
      excuses,
      amounts: run.amounts,
      ...texts(run),
      unreached,
      interruption,
      isComplete: isComplete && interruption === undefined,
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

/** If some objects of an arrow show their owner, the others are not meant, unless their request could not show one. */
function straysOf(families: Families): Strays {
  const owned = new Set(
    [...families].flatMap(([root, own]) => (root === undefined ? [] : own.map(({ message }) => message))),
  );
  const strays = (families.get(undefined) ?? [])
    .filter((one) => !did(one, 'failed') || did(one, 'needless'))
    .filter((one) => !owned.has(one.message) || did(one, 'bodiless', 'empty'));
  return Map.groupBy(strays, ({ message }) => message);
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

/** A key such as `externalsecret` would be masked, but this is only the name of one. */
function keyOf({ resource, kind = resource, namespace, name }: ApiObject): SourceRun['key'] {
  const key = kind.toLowerCase();
  return new Map([[isSecretName(key) ? `${key}.name` : key, [namespace, name].filter(Boolean).join('/')]]);
}
