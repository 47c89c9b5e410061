/** Finds the texts of a diagram that name a situation. */
import { operandsAround } from '../../../core/contract/arrows/drawing.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { SITUATIONS, type Naming, type Situation } from '../situations/index.ts';
import { kindOf } from './actions.ts';
import type { Label } from './label-types.ts';
import { wordsOf } from './names.ts';

/** A text that names a situation, and the arrows that it is about. */
export interface Mention {
  readonly situation: Situation;
  readonly text: string;
  readonly line: number;
  /** The first arrow that it is about. */
  readonly from: Label;
  /** The request that it describes. Any other request of the user ends its scope. */
  readonly request?: Label;
  /** The operand of each branch around it, by fragment, innermost first. */
  readonly branches: ReadonlyMap<number, number>;
  /** `opening`: it stands at or above the first checked arrow. `request`: it is the label of a request of the user. */
  readonly kind: 'opening' | 'request' | 'arrow' | 'branch' | 'note' | 'title';
}

type Text = Omit<Mention, 'situation'>;

/** The kinds of text that can name a situation, by the `by` of its row. */
const NAMED_BY: Readonly<Record<Naming['by'], readonly Mention['kind'][]>> = {
  request: ['opening', 'request'],
  branch: ['opening', 'request', 'branch'],
  arrow: ['opening', 'request', 'branch', 'arrow'],
  note: ['opening', 'request', 'branch', 'arrow', 'note'],
  diagram: ['opening', 'request', 'branch', 'arrow', 'note', 'title'],
};

const BRANCHES: readonly string[] = ['alt', 'opt', 'break', 'critical'];
const NEGATION = /\b(no|not|never|without|within|before|unlike|(avoid|prevent)s?)( (the|an?|any|its))? $/;
/** With these words, a text only says what could happen. The label of a branch does so anyway. */
const CONDITION = /\b(if|unless|when|whether|may|might|would|could|or|vs|versus|otherwise)\b/;

/** Whether the words name the situation, and do not deny it. */
export function namesSituation(words: string, { naming }: Situation): boolean {
  const found = naming?.words.exec(words) ?? null;
  return found !== null && !NEGATION.test(words.slice(0, found.index));
}

/** Whether the words state that the situation happens. */
export const statesSituation = (words: string, situation: Situation): boolean =>
  namesSituation(words, situation) && !CONDITION.test(words) && !isRoutine(words, situation);

const LOOKS_FOR =
  /\b(((re)?check|monitor|poll|prob|scan|test|evaluat|inspect|measur|assess)(e|e?s|ing)?( for| on)?|(watch|look|listen)(e?s|ing)? for)( (the|an?|any|its|nodes?|pods?|memory|disk|and))* $/;
const NAME_OF_CHECK = /^s? (check|monitor|probe|scan|test)(s|ing)?$/;

/** `check for memory pressure` happens in every run, whereas `detect memory pressure` has found some. */
function isRoutine(words: string, { naming }: Situation): boolean {
  const found = naming?.words.exec(words) ?? null;
  if (found === null) return false;
  return LOOKS_FOR.test(words.slice(0, found.index)) || NAME_OF_CHECK.test(words.slice(found.index + found[0].length));
}

/** The mentions, with those of the first arrow first. An arrow that the binding has an entry for names nothing. */
export function mentionsIn(labels: readonly Label[], diagram: Diagram): readonly Mention[] {
  const first = labels.find(isStep) ?? labels.at(-1);
  if (first === undefined) return [];
  const place = { labels, diagram, first };
  const title: Text = {
    text: diagram.title ?? headingOf(diagram),
    line: first.arrow.at.line,
    from: first,
    branches: new Map(),
    kind: 'title',
  };
  const texts = [...arrowTexts(place), title, ...noteTexts(place), ...branchTexts(place)];
  return texts.flatMap((text) => situationsOf(text).map((situation) => ({ ...text, situation })));
}

/** A diagram without a heading is named after a file, which says nothing about it. */
const headingOf = ({ name }: Diagram): string => (/^\S*$|\.\w+$/.test(name) ? '' : name);

function situationsOf({ text, kind, from }: Text): readonly Situation[] {
  // The subject of a self-arrow is its participant, as in `Node->>Node: fails`.
  const subject = from.route === `${from.from.role}>self` && text === from.text ? `${from.from.role} ` : '';
  const words = subject + wordsOf(text);
  const isNamed = kind === 'branch' ? namesSituation : statesSituation;
  return SITUATIONS.filter((one) => one.naming !== undefined && NAMED_BY[one.naming.by].includes(kind)).filter((one) =>
    isNamed(words, one),
  );
}

/** A watch or a read may stand above the arrow that starts a run. */
const isStep = (label: Label): boolean =>
  label.action !== 'watch' && ['write', 'store', 'runtime', 'event'].includes(String(kindOf(label)));

/** Whether the user asks for a change. */
export const isRequestOfUser = (label: Label): boolean => label.from.role === 'user' && kindOf(label) === 'write';

/** The operands of the branches around an arrow. All operands of a `par` happen, so they are none. */
export const branchesAround = ({ arrow }: Label, { fragments }: Diagram): ReadonlyMap<number, number> =>
  new Map([...operandsAround(arrow)].filter(([fragment]) => BRANCHES.includes(String(fragments[fragment]?.kind))));

interface Place {
  readonly labels: readonly Label[];
  readonly diagram: Diagram;
  readonly first: Label;
}

function textAbove(label: Label, text: Pick<Text, 'text' | 'line' | 'kind'>, { diagram, first }: Place): Text {
  const branches = branchesAround(label, diagram);
  const isOpening = label.arrow.index <= first.arrow.index && branches.size === 0;
  const placed = { ...text, branches, from: label, request: label };
  return isOpening ? { ...placed, request: first, kind: 'opening' } : placed;
}

const arrowTexts = (place: Place): readonly Text[] =>
  place.labels
    .filter(({ isBound }) => !isBound)
    .map((label) => {
      const kind = isRequestOfUser(label) ? 'request' : 'arrow';
      return textAbove(label, { text: label.text, line: label.arrow.at.line, kind }, place);
    });

/** A note is about the arrows below it. */
const noteTexts = (place: Place): readonly Text[] =>
  place.diagram.notes.flatMap(({ text, at: { line }, before }) =>
    place.labels
      .filter(({ arrow }) => arrow.drawn >= before)
      .slice(0, 1)
      .map((label) => textAbove(label, { text, line, kind: 'note' }, place)),
  );

/** The label of a loop, such as `until a node has room`, counts as a note. */
const branchTexts = ({ labels, diagram }: Place): readonly Text[] =>
  [...diagram.fragments.entries()].flatMap(([fragment, { kind, operands }]) =>
    [...operands.entries()].flatMap(([operand, { guard, at }]) =>
      labels
        .filter(({ arrow }) => operandsAround(arrow).get(fragment) === operand)
        .slice(0, 1)
        .map((from): Text => {
          // A fragment has a higher index than those around it.
          const branches = new Map([...branchesAround(from, diagram)].filter(([outer]) => outer <= fragment));
          return { text: guard, line: at.line, from, branches, kind: BRANCHES.includes(kind) ? 'branch' : 'note' };
        }),
    ),
  );
