/** Reads the phases and conditions that a label names. */
import { ALL_READY } from '../audit/index.ts';
import type { Kind } from './inventory.ts';

/** Each inner list has alternatives, of which an object must have one. */
export type States = readonly (readonly string[])[];

/** The words that are a state wherever they stand, so that a log in which it is never reached does not pass. */
const USUAL =
  /^(ready|available|running|pending|progressing|provision(ing|ed)|completed?|succeeded|failed|degraded|deleting|terminating|bound|healthy)$/i;
/** The word after these is a state, if it has a capital letter. */
const BEFORE_STATE = /\b(to|as|is|or|status|phase|state|stage|conditions?)[\s:="'>→-]*$|\b(status) \($/i;
const NOT_A_STATE =
  /^(status|phase|state|stage|conditions?|subresource|true|false|unknown|update|patch|observed\w*|to|as|is|the|an?|and|or)$/i;
/** A count, a field with another value than a state, and the earlier state of `Pending -> Running`. */
const DETAILS =
  /\b\w+ (replicas|pods|count|at|time)\b|\b\w+ ?[=:] ?(\d+|n\b)|\bfrom \w+|\b(?!status|phase|state)\w+ ?(?=->|→)|\b(when|if|after|once|until|before)\b.*/gi;
const WORD = /(\bnot )?\b([a-z]+)\b(?:(?: condition)?(?: ?[=:] ?| to | )"?(true|false|unknown)\b)?/gi;

/** The states in a label, from which its verb and kind have been removed. */
export function statesIn(label: string, kind: Kind): States {
  const text = label.replace(DETAILS, ' ');
  const named = [...text.matchAll(WORD)].flatMap(({ 1: not, 2: word = '', 3: value = not && 'false', index }) => {
    if (NOT_A_STATE.test(word)) return [];
    if (value !== undefined) return `${word}=${value}`.toLowerCase();
    return stateOf(word, text.slice(0, index), kind) ?? [];
  });
  const isChoice = named.length > 1 && /\bor\b|[/|] ?(?!status)/.test(text);
  return isChoice ? [named] : named.map((state) => [state]);
}

/** A word is a phase, or else a condition that is true, or else the reason of a condition. */
function stateOf(word: string, before: string, { states }: Kind): string | undefined {
  const name = word.toLowerCase();
  const [phase, condition] = [`phase=${name}`, `${name.replace('completed', 'complete')}=true`];
  const spellings = /condition\W*$/i.test(before)
    ? [condition]
    : [phase, condition, name.replace(/^not(.+)/, '$1=false')];
  const known = [...spellings, `reason=${name}`].find((state) => states.has(state));
  const isState = USUAL.test(word) || (BEFORE_STATE.test(before) && /^[A-Z][a-z]/.test(word));
  return known ?? (isState || /phase( to | ?[=:] ?)"?$/i.test(before) ? spellings[0] : undefined);
}

/** The states that a controller may wait for, by the words of the label. Any of them may be the one that it reads. */
const AWAITED: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\b(not|no|or|until)\b.*\bfail|\b(not|no|or|false)\b/i, []],
  [
    /\b(complet\w+|succe\w+|finish\w*|done)\b/i,
    ['complete=true', 'succeeded=true', 'phase=succeeded', 'phase=completed'],
  ],
  [/\b(ready|available)|\b(running|healthy)\b/i, ['ready=true', 'available=true', 'phase=running', 'phase=ready']],
  [/\bbound\b/i, ['phase=bound']],
];

const ALL_REPLICAS = /\b(all|every|each)( \w+){0,3} (replica|pod)s?\b/i;
const WORKLOADS = /^(deployment|replicaset|statefulset|daemonset)s$/;

/** The states in `wait until the Job is complete`, as alternatives. One ready pod is enough, unless the label asks for all. */
export function awaitedStates(text: string, kind: Kind): readonly string[] {
  const states = AWAITED.find(([words]) => words.test(text))?.[1] ?? [];
  const countsPods = !kind.isCustom && WORKLOADS.test(kind.resource);
  return countsPods && states.includes('ready=true') && ALL_REPLICAS.test(text) ? [ALL_READY] : states;
}
