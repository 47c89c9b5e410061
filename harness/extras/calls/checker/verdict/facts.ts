/** Records what the verdict needs to know about a diagram's arrows and participants, apart from its runs. */
import { counted, someAndMore } from '../../../../core/base/text/index.ts';
import { titleOfTest } from '../../lock-entries/index.ts';
import type { Stage, LayerFact } from '../../../../core/checker/results/partition-result.ts';
import type { ResultBuilder } from '../../../../core/checker/results/result-builder.ts';
import type { Entry } from '../cut/entries.ts';
import { areExclusive } from '../diagram/fragments.ts';
import { layersInside, layersOf, type Layer } from '../diagram/layers.ts';
import type { CallArrow } from '../resolve/arrows.ts';
import type { Resolution } from '../resolve/resolution.ts';
import type { Note } from '../../../../core/verdict/index.ts';

/** Adds a fact to the result, once. */
export function addFact(builder: ResultBuilder, fact: LayerFact): void {
  builder.count('layers', JSON.stringify(fact), fact);
}

/** Adds a note to the result. */
export function addNote(builder: ResultBuilder, { text: key, ...note }: Note): void {
  builder.count('warnings', key, { ...note, key, count: 1 });
}

/** Counts one result of a stage, for `--verbose`. */
export function addStageResult(builder: ResultBuilder, stage: Stage, text: string, count = 1): void {
  builder.count('stages', `${stage} ${text}`, { stage, text }, count);
}

/** Says of each arrow whether a test must reach it, and warns about what no run can check. `named` has the participants that a recorded call had the exact name of. */
export function addDiagramFacts(
  builder: ResultBuilder,
  resolution: Resolution,
  named: ReadonlySet<number | null>,
): void {
  const { contract, participants, facts } = resolution;
  for (const layer of layersOf(contract).values())
    for (const fact of factsOf(resolution, layer)) addFact(builder, fact);
  if (contract.lifelines.some((_, at) => participants.isCertain(at))) addFact(builder, { kind: 'found' });
  for (const text of participantNotes(resolution, named))
    addNote(builder, { kind: 'advice', text, isBackground: true });
  for (const { reason } of facts.gaps.filter(({ file }) => file === undefined)) {
    addNote(builder, { kind: 'unrecorded', text: `calls may be missing: ${reason}` });
    addFact(builder, { kind: 'lost', reason });
  }
  addFailedTestsNote(builder, facts.failedTests);
  for (const { message, drawn } of layersOf(contract).values()) {
    if (message.otherCalls === undefined) continue;
    const text = `the reply "${drawn.text}" was not checked; draw it in each branch, after its call`;
    addNote(builder, { kind: 'unreviewed-call', text });
  }
}

function addFailedTestsNote(builder: ResultBuilder, failed: readonly string[] = []): void {
  if (failed.length === 0) return;
  const titles = failed.map((id) => `"${titleOfTest(id)}"`);
  const text = `not checked: the calls of ${counted(failed.length, 'failed test')} (${someAndMore(titles, 3)})`;
  addNote(builder, { kind: 'untried', text });
}

/** A reply shares the reasons of its call. */
function factsOf(resolution: Resolution, { kind, message, drawn, parent, reason = '' }: Layer): LayerFact[] {
  const arrow = drawn.index;
  const call = resolution.arrows.get(kind === 'reply' ? parent : message.index);
  if (call === undefined) return [{ kind: 'unobservable', arrow, reason }];
  const doubts = whyUnseen(resolution, call).map((doubt): LayerFact => ({ ...doubt, arrow }));
  if (kind === 'reply') return doubts.slice(0, 1);
  const unsettled: LayerFact[] =
    call.unsettled === undefined ? [] : [{ kind: 'unsettled', arrow, reason: call.unsettled }];
  const [expectation = { kind: isSentByLaterSender(resolution, call) ? 'optional' : 'expected', arrow }] = [
    ...unsettled,
    ...doubts,
  ];
  return [...traitsOf(resolution, call), expectation];
}

function traitsOf(resolution: Resolution, call: CallArrow): LayerFact[] {
  const { participants, arrows } = resolution;
  const { message, drawn, parent, kind } = call;
  const arrow = drawn.index;
  const isSelf = message.from === message.to;
  const hasCode = participants.isFound(message.from) || arrows.get(parent)?.kind === 'request';
  const [guessed] = kind !== 'prose' || participants.isCertain(message.to) ? [] : participants.unitsOf(message.to);
  const traits: [boolean, LayerFact][] = [
    [parent !== undefined && drawn.style !== 'dashed' && !(isSelf && kind === 'prose'), { kind: 'inner', arrow }],
    [!isSelf && hasCode, { kind: 'from-code', arrow }],
    [
      guessed !== undefined,
      { kind: 'uncalled', arrow, reason: `${drawn.to} was taken to be ${guessed?.file}, which no test calls there` },
    ],
  ];
  return traits.filter(([applies]) => applies).map(([, fact]) => fact);
}

/** No drawn call leads to such an arrow, so it is not known that some test must get there. */
function isSentByLaterSender({ arrows, participants }: Resolution, { parent, message: { from } }: CallArrow): boolean {
  const [first] = arrows.values();
  return parent === undefined && from !== first?.message.from && participants.isFound(from);
}

