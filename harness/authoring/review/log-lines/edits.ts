/** Writes entries for a log's lines into a binding. The user's own entries and comments stay. */
import { isMap } from 'yaml';
import { addressesOf, NEEDS_REVIEW, type Addresses } from '../../../core/contract/index.ts';
import {
  addressAmong,
  answerText,
  firstTextOf,
  keyEdit,
  mergeBindings,
  openText,
  OWN_COMMENT,
  type Edit,
  type EntryText,
  type LogProposal,
  type Setting,
  type Study,
} from '../../bind/index.ts';
import { deleteEntry, entryAt, setValue } from '../../update/index.ts';
import { entryOf, lineBreakOf, ownDocument, withAnswers } from '../edit-binding.ts';
import { withGuessMark } from './guess-marks.ts';
import { bindingIn, proposalIn } from './proposals.ts';

/** A binding file, and the diagram that it is edited for. */
export interface LogBinding {
  readonly text: string;
  readonly study: Study;
  /** The diagram's file has other diagrams. */
  readonly isOneOfSeveral: boolean;
}

/** The file with an entry for each arrow that has none or needs review. Null if it is not valid YAML. */
export const withProposals = (binding: LogBinding): string | null =>
  withProposal(binding, proposalIn(binding.text, binding.study));

/** An answer settles only its own arrow, so the proposals for the others still need review. */
function withQuestions(binding: LogBinding): string | null {
  const proposal = proposalIn(binding.text, binding.study);
  return withProposal(binding, { ...proposal, plans: proposal.plans.map((plan) => ({ ...plan, isConfirmed: false })) });
}

function withProposal(binding: LogBinding, proposal: LogProposal): string | null {
  const { text, study, isOneOfSeveral } = binding;
  if (bindingIn(text, study) === null) return mergeBindings(text, study.diagram, firstTextOf(proposal, isOneOfSeveral));
  const texts = proposal.plans.filter(({ given }) => given.kind === 'open').map((plan) => openText(plan, proposal));
  return withTexts(binding, texts, keyEdit(proposal).settings);
}

/** The file with these changes. The arrows that are still open then get new proposals. */
export function withEdit(binding: LogBinding, { entries, settings, guesses }: Edit): string | null {
  const { study } = binding;
  const started = withQuestions(binding);
  // Of equal arrows, the first to get an answer gets a key of its own. That should be the one that is not checked.
  const ordered = [...entries].sort(([, one], [, other]) => Number('line' in one) - Number('line' in other));
  const texts = ordered.map(([step, entry]) => ({ ...answerText(step, entry, study), isGuess: guesses?.has(step) }));
  const edited = started === null ? null : withTexts({ ...binding, text: started }, texts, settings);
  return edited === null ? null : withQuestions({ ...binding, text: edited });
}

function withTexts(binding: LogBinding, texts: readonly EntryText[], settings: readonly Setting[]): string | null {
  const { text, study, isOneOfSeveral } = binding;
  const { diagram } = study;
  const addresses = addressesOf(diagram);
  const old = ownDocument(text, diagram, isOneOfSeveral).own;
  const answers = texts
    .filter(({ step, value }) => value !== NEEDS_REVIEW || entryOf(old, addresses, step.arrows[0]) === undefined)
    .flatMap(({ step: { arrows }, value }) =>
      arrows.map((arrow) => ({ arrow, value, key: addressAmong(arrows, arrow, diagram) })),
    );
  const answered = withAnswers(text, diagram, isOneOfSeveral, answers);
  if (answered === null) return null;
  const { before, own, after } = ownDocument(answered, diagram, isOneOfSeveral);
  const commented = texts.reduce((document, one) => withComments(document, one, addresses), own);
  return before + settings.reduce(withSetting, commented) + after;
}

const withSetting = (document: string, [path, value]: Setting): string =>
  value === undefined ? deleteEntry(document, [0, ...path]) : setValue(document, [0, ...path], value);

/** Replaces the comments that we wrote below an entry, and prints its value as a first binding has it. */
function withComments(document: string, { step, value, comments, isGuess }: EntryText, addresses: Addresses): string {
  const { keys = [] } = entryOf(document, addresses, step.arrows[0]) ?? {};
  const entry = entryAt(document, [0, 'messages', ...keys]);
  const [start, end] = entry?.value.range ?? [];
  if (entry === undefined || entry.parent.flow === true || end === undefined) return document;
  const isWhole = isMap(entry.value) && entry.value.flow === true && entry.value.items.length === 1;
  const [rest = '', ...below] = document.slice(end - 1).split(/(?<=\n)/);
  const block = below.findIndex((line) => !/^\s*#/.test(line));
  const kept = below.filter((line, at) => (block >= 0 && at >= block) || !OWN_COMMENT.test(line));
  const lineBreak = lineBreakOf(document);
  const head = isWhole
    ? document.slice(0, start) + value + withGuessMark(rest.slice(1), isGuess)
    : document.slice(0, end - 1) + rest;
  return [head.replace(/(?<!\n)$/, lineBreak), ...comments.map((line) => line + lineBreak), ...kept].join('');
}
