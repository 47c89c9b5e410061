/** Finds the place of each fault among the sends and receipts of a trace. Its record has only a line of one log. */
import { foldName, lifelineNamed } from '../../contract/index.ts';
import { isStrike, type FaultEvent, type SourcedEvent } from '../../trace/index.ts';
import { logNameOf, type Scenario } from './scenario.ts';

/** The send or the receipt of an event, at a position on the scale of `seq`. */
export interface End {
  readonly sourced: SourcedEvent;
  readonly isReceipt: boolean;
  readonly position: number;
  /** Only its sender has logged the message, so it may have arrived later, or never. */
  readonly isAssumed: boolean;
}

/** The time from a fault to its end. Both positions lie between those of the recorded ends. */
export interface Outage {
  readonly strike: FaultEvent;
  readonly ending: FaultEvent | undefined;
  readonly start: number;
  readonly end: number;
}

type Setting = Pick<Scenario, 'contract' | 'faults'>;

/** A fault lies so far from the end beside it. An assumed receipt lies behind a fault that its send has set off. */
const [BESIDE, ASSUMED] = [0.5, 0.75];

/** Whether a node does nothing at all while this fault lasts. */
export const stopsNode = ({ kind }: FaultEvent): boolean => kind === 'crash' || kind === 'pause';

/** A message that was lost has no receipt, and neither has a node's own step. */
export function endsOf(sourced: SourcedEvent, setting: Setting): readonly End[] {
  const { seq, receivedSeq, kind, from, to } = sourced.event;
  const send = { sourced, isReceipt: false, position: seq, isAssumed: false };
  if (kind === 'lost' || from === to) return [send];
  const isAssumed = receivedSeq === undefined && !isNode(to, logNameOf(sourced).replace(/\.log$/, ''), setting);
  return [send, { sourced, isReceipt: true, position: receivedSeq ?? seq + (isAssumed ? ASSUMED : 0), isAssumed }];
}

/** Whether an end happens at this node. */
export const isAt = ({ sourced: { event }, isReceipt }: End, node: string, setting: Setting): boolean =>
  isNode(isReceipt ? event.to : event.from, node, setting);

/** A trace may call a participant's only node by the participant's name. */
function isNode(name: string, node: string, { contract: { lifelines }, faults }: Setting): boolean {
  const [participant] = Object.entries(faults.nodes).find(([, names]) => names.join() === node) ?? [];
  const own = participant === undefined ? undefined : lifelineNamed(lifelines, participant);
  return foldName(name) === foldName(node) || (own != null && own === lifelineNamed(lifelines, name));
}

/** One for each fault. A node's `exit` is an outage without an end. */
export function outagesIn(events: readonly SourcedEvent[], setting: Setting): readonly Outage[] {
  const ends = events.flatMap((sourced) => endsOf(sourced, setting)).sort((a, b) => a.position - b.position);
  const all = setting.faults.events;
  const begun = all.flatMap((strike, at) => {
    if (!isStrike(strike) && strike.kind !== 'exit') return [];
    const ending = all.slice(at).find(({ node, kind }) => node === strike.node && ['restart', 'heal'].includes(kind));
    return { strike, ending, start: startOf({ strike, ending }, ends, setting) };
  });
  return begun.map((outage, at) => {
    const next = begun.slice(at + 1).find(({ strike }) => strike.node === outage.strike.node);
    return { ...outage, end: Math.max(outage.start, Math.min(endOf(outage, ends, setting), next?.start ?? Infinity)) };
  });
}

const isLoggedBy = ({ log, line }: FaultEvent, { sourced }: End): boolean =>
  logNameOf(sourced) === log && sourced.line <= line;

/** An event stands at the line of its send, unless only its receiver has logged it. */
const lastPositionBy = (mark: FaultEvent, ends: readonly End[]): number =>
  ends.findLast((end) => !end.isReceipt && isLoggedBy(mark, end))?.position ?? 0;

/** A node may get a little further before a signal stops it. All that it had logged by the end of the outage came first. */
function startOf(
  { strike, ending }: Pick<Outage, 'strike' | 'ending'>,
  ends: readonly End[],
  setting: Setting,
): number {
  const own = ends.filter((end) => !end.isAssumed && isAt(end, strike.node, setting));
  const isEarlier = (end: End): boolean =>
    ending === undefined ||
    (end.isReceipt && end.sourced.event.receivedSeq !== undefined
      ? isLoggedBy(strike, end) && isPrompt(end, { strike, ending })
      : isLoggedBy(ending, end));
  const last = stopsNode(strike) ? own.findLast(isEarlier) : undefined;
  return Math.max(triggerPosition({ strike, ending }, ends, setting), last?.position ?? 0) + BESIDE;
}

/** The line at which a fault struck may be a receipt, which has no place of its own once it is paired with its send. */
function triggerPosition(
  { strike, ending }: Pick<Outage, 'strike' | 'ending'>,
  ends: readonly End[],
  setting: Setting,
): number {
  const sent = lastPositionBy(strike, ends);
  const receipts = ends.filter(({ isReceipt, isAssumed, position }) => isReceipt && !isAssumed && position > sent);
  const isTrigger = ({ sourced }: End): boolean => logNameOf(sourced) === strike.log && sourced.line === strike.line;
  if (!ends.some(isTrigger))
    return receipts.find((end) => isAt(end, strike.log.replace(/\.log$/, ''), setting))?.position ?? sent;
  return receipts.find((end) => isTrigger(end) && isPrompt(end, { strike, ending }))?.position ?? sent;
}

/** On the wire, a fault strikes before a delivery or after it. A message that it has held back took most of the outage. */
const isPrompt = ({ sourced: { event } }: End, { strike, ending }: Pick<Outage, 'strike' | 'ending'>): boolean =>
  Number(event.receivedTime) - Number(event.time) < (Number(ending?.ms) - strike.ms) / 2;

/** No log says when another node came back, so an outage lasts until its node is seen again. */
function endOf({ strike, ending, start }: Omit<Outage, 'end'>, ends: readonly End[], setting: Setting): number {
  if (ending === undefined) return Infinity;
  const earliest = lastPositionBy(ending, ends);
  const isBack = (end: End): boolean =>
    end.position > start && (end.position > earliest || (stopsNode(strike) && !end.isReceipt));
  const next = ends.find((end) => !end.isAssumed && isBack(end) && isAt(end, strike.node, setting));
  return (next?.position ?? Math.ceil(ends.at(-1)?.position ?? 0) + 1) - BESIDE;
}