/** Why the recorders would not see the call, the most specific reason first. */
function whyUnseen(resolution: Resolution, call: CallArrow): { kind: 'doubtful' | 'unobservable'; reason: string }[] {
  const unrecorded = `the calls were recorded for another version of this diagram or binding, without ${call.drawnName}; record them again`;
  const doubt = resolution.gapOf(call) ?? (call.kind === 'unrecorded' ? unrecorded : undefined);
  if (doubt !== undefined) return [{ kind: 'doubtful', reason: doubt }];
  const builtIn = `it may be ${call.collection}.${call.drawnName}(), and calls on built-in collections are not recorded`;
  if (call.collection !== undefined) return [{ kind: 'unobservable', reason: builtIn }];
  return isObservable(resolution, call) ? [] : [{ kind: 'unobservable', reason: unobservableText(resolution, call) }];
}

function isObservable(resolution: Resolution, call: CallArrow): boolean {
  const { participants } = resolution;
  const { from, to } = call.message;
  const isSent = hasSender(resolution, call);
  if (['named', 'stale'].includes(call.kind)) return isSent || call.isBound || participants.isFound(to);
  const isTraceable =
    isServed(resolution, call) || (isSent && participants.isMapped(to)) || isProseToCode(resolution, call);
  return from !== to && isTraceable;
}

function isProseToCode(resolution: Resolution, call: CallArrow): boolean {
  const { contract, participants } = resolution;
  const { index, to } = call.message;
  const beginsRuns = participants.isCertain(to) && layersInside(contract, index).some(({ kind }) => kind === 'call');
  const isCall = call.kind === 'prose' && call.drawn.style !== 'dashed';
  return isCall && participants.isLikely(to) && (hasSender(resolution, call) || beginsRuns);
}

const hasSender = (resolution: Resolution, { message, parent }: CallArrow): boolean =>
  resolution.participants.isFound(message.from) || isServed(resolution, resolution.arrows.get(parent));

/** Whether the arrow is a request that leads to the project's code. */
const isServed = ({ contract, participants }: Resolution, call: CallArrow | undefined): boolean =>
  call?.kind === 'request' &&
  layersInside(contract, call.message.index).some(
    ({ kind, message }) => kind === 'call' && participants.isFound(message.to),
  );

function unobservableText(resolution: Resolution, call: CallArrow): string {
  const { message, drawn, kind } = call;
  if (message.from === message.to && kind !== 'named') return 'a self-arrow is checked only if it names a function';
  const hasCode = resolution.participants.isFound(message.to) || hasSender(resolution, call);
  return hasCode
    ? `no call from ${drawn.from} to ${drawn.to} was recorded`
    : `no code was found for ${drawn.from} or ${drawn.to}`;
}

/** Names the participants that were guessed, and those for which no code was found. */
function participantNotes({ contract, participants, arrows }: Resolution, named: ReadonlySet<number | null>): string[] {
  const isBound = (lifeline: number): boolean => {
    const received = [...arrows.values()].filter(({ message }) => message.to === lifeline);
    return received.length > 0 && received.every((arrow) => arrow.isBound);
  };
  const isKnown = (at: number): boolean => named.has(at) || participants.isExact(at) || participants.isCertain(at);
  const open = [...contract.lifelines.entries()].filter(
    ([at, { isActor }]) => isActor !== true && !isBound(at) && !isKnown(at),
  );
  const guessed = open.flatMap(([at, { label }]) => {
    const [unit, ...more] = participants.unitsOf(at);
    return unit === undefined ? [] : `${label} as ${unit.file}${more.length > 0 ? ` and ${more.length} more` : ''}`;
  });
  const unknown = open.filter(([at]) => !participants.isFound(at)).map(([, { label }]) => label);
  const notes = Object.entries({ guessed, 'found no source file for': unknown })
    .filter(([, names]) => names.length > 0)
    .map(([text, names]) => `${text} ${names.join(', ')}`);
  return notes.length === 0
    ? []
    : [`${notes.join('; ')}; "participants" in the binding can name a file, folder or class`];
}

/** Warns about the outermost calls that are drawn in an order, but begin runs of their own. A run of a sender is one. */
export function addOrderNote(
  builder: ResultBuilder,
  { contract }: Resolution,
  entries: readonly Entry[],
  started: readonly Entry[],
): void {
  const senders = started.filter(({ arrow }) => arrow === undefined).map(({ scope }) => [...scope]);
  const outermost = entries
    .filter(({ arrow }) => arrow !== undefined && arrow.parent === undefined)
    .map(({ within }) => within);
  const starts = [
    ...senders.map(([first]) => first),
    ...outermost.filter((one) => !senders.flat().includes(one)),
  ].flatMap((one) => one ?? []);
  const { length } = starts.filter((one) =>
    starts.some((other) => other !== one && !areExclusive(contract, one, other)),
  );
  if (length > 1)
    addNote(builder, {
      kind: 'unrecorded',
      text: `the ${length} calls from outside were checked one by one, but not their order`,
      isBackground: true,
    });
}
