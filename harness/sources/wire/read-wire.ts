/** Cuts a record into the runs of one diagram, and finds the arrows of each. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { isFannedOut, type Contract } from '../../core/contract/index.ts';
import {
  WIRE_CLIENT,
  type WireClient,
  type WireFacts,
  type WireMessage,
  type WireScenario,
} from '../../core/trace/index.ts';
import { diagramOn, isOnRoute, isReply, repliesTo, type WireArrow, type WireDiagram } from './arrows.ts';
import { moveUnsureReplies } from './late-replies.ts';
import { Lessons } from './lessons.ts';
import { Links } from './owners.ts';
import { findReply } from './replies.ts';
import { findRequests } from './requests.ts';
import { findSyncs } from './syncs.ts';
import type { Context, Found, WireReading, WireRun } from './types.ts';

/** A word that may be an ID of the client's own making, such as `op-3fa2b1`. */
const TOKEN = /(?=[\w-]*[\d-])\w[\w-]{5,}/g;

const readings = new WeakMap<WireFacts, Map<Contract, WireReading>>();

/** The scenarios are read in order, so the first ones teach the kinds of message. */
export function readWire(contract: Contract, facts: WireFacts): WireReading {
  return readings.getOrInsert(facts, new Map()).getOrInsertComputed(contract, () => {
    const others = facts.contracts.filter(({ spec }) => spec !== contract.spec);
    const context = {
      diagram: diagramOn(contract, facts.nodes),
      rivals: others.flatMap((other) => diagramOn(other, facts.nodes).arrows),
      links: new Links(facts),
      lessons: new Lessons(),
    };
    const runs = facts.scenarios.flatMap((scenario) =>
      scenario.clients.flatMap((client) => runsOf(client, scenario, context)),
    );
    return { ...context, runs };
  });
}

/** The arrows that are no replies, by route, in the drawn order. */
const routesOf = ({ arrows }: WireDiagram): readonly (readonly [WireArrow, ...WireArrow[]])[] =>
  groupsOf(
    arrows.filter((arrow) => !isReply(arrow)),
    ({ message }) => `${message.from} ${message.to}`,
  );

const isFromClient = ({ senders }: WireArrow): boolean => senders.includes(WIRE_CLIENT);

function runsOf(client: WireClient, scenario: WireScenario, context: Context): readonly WireRun[] {
  const messages = context.links.of(client);
  const routes = routesOf(context.diagram);
  const ofClient = routes.filter(([first]) => isFromClient(first));
  const requests = ofClient
    .flatMap((arrows) => {
      const onRoute = messages.filter((message) => isOnRoute(message, arrows[0]));
      return findRequests(onRoute, arrows, { client, scenario }, context);
    })
    .sort((one, other) => one.message.readMs - other.message.readMs);
  const runs = (ofClient.length === 0 ? [[]] : cutRequests(requests, context)).map((found, ordinal) => {
    const id = ordinal === 0 ? client.id : `${client.id}.${ordinal + 1}`;
    return { id, ordinal, client, scenario, found, messages: [], errors: [], unusual: [] };
  });
  share(messages, runs);
  for (const run of runs) {
    findReplies([...run.found], run, context);
    for (const arrows of routes.filter((route) => !ofClient.includes(route))) findRoute(arrows, run, context);
    moveUnsureReplies(run, context);
    findSyncs(run, context);
  }
  return runs;
}

/** A further first arrow begins a run, unless it is a resend or is drawn in a loop. */
function cutRequests(requests: readonly Found[], { diagram, links }: Context): Found[][] {
  const own = diagram.arrows.filter(isFromClient);
  const isFirst = ({ message, most }: WireArrow): boolean =>
    most === 1 &&
    own.every((other) => other.message.index >= message.index || diagram.areBeside(other.message, message));
  const runs: Found[][] = [];
  for (const request of requests) {
    const last = runs.at(-1);
    const isSame = last?.[0]?.message.text === request.message.text;
    const isResend = request.message.form === 'binary' || (isSame && !links.isUsuallyRepeated(request.message));
    if (last === undefined || (isFirst(request.arrow) && !isResend)) runs.push([request]);
    else last.push(request);
  }
  return runs;
}

/** A message belongs to the latest run whose first request has one of its tokens alone, or else to the latest run. */
function share(messages: readonly WireMessage[], runs: readonly WireRun[]): void {
  const tokensOf = ({ found: [first] }: WireRun): readonly string[] => first?.message.text.match(TOKEN) ?? [];
  const all = runs.flatMap((run) => [...new Set(tokensOf(run))]);
  const hasToken = (run: WireRun, { text }: WireMessage): boolean =>
    tokensOf(run).some((token) => all.indexOf(token) === all.lastIndexOf(token) && text.includes(token));
  for (const message of messages) {
    const begun = runs.filter(({ found: [first] }) => (first?.message.readMs ?? 0) <= message.readMs);
    const named = message.to === WIRE_CLIENT ? undefined : begun.findLast((run) => hasToken(run, message));
    (named ?? begun.at(-1))?.messages.push(message);
  }
}

function findRoute(arrows: readonly [WireArrow, ...WireArrow[]], run: WireRun, context: Context): void {
  const taken = new Set(run.found.map(({ message }) => message.id));
  const open = arrows.filter((arrow) => !run.found.some((one) => one.arrow === arrow));
  const fits = roleTest(arrows[0], run, context.diagram);
  const onRoute = run.messages.filter((one) => isOnRoute(one, arrows[0]) && !taken.has(one.id) && fits(one));
  const requests = findRequests(onRoute, open, run, context);
  run.found.push(...requests);
  findReplies(requests, run, context);
}

/** A solid arrow back is the reply only if no request on its route can be it. */
function findReplies(requests: readonly Found[], run: WireRun, context: Context): void {
  const mayBeRequest = (arrow: WireArrow, { message: { connection } }: Found): boolean =>
    run.messages.some(
      (one) =>
        isOnRoute(one, arrow) && one.connection !== connection && one.runs !== undefined && one.status === undefined,
    );
  for (const call of requests.filter(({ message }) => message.form !== 'log')) {
    const arrows = repliesTo(call.arrow, context.diagram).filter((one) => isReply(one) || !mayBeRequest(one, call));
    findReply(call, arrows, run, context);
  }
}

/** With `roles`, a node is the participant that its first message of the run says, and one that no fan-out names is one node. */
function roleTest({ message: drawn }: WireArrow, { found }: WireRun, { contract, arrows }: WireDiagram) {
  const cast = found.flatMap(({ arrow, message }) => [
    { node: message.from, lifeline: arrow.message.from },
    { node: message.to, lifeline: arrow.message.to },
  ]);
  const isShared = (node: string, lifeline: number | null): boolean =>
    arrows.some(({ message, senders }) => message.from !== lifeline && senders.includes(node));
  const mayPlay = (node: string, lifeline: number | null): boolean => {
    const role = cast.find((one) => one.node === node);
    const isTaken = !isFannedOut(contract, lifeline ?? -1) && cast.some((one) => one.lifeline === lifeline);
    return role === undefined ? !(isTaken && isShared(node, lifeline)) : role.lifeline === lifeline;
  };
  return ({ from, to }: WireMessage): boolean => mayPlay(from, drawn.from) && mayPlay(to, drawn.to);
}
