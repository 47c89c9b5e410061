/** Writes the participants and messages of an inferred binding as lines of YAML. */
import { counted } from '../../core/base/text/index.ts';
import { foldLabel, type Contract, type DrawnArrow, type Lifeline } from '../../core/contract/index.ts';
import { hasName } from './align/name-similarity.ts';
import { poolPattern } from './pools.ts';
import { comment, scalar } from './yaml-text.ts';

/** The keys of an entry under `messages` that can be inferred. */
export interface EntryDetails {
  readonly match?: string;
  readonly fold?: readonly string[];
  readonly when?: string;
  readonly times?: '0..1' | '0+' | '1+';
  readonly reply?: boolean;
  readonly call?: true;
  readonly inside?: false;
  readonly unobservable?: string;
  readonly erratum?: string;
  readonly drawn?: string;
  readonly status?: string | number;
}

/** What a binding says about one arrow. */
interface Entry {
  readonly arrow: { readonly drawn: DrawnArrow };
  readonly details: EntryDetails;
}

/** The arrow has no events and no entry. */
export const isOpen = ({ choice, details }: Entry & { readonly choice: { readonly kind: string } }): boolean =>
  choice.kind === 'none' && details.unobservable === undefined;

/** The line under `participants` that gives a lifeline one traced name or several. Those of a fan-out become a pattern. */
export function participantLine(
  contract: Contract,
  lifeline: Lifeline,
  names: readonly string[],
  reason: string,
): string {
  const isFannedOut = contract.fanOuts?.some((one) => contract.lifelines[one.lifeline]?.id === lifeline.id) === true;
  const pattern = isFannedOut ? poolPattern(names) : undefined;
  const written = (pattern === undefined ? names : [pattern]).map(scalar);
  const value = written.length > 1 ? `[${written.join(', ')}]` : written.join('');
  return `  ${scalar(uniqueName(contract, lifeline))}: ${value} ${comment(reason)}`;
}

/** The lifeline's label, or its ID if another lifeline has that name. */
export const uniqueName = ({ lifelines }: Contract, lifeline: Lifeline): string =>
  lifelines.every((other) => other === lifeline || !hasName(other, lifeline.label)) ? lifeline.label : lifeline.id;

/**
 * The lines under `messages`. Arrows with the same address (key under `messages`) share an entry, or get a list with
 * one item each. `events` has the number of events of each arrow.
 */
export function messageLines<One extends Entry>(
  contract: Contract,
  entries: readonly One[],
  events: readonly number[],
  remarksOn: (group: readonly One[]) => readonly string[],
): readonly string[] {
  const groups = new Map<string, readonly One[]>();
  for (const { arrow } of entries.filter(({ details }) => Object.keys(details).length > 0)) {
    const { arrows } = addressOf(contract, arrow.drawn);
    groups.getOrInsertComputed(keyOf(contract, arrow.drawn), () =>
      entries.filter((one) => arrows.includes(one.arrow.drawn.index)),
    );
  }
  const noteOn = (group: readonly One[]): string => {
    const count = group.reduce((sum, { arrow }) => sum + (events[arrow.drawn.index] ?? 0), 0);
    const lines = `line ${group.map(({ arrow }) => arrow.drawn.line).join(', ')}`;
    return comment([count === 0 ? lines : `${lines}: ${counted(count, 'event')}`, ...remarksOn(group)].join('; '));
  };
  return [...groups].flatMap(([key, group]) => {
    const [value = '', ...others] = new Set(group.map(valueOf));
    if (others.length === 0) return [`  ${key}: ${value} ${noteOn(group)}`];
    return [`  ${key}:`, ...group.map((entry) => `    - ${valueOf(entry)} ${noteOn([entry])}`)];
  });
}

/** For example `Shop -> Bank`. */
export const endsOf = ({ from, to, style }: DrawnArrow): string => `${from} ${style === 'dashed' ? '-->' : '->'} ${to}`;

/**
 * The shortest address (key under `messages`) that selects only this arrow and its identical copies. Null if there is
 * none.
 */
export function addressOf(
  { drawn }: Contract,
  arrow: DrawnArrow,
): { readonly address: string | null; readonly arrows: readonly number[] } {
  const text = foldLabel(arrow.text);
  const indexesOf = (test: (other: DrawnArrow) => boolean): number[] => drawn.filter(test).map(({ index }) => index);
  const hasEnds = ({ from, to, style }: DrawnArrow): boolean =>
    from === arrow.from && to === arrow.to && style === arrow.style;
  const ends = endsOf(arrow);
  if (text === '') {
    // `From -> To` also selects labelled arrows, so it works only if there are none.
    const between = indexesOf(hasEnds);
    return {
      address: between.length === indexesOf((other) => hasEnds(other) && other.text.trim() === '').length ? ends : null,
      arrows: between,
    };
  }
  const alike = indexesOf((other) => foldLabel(other.text) === text);
  const between = indexesOf((other) => foldLabel(other.text) === text && hasEnds(other));
  if (alike.length === between.length) return { address: arrow.text.trim(), arrows: alike };
  return { address: `${ends}: ${arrow.text.trim()}`, arrows: between };
}

/** The key under `messages` for an arrow and its identical copies, before quoting. */
export const entryKey = (contract: Contract, drawn: DrawnArrow): string =>
  addressOf(contract, drawn).address ?? endsOf(drawn);

const keyOf = (contract: Contract, drawn: DrawnArrow): string => scalar(entryKey(contract, drawn));

/** An erratum holds only for the label that it corrects. */
const valueOf = ({ arrow, details }: Entry): string =>
  entryValue(details.erratum === undefined ? details : { ...details, drawn: arrow.drawn.text.trim() });

/** An entry under `messages`, as YAML. */
export function entryValue(details: EntryDetails): string {
  const pairs = Object.entries(details).map(([key, value]: [string, unknown]) => {
    if (Array.isArray(value)) return `${key}: [${value.map(String).map(scalar).join(', ')}]`;
    return `${key}: ${typeof value === 'string' ? scalar(value) : String(value)}`;
  });
  if (pairs.length === 1 && details.match !== undefined) return scalar(details.match);
  // A list item cannot be empty, so write `times: 1`, which is the default and changes nothing.
  return pairs.length === 0 ? '{ times: 1 }' : `{ ${pairs.join(', ')} }`;
}

/** A comment about an arrow that has no entry. */
export const commentOn = ({ line, from, to }: DrawnArrow, text: string): string =>
  comment(`line ${line}, ${from} -> ${to}: ${text}`, 2);

/** Offers entries for an arrow without events, as comments. */
export const unmappedLines = (
  contract: Contract,
  drawn: DrawnArrow,
  patterns: readonly string[] = [],
): readonly string[] => [
  commentOn(drawn, 'no matching event. Record a sample that reaches this arrow, or use:'),
  ...[...patterns.map(scalar), '{ unobservable: why }'].map((value) =>
    comment(`${keyOf(contract, drawn)}: ${value}`, 2),
  ),
];
