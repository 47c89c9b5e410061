import { describeRule, callsOfReply } from '../../core/contract/index.ts';
import { overtakenPairs } from '../../core/contract/ordering/overtaking.ts';
import { forbiddenRule } from '../../core/contract/patterns/event-pattern.ts';
import { printWords } from '../../core/contract/patterns/label-words.ts';
import { foldName } from '../../core/contract/patterns/names.ts';
import { printStatusRule } from '../../core/contract/patterns/status-rule.ts';
import { printTemplate } from '../../core/contract/patterns/template.ts';
import type {
  Contract,
  ContractMessage,
  ContractNote,
  EventPattern,
  FrameField,
  Lifeline,
  Matcher,
  Selector,
  StatusRule,
} from '../../core/contract/types.ts';
import { clean, lineName, lineNames, lineOf, messagesIn, nodesOf, placeName } from '../../core/contract/walk-term.ts';
import {
  conditionText,
  guardLines,
  lastAttemptLines,
  retryLoopLines,
  untiedText,
} from '../../core/contract/explain-branches.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { exceptionLines } from './explain-exceptions.ts';
import { replicaLines } from './explain-replicas.ts';
import { textSections } from './explain-texts.ts';
import { flowLines, readingLines } from './explain-vocabulary.ts';
import { repetitions, structuredLines } from './explain-structure.ts';
import {
  guessedPlaceholders,
  indistinctBranches,
  loopsForEach,
  runawayLoops,
  unorderedNeighbours,
} from './unenforced.ts';

/**
 * Describes a contract as text: its matchers, its order, its declared differences, and what it does not check. With the
 * `diagram`, it also lists the notes.
 */
export function explainContract(contract: Contract, diagram?: Diagram): string {
  const { spec, binding } = contract;
  const sections: readonly (readonly [string, readonly string[]])[] = [
    ['participants', contract.lifelines.map(participantLine)],
    ['instance', flowLines(contract) ?? instanceLines(contract)],
    ['read with the Kubernetes vocabulary, for the trace of a control plane', readingLines(contract)],
    ['messages', drawnLines(contract)],
    ['replicas', replicaLines(contract)],
    ['placeholders', placeholderLines(contract)],
    ['order', orderLines(contract)],
    ['declared differences', contract.notes.map((note) => noteLine(contract, note))],
    ['concurrent loops', concurrentLines(contract)],
    ['other rules', ruleLines(contract)],
    ...textSections(contract, diagram),
    ['adjacent arrows whose order is not checked', unorderedNeighbours(contract)],
    ['branches with the same first message', indistinctBranches(contract)],
    ['loops without back pressure', runawayLoops(contract)],
    ['guessed', [...guessedPlaceholders(contract), ...loopsForEach(contract)]],
  ];
  const source = binding === null ? 'without a binding' : `bound by ${clean(binding)}`;
  return [
    `${clean(spec.name)} (${clean(spec.file)}), ${source}`,
    ...sections
      .filter(([, lines]) => lines.length > 0)
      .flatMap(([title, lines]) => ['', `${title}:`, ...lines.map((line) => `  ${line}`)]),
    '',
  ].join('\n');
}

const participantLine = ({ id, label, traced }: Lifeline): string => {
  const name = foldName(id) === foldName(label) ? clean(label) : `${clean(label)} (${clean(id)})`;
  return `${name}: traced as ${selectorsText(traced)}`;
};

const selectorsText = (selectors: readonly Selector[]): string =>
  selectors
    .map(({ name, when }) => (when === undefined ? clean(name) : `${clean(name)} when ${clean(when)}`))
    .join(' or ');

