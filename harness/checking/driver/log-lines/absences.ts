/** The questions about arrows and phrases that no line has. */
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import { childrenOf, enclosingOperands, type Contract, type Node } from '../../../core/contract/index.ts';
import { byShape, type LineFacts, type MessageLines } from '../../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { nearestWording } from './nearest.ts';
import { alarmOf, linesLike, named, quotedPhrase, type Question } from './questions.ts';

const ARROWS_SHOWN = 8;
const UNTAKEN_SHOWN = 3;

/** The log may have a guessed arrow in other words. So its absence proves nothing. */
export function absentLabelQuestions({ messages }: LineFacts, contract: Contract): readonly Question[] {
  const absent = messages.filter(({ phrases, wordings }) => phrases.length + wordings.length === 0);
  const arrows = new Set(absent.flatMap((one) => one.arrows));
  if (arrows.size === 0) return [];
  const labels = absent.map(({ text }) => named(text));
  const text = `no line has the label ${someAndMore(labels, ARROWS_SHOWN)}`;
  const isAbsent = (message: number): boolean => arrows.has(Number(contract.messages[message]?.drawn));
  if (needsAny(contract.term, isAbsent)) return [{ prevents: 'any', text }];
  const operandsOf = enclosingOperands(contract.fragments ?? []);
  // An `opt` without any line may as well not have happened. The other branch of an `alt` would explain a missing arrow.
  const isSkipped = (arrow: number): boolean =>
    operandsOf(arrow)
      .slice(0, 1)
      .some(({ fragment, operand }) => fragment.kind === 'opt' && operand.arrows.every((one) => arrows.has(one)));
  const open = [...arrows].filter((arrow) => !isSkipped(arrow));
  return [{ prevents: 'violation', arrows: open, rivals: rivalsOf(open, contract), text }];
}

/** Whether every run has one of these messages. */
function needsAny(node: Node, isOne: (message: number) => boolean): boolean {
  if (node.kind === 'message') return isOne(node.message);
  const needs = (child: Node): boolean => needsAny(child, isOne);
  if (node.kind === 'alt') return !node.optional && node.operands.every(needs);
  if (node.kind === 'critical') return needs(node.body);
  const isOptional = node.kind === 'loop' ? node.min === 0 : ['opt', 'break'].includes(node.kind);
  return !isOptional && childrenOf(node).some(needs);
}

/** A phrase that is nearly in the log is mistyped or outdated. Otherwise its arrow did not happen. */
export function absentPhraseQuestions(
  { text, phrases, wordings, arrows }: MessageLines,
  facts: LineFacts,
  contract: Contract,
): Question[] {
  return phrases
    .filter((phrase) => !wordings.some((wording) => wording.phrase === phrase))
    .map((phrase) => {
      const nearest = nearestWording(phrase, text, facts);
      const absence = `no line has the phrase ${quotedPhrase(phrase)} of ${named(text)}`;
      if (nearest === undefined) return { prevents: 'nothing', text: absence, kind: 'advice' };
      const lines = linesLike(nearest.count, nearest.example, contract);
      const said = facts.isTaken(nearest.example)
        ? `another arrow takes each line of ${named(text)}: ${lines}; a call and its reply share a line only if they have the same phrase`
        : `${absence}; the nearest wording has ${lines}`;
      return nearest.isLikely
        ? {
            prevents: 'violation',
            text: said,
            rivals: rivalsOf(arrows, contract),
            ...(wordings.length > 0 && { arrows }),
          }
        : { prevents: 'nothing', text: said, kind: 'advice' };
    });
}

/** The arrows that no run has together with one of these: those of the other branches of an `alt` outside any loop. */
function rivalsOf(arrows: readonly number[], { fragments = [], drawn }: Contract): readonly number[] {
  const operandsOf = enclosingOperands(fragments);
  const excludes = (arrow: number, other: number): boolean => {
    const [own, its] = [operandsOf(arrow), operandsOf(other)];
    const branching = own.findIndex(
      ({ fragment, operand }) =>
        fragment.kind === 'alt' && its.some((one) => one.fragment === fragment && one.operand !== operand),
    );
    return branching >= 0 && own.slice(branching).every(({ fragment }) => fragment.kind !== 'loop');
  };
  return drawn.map(({ index }) => index).filter((other) => arrows.every((arrow) => excludes(arrow, other)));
}

/** A phrase may be too narrow. The rarest wordings come first, because a failure is rare. */
export function untakenLabelQuestions({ untaken }: LineFacts, contract: Contract): readonly Question[] {
  const shapes = byShape(untaken).toSorted((one, other) => one.length - other.length);
  const examples = shapes.slice(0, UNTAKEN_SHOWN).map((lines) => linesLike(lines.length, lines[0], contract));
  const more = shapes.length > UNTAKEN_SHOWN ? `; and ${counted(shapes.length - UNTAKEN_SHOWN, 'other wording')}` : '';
  const text = `some lines have a label, but no phrase takes them: ${examples.join('; ')}${more}`;
  return shapes.length === 0 ? [] : [{ prevents: 'nothing', text, kind: 'advice' }];
}

/** The lines of a failed step often have its label, but not the phrase of a successful one. */
export const failureQuestions = ({ failures }: LineFacts, contract: Contract): readonly Question[] =>
  failures.map(({ text, alarm, count, example }) => ({
    ...alarmOf(text, alarm),
    text: `${named(text)} may have failed: its label stands with ${named(alarm)} in ${linesLike(count, example, contract)}; draw that case, or make it violate with forbid: { NAME: { line: PHRASE } }`,
  }));

/** The lines of a start-up leave only their own run undecided. */
export function startQuestions({ lacksStart, startUp, messages }: LineFacts, contract: Contract): readonly Question[] {
  if (lacksStart)
    return [{ prevents: 'any', text: `no line has the phrase ${quotedPhrase(String(contract.since))} of "since"` }];
  return startUp.slice(0, 1).map((first) => ({
    prevents: messages.every(({ wordings }) => wordings.length > 0) ? 'pass' : 'any',
    text: `the log begins within a run: ${linesLike(startUp.length, first, contract)}; if that is the start-up, add since: { line: PHRASE } with the line that ends it; if the newest line comes first, reverse the file`,
  }));
}

/** Whether a run violates by lines that the log has, so that no lost line could mend it. */
const isCertain = ({ violations: [first], excerpt }: InstanceVerdict): boolean =>
  first?.kind === 'forbidden' || excerpt.some(({ arrow }) => arrow !== null && arrow === first?.mustFollow);

/** A step may have happened although its line was lost. */
export function lossQuestions({ outcome, instances }: SpecVerdict, { log }: LineFacts): readonly Question[] {
  const isDoubtful = log.losses.length > 0 && outcome === 'violates' && !instances.some(isCertain);
  return isDoubtful
    ? [{ prevents: 'violation', text: 'some lines of the log are lost or skipped; see the warning' }]
    : [];
}
