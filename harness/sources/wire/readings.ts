/** The ways in which the runs of a record can be read. A run violates only if none of them fits. */
import { WIRE_CLIENT, type WireFacts } from '../../core/trace/index.ts';
import { mayWaitFor, repliesTo, type WireArrow, type WireDiagram } from './arrows.ts';
import { exchangesOf, type Exchange } from './attempts.ts';
import { hasArrived, type RunReading } from './events.ts';
import { isFailure } from './kinds.ts';
import { teaches } from './lessons.ts';
import type { Found, WireReading, WireRun } from './types.ts';

/** The runs to check: those of the last scenarios, and the earlier ones that a rule or a late message concerns. */
export function checkedRuns({ runs, diagram }: WireReading, { scenarios, first }: WireFacts): readonly WireRun[] {
  const hasRules = (diagram.contract.rules ?? []).length > 0;
  const startMs = scenarios[first]?.startMs ?? 0;
  return runs.filter(({ found }) => hasRules || found.some(({ message }) => message.readMs >= startMs));
}

/** The messages of the run that were held. */
export const heldIn = ({ found, scenario }: WireRun): readonly Found[] =>
  found.filter(({ message }) => scenario.hold?.messages.includes(message.id));

/** The likeliest reading of all runs comes first. */
export function readingsOf(runs: readonly WireRun[], wire: WireReading): readonly (readonly RunReading[])[] {
  const plain = runs.map((run) => readingOf(run, exchangesOf(run, wire.diagram), wire));
  if (runs.every((run) => heldIn(run).length === 0)) return [plain];
  const late = plain.map((one) => ({ ...one, exchanges: withoutHeldReplies(one) }));
  return [plain, late, late.map((one) => withoutRecovery(one, wire))];
}

/** Under a fault, a message that was not delivered is lost. The promises of the diagram then say what may be absent. */
export function deliveredIn(runs: readonly WireRun[], { diagram }: WireReading): readonly RunReading[] {
  return runs.map((run) => {
    const all = exchangesOf(run, diagram);
    const exchanges = all
      .flatMap((one) => (isDelivered(one) ? one : asUnanswered(one, all, diagram)))
      .map((one) => (one.reply === undefined || hasArrived(one.reply.message) ? one : { ...one, reply: undefined }));
    return { run, exchanges, mayStop: false };
  });
}

const isDelivered = ({ attempts }: Exchange): boolean => attempts.some(({ message }) => hasArrived(message));

/** To its sender, a call that never arrived is one without an answer. A branch may draw that, and any other lacks the reply. */
function asUnanswered(lost: Exchange, all: readonly Exchange[], diagram: WireDiagram): readonly Exchange[] {
  const [{ arrow, message }] = lost.attempts;
  const alike = all.filter(({ attempts: [one] }) => one.arrow === arrow && one.message.to === message.to);
  const standsAlone = alike[0] === lost && !alike.some(isDelivered);
  if (!standsAlone || repliesTo(arrow, diagram).length === 0) return [];
  return [{ attempts: [{ arrow, message: { ...message, deliveredMs: message.readMs } }], reply: undefined }];
}

function readingOf(run: WireRun, exchanges: readonly Exchange[], { diagram }: WireReading): RunReading {
  const isUnanswered = exchanges.some(
    ({ attempts: [{ arrow, message }], reply }) =>
      message.from === WIRE_CLIENT && reply === undefined && repliesTo(arrow, diagram).length > 0,
  );
  const hasFailed = run.errors.some(({ message }) => message.to === WIRE_CLIENT) || run.scenario.isDisturbed;
  return { run, exchanges, mayStop: isUnanswered && hasFailed };
}

/** A node may have stopped waiting, and a reply that nobody received chooses no branch. */
function withoutHeldReplies({ run, exchanges }: RunReading): readonly Exchange[] {
  const held = heldIn(run);
  const isHeld = ({ attempts, reply }: Exchange): boolean =>
    held.some((one) => one === reply || attempts.some((attempt) => attempt === (one.call ?? one)));
  return exchanges.map((exchange) => (isHeld(exchange) ? { ...exchange, reply: undefined } : exchange));
}

/**
 * If the diagram does not draw what follows a time-out, a run that ends in failure may undo its work in any way. So the
 * arrows that its undisturbed twin lacks are left out. One that is confirmed, or that the twin has, must still wait.
 */
function withoutRecovery(reading: RunReading, wire: WireReading): RunReading {
  const { run, exchanges } = reading;
  const [held] = heldIn(run);
  const twin = wire.runs.find(({ scenario, ordinal }) => teaches(scenario) && ordinal === run.ordinal);
  const isUsual = (arrow: WireArrow): boolean => twin?.found.some((one) => one.arrow === arrow) ?? true;
  const isConfirmed = run.found.some(({ message }) => message.to === WIRE_CLIENT && !isFailure(message));
  if (held === undefined || isConfirmed || drawsTimeOut(held.arrow, isUsual, wire)) return reading;
  const usual = exchanges
    .filter(({ attempts: [first] }) => isUsual(first.arrow))
    .map((exchange) =>
      exchange.reply && !isUsual(exchange.reply.arrow) ? { ...exchange, reply: undefined } : exchange,
    );
  return { run, exchanges: usual, mayStop: true };
}

/** Whether an unusual arrow below the held one does not wait for it. */
const drawsTimeOut = (held: WireArrow, isUsual: (arrow: WireArrow) => boolean, { diagram }: WireReading): boolean =>
  diagram.arrows.some(
    (arrow) =>
      arrow.message.index > held.message.index &&
      [held.message.from, held.message.to].includes(arrow.message.from) &&
      ![isUsual(arrow), arrow.message.kind === 'reply', mayWaitFor(arrow, held, diagram)].includes(true),
  );
