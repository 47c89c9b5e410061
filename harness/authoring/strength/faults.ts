/** Lists the faults that can be planted in a sample, and that its diagram rules out. */
import { isUnsuccessful } from '../../core/checker/index.ts';
import { compileContract } from '../../sources/index.ts';
import { messagesIn, nodesOf, type Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { hasOneDomain, type SourcedEvent, type Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { hasPath } from './diagram-paths.ts';
import { drop, fail, repeat, replaceWord, replyOf, subtreeOf, swap } from './edits.ts';
import { checkRuns, coveringRuns, type CheckedCall, type SampleRun } from './runs.ts';

/** What is done to a call. `swapped` exchanges it with its sender's next call. */
export type FaultKind = 'dropped' | 'doubled' | 'swapped' | 'failed' | 'retargeted';

/** One fault in one call. */
export interface Fault {
  readonly kind: FaultKind;
  readonly arrow: number;
}

/** A fault in a checked call. */
export interface PlantedFault extends Fault {
  /** The event of the call. A fault in a log is an edit of its lines, and has none. */
  readonly sourced?: SourcedEvent;
  /** The part of the sample that holds the call's run, without the fault and with it. */
  readonly correct: Trace;
  readonly faulty: () => Trace;
}

/** The faults planted in a sample. */
export interface Planting {
  readonly faults: readonly PlantedFault[];
  /** How many more were left out, to bound the work of measuring a contract. */
  readonly omitted: number;
}

/** The most events that are checked to measure one contract, over all faults. */
const EVENTS_MAX = 100_000;
/** A check costs at least as much as this many events. */
const EVENTS_PER_CHECK = 200;

/**
 * Plants each kind of fault once for each arrow that one of the contracts checks in a conforming run. Faults that the
 * diagram allows, such as a doubled call in a loop, are left out. Those that only a binding allows are not.
 */
export function plantFaults(
  diagram: Diagram,
  contracts: readonly Contract[],
  trace: Trace,
  verdictOf = (contract: Contract): SpecVerdict => checkRuns(contract, trace),
): Planting {
  const drawn = compileContract(diagram, []).value;
  const all = new Map<string, PlantedFault>();
  for (const contract of contracts)
    for (const run of coveringRuns(contract, trace, verdictOf(contract)))
      for (const fault of faultsOf(drawn, run)) {
        const key = `${fault.kind} ${fault.arrow}`;
        if (!all.has(key)) all.set(key, fault);
      }
  let work = 0;
  const faults = [...all.values()].filter(
    ({ correct }) => (work += Math.max(EVENTS_PER_CHECK, correct.events.length)) <= EVENTS_MAX,
  );
  return { faults, omitted: all.size - faults.length };
}

/** A checked call, with the hops through proxies that the diagram leaves out. */
export interface Operation extends CheckedCall {
  readonly hops: readonly SourcedEvent[];
  /** The first hop, and everything that it caused. */
  readonly first: SourcedEvent;
  readonly subtree: ReadonlySet<SourcedEvent>;
}

/** The operations of a run. */
export function operationsOf({ trace: { events }, calls }: SampleRun): Operation[] {
  return calls.map((call) => {
    const isHop = (one: SourcedEvent): boolean =>
      one.event.span?.protocol === 'http' && one.event.kind === 'call' && calls.every(({ sourced }) => sourced !== one);
    const isForwarded = (outer: SourcedEvent, inner: SourcedEvent): boolean =>
      outer.event.id === inner.event.parent && outer.event.label.split(' ')[0] === inner.event.label.split(' ')[0];
    const hops = [call.sourced];
    for (const hop of hops)
      for (const one of events)
        if ((isForwarded(one, hop) || isForwarded(hop, one)) && isHop(one) && !hops.includes(one)) hops.push(one);
    const first = events.find((one) => hops.includes(one)) ?? call.sourced;
    return { ...call, hops, first, subtree: subtreeOf(events, first) };
  });
}

function faultsOf(drawn: Contract, run: SampleRun): PlantedFault[] {
  const { trace } = run;
  const { events } = trace;
  const operations = operationsOf(run).filter(
    ({ arrow }, at) => run.calls.findIndex((one) => one.arrow === arrow) === at,
  );
  const allows = pathTestOf(drawn, operations);
  const canMove = hasOneDomain(events);
  return operations.flatMap((operation, at) => {
    const { arrow, sourced, first, hops, subtree } = operation;
    const arrowsOf = (isInside: boolean): number[] =>
      operations
        .flatMap((one) => (subtree.has(one.sourced) === isInside ? one.arrow : []))
        .sort((one, other) => one - other);
    const [inside, outside] = [arrowsOf(true), arrowsOf(false)];
    const next = operations.slice(at + 1).find((one) => isSibling(drawn, operations, operation, one));
    const reply = replyOf(events, sourced);
    const word = targetOf(sourced, drawn.drawn[arrow]?.text ?? '');
    // Without its first call there is no run to check.
    const isRequired = at > 0 && !allows(outside);
    const all = [...inside, ...outside].sort((one, other) => one - other);
    const isSingle = !allows(all.flatMap((one) => (one === inside.at(-1) ? [one, ...inside] : one)));
    const edits: Record<FaultKind, false | (() => Trace['events'])> = {
      dropped: isRequired && (() => drop(events, first)),
      doubled: canMove && at > 0 && isSingle && (() => repeat(events, first)),
      swapped:
        canMove &&
        next !== undefined &&
        !areConcurrent(drawn, arrow, next.arrow) &&
        (() => swap(events, first, next.first)),
      // A test whose own call throws fails by itself.
      failed:
        (at > 0 || trace.calls === undefined) &&
        reply !== undefined &&
        !isUnsuccessful(reply.event) &&
        (() => fail(events, hops)),
      retargeted: isRequired && word !== undefined && (() => replaceWord(events, hops, word, 'elsewhere')),
    };
    return FAULT_KINDS.flatMap((kind) => {
      const edit = edits[kind];
      return edit === false
        ? []
        : { kind, arrow, sourced, correct: trace, faulty: () => ({ ...trace, events: edit() }) };
    });
  });
}

/** In the order in which they are listed. */
export const FAULT_KINDS = ['dropped', 'doubled', 'swapped', 'failed', 'retargeted'] as const;

/** Returns a test of whether the diagram has a path with these calls, given that it allows the run's own. */
export function pathTestOf(
  contract: Contract,
  operations: readonly Pick<Fault, 'arrow'>[],
): (arrows: readonly number[]) => boolean {
  const taken = operations.map(({ arrow }) => arrow).sort((one, other) => one - other);
  const others = contract.drawn.filter(({ index }) => !taken.includes(index));
  // A call that the run lacks may be unobservable or behind a mock. It is skipped only if no path does without that.
  const silent = new Set(others.map(({ index }) => index));
  for (const { index, style } of others)
    if (style !== 'dashed' && silent.delete(index) && !hasPath(contract, taken, silent)) silent.add(index);
  return (arrows) => hasPath(contract, arrows, silent);
}

/** Whether one participant makes both calls while it handles the same call. */
function isSibling({ drawn }: Contract, all: readonly Operation[], one: Operation, other: Operation): boolean {
  const callerOf = (inner: Operation): Operation | undefined =>
    all.findLast((outer) => outer !== inner && outer.subtree.has(inner.sourced));
  return (
    drawn[one.arrow]?.from === drawn[other.arrow]?.from &&
    callerOf(one) === callerOf(other) &&
    // A delivery happens whenever its receiver is ready.
    other.sourced.event.point !== 'receive' &&
    one.first !== other.first
  );
}

/** Whether two arrows are in different branches of a `par`. */
export function areConcurrent({ term, messages }: Contract, ...arrows: readonly number[]): boolean {
  const parallel = nodesOf(term).flatMap((node) => (node.kind === 'par' ? [node.operands.map(messagesIn)] : []));
  return parallel.some((operands) => {
    const places = arrows.map((arrow) => operands.findIndex((own) => own.some((at) => messages[at]?.drawn === arrow)));
    return !places.includes(-1) && places[0] !== places[1];
  });
}

/** The word of a call's label that names its target: preferably one that is drawn, or that its route has. */
function targetOf({ event: { label, span } }: SourcedEvent, drawnText: string): string | undefined {
  const wordsOf = (text: string): string[] => text.match(/[\p{L}_]{2,}/gu) ?? [];
  const words = wordsOf(label.replace(/\?.*/su, '').replace(/^[A-Z]+ /u, ''));
  const known = [drawnText, span?.labels.find((one) => /\{|\/:/u.test(one)) ?? ''].map(wordsOf);
  return known.map((own) => words.findLast((word) => own.includes(word))).find(Boolean) ?? words[0];
}
