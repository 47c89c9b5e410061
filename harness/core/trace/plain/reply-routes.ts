/** Finds the logs whose two ends are those of the connection, so that a reply has the same ends as its call. */
import { groupBy } from '../../base/collections/index.ts';
import { KIND_WORDS } from '../normalize-record.ts';
import { celName, type FieldMap } from './field-map.ts';
import { foldField, lastPartOf, type Role } from './fields.ts';
import { textFor, textNamed, type Row } from './layout.ts';
import { namesIn } from './shapes.ts';
import type { Trial } from './trial.ts';

/** A field that tells the messages that go back from the others. */
interface Turn {
  readonly name: string;
  /** Its values in the messages that go back. */
  readonly back: readonly string[];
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
  const says = (name: string, row: Row): boolean | undefined => goesBack(name, textNamed(name, row));
  const name = namesIn(rows)
    .filter((one) => rows.every((row) => says(one, row) !== undefined || textNamed(one, row) === ''))
    .find((one) => [true, false].every((way) => rows.some((row) => says(one, row) === way)));
  if (name === undefined) return undefined;
  return { name, back: [...new Set(rows.filter((row) => says(name, row)).map((row) => textNamed(name, row)))] };
}

const routeOf = (row: Row, roles: readonly Role[] = ['sender', 'receiver']): string =>
  roles.map((role) => textFor(role, row)).join('\n');
const wayBack = (row: Row): string => routeOf(row, ['receiver', 'sender']);

/** The field that marks the replies, if they go in the direction of their calls. `--field kind=` turns this off. */
export function findUnturned({ routed, fields }: Trial): Turn | undefined {
  const turn = fields.kind === '' ? undefined : turnIn(routed);
  if (turn === undefined) return undefined;
  const rows = routed.filter((row) => routeOf(row) !== wayBack(row));
  const byWay = groupBy(rows, (row) => goesBack(turn.name, textNamed(turn.name, row)));
  const calls = new Set(byWay.get(false)?.map((row) => routeOf(row)));
  const replies = byWay.get(true) ?? [];
  const along = replies.filter((row) => calls.has(routeOf(row)));
  // Where each side also calls the other, only the name of the sender's field shows that it is the connection's.
  const mayGoBack = replies.some((row) => calls.has(wayBack(row)) && !isOpener(row));
  return 2 * along.length > replies.length && !mayGoBack ? turn : undefined;
}

function isOpener({ layout }: Row): boolean {
  const name = String(layout.candidatesFor('sender')[0]?.name);
  return layout.names.includes(name) && OPENER.test(name);
}

/** The fields that swap the ends of each reply. Empty unless the replies go in the direction of their calls. */
export function swappedEnds(trial: Trial): FieldMap {
  const turn = findUnturned(trial);
  const [row] = trial.routed;
  if (turn === undefined || row === undefined) return {};
  const [from, to] = (['sender', 'receiver'] as const).map((role) => {
    const name = String(row.layout.candidatesFor(role)[0]?.name);
    return row.layout.names.includes(name) ? celName(name) : `(${name})`;
  });
  const isBack = turn.back.map((value) => `string(${celName(turn.name)}) == ${JSON.stringify(value)}`).join(' || ');
  return { sender: `${isBack} ? ${to} : ${from}`, receiver: `${isBack} ? ${from} : ${to}` };
}
