/** Finds the sync for each arrow to the disk: one that began after its node had got the run, and had written to that file. */
import {
  enclosingOperands,
  type Contract,
  type ContractMessage,
  type PlacedOperand,
} from '../../core/contract/index.ts';
import { WIRE_DISK, type WireMessage } from '../../core/trace/index.ts';
import { isAnswer, isOfClient, isToDisk, repliesTo, type WireArrow, type WireDiagram } from './arrows.ts';
import { BETWEEN_MS } from './send-times.ts';
import type { Context, Found, WireRun } from './types.ts';
import { dueTest } from './unfound.ts';

/** It keeps the drawn order of the arrows that are placed at one time. */
const STEP_MS = BETWEEN_MS / 1000;

/** One time that a node has to sync. */
interface Duty {
  readonly arrow: WireArrow;
  readonly drawn: ContractMessage;
  /** The message that the node has got last. */
  readonly cause: WireMessage;
}

/** Adds the syncs to a run that has its other arrows. */
export function findSyncs(run: WireRun, context: Context): void {
  const { diagram } = context;
  const arrows = diagram.arrows.filter(isToDisk);
  if (arrows.length === 0) return;
  const seen = run.found.map(({ arrow }) => arrow);
  const isDue = dueTest(new Set(seen), diagram);
  const mayOccur = dueTest(new Set([...seen, ...arrows.filter((arrow) => standsAlone(arrow, seen, diagram))]), diagram);
  const duties = arrows
    .filter(mayOccur)
    .flatMap((arrow) => arrow.target.messages.flatMap((drawn) => dutiesOf(arrow, drawn, run)))
    .filter((duty) => isDue(duty.arrow) || timelySync(duty, run, context) !== undefined);
  const isFirst = (duty: Duty): boolean =>
    duties.find(({ arrow, cause }) => arrow === duty.arrow && cause === duty.cause) === duty;
  for (const duty of duties.filter(isFirst)) (isWrite(duty.drawn, diagram) ? addWrite : findSync)(duty, run, context);
}

/** Whether only the sync can show that its branch was taken: the branch has no other arrow, and the run took no other branch. */
function standsAlone({ message }: WireArrow, seen: readonly WireArrow[], { arrows, contract }: WireDiagram): boolean {
  const around = enclosingOperands(contract.fragments ?? []);
  const [own] = around(message.drawn);
  const placesOf = (others: readonly WireArrow[]): readonly PlacedOperand[] =>
    others.flatMap((other) => around(other.message.drawn));
  const earlierSyncs = arrows.filter((other) => other.isSync && other.message.index < message.index);
  const isRival = ({ fragment, operand }: PlacedOperand): boolean =>
    fragment === own?.fragment && operand !== own.operand;
  return (
    !placesOf(arrows.filter(({ isSync }) => !isSync)).some(({ operand }) => operand === own?.operand) &&
    !placesOf([...seen, ...earlierSyncs]).some(isRival)
  );
}

/** Of `write` and `fsync` in a row, only the second can be missing, since a sync counts only after a write. */
export function isWrite(drawn: ContractMessage, { contract }: WireDiagram): boolean {
  const next = contract.messages.find(({ index, from }) => index > drawn.index && from !== drawn.to);
  return next?.from === drawn.from && next.to === drawn.to && isInSameOperands(drawn, next, contract);
}

function isInSameOperands(one: ContractMessage, other: ContractMessage, { fragments = [] }: Contract): boolean {
  const [first, second] = [one, other].map(({ drawn }) => enclosingOperands(fragments)(drawn)[0]?.operand);
  return first === second;
}

function addWrite({ arrow, drawn, cause }: Duty, run: WireRun, context: Context): void {
  const write = {
    id: cause.id,
    from: cause.to,
    to: WIRE_DISK,
    connection: 0,
    form: 'sync',
    text: '',
    readMs: 0,
  } as const;
  add({ arrow, message: at(write, Number(cause.deliveredMs) + drawn.index * STEP_MS) }, run, context);
}

/** The pairs of a sync and a send of its node below it. That must wait, also if no reply of the disk is drawn. */
export function syncOrders({ arrows, contract, areBeside }: WireDiagram): readonly (readonly [number, number])[] {
  const syncs = arrows.filter(isToDisk).flatMap(({ target }) => target.messages);
  return syncs.flatMap((sync) =>
    contract.messages
      .filter((later) => later.from === sync.from && later.index > sync.index && !areBeside(sync, later))
      .map((later) => [sync.index, later.index] as const),
  );
}

