/** Decides in which situations each arrow is checked. */
import type { DrawnSituation } from '../../../core/contract/flow-types.ts';
import { quoted } from '../../../core/contract/patterns/names.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { generalName, situationOf, SITUATIONS, type Situation } from '../situations/index.ts';
import { kindOf } from './actions.ts';
import type { Label, Scope } from './label-types.ts';
import {
  branchesAround,
  isRequestOfUser,
  mentionsIn,
  namesSituation,
  statesSituation,
  type Mention,
} from './mentions.ts';

/** The labels with their scopes, and the situations that the diagram names. */
export function withScopes(
  labels: readonly Label[],
  diagram: Diagram,
): { readonly labels: readonly Label[]; readonly situations: readonly DrawnSituation[] } {
  const mentions = withOneStrategy(narrowest(mentionsIn(labels, diagram))).flatMap((one) => placed(one, labels));
  const refusals = labels.flatMap((label) => refusalsOf(label, labels, diagram));
  const limiting = mentions.filter(({ situation }) => situation.evidence?.statuses === undefined);
  const scoped = labels.map((label) => ({
    ...label,
    ...scopeOf(label, limiting, { labels, diagram }),
    refusal: refusals.find(({ from, kind }) => from === label && kind === 'request')?.situation.id,
  }));
  const used = new Set(scoped.flatMap(({ situations = [] }) => situations));
  const named = [...refusals, ...mentions].filter(({ situation }) => used.has(situation.id) || isRefusal(situation));
  return {
    labels: withCalls(scoped),
    situations: named
      .filter((one) => one === named.find(({ situation }) => situation === one.situation))
      .map(described),
  };
}

/** Points each reply at the new copy of its call. */
const withCalls = (labels: readonly Label[]): readonly Label[] =>
  labels.map((label) =>
    label.call === undefined ? label : { ...label, call: labels[label.call.arrow.index] ?? label.call },
  );

const isRefusal = ({ evidence }: Situation): boolean => evidence?.statuses !== undefined;

const isOfWholeDiagram = ({ situation, branches }: Mention): boolean =>
  situation.naming?.by === 'diagram' && branches.size === 0;

/** `Rolling update (maxUnavailable 0)` names one strategy, and does not compare two. */
function narrowest(mentions: readonly Mention[]): readonly Mention[] {
  const isNarrowed = (wider: Mention): boolean =>
    mentions.some((one) => one.situation.naming?.narrows === wider.situation.id && isBeside(one, wider));
  return mentions.filter((one) => !isNarrowed(one));
}

const isBeside = (one: Mention, other: Mention): boolean => String([...one.branches]) === String([...other.branches]);

/** The first mention of a strategy counts. A diagram with a branch for one, or a text with both, compares them. */
function withOneStrategy(mentions: readonly Mention[]): readonly Mention[] {
  const strategies = mentions.filter(({ situation }) => situation.naming?.by === 'diagram');
  const single = strategies.filter((one) =>
    strategies.every(({ text, situation }) => text !== one.text || situation === one.situation),
  );
  const chosen = strategies.every(isOfWholeDiagram) ? single[0] : undefined;
  return mentions.filter((one) => !isOfWholeDiagram(one) || one === chosen);
}

/** Drops a mention whose diagram lacks the arrow that it needs. A node that gets room matters from the next binding on. */
function placed(mention: Mention, labels: readonly Label[]): readonly Mention[] {
  const { after, needs } = mention.situation.naming ?? {};
  if (needs !== undefined && labels.every(({ action }) => action !== needs)) return [];
  if (after === undefined) return [mention];
  const from = labels.slice(mention.from.arrow.index).find((one) => one.action === 'bind' && !isReportOfNoRoom(one));
  return from === undefined ? [] : [{ ...mention, from, kind: 'arrow' }];
}

/** Whether the scheduler reports that a pod has no node. `bind it anyway` is no such report. */
export const isReportOfNoRoom = ({ words, from }: Label): boolean =>
  from.role === 'scheduler' && !/^(bind|assign|place)/.test(words) && namesSituation(words, situationOf('oversized'));

/**
 * A request is refused if its label or its reply says so. A reply in a branch of its own only asks for the
 * situation to be played.
 */
