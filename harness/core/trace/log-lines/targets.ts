/** The messages of a diagram, as the reader of log lines looks for them. */
import { groupsOf } from '../../base/collections/index.ts';
import {
  drawnValuesOf,
  enclosingOperands,
  isFannedOut,
  isNamePattern,
  onOneLine,
  plainLabel,
  printTemplate,
  printWords,
  type Contract,
  type ContractMessage,
  type DrawnArgument,
  type UrlTemplate,
} from '../../contract/index.ts';
import { anchorOf } from './anchors.ts';
import { anchorOfWords, anchorsOfForms, finderOfForms, finderOfRequest, finderOfWords } from './labels.ts';
import { anchorOfPhrase, compilePhrase, type Finder } from './phrases.ts';

/** A sender or a receiver. */
export interface Party {
  /** The name that its events get. */
  readonly name: string;
  /** All names of the participant. */
  readonly names: readonly string[];
  /** It is several nodes. */
  readonly isGroup: boolean;
}

/** Equal arrows are one target, since no line can tell them apart. */
export interface Target {
  readonly contract: Contract;
  readonly messages: readonly ContractMessage[];
  readonly arrows: readonly number[];
  /** The label as it is drawn. */
  readonly text: string;
  /** The text of its events, with `{name}` for each value. */
  readonly label: string;
  /** The label and the branches around it, which say whether a line may report an error. */
  readonly meaning: string;
  readonly template: UrlTemplate | undefined;
  readonly isReply: boolean;
  /** It has no reply arrow, and each line that could look like its reply is bound to another arrow. */
  readonly isNeverAnswered: boolean;
  /** It is drawn as a reply, also if its call is unobservable. */
  readonly isDashed: boolean;
  readonly from: Party;
  readonly to: Party;
  /** The end whose log has a phrase that the arrow shares with one of other participants. */
  readonly loggedBy?: Party | undefined;
  readonly constants: readonly (readonly [string, string])[];
  /** Empty unless the binding has `line`. */
  readonly phrases: readonly string[];
  /** One for each phrase, or else one for the label. */
  readonly finders: readonly Anchored[];
  /** Without phrases: find the label with other forms of its verbs. Reading them loads the library of those forms. */
  readonly otherForms: Iterable<Anchored>;
  /** With phrases: finds the label, which a line that reports a failure may have instead. */
  readonly mention: Anchored | undefined;
}

/** A label or a phrase, and the letters that every record with it has. */
export interface Anchored {
  readonly anchor: string;
  readonly find: Finder;
}

/** The vocabulary of control planes has its own rules. */
export const readsLines = ({ flow, isOfControlPlane }: Contract): boolean => (flow ?? isOfControlPlane) === undefined;

const targets = new WeakMap<Contract, readonly Target[]>();

/** The targets of a diagram, from top to bottom. */
export const targetsOf = (contract: Contract): readonly Target[] =>
  targets.getOrInsertComputed(contract, () => (readsLines(contract) ? findTargets(contract) : []));

/** All that a diagram and its binding look for in a log, apart from the other forms of verbs. */
export function findersOf(contract: Contract): readonly Anchored[] {
  const { forbidden = [], since = [] } = contract;
  const ofRules = [since, ...forbidden.map(({ phrases = [] }) => phrases)].flat().map(anchoredPhrase);
  return [...targetsOf(contract).flatMap(({ finders, mention }) => [finders, mention ?? []].flat()), ...ofRules];
}

/** Whether all labels and phrases of a diagram are ASCII, which is the same in UTF-8 and in the usual code pages. */
export function seeksOnlyAscii(contract: Contract): boolean {
  const { forbidden = [], since } = contract;
  const ofArrows = targetsOf(contract).map(({ label, constants, phrases }) => [label, constants, phrases]);
  return /^\p{ASCII}*$/u.test(JSON.stringify([ofArrows, since, forbidden.map(({ phrases }) => phrases)]));
}

const anchoredPhrase = (phrase: string): Anchored => ({ anchor: anchorOfPhrase(phrase), find: compilePhrase(phrase) });

function findTargets(contract: Contract): readonly Target[] {
  const all = contract.messages.filter(({ entry }) => entry === undefined).map((one) => targetOf(one, contract));
  const keyOf = ({ from, to, label, constants, phrases }: Target): string =>
    JSON.stringify([from, to, label, phrases.length > 0 && constants, phrases]);
  return groupsOf(all, keyOf).map((equal) => ({
    ...equal[0],
    messages: equal.flatMap(({ messages }) => messages),
    arrows: equal.flatMap(({ arrows }) => arrows),
    isNeverAnswered: equal.every((one) => one.isNeverAnswered),
  }));
}

