/** Lists the mutants of a correct recording, and decides for each whether the diagram rules it out. */
import { mentionsError } from '../../../../core/base/words/index.ts';
import { arrowsOfEvents, check } from '../../../../checking/driver/index.ts';
import {
  messagesIn,
  nodesOf,
  printTemplate,
  printWords,
  type Contract,
  type ContractMessage,
  type StatusRule,
} from '../../../../core/contract/index.ts';
import {
  callsOf,
  drop,
  fail,
  operationsOf,
  repeat,
  replaceWord,
  swap,
  type Operation as Planted,
} from '../../../../authoring/strength/index.ts';
import { hasPath, type Token } from './token-paths.ts';
import type { SourcedEvent, Trace } from '../../../../core/trace/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';

export const MUTATIONS = ['drop', 'repeat', 'fail', 'change-id', 'change-target', 'move'] as const;

export interface Mutant {
  readonly kind: (typeof MUTATIONS)[number];
  /** The operation and its arrow, for a failure message. */
  readonly subject: string;
  /** The two swapped operations start less than 2 ms apart, which is below the resolution of the JavaScript SDK. */
  readonly isTooFine?: boolean;
  readonly isRuledOut: () => boolean;
  readonly events: () => readonly SourcedEvent[];
}

/** An operation that an arrow consumed in the correct run. */
interface Operation extends Planted {
  readonly label: string;
  /** Every arrow that it could match. */
  readonly arrows: readonly number[];
  readonly sender: string;
  /** The reply arrows that its reply could match. */
  readonly replies: readonly number[];
  /** Its sender later replies with an error, which `errors: violate` accepts as handling a failure. */
  readonly endsInError: boolean;
}

interface Run {
  readonly contract: Contract;
  readonly operations: readonly Operation[];
  readonly silent: ReadonlySet<number>;
  /**
   * Its events, plus those of a similar run, so that dropping a call does not remove that service from the trace
   * entirely.
   */
  readonly trace: Trace;
}

/** The runs of a recording, at most 100. The checker is used only to find the operations of these correct runs. */
export function runsOf(contract: Contract, trace: Trace): readonly Run[] {
  const { outcome, instances, arrows } = check(contract, trace, { timelines: true });
  if (outcome !== 'conforms') throw new Error(`The recording should conform, but its outcome is ${outcome}.`);
  const matches = arrowsOfEvents(contract, trace);
  const candidates = new Map(trace.events.map((sourced, at) => [sourced, matches[at] ?? []]));
  const silent = new Set(arrows.filter(({ status }) => status === 'unobservable').map(({ index }) => index));
  const listed = instances.filter(({ timeline }) => timeline !== undefined);
  const all = listed.map((instance) => callsOf(instance, trace.events));
  return listed.map((instance, at) => {
    const calls = all[at] ?? [];
    const similar = listed.findIndex(
      (other, index) => index !== at && Object.keys(instance.taken).every((arrow) => arrow in other.taken),
    );
    const traces = new Set([...calls, ...(all[similar] ?? [])].map(({ sourced }) => sourced.event.traceId));
    const own = { ...trace, events: trace.events.filter(({ event }) => traces.has(event.traceId)) };
    const operations = operationsOf({ trace: own, calls }).map((one) =>
      withArrows(contract, instance, one, candidates.get(one.sourced) ?? []),
    );
    return { contract, operations, silent, trace: own };
  });
}

function withArrows(
  contract: Contract,
  { timeline = [] }: InstanceVerdict,
  operation: Planted,
  candidates: readonly number[],
): Operation {
  const isReply = (arrow: number): boolean =>
    contract.messages.some(({ drawn, kind }) => drawn === arrow && kind === 'reply');
  const own = operation.sourced.event;
  const at = timeline.findIndex(({ arrow, event }) => arrow === operation.arrow && event.id?.startsWith(own.id ?? ''));
  const { id, label, from } = timeline[at]?.event ?? own;
  const arrows = [...new Set([operation.arrow, ...candidates.filter((one) => !isReply(one))])].sort();
  const reply = timeline.find(({ event }) => event.replyTo === id);
  const replies = repliesTo(contract, arrows).filter(({ match }) => allows(match.status, reply?.event.status));
  const drawn = [...new Set([...replies.map((one) => one.drawn), reply?.arrow ?? []].flat())].sort();
  const endsInError = timeline
    .slice(at)
    .some(({ event }) => event.kind === 'reply' && event.from === from && (event.status ?? 0) >= 400);
  return { ...operation, label, arrows, sender: from, replies: drawn, endsInError };
}

