/**
 * The rule for labels. A label fits an operation if it contains the operation's name or target as whole words, and
 * nothing in it contradicts the operation.
 */
import { partsOfName } from '../../base/words/index.ts';
import {
  foldLabel,
  readClauses,
  readPattern,
  readWords,
  wordsMatcher,
  type Clause,
  type LabelWord,
} from '../../contract/index.ts';
import { areOpposed } from '../../operations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { foldSeparators, operationOf, type NamedOperation } from './named-operation.ts';
import { NO_VALUES, type Values } from './value-sets.ts';

/** How well a label fits, and the values of its placeholders. A `rank` below `BY_NAME` counts the words that fit amid prose. */
export interface Fit {
  readonly rank: number;
  readonly values: Values;
}

/** The label names the operation but not its target, as `INSERT` does. */
export const BY_NAME = 1_000;
/** The label names the operation and any target that it has. */
export const IN_FULL = 2_000;

/** Words that say only that something is called. */
const CALLING = /^(?:await|async|new|yield|return|calls?|invokes?)$/u;
const FILLER =
  /^(?:an?|the|to|from|on|in|into|via|g?rpc|sql|mcp|graphql|executes?|runs?|uses?|tools?|function|agent|table|key|db|client)$/u;
/** The word after one of these is a target, as in `into orders`. */
const BEFORE_TARGET = /^(?:into|from|to|on|in|via|table|key|topic|queue|exchange)$/u;
const RECEIVER = /^(.+)(?:\.|::|#|->)([^.:#>]+)$/u;
const WILDCARD = /^(?:\{[\w.-]+\}|\*)$/u;
/** The most words that one label of an operation is compared with. */
const RUN_MAX = 8;

/** Compiles the text of an arrow. The result is null for an event that it does not fit. */
export function labelRule(text: string): (event: TraceEvent) => Fit | null {
  const clauses = readClauses(text);
  const [head = [], next, ...rest] = clauses;
  // After prose, a later clause may hold the operation: `Look up the user (findById)`.
  const isProse = head.every((word) => !word.isCode || FILLER.test(foldLabel(word.text)));
  const code = isProse ? clauses.slice(1).find(isTechnical) : undefined;
  const hasJoin = /\bjoin\b/iu.test(text);
  const fitOf = (operation: NamedOperation): Fit | null => {
    const { convention, targets } = operation;
    if (targets === undefined) return fitName(head, operation) ?? (code ? fitName(code, operation) : null);
    // A statement with a join is compared only by its convention, which knows the joined tables.
    if (hasJoin && convention.peer === 'store') return null;
    const fit = fitTarget(head, operation);
    if (fit?.rank === IN_FULL || next === undefined) return fit;
    // A command decides, whatever is around it: `Load it (SELECT users)`, `db.query("SELECT ...")`.
    const command = [next, ...rest].find(
      ([first]) => first && isUpperCase(first.text) && convention.isCommand?.(first.text),
    );
    if (command !== undefined)
      return command.length > 1 || fit === null
        ? fitTarget(command, operation)
        : fitTarget([...command, ...head.slice(1)], operation);
    if ((fit !== null && fit.rank < BY_NAME) || !mayBeTarget(next, operation))
      return fit ?? (code ? fitTarget(code, operation) : null);
    // The target may follow in the next clause, as in `send("orders")`, or in a later argument.
    const joined = fitTarget([...head, ...next], operation);
    const later = joined?.rank === BY_NAME ? rest.flat().filter((word) => isTargetLike(word.text)) : [];
    if (later.length > 0) return fitTarget([...head, ...next, ...later], operation);
    return joined ?? (code ? fitTarget(code, operation) : null);
  };
  const known = new WeakMap<NamedOperation, Fit | null>();
  return (event) => {
    const operation = operationOf(event);
    return known.getOrInsertComputed(operation, () => fitOf(operation));
  };
}

const isUpperCase = (text: string): boolean => /^[A-Z]{2,}$/u.test(text);
const isTargetLike = (text: string): boolean => /\w[.:/_]\w|^\//u.test(text);

const isTechnical = (clause: Clause): boolean =>
  clause.some(({ isCode }) => isCode) ||
  (clause.length > 1 ? isUpperCase(clause[0]?.text ?? '') : /^\p{Lu}/u.test(clause[0]?.text ?? ''));

const VARIABLE =
  /^(?:arg(?:ument)?s|params|parameters|values|rows|items|ids|keys|options|name|payload|input|event|async)$/iu;

/** Whether a clause after a bare name is its target. Beside a store, `(orders)` is one, while `(batch)` is a comment. */
function mayBeTarget(clause: Clause, { convention, targets = [] }: NamedOperation): boolean {
  const { text = '' } = clause[0] ?? {};
  if (convention.peer === 'broker' || clause.some((word) => targets.includes(foldLabel(word.text)))) return true;
  const isName = clause.length === 1 && !VARIABLE.test(text);
  return convention.peer === 'store' ? clause.some(({ isCode }) => isCode) || (isName && /[^s]s$/u.test(text)) : isName;
}

/** Fits an operation that has only a name, such as a function, an RPC or an internal span. */
function fitName(clause: Clause, operation: NamedOperation): Fit | null {
  let best: number | undefined;
  for (let start = 0; start < clause.length; start++)
    for (let end = start + 1; end <= Math.min(clause.length, start + RUN_MAX); end++) {
      const rank = rankOfRun(clause, start, end, operation);
      if (rank !== undefined && rank > (best ?? 0)) best = rank;
    }
  return best === undefined ? null : { rank: best, values: NO_VALUES };
}

/** The rank of a clause whose words from `start` to `end` are the operation's name. Undefined if they are not. */
function rankOfRun(clause: Clause, start: number, end: number, operation: NamedOperation): number | undefined {
  const run = clause.slice(start, end);
  const text = run.map((word) => word.text).join(' ');
  const isCode = run.some((word) => word.isCode);
  // A native label of one word may be a topic, whose separators matter.
  const isExactOnly = operation.isNative && run.length === 1 && run[0]?.isCall !== true;
  const isSpelled = isExactOnly ? operation.labels.has(foldLabel(text)) : operation.names.has(foldSeparators(text));
  const receiver = isSpelled ? 'agrees' : run.length === 1 && run[0] ? compareReceiver(run[0], operation) : undefined;
  if (receiver === undefined) return undefined;
  const isOpen = ({ text: word }: LabelWord): boolean => {
    const folded = foldLabel(word);
    if (CALLING.test(folded)) return false;
    return operation.isNative || !(FILLER.test(folded) || operation.parts.has(folded));
  };
  const [before, after] = [clause.slice(0, start).filter(isOpen), clause.slice(end).filter(isOpen)];
  if (before.length + after.length === 0 && receiver === 'agrees') return IN_FULL;
  // An ordinary word is a name only as the label's verb: `validate the order`, but not `cancel the reserve`.
  if (!isCode && (operation.isNative || isUpperCase(text) || (before.length > 0 && run.length === 1))) return undefined;
  // Another name before it, or a path, key or topic after it, belongs to some other operation.
  const isOther = before.some((word) => word.isCode || /^(?:not?|skip|without|undo)$/iu.test(word.text));
  return isOther || after.some((word) => /\w[.:/]\w|^\/|\{/u.test(word.text)) ? undefined : partsOfName(text).length;
}

/**
 * Reads a word such as `repo.save()`. Undefined if it names another operation, as `UserRepo.save` does for
 * `OrderRepo.save`. A variable's name may say nothing about its class, so that case is `unknown`.
 */
function compareReceiver({ text, isCall }: LabelWord, operation: NamedOperation): 'agrees' | 'unknown' | undefined {
  const [, path, name = ''] = RECEIVER.exec(text) ?? [];
  if (path === undefined || !operation.names.has(foldSeparators(name))) return undefined;
  const receiver = RECEIVER.exec(path)?.[2] ?? path;
  const [own, parts] = [partsOfName(name), partsOfName(receiver.replace(/(?<=.)(?:Service|Client|Stub)+$/u, ''))];
  const qualifiers = [...operation.parts].filter((part) => !own.includes(part));
  // Without parentheses, `order.created` is rather a topic than a method.
  if (qualifiers.length === 0) return isCall || own.length > 1 || /^\p{Lu}/u.test(receiver) ? 'agrees' : undefined;
  const isRelated = parts.every((part) => qualifiers.includes(part)) || qualifiers.every((one) => parts.includes(one));
  if (isRelated || /^(?:this|self|cls|super)$/u.test(receiver)) return 'agrees';
  return isCall && !/^\p{Lu}/u.test(receiver) ? 'unknown' : undefined;
}

/** Fits an operation on a table, key, path, topic or tool. A label with more than its name must have that target. */
function fitTarget(clause: Clause, operation: NamedOperation): Fit | null {
  const { convention, labels, targets = [] } = operation;
  const words = clause.flatMap((word) => withoutReceiver(word, operation));
  const values = new Map<string, string>();
  const found = words.map((_, at) => labelAt(words, at, operation, values));
  const isNamed = (at: number): boolean => found.some((one, start) => one && start <= at && at < start + one.length);
  const hasTarget = found.some((one) => one?.some((word) => targets.some((target) => isOn(word, target))) === true);
  const isVerb = ({ text }: LabelWord): boolean => convention.isVerb?.(text, found.some(Boolean)) === true;
  // After a bare name, a word such as `tools` or `calls` is its table or topic.
  const nameAt = words.findIndex((word, at) => isNamed(at) || isVerb(word));
  const isFiller = (word: string, at: number): boolean =>
    hasTarget || at < nameAt
      ? CALLING.test(word) || FILLER.test(word)
      : /^(?:an?|the|to|from|on|in|into|via)$/u.test(word);
  let open = words.filter((word, at) => !isNamed(at) && !isVerb(word) && !isFiller(foldLabel(word.text), at));
  if (hasTarget) open = open.filter((word) => word.isReceiver !== true && !operation.words.has(foldLabel(word.text)));
  const wildcard = open.find(({ text }) => WILDCARD.test(text));
  if (wildcard !== undefined && convention.peer === 'broker') {
    if (!hasTarget && wildcard.text !== '*') values.set(wildcard.text.slice(1, -1), operation.label);
    open = open.filter((word) => word !== wildcard);
  }
  const hasName = found.some(Boolean) || words.some(isVerb);
  if (open.length === 0) return hasName ? { rank: hasTarget ? IN_FULL : BY_NAME, values } : null;
  if (operation.isTargetHidden && hasName && open.every(({ isCode }) => isCode)) return { rank: BY_NAME, values };
  if (!hasTarget) return null;
  const isMarked = words.some(({ text }) => /^(?:into|from|in|to|on)$/iu.test(text));
  const contradicts = (word: LabelWord): boolean => {
    const at = words.indexOf(word);
    const previous = foldLabel(words.slice(0, at).findLast(({ text }) => !/^(?:an?|the)$/iu.test(text))?.text ?? '');
    const isInPlaceOfTarget =
      BEFORE_TARGET.test(previous) ||
      /^(?:table|topic|queue|exchange)$/iu.test(words[at + 1]?.text ?? '') ||
      (!isMarked && labels.has(previous) && !targets.includes(previous));
    if (isInPlaceOfTarget || isTargetLike(word.text)) return true;
    // In `orders of users`, the target only qualifies another.
    if (/^(?:of|for|by|per)$/iu.test(word.text) && found[at + 1] !== undefined && open.indexOf(word) > 1) return true;
    if (word.isCall && convention.peer !== 'broker') return true;
    if (word !== open[0] || found.slice(0, at).some(Boolean)) return false;
    // The first word is the label's verb.
    if (convention.isCommand?.(word.text) === true) return true;
    return convention.peer !== 'broker' && (word.isCode || isUpperCase(word.text) || areOpposed(word.text, operation));
  };
  return open.some(contradicts) ? null : { rank: found.flat().filter(Boolean).length, values };
}

/** Whether a word of an operation's label is its target, as `carts` and `carts.find` are. */
const isOn = (word: string, target: string): boolean =>
  word === target || word.endsWith(`.${target}`) || word.startsWith(`${target}.`);

/** Splits `redis.get` and `db.carts.find()` into the receiver, which may be the target, and the name. */
function withoutReceiver(word: LabelWord, operation: NamedOperation): (LabelWord & { readonly isReceiver?: true })[] {
  const [, path, name = ''] = RECEIVER.exec(word.text) ?? [];
  if (path === undefined || operation.labels.has(foldLabel(word.text))) return [word];
  if (operation.convention.isVerb?.(word.text, true) === true) return [word];
  if (!word.isCall && operation.convention.isVerb?.(name, false) !== true) return [word];
  const receiver = operation.labels.has(foldLabel(path)) ? path : (RECEIVER.exec(path)?.[2] ?? path);
  return [
    { text: receiver, isCall: false, isCode: false, isReceiver: true },
    { ...word, text: name },
  ];
}

/** The words of the operation's longest label that starts at this word. Adds the values of its placeholders. */
function labelAt(
  words: Clause,
  start: number,
  operation: NamedOperation,
  values: Map<string, string>,
): string[] | undefined {
  for (let end = Math.min(words.length, start + RUN_MAX); end > start; end--) {
    const run = words.slice(start, end).map(({ text }) => text);
    const text = run.join(' ');
    if (operation.labels.has(foldLabel(text))) return foldLabel(text).split(' ');
    if (!/[{*]/u.test(text) || run.some((word) => WILDCARD.test(word))) continue;
    const match = wordsMatcher(readWords(text) ?? []);
    const found = [...operation.labels].find(([, label]) => match(label) !== null);
    // `readPattern` comes last, because it parses the text as a condition.
    if (found === undefined || readPattern(text).kind !== 'words') continue;
    for (const [name, value] of match(found[1]) ?? []) values.set(name, value);
    return found[0].split(' ');
  }
  return undefined;
}
