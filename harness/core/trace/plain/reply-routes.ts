/** Turns the replies that are logged with the ends of their calls, as middleware and packet monitors do. */
import { KIND_WORDS } from '../normalize-record.ts';
import type { FieldMap } from './field-keys.ts';
import { celName } from './field-map.ts';
import { foldField, hasRole, lastPartOf, type Role } from './fields.ts';
import { textFor, textNamed, type Row } from './layout.ts';
import { namesIn } from './shapes.ts';
import type { Trial } from './trial.ts';

/** A field that tells the messages that go back from the others. */
interface Turn {
  readonly name: string;
  /** Its values in the messages that go back. */
  readonly back: readonly string[];
  /** Undefined if the record does not say. */
  readonly isReply: (row: Row) => boolean | undefined;
}

const FORTH_FLAG = /^(?:isorig|isrequest|fromclient|toserver)$/;
const BACK_FLAG = /^(?:isreply|isresponse|fromserver|toclient)$/;
const TRUTHS = new Map(Object.entries({ t: true, true: true, 1: true, f: false, false: false, 0: false }));
const WAYS = new Map(Object.entries({ call: false, async: false, query: false, reply: true, rsp: true }));
const OPENER = /orig(?!in\b)|client|caller|initiator/i;

/** Whether a value says only that its message is a call, or a reply. */
export const isCallOrReply = (value: string): boolean => /^(?:call|reply)$/.test(kindIn(value));
const kindIn = (value: string): string => KIND_WORDS.get(value.toLowerCase()) ?? '';

/** Undefined if the value does not say. */
function goesBack(name: string, value: string): boolean | undefined {
  const truth = TRUTHS.get(value.toLowerCase());
  if (truth === undefined) return WAYS.get(kindIn(value) || value.toLowerCase());
  const folded = foldField(lastPartOf(name));
  if (FORTH_FLAG.test(folded)) return !truth;
  return BACK_FLAG.test(folded) ? truth : undefined;
}

/** The field with `request` and `response`, or a flag such as Zeek's `is_orig`. Among other texts, `return` is just a text. */
export function turnIn(rows: readonly Row[]): Turn | undefined {
  const isReturn = (name: string, row: Row): boolean => textNamed(name, row).toLowerCase() === 'return';
  const hasOtherValues = ({ name, isReply }: Turn): boolean =>
    rows.some((row) => isReply(row) === undefined && textNamed(name, row) !== '');
  const saying = new Set(rows.flatMap(namesOfWay));
  return namesIn(rows)
    .filter((name) => saying.has(name))
    .map((name) => turnOf(name, rows))
    .filter(({ isReply }) => [true, false].every((way) => rows.some((row) => isReply(row) === way)))
    .find((turn) => !hasOtherValues(turn) || !rows.some((row) => isReturn(turn.name, row)));
}

/** The fields of a record that say that it goes back. */
const namesOfWay = ({ layout, texts }: Row): readonly string[] =>
  layout.names.filter((name, at) => goesBack(name, texts[at] ?? ''));

/** If only the replies have a kind or a flag, the other records are the calls. */
function turnOf(name: string, rows: readonly Row[]): Turn {
  const values = [...new Set(rows.map((row) => textNamed(name, row)))].filter((value) => value !== '');
  const back = values.filter((value) => goesBack(name, value));
  const folded = foldField(lastPartOf(name));
  const marksReplies = back.length === values.length && (hasRole(folded, 'kind') || BACK_FLAG.test(folded));
  const otherwise = marksReplies ? false : undefined;
  return { name, back, isReply: (row) => goesBack(name, textNamed(name, row)) ?? otherwise };
}

const routeOf = (row: Row, roles: readonly Role[] = ['sender', 'receiver']): string =>
  roles.map((role) => textFor(role, row)).join('\n');
const wayBack = (row: Row): string => routeOf(row, ['receiver', 'sender']);

/** The replies that can only have the ends of their calls, and those that can only go back. Others may be either. */
function sortReplies(routed: readonly Row[], { isReply }: Turn): Record<'along' | 'back', readonly Row[]> {
  const rows = routed.filter((row) => routeOf(row) !== wayBack(row));
  const byWay = Map.groupBy(rows, isReply);
  const calls = new Set(byWay.get(false)?.map((row) => routeOf(row)));
  const replies = byWay.get(true) ?? [];
  // Where each side also calls the other, only the name of the sender's field shows that it is the connection's.
  const mayGoBack = (row: Row): boolean => calls.has(wayBack(row)) && !isOpener(row);
  const back = replies.filter((row) => !calls.has(routeOf(row)));
  // A caller whose calls get replies in the usual way is answering something else.
  const answered = new Set(back.map(wayBack));
  const unanswered = new Set([...calls].filter((route) => !answered.has(route)));
  return { along: replies.filter((row) => unanswered.has(routeOf(row)) && !mayGoBack(row)), back };
}

/** Where both sides call each other: whether each reply follows an open call with its own ends, and not one the other way. */
const isShownByOrder = (rows: readonly Row[], turn: Turn): boolean =>
  answersOpenCalls(rows, turn, routeOf) && !answersOpenCalls(rows, turn, wayBack);

function answersOpenCalls(rows: readonly Row[], turn: Turn, routeOfCall: (reply: Row) => string): boolean {
  const open: string[] = [];
  for (const row of rows) {
    const isReply = turn.isReply(row);
    if (isReply === false) open.push(routeOf(row));
    if (isReply !== true) continue;
    const call = open.lastIndexOf(routeOfCall(row));
    if (call < 0) return false;
    open.splice(call, 1);
  }
  return true;
}

function isOpener({ layout }: Row): boolean {
  const name = String(layout.candidatesFor('sender')[0]?.name);
  return layout.names.includes(name) && OPENER.test(name);
}

/** The fields that swap the ends of those replies. Empty if there are none, or with `--field kind=`. */
export function swappedEnds({ routed, fields }: Trial, fileCount: number): FieldMap {
  const turn = fields.kind === '' ? undefined : turnIn(routed);
  if (turn === undefined) return {};
  const { along, back } = sortReplies(routed, turn);
  // The records of several files are not in the order in which they happened.
  const [row] = fileCount === 1 && isShownByOrder(routed, turn) ? routed : along;
  if (row === undefined) return {};
  const [from, to] = (['sender', 'receiver'] as const).map((role) => {
    const name = String(row.layout.candidatesFor(role)[0]?.name);
    return row.layout.names.includes(name) ? celName(name) : `(${name})`;
  });
  const field = celName(turn.name);
  const conditions = [`has(${field})`, `string(${field}) in ${JSON.stringify(turn.back)}`];
  // In a log with both styles, each route keeps its own.
  const routes = JSON.stringify([...new Set(along.map((one) => routeOf(one)))]);
  if (back.length > 0) conditions.push(`string(${from}) + "\\n" + string(${to}) in ${routes}`);
  const isTurned = conditions.join(' && ');
  return { sender: `${isTurned} ? ${to} : ${from}`, receiver: `${isTurned} ? ${from} : ${to}` };
}
