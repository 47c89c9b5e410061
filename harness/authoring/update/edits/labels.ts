/** Edits that change what one arrow says: its status, its operation or its participants. */
import { wordsInCommon } from '../../../core/checker/index.ts';
import {
  findRequest,
  foldName,
  printStatusRule,
  readStatusRule,
  REASON_PHRASES,
} from '../../../core/contract/index.ts';
import type { QuotedEvent } from '../../../core/verdict/index.ts';
import type { Step } from '../deviation.ts';
import type { Splice } from '../text/lines.ts';
import { escaped, labelIn, newArrowOf, withLabel, type NewArrow } from '../text/syntax.ts';
import { loosening, callOf, nameArrows, withReplies, type Context, type Edit, type Proposer } from './edit.ts';
import { chain, fieldsOf, setFields } from './entries.ts';

const PHRASE = [...REASON_PHRASES.keys()].join('|');
/** A status in a label: a code or class with its reason phrase, a gRPC name, or a word. */
const CODE = new RegExp(String.raw`\b[1-5](?:\d\d|xx)\b(?: (?:${PHRASE})\b)?`, 'giu');
const NAME = /\b[A-Z]+(?:_[A-Z]+)+\b|^(?:[A-Z]{2,}|[Oo]k|[Ee]rror|[Ss]uccess|[Ff]ailed|Not Found)$/gu;

/** The status of a reply, as an arrow would name it. */
export function statusText(
  { trace }: Context,
  { status, label, replyTo }: Pick<QuotedEvent, 'status' | 'label' | 'replyTo'>,
): string {
  // GraphQL and JSON-RPC send their errors under HTTP 200.
  if (status === 200 && trace.events.some(({ event }) => event.replyTo === replyTo && event.span?.failed === true))
    return 'error';
  if (status !== undefined && status > 0) return printStatusRule({ kind: 'exact', status });
  return readStatusRule(label)?.kind === 'success' ? 'OK' : 'error';
}

/** Whether a status is a refusal or a failure. */
export const isError = (status: string): boolean => !/^(?:[123]|ok|success)/iu.test(status);

/** Whether a status says that the server failed. */
export const isFailure = (status: string): boolean =>
  /^(?:5|error|INTERNAL|UNKNOWN|UNAVAILABLE|DEADLINE)/u.test(status);

function withPhrase(status: string, like: string): string {
  const phrase = [...REASON_PHRASES].find(([, code]) => String(code) === status)?.[0];
  if (phrase === undefined || !/^\d+ /u.test(like)) return status;
  return `${status} ${phrase === 'ok' ? 'OK' : phrase.replace(/\b\w/gu, (letter) => letter.toUpperCase())}`;
}

/** The label with this status instead of the one that it names. In a list, it replaces the first of its kind. */
export function replaceStatus(label: string, status: string): string {
  const codes = [...label.matchAll(CODE)];
  const found = codes.length > 0 ? codes : [...label.matchAll(NAME)];
  const old = found.length > 1 ? found.find(([text]) => text.startsWith(status.charAt(0))) : found[0];
  if (old === undefined) return found.length > 1 ? label : `${label} (${status})`.trim();
  return label.slice(0, old.index) + withPhrase(status, old[0]) + label.slice(old.index + old[0].length);
}

function addStatus(label: string, status: string): string {
  const last = [...label.matchAll(CODE)].at(-1) ?? [...label.matchAll(NAME)].at(-1);
  if (last === undefined) return `${label} (${isError(status) ? '2xx' : '4xx'} or ${status})`.trim();
  const end = last.index + last[0].length;
  return `${label.slice(0, end)} or ${withPhrase(status, last[0])}${label.slice(end)}`;
}

/** Changes the label of an arrow. Empty if its line cannot be edited. */
export function relabel({ outline, lines }: Context, arrow: number, change: (label: string) => string): Splice[] {
  const { line } = outline.pathOf(arrow)[0]?.extent ?? {};
  if (line === undefined) return [];
  return [{ at: line, remove: 1, insert: [{ text: withLabel(lines.at(line), change), origin: line }] }];
}

