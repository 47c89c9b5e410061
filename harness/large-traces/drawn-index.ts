/** Reads an index as one diagram sees it: which members it has, which drawn texts it uses, and which of its plain events are replies. */
import type { Contract } from '../core/contract/index.ts';
import { drawnAsIn, sharedNamesOf } from '../core/checker/matching/drawn-kinds.ts';
import { memberValuesOf, needsRoutes, withMembers } from '../core/checker/matching/members.ts';
import { dependsOnTexts, textsUsedBy, withUsedTexts } from '../core/checker/matching/used-texts.ts';
import type { DrawnAs, SourcedEvent, TraceEvent } from '../core/trace/index.ts';
import { SHAPE, withKinds, type TraceIndex } from './indexing/index.ts';
import { asTemplate, type Dispatch, type Template } from './partition/dispatch.ts';
import { routeKeyOf } from '../core/checker/matching/roles/index.ts';

export interface DrawnIndex {
  readonly index: TraceIndex;
  /** The contract with the members that the trace has, and the texts that it uses. */
  readonly contract: Contract;
  /** One event for each of those. */
  readonly examples: readonly SourcedEvent[];
  /** If roles were assumed, the events that show them. Their order matters. */
  readonly routes: readonly SourcedEvent[];
}

/** The counterpart of `withMembers`, `withUsedTexts` and `withDrawnKinds` for an index. It reads one event of each template. */
export function drawnIndex(given: Contract, recorded: TraceIndex, dispatch: Dispatch): DrawnIndex {
  const namers = eventsShowingNodes(given, recorded, dispatch);
  const drawn = withMembers(
    given,
    namers.map((event) => recorded.eventAt(event)),
  );
  const users = dependsOnTexts(drawn) ? eventsUsingTexts(drawn, recorded, dispatch) : [];
  const contract = withUsedTexts(
    drawn,
    users.map((event) => recorded.eventAt(event)),
  );
  const columns = sharedNamesOf(contract).map((name) =>
    recorded.columnOf(contract.parameters.find((one) => one.name === name)?.from ?? ''),
  );
  const index = withKinds(recorded, { drawnAs: byTemplate(drawnAsIn(contract), dispatch), columns });
  return {
    index,
    contract,
    examples: [...users, ...((drawn.hasMembers ?? drawn.roles) === undefined ? [] : namers)].map((event) =>
      index.eventAt(event),
    ),
    routes: (drawn.roles === undefined ? [] : namers).map((event) => index.eventAt(event)),
  };
}

/** Asks `drawnAs` once for each template, and gives each event its own values. */
function byTemplate(
  drawnAs: (event: TraceEvent) => DrawnAs,
  dispatch: Dispatch,
): (event: TraceEvent, at: number) => DrawnAs {
  const known = new Map<Template, DrawnAs>();
  return (event, at) => {
    const template = dispatch.templateAt(at);
    if (template === undefined) return drawnAs(event);
    const drawn = known.getOrInsertComputed(template, () => drawnAs(asTemplate(event, template)));
    return { ...drawn, values: drawn.values.map((value) => value && dispatch.withValues(value, at)) };
  };
}

/** The events that `withMembers` needs. */
function eventsShowingNodes(contract: Contract, index: TraceIndex, dispatch: Dispatch): readonly number[] {
  const namers = eventsNamingNodes(contract, index, dispatch);
  if (
    !needsRoutes(
      contract,
      namers.map((event) => index.eventAt(event)),
    )
  )
    return namers;
  const byRoute = new Map<string, number>();
  for (const event of dispatch.examples)
    byRoute.getOrInsertComputed(routeKeyOf(contract, index.contentAt(event)), () => event);
  return [...new Set([...byRoute.values(), ...namers])];
}

/** For each name, and for each member that an attribute names, an event that has it. */
function eventsNamingNodes(contract: Contract, index: TraceIndex, { examples }: Dispatch): readonly number[] {
  const byName = new Map<number | string, number>();
  const hasExpression = contract.lifelines.some(({ group }) => group?.expression !== undefined);
  for (const event of examples) {
    const shape = index.shape.get(event);
    for (const end of [SHAPE.from, SHAPE.to]) byName.getOrInsertComputed(index.shapes.at(shape, end), () => event);
    if (hasExpression) byName.getOrInsertComputed(memberValuesOf(contract, index.contentAt(event)), () => event);
  }
  return [...new Set(byName.values())];
}

function eventsUsingTexts(contract: Contract, index: TraceIndex, { examples }: Dispatch): readonly number[] {
  const byUses = new Map<string, number>();
  for (const event of examples) {
    const uses = textsUsedBy(contract, index.contentAt(event)).join();
    if (uses !== '' && !byUses.has(uses)) byUses.set(uses, event);
  }
  return [...byUses.values()];
}
