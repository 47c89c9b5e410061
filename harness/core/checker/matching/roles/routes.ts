/** Lists which nodes exchange the texts of which arrows, whatever the nodes are called. */
import { foldValueName, splitCall, type Contract, type ContractMessage } from '../../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../trace/index.ts';
import { BoundedMap } from '../../base/bounded-map.ts';
import { contentOf, messageContentOf } from '../content.ts';
import { perContract } from '../per-contract.ts';

/** Some event from one node to another has the text of these messages. */
export interface Route {
  readonly from: string;
  readonly to: string;
  readonly messages: readonly ContractMessage[];
}

const LABELS_CACHED_MAX = 10_000;

/** The distinct routes, in the order of their first events. */
export function routesIn(contract: Contract, events: readonly SourcedEvent[]): Route[] {
  const byKey = new Map<string, TraceEvent>();
  for (const { event } of events) byKey.getOrInsertComputed(routeKeyOf(contract, event), () => event);
  const examples = [...byKey.values()];
  const directions = new Set(examples.map(({ from, to }) => `${from}\n${to}`));
  return examples.map((event) => {
    const { from, to } = event;
    const messages = messagesWithText(contract, event).filter((one) => (one.from === one.to) === (from === to));
    // An undrawn request may get a drawn `ok` too, so a reply counts only if its request went elsewhere, as a broadcast does.
    const isMereReply = messages.every(({ kind }) => kind === 'reply') && directions.has(`${to}\n${from}`);
    return { from, to, messages: isMereReply ? [] : messages };
  });
}

/** Events with equal keys are on one route, so a large trace keeps one example for each key. */
export const routeKeyOf = (contract: Contract, event: TraceEvent): string =>
  `${event.from}\n${event.to}\n${textsOf(contract)(event).key}`;

/** The messages whose text an event has, whatever its ends and arguments. */
export const messagesWithText = (contract: Contract, event: TraceEvent): readonly ContractMessage[] =>
  textsOf(contract)(event).messages;

interface Texts {
  readonly messages: readonly ContractMessage[];
  readonly key: string;
}

const textsOf = perContract((contract): ((event: TraceEvent) => Texts) => {
  const tests = contract.messages
    .filter(({ entry }) => entry === undefined)
    .map((message) => ({ message, hasText: textTestOf(contract, message) }));
  const find = (event: TraceEvent): Texts => {
    const messages = tests.filter(({ hasText }) => hasText(event)).map(({ message }) => message);
    return { messages, key: messages.map(({ index }) => index).join() };
  };
  if (contract.messages.some(({ match }) => (match.when ?? match.template) !== undefined)) return find;
  const byLabel = new BoundedMap<Texts>(LABELS_CACHED_MAX);
  // A span has further labels.
  return (event) =>
    event.span === undefined ? byLabel.getOrInsertComputed(event.label, () => find(event)) : find(event);
});

const typeOf = (text: string): string => foldValueName(splitCall(text)?.type ?? text);

/** The arguments do not matter here: a node that gets a wrong value still has its role. */
function textTestOf(contract: Contract, { kind, match, drawn }: ContractMessage): (event: TraceEvent) => boolean {
  const text = contract.drawn[drawn]?.text;
  // An arrow without a text would fit any event.
  if (!text) return () => false;
  const content = kind === 'reply' ? messageContentOf(match) : contentOf(match);
  const type = splitCall(text) && typeOf(text);
  return (event) => content(event) !== null || [type, match.stem].includes(typeOf(event.label));
}