/** Text art is never edited. */
export const isEditable = ({ draft: { diagram } }: Pick<Context, 'draft'>): boolean =>
  diagram.dialect === 'mermaid' || diagram.dialect === 'plantuml';

/** Makes the arrows of these replies require their observed statuses, or allow them too. */
export function statusEdit(context: Context, replies: readonly Step[], mode: 'replace' | 'add'): Edit {
  const { draft } = context;
  const parts = replies.flatMap(({ arrow, event }) => {
    if (arrow === null || callOf(context, arrow) === undefined) return [];
    const status = statusText(context, event);
    const rule = draft.contract.messages.find(({ drawn }) => drawn === arrow)?.match.status;
    const isBound = fieldsOf(draft, arrow).status !== undefined || !isEditable(context);
    const isNamed = readStatusRule(draft.contract.drawn[arrow]?.text ?? '') !== undefined;
    const change = (label: string): string => (mode === 'add' ? addStatus : replaceStatus)(label, status);
    const allowed = [...(mode === 'add' ? printStatusRule(rule ?? { kind: 'success' }).split(' or ') : []), status];
    const values = allowed.map((one) => (/^\d+$/u.test(one) ? Number(one) : one));
    const rebind = setFields(draft, arrow, { status: values.length === 1 ? (values[0] ?? status) : values });
    const splices = isEditable(context) && (isNamed || !isBound) ? relabel(context, arrow, change) : [];
    return [{ arrow, status, splices, rebinds: isBound ? [rebind] : [] }];
  });
  const arrows = parts.map(({ arrow }) => arrow);
  const statuses = [...new Set(parts.map(({ status }) => status))].join(' and ');
  const named = nameArrows(context, arrows);
  return {
    summary: mode === 'add' ? `also allow ${statuses} for ${named}` : `change the status of ${named} to ${statuses}`,
    arrows,
    splices: parts.flatMap(({ splices }) => splices),
    rebind: chain(parts.flatMap(({ rebinds }) => rebinds)),
    isFailure: parts.some(({ status }) => isFailure(status) || (mode === 'replace' && isError(status))),
  };
}

/** All wrong statuses together, since one often causes the next, and then each alone. */
const statusEdits =
  (mode: 'replace' | 'add'): Proposer =>
  (context) => {
    const replies = context.steps.filter(
      ({ role, arrow }, at, steps) =>
        role === 'status' && steps.findIndex((one) => one.role === role && one.arrow === arrow) === at,
    );
    return [replies, ...replies.map((one) => [one])].map((some) => statusEdit(context, some, mode));
  };

/** Replaces a status that no longer occurs. */
export const changeStatus = statusEdits('replace');
/** Allows another status. */
export const allowOtherStatus = loosening(statusEdits('add'), (names) => `that the status is always ${names}`);

/** Gives a missing arrow the label of a similar unmatched message. A prose label stays, and its binding entry changes. */
export const changeOperation: Proposer = (context) =>
  context.missing.flatMap((arrow) => {
    const { draft, undrawn, verdict } = context;
    const { match } = fieldsOf(draft, arrow);
    const message = draft.contract.messages.find((one) => one.drawn === arrow);
    const drawn = draft.contract.drawn[arrow]?.text ?? '';
    const old = match ?? drawn;
    if (message === undefined || message.kind === 'reply' || verdict.arrows[arrow]?.events !== 0) return [];
    const likeness = (label: string): number => wordsInCommon(old, label);
    const isEnd = (lifeline: number | null, name: string): boolean => isSameProcess(context, lifeline, name);
    const labels = undrawn
      .filter(({ from, to, label }) => isEnd(message.from, from) && isEnd(message.to, to) && likeness(label) > 0)
      .map(({ label }) => withPlaceholders(escaped(label), old));
    return [...new Set(labels)]
      .sort((a, b) => likeness(b) - likeness(a))
      .map((label): Edit => {
        const edit = { summary: `change "${old}" to "${label}"`, arrows: [arrow], splices: [] };
        if (match !== undefined && findRequest(drawn) === null)
          return { ...edit, rebind: setFields(draft, arrow, { match: label }) };
        if (match === undefined && isEditable(context))
          return { ...edit, splices: relabel(context, arrow, (text) => withOperation(text, label)) };
        return {
          ...edit,
          rebind: setFields(draft, arrow, { erratum: 'the system sends another message', match: label, drawn }),
        };
      });
  });