/** The nearest arrow above that a node has received starts its sync. A resend does not, unless a loop draws it. */
function dutiesOf(arrow: WireArrow, drawn: ContractMessage, { found }: WireRun): readonly Duty[] {
  const received = found
    .filter((one) => one.arrow.message.to === drawn.from && one.arrow.message.index < drawn.index)
    .filter(({ message }) => message.deliveredMs !== undefined && message.form !== 'sync')
    .sort((one, other) => Number(one.message.deliveredMs) - Number(other.message.deliveredMs));
  const nearest = Math.max(...received.map((one) => one.arrow.message.index));
  const causes = received.filter((one) => one.arrow.message.index === nearest).map(({ message }) => message);
  return [...Map.groupBy(causes, ({ to }) => to).values()]
    .flatMap((own) => (arrow.most === Infinity ? own : own.slice(0, 1)))
    .map((cause) => ({ arrow, drawn, cause }));
}

function findSync(duty: Duty, run: WireRun, context: Context): void {
  const { arrow, drawn } = duty;
  const [first] = syncsFor(duty, context);
  if (first === undefined) return;
  for (const reply of sendsBelow(duty, run, context).filter((one) => mayBeHeartbeat(one, run, context)))
    moveBehind(first, reply, run, context);
  const sends = sendsBelow(duty, run, context);
  const timely = sends.length > 0 ? timelySync(duty, run, context) : undefined;
  const sync = timely ?? first;
  const endMs = Math.min(Number(sync.deliveredMs), firstMsOf(timely === undefined ? [] : sends) - 2 * BETWEEN_MS);
  add({ arrow, message: at(sync, endMs + drawn.index * STEP_MS) }, run, context);
}

const syncsFor = ({ cause }: Duty, { links }: Context): readonly WireMessage[] =>
  links.syncsOf(cause.to).filter(({ writtenMs, readMs }) => (writtenMs ?? readMs) > Number(cause.deliveredMs));

/**
 * A leader may send its requests while its disk works, as Raft allows. So if answers of the node are drawn below the
 * sync, only those must wait for it, also in a run that a fault has ended before them.
 */
function timelySync(duty: Duty, run: WireRun, context: Context): WireMessage | undefined {
  const sends = sendsBelow(duty, run, context);
  const hasAnswer = context.diagram.arrows.some(
    (arrow) => isAnswer(arrow) && arrow.message.from === duty.drawn.from && isBelow(arrow, duty, context),
  );
  const deadlineMs = firstMsOf(hasAnswer ? sends.filter((one) => isAnswer(one.arrow)) : sends);
  return syncsFor(duty, context).findLast((one) => Number(one.deliveredMs) < deadlineMs);
}

const firstMsOf = (sends: readonly Found[]): number => Math.min(...sends.map(({ message }) => message.readMs));

const isBelow = ({ message }: WireArrow, { drawn }: Duty, { diagram }: Context): boolean =>
  message.index > drawn.index && !diagram.areBeside(message, drawn);

const sendsBelow = (duty: Duty, { found }: WireRun, context: Context): readonly Found[] =>
  found
    .filter(({ message }) => message.from === duty.cause.to && message.readMs > Number(duty.cause.deliveredMs))
    .filter(({ message }) => message.form !== 'sync' && message.form !== 'log')
    .filter(({ arrow }) => isBelow(arrow, duty, context));

const mayBeHeartbeat = ({ arrow, call, message }: Found, { client }: WireRun, { links }: Context): boolean =>
  call !== undefined && !isOfClient(arrow) && message.form === 'binary' && !links.hasId(message, client);

/** If the true reply has come earlier, its receiver has gone on before this one, which the checker sees. */
function moveBehind({ deliveredMs }: WireMessage, reply: Found, run: WireRun, { links }: Context): void {
  const { from, to, readMs, connection } = reply.message;
  const later = links
    .backFrom({ ...reply.message, from: to, to: from })
    .find((one) => one.connection === connection && one.readMs >= Math.max(readMs, Number(deliveredMs)));
  run.found.splice(run.found.indexOf(reply), 1, ...(later === undefined ? [] : [{ ...reply, message: later }]));
}

const at = (message: WireMessage, ms: number): WireMessage => ({ ...message, readMs: ms, deliveredMs: ms });

/** The disk's reply follows at once, since the arrow stands at the end of the sync. */
function add(call: Found, run: WireRun, { diagram }: Context): void {
  const { from, to, readMs } = call.message;
  const message = at({ ...call.message, from: to, to: from }, readMs + STEP_MS / 2);
  const replies = repliesTo(call.arrow, diagram).slice(0, 1);
  run.found.push(call, ...replies.map((arrow) => ({ arrow, message, call })));
}