function instanceLines(contract: Contract): string[] {
  const { key, join, parameters, only, closed, closedToWrites, binding, entryStatus } = contract;
  const lines = parameters.map(({ name, example, from, guessed }) => {
    const drawn = example === undefined ? '' : `, drawn as ${clean(example)}`;
    const found = from === undefined ? ', captured by a pattern' : `, read from ${clean(from)}`;
    return `${clean(name)}${drawn}${found}${guessed && example !== undefined ? ' (guessed from the diagram)' : ''}`;
  });
  const named =
    key.length === 0
      ? join === undefined
        ? 'no key: one instance per trace ID, or a single instance without trace IDs'
        : `one instance per run, whose requests are joined by ${join.map(clean).join(', ')}`
      : `one instance per ${key.map(clean).join(', ')}`;
  return [
    ...lines,
    named,
    ...(binding === null && key.length > 0
      ? ['if the diagram is one request and events have trace IDs, the trace ID is used instead']
      : []),
    ...(entryStatus === undefined ? [] : [`requests are ignored unless they return ${statusText(entryStatus)}`]),
    ...(only === undefined ? [] : [`events are ignored unless ${clean(only)}`]),
    ...(closed ? ['closed: an unmatched event between participants of the diagram is a violation'] : []),
    ...(closedToWrites ? ['closed: an unmatched write between participants of the diagram is a violation'] : []),
  ];
}

function placeholderLines(contract: Contract): string[] {
  return (contract.placeholders ?? []).map(({ name, loop, uses }) => {
    const lines = [...new Set(uses.map(({ message }) => lineName(contract, message)))].join(', ');
    const scope = loop === null ? 'run' : `iteration of the loop in ${placeName(contract, contract.fragments?.[loop])}`;
    const where = uses.every(({ field }) => field !== undefined) ? ', in stream messages' : '';
    return `{${clean(name)}} has one value per ${scope}${where}: ${lines}; to allow different values, set parameters: { ${clean(name)}: { same: false } }`;
  });
}

function drawnLines(contract: Contract): string[] {
  const byArrow = contract.drawn.map((): ContractMessage[] => []);
  for (const message of contract.messages) if (message.entry === undefined) byArrow[message.drawn]?.push(message);
  const often = repetitions(contract);
  return structuredLines(contract, (drawn) => {
    const arrow = contract.drawn[drawn];
    const text = arrow?.text ?? '';
    const head = `${placeName(contract, arrow)}  ${text.trim() === '' ? '(no text)' : clean(text)}`;
    const messages = byArrow[drawn] ?? [];
    if (messages.length === 0) return [`${head}: no message`];
    return messages.map((message) => {
      const times = often.get(message.index);
      return `${head}: ${messageText(contract, message)}${times === undefined ? '' : `, ${times}`}`;
    });
  });
}

/** Describes the rules other than ordering, such as guards, time limits and forbidden messages. */
function ruleLines(contract: Contract): string[] {
  const { guards = [], forbidden = [], lifetimes = [], gaps = [], inlined = [], lifelines } = contract;
  const linesOf = (messages: readonly number[]): string => lineNames(contract, messages);
  const messages = contract.messages.filter(({ entry }) => entry === undefined);
  return [
    ...guards.flatMap((guard) => guardLines(contract, guard)),
    ...(contract.untied ?? []).map((untied) => untiedText(contract, untied)),
    ...lastAttemptLines(contract),
    ...retryLoopLines(contract),
    ...nodesOf(contract.term).flatMap((node) =>
      node.kind === 'loop' && node.each !== undefined
        ? [`the loop of ${linesOf(messagesIn(node).slice(0, 1))} iterates separately for each ${clean(node.each)}`]
        : [],
    ),
    ...(contract.rules ?? []).map((rule) => `"${clean(rule.text)}": ${clean(describeRule(contract, rule))}`),
    ...(contract.unreadRules ?? [])
      .filter(({ mayBeRead }) => mayBeRead === undefined)
      .map(({ text, advice }) => `"${clean(text)}" is not read as a rule: ${clean(advice)}`),
    ...forbidden.map((rule) => `"${clean(rule.name)}" ${forbiddenRule(rule)}: ${patternText(contract, rule)}`),
    ...(contract.ends === undefined ? [] : [`an instance ends at ${patternText(contract, contract.ends)}`]),
    ...exceptionLines(contract, (pattern) => patternText(contract, pattern)),
    ...(contract.runs === 'once' ? ['an instance runs through the diagram only once'] : []),
    ...(contract.errors === 'violate'
      ? ['a failed call, send or consumer is a violation unless the diagram draws or handles the error']
      : []),
    ...(contract.unawaited === undefined
      ? []
      : [
          `replying while a call without a reply arrow is open is ${contract.unawaited === 'allow' ? 'allowed' : 'a violation'}`,
        ]),
    ...messages.flatMap(({ index, idempotent }) =>
      idempotent === undefined ? [] : `a retry may repeat the write of ${linesOf([index])}`,
    ),
    ...messages.flatMap(({ index, mayFail }) =>
      mayFail === undefined ? [] : `under fuzz, the call of ${linesOf([index])} may fail: ${clean(mayFail)}`,
    ),
    ...messages.flatMap(({ index, retry }) => {
      if (retry === undefined) return [];
      return `${linesOf([index])} may be retried ${retry.max} times, after no reply or status ${retry.on.join(', ')}`;
    }),
    ...lifetimes.map(({ lifeline, created, destroyed }) => {
      const name = clean(lifelines[lifeline]?.label ?? '');
      const from = created === null ? '' : ` from ${linesOf([created])} on`;
      return `${name} exists${from}${destroyed === null ? '' : ` until ${linesOf([destroyed])}`}`;
    }),
    ...inlined.map(
      ({ text, name, from, arrows, ...at }) =>
        `${placeName(contract, at)} refers to ${clean(text)}: ${clean(name)} (${clean(from)}) is included, ${arrows} arrows; this binding applies to them`,
    ),
    ...gaps.map(
      ({ text, ...at }) =>
        `${placeName(contract, at)} refers to ${clean(text)}: not among the diagrams, so not checked`,
    ),
  ];
}

