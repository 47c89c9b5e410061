/** Checks a diagram against the recording, and simplifies the arrows that do not hold. */
import { getOrCompute } from '../../../base/collections/index.ts';
import { ALIGNMENT_BOUNDS, check } from '../../../checking/checker/index.ts';
import type { SpecVerdict, Violation } from '../../../checking/verdict/index.ts';
import { compileContract, readBinding } from '../../../diagrams/contract/index.ts';
import { printMermaid } from '../../../diagrams/diagram/index.ts';
import { readDocument } from '../../../diagrams/dialects/index.ts';
import type { CallsFacts } from '../../../traces/trace/index.ts';
import { drawnArrows, toDiagram } from '../to-diagram.ts';
import { titleOf, type Entries, type Entry } from './entries.ts';
import type { Change } from './flow.ts';
import type { Arrow } from './layout.ts';
import { eventsFor } from './relevant.ts';
import type { Call } from './recorded.ts';
import { replyKeyOf, select, type Selection, type SelectOptions } from './selection.ts';

/** A recording, prepared to be drawn. */
export interface Recorded {
  readonly roots: readonly Call[];
  readonly entries: Entries;
  readonly facts: CallsFacts;
}

/** A diagram that its recording passes, with every call checked. */
export interface Verified extends Selection {
  readonly text: string;
  readonly arrows: readonly Arrow[];
  readonly verdict: SpecVerdict;
  /** The messages that had to be left out. */
  readonly rejected: ReadonlySet<string>;
}

/** What a round of checking says about an arrow. Without a change that may help, the arrow is left out. */
interface Fault {
  readonly arrow: Arrow;
  readonly change?: Change | undefined;
}

const ROUNDS_MAX = 12;
const WITHOUT_FIXES = { alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 0 } };
/** The strictest rule that `init` may add. */
const BINDING = 'unawaited: violate';

/** Draws an entry point. Undefined if no diagram of it passes. */
export function drawVerified(
  entry: Entry,
  recorded: Recorded,
  options: Omit<SelectOptions, 'rejected' | 'changes'>,
): Verified | undefined {
  const rejected = new Set<string>();
  const changes = new Map<string, Set<Change>>();
  for (let round = 0; round < ROUNDS_MAX && !rejected.has(''); round++) {
    const selection = select(entry, recorded.entries, { ...options, rejected, changes });
    const drawing = selection.flow.drawing(selection.choice);
    const text = printMermaid(toDiagram(drawing, titleOf(entry)));
    const arrows = drawnArrows(drawing);
    const verdict = verdictOn(
      text,
      recorded,
      arrows.every(({ isToCode }) => isToCode),
    );
    if (verdict === undefined) break;
    const faults = faultsOf(verdict, arrows);
    if (faults.length === 0) return { ...selection, text, arrows, verdict, rejected };
    for (const fault of oneForEachMessage(faults)) simplify(fault, rejected, changes);
  }
  return undefined;
}

const keyOf = ({ kind, message }: Arrow): string => (kind === 'reply' ? replyKeyOf(message) : message);

const oneForEachMessage = (faults: readonly Fault[]): Fault[] => [
  ...new Map(faults.toReversed().map((fault) => [fault.arrow.message, fault])).values(),
];

/** A reply goes first, then a change is tried, and then the call goes. */
function simplify({ arrow, change }: Fault, rejected: Set<string>, changes: Map<string, Set<Change>>): void {
  const own = getOrCompute(changes, arrow.message, () => new Set<Change>());
  if (arrow.kind === 'reply' || change === undefined || own.has(change)) rejected.add(keyOf(arrow));
  else own.add(change);
}

function verdictOn(text: string, { roots, facts }: Recorded, isAllCode: boolean): SpecVerdict | undefined {
  const [diagram] = readDocument(text, 'recorded.mmd').value;
  if (diagram === undefined) return undefined;
  const lock = { entry: undefined, acceptsChanges: false };
  const contract = { ...compileContract(diagram, readBinding(BINDING, 'recorded.yaml').value).value, lock };
  const events = eventsFor(contract, roots, facts);
  const trace = { events, calls: { ...facts, gaps: [], isBroad: true }, begun: true, ended: true };
  const gated = check(contract, trace, WITHOUT_FIXES);
  // Without a lock, a guess may tie a further call to an arrow that leaves the project.
  const bare =
    gated.outcome === 'conforms' && !isAllCode
      ? check(compileContract(diagram, []).value, trace, WITHOUT_FIXES)
      : gated;
  return bare.outcome === 'violates' ? bare : gated;
}

const CHANGES: Partial<Record<Violation['kind'], Change>> = { missing: 'optional', repeated: 'repeating' };

/** The first violation of each run. If there is none, the calls that were not checked, or else that no run gets to the end. */
function faultsOf({ outcome, instances, arrows: verdicts }: SpecVerdict, arrows: readonly Arrow[]): Fault[] {
  const violated = instances.flatMap(({ violations: [first] }): Fault[] => {
    const arrow = first && arrows[blamedArrow(first, arrows)];
    return arrow ? [{ arrow, change: first.isUnawaited === true ? 'async' : CHANGES[first.kind] }] : [];
  });
  if (violated.length > 0) return violated;
  const unchecked = verdicts.filter(({ callStatus = 'checked' }) => callStatus !== 'checked');
  const inner = unchecked.filter(({ callStatus }) => outcome === 'conforms' || callStatus !== 'not-reached');
  if (inner.length > 0) return inner.flatMap(({ index }) => arrows.slice(index, index + 1).map((arrow) => ({ arrow })));
  return outcome === 'conforms' ? [] : arrows.slice(0, 1).map((arrow) => ({ arrow, change: 'optional' }));
}

/** The entry cannot be left out, and a reply can be at the least cost. */
function blamedArrow({ arrow, mustFollow, expected }: Violation, arrows: readonly Arrow[]): number {
  const involved = [arrow, mustFollow, ...expected].flatMap((one) => (one === null || one === 0 ? [] : one));
  return involved.slice(0, 2).find((one) => arrows[one]?.kind === 'reply') ?? involved[0] ?? 0;
}
