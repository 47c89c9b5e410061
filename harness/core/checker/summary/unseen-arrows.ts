/** The notes on arrows that never matched in a trace that passes. A typo or a deleted step would look the same. */
import { isHeartbeat } from '../../base/words/index.ts';
import { enclosingOperands, isForEach, shownLabel, type Contract, type ContractMessage } from '../../contract/index.ts';
import { eventPlace, type SourcedEvent } from '../../trace/index.ts';
import { subjectOf, type ArrowVerdict, type Note, type SpecVerdict } from '../../verdict/index.ts';
import { compare, isSimilar, patternOf } from '../matching/compare.ts';
import { arrowsText, arrowText, messageSubjects } from './arrow-names.ts';
import type { Findings } from './findings.ts';
import { areInOtherBranches } from '../matching/reply-texts.ts';

/** At most this many distinct labels are compared for each pair of participants. */
const LABELS_MAX = 1_000;

/** An arrow that the binding calls `untested` gets none. The runs of Kubernetes objects have their own notes. */
export function unseenArrowNotes(findings: Findings, { arrows, outcome }: SpecVerdict): Note[] {
  const { contract } = findings;
  if (contract.flow !== undefined || !arrows.some(({ status }) => status === 'conforms' || status === 'violates'))
    return [];
  const unseen = contract.messages.filter(
    ({ kind, entry, drawn }) =>
      kind !== 'reply' && entry === undefined && arrows[drawn]?.status === 'unseen' && !isUntested(contract, drawn),
  );
  const examples = unseen.length === 0 ? [] : distinctRequests(outsideControlPlane(findings));
  const unmatched = unseen.filter(({ index }) => !findings.inside.some(({ messages }) => messages.includes(index)));
  const ofRoutes = unmatched.flatMap((message) => routeNotes(contract, message, examples));
  if (outcome !== 'conforms') return ofRoutes.filter(({ kind }) => kind === 'likely-typo');
  const open = unseen.filter(
    ({ index }) => !ofRoutes.some(({ subjects }) => subjects?.[0] === messageSubjects(contract, index)[0]),
  );
  const notes = [...ofRoutes, ...emptyLoopNotes(contract, arrows, open)];
  return notes.length > 0 ? notes : firstArrowNotes(contract, arrows, unseen);
}

/** Every route of a control plane has reads, watches and status writes that no diagram draws. */
const outsideControlPlane = ({ contract, unmatched }: Findings): readonly SourcedEvent[] =>
  contract.isOfControlPlane === true
    ? []
    : unmatched.filter(({ event }) => event.attributes?.['k8s.resource'] === undefined);

const isUntested = ({ written }: Contract, arrow: number): boolean => written?.untested.includes(arrow) === true;

/** An event with the right label that fails a condition, or belongs to another call, is no sign of a wrong label. */
function routeNotes(contract: Contract, message: ContractMessage, examples: readonly SourcedEvent[]): Note[] {
  const pattern = patternOf(message);
  if (pattern === undefined) return [];
  const onRoute = examples.filter(
    ({ event }) => compare(contract, message, event).find((part) => part !== 'kind') === 'label',
  );
  const similar = onRoute.find(({ event }) =>
    [event.label, ...(event.span?.labels ?? [])].some((one) => isSimilar(pattern, one)),
  );
  const other =
    similar ?? onRoute.find(({ event }) => event.span?.isHousekeeping !== true && !isHeartbeat(event.label));
  if (other === undefined) return [];
  const { from, to } = other.event;
  const [kind, words] = similar
    ? (['likely-typo', 'the similar event'] as const)
    : (['unmatched-route', 'on its route,'] as const);
  const text = `${arrowText(contract, contract.drawn[message.drawn])} never matched, but ${words} ${from} -> ${to} "${shownLabel(contract, other.event)}" (${eventPlace(other)}) matches no arrow; if they are the same message, correct the label or bind it`;
  return [{ kind, text, subjects: messageSubjects(contract, message.index) }];
}

/** A fan-out has its own note, and a loop over a recorded list was checked even if every list was empty. */
function emptyLoopNotes(
  contract: Contract,
  arrows: readonly ArrowVerdict[],
  unseen: readonly ContractMessage[],
): Note[] {
  const { fragments = [], fanOuts = [], values, written } = contract;
  const checked = [...fanOuts, ...(values?.fragments ?? [])].map(({ fragment }) => fragment);
  const known = new Set([...checked, ...(written?.countedLoops ?? [])]);
  const hasEvents = (arrow: number): boolean => (arrows[arrow]?.events ?? 0) > 0;
  const operandsAround = enclosingOperands(fragments);
  return fragments.flatMap((fragment, index): Note[] => {
    const [body] = fragment.operands;
    if (fragment.kind !== 'loop' || body === undefined || known.has(index) || !isForEach(body.text)) return [];
    const required = unseen.find(({ drawn }) => {
      const empty = operandsAround(drawn).filter(({ operand }) => !operand.arrows.some(hasEvents));
      return empty.length === 1 && empty[0]?.operand === body;
    });
    const text = `no run enters the loop "${body.text}" (line ${body.line}): either none had anything to repeat, or the step is gone`;
    return required === undefined ? [] : [{ kind: 'empty-loop', text, subjects: [subjectOf(body)] }];
  });
}

/** The first arrow selects the runs, so it proves nothing alone. */
function firstArrowNotes(
  contract: Contract,
  arrows: readonly ArrowVerdict[],
  unseen: readonly ContractMessage[],
): Note[] {
  const [seen, ...others] = arrows.filter(({ events }) => events > 0);
  const isFirst = seen !== undefined && others.length === 0 && unseen.every(({ drawn }) => drawn > seen.index);
  const beyond = isFirst ? unseen.filter(({ drawn }) => !areInOtherBranches(contract, seen.index, drawn)) : [];
  if (beyond.length === 0) return [];
  const names = arrowsText(contract, [...new Set(beyond.map(({ drawn }) => drawn))]);
  return [
    { kind: 'only-first-arrow', text: `nothing was checked beyond the arrow that starts a run: no run takes ${names}` },
  ];
}

function distinctRequests(events: readonly SourcedEvent[]): SourcedEvent[] {
  const pairs = new Map<string, Map<string, SourcedEvent>>();
  for (const sourced of events) {
    const { kind, from, to, label } = sourced.event;
    if (kind === 'reply') continue;
    const labels = pairs.get(`${from}>${to}`) ?? new Map<string, SourcedEvent>();
    pairs.set(`${from}>${to}`, labels);
    const shape = label.replace(/[\da-f-]{16,}|\d+/giu, '0');
    if (labels.size < LABELS_MAX && !labels.has(shape)) labels.set(shape, sourced);
  }
  return [...pairs.values()].flatMap((labels) => [...labels.values()]);
}