function patternText(contract: Contract, { from, to, isReply, match }: EventPattern): string {
  const shaft = isReply === true ? '-->' : '->';
  const ends = from === null || to === null ? [] : [`${selectorsText(from)} ${shaft} ${selectorsText(to)}`];
  return [...ends, ...matcherTexts(contract, match)].join(', ');
}

function messageText(contract: Contract, message: ContractMessage): string {
  const { from, to, kind, match, replyOf } = message;
  const shaft = kind === 'reply' ? '-->' : '->';
  const ends = `${endName(contract, from)} ${shaft} ${endName(contract, to)}`;
  const what = kind === 'send' ? sendText(contract, match) : kind;
  const answers =
    replyOf === undefined
      ? ''
      : ` to ${callsOfReply(message)
          .map((call) => lineName(contract, call))
          .join(' or ')}`;
  const receipt = { owed: [], free: ['may be lost'], never: ['must not be received'] }[message.receipt ?? 'owed'];
  return [`${ends}, ${what}${answers}`, ...receipt, ...matcherTexts(contract, match)].join(', ');
}

function sendText(contract: Contract, { orReply }: Matcher): string {
  if (orReply === undefined) return 'call or message';
  const calls = [...new Set((orReply.calls ?? []).map((call) => lineName(contract, call)))];
  const status = orReply.status === undefined ? '' : ` with ${statusText(orReply.status)}`;
  return `call, message or reply${calls.length === 0 ? '' : ` to ${calls.join(' or ')}`}${status}`;
}

const endName = ({ lifelines }: Contract, end: number | null): string =>
  end === null ? '(not drawn)' : clean(lifelines[end]?.label ?? '');

const fieldText = ({ path, values }: FrameField): string =>
  `body${path}${values === undefined ? '' : ` = ${values.map((value) => JSON.stringify(value)).join(' or ')}`}`;

