import { sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { isReceipt, messageOf, receiptOf, sendOf, type Occurrence } from '../algebra/ordering.ts';
import { nameArrow } from '../violations/messages.ts';
import type { EntriesByLog } from './entries.ts';
import type { LogModel } from './model.ts';
import type { LogProgress } from './progress.ts';

/** A violation, and the log that causes it if there is a single one. */
export interface Diagnosis {
  readonly violation: Violation;
  readonly log: number | null;
}

/** A send or receipt that is missing from a log. */
interface MissingEnd {
  readonly occurrence: Occurrence;
  readonly log: number;
}

/** Finds the missing event in logs that are a conforming prefix but not a complete run. */
export function diagnoseMissing(
  model: LogModel,
  entries: EntriesByLog,
  progresses: readonly (LogProgress | null)[],
  reason: ShownText,
): Diagnosis {
  const incomplete = progresses.flatMap((progress, log) => {
    if (progress === null || progress.isComplete) return [];
    const required = progress.next.filter((occurrence) => progress.required.includes(occurrence));
    return (required.length > 0 ? required : progress.next).map((occurrence) => ({ occurrence, log }));
  });
  const found = firstInDiagram(model, incomplete) ?? unrecordedEnd(model, entries) ?? unbalancedEnd(model, entries);
  const arrow = found === null ? null : model.arrowOf(found.occurrence);
  const problem = found === null ? sentence`the logs are not a complete run of the diagram` : missingText(model, found);
  const text = sentence`${problem}: ${reason}`;
  const expected = arrow === null ? [] : [arrow];
  return {
    violation: { kind: 'missing', arrow, event: null, mustFollow: null, expected, text },
    log: found?.log ?? null,
  };
}

/** An occurrence that every run requires, but that the log responsible for it never records. */
function unrecordedEnd(model: LogModel, entries: EntriesByLog): MissingEnd | null {
  const { deriver, initial } = model.interaction;
  const seen = new Set(entries.flat().flatMap(({ options }) => options.flat()));
  const required = [...deriver.required(initial)].map((occurrence) => ({ occurrence, log: logOf(model, occurrence) }));
  return firstInDiagram(
    model,
    required.filter(({ occurrence, log }) => log >= 0 && !seen.has(occurrence)),
  );
}

/** The log that would record the occurrence, or -1. */
const logOf = ({ observable, interaction }: LogModel, occurrence: Occurrence): number =>
  observable.findIndex((own) => interaction.terms.sets.has(own, occurrence));

/** Finds an arrow whose sends and receipts are in different logs and differ in number. Skips ambiguous arrows. */
function unbalancedEnd(model: LogModel, entries: EntriesByLog): MissingEnd | null {
  const { messages } = model.contract;
  const counts = new Map<Occurrence, number>();
  const ambiguous = new Set<number | null>();
  for (const { options, isOptional } of entries.flat()) {
    const ends = options.flat();
    const arrows = new Set(ends.map((end) => model.arrowOf(end)));
    if (arrows.size > 1 || isOptional === true) for (const arrow of arrows) ambiguous.add(arrow);
    // Count all messages of one arrow together.
    for (const end of new Set(ends.map((occurrence) => endOfArrow(model, occurrence))))
      counts.set(end, (counts.get(end) ?? 0) + 1);
  }
  const unbalanced = messages.flatMap(({ index, receipt: receiptRule, drawn }): MissingEnd[] => {
    const [send, receipt] = [sendOf(index), receiptOf(index)];
    const [sender, receiver] = [logOf(model, send), logOf(model, receipt)];
    if (receiptRule !== undefined || ambiguous.has(drawn) || sender === receiver || sender < 0 || receiver < 0)
      return [];
    const [sent, received] = [send, receipt].map((end) => counts.get(endOfArrow(model, end)) ?? 0);
    if (sent === received) return [];
    return [(sent ?? 0) > (received ?? 0) ? { occurrence: receipt, log: receiver } : { occurrence: send, log: sender }];
  });
  return firstInDiagram(model, unbalanced);
}

/** Identifies the send or receipt of an arrow, whichever of its messages the occurrence belongs to. */
function endOfArrow(model: LogModel, occurrence: Occurrence): number {
  return 2 * (model.arrowOf(occurrence) ?? -1) + (isReceipt(occurrence) ? 1 : 0);
}

function missingText(model: LogModel, { occurrence, log }: MissingEnd): ShownText {
  const { terms } = model.interaction;
  const name = nameArrow(model.contract.drawn, model.arrowOf(occurrence));
  const { name: owner = '', source = null } = model.logs[log] ?? {};
  const message = messageOf(occurrence);
  const canObserve = (end: Occurrence): boolean => terms.sets.has(model.observable[log] ?? 0, end);
  const isOneEnd = !canObserve(sendOf(message)) || !canObserve(receiptOf(message));
  const end = isReceipt(occurrence) ? 'the receipt of ' : 'the sending of ';
  return sentence`${isOneEnd ? end : ''}${name} is missing from the log of ${showAsIs(owner)}${source === null ? '' : sentence` (${showAsIs(source)})`}`;
}

/** The first by arrow, with each send before its receipt. */
function firstInDiagram(model: LogModel, ends: readonly MissingEnd[]): MissingEnd | null {
  const arrowOf = ({ occurrence }: MissingEnd): number => model.arrowOf(occurrence) ?? -1;
  return ends.toSorted((a, b) => arrowOf(a) - arrowOf(b) || a.occurrence - b.occurrence)[0] ?? null;
}
