/** Records what the verdict needs to know about a diagram's arrows, apart from its runs. */
import type { LayerFact } from '../results/partition-result.ts';
import type { ResultBuilder } from '../results/result-builder.ts';
import type { CallArrow } from './arrows.ts';
import type { CallDiagram } from './diagram.ts';
import { ancestorsOf, areExclusive, turnsOf } from './layers.ts';

/** Adds a fact to the result, once. */
export function addFact(builder: ResultBuilder, fact: LayerFact): void {
  builder.count('layers', JSON.stringify(fact), fact);
}

/** Adds a note to the result. `--sure` counts it if it says that something `isUnchecked`. */
export function addWarning(builder: ResultBuilder, key: string, isUnchecked: boolean): void {
  builder.count('warnings', key, { key, count: 1, isUnchecked });
}

/** Says of each arrow whether a test must reach it, and warns about what no run can check. */
export function addDiagramFacts(builder: ResultBuilder, diagram: CallDiagram, hasOwnStart: boolean): void {
  const { contract, layers, arrows, facts } = diagram;
  for (const [message, layer] of layers) {
    const call = arrows.get(layer.kind === 'return' ? layer.parent : message);
    const arrow = contract.messages[message]?.drawn ?? -1;
    const doubt = call && (diagram.gapOf(call) ?? (call.kind === 'unrecorded' ? notRecorded(call) : undefined));
    const reason = layer.kind === 'other' ? layer.reason : call && whyUnobservable(diagram, call);
    const { from = null, to = null } = call?.message ?? {};
    const isCall = layer.kind === 'call' && (from !== to || call?.kind !== 'prose');
    if (isCall && layer.parent !== undefined && contract.drawn[arrow]?.style !== 'dashed')
      addFact(builder, { kind: 'inner', arrow });
    if (layer.kind === 'call' && from !== to && hasCode(diagram, call)) addFact(builder, { kind: 'from-code', arrow });
    const [unit] = diagram.participants.isCertain(to) ? [] : diagram.participants.unitsOf(to);
    if (layer.kind === 'call' && call?.kind === 'prose' && unit !== undefined) {
      const guess = `${contract.lifelines[to ?? -1]?.label} was taken to be ${unit.file}, which no test calls there`;
      addFact(builder, { kind: 'uncalled', arrow, reason: guess });
    }
    if (layer.kind === 'call' && call?.unsettled !== undefined)
      addFact(builder, { kind: 'unsettled', arrow, reason: call.unsettled });
    else if (doubt !== undefined) addFact(builder, { kind: 'doubtful', arrow, reason: doubt });
    else if (reason !== undefined) addFact(builder, { kind: 'unobservable', arrow, reason });
    else if (layer.kind === 'call') addFact(builder, { kind: 'expected', arrow });
  }
  if (contract.lifelines.some((_, at) => diagram.participants.isCertain(at))) addFact(builder, { kind: 'found' });
  for (const note of participantNotes(diagram)) addWarning(builder, note, false);
  for (const { reason } of facts.gaps.filter(({ file }) => file === undefined)) {
    addWarning(builder, `calls may be missing: ${reason}`, true);
    addFact(builder, { kind: 'lost', reason });
  }
  const count = countSeparateRuns(diagram, hasOwnStart);
  if (count > 1)
    addWarning(builder, `the ${count} calls from outside were checked one by one, but not their order`, true);
}

/** The outermost calls that are drawn in an order, but begin runs of their own. A run in the first participant is one. */
function countSeparateRuns({ entries, contract }: CallDiagram, hasOwnStart: boolean): number {
  const own = [...(entries.find(({ arrow }) => hasOwnStart && arrow === undefined)?.scope ?? [])];
  const outermost = entries.flatMap(({ arrow }) => (arrow && arrow.parent === undefined ? arrow.message.index : []));
  const starts = [...own.slice(0, 1), ...outermost.filter((message) => !own.includes(message))];
  const turns = turnsOf(contract.term);
  return starts.filter((one) =>
    starts.some((other) => other !== one && !areExclusive(turns.get(one), turns.get(other))),
  ).length;
}

/** Names the participants that were guessed, and those for which no code was found. */
function participantNotes({ contract, participants, arrows }: CallDiagram): string[] {
  const isBound = (lifeline: number): boolean => {
    const received = [...arrows.values()].filter(({ message }) => message.to === lifeline);
    return received.length > 0 && received.every((arrow) => arrow.isBound);
  };
  const lifelines = [...contract.lifelines.entries()].filter(([at, { isActor }]) => isActor !== true && !isBound(at));
  const guessed = lifelines.flatMap(([at, { label }]) => {
    const [unit, ...more] = participants.isCertain(at) ? [] : participants.unitsOf(at);
    return unit === undefined ? [] : `${label} as ${unit.file}${more.length > 0 ? ` and ${more.length} more` : ''}`;
  });
  const unknown = lifelines.flatMap(([at, { label }]) => (participants.isFound(at) ? [] : label));
  const notes = [
    ...(guessed.length === 0 ? [] : [`guessed ${guessed.join(', ')}`]),
    ...(unknown.length === 0 ? [] : [`found no source file for ${unknown.join(', ')}`]),
  ];
  return notes.length === 0
    ? []
    : [`${notes.join('; ')}; "participants" in the binding can name a file, folder or class`];
}

const hasCode = ({ participants, arrows }: CallDiagram, arrow: CallArrow | undefined): boolean =>
  participants.isFound(arrow?.message.from ?? null) || arrows.get(arrow?.parent ?? -1)?.kind === 'request';

const notRecorded = ({ drawnName }: CallArrow): string =>
  `the calls were recorded for another version of this diagram or binding, without ${drawnName}; record them again`;

/** Why no test may ever show the arrow. Undefined if the recorders would see it. */
function whyUnobservable(diagram: CallDiagram, arrow: CallArrow): string | undefined {
  const { participants, contract, arrows, layers } = diagram;
  const { index, from, to } = arrow.message;
  const label = (lifeline: number | null): string => contract.lifelines[lifeline ?? -1]?.label ?? 'its participant';
  const isServed = (one: CallArrow | undefined): boolean =>
    one?.kind === 'request' &&
    [...arrows.values()].some(
      ({ message }) =>
        participants.isFound(message.to) && ancestorsOf(layers, message.index).includes(one.message.index),
    );
  const [first] = arrows.values();
  if (arrow.parent === undefined && from !== first?.message.from && participants.isFound(from))
    return `no drawn call leads to it, so it is not known when ${label(from)} must send it`;
  const hasSender = participants.isFound(from) || isServed(arrows.get(arrow.parent ?? -1));
  if (arrow.kind === 'named' || arrow.kind === 'stale') {
    if (hasSender || arrow.isBound || participants.isFound(to)) return undefined;
  } else if (from === to) return 'a self-arrow is checked only if it names a function';
  else if (isServed(arrow) || (participants.isMapped(to) && hasSender)) return undefined;
  else if (
    arrow.kind === 'prose' &&
    participants.isLikely(to) &&
    contract.drawn[arrow.message.drawn]?.style !== 'dashed'
  ) {
    const hasCalls = [...arrows.values()].some(({ parent }) => parent === index);
    if (hasSender || (hasCalls && participants.isCertain(to))) return undefined;
  }
  if (participants.isFound(to) || hasSender) return `no call from ${label(from)} to ${label(to)} was recorded`;
  return `no code was found for ${label(from)} or ${label(to)}`;
}