function targetOf(message: ContractMessage, contract: Contract): Target {
  const { phrases = [], match, drawn, pattern } = message;
  const text = onOneLine(String(contract.drawn[drawn]?.text));
  const own = drawnValuesOf(contract).calls.get(message.index);
  const words = wordsOf(message, text);
  const branches = enclosingOperands(contract.fragments ?? [])(drawn).map(({ operand }) => operand.text);
  // Without fields, the bracket is a remark or a constant. It may be all that tells two arrows apart.
  const isWhole = phrases.length > 0 && pattern === undefined && !words.includes('{') && !own?.arguments.some(hasField);
  return {
    contract,
    messages: [message],
    arrows: [drawn],
    text,
    label: match.template === undefined ? (isWhole ? text : words) : printTemplate(match.template),
    meaning: [text, ...branches, match.status?.kind].join('\n'),
    template: match.template,
    isDashed: contract.drawn[drawn]?.style === 'dashed',
    isNeverAnswered: isNeverAnswered(message, contract),
    isReply: message.kind === 'reply' || match.orReply?.status !== undefined,
    from: partyOf(message.from, contract),
    to: partyOf(message.to, contract),
    constants: constantsOf(own?.arguments ?? []),
    phrases,
    otherForms: phrases.length > 0 || match.template !== undefined ? [] : otherFormsOf(words),
    ...(phrases.length > 0
      ? { finders: phrases.map(anchoredPhrase), mention: guessOf(words, match.template) }
      : { finders: [guessOf(words, match.template)], mention: undefined }),
  };
}

/** A request may still get the error that its own line has. */
function isNeverAnswered({ kind, from, to, match }: ContractMessage, { messages }: Contract): boolean {
  const back = messages.filter((one) => one.from === to && one.to === from);
  const areBound = back.some((one) => one.kind === 'reply') && back.every(({ phrases }) => phrases !== undefined);
  return kind === 'send' && match.template === undefined && match.orReply === undefined && areBound;
}

const hasField = ({ field }: DrawnArgument): boolean => field !== undefined;

const constantsOf = (drawn: readonly DrawnArgument[]): Target['constants'] =>
  drawn.flatMap((one) =>
    one.kind === 'constant' && one.field !== undefined && one.isWord !== true ? [[one.field, one.value] as const] : [],
  );

const guessOf = (words: string, template: UrlTemplate | undefined): Anchored =>
  template === undefined
    ? { anchor: anchorOfWords(words), find: finderOfWords(words) }
    : { anchor: anchorOf(template.method), find: finderOfRequest(template) };

function otherFormsOf(words: string): Iterable<Anchored> {
  const search = (): readonly Anchored[] => {
    const find = finderOfForms(words);
    return anchorsOfForms(words).map((anchor) => ({ anchor, find }));
  };
  let forms: readonly Anchored[] | undefined;
  return { [Symbol.iterator]: () => (forms ??= search()).values() };
}

/** The label without its bracket, or else the binding's pattern. */
function wordsOf({ match, pattern }: ContractMessage, text: string): string {
  const words = match.words ?? match.replyWords;
  const label = words === undefined ? (pattern === undefined ? text : (match.label ?? text)) : printWords(words);
  return plainLabel(label).replace(/(?<=[^\s([])\s?[([].*[)\]]$/su, '');
}

/** A found or a lost message has no participant at one end. */
function partyOf(index: number | null, contract: Contract): Party {
  const lifeline = contract.lifelines[index ?? -1];
  if (index === null || lifeline === undefined) return { name: 'outside', names: [], isGroup: false };
  const traced = lifeline.traced.map(({ name }) => name);
  const members = lifeline.group?.listed ?? [];
  return {
    // A line that names no member must not be taken for the first one.
    name: traced.find((name) => !name.includes('*') && !members.includes(name)) ?? lifeline.label,
    names: [...traced, lifeline.id, lifeline.label, ...members],
    isGroup:
      isFannedOut(contract, index) ||
      (traced.length > 0 && traced.every(isNamePattern)) ||
      (lifeline.isCollection ?? lifeline.group) !== undefined,
  };
}
