/** The arrows of a diagram, with all that suggests which lines they are. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { suggestsError } from '../../../core/base/words/index.ts';
import {
  enclosingOperands,
  ITS_CALL_IS,
  NEEDS_REVIEW,
  readStatusRule,
  type Contract,
} from '../../../core/contract/index.ts';
import { targetsOf, type Finder, type Target } from '../../../core/trace/index.ts';
import { termsOf } from './step-words.ts';

type Operand = ReturnType<ReturnType<typeof enclosingOperands>>[number];

/** Arrows that get one line: they have the same label and ends, and if they are replies, calls with the same label. */
export interface Step {
  /** Indexes into `Contract.drawn`. */
  readonly arrows: readonly [number, ...number[]];
  /** Equal for the steps that differ only in their calls. */
  readonly target: Target;
  readonly text: string;
  /** Finds the label, as `check` does without a binding. */
  readonly find: Finder;
  readonly words: readonly string[];
  /** The words in the label's bracket. */
  readonly remarks: readonly string[];
  /** The words of its participants, and of the branch around it. */
  readonly context: readonly string[];
  /** For a reply: the target of its call. */
  readonly call: Target | undefined;
  readonly status: number | undefined;
  /** The operands around its first arrow, the innermost first. */
  readonly operands: readonly Operand[];
  /** The branch of an `alt`, `opt` or `break` that all its arrows need. Undefined if no run can avoid them. */
  readonly branch: Operand['operand'] | undefined;
  readonly isInLoop: boolean;
  /** It is drawn several times in a row, or in a loop. */
  readonly mayRepeat: boolean;
  readonly isFailure: boolean;
  /** It, its branch or an arrow beside it names a failure. */
  readonly isNearFailure: boolean;
}

/** What a binding says about a step. `other` is an entry without a `line`, such as one for another kind of trace. */
export type Given =
  | { readonly kind: 'line'; readonly phrases: readonly string[] }
  | { readonly kind: 'omitted' | 'untested' | 'other' | 'open' };

/** `contract` has no binding. The steps are in the order of their first arrows. */
export function stepsOf(contract: Contract): readonly Step[] {
  const targets = targetsOf(contract);
  const callOf = ({ replyOf }: Target['messages'][number]): Target | undefined =>
    targets.find(({ messages }) => messages.some(({ index }) => index === replyOf));
  return targets
    .flatMap((target) =>
      groupsOf(target.messages, callOf).map(([first, ...others]) =>
        stepOf(target, [first.drawn, ...others.map(({ drawn }) => drawn)], callOf(first)),
      ),
    )
    .sort((one, other) => one.arrows[0] - other.arrows[0]);
}

const isBranch = ({ fragment }: Operand): boolean => ['alt', 'opt', 'break'].includes(fragment.kind);
const isLoop = ({ fragment }: Operand): boolean => fragment.kind === 'loop';

function stepOf(target: Target, arrows: Step['arrows'], call: Target | undefined): Step {
  const { contract, text, label, from, to, finders, otherForms } = target;
  const all = arrows.map(enclosingOperands(contract.fragments ?? []));
  const [operands = []] = all;
  const branch = all.every((path) => path.some(isBranch)) ? operands.find(isBranch)?.operand : undefined;
  const words = termsOf(label.replace(/\{[^{}]*\}/g, ' '));
  const rule = target.isDashed ? readStatusRule(text) : undefined;
  const status = rule?.kind === 'exact' ? rule.status : undefined;
  const beside = operands.flatMap(({ operand }) => operand.arrows.map((arrow) => contract.drawn[arrow]?.text));
  return {
    ...{ arrows, target, text, words, call, status, operands, branch },
    find: (line) => finders[0]?.find(line) ?? [...otherForms][0]?.find(line),
    remarks: termsOf(text).filter((word) => !words.includes(word)),
    context: termsOf([...from.names, ...to.names, branch?.text].join(' ')),
    isInLoop: all.every((path) => path.some(isLoop)),
    mayRepeat: all.flat().some(isLoop) || all.some((path, at) => at > 0 && !areApart(operands, path, 'alt')),
    isFailure: suggestsError(text),
    isNearFailure: suggestsError([target.meaning, ...beside].join('\n')),
  };
}

/** Whether two arrows with these operands stand in different operands of one fragment of this kind. */
export const areApart = (one: readonly Operand[], other: readonly Operand[], kind: 'alt' | 'par'): boolean =>
  one.some(
    ({ fragment, operand }) =>
      fragment.kind === kind && other.some((its) => its.fragment === fragment && its.operand !== operand),
  );

/** What the binding of `contract` says about a step. Arrows that it treats differently become steps of their own. */
export function givenParts(step: Step, contract: Contract): readonly { readonly step: Step; readonly given: Given }[] {
  const parts = groupsOf(step.arrows, (arrow) => JSON.stringify(givenFor(arrow, contract)));
  return parts.map((arrows) => ({
    step: parts.length === 1 ? step : stepOf(step.target, arrows, step.call),
    given: givenFor(arrows[0], contract),
  }));
}

function givenFor(arrow: number, { messages, notes, bound = [], written }: Contract): Given {
  const phrases = messages.flatMap((message) => (message.drawn === arrow ? (message.phrases ?? []) : []));
  if (phrases.length > 0) return { kind: 'line', phrases: [...new Set(phrases)] };
  if (written?.untested.includes(arrow) === true) return { kind: 'untested' };
  const isOpen = notes.some(({ drawn, reason }) => drawn === arrow && isUnanswered(reason));
  if (isOpen || !bound.includes(arrow)) return { kind: 'open' };
  return { kind: messages.some(({ drawn }) => drawn === arrow) ? 'other' : 'omitted' };
}

const isUnanswered = (reason: string): boolean => reason === NEEDS_REVIEW || reason.startsWith(ITS_CALL_IS);
