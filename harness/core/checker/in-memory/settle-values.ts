/** Completes the verdicts of the runs that values have found. */
import { EMPTY_RUN, withViolations, type InstanceVerdict, type Violation } from '../../verdict/index.ts';
import { flatItems, messagesIn, nodesOf, type Contract } from '../../contract/index.ts';
import { conformsSoFar, violates } from '../correlation/trial.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { undecidedRun } from '../monitor/instance.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { nameMessage, violationOf } from '../monitor/members/texts.ts';
import { Warnings } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import { doubtOfGuessedRuns, type DoubtOf } from './guessed-runs.ts';
import { ASSIGNMENT_DEPENDENT_KINDS, downgradeToInconclusive } from '../violations/downgrade.ts';
import { excerptAround } from '../violations/excerpt.ts';
import { withOtherIds } from './other-ids.ts';
import type { SourcedEvent } from '../../trace/index.ts';

/** Turns the notes of the runs into warnings, and withdraws the violations that a guessed run may explain. */
export function settleValues(found: Findings): Pick<Findings, 'instances' | 'counted'> {
  const { contract, instances, counted = [] } = found;
  if (contract.values === undefined) return { instances };
  const warnings = new Warnings();
  const runs = [...instances, ...surplusRuns(found)].map(({ valueNotes = [], ...run }) => {
    for (const note of valueNotes) warnings.merge({ ...note, count: 1, isUnchecked: true });
    return run;
  });
  const settled = runs.some(violates) ? withoutGuesses(runs, found, doubtOfGuessedRuns(found, contract.values)) : runs;
  return { instances: withOtherIds({ ...found, instances: settled }), counted: [...counted, ...warnings.list] };
}

function withoutGuesses(runs: readonly InstanceVerdict[], found: Findings, doubtOf: DoubtOf): InstanceVerdict[] {
  const isShort = shortageTest(found);
  return runs.map((run) => {
    const [doubt] = run.violations.slice(0, 1).map(doubtOf);
    if (doubt === undefined || run.violations.some(isShort)) return run;
    return downgradeToInconclusive(run, doubt, [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-value', 'wrong-branch']);
  });
}

/** If every run needs an arrow, and there are fewer events than runs, one is missing however they are assigned. */
function shortageTest({ contract, instances, inside, trace }: Findings): (violation: Violation) => boolean {
  const [name = ''] = contract.key;
  const startless = new Set<string | undefined>(
    instances.filter(({ finding }) => finding?.kind === 'begun-before').map(({ key }) => key[name]),
  );
  const events = inside.filter(({ values }) => !startless.has(values.get(name)));
  const isShort = (message: number): boolean =>
    events.filter((event) => candidatesOfEvent(event).includes(message)).length < instances.length - startless.size;
  const short = trace.ended ? unconditionalMessages(contract).filter(isShort) : [];
  return ({ kind, arrow }) =>
    kind === 'missing' && short.some((message) => messageAt(contract, message).drawn === arrow);
}

function unconditionalMessages({ term }: Contract): number[] {
  const end = Math.min(
    ...nodesOf(term)
      .filter(({ kind }) => kind === 'break')
      .flatMap(messagesIn),
  );
  const items = flatItems({ kind: 'seq', items: [term] });
  return items.flatMap((node) => (node.kind === 'message' && node.message < end ? node.message : []));
}

/** An event that every run has passed over does not vanish. It is a fault, unless its cause may lie before the trace. */
function surplusRuns({ contract, instances, inside, ignored = [], unmatched, trace }: Findings): InstanceVerdict[] {
  const event = ignored.slice(0, 1).find((one) => !mayAnswerAny(unmatched, one.sourced));
  const message = event && candidatesOfEvent(event)[0];
  if (event === undefined || message === undefined) return [];
  if (contract.values?.needsOwnEvents !== true || !instances.every(conformsSoFar)) return [];
  if (!trace.begun && comesFirst(inside, event))
    return [
      undecidedRun({ key: new Map(), events: [event] }, { kind: 'begun-before', text: 'begun before the trace' }),
    ];
  const text = `${nameMessage(contract, message)} happened when no run could have it`;
  const violation = violationOf(contract, 'unexpected', { message, event }, { text });
  const excerpt = excerptAround([event], violation.event, () => violation.arrow);
  return [withViolations({ ...EMPTY_RUN, isUnnamed: true, excerpt }, [violation])];
}

/** Whether an event is a reply that may answer one of these undrawn messages. It then keeps its note. */
const mayAnswerAny = (undrawn: readonly SourcedEvent[], { event: reply }: SourcedEvent): boolean =>
  reply.kind === 'reply' && undrawn.some(({ event }) => event.from === reply.to && event.to === reply.from);

/** Whether the trace begins with an event, or it is the first reply of its arrow. */
function comesFirst(inside: readonly MatchedEvent[], { index, messages, sourced }: MatchedEvent): boolean {
  const isAlike = (other: MatchedEvent): boolean => other.messages.some((one) => messages.includes(one));
  return inside.find((other) => sourced.event.kind !== 'reply' || isAlike(other))?.index === index;
}
