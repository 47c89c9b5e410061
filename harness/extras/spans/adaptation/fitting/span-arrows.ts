/**
 * Older versions of `record` drew an arrow for every client span, even one that is not an operation of its own. Such
 * diagrams stay valid: that arrow is unobservable, and the arrow for the operation itself is still checked.
 */
import type { ContractMessage } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';

/** The reason that the verdict gives for such an arrow. */
export const SPAN_ARROW = 'it shows a span that is not an operation of its own (run `record` again)';

/**
 * The messages that an older `record` may have drawn for a redundant span of this event. If it drew two arrows for the
 * event, returns the first. Null for `from` or `to` stands for any participant.
 */
export function spanArrowsOf(index: ArrowIndex, event: TraceEvent, from: string | null, to: string | null): number[] {
  const { span, kind, label } = event;
  if (index.contract.isRecorded !== true || span === undefined || kind !== 'call') return [];
  // A session setting, such as `SELECT set_config(…)`, was drawn without a table.
  if (span.isHousekeeping === true && label.startsWith('SELECT '))
    return indexesOf(index.matching({ ...event, label: 'SELECT' }, from, to).filter(isBareSelect));
  const matching = index.matching(event, from, to);
  // Older versions drew a client span that had its database's name as a call from that database.
  if (matching.length === 0) return indexesOf([to, '(unknown)'].flatMap((end) => index.matching(event, to, end)));
  // A query was drawn twice in a row: prepared and then run, or once for the ORM and once for its driver.
  const startsPair = (one: ContractMessage): boolean => matching.some((next) => next === nextRequest(index, one));
  return span.hasTwin === true ? indexesOf(matching.filter(startsPair)) : [];
}

/**
 * The redundant arrows among those `found`. Of two equal arrows that is the first, the statement's preparation. Of two
 * different ones it is the second, the driver's call, which may not name the collection.
 */
export function surplusArrows(index: ArrowIndex, found: ReadonlySet<number>, matched: ReadonlySet<number>): number[] {
  const surplus: number[] = [];
  let second: ContractMessage | undefined;
  for (const message of index.messages) {
    // Skips the second arrow of a pair, so that four equal arrows form two pairs rather than three.
    if (!found.has(message.index) || message === second) continue;
    second = matched.has(message.index) && !isBareSelect(message) ? nextRequest(index, message) : undefined;
    surplus.push(second === undefined || second.match.label === message.match.label ? message.index : second.index);
  }
  return surplus;
}

const isBareSelect = ({ match }: ContractMessage): boolean => match.label === 'SELECT';
const indexesOf = (messages: readonly ContractMessage[]): number[] => messages.map(({ index }) => index);

const nextRequest = ({ messages }: ArrowIndex, message: ContractMessage): ContractMessage | undefined =>
  messages.find(({ index, kind }) => index > message.index && kind !== 'reply');
