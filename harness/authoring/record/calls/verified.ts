/** Checks a diagram against the recording, and simplifies the arrows that do not hold. */
import { ALIGNMENT_BOUNDS } from '../../../core/checker/index.ts';
import { checkRuns } from '../../../checking/driver/index.ts';
import type { SpecVerdict, Violation } from '../../../core/verdict/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { printMermaid } from '../../../core/diagram/index.ts';
import { readDocument } from '../../../notations/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { drawnArrows, toDiagram } from '../to-diagram.ts';
import { titleOf, type Entries, type Entry } from './entries.ts';
import { replyKeyOf, type Change, type Choice } from './flow.ts';
import type { Arrow } from './fragments.ts';
import type { Draft } from './relevant.ts';
import { select, type Selection, type SelectOptions } from './selection.ts';

/** Gives the trace that a diagram is checked against, or nothing if the limit for checking has been reached. */
export type TraceFor = (draft: Draft) => Trace | undefined;

/** A diagram that a recording passes, with every call site checked. */
export interface Verified extends Selection {
  readonly text: string;
  readonly arrows: readonly Arrow[];
  readonly verdict: SpecVerdict;
  /** With the messages that had to be left out or changed. */
  readonly options: SelectOptions;
}

/** What a round of checking says about an arrow. Without a change that may help, the arrow is left out. */
interface Fault {
  readonly arrow: Arrow;
  readonly change?: Change | undefined;
  /** Only this call site of the message is at fault. */
  readonly site?: string | undefined;
}

const ROUNDS_MAX = 16;
const WITHOUT_FIXES = { alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 0 } };
/** The strictest rule that `init` may add. */
const BINDING = 'unawaited: violate';

/** Draws an entry point. Undefined if no diagram of it passes. */
export function drawVerified(
  entry: Entry,
  entries: Entries,
  options: SelectOptions,
  traceFor: TraceFor,
): Verified | undefined {
  let current = options;
  for (let round = 0; round < ROUNDS_MAX && !current.rejected.has(''); round++) {
    const selection = select(entry, entries, current);
    const drawing = selection.flow.drawing(selection.choice);
    const text = printMermaid(toDiagram(drawing, titleOf(entry)));
    const arrows = drawnArrows<Arrow>(drawing);
    const verdict = verdictOn({ ...selection, text, arrows }, traceFor);
    if (verdict === undefined) break;
    const faults = faultsOf(verdict, arrows);
    if (faults.length === 0) return { ...selection, text, arrows, verdict, options: current };
    current = simplified(current, faults);
  }
  return undefined;
}

/** Simplifies a diagram until another recording passes too. It gets no new message, which that recording might lack. */
export function confirmed(drawn: Verified, entries: Entries, traceFor: TraceFor): Verified | undefined {
  const { flow, choice, options, arrows } = drawn;
  const verdict = verdictOn(drawn, traceFor);
  const faults = verdict === undefined ? [] : faultsOf(verdict, arrows);
  if (faults.length === 0) return verdict && { ...drawn, verdict };
  return drawVerified(flow.entry, entries, { ...simplified(options, faults), only: new Set(choice.keys()) }, traceFor);
}

const keyOf = ({ kind, message }: Arrow): string => (kind === 'reply' ? replyKeyOf(message) : message);

const oneForEachMessage = (faults: readonly Fault[]): Fault[] => [
  ...new Map(faults.toReversed().map((fault) => [fault.arrow.message, fault])).values(),
];

/** A reply goes first, then a change is tried, and then the call goes. */
function simplified(options: SelectOptions, faults: readonly Fault[]): SelectOptions {
  const rejected = new Set(options.rejected);
  const changes = new Map(options.changes);
  for (const { arrow, change, site } of oneForEachMessage(faults)) {
    const own = changes.get(arrow.message) ?? new Set<Change>();
    if (site !== undefined) rejected.add(site);
    else if (arrow.kind === 'reply' || change === undefined || own.has(change)) rejected.add(keyOf(arrow));
    else changes.set(arrow.message, new Set([...own, change]));
  }
  return { ...options, rejected, changes: rejected.size > options.rejected.size ? withoutOptions(changes) : changes };
}

/** A call may have seemed optional only because of one that is now left out. */
const withoutOptions = (changes: Choice): Choice =>
  new Map(
    [...changes].map(([message, own]) => [
      message,
      new Set([...own].filter((one) => one !== 'optional' || message === '')),
    ]),
  );