const repliesTo = ({ messages }: Contract, arrows: readonly number[]): readonly ContractMessage[] =>
  messages.filter(({ replyOf }) => arrows.includes(messages[replyOf ?? -1]?.drawn ?? -1));

function allows(rule: StatusRule | undefined, status: number | undefined): boolean {
  if (rule === undefined || status === undefined) return true;
  if (rule.kind === 'anyOf') return rule.rules.some((one) => allows(one, status));
  if (rule.kind === 'exact') return rule.status === status;
  if (rule.kind === 'class') return rule.hundreds === Math.floor(status / 100);
  return (rule.kind === 'error') === (status >= 400 || (status > 0 && status < 100));
}

/** Whether the diagram has a path with these operations. Those in `ordered` must come in that order. */
export function isAllowed(
  { contract, silent }: Run,
  operations: readonly Operation[],
  ordered: readonly Operation[] = [],
): boolean {
  const tokens: readonly Token[] = [
    ...operations.filter((one) => !ordered.includes(one)).map(({ arrows }) => ({ arrows })),
    ...ordered.map(({ arrows }) => ({ arrows, queue: 'ordered' })),
    ...operations
      .filter(({ replies }) => replies.length > 0)
      .map(({ replies }) => ({ arrows: replies, isOptional: true })),
  ];
  return hasPath(contract, tokens, silent);
}

/** One mutant of each kind for each operation that it applies to. */
export function mutantsOf(run: Run): readonly Mutant[] {
  const {
    contract,
    operations,
    trace: { events },
  } = run;
  return operations.flatMap((operation): readonly Mutant[] => {
    const { first, hops, subtree, label, arrow } = operation;
    const subject = `${label} (line ${contract.drawn[arrow]?.line}, event ${first.event.id})`;
    const [inside, outside] = [true, false].map((side) =>
      operations.filter((one) => subtree.has(one.sourced) === side),
    );
    const mutant = (kind: Mutant['kind'], isRuledOut: () => boolean, edit: Mutant['events']): Mutant => ({
      kind,
      subject,
      isRuledOut,
      events: edit,
    });
    // One event may stand for several arrows. It is mutated once.
    if (operations.find((one) => one.first === first) !== operation) return [];
    const failed = operations.map((one) => (one === operation ? asFailed(contract, one) : one));
    const [id, next] = [namedIdOf(run, operation), nextAfter(run, operation)];
    const target = targetOf(contract, operation);
    return [
      // Without its entry request, there is no run to check.
      ...(subtree.has(operations[0]?.sourced ?? first)
        ? []
        : [
            mutant(
              'drop',
              () => !isAllowed(run, outside ?? []),
              () => drop(events, first),
            ),
            mutant(
              'repeat',
              () => !isAllowed(run, [...operations, ...(inside ?? [])]),
              () => repeat(events, first),
            ),
          ]),
      mutant(
        'fail',
        () => !isAllowed(run, failed),
        () => fail(events, hops),
      ),
      ...(id === undefined
        ? []
        : [
            mutant(
              'change-id',
              () => id.isShared,
              () => replaceWord(events, hops, id.value, `${id.value}9`),
            ),
          ]),
      // Without its entry request, a run is another flow.
      ...(target === undefined || subtree.has(operations[0]?.sourced ?? first)
        ? []
        : [
            mutant(
              'change-target',
              () =>
                !isAllowed(
                  run,
                  operations.filter((one) => one !== operation),
                ),
              () => replaceWord(events, hops, target, 'elsewhere'),
            ),
          ]),
      ...(next === undefined
        ? []
        : [
            {
              ...mutant(
                'move',
                () => mustPrecede(run, operation, next),
                () => swap(events, first, next.first),
              ),
              isTooFine: areTied(first, next.first),
            },
          ]),
    ];
  });
}

/** A word of the operation's table, key, path or topic that each of its arrows draws or is bound to. */
function targetOf({ messages }: Contract, { label, arrows, sourced }: Operation): string | undefined {
  const kinds = Object.keys(sourced.event.attributes ?? {}).join();
  if (!/\b(?:db|messaging|http|url)\./u.test(kinds) || /\b(?:rpc|gen_ai|mcp|graphql|faas)\./u.test(kinds))
    return undefined;
  const patterns = messages
    .filter(({ drawn }) => arrows.includes(drawn))
    .map(({ match: { template, words, label: text } }) =>
      (template ? printTemplate(template) : words ? printWords(words) : (text ?? '')).replace(/\{.*?\}/gu, ''),
    );
  const words = label.replace(/^[A-Za-z]+ /u, '').match(/[A-Za-z_]{3,}/gu) ?? [];
  return words.findLast(
    (word) => word !== word.toUpperCase() && patterns.every((text) => text.split(/\W+/u).includes(word)),
  );
}