function matcherTexts(contract: Contract, match: Matcher): string[] {
  const texts: string[] = [];
  if (match.template !== undefined) texts.push(clean(printTemplate(match.template)));
  if (match.frame !== undefined)
    texts.push(`as a stream message with ${clean(match.frame.fields.map(fieldText).join(' and '))}`);
  if (match.words !== undefined) texts.push(`labelled "${clean(printWords(match.words))}"`);
  if (match.label !== undefined) texts.push(`labelled "${clean(match.label)}"`);
  if (/^\W*(?:SELECT|INSERT|UPDATE|DELETE|WITH)\b.*\bJOIN \w/u.test(match.label ?? printWords(match.words ?? [])))
    texts.push('a query must also read the joined tables');
  if (match.or !== undefined)
    texts.push(`or ${matcherTexts(contract, { ...match.or, inside: { kind: 'free' } }).join(', ')}`);
  if (match.when !== undefined) texts.push(`when ${clean(match.when)}`);
  if (match.status !== undefined) texts.push(statusText(match.status));
  if (match.httpStatus !== undefined) texts.push(`status ${match.httpStatus} if it is an HTTP reply`);
  if (match.branch !== undefined) texts.push(conditionText(match.branch));
  if (match.via !== undefined) {
    const relays = match.via.relays.map(selectorsText).join(', ');
    texts.push(
      `relayed by ${relays}, hops linked by ${clean(match.via.link)}${match.via.isOptional ? ', or sent directly' : ''}`,
    );
  }
  if (match.inside.kind === 'message') texts.push(`caused by ${lineName(contract, match.inside.message)}`);
  if (match.inside.kind === 'caller' && match.inside.call !== null)
    texts.push(`nested in ${lineName(contract, match.inside.call)}`);
  return texts;
}

function statusText(rule: StatusRule): string {
  switch (rule.kind) {
    case 'exact':
    case 'class':
      return `status ${printStatusRule(rule)}`;
    case 'success':
    case 'error':
      return `any ${rule.kind} status`;
    case 'anyOf':
      return rule.rules.map(statusText).join(' or ');
  }
}

const ORDERS = {
  strict: 'strict: every message must follow all messages above it',
  lifeline: 'lifeline: each participant sends and receives in the order of its lifeline; nothing else is ordered',
  causal: 'causal: a participant must receive the messages above a send before making it',
} as const;

function orderLines(contract: Contract): string[] {
  const pairText = ([one, other]: readonly [number, number]): string =>
    `${lineName(contract, one)} before ${lineName(contract, other)}`;
  const bridged = [...new Set(contract.bridged.map(pairText))];
  const ordered = [...new Set((contract.ordered ?? []).map(pairText))];
  return [
    ORDERS[contract.order],
    ...bridged.map(
      (pair) => `${pair}, ${contract.flow ? 'as steps in the life of one pod' : 'implied by an unobservable message'}`,
    ),
    ...ordered.map((pair) => `${pair}, required by the binding`),
    ...overtakingLines(contract),
  ];
}

/** Describes the messages that overtake each other, and the trace fields needed to check them. */
function overtakingLines(contract: Contract): string[] {
  const lines = overtakenPairs(contract).map(([one, other, isOvertaken]) => {
    const [first, second] = [lineName(contract, one), lineName(contract, other)];
    return isOvertaken
      ? `${second} overtakes ${first}: it is sent later and received earlier`
      : `${first} is still in flight when ${second} is sent`;
  });
  return lines.length === 0
    ? []
    : [...new Set(lines), 'an overtaken message needs both seq and receivedSeq in the trace'];
}

function noteLine(contract: Contract, note: ContractNote): string {
  const { drawn } = contract;
  const arrow = drawn[note.drawn];
  const head = `${placeName(contract, arrow)}  ${note.kind}  ${clean(arrow?.text ?? '')}: ${clean(note.reason)}`;
  if (note.kind !== 'unordered') return head;
  return `${head} (before ${note.others.map((other) => placeName(contract, drawn[other])).join(', ')})`;
}

/** Loops that run concurrently, by the lines that their messages span. */
function concurrentLines(contract: Contract): string[] {
  return nodesOf(contract.term).flatMap((node) => {
    if (node.kind !== 'concurrent') return [];
    const spans = node.loops.map((loop) => {
      const lines = messagesIn(loop).map((message) => lineOf(contract, message));
      return `lines ${lines.at(0) ?? 0}-${lines.at(-1) ?? 0}`;
    });
    return [`the loops in ${spans.join(', ')} never end; only causal order is checked between them`];
  });
}