function verdictOn(
  { flow, text, arrows }: Pick<Verified, 'flow' | 'text' | 'arrows'>,
  traceFor: TraceFor,
): SpecVerdict | undefined {
  const [diagram] = readDocument(text, 'recorded.mmd').value;
  if (diagram === undefined) return undefined;
  const lock = { entry: undefined, acceptsChanges: false };
  const contract = { ...compileContract(diagram, readBinding(BINDING, 'recorded.yaml').value).value, lock };
  const hasOperation = arrows.slice(1).some(({ kind, text }) => kind !== 'reply' && !text.endsWith(')'));
  const trace = traceFor({ entry: flow.entry, contract, hasOperation });
  if (trace === undefined) return undefined;
  const isAllCode = arrows.every(({ isToCode }) => isToCode);
  const gated = checkRuns(contract, trace, WITHOUT_FIXES);
  // Without a lock, a guess may tie a further call to an arrow that leaves the project.
  const bare =
    gated.outcome === 'conforms' && !isAllCode
      ? checkRuns(compileContract(diagram, []).value, trace, WITHOUT_FIXES)
      : gated;
  return bare.outcome === 'violates' ? bare : gated;
}

/** A call that seems to repeat is also made by other code, so it gets no loop. */
function changeFor({ kind, isUnawaited }: Violation, { text }: Arrow): Change | undefined {
  if (isUnawaited === true) return 'async';
  if (text.includes(').')) return 'name only';
  return kind === 'missing' ? 'optional' : undefined;
}

/** The first violation of each run. If there is none, the calls that were not checked, or else that no run gets to the end. */
function faultsOf({ outcome, instances, arrows: verdicts }: SpecVerdict, arrows: readonly Arrow[]): Fault[] {
  const violated = instances.flatMap(({ violations: [first] }): Fault[] => {
    const arrow = first && arrows[requiredInstead(blamedArrow(first, arrows), first, arrows)];
    return arrow ? [{ arrow, change: changeFor(first, arrow) }] : [];
  });
  // A call may only seem to be missing, because of one that has to go.
  const certain = violated.filter(({ change }) => change !== 'optional');
  if (violated.length > 0) return certain.length > 0 ? certain : violated;
  const needed = outcome === 'conforms' ? withoutUntestedCopies(verdicts, arrows) : verdicts;
  const unchecked = needed.filter(
    ({ callStatus = 'checked', waitsFor }) => callStatus !== 'checked' && waitsFor === undefined,
  );

  const checked = new Set(
    arrows.filter((_, at) => verdicts[at]?.callStatus === 'checked').map(({ message }) => message),
  );
  const inner = unchecked.filter(({ callStatus }) => checked.has('') || callStatus !== 'not-reached');
  const faultAt = (arrow: Arrow): Fault => ({
    arrow,
    site: checked.has(arrow.message) ? arrow.site : undefined,
    change: /^[\w$()]+\.|^\w+ .* \(/u.test(arrow.text) ? 'name only' : undefined,
  });
  if (inner.length > 0) return inner.flatMap(({ index }) => arrows[index] ?? []).map(faultAt);
  return outcome === 'conforms' ? [] : arrows.slice(0, 1).map((arrow) => ({ arrow, change: 'optional' }));
}

/** The code below a nested `return` is copied into several branches. It is enough that the tests reach one copy of a call. */
function withoutUntestedCopies(verdicts: SpecVerdict['arrows'], arrows: readonly Arrow[]): SpecVerdict['arrows'] {
  const siteOf = ({ index }: SpecVerdict['arrows'][number]): string | number => arrows[index]?.site ?? index;
  const checked = new Set(verdicts.filter(({ callStatus }) => callStatus === 'checked').map(siteOf));
  return verdicts.filter((one) => one.callStatus !== 'not-reached' || !checked.has(siteOf(one)));
}

/** The entry cannot be left out, and a reply can be at the least cost. */
function blamedArrow({ arrow, mustFollow, expected }: Violation, arrows: readonly Arrow[]): number {
  const involved = [arrow, mustFollow, ...expected.filter((one) => arrows[one]?.isExit !== true)].flatMap((one) =>
    one === null || one === 0 ? [] : one,
  );
  return involved.slice(0, 2).find((one) => arrows[one]?.kind === 'reply') ?? involved[0] ?? 0;
}

/** An optional write cannot be missing. The error that passed it by has also passed a required call below it. */
function requiredInstead(blamed: number, { kind, expected }: Violation, arrows: readonly Arrow[]): number {
  const { isWrite = false, isOptional = false } = arrows[blamed] ?? {};
  if (kind !== 'missing' || !isWrite || !isOptional) return blamed;
  return expected.find((one) => one > blamed && arrows[one]?.isOptional === false) ?? blamed;
}