const areTied = ({ event: { time = 0 } }: SourcedEvent, { event: { time: next = 0 } }: SourcedEvent): boolean =>
  Number.isInteger(time) && Number.isInteger(next) && next - time < 2;

/** The arrows that remain for an operation once it has failed. */
function asFailed(contract: Contract, operation: Operation): Operation {
  const { drawn, messages } = contract;
  const errors = operation.endsInError ? undefined : contract.errors;
  // A solid arrow that matches a reply by its label has no status, so it also matches a failure.
  const solid = operation.replies.filter((arrow) => drawn[arrow]?.style === 'solid');
  const replies = repliesTo(contract, operation.arrows).filter((reply) =>
    reply.match.status === undefined
      ? errors !== 'violate' || mentionsError(drawn[reply.drawn]?.text ?? '')
      : [500, 13].some((status) => allows(reply.match.status, status)),
  );
  const mayFail = (arrow: number): boolean =>
    errors !== 'violate' ||
    drawn[arrow]?.from === drawn[arrow]?.to ||
    replies.some(({ replyOf }) => messages[replyOf ?? -1]?.drawn === arrow);
  return {
    ...operation,
    arrows: operation.arrows.filter(mayFail),
    replies: [...replies.map((reply) => reply.drawn), ...solid],
  };
}

/** The values that an operation has for the placeholders of its arrow, other than the generic `{id}`. */
function idsOf({ drawn }: Contract, { arrow, label }: Operation): readonly (readonly [string, string])[] {
  const text = drawn[arrow]?.text ?? '';
  return [...text.matchAll(/([\w-]+[/:])\{(?!id\})(\w+)\}/gu)].flatMap(([, prefix = '', name = '']) => {
    const value = new RegExp(`${prefix}([^/\\s?]+)`, 'u').exec(label)?.[1];
    return value === undefined ? [] : [[name, value] as const];
  });
}

/** The operation's value for a placeholder other than `{id}`, and whether another arrow has that placeholder and value. */
function namedIdOf(
  { contract, operations }: Run,
  operation: Operation,
): { value: string; isShared: boolean } | undefined {
  const others = operations
    .filter(({ arrow }) => arrow !== operation.arrow)
    .flatMap((one) => idsOf(contract, one).map(String));
  const ids = idsOf(contract, operation).map((id) => ({ value: id[1], isShared: others.includes(String(id)) }));
  return ids.find(({ isShared }) => isShared) ?? ids[0];
}

/** The operations that one participant started for one request, in their order. */
function siblingsOf({ operations }: Run, operation: Operation): readonly Operation[] {
  const callerOf = ({ first }: Operation): Operation | undefined =>
    operations.findLast((other) => other.first !== first && other.subtree.has(first));
  const caller = callerOf(operation);
  const siblings = operations.filter((one) => one.sender === operation.sender && one.sourced.event.point !== 'receive');
  return caller === undefined ? [] : siblings.filter((one) => callerOf(one) === caller);
}

function nextAfter(run: Run, operation: Operation): Operation | undefined {
  const siblings = siblingsOf(run, operation);
  const next = siblings.includes(operation) ? siblings[siblings.indexOf(operation) + 1] : undefined;
  return next?.first === operation.first ? undefined : next;
}

function mustPrecede(run: Run, first: Operation, second: Operation): boolean {
  const { term, messages, unordered } = run.contract;
  const parallel = nodesOf(term).filter(
    (node) => node.kind === 'par' || (node.kind === 'loop' && (node.parallel ?? node.each) !== undefined),
  );
  const groups = [...parallel.map(messagesIn), ...unordered].map((group) =>
    group.map((message) => messages[message]?.drawn),
  );
  const areConcurrent = (one: Operation, other: Operation): boolean =>
    groups.some((group) => [one, other].every(({ arrows }) => arrows.some((arrow) => group.includes(arrow))));
  if (areConcurrent(first, second)) return false;
  const ordered = siblingsOf(run, first).filter((one) => one === first || one === second || !areConcurrent(one, one));
  const swapped = ordered.map((one) => (one === first ? second : one === second ? first : one));
  return isAllowed(run, run.operations, ordered) && !isAllowed(run, run.operations, swapped);
}
