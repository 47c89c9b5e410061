import type { DrawnArrow } from '../../contract/index.ts';
import type { Alignment, AlignmentEdit, InstanceVerdict, QuotedEvent, Violation } from '../../verdict/index.ts';
import { describeViolation } from '../violations/messages.ts';

type FoundAlignment = Extract<Alignment, { readonly kind: 'found' }>;

/** The violations that an alignment can replace. Violations of the binding's rules are kept. */
const ORDER_KINDS: ReadonlySet<Violation['kind']> = new Set([
  'out-of-order',
  'missing',
  'repeated',
  'unexpected',
  'wrong-participant',
]);

/** Excludes violations about retries, because the alignment sees the attempts merged into one call. */
const isAboutOrder = ({ kind, topic }: Violation): boolean => ORDER_KINDS.has(kind) && topic !== 'retry';

/**
 * Attaches the alignment, and rewrites the violations from it if it explains lost messages better.
 *
 * Error recovery looks only a few events ahead. After a wrong choice, one lost message causes many false violations, or
 * the wrong message is reported. The alignment covers the whole run. Misplaced events keep the monitor's violations,
 * which name both arrows of a broken pair.
 */
export function explainByAlignment(
  verdict: InstanceVerdict,
  alignment: Alignment,
  arrows: readonly DrawnArrow[],
): InstanceVerdict {
  // If the only violation is a forbidden event outside any run, no arrows are missing.
  if (verdict.events === 0 && verdict.violations.every(({ kind }) => kind === 'forbidden')) return verdict;
  const aligned = { ...verdict, alignment };
  if (alignment.kind !== 'found' || !hasOnlyMissing(alignment)) return aligned;
  const missing = new Set(alignment.edits.map(({ arrow }) => arrow));
  // A wrong participant or status is more informative than "missing", if the alignment lacks the same arrow.
  const isNearMatch = ({ kind, arrow }: Violation): boolean =>
    (kind === 'wrong-participant' || kind === 'wrong-status') && (arrow === null || missing.has(arrow));
  if (verdict.violations.some(isNearMatch)) return aligned;
  const orderViolations = verdict.violations.filter(isAboutOrder);
  const gaps = gapsOf(alignment.edits);
  if (gaps.length >= orderViolations.length && !reportOtherArrows(orderViolations, missing, verdict)) return aligned;
  const rest = verdict.violations.filter((violation) => !isAboutOrder(violation));
  return { ...aligned, violations: [...gaps.map((gap) => violationOf(gap, verdict, arrows)), ...rest] };
}

/** Whether all edits add a missing message, and none was left out of the list. */
const hasOnlyMissing = ({ cost, edits }: FoundAlignment): boolean =>
  cost === edits.length && edits.every(({ kind }) => kind === 'missing');

/** Whether every violation calls an arrow missing that the alignment does not add: before an event, or although the run has it. */
function reportOtherArrows(
  violations: readonly Violation[],
  missing: ReadonlySet<number>,
  { taken }: InstanceVerdict,
): boolean {
  const isOther = ({ kind, arrow, event }: Violation): boolean =>
    kind === 'missing' && arrow !== null && !missing.has(arrow) && (event !== null || arrow in taken);
  return violations.length > 0 && violations.every(isOther);
}

/** A missing arrow, and the number of further arrows that are missing before the same event. */
interface Gap {
  readonly arrow: number;
  readonly before: QuotedEvent | null;
  readonly further: number;
}

function gapsOf(edits: readonly AlignmentEdit[]): readonly Gap[] {
  const gaps: Gap[] = [];
  for (const edit of edits) {
    if (edit.kind !== 'missing') continue;
    const last = gaps.at(-1);
    if (last !== undefined && isSameEvent(last.before, edit.before))
      gaps[gaps.length - 1] = { ...last, further: last.further + 1 };
    else gaps.push({ arrow: edit.arrow, before: edit.before, further: 0 });
  }
  return gaps;
}

function isSameEvent(one: QuotedEvent | null, other: QuotedEvent | null): boolean {
  return one?.source === other?.source && one?.line === other?.line && one?.seq === other?.seq;
}

function violationOf(
  { arrow, before, further }: Gap,
  verdict: InstanceVerdict,
  arrows: readonly DrawnArrow[],
): Violation {
  const mustFollow = arrowOf(before, verdict);
  const violation: Violation = { kind: 'missing', arrow, event: before, mustFollow, expected: [arrow], text: '' };
  return { ...violation, text: describeViolation(violation, arrows, further) };
}

/** The arrow that the event was consumed as, if the verdict quotes the event. */
function arrowOf(event: QuotedEvent | null, { violations, excerpt }: InstanceVerdict): number | null {
  if (event === null) return null;
  const reported = violations.find((violation) => violation.event !== null && isSameEvent(violation.event, event));
  return excerpt.find((row) => isSameEvent(row.event, event))?.arrow ?? reported?.arrow ?? null;
}