const PLACEHOLDER = /\{\w+\}|(?<=\/):\w+/gu;

/** Keeps the names of the author's placeholders, which may tie this arrow to others. */
function withPlaceholders(label: string, old: string): string {
  const names = [...(old.match(PLACEHOLDER) ?? [])];
  return label.match(PLACEHOLDER)?.length === names.length
    ? label.replace(PLACEHOLDER, () => names.shift() ?? '')
    : label;
}

/** Keeps the prose around a request, as in `Create order (POST /orders)`, the rest of an SQL statement, and a step number. */
function withOperation(text: string, label: string): string {
  const request = /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) +\/[^\s)`<]*/u;
  if (request.test(text) && request.test(label)) return text.replace(request, () => label);
  const [, verb = '', table = ''] = /^(SELECT|INSERT|UPDATE|DELETE) (\S+)$/u.exec(label) ?? [];
  const statement = new RegExp(`^(${verb} (?:.*\\bFROM |INTO )?)\\S+`, 'u');
  if (verb !== '' && statement.test(text)) return text.replace(statement, (_, head: string) => head + table);
  return (/^\d+[.)] /u.exec(text)?.[0] ?? '') + label;
}

/** Whether a lifeline has the same traced name as the participant with this label. */
export function isSameProcess({ draft: { contract } }: Context, lifeline: number | null, label: string): boolean {
  const names = contract.lifelines.find((one) => one.label === label)?.traced.map(({ name }) => foldName(name)) ?? [];
  return contract.lifelines[lifeline ?? -1]?.traced.some(({ name }) => names.includes(foldName(name))) === true;
}

/** Moves one end of a missing arrow, and of its replies, to a participant that a similar message has in the trace. */
export const changeParticipant: Proposer = (context) =>
  context.missing.flatMap((arrow) => {
    const { draft, verdict, trace } = context;
    const { from = null, to = null, text = '' } = draft.diagram.messages[arrow] ?? {};
    if (verdict.arrows[arrow]?.events !== 0 || callOf(context, arrow) !== undefined) return [];
    const pattern = fieldsOf(draft, arrow).match ?? text;
    const idOf = (name: string, drawn: string | null): string => {
      const known = draft.contract.lifelines.filter(({ traced }) =>
        traced.some((one) => foldName(one.name) === foldName(name)),
      );
      return (known.find(({ id }) => id === drawn) ?? known[0])?.id ?? name.replace(/[^\p{L}\p{N}]+/gu, '_');
    };
    const similar = trace.events.filter(
      ({ event }) => event.kind !== 'reply' && wordsInCommon(pattern, event.label) > 0,
    );
    const distinct = new Map(similar.map(({ event }) => [`${event.from}\n${event.to}`, event]));
    return [...distinct.values()]
      .map((event) => ({ from: idOf(event.from, from), to: idOf(event.to, to) }))
      .filter((ends) => (ends.from === from) !== (ends.to === to))
      .map((ends) => ({
        summary: `draw ${nameArrows(context, [arrow])} from ${ends.from} to ${ends.to}`,
        arrows: [arrow],
        splices: withReplies(context, [arrow]).flatMap((one) =>
          withEnds(context, one, one === arrow ? ends : { from: ends.to, to: ends.from }),
        ),
      }));
  });

/** Gives an arrow another sender or receiver. Empty if its line cannot be edited. */
function withEnds(
  { draft, outline, lines, syntax }: Context,
  arrow: number,
  ends: Partial<Pick<NewArrow, 'from' | 'to'>>,
): Splice[] {
  const [extent = null, message] = [outline.pathOf(arrow)[0]?.extent, draft.diagram.messages[arrow]];
  if (extent === null || message === undefined) return [];
  const text = withLabel(syntax.arrow({ ...newArrowOf(message), ...ends }), () => labelIn(lines.at(extent.line)));
  return [{ at: extent.line, remove: 1, insert: [{ text: extent.prefix + text, origin: extent.line }] }];
}