function refusalsOf(label: Label, labels: readonly Label[], diagram: Diagram): readonly Mention[] {
  if (kindOf(label) !== 'write') return [];
  const branches = branchesAround(label, diagram);
  const replies = labels.filter(({ call }) => call?.arrow === label.arrow);
  return SITUATIONS.filter(isRefusal).flatMap((situation) => {
    const stating = [label, ...(situation.naming?.by === 'request' ? [] : replies)];
    const stale = situation.id === 'conflict' && repeatsVersion(label, labels, diagram) ? label : undefined;
    const [naming = stale] = stating.filter(({ words }) => statesSituation(words, situation));
    if (naming === undefined) return [];
    const kind = branchesAround(naming, diagram).size === branches.size ? 'request' : 'branch';
    return [{ situation, text: naming.text, line: naming.arrow.at.line, from: label, branches, kind }];
  });
}

const versionIn = ({ words }: Label): string | undefined => /\b(?:resource version|rv) (\d+)/.exec(words)?.[1];

/** Of two writes that name the same `resourceVersion`, the second is stale. */
const repeatsVersion = (label: Label, labels: readonly Label[], diagram: Diagram): boolean =>
  versionIn(label) !== undefined &&
  labels
    .slice(0, label.arrow.index)
    .filter((one) => kindOf(one) === 'write' && one.noun === label.noun && branchesAround(one, diagram).size === 0)
    .some((one) => versionIn(one) === versionIn(label));

interface Drawing {
  readonly labels: readonly Label[];
  readonly diagram: Diagram;
}

function scopeOf(label: Label, mentions: readonly Mention[], { labels, diagram }: Drawing): Scope {
  const branches = branchesAround(label, diagram);
  const around = mentions.filter((one) => isAbout(one, label, branches, labels));
  const own = around.filter(({ situation: { naming } }) =>
    around.some(({ situation }) => (naming?.after ?? situation.id) === situation.id),
  );
  const rivals = [...branches]
    .filter(([fragment]) => diagram.fragments[fragment]?.kind === 'alt')
    .map(([fragment, operand]) => ({ operand, inside: mentions.filter((one) => innermostOf(one)?.[0] === fragment) }))
    .filter(({ operand, inside }) => inside.every((one) => innermostOf(one)?.[1] !== operand))
    .flatMap(({ inside }) => inside);
  return {
    ...(own.length > 0 && { situations: idsOf(own) }),
    ...(rivals.length > 0 && { rivals: idsOf(rivals) }),
    ...(own.some((one) => hasAlternative(one, mentions, diagram)) && { hasAlternative: true }),
  };
}

const idsOf = (mentions: readonly Mention[]): readonly string[] => [
  ...new Set(mentions.map(({ situation }) => situation.id)),
];

const innermostOf = ({ branches }: Mention): readonly [number, number] | undefined => [...branches][0];

/** A mention is about the arrows below it in its branch, up to the user's next request. A strategy outlasts a request. */
function isAbout(mention: Mention, label: Label, branches: Mention['branches'], labels: readonly Label[]): boolean {
  if (isOfWholeDiagram(mention)) return true;
  const { from, request, situation } = mention;
  const between = labels.slice(from.arrow.index, label.arrow.index + 1);
  const requests = situation.naming?.by === 'diagram' ? [] : between.filter(isRequestOfUser);
  return (
    between.length > 0 &&
    requests.every((one) => one === request) &&
    [...mention.branches].every(([fragment, operand]) => branches.get(fragment) === operand)
  );
}

/** Whether a run outside the situation has another way through the diagram. */
function hasAlternative(mention: Mention, mentions: readonly Mention[], { fragments }: Diagram): boolean {
  const [fragment] = innermostOf(mention) ?? [];
  const { kind, operands = [] } = fragments.find((_, at) => at === fragment) ?? {};
  const named = new Set(mentions.map(innermostOf).flatMap((one) => (one?.[0] === fragment ? [one?.[1]] : [])));
  return kind === 'break' || (kind === 'alt' && named.size < operands.length);
}

function described({ situation, text, line }: Mention): DrawnSituation {
  const { id, evidence, production } = situation;
  const unshown =
    evidence === undefined
      ? 'which asdrawn cannot recognize in a trace'
      : `which a trace shows by ${evidence.text.replaceAll('`', '')}`;
  const unplayed = production === undefined ? '; no scenario can produce it' : '';
  const what = generalName(situation);
  return { id, name: what, line, lack: `${quoted(text)} (line ${line}) is about ${what}, ${unshown}${unplayed}` };
}
