/** Gives the checker a diagram's events on the wire, and adds to its verdict what they rest on. */
import { sentence, showAsIs } from '../../core/base/secrets/index.ts';
import { acceptsAnyText, removeMessages } from '../../core/checker/index.ts';
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import type { Trace, WireFacts } from '../../core/trace/index.ts';
import {
  asNotes,
  excusedBy,
  isOfRead,
  specWithMissingEvidence,
  withFinding,
  withNotes,
  type InstanceVerdict,
  type SpecVerdict,
  type Violation,
} from '../../core/verdict/index.ts';
import { mayWaitFor, memberOf, type WireArrow, type WireDiagram } from './arrows.ts';
import { eventsOf, eventsUnderFaults, type RunReading } from './events.ts';
import { doubtOf, notesOf, quoted, unfoundNotes, unpairedMessages } from './notes.ts';
import { readWire } from './read-wire.ts';
import { checkedRuns, deliveredIn, heldIn, readingsOf } from './readings.ts';
import { unreadableRuns } from './recoveries.ts';
import { syncOrders } from './syncs.ts';
import type { Found, WireReading, WireRun } from './types.ts';
import { unfoundArrows, whyNoRun, type Unfound } from './unfound.ts';

type Check = (contract: Contract, trace: Trace) => SpecVerdict;

/** A record of the wire, and those of its faults and reads if it has any. */
interface WireTrace {
  readonly wire: WireFacts;
  readonly faults?: Trace['faults'] | undefined;
  readonly reads?: Trace['reads'] | undefined;
}

const MAY_STOP = excusedBy(['a run that is not confirmed may stop early']);

/** `check` is the checker, for a trace of native events that is complete only if it has `ended`. */
export function checkWire(drawn: Contract, { wire: facts, faults, reads }: WireTrace, check: Check): SpecVerdict {
  const wire = readWire(drawn, facts);
  const runs = checkedRuns(wire, facts);
  const unfound = unfoundArrows(wire, facts);
  const advice = asNotes(
    'advice',
    unfoundNotes(whyNoRun(wire, facts)).map(({ text }) => text),
  );
  const checkReading = (readings: readonly RunReading[], losses: readonly string[] = []): SpecVerdict => {
    const stopped = readings.filter(({ mayStop }) => mayStop).map(({ run }) => run);
    const trace = {
      begun: true,
      ended: stopped.length === 0,
      ...(faults
        ? {
            ...eventsUnderFaults(readings, wire.diagram, facts),
            faults,
            unreadableRuns: unreadableRuns(runs, wire, facts),
          }
        : { events: eventsOf(readings, wire.diagram, facts) }),
      ...(reads && { reads }),
      ...(losses.length > 0 && { losses }),
    };
    const verdict = withStopped(check(contractOf(readings, wire, unfound), trace), stopped);
    return withNotes(verdict, [...unfoundNotes(unfound), ...advice, ...notesOf(readings, wire)]);
  };
  const doubt = doubtOf(runs, wire);
  if (doubt !== undefined) return specWithMissingEvidence(checkReading([]), doubt);
  const readings = faults === undefined ? readingsOf(runs, wire) : [deliveredIn(runs, wire)];
  const fitting = readings
    .values()
    .map((one) => checkReading(one))
    .find(({ outcome }) => outcome !== 'violates');
  return fitting ?? withHolds(checkReading(readings[0] ?? [], unpairedMessages(runs, wire)), runs, wire);
}

const isOf = ({ excerpt }: InstanceVerdict, { id }: WireRun): boolean =>
  excerpt.some(({ event }) => event.traceId === id);

/** Excuses the runs that only lack their end. The other runs of their scenario must still be complete. */
function withStopped(verdict: SpecVerdict, stopped: readonly WireRun[]): SpecVerdict {
  if (stopped.length === 0 || verdict.outcome !== 'incomplete') return verdict;
  const instances = verdict.instances.map((one) =>
    stopped.some((run) => isOf(one, run)) ? withFinding(one, MAY_STOP) : one,
  );
  const isExcused = instances.every(({ outcome }) => outcome === 'conforms');
  return isExcused ? withFinding({ ...verdict, instances }, MAY_STOP) : { ...verdict, instances };
}

/** The diagram as far as the wire can put it to the test. */
function contractOf(readings: readonly RunReading[], wire: WireReading, unfound: readonly Unfound[]): Contract {
  const { contract } = wire.diagram;
  const { rules = [], ordered = [], unordered } = contract;
  const runs = readings.map(({ run }) => run);
  // Our own hold must not break a time limit.
  const delayed = wire.diagram.arrows
    .filter((arrow) =>
      runs.flatMap(heldIn).some((held) => held.arrow === arrow || mayWaitFor(arrow, held.arrow, wire.diagram)),
    )
    .flatMap(({ target }) => target.arrows);
  const own: Contract = {
    ...contract,
    order: 'causal',
    messages: contract.messages.map((message) => withOwnText(withoutStatus(message, wire), wire.diagram)),
    ordered: [...ordered, ...syncOrders(wire.diagram)],
    unordered: [...unordered, ...acrossConnections(runs)],
    rules: rules.filter((rule) => rule.kind !== 'within' || !delayed.includes(rule.arrow)),
  };
  const removed = unfound.flatMap(({ arrow, cause }) =>
    arrow.target.messages.map(({ index }) => [index, { reason: cause }] as const),
  );
  return removeMessages(own, new Map(removed));
}

const isMessageOf = ({ target }: WireArrow, message: ContractMessage): boolean =>
  target.messages.some(({ index }) => index === message.index);

/** A drawn `OK` asks for a status only of HTTP. */
function withoutStatus(message: ContractMessage, { runs }: WireReading): ContractMessage {
  const { status, ...match } = message.match;
  const isOther = (one: Found): boolean => isMessageOf(one.arrow, message) && one.message.form !== 'http';
  return status !== undefined && runs.some(({ found }) => found.some(isOther)) ? { ...message, match } : message;
}

/** The checker takes a reply in any words, and `OK` for any branch. But here, each event has the text of its own arrow. */
function withOwnText(message: ContractMessage, { arrows }: WireDiagram): ContractMessage {
  const { target } = arrows.find((arrow) => isMessageOf(arrow, message)) ?? {};
  if (target === undefined || !acceptsAnyText(message)) return message;
  const { replyWords } = message.match;
  return { ...message, match: { ...message.match, ...(replyWords ? { words: replyWords } : { label: target.label }) } };
}

/** The pairs of arrows from one node to another that a run has sent on different connections. */
function acrossConnections(runs: readonly WireRun[]): readonly (readonly [number, number])[] {
  const isAcross = ({ message: one }: Found, { message: other }: Found): boolean =>
    one.from === other.from && one.to === other.to && one.connection !== other.connection;
  const indexesOf = ({ arrow }: Found): readonly number[] => arrow.target.messages.map(({ index }) => index);
  const pairs = runs
    .flatMap(({ found }) =>
      found.flatMap((one) => found.filter((other) => isAcross(one, other)).map((other) => [one, other] as const)),
    )
    .flatMap(([one, other]) =>
      indexesOf(one).flatMap((first) => indexesOf(other).map((second) => [first, second] as const)),
    );
  return [...new Map(pairs.filter(([first, second]) => first < second).map((pair) => [pair.join(), pair])).values()];
}

/** Says of a violation that came during a hold what was held. */
function withHolds(verdict: SpecVerdict, runs: readonly WireRun[], { diagram }: WireReading): SpecVerdict {
  const run = runs.find((one) => heldIn(one).length > 0);
  const explained = (instance: InstanceVerdict): InstanceVerdict => {
    const [first, ...others] = instance.violations;
    return run && first && isOf(instance, run)
      ? { ...instance, violations: [duringHold(first, run, diagram), ...others] }
      : instance;
  };
  return { ...verdict, instances: verdict.instances.map(explained) };
}

function duringHold(violation: Violation, run: WireRun, diagram: WireDiagram): Violation {
  const held = heldIn(run);
  const endMs = Number(run.scenario.hold?.endMs);
  const blamed = violation.kind === 'missing' ? violation.mustFollow : violation.arrow;
  const early = run.found
    .filter(({ message }) => message.readMs < endMs)
    .find((one) => !held.includes(one) && one.arrow.target.arrows.includes(blamed ?? -1));
  const [first] = held;
  if (first === undefined) return violation;
  const members = showAsIs(
    new Intl.ListFormat('en-GB').format(held.map(({ arrow, message }) => memberOf(arrow, message)).sort()),
  );
  const hold = sentence`${quoted(first.arrow)} was held for ${members}`;
  if (isOfRead(violation)) return { ...violation, text: sentence`${violation.text} (${hold})` };
  if (early === undefined || !mayWaitFor(early.arrow, first.arrow, diagram)) return violation;
  return { ...violation, topic: 'hold', text: sentence`${quoted(early.arrow)} was sent while ${hold}` };
}
